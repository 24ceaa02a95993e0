/** Adds a move to the lineage, and works out what it has displaced. */
import type { Char, Chars, Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { Move, Piece } from "./report.ts";
import { sticksTo } from "./sticking.ts";

export interface Arrival {
  /** The characters that are no longer their family's home. */
  gone: Set<Char>;
  /** Those among them that are copies of a move that has lost against another. */
  twins: Char[];
  /** What stood amid the moved characters without being moved, and the spot where it belongs now. */
  strays: Map<Char, Spot>;
}

export function arrive(chars: Chars, lineage: Lineage, { pieces }: Move): Arrival {
  const earlier = pieces.map(({ source }) => source.map((char) => lineage.home(char)));
  for (const piece of pieces) lineage.add(piece);
  const twins = pieces.flatMap((piece, number) => twinsOf(lineage, piece, earlier[number]!));
  const rows = [...pieces.map(({ source }) => source), ...twins];
  const [gone, strays] = [new Set(rows.flat()), new Map<Char, Spot>()];
  for (const row of rows) {
    for (let at = 1; at < row.length; at++) {
      const [char, next] = [row[at - 1]!, row[at]!];
      const between = next === char + 1 && chars.itemOf(char) === chars.itemOf(next) ? [] : chars.between(char, next);
      if (!between) break;
      const left = between.filter((each) => !gone.has(each));
      if (left.length === 0) continue;
      const [before, after] = [lineage.home(char), lineage.home(next)];
      const spot: Spot =
        sticksTo(chars.letter(before), "", chars.letter(after)) > 0 ? { char: after, side: -1 } : { char: before, side: 1 };
      for (const stray of left) strays.set(stray, spot);
    }
  }
  return { gone, twins: twins.flat(), strays };
}

/** Returns the copies that have lost by this piece's arrival, in rows that were written together. */
function twinsOf(lineage: Lineage, { source, copy }: Piece, earlier: readonly Char[]): Char[][] {
  const rows: Char[][] = [];
  source.forEach((char, at) => {
    const twin = lineage.home(char) === earlier[at] ? copy + at : earlier[at]!;
    if (twin === char) return;
    const last = rows.at(-1)?.at(-1);
    if (last !== undefined && last < twin && lineage.pieceOf(last) === lineage.pieceOf(twin)) rows.at(-1)!.push(twin);
    else rows.push([twin]);
  });
  return rows;
}
