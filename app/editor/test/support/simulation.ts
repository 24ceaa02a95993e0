/** Simulates writers, suggesters and a deciding server on real documents, without a browser. */
import { history, redo, undo } from "@codemirror/commands";
import { EditorState, type ChangeSpec, type TransactionSpec } from "@codemirror/state";
import assert from "node:assert/strict";
import * as Y from "yjs";

import type { SuggestedEdit } from "../../src/base/contract/contract.ts";
import { resolveEdits, encodeEdits } from "../../src/sync/suggestions/resolved-edits.ts";
import { sameText } from "../../src/editor/suggestions/mode/drafts.ts";
import { editsOf } from "../../src/sync/suggestions/edits.ts";
import { cleanTyping, newId, overlayField, overlaySpec, stepSpec } from "../../src/editor/suggestions/mode/field.ts";
import { changesOfDelta } from "../../src/editor/suggestions/mode/remote-changes.ts";
import { rebase } from "../../src/editor/suggestions/mode/rebase.ts";
import { adoptDrafts, markConfirmed, applyDecisions, markSent, removeDrafts } from "../../src/editor/suggestions/mode/overlay.ts";

/** Returns a seeded random generator (mulberry32). */
export function randomOf(seed: number): () => number {
  return () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };
}

export class Dice {
  constructor(readonly random: () => number) {}
  below(n: number): number {
    return Math.floor(this.random() * n);
  }
  of<T>(some: readonly T[]): T {
    return some[this.below(some.length)]!;
  }
  chance(p: number): boolean {
    return this.random() < p;
  }
  words(): string {
    const pieces = ["a", "bc", "dog", " ", "cat ", "\n", "😀", "👍🏽", "é", "x\ny", "the quick brown fox jumps ", "\n\n", "word"];
    return Array.from({ length: 1 + this.below(3) }, () => this.of(pieces)).join("");
  }
  /** Returns a position that does not split a character. */
  place(text: string): number {
    const at = this.below(text.length + 1);
    return /[\udc00-\udfff]/.test(text[at] ?? "") && /[\ud800-\udbff]/.test(text[at - 1] ?? "") ? at + 1 : at;
  }
  range(text: string): { from: number; to: number } {
    const from = this.place(text);
    let to = Math.min(text.length, from + this.below(this.chance(0.2) ? 40 : 8));
    if (/[\udc00-\udfff]/.test(text[to] ?? "") && /[\ud800-\udbff]/.test(text[to - 1] ?? "")) to -= 1;
    return { from, to: Math.max(from, to) };
  }
}

interface Record {
  owner: Suggester;
  edits: SuggestedEdit[];
  state: "open" | "accepted" | "rejected" | "withdrawn";
}

/** The document, the suggestion records and each client's undelivered updates. */
export class Server {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText("content");
  readonly records = new Map<string, Record>();
  readonly clients: Client[] = [];

  constructor(text: string) {
    if (text !== "") this.text.insert(0, text);
    this.doc.on("update", (update: Uint8Array, origin: unknown) => {
      for (const client of this.clients) if (client !== origin) client.inbox.push(update);
    });
  }

  /** Like the real server: all original text must be intact, and only the words that differ change. */
  accept(id: string): boolean {
    const record = this.records.get(id)!;
    const placed = resolveEdits(this.text, record.edits);
    const now = this.text.toString();
    if (record.state !== "open" || !placed || !placed.every(({ from, to, original }) => now.slice(from, to) === original)) return false;
    record.state = "accepted";
    this.doc.transact(() => {
      for (const { from, original, replacement } of [...placed].sort((a, b) => b.from - a.from)) replaceWords(this.text, from, original, replacement);
    });
    return true;
  }
}

/** Replaces word by word from the end, so that earlier offsets stay valid. */
function replaceWords(text: Y.Text, at: number, before: string, after: string): void {
  const [old, now] = [wordsOf(before), wordsOf(after)];
  const length = Array.from({ length: old.length + 1 }, () => new Array<number>(now.length + 1).fill(0));
  for (let i = 0; i < old.length; i++)
    for (let j = 0; j < now.length; j++) length[i + 1]![j + 1] = old[i] === now[j] ? length[i]![j]! + 1 : Math.max(length[i]![j + 1]!, length[i + 1]![j]!);
  let position = at + before.length;
  for (let i = old.length, j = now.length; i > 0 || j > 0; ) {
    if (i > 0 && j > 0 && old[i - 1] === now[j - 1]) {
      position -= old[--i]!.length;
      j -= 1;
    } else if (i > 0 && (j === 0 || length[i - 1]![j]! >= length[i]![j - 1]!)) {
      position -= old[--i]!.length;
      text.delete(position, old[i]!.length);
    } else {
      text.insert(position, now[--j]!);
    }
  }
}

