/** What a page remembers of its user's edits, as it is stored with the offline copy for the next page. */
import { fromBase64, toBase64 } from "lib0/buffer";
import * as Y from "yjs";

import type { CharMap, Entry } from "./char-map.ts";
import { type Char, charOf, type Clocks, idOf, type Spot } from "./chars.ts";
import type { Doubt } from "./doubts.ts";
import type { Moves } from "./moves.ts";
import { isRecent, type Trace } from "./traces.ts";

/** The newest entries of each kind. */
const MAX_ENTRIES = 2_000;

type Id = [client: number, clock: number];
type SavedTrace = Omit<Trace, "runs" | "left" | "right"> & { runs: [Id, number][]; left: Id[]; right: Id[] };

/** What a page leaves undone. */
export interface Unfinished {
  /** The reports that the server may not have stored. */
  reports: Uint8Array[];
  /** The doubts that nobody has been shown. */
  doubts: Doubt[];
}

interface Saved {
  /** The user's clients, each with the clock up to which its edits are remembered. */
  clients: Id[];
  anchors: [Id, length: number, anchor: [Id, -1 | 1] | null][];
  deletions: [Id, length: number, isDeleted: boolean][];
  traces: SavedTrace[];
  /** The text whose moves have been followed. */
  seen: Id[];
  reports: string[];
  doubts: Doubt[];
}

const write = (char: Char): Id => {
  const { client, clock } = idOf(char);
  return [client, clock];
};
const read = ([client, clock]: Id): Char => charOf({ client, clock });

export function saveMoves({ chars, own, traces, doubts }: Moves, unfinished: Unfinished): string {
  const { store, clientID } = chars.doc;
  // This page's client counts before it has written, because its next edit may be an Undo that is stored without the memory.
  const clients = [...own.clients].filter((client) => client !== clientID && store.clients.has(client)).concat(clientID);
  const saved: Saved = {
    clients: clients.slice(-MAX_ENTRIES).map((client) => [client, own.unplaced.get(client) ?? Y.getState(store, client)]),
    anchors: own.anchors.entries
      .slice(-MAX_ENTRIES)
      .map(({ first, length, value }) => [write(first), length, value && [write(value.char), value.side]]),
    deletions: joined(own.deletions.entries)
      .slice(-MAX_ENTRIES)
      .map(({ first, length, value }) => [write(first), length, value]),
    traces: traces.all.map(writeTrace),
    seen: doubts.awaitsReports ? [...doubts.seen] : [...store.clients.keys()].map((client) => [client, Y.getState(store, client)]),
    reports: unfinished.reports.map((report) => toBase64(report)),
    doubts: unfinished.doubts,
  };
  return JSON.stringify(saved);
}

/** Gives `moves` the memories of earlier pages. What `moves` knows itself is newer, and stays. */
export function loadMoves(moves: Moves, memories: readonly string[]): Unfinished {
  const { doubts, own, traces } = moves;
  const all = memories.map((json) => JSON.parse(json) as Saved);
  if (all.length === 0) return { reports: [], doubts: [] };
  const clients = new Map(all.flatMap((saved) => saved.clients).sort((a, b) => a[1] - b[1]));
  const seen = new Map(earliest(all.map((saved) => new Map(saved.seen))));
  for (const [client, clock] of clients) seen.set(client, Math.max(clock, seen.get(client) ?? 0));
  doubts.seen = seen;
  doubts.awaitsReports = true;
  const anchors = all.flatMap((saved) => saved.anchors);
  const spotOf = (anchor: [Id, -1 | 1] | null): Spot | null => anchor && { char: read(anchor[0]), side: anchor[1] };
  fill(own.anchors, anchors, spotOf);
  const deletions = all.flatMap((saved) => saved.deletions);
  fill(own.deletions, deletions, (isDeleted) => isDeleted);
  for (const [client, clock] of clients) {
    // A page that was killed has stored its last keys without their places.
    if (!own.clients.has(client)) own.unplaced.set(client, clock);
    own.clients.add(client);
  }
  traces.addEarlier(all.flatMap((saved) => saved.traces.map(readTrace)));
  return { reports: all.flatMap((saved) => saved.reports.map(fromBase64)), doubts: all.flatMap((saved) => saved.doubts) };
}

function fill<S, T>(map: CharMap<T>, entries: readonly [Id, number, S][], readValue: (saved: S) => T): void {
  const unknown = entries.filter(([first]) => map.get(read(first)) === undefined);
  for (const [first, length, value] of unknown) map.set(read(first), length, readValue(value));
}

function earliest([first, ...others]: Clocks[]): Id[] {
  return [...first!].map(([client, clock]) => [client, Math.min(clock, ...others.map((clocks) => clocks.get(client) ?? 0))]);
}

/** Makes one entry of those that a held Backspace or Delete has made. */
function joined(entries: readonly Entry<boolean>[]): Entry<boolean>[] {
  const all: Entry<boolean>[] = [];
  for (const { first, length, value } of entries) {
    const last = all.at(-1);
    if (last?.value === value && (last.first + last.length === first || first + length === last.first)) {
      last.first = Math.min(first, last.first);
      last.length += length;
    } else all.push({ first, length, value });
  }
  return all;
}

function writeTrace(trace: Trace): SavedTrace {
  const runs = trace.runs.map(([first, length]): [Id, number] => [write(first), length]);
  return { ...settled(trace), runs, left: trace.left.map(write), right: trace.right.map(write) };
}

function readTrace(saved: SavedTrace): Trace {
  const runs = saved.runs.map(([first, length]): [Char, number] => [read(first), length]);
  return settled({ ...saved, runs, left: saved.left.map(read), right: saved.right.map(read) });
}

/** Drops the words of an edit that the server has had for a while. Whoever has rewritten them since did so on purpose. */
function settled(trace: Trace): Trace {
  return isRecent(trace) ? trace : { ...trace, deleted: "", contexts: [], around: [] };
}
