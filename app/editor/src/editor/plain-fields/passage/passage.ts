/** The passage of a suggestion's form: its source within its blocks, its visible words, and the edit that gives it other words. */
import type { AppError, Selection, ThreadTarget } from "../../../base/contract/generated.ts";
import { RpcError, rpc } from "../../../base/net/rpc.ts";
import type { PassageOrigin, Place } from "../../../base/contract/origin.ts";
import { type Excerpt, retype, shownWords } from "./retype.ts";

/** The most that the server quotes at once (`MAX_PASSAGE_UNITS`). */
const MAX_QUOTE = 10_000;

/** The page stores it with the form's draft. */
interface Passage extends Excerpt {
  place: Place;
  /** It was selected in the source, so its replacement is source too. */
  isLiteral: boolean;
}

/** Takes the page's `Selection` as JSON. Returns a JSON pair of the visible words and the `Passage`, or rejects with an `AppError` as JSON. */
export async function openPassage(proposal: string, selection: string, origin: PassageOrigin | undefined): Promise<string> {
  const { place, quote } = JSON.parse(selection) as Selection & { place: Place };
  const around = origin?.surroundings(place) ?? null;
  const { from, to } = place.offsets ?? place.frozen ?? { from: 0, to: 0 };
  const fetchSide = (side: string | number, start: (length: number) => number): Promise<string> | string =>
    typeof side === "string" ? side : fetchSource(proposal, place, start(side), start(side) + side);
  const [source, before, after] = await Promise.all([
    rpc("suggestions/source", { proposal, place, quote }),
    fetchSide(around?.before ?? "", (length) => from - length),
    fetchSide(around?.after ?? "", () => to),
  ]).catch((error: unknown) => Promise.reject(asPageError(error)));
  const passage: Passage = { place, before, source, after, isLiteral: around === null };
  return JSON.stringify([passage.isLiteral ? source : shownWords(passage), JSON.stringify(passage)]);
}

/** Returns a JSON triple: a place, its source, and what replaces that. The place includes the markers beside the passage that change too. */
export function rewordPassage(json: string, typed: string, origin: PassageOrigin | undefined): string {
  const passage = JSON.parse(json) as Passage;
  if (passage.isLiteral) return JSON.stringify([passage.place, passage.source, typed]);
  const { before, original, after, replacement } = retype(passage, typed);
  const range = passage.place.offsets ?? passage.place.frozen;
  // Without the editor, the server finds the place by its source.
  const place = range
    ? placeAt(passage.place, range.from - before, range.to + after)
    : (origin?.widen?.(passage.place, before, after) ?? passage.place);
  return JSON.stringify([place, original, replacement]);
}

function placeAt({ offsets, frozen }: Place, from: number, to: number): Place & ThreadTarget {
  return offsets ? { offsets: { ...offsets, from, to } } : { frozen: { ...frozen!, from, to } };
}

async function fetchSource(proposal: string, place: Place, from: number, to: number): Promise<string> {
  const starts = Array.from({ length: Math.ceil((to - from) / MAX_QUOTE) }, (_, index) => from + index * MAX_QUOTE);
  const pieces = starts.map((start) =>
    rpc("suggestions/source", { proposal, place: placeAt(place, start, Math.min(to, start + MAX_QUOTE)), quote: "" }).catch(
      // Somebody has deleted all of this piece.
      (error: unknown) => (error instanceof RpcError && error.answer?.code === "passage-changed" ? "" : Promise.reject(error)),
    ),
  );
  return (await Promise.all(pieces)).join("");
}

function asPageError(error: unknown): string {
  const { failure, answer } = error as RpcError;
  const message = answer?.message ?? "Quorum could not be reached. Check your connection and try again.";
  return JSON.stringify((failure === "signed-out" ? "signed_out" : { connection: message }) satisfies AppError);
}