function wordsOf(text: string): string[] {
  return text.match(/\p{L}+|\s|./gsu) ?? [];
}

/** A participant with their own document. */
export abstract class Client {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText("content");
  readonly inbox: Uint8Array[] = [];

  constructor(readonly server: Server) {
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(server.doc), "server");
    server.clients.push(this);
    this.doc.on("update", (update: Uint8Array, origin: unknown) => {
      if (origin !== "server") Y.applyUpdate(server.doc, update, this);
    });
  }

  /** Receives some pending updates: usually one, sometimes several merged, rarely out of order. */
  hear(dice: Dice): void {
    if (this.inbox.length === 0) return;
    const several = dice.chance(0.2) ? 1 + dice.below(this.inbox.length) : 1;
    const from = dice.chance(0.1) ? dice.below(this.inbox.length) : 0;
    const updates = this.inbox.splice(from, several);
    Y.applyUpdate(this.doc, updates.length === 1 ? updates[0]! : Y.mergeUpdates(updates), "server");
  }

  hearAll(): void {
    for (const update of this.inbox.splice(0)) Y.applyUpdate(this.doc, update, "server");
  }

  abstract act(dice: Dice): void;
  abstract check(): void;
}

export class Writer extends Client {
  act(dice: Dice): void {
    const now = this.text.toString();
    const { from, to } = dice.range(now);
    this.doc.transact(() => {
      if (dice.chance(0.6) && to > from) this.text.delete(from, to - from);
      if (dice.chance(0.7)) this.text.insert(from, dice.words());
    });
  }
  check(): void {}
}

export class Suggester extends Client {
  state = EditorState.create({
    doc: this.text.toString(),
    extensions: [EditorState.lineSeparator.of("\n"), EditorState.allowMultipleSelections.of(true), overlayField, cleanTyping, history()],
  });
  constructor(server: Server) {
    super(server);
    this.text.observe((event) => {
      const main = changesOfDelta(event.delta, this.overlay.base.length);
      this.run(stepSpec(rebase(this.overlay, this.state.doc, main, newId)));
    });
  }

  get overlay() {
    return this.state.field(overlayField);
  }

  /** The number of suggested changes. */
  get edits(): number {
    return this.overlay.drafts.reduce((sum, { edits }) => sum + edits.length, 0);
  }

  run(spec: TransactionSpec): void {
    this.state = this.state.update(spec).state;
  }

  act(dice: Dice): void {
    const now = this.state.doc.toString();
    const doing = dice.random();
    if (doing < 0.15) undo({ state: this.state, dispatch: (tr) => (this.state = tr.state) });
    else if (doing < 0.22) redo({ state: this.state, dispatch: (tr) => (this.state = tr.state) });
    else if (doing < 0.3) this.#everywhere(dice, now);
    else if (doing < 0.55) this.send(dice);
    else if (doing < 0.6) this.reload(dice);
    else if (doing < 0.7) this.#goOn(dice, now);
    else this.#type(dice, dice.range(now));
  }

