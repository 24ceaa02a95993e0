/** The boxes, arrows and messages of a text's diagrams, as far as threads need them. `diagrams/` draws them, and loads on demand. */
import { revealSideways } from "../../base/viewport/scroll.ts";
import type { Optional } from "../../base/contract/variants.ts";
import type { SignedPart } from "../../base/contract/generated.ts";

/** The element that lies over one part. */
export const PART = ".diagram-part";
const LAYER = ".diagram-parts";

/** Only a part of a changed diagram can have a sign. */
export type Part = Optional<SignedPart, "sign">;

/** The parts that lie over one drawing. */
export interface Layer {
  /** Returns the element of the smallest part that contains a range of the new or the old text. */
  find(from: number, to: number, isOld: boolean): Element | null;
  /** Returns the element of the part at a point of the window. */
  at(x: number, y: number): Element | null;
  enlarge(): void;
}

/** By their elements. */
export const layers = new WeakMap<Element, Layer>();
/** What a thread on a part's element is about. */
export const partPassages = new WeakMap<Element, { from: number; to: number; quote: string; old?: boolean }>();

/** Returns the parts that the server has listed on an element. */
export function partsOf(element: Element | null): Part[] {
  return JSON.parse(element?.getAttribute("data-parts") ?? "[]") as Part[];
}

/** Returns the smallest part that contains a range. */
export function smallestAround<Found extends Part>(parts: readonly Found[], from: number, to: number): Found | undefined {
  const around = parts.filter(({ reach }) => from < to && reach[0] <= from && to <= reach[1]);
  return around.sort((a, b) => a.span[1] - a.span[0] - (b.span[1] - b.span[0]))[0];
}

/** Returns the layers in an element. */
export function layersIn(element: Element | null | undefined): Layer[] {
  return [...(element?.querySelectorAll(LAYER) ?? [])].flatMap((layer) => layers.get(layer) ?? []);
}

/** Returns the element of the part at a point of the window. */
export function partAt(x: number, y: number): Element | null {
  return layersIn(document.elementFromPoint(x, y)?.closest(".diagram, .model-picture"))[0]?.at(x, y) ?? null;
}

/** The width of an edge that fades, in px. */
const FADE = 48;

/** Scrolls a wide drawing sideways to a part or its sign, clear of the edges that fade. */
export function revealPart(part: Element): void {
  const drawing = part.closest(".diagram, .model-picture");
  if (drawing) revealSideways(part, drawing, FADE);
}
