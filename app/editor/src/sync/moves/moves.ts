/**
 * Moved text takes its edits along. To Yjs a move is a deletion and a copy, so the mover's page reports which characters became which. Every
 * other page then moves its own caret, and makes its own user's crossing edits again at the new place.
 */
import * as Y from "yjs";

import { decodeId } from "../positions/relative-position.ts";
import { type Arrival, arrive } from "./arrival.ts";
import { Caret } from "./caret.ts";
import { type Char, charOf, Chars, charsFrom, charsOf, type Clocks, isNewer, textOf } from "./chars.ts";
import { type Doubt, Doubts } from "./doubts.ts";
import { Lineage } from "./lineage.ts";
import { type Edit, isPasteOf, piecesOf, readEdits } from "./own-move.ts";
import { OwnText } from "./own-text.ts";
import { Repairer } from "./repair.ts";
import { decodeMove, encodeMove, type Move, type Piece } from "./report.ts";
import { Traces } from "./traces.ts";

/** What the user's next edit is. `cells` moves something within each of several lines, a `filler` holds stranded letters, and a `frame` follows nothing. */
export type Intent = "cut" | "paste" | "move" | "cells" | "filler" | "frame";

/** A report whose edit never arrives must not stay for ever. */
const MAX_WAITING = 500;

export interface MoveEvents {
  /** A report for the other pages. It must be sent after the edit that it describes. */
  report(bytes: Uint8Array): void;
  doubt(doubt: Doubt): void;
  /** Whether the page may edit now. */
  mayWrite(): boolean;
}

export class Moves {
  readonly chars: Chars;
  readonly lineage = new Lineage();
  readonly own: OwnText;
  readonly caret: Caret;
  readonly traces: Traces;
  readonly doubts: Doubts;
  /** Called after each change by a colleague, and after each move. */
  readonly listeners = new Set<(hasMoved: boolean) => void>();
  /** Whether the page is making its user's edits again. */
  isRepairing = false;
  events: MoveEvents | null = null;
  intent: Intent | null = null;
  readonly #repairer: Repairer;
  #cut: Edit | null = null;
  #waiting: Move[] = [];
  #hasFollowed = false;

