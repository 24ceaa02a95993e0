/** Where the boxes, arrows and messages of a drawing are, in px from its corner at its natural size. */
import type { ShownPart } from "../../base/contract/generated.ts";

export type Point = [x: number, y: number];
export type Rect = [x: number, y: number, width: number, height: number];

export type { Sign } from "../../base/contract/generated.ts";

export interface Outline {
  /** A box, or an arrow's label. */
  rect: Rect | null;
  /** Points along an arrow, which can fork. */
  lines: Point[][];
}

/** What the server's scanner and Mermaid must agree on. */
export type Identity = Pick<ShownPart, "id" | "target" | "label" | "group">;

export type Shape = Identity & Outline;

/** The distance between two points of a line, in px. */
const STEP = 10;
const MAX_POINTS = 120;
/** More than the server finds in a diagram. */
const MAX_SHAPES = 5_000;

/** Returns a key for each part: a box is known by its id, and an arrow by its number. */
export function keysOf(parts: readonly Pick<Identity, "id" | "target">[]): string[] {
  let arrows = 0;
  return parts.map(({ id, target }) => (target === null ? `box ${id}` : `arrow ${arrows++}`));
}

/** Returns the smallest rectangle around some points. */
export function rectAround(points: readonly Point[]): Rect {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return [left, top, Math.max(...xs) - left, Math.max(...ys) - top];
}

/** Returns two opposite corners. */
export function cornersOf([x, y, width, height]: Rect): Point[] {
  return [
    [x, y],
    [x + width, y + height],
  ];
}

/** Measures elements of an SVG that is laid out. */
export function measure(svg: SVGSVGElement, areas: readonly Element[], paths: readonly SVGGeometryElement[]): Outline {
  const origin = svg.getBoundingClientRect();
  const scale = svg.width.baseVal.value / origin.width;
  const inside = ([x, y]: Point): Point => [(x - origin.x) * scale, (y - origin.y) * scale];
  const boxes = areas.map((area) => area.getBoundingClientRect()).filter(({ width }) => width > 0);
  const along = (path: SVGGeometryElement): Point[] => {
    const [length, matrix] = [path.getTotalLength(), path.getScreenCTM()!];
    const steps = Math.min(MAX_POINTS - 1, Math.floor(length / STEP) + 1);
    const points = Array.from({ length: steps + 1 }, (_, step) => path.getPointAtLength((length * step) / steps).matrixTransform(matrix));
    return points.map(({ x, y }) => inside([x, y]));
  };
  const corners = boxes.flatMap(({ x, y, width, height }) => cornersOf([x, y, width, height]).map(inside));
  return { rect: corners.length > 0 ? rectAround(corners) : null, lines: paths.map(along) };
}

/** Copies the shapes out of the untrusted frame's reply, cut to the drawing's size. Returns none if any is malformed. */
export function readShapes(data: unknown, width: number, height: number): Shape[] {
  const isList = (value: unknown, limit: number, isItem: (item: unknown) => boolean): value is unknown[] =>
    Array.isArray(value) && value.length <= limit && [...value].every(isItem);
  const isNumbers = (value: unknown, count: number): boolean => isList(value, count, Number.isFinite) && value.length === count;
  const isLine = (value: unknown): boolean => isList(value, MAX_POINTS, (point) => isNumbers(point, 2)) && value.length > 1;
  const isShape = (value: unknown): boolean => {
    const { id, target, label, group, rect, lines } = Object(value) as Record<string, unknown>;
    const isNamed = [id, target === null ? "" : target, label].every((text) => typeof text === "string");
    return (
      isNamed &&
      (group === null || Number.isFinite(group)) &&
      isList(lines, 1, isLine) &&
      (rect === null ? lines.length > 0 : isNumbers(rect, 4))
    );
  };
  if (!isList(data, MAX_SHAPES, isShape)) return [];
  const cut = ([x, y]: Point): Point => [Math.max(0, Math.min(x, width)), Math.max(0, Math.min(y, height))];
  return (data as Shape[]).map(({ id, target, label, group, rect, lines }) => {
    return { id, target, label, group, rect: rect && rectAround(cornersOf(rect).map(cut)), lines: lines.map((line) => line.map(cut)) };
  });
}
