/** A full-window picture viewer with pan and zoom by mouse, wheel, touch and keyboard. */
import { mayCompose } from "../../embeds/passage/actions.ts";
import { downloadPicture } from "../../embeds/pictures/picture-files.ts";
import { createButton, createEl } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { closeOnBack } from "../../base/viewport/back-closes.ts";
import { openDialog } from "../../base/viewport/dialogs.ts";
import { chooseReplacement, mayReplace } from "./replace-pictures.ts";

const ZOOM_STEP = 1.3;
const DOUBLE_CLICK_ZOOM = 3;
/** Relative to the size at which the whole picture fits. */
const MAX_ZOOM = 20;
/** In px. */
const PAN_STEP = 60;
/** Pointer movement below this, in px, still counts as a click. */
const DRAG_THRESHOLD = 4;

interface Point {
  x: number;
  y: number;
}

export type Picture = HTMLImageElement | SVGSVGElement;

/** Opens the viewer. Closing it restores focus. */
export function openLightbox(picture: Picture): Lightbox | null {
  // A double click asks twice while this code loads.
  if (document.querySelector(".large-picture[open]")) return null;
  adoptStyles("large-picture", STYLE);
  return new Lightbox(picture);
}

class Lightbox {
  readonly #dialog = createEl("dialog", "large-picture");
  readonly close = closeOnBack(this.#dialog);
  readonly #original: Picture;
  readonly #image: Picture;
  /** Positions of the active pointers. */
  readonly #pointers = new Map<number, Point>();
  readonly #cover = createEl("div", "large-picture-cover");
  #wasDragged = false;
  #scale = 1;
  #offset: Point = { x: 0, y: 0 };

  constructor(picture: Picture) {
    this.#original = picture;
    this.#image = picture.cloneNode(true) as Picture;
    this.#dialog.setAttribute("aria-label", picture.getAttribute("alt") || picture.getAttribute("aria-label") || "Picture");
    const bar = createEl("div", "large-picture-bar");
    bar.append(
      this.#button("Zoom out", () => this.#zoom(1 / ZOOM_STEP)),
      this.#button("Zoom in", () => this.#zoom(ZOOM_STEP)),
      this.#button("Fit to screen", () => this.#reset()),
      ...this.#fileButtons(picture),
      ...this.#commentButton(picture),
      this.#button("Close", () => void this.close()),
    );
    // The toolbar comes first in tab order, before links in the picture.
    this.#dialog.append(bar, this.#image);
    this.#dialog.addEventListener("close", () => this.#dialog.remove());
    this.#dialog.addEventListener("keydown", this.#onKeyDown);
    this.#dialog.addEventListener("wheel", this.#onWheel, { passive: false });
    // On the dialog, because an SVG with a focus listener becomes a tab stop.
    this.#dialog.addEventListener("focusin", this.#onFocusIn);
    this.#dialog.addEventListener("dragstart", (event) => event.preventDefault());
    const image: GlobalEventHandlers = this.#image;
    for (const type of ["pointerdown", "pointermove", "pointerup", "pointercancel"] as const) image.addEventListener(type, this.#onPointer);
    image.addEventListener("click", this.#onClick);
    image.addEventListener("dblclick", (event) => (this.#scale > 1 ? this.#reset() : this.#zoom(DOUBLE_CLICK_ZOOM, { x: event.clientX, y: event.clientY })));
    document.body.append(this.#dialog);
    openDialog(this.#dialog);
  }

  /** Lays marks over the picture, which move with it, and puts a sheet below it. */
  extend(marks: HTMLElement, sheet: HTMLElement, onTap: (x: number, y: number) => void): void {
    this.#cover.append(marks);
    this.#dialog.classList.add("has-sheet");
    this.#dialog.append(this.#cover, sheet);
    const image: GlobalEventHandlers = this.#image;
    image.addEventListener("click", ({ clientX, clientY }) => this.#wasDragged || onTap(clientX, clientY));
  }

  /** Zooms in to at least `scale`, and brings a mark to the middle unless the whole picture is in view. */
  centre(mark: Element, scale: number): void {
    this.#zoom(Math.max(1, scale / this.#scale));
    const { left, right, top, bottom } = mark.getBoundingClientRect();
    if (this.#scale > 1) this.#move((innerWidth - left - right) / 2, (innerHeight - top - bottom) / 2);
  }

  /** A picture's own buttons need a pointer that hovers. */
  #commentButton(picture: Picture): HTMLButtonElement[] {
    const own = picture.closest("span.diagram-frame")?.querySelector<HTMLElement>(".diagram-comment");
    return own && mayCompose(own, false) ? [this.#button(own.textContent, () => void this.close().then(() => own.click()))] : [];
  }

  /** Only an upload has a file. An uploaded SVG is an `<img>` here too, in which it can run nothing. */
  #fileButtons(picture: Picture): HTMLButtonElement[] {
    const url = picture.getAttribute("src") ?? "";
    if (!(picture instanceof HTMLImageElement) || !url.startsWith("/pictures/")) return [];
    const download = this.#button("Download", () => downloadPicture(url, picture.dataset["picture"] ?? null));
    const replace = this.#button("Replace…", () => {
      this.#dialog.close();
      chooseReplacement(picture);
    });
    return mayReplace(picture) ? [download, replace] : [download];
  }

  #button(name: string, action: () => void): HTMLButtonElement {
    return createButton("button compact", name, action);
  }

  readonly #onKeyDown = (event: KeyboardEvent): void => {
    const actions: Readonly<Record<string, () => void>> = {
      "+": () => this.#zoom(ZOOM_STEP),
      "=": () => this.#zoom(ZOOM_STEP),
      "-": () => this.#zoom(1 / ZOOM_STEP),
      "0": () => this.#reset(),
      ArrowLeft: () => this.#move(PAN_STEP, 0),
      ArrowRight: () => this.#move(-PAN_STEP, 0),
      ArrowUp: () => this.#move(0, PAN_STEP),
      ArrowDown: () => this.#move(0, -PAN_STEP),
    };
    const action = event.ctrlKey || event.metaKey || event.altKey ? undefined : actions[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  };

  readonly #onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    this.#zoom(Math.exp(-event.deltaY / (event.ctrlKey ? 100 : 400)), { x: event.clientX, y: event.clientY });
  };

  readonly #onPointer = (event: PointerEvent): void => {
    const now = { x: event.clientX, y: event.clientY };
    if (event.type === "pointerdown") {
      this.#wasDragged = false;
      this.#pointers.set(event.pointerId, now);
    } else if (event.type !== "pointermove") {
      this.#pointers.delete(event.pointerId);
    } else if (this.#hasMoved(event)) {
      this.#wasDragged = true;
      this.#image.setPointerCapture(event.pointerId);
      const before = pinchOf([...this.#pointers.values()]);
      this.#pointers.set(event.pointerId, now);
      const after = pinchOf([...this.#pointers.values()]);
      this.#move(after.middle.x - before.middle.x, after.middle.y - before.middle.y);
      if (before.width > 0) this.#zoom(after.width / before.width, after.middle);
    }
  };

  #hasMoved({ pointerId, clientX, clientY }: PointerEvent): boolean {
    const from = this.#pointers.get(pointerId);
    return from !== undefined && (this.#image.hasPointerCapture(pointerId) || Math.hypot(clientX - from.x, clientY - from.y) >= DRAG_THRESHOLD);
  }

  /** Closes the viewer and forwards a click on a component to the original diagram. */
  readonly #onClick = (event: MouseEvent): void => {
    const link = event.target instanceof Element && event.target.closest("a");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const at = [...this.#image.querySelectorAll("a")].indexOf(link);
    void this.close().then(() => this.#original.querySelectorAll("a")[at]?.dispatchEvent(new MouseEvent("click", event)));
  };

  /** Centres a component that gets keyboard focus outside the window. */
  readonly #onFocusIn = ({ target }: FocusEvent): void => {
    const component = target as Element;
    if (!component.matches(":focus-visible")) return;
    const { left, right, top, bottom } = component.getBoundingClientRect();
    if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight) this.#move((innerWidth - left - right) / 2, (innerHeight - top - bottom) / 2);
  };

  #move(x: number, y: number): void {
    this.#offset = { x: this.#offset.x + x, y: this.#offset.y + y };
    this.#draw();
  }

  /** Zooms around a point, by default the window's centre. */
  #zoom(by: number, point: Point = { x: innerWidth / 2, y: innerHeight / 2 }): void {
    const scale = Math.min(MAX_ZOOM, Math.max(1, this.#scale * by));
    const ratio = scale / this.#scale;
    const from = { x: point.x - innerWidth / 2, y: point.y - innerHeight / 2 };
    this.#offset = { x: from.x - (from.x - this.#offset.x) * ratio, y: from.y - (from.y - this.#offset.y) * ratio };
    this.#scale = scale;
    if (scale === 1) this.#offset = { x: 0, y: 0 };
    this.#draw();
  }

  #reset(): void {
    this.#scale = 1;
    this.#move(-this.#offset.x, -this.#offset.y);
  }

  #draw(): void {
    this.#cover.style.setProperty("--zoom", String(this.#scale));
    this.#image.style.transform = this.#cover.style.transform = `translate(${this.#offset.x}px, ${this.#offset.y}px) scale(${this.#scale})`;
  }
}

/** Returns the midpoint of two pointers and their distance, which is 0 for a single pointer. */
function pinchOf(points: Point[]): { middle: Point; width: number } {
  const [a, b = a] = points as [Point, Point?];
  return { middle: { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }, width: Math.hypot(a.x - b.x, a.y - b.y) };
}

const STYLE = `
.large-picture { position: fixed; inset: 0; inline-size: 100vw; block-size: 100dvh; max-inline-size: none; max-block-size: none; margin: 0; padding: 0; border: 0; overflow: clip; background: var(--surface); color: var(--text) }
.large-picture > :is(img, svg, .large-picture-cover) { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; padding: var(--room, 1rem 1rem 4.5rem); object-fit: contain; cursor: grab; touch-action: none; user-select: none }
.large-picture img[src^="/pictures/"]:not(.on-dark) { background: white content-box }
.large-picture > :is(img, svg):active { cursor: grabbing }
.large-picture-cover { display: grid; container-type: size; pointer-events: none }
.large-picture.has-sheet { --room: 4.5rem 1rem 8.5rem }
.has-sheet > .large-picture-bar { inset-block: max(.75rem, env(safe-area-inset-top)) auto }
.large-picture-bar { position: absolute; z-index: 1; inset-block-end: max(1rem, env(safe-area-inset-bottom)); inset-inline: 0; margin-inline: auto; inline-size: fit-content; max-inline-size: calc(100% - 1rem); display: flex; flex-wrap: wrap; justify-content: center; gap: .25rem; padding: .25rem; border: 1px solid var(--border); border-radius: var(--radius, 10px); background: var(--surface-raised); box-shadow: var(--shadow-high, 0 8px 24px oklch(0 0 0 / .16)) }
`;
