/**
 * Folds a long HTML comment to one row, as `crates/render/src/html/write/comment.rs` does, and link definitions too. A fold stays open once opened,
 * so that nothing jumps when the caret leaves. A comment for a program, such as `<!-- toc -->`, shows only with the caret on its line.
 */
import { type EditorState, type Extension, type Range, StateEffect, StateField, type Transaction } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, WidgetType } from "@codemirror/view";

import { activeThread } from "../../threads/anchors.ts";
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { affectsComments, commentsIn, definitionRuns } from "./comments.ts";
import { isRevealed, revealedSelection } from "../../basics/focus.ts";
import { anchorsOf } from "../blocks/marked.ts";
import { BLOCK_CLASS } from "../../basics/mouse-selection.ts";

/** A comment of up to this many lines is shown whole. */
const MAX_OPEN_LINES = 3;
/** More than fits in the row. */
const FIRST_CHARS = 160;
const ROW_HEIGHT = 28;

/** Opens or closes the fold that starts at a position. */
const toggleFold = StateEffect.define<number>();

class FoldRow extends WidgetType {
  constructor(
    readonly words: string,
    readonly label: string,
    readonly isOpen: boolean,
  ) {
    super();
  }

  override eq(other: FoldRow): boolean {
    return other.words === this.words && other.label === this.label && other.isOpen === this.isOpen;
  }

  override get estimatedHeight(): number {
    return ROW_HEIGHT;
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = createEl("div", this.isOpen ? "" : BLOCK_CLASS);
    const row = box.appendChild(createEl("button", "cm-comment-fold"));
    // The caret opens it from the keyboard.
    setAttrs(row, { type: "button", tabindex: "-1", "aria-expanded": String(this.isOpen) });
    if (this.words !== "") row.append(createEl("span", "first-words", this.words));
    row.append(createEl("span", "", this.label));
    row.addEventListener("mousedown", (event) => event.preventDefault());
    row.addEventListener("click", () => toggle(view, view.posAtDOM(box)));
    return box;
  }
}

function toggle(view: EditorView, lineStart: number): void {
  const { state } = view;
  const fold = foldsIn(state).find(({ start }) => start === lineStart);
  if (!fold) return;
  const { head } = state.selection.main;
  // Typing must not go into what is folded.
  const selection = lineStart <= head && head <= fold.to ? { anchor: Math.min(fold.to + 1, state.doc.length) } : undefined;
  view.dispatch({ effects: toggleFold.of(fold.from), ...(selection && { selection }) });
}

interface Fold {
  /** Of its first line. */
  start: number;
  from: number;
  to: number;
  /** What the closed row shows of the source. */
  words: string;
  label: string;
}

function foldsIn(state: EditorState): Fold[] {
  const { doc } = state;
  const comments = commentsIn(state).flatMap(({ from, to, words, isPrompt }) => {
    const lines = doc.lineAt(to).number - doc.lineAt(from).number + 1;
    return isPrompt || lines <= MAX_OPEN_LINES ? [] : [{ from, to, words: `<!-- ${words.slice(0, FIRST_CHARS)}`, label: `${lines} lines` }];
  });
  const definitions = definitionRuns(state).map(({ from, to, count }) => {
    return { from, to: doc.lineAt(to).to, words: "", label: count === 1 ? "1 link address" : `${count} link addresses` };
  });
  const folds = [...comments, ...definitions].map((fold) => ({ ...fold, start: doc.lineAt(fold.from).from }));
  return folds.filter(({ start, from }) => state.sliceDoc(start, from).trim() === "");
}

const hidden = Decoration.replace({});

/** The line stays, so that nothing moves when the caret shows its comment. */
function hideDirectives(state: EditorState): Range<Decoration>[] {
  return commentsIn(state).flatMap(({ from, to, isDirective }) => {
    const line = state.doc.lineAt(from);
    if (!isDirective || to > line.to || isRevealed(state, line.from, line.to)) return [];
    return anchorsOf(state).some((anchor) => anchor.from <= to && anchor.to >= from) ? [] : [hidden.range(from, to)];
  });
}

interface Folds {
  /** The starts of the folds that are open. */
  opened: readonly number[];
  rows: DecorationSet;
}

/** The caret, a match of Find, a suggestion and the active thread each open their fold. */
function draw(state: EditorState, wereOpen: readonly number[], toggled?: number): Folds {
  const folds = foldsIn(state);
  const selected = revealedSelection(state)?.main;
  const active = state.field(activeThread, false);
  const anchors = folds.length === 0 ? [] : anchorsOf(state).filter(({ look, thread }) => look === undefined || thread === active);
  const opened: number[] = [];
  const rows = folds.map(({ start, from, to, label, words }) => {
    const hasCaret =
      selected && (selected.empty ? start <= selected.head && selected.head <= to : start < selected.head && selected.head < to);
    const isOpen =
      hasCaret || wereOpen.includes(from) !== (toggled === from) || anchors.some((anchor) => anchor.from < to && anchor.to > from);
    const widget = new FoldRow(isOpen ? "" : words, label, isOpen);
    if (isOpen) opened.push(from);
    return isOpen
      ? Decoration.widget({ widget, block: true, side: -1 }).range(start)
      : Decoration.replace({ widget, block: true }).range(start, to);
  });
  return { opened, rows: Decoration.set([...rows, ...hideDirectives(state)], true) };
}

function update({ opened, rows }: Folds, tr: Transaction): Folds {
  const mapped = opened.map((at) => tr.changes.mapPos(at, 1));
  if (!affectsComments(tr)) return { opened: mapped, rows: rows.map(tr.changes) };
  return draw(tr.state, mapped, tr.effects.find((effect) => effect.is(toggleFold))?.value);
}

/** The rows of long comments and of link definitions. */
export const commentFolds: Extension = StateField.define<Folds>({
  create: (state) => draw(state, []),
  update,
  provide: (field) => EditorView.decorations.from(field, ({ rows }) => rows),
});