  constructor(text: Y.Text) {
    this.chars = new Chars(text);
    this.own = new OwnText(this.chars, this.lineage);
    this.caret = new Caret(this.chars, this.lineage, this.own);
    this.traces = new Traces(this.chars, this.lineage, this.own);
    this.doubts = new Doubts(this.chars, this.lineage, this.own, this.traces);
    this.#repairer = new Repairer(this.chars, this.lineage, this.own);
    this.chars.doc.on("beforeObserverCalls", (tr) => this.#watch(tr));
  }

  /** Takes a colleague's report. Throws if it is truncated. */
  hear(report: Uint8Array): void {
    const move = decodeMove(report);
    // A size of zero marks a report that is meant for the server.
    if (move.pieces.every(({ size }) => size > 0)) this.#waiting = [...this.#waiting.slice(1 - MAX_WAITING), move];
    this.settle();
  }

  /** Acts on the reports whose edits have arrived. Call it after each update, outside any transaction. */
  settle(): void {
    const { chars, lineage } = this;
    const hasArrived = ({ source, copy }: Piece): boolean =>
      chars.itemOf(copy + source.length - 1) !== null && source.every((char) => chars.itemOf(char)?.deleted);
    const arrived = this.#waiting.filter(({ pieces }) => pieces.every(hasArrived));
    this.#waiting = this.#waiting.filter((move) => !arrived.includes(move));
    for (const { pieces, seen } of arrived) if (pieces.every((piece) => lineage.admits(piece))) this.#follow({ pieces, seen });
    if (arrived.length > 0) this.caret.follow();
    for (const listener of this.listeners) listener(arrived.length > 0);
  }

  /** Tells the writer of edits that a move may have harmed. Call it again and again while `doubts.isDue`. */
  checkDoubts(): void {
    for (const doubt of this.doubts.check()) this.events?.doubt(doubt);
  }

  /** Returns the offsets that a passage has been moved to in one piece, or null. Its ends are encoded relative positions. */
  movedRange(start: string, end: string): { from: number; to: number } | null {
    const ends = [start, end].map((position) => decodeId(position)).map((id) => (id ? charOf(id) : NaN));
    const [first, last] = ends.map((char) => this.lineage.home(char)) as [Char, Char];
    const piece = this.lineage.pieceOf(first);
    if (first === ends[0] || last === ends[1] || !piece || piece !== this.lineage.pieceOf(last) || first > last) return null;
    return { from: this.chars.offsetOf({ char: first, side: -1 }), to: this.chars.offsetOf({ char: last, side: 1 }) };
  }

  /** Records and reports a move of the user's own, after its edit. */
  announce(move: Move): void {
    if (move.pieces.length === 0) return;
    for (const piece of move.pieces) {
      this.lineage.add(piece);
      this.own.setDeleted(piece.source, false);
    }
    this.events?.report(encodeMove(move));
    // The editor may still be in the middle of the edit.
    for (const listener of this.listeners) queueMicrotask(() => listener(true));
  }

  /** Like `announce`, for what Undo has written. Undo finds its place through the colleagues' moves, so the result is checked. */
  announceUndo(move: Move): void {
    this.announce(move);
    if (this.#hasFollowed && move.pieces.length > 0) this.doubts.noteMove(move);
  }

  #follow(move: Move): void {
    const { chars, own } = this;
    this.#hasFollowed = true;
    // The user may have deleted a copy before hearing that it is one.
    const deleted = move.pieces.flatMap(({ source, copy }) => charsFrom(copy, source.length).filter((char) => own.isDeleted(char)));
    // The deletion passes to the family's root. An entry that stayed behind would count again when a reloaded page hears the report anew.
    own.setDeleted(deleted, false);
    const arrival = arrive(chars, this.lineage, move);
    own.setDeleted(deleted, true);
    if (own.clients.size + own.deletions.entries.length === 0 || move.pieces.some(({ copy }) => own.has(copy) && !arrival.twins.length))
      return;
    this.doubts.noteMove(move);
    // A reloaded page hears earlier reports again, before those of its user's later moves.
    const isReplayed = move.pieces.every(({ copy }) => !isNewer(copy, this.doubts.seen));
    const repairs = this.#repairer.plan(move, arrival, isReplayed);
    const overruled = this.#overruled(arrival);
    if (this.events?.mayWrite() === false) {
      const revived = repairs.unwanted.filter((char) => own.isDeleted(char));
      for (const { letters, spot } of repairs.stranded) this.#doubt("wrote", letters, [spot.char]);
      this.#doubt("deleted", revived, revived);
      return;
    }
    this.#doubt(
      "moved",
      overruled,
      overruled.map((char) => this.lineage.home(char)),
    );
    for (const { letters, spot } of repairs.stuck) this.#doubt("moved", letters, [spot.char]);
    if (repairs.unwanted.length + repairs.stranded.length === 0) return;
    const seen = Y.decodeStateVector(Y.encodeStateVector(chars.doc));
    this.isRepairing = true;
    const pieces = chars.doc.transact((tr) => this.#repairer.apply(tr, repairs), this);
    this.isRepairing = false;
    this.announce({ pieces, seen });
    // A repair moves nothing on purpose, so it counts as a move that has seen none of the user's edits.
    this.doubts.noteMove({ pieces, seen: new Map() });
    this.#reportTwins(
      arrival.twins.filter((char) => own.has(char) && !chars.isShown(char)),
      seen,
    );
  }

