/** Puts the server's parts and the drawing's shapes together, and finds the part near a point. */
import { keysOf, type Outline, type Point, type Shape } from "../../../embeds/diagrams/shapes.ts";
import type { Part } from "../../text/parts.ts";

export type DrawnPart = Part & Outline;

/** Returns null if any count, end, label or group disagrees, because a part might then lead to the wrong line. */
export function matchParts(parts: readonly Part[], shapes: readonly Shape[]): DrawnPart[] | null {
  const byKey = new Map(keysOf(shapes).map((key, index) => [key, shapes[index]!]));
  const found = keysOf(parts).map((key) => byKey.get(key));
  const agrees = (part: Part, index: number): boolean => {
    const shape = found[index];
    if (shape?.id !== part.id || shape.target !== part.target || lettersOf(shape.label) !== lettersOf(part.label)) return false;
    const first = parts.findIndex(({ group }) => group === part.group);
    return (part.group === null) === (shape.group === null) && first === found.findIndex((other) => other?.group === shape.group);
  };
  if (parts.length === 0 || parts.length !== shapes.length || !parts.every(agrees)) return null;
  return parts.map((part, index) => ({ ...part, rect: found[index]!.rect, lines: found[index]!.lines }));
}

/** Mermaid wraps and hyphenates labels, and draws some formatting and entities as they were typed. */
function lettersOf(label: string): string {
  return label.replace(/<\/?(?:br|b|i|u|em|strong|small|code|sub|sup) ?\/?>|&#?\w+;|#[a-z]+;|\\n|[^\p{L}\p{N}]/giu, "");
}

/** Returns the nearest part within a distance. */
export function nearestPart(parts: readonly DrawnPart[], point: Point, within: number): DrawnPart | undefined {
  const near = parts.map((part) => ({ part, distance: distanceTo(part, point) })).filter(({ distance }) => distance <= within);
  return near.sort((a, b) => a.distance - b.distance)[0]?.part;
}

function distanceTo({ rect, lines }: Outline, [x, y]: Point): number {
  const outside = (at: number, start: number, length: number): number => Math.max(start - at, 0, at - start - length);
  const toSegment = ([ax, ay]: Point, [bx, by]: Point): number => {
    const [dx, dy] = [bx - ax, by - ay];
    const share = Math.max(0, Math.min(1, ((x - ax) * dx + (y - ay) * dy) / (dx * dx + dy * dy || 1)));
    return Math.hypot(ax + share * dx - x, ay + share * dy - y);
  };
  const toRect = rect ? Math.hypot(outside(x, rect[0], rect[2]), outside(y, rect[1], rect[3])) : Infinity;
  return Math.min(toRect, ...lines.flatMap((line) => line.slice(1).map((end, index) => toSegment(line[index]!, end))));
}
