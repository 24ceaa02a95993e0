/** Carries the memory of the user's edits over a reload. It holds ids and hashes, and no text. */
import { fromBase64, toBase64 } from "lib0/buffer";
import * as Y from "yjs";

import { type Char, charOf, idOf } from "./chars.ts";
import type { Moves } from "./moves.ts";
import type { Trace } from "./traces.ts";

/** The newest entries of each kind. */
const MAX_ENTRIES = 1_000;

type Id = [client: number, clock: number];

interface Saved {
  clients: number[];
  anchors: [Id, length: number, anchor: [Id, -1 | 1] | null][];
  deletions: [Id, length: number, isDeleted: boolean][];
  traces: (Omit<Trace, "runs" | "left" | "right"> & { runs: [Id, number][]; left: Id[]; right: Id[] })[];
  reports: string[];
  seen: Id[];
}

const write = (char: Char): Id => [idOf(char).client, idOf(char).clock];
const read = ([client, clock]: Id): Char => charOf({ client, clock });

/** `reports` are those that the server may not have. */
export function saveMoves({ chars, own, traces }: Moves, reports: readonly Uint8Array[]): string {
  const saved: Saved = {
    clients: [...own.clients].slice(-MAX_ENTRIES),
    anchors: own.anchors.entries
      .slice(-MAX_ENTRIES)
      .map(({ first, length, value }) => [write(first), length, value && [write(value.char), value.side]]),
    deletions: own.deletions.entries.slice(-MAX_ENTRIES).map(({ first, length, value }) => [write(first), length, value]),
    traces: traces.all.map((trace) => ({
      ...trace,
      runs: trace.runs.map(([first, length]) => [write(first), length]),
      left: trace.left.map(write),
      right: trace.right.map(write),
    })),
    seen: [...Y.decodeStateVector(Y.encodeStateVector(chars.doc))],
    reports: reports.map((report) => toBase64(report)),
  };
  return JSON.stringify(saved);
}

/** Returns the reports, and gives the rest to `moves`. Throws if another release has saved something else. */
export function loadMoves(moves: Moves | null, json: string): Uint8Array[] {
  const saved = JSON.parse(json) as Saved;
  if (moves) remember(moves, saved);
  return saved.reports.map(fromBase64);
}

function remember({ doubts, own, traces }: Moves, saved: Saved): void {
  doubts.seen = new Map(saved.seen);
  for (const client of saved.clients) own.clients.add(client);
  for (const [first, length, anchor] of saved.anchors)
    own.anchors.set(read(first), length, anchor && { char: read(anchor[0]), side: anchor[1] });
  for (const [first, length, isDeleted] of saved.deletions) own.deletions.set(read(first), length, isDeleted);
  traces.all = saved.traces.map((trace) => ({
    ...trace,
    runs: trace.runs.map(([first, length]) => [read(first), length]),
    left: trace.left.map(read),
    right: trace.right.map(read),
  }));
}