  /** Tells the server that the user's copy has given way to a colleague's, so that comments go there. The pages work that out by themselves. */
  #reportTwins(twins: readonly Char[], seen: Clocks): void {
    const pieces: Piece[] = [];
    for (const twin of twins) {
      const [last, copy] = [pieces.at(-1), this.lineage.home(twin)];
      if (last && last.copy + last.source.length === copy) last.source.push(twin);
      else pieces.push({ source: [twin], copy, isRestored: false, size: 0 });
    }
    if (pieces.length > 0) this.events?.report(encodeMove({ pieces, seen }));
  }

  /** Returns the text of the user's moves of which a colleague's move has taken the greater part elsewhere. */
  #overruled({ twins }: Arrival): Char[] {
    const lost = twins.filter((char) => this.own.has(char) && this.chars.isShown(char));
    const counts = new Map<Piece, number>();
    for (const char of lost) counts.set(this.lineage.pieceOf(char)!, (counts.get(this.lineage.pieceOf(char)!) ?? 0) + 1);
    return lost.filter((char) => {
      const piece = this.lineage.pieceOf(char)!;
      return !piece.isRestored && counts.get(piece)! * 2 > piece.source.length;
    });
  }

  #doubt(did: Doubt["did"], own: readonly Char[], theirs: readonly Char[]): void {
    const words = this.chars.read(own);
    if (/[\p{L}\p{N}]/u.test(words)) this.events?.doubt({ did, own: words, theirs: this.traces.linesAround(theirs) });
  }

  #watch(tr: Y.Transaction): void {
    if (!tr.changed.has(this.chars.text as unknown as Y.AbstractType<Y.YEvent<Y.Text>>)) return;
    const isUsers = tr.local && tr.origin !== this;
    const isAtCaret = !(tr.origin instanceof Y.UndoManager) && this.intent !== "move" && this.intent !== "cells";
    const caret = isUsers && isAtCaret ? this.caret.lost : null;
    const items = [...insertedItems(tr)];
    const isKey = isUsers && isAtCaret && items.length === 1 && /^.$/u.test(textOf(items[0]!));
    const continues = isKey && this.caret.isTyping;
    // The letters that a filler is for come next.
    if (isUsers && this.intent !== "filler") this.caret.release(isKey);
    const lost = isUsers ? null : this.caret.watch(tr);
    if (lost) this.traces.noteLostCaret(lost);
    for (const item of items) {
      if (tr.local) this.own.clients.add(item.id.client);
      if (isUsers) this.own.write(item, caret);
      if (isUsers) this.traces.noteWritten(charOf(item.id), item.length, { isAtLostCaret: caret !== null, continues });
      if (isUsers && this.intent === "filler") for (const char of charsOf(item)) this.own.fillers.set(char, "row");
      if (isUsers && this.intent === "frame") this.own.anchors.set(charOf(item.id), item.length, null);
      if (!tr.local && !item.deleted) this.doubts.notePasted(item, tr.deleteSet.clients.size > 0);
    }
    if (!tr.local && tr.deleteSet.clients.size > 0) this.doubts.noteDeleted(tr);
    if (!isUsers) return;
    Y.iterateDeletedStructs(tr, tr.deleteSet, (item) => {
      if (!(item instanceof Y.Item)) return;
      this.own.setDeleted(charsOf(item), true);
      this.traces.noteDeleted(charOf(item.id), textOf(item), this.intent === "cut" || !isAtCaret);
    });
    const { intent } = this;
    this.intent = null;
    if (intent === "cut") this.#cut = readEdits(this.chars, tr, false)[0]!;
    else if (intent !== null && intent !== "filler" && intent !== "frame")
      this.#noteMove(intent, readEdits(this.chars, tr, intent === "cells"));
  }

  #noteMove(intent: Intent, edits: Edit[]): void {
    const cut = intent === "paste" ? this.#cut : null;
    if (intent === "paste" && !(cut && isPasteOf(cut.deleted, edits[0]!.inserted))) return;
    const pieces = edits.flatMap((edit) =>
      piecesOf(this.chars, this.lineage, (cut ?? edit).deleted, edit.inserted, (char) => this.own.isDeleted(char)),
    );
    // The numbers that a list gets anew are no moved text.
    const isNumber = ({ copy, source }: Piece): boolean =>
      intent === "move" && pieces.length > 1 && source.every((_, at) => /\d/.test(this.chars.letter(copy + at)));
    const move = { pieces: pieces.filter((piece) => !isNumber(piece)), seen: (cut ?? edits[0]!).seen };
    if (!/^\n|\n$/.test(edits[0]!.inserted.text)) this.traces.notePhrase(move);
    this.announce(move);
    // The user may have moved a second copy, which is about to go.
    const copies = move.pieces.flatMap(({ copy, source }) => charsFrom(copy, source.length));
    const twins = copies.filter((char) => this.lineage.home(char) !== char);
    this.#doubt("moved", twins, this.traces.shownHomes(twins));
  }
}

function* insertedItems({ doc, beforeState, afterState }: Y.Transaction): Generator<Y.Item> {
  for (const [client, end] of afterState) {
    const [start, structs] = [beforeState.get(client) ?? 0, doc.store.clients.get(client)!];
    if (start === end) continue;
    for (const item of structs.slice(Y.findIndexSS(structs, start))) if (item instanceof Y.Item && item.id.clock < end) yield item;
  }
}
