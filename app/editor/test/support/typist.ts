/** An editor without a browser, with the live preview and hidden markers. In texts, `^` is the caret and `«…»` the selection. */
import { EditorSelection, EditorState, type Extension, findClusterBreak, type StateCommand, type TransactionSpec } from "@codemirror/state";

import { breakLine, continueMarkup } from "../../src/markdown/formatting/commands.ts";
import { toggleMark } from "../../src/markdown/formatting/formatting.ts";
import { markdownLanguage } from "../../src/markdown/syntax/language.ts";
import { takeOff, wordEdge } from "../../src/editor/typing/markers/caret.ts";
import { clearForComposing, finishComposition } from "../../src/editor/typing/markers/composition.ts";
import { hiddenMarkers } from "../../src/editor/typing/markers/hidden-markers.ts";
import { leaveHeading, leaveQuote } from "../../src/editor/typing/markers/leave-block.ts";
import { togglePending } from "../../src/editor/typing/markers/pending.ts";
import { type Format, MARKERS } from "../../src/editor/preview/visible/spans.ts";
import { takeBack } from "../../src/editor/typing/markers/conversions/take-back.ts";
import { isLive } from "../../src/editor/basics/is-live.ts";
import { scan } from "../../src/editor/preview/scan/scan.ts";
import "./stopped-clock.ts";

export class Typist {
  state: EditorState;

  constructor(marked: string, extensions: Extension = isLive.of(true), beforeMarkers: Extension = []) {
    const [from, to] = [Math.max(0, marked.search(/[«^]/)), marked.indexOf("»") - 1];
    const selection = EditorSelection.single(from, Math.max(from, to));
    this.state = EditorState.create({
      doc: marked.replace(/[«»^]/g, ""),
      selection,
      extensions: [markdownLanguage(), beforeMarkers, hiddenMarkers, extensions],
    });
  }

  get marked(): string {
    const { from, to, empty } = this.state.selection.main;
    return this.state.sliceDoc(0, from) + (empty ? "^" : `«${this.state.sliceDoc(from, to)}»`) + this.state.sliceDoc(to);
  }

  /** The offsets of the characters that the preview shows, with the caret everywhere. */
  get visible(): number[] {
    const { length } = this.state.doc;
    const hidden = scan(this.state, 0, length, () => true).filter((piece) => piece.kind === "hide");
    return Array.from({ length }, (_, at) => at).filter((at) => !hidden.some(({ from, to }) => from <= at && at < to));
  }

  get shown(): string {
    return this.visible.map((at) => this.state.sliceDoc(at, at + 1)).join("");
  }

  dispatch(spec: TransactionSpec): this {
    this.state = this.state.update(spec).state;
    return this;
  }

  run(command: StateCommand): boolean {
    return command({ state: this.state, dispatch: (tr) => this.#accept(tr.state) });
  }

  #accept(state: EditorState): void {
    this.state = state;
  }

  replace(text: string, userEvent: string): this {
    return this.dispatch({ ...this.state.replaceSelection(text), userEvent });
  }

  type(text: string): this {
    for (const character of text) {
      if (character !== "\n") this.replace(character, "input.type");
      else if (!this.run(continueMarkup)) this.run(breakLine);
    }
    return this;
  }

  /** `meanwhile` runs before the composition ends. */
  compose(text: string, meanwhile?: () => void): this {
    this.dispatch(clearForComposing(this.state) ?? {});
    const { from } = this.state.selection.main;
    this.replace("n", "input.type.compose.start");
    this.dispatch({
      changes: { from, to: from + 1, insert: text },
      selection: { anchor: from + text.length },
      userEvent: "input.type.compose",
    });
    meanwhile?.();
    return this.dispatch(finishComposition(this.state));
  }

  toggle(format: Format): this {
    if (!this.run(togglePending(format))) this.run(toggleMark(MARKERS[format]));
    return this;
  }

  /** Where CodeMirror's own key would go from the place that the caret is first moved to. */
  #step(forward: boolean, action: "move" | "delete"): number {
    const at = takeOff(this.state, forward, action);
    if (at !== this.state.selection.main.head) this.dispatch({ selection: { anchor: at } });
    return findClusterBreak(this.state.doc.toString(), at, forward);
  }

  arrow(forward: boolean): this {
    return this.dispatch({ selection: { anchor: this.#step(forward, "move") }, userEvent: "select" });
  }

  erase(forward: boolean, unit: "character" | "word" = "character"): this {
    if (!forward && unit === "character" && this.run(takeBack)) return this;
    if (!this.state.selection.main.empty) return this.replace("", "delete.selection");
    const other = (unit === "word" ? wordEdge(this.state, forward) : null) ?? this.#step(forward, "delete");
    if (!forward && unit === "character" && (this.run(leaveHeading) || this.run(leaveQuote))) return this;
    const { head } = this.state.selection.main;
    const [from, to] = [Math.min(head, other), Math.max(head, other)];
    return this.dispatch({ changes: { from, to }, selection: { anchor: from }, userEvent: forward ? "delete.forward" : "delete.backward" });
  }
}
