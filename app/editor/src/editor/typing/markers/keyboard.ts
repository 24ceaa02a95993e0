/** Types into an editor that has no view, for text that was written in a plain field. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { type ChangeSet, EditorState, type Extension, type StateCommand, type Transaction, type TransactionSpec } from "@codemirror/state";

import { markdownLanguage } from "../../../markdown/syntax/language.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import { isLive } from "../../basics/is-live.ts";
import { conversionsAt } from "./conversions/conversions.ts";
import { hiddenMarkers } from "./hidden-markers.ts";

/** Nobody waits for a frame here, and an edit needs the whole tree. */
const PARSE_TIMEOUT_MS = 10_000;

/** A word in front keeps the first signs from beginning a block. */
const LEAD = "a ";

export class Keyboard {
  state: EditorState;
  /** All changes so far. */
  changes: ChangeSet;

  /** `filters` must include `hiddenMarkers`, in its place among them. */
  constructor(doc: string, filters: Extension = hiddenMarkers) {
    const extensions = [markdownLanguage(), isLive.of(true), filters];
    this.state = parsed(EditorState.create({ doc, selection: { anchor: doc.length }, extensions }));
    this.changes = this.state.changes();
  }

  /** Takes a range of the first text. */
  select({ from, to }: TextRange): void {
    const anchor = this.changes.mapPos(from, 1);
    this.#update({ selection: { anchor, head: Math.max(anchor, this.changes.mapPos(to, -1)) }, filter: false });
  }

  replace(text: string, userEvent: string): void {
    this.#update({ ...this.state.replaceSelection(text), userEvent });
  }

  /**
   * Types words that begin no block, or the `part` of them that is not there yet. Each edit reads its paragraph, so only the signs that may complete
   * Markdown are keys of their own.
   */
  type(words: string, part: TextRange = { from: 0, to: words.length }): void {
    let done = part.from;
    for (const at of keysIn(words).filter((at) => part.from <= at && at < part.to)) {
      if (done < at) this.replace(words.slice(done, at), "input.replace");
      this.replace(words[at]!, "input.type");
      done = at + 1;
    }
    if (done < part.to) this.replace(words.slice(done, part.to), "input.replace");
  }

  run(command: StateCommand): boolean {
    return command({ state: this.state, dispatch: (tr) => this.#accept(tr) });
  }

  #update(spec: TransactionSpec): void {
    this.#accept(this.state.update(spec));
  }

  #accept(tr: Transaction): void {
    this.state = parsed(tr.state);
    this.changes = this.changes.compose(tr.changes);
  }
}

/** Returns the Markdown that typing some words gives in the middle of a paragraph. */
export function typedWords(words: string): string {
  const keyboard = new Keyboard(LEAD);
  keyboard.type(words);
  return keyboard.state.sliceDoc(LEAD.length);
}

function keysIn(words: string): number[] {
  const found = conversionsAt(words, { from: 0, to: 0 }, { from: 0, to: words.length })
    // Brackets without an address need a definition, which such a text does not have.
    .filter(({ to, refutedBy }) => words[to - 1] !== "]" && !refutedBy?.test(words.charAt(to)));
  if (found.length === 0) return [];
  const [keys, rest] = [new Set<number>(), words.split("")];
  for (const { from, to } of found) {
    keys.add(to - 1);
    for (let at = to - 2; at > from && /[*_~]/.test(words[at]!); at--) keys.add(at);
    rest.fill("x", from, to);
  }
  // Markers around other markers match a rule only once the inner ones are hidden.
  return [...new Set([...keys, ...keysIn(rest.join(""))])].sort((a, b) => a - b);
}

function parsed(state: EditorState): EditorState {
  if (syntaxTree(state).length === state.doc.length) return state;
  ensureSyntaxTree(state, state.doc.length, PARSE_TIMEOUT_MS);
  return state.update({}).state;
}
