/** The Enlarge button on diagrams and pictures. */
import { createEl } from "../ui/dom.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import type { Picture } from "./lightbox.ts";

/** In px. Narrower pictures are fully visible anyway, and the button would cover them. */
const MIN_WIDTH = 240;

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

/** Adds the button to a text's pictures, except linked ones. Returns a cleanup function. */
export function enlargePictures(root: HTMLElement): () => void {
  const pictures = [...root.querySelectorAll<HTMLImageElement>("img[data-s]")].filter((picture) => picture.width >= MIN_WIDTH && !picture.closest("a"));
  const drawn = [...root.querySelectorAll<HTMLElement>(".diagram:has(> svg)")];
  const frames = [...pictures, ...drawn].map((shown) => {
    const place = document.createComment("");
    shown.replaceWith(place);
    const frame = shown instanceof HTMLImageElement ? wrapInFrame("span", shown, () => shown) : withEnlargeButton(shown);
    place.replaceWith(frame);
    return { frame, shown };
  });
  return () => frames.forEach(({ frame, shown }) => frame.replaceWith(shown));
}

function wrapInFrame(tag: "div" | "span", shown: HTMLElement, picture: () => Picture | null): HTMLElement {
  const frame = createEl(tag, "diagram-frame");
  frame.append(shown, enlargeButton(picture));
  return frame;
}

function enlargeButton(picture: () => Picture | null): HTMLButtonElement {
  adoptStyles("enlarge", STYLE);
  const button = createEl("button", "button compact diagram-enlarge", "Enlarge");
  button.type = "button";
  button.addEventListener("click", () => {
    const large = picture();
    if (large) void import("./lightbox.ts").then(({ openLightbox }) => openLightbox(large));
  });
  return button;
}

const STYLE = `
.diagram-frame { position: relative }
span.diagram-frame { display: inline-block; max-inline-size: 100%; vertical-align: bottom }
.diagram-enlarge { position: absolute; inset-block-start: 0; inset-inline-end: 0; margin: .5rem; opacity: 0 }
.drawn-frame > .diagram-enlarge { inset: auto; justify-self: end }
.drawn-frame { display: grid }
.diagram-frame :is(img, svg) { cursor: zoom-in }
.diagram-frame:not(:has(img, svg)) > .diagram-enlarge { display: none }
:is(.diagram-frame, .drawn-frame):is(:hover, :focus-within) > .diagram-enlarge { opacity: 1 }
@media (hover: none) { .drawn-frame > .diagram-enlarge { opacity: 1 } }
@media print { .diagram-enlarge { display: none } }
`;
