/** The frames of diagrams and pictures, with the Enlarge button. */
import { createEl } from "../ui/dom.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import type { Picture } from "./lightbox.ts";
import { loadNow } from "../net/chunks.ts";

/** In px. Narrower pictures are fully visible anyway, and the button would cover them. */
const MIN_WIDTH = 240;
/** The classes that float a picture or show it in one theme only. */
const PLACING = ["left", "right", "on-dark", "on-light"];

/** Wraps a diagram in a frame with the button. */
export function withEnlargeButton(diagram: HTMLElement): HTMLElement {
  return wrapInFrame("div", diagram, () => diagram.querySelector<Picture>("img, svg"));
}

/** Adds the button, once, inside a container that the app owns and may redraw. */
export function addEnlargeButton(drawn: HTMLElement): void {
  if (drawn.querySelector(":scope > .diagram-enlarge")) return;
  drawn.classList.add("drawn-frame");
  drawn.prepend(enlargeButton(() => drawn.querySelector("svg")));
}

/** Frames a text's pictures. Small and linked ones get no button. Returns a cleanup function. */
export function enlargePictures(root: HTMLElement): () => void {
  const frames = [...root.querySelectorAll<HTMLElement>("img[data-s], .diagram:has(> svg)")].flatMap((picture) => {
    const link = picture.closest("a");
    // A link cannot hold buttons, so the frame goes around it.
    const shown = link ?? picture;
    if (shown.parentElement?.matches(".diagram-frame") || link?.textContent) return [];
    const place = document.createComment("");
    const share = /^\d+%$/.exec(picture.getAttribute("width") ?? "")?.[0];
    const isLarge = picture instanceof HTMLImageElement && (share !== undefined || picture.width >= MIN_WIDTH);
    shown.replaceWith(place);
    const frame = picture instanceof HTMLImageElement ? wrapInFrame("span", shown, isLarge && !link ? () => picture : null) : withEnlargeButton(shown);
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
  adoptStyles("enlarge", STYLE);
  const [frame, buttons] = [createEl(tag, "diagram-frame"), createEl("span", "diagram-buttons")];
  if (picture) buttons.append(enlargeButton(picture));
  frame.append(shown, buttons);
  return frame;
}

function enlargeButton(picture: () => Picture | null): HTMLButtonElement {
  adoptStyles("enlarge", STYLE);
  const button = createEl("button", "button compact diagram-enlarge", "Enlarge");
  button.type = "button";
  button.addEventListener("click", () => {
    const large = picture();
    if (large) void loadNow(() => import("./lightbox.ts")).then((code) => code?.openLightbox(large));
  });
  return button;
}

const STYLE = `
.diagram-frame { position: relative }
span.diagram-frame { display: var(--in-theme, inline-block); max-inline-size: 100%; vertical-align: bottom }
span.diagram-frame:is(.left, .right) { max-inline-size: 50% }
span.diagram-frame img { float: none; max-inline-size: 100%; margin: 0 }
span.diagram-frame img[width$="%"] { inline-size: 100% }
.diagram-buttons, .drawn-frame > .diagram-enlarge { position: absolute; margin: .5rem; opacity: 0 }
.diagram-buttons { inset-block-start: 0; inset-inline-end: 0; display: flex; gap: .25rem; white-space: nowrap }
.small-picture > .diagram-buttons { inset: auto; inset-block-start: 0; inset-inline-start: 100%; z-index: 1; margin: 0; pointer-events: none }
.small-picture:hover > .diagram-buttons { pointer-events: auto }
.drawn-frame > .diagram-enlarge { justify-self: end }
.drawn-frame { display: grid }
.diagram-frame:has(.diagram-enlarge) { --zoom-cursor: zoom-in }
.diagram-frame :is(img, svg) { cursor: var(--zoom-cursor) }
.diagram-frame:not(:has(img, svg)) > .diagram-buttons { display: none }
.diagram-frame:is(:hover, :focus-within) > .diagram-buttons, .drawn-frame:is(:hover, :focus-within) > .diagram-enlarge { opacity: 1 }
@media (hover: none) { .drawn-frame > .diagram-enlarge, [data-may-comment] :not(.small-picture) > .diagram-buttons { opacity: 1 } }
@media print { .diagram-buttons, .diagram-enlarge { display: none } }
`;
