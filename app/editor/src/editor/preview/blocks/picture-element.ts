/** The element of a picture in the editor. It only ever loads an upload. */
import type { Picture } from "../../../markdown/elements/picture.ts";
import { createEl } from "../../../base/dom/dom.ts";

/** `at` is the picture's offset in a drawn block. */
export function pictureElement(picture: Picture, at?: number): HTMLElement {
  const element = picture.url === null ? createEl("span", "cm-picture cm-picture-missing", picture.alt) : imageOf(picture, picture.url);
  if (picture.key !== null) element.dataset["picture"] = picture.key;
  if (at !== undefined) element.dataset["at"] = String(at);
  return element;
}

function imageOf({ alt, width, height, share }: Picture, url: string): HTMLImageElement {
  const image = createEl("img", "cm-picture");
  // Dragging it would drop it as a new file.
  Object.assign(image, { alt, width, height, decoding: "async", draggable: false, src: url });
  if (share !== undefined) image.style.inlineSize = share;
  return image;
}
