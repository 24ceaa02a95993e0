/** The frames of diagrams and pictures, with their buttons. The reader answers Comment. */
import { createButton, createEl } from "../../base/dom/dom.ts";
import type { Picture } from "./lightbox.ts";
import { layersIn } from "../text/parts.ts";
import { loadNow } from "../../base/net/chunks.ts";

/** In px. Narrower pictures are fully visible anyway. */
const MIN_WIDTH = 240;
/** The classes that float a picture or show it in one theme only. */
const PLACING = ["left", "right", "on-dark", "on-light"];

/** Wraps a diagram in a frame with a row of buttons. */
export function frameDiagram(diagram: HTMLElement): HTMLElement {
  return wrapInFrame("div", diagram, () => diagram.querySelector<Picture>(":is(img, svg):not([inert] *, .icon)"));
}

/** Adds the button, once, inside a container that the app owns and may redraw. */
export function addEnlargeButton(drawn: HTMLElement): void {
  if (drawn.querySelector(":scope > .diagram-enlarge") || drawn.closest(".diagram-frame")) return;
  drawn.classList.add("drawn-frame");
  drawn.prepend(enlargeButton(() => drawn.querySelector("svg")));
}

/** Frames a text's pictures. Small and linked ones get no button. Returns a cleanup function. */
export function enlargePictures(root: HTMLElement): () => void {
  const frames = [...root.querySelectorAll<HTMLElement>("img[data-s], .diagram:has(> svg), .model-picture")].flatMap((picture) => {
    const link = picture.closest("a");
    // A link cannot hold buttons, so the frame goes around it.
    const shown = link ?? picture;
    if (shown.parentElement?.matches(".diagram-frame") || link?.textContent) return [];
    const place = document.createComment("");
    const share = /^\d+%$/.exec(picture.getAttribute("width") ?? "")?.[0];
    const isLarge = picture instanceof HTMLImageElement && (share !== undefined || picture.width >= MIN_WIDTH);
    shown.replaceWith(place);
    const frame = picture instanceof HTMLImageElement ? wrapInFrame("span", shown, isLarge && !link ? () => picture : null) : frameDiagram(shown);
    frame.classList.toggle("small-picture", picture instanceof HTMLImageElement && !isLarge);
    // The frame takes the picture's place in the layout.
    frame.classList.add(...PLACING.filter((name) => picture.classList.contains(name)));
    if (share) frame.style.inlineSize = share;
    place.replaceWith(frame);
    return [{ frame, shown }];
  });
  return () => frames.forEach(({ frame, shown }) => frame.replaceWith(shown));
}

function wrapInFrame(tag: "div" | "span", shown: HTMLElement, picture: (() => Picture | null) | null): HTMLElement {
  const [frame, buttons] = [createEl(tag, "diagram-frame"), createEl("span", "diagram-buttons")];
  const [label, action] = document.querySelector("[data-accepted]") ? ["Ask", "Ask about"] : ["Comment", "Comment on"];
  const comment = buttons.appendChild(createEl("button", "button compact diagram-comment", label));
  comment.type = "button";
  comment.ariaLabel = `${action} the ${tag === "div" ? "diagram" : "picture"}`;
  if (picture) buttons.append(enlargeButton(picture));
  frame.append(...(tag === "div" ? [buttons, shown] : [shown, buttons]));
  return frame;
}

function enlargeButton(picture: () => Picture | null): HTMLButtonElement {
  return createButton("button compact diagram-enlarge", "Enlarge", () => {
    const large = picture();
    const [layer] = layersIn(large?.parentElement);
    if (layer) layer.enlarge();
    else if (large) void loadNow(() => import("./lightbox.ts")).then((code) => code?.openLightbox(large));
  });
}
