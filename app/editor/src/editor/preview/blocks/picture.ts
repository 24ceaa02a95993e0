/** Picture widgets. */
import { WidgetType, type EditorView } from "@codemirror/view";

import type { Picture } from "../../../markdown/elements/picture.ts";
import { RenderedBlock } from "../../basics/mouse-selection.ts";
import { HeightCache } from "./heights.ts";
import { pictureElement } from "./picture-element.ts";
import type { PictureMarks } from "../scan/piece.ts";

const heights = new HeightCache();
/** The assumed text width before the first render, in px. */
const DEFAULT_WIDTH = 720;
/** The height of the box that stands for a missing picture, in px. */
const MISSING_HEIGHT = 56;

/** An inline picture. Clicks go to the editor, which selects the picture. */
export class PictureWidget extends WidgetType {
  constructor(
    readonly picture: Picture,
    readonly marks: PictureMarks = {},
  ) {
    super();
  }

  override eq(other: PictureWidget): boolean {
    return isSame(this.picture, other.picture) && JSON.stringify(this.marks) === JSON.stringify(other.marks);
  }

  override toDOM(): HTMLElement {
    const element = pictureElement(this.picture);
    this.#mark(element);
    return element;
  }

  override updateDOM(element: HTMLElement, _view: EditorView, before: PictureWidget): boolean {
    if (!updateImage(element, before.picture, this.picture)) return false;
    for (const name of Object.keys(before.marks)) delete element.dataset[name];
    this.#mark(element);
    return true;
  }

  #mark(element: HTMLElement): void {
    for (const [name, value] of Object.entries(this.marks)) if (value !== undefined) element.dataset[name] = value;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

/** A paragraph that contains only a picture. At the caret its line draws the picture, so that the caret has a place on each side. */
export class PictureBlock extends RenderedBlock {
  override readonly staysBelowSource = false;

  constructor(readonly picture: Picture) {
    super();
  }

  override eq(other: PictureBlock): boolean {
    return isSame(this.picture, other.picture);
  }

  override get estimatedHeight(): number {
    const { url, width, height } = this.picture;
    if (url === null) return MISSING_HEIGHT;
    return heights.get(url) ?? Math.round(height * Math.min(1, DEFAULT_WIDTH / width));
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = this.createBox("cm-picture-block");
    box.append(pictureElement(this.picture));
    if (this.picture.url !== null) heights.measure(view, box, this.picture.url);
    return box;
  }

  override updateDOM(box: HTMLElement, _view: EditorView, { picture }: PictureBlock): boolean {
    return updateImage(box.firstChild as HTMLElement, picture, this.picture);
  }
}

/** Changing the alt text does not reload the picture. Returns false if more has changed. */
function updateImage(image: HTMLElement, before: Picture, now: Picture): boolean {
  const isSamePicture = before.url !== null && isSame({ ...before, alt: now.alt }, now);
  if (isSamePicture) image.setAttribute("alt", now.alt);
  return isSamePicture;
}

function isSame(one: Picture, other: Picture): boolean {
  return one.url === other.url && one.key === other.key && one.alt === other.alt && one.width === other.width && one.share === other.share;
}