  #type(dice: Dice, { from, to }: { from: number; to: number }): void {
    const kind = dice.below(3);
    const insert = kind === 1 ? "" : dice.words();
    this.run({ changes: { from, to: kind === 0 ? from : to, insert }, userEvent: "input.type" });
  }

  /** Types on an existing suggestion. */
  #goOn(dice: Dice, now: string): void {
    const { drafts, changes } = this.overlay;
    if (drafts.length === 0) return;
    const edit = dice.of(dice.of(drafts).edits);
    const at = changes.mapPos(edit.to, 1);
    const back = dice.below(4);
    const from = Math.max(0, at - back);
    const whole = /[\udc00-\udfff]/.test(now[from] ?? "") ? at : from;
    this.#type(dice, { from: whole, to: at });
  }

  #everywhere(dice: Dice, now: string): void {
    const word = dice.of(["a", "dog", "e", " "]);
    const changes: ChangeSpec[] = [...now.matchAll(new RegExp(word, "g"))].slice(0, 5).map(({ index }) => ({ from: index, to: index + word.length, insert: "new" }));
    if (changes.length > 0) this.run({ changes, userEvent: "input.replace" });
  }

  /** Sends all drafts, whose positions the server always knows here. With dice, the request or the response may be lost. */
  send(dice?: Dice): void {
    const { drafts } = this.overlay;
    const ids = new Set(drafts.map(({ id }) => id));
    this.run(overlaySpec(markSent(this.overlay, ids)));
    if (dice?.chance(0.3)) return;
    for (const { id, edits } of drafts) {
      const record = this.server.records.get(id);
      if (record && record.state !== "open") continue;
      this.server.records.set(id, { owner: this, edits: encodeEdits(this.text, edits), state: "open" });
    }
    for (const [id, record] of this.server.records) {
      if (record.owner === this && record.state === "open" && !ids.has(id)) record.state = "withdrawn";
    }
    if (!dice?.chance(0.3)) this.run(overlaySpec(markConfirmed(this.overlay, ids)));
  }

  /** Receives decisions about suggestions. */
  hearFates(): void {
    const fated = this.overlay.drafts.flatMap(({ id }) => {
      const record = this.server.records.get(id);
      return record && record.state !== "open" ? [[id, record.edits] as const] : [];
    });
    if (fated.length > 0) this.run(stepSpec(applyDecisions(this.overlay, new Map(fated))));
  }

  /** Reconnects, and checks that the records rebuild the same view. */
  reload(dice: Dice): void {
    this.hearAll();
    this.hearFates();
    this.send();
    const before = this.state.doc.toString();
    const drafts = this.overlay.drafts;
    this.state = EditorState.create({ doc: this.text.toString(), extensions: this.#extensions() });
    const records = [...this.server.records].filter(([, { owner, state }]) => owner === this && state === "open");
    const own = records
      .map(([id, { edits }]) => ({ id, edits: resolveEdits(this.text, edits)! }))
      .sort(() => dice.random() - 0.5);
    const step = adoptDrafts(this.overlay, this.state.doc, own, newId);
    this.run(stepSpec(step));
    assert.equal(this.state.doc.toString(), before, "the records make the same view");
    assert.deepEqual([...step.ids].sort(), drafts.map(({ id }) => id).sort(), "every record is adopted again");
    for (const { id, edits } of this.overlay.drafts) {
      const was = drafts.find((draft) => draft.id === id);
      assert.ok(was && sameText(was.edits, edits), `the same suggestion: ${JSON.stringify([was, edits])}`);
    }
  }

  takeBack(): void {
    this.run(stepSpec(removeDrafts(this.overlay, new Set(this.overlay.drafts.map(({ id }) => id)))));
    assert.equal(this.overlay.drafts.length, 0);
  }

  #extensions() {
    return [EditorState.lineSeparator.of("\n"), EditorState.allowMultipleSelections.of(true), overlayField, cleanTyping, history()];
  }

  check(): void {
    const { base, changes, drafts } = this.overlay;
    const view = this.state.doc.toString();
    assert.equal(base.toString(), this.text.toString(), "the overlay is based on the shared text");
    assert.equal(changes.apply(base).toString(), view, "the view is the shared text and the changes");
    checkEdits(base.toString(), view, drafts.flatMap(({ edits }) => edits).sort((a, b) => a.from - b.from));
    assert.equal(JSON.stringify(editsOf(base, changes).length), JSON.stringify(drafts.flatMap(({ edits }) => edits).length));
    assert.equal(new Set(drafts.map(({ id }) => id)).size, drafts.length, "a name is one draft's");
    assert.ok(!lone.test(view), "no half characters");
  }
}

const lone = /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/;

/** Asserts the invariants of any list of edits. */
export function checkEdits(base: string, view: string, edits: readonly { from: number; to: number; original: string; replacement: string }[]): void {
  let made = "";
  let at = 0;
  for (const { from, to, original, replacement } of edits) {
    assert.ok(from > at || at === 0 || base.slice(at - 1, at) === "\n" || from >= at, "in order and apart");
    assert.equal(base.slice(from, to), original);
    assert.ok(original !== "" || base === "", "about something");
    assert.notEqual(original, replacement);
    assert.ok(!lone.test(original) && !lone.test(replacement), "whole characters");
    made += base.slice(at, from) + replacement;
    at = to;
  }
  assert.equal(made + base.slice(at), view, "the edits make the view");
}
