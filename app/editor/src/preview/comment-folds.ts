/** Folds a long HTML comment to one row, as `crates/render/src/write/comment.rs` does. It stays open once opened, so that nothing jumps when the caret leaves. */
import { type EditorState, type Extension, StateEffect, StateField, type Transaction } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, WidgetType } from "@codemirror/view";

import { activeThread } from "../threads/anchors.ts";
import { createEl, setAttrs } from "../ui/dom.ts";
import { affectsComments, commentsIn, type PlacedComment } from "./comments.ts";
import { revealedSelection } from "./focus.ts";
import { anchorsOf } from "./marked.ts";
import { BLOCK_CLASS } from "./mouse-selection.ts";

/** A comment of up to this many lines is shown whole. */
const MAX_OPEN_LINES = 3;
/** More than fits in the row. */
const FIRST_CHARS = 160;
const ROW_HEIGHT = 28;

/** Opens or closes the comment that starts at a position. */
const toggleFold = StateEffect.define<number>();

class FoldRow extends WidgetType {
  constructor(
    readonly words: string,
    readonly lines: number,
    readonly isOpen: boolean,
  ) {
    super();
  }

  override eq(other: FoldRow): boolean {
    return other.words === this.words && other.lines === this.lines && other.isOpen === this.isOpen;
  }

  override get estimatedHeight(): number {
    return ROW_HEIGHT;
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = createEl("div", this.isOpen ? "" : BLOCK_CLASS);
    const row = box.appendChild(createEl("button", "cm-comment-fold"));
    // The caret opens it from the keyboard.
    setAttrs(row, { type: "button", tabindex: "-1", "aria-expanded": String(this.isOpen) });
    if (!this.isOpen) row.append(createEl("span", "first-words", `<!-- ${this.words}`));
    row.append(createEl("span", "", `${this.lines} lines`));
    row.addEventListener("mousedown", (event) => event.preventDefault());
    row.addEventListener("click", () => toggle(view, view.posAtDOM(box)));
    return box;
  }
}

function toggle(view: EditorView, lineStart: number): void {
  const { state } = view;
  const [comment] = commentsIn(state, lineStart, state.doc.lineAt(lineStart).to);
  if (!comment) return;
  const { head } = state.selection.main;
  // Typing must not go into what is folded.
  const selection = lineStart <= head && head <= comment.to ? { anchor: Math.min(comment.to + 1, state.doc.length) } : undefined;
  view.dispatch({ effects: toggleFold.of(comment.from), ...(selection && { selection }) });
}

function foldsIn(state: EditorState): (PlacedComment & { start: number; lines: number })[] {
  return commentsIn(state).flatMap((comment) => {
    const first = state.doc.lineAt(comment.from);
    const lines = state.doc.lineAt(comment.to).number - first.number + 1;
    const hasOwnLines = state.sliceDoc(first.from, comment.from).trim() === "";
    return comment.isPrompt || lines <= MAX_OPEN_LINES || !hasOwnLines ? [] : [{ ...comment, start: first.from, lines }];
  });
}

interface Folds {
  /** The starts of the comments that are open. */
  opened: readonly number[];
  rows: DecorationSet;
}

/** The caret, a match of Find, a suggestion and the active thread each open their comment. */
function draw(state: EditorState, wereOpen: readonly number[], toggled?: number): Folds {
  const folds = foldsIn(state);
  const selected = revealedSelection(state)?.main;
  const active = state.field(activeThread, false);
  const anchors = folds.length === 0 ? [] : anchorsOf(state).filter(({ look, thread }) => look === undefined || thread === active);
  const opened: number[] = [];
  const rows = folds.map(({ start, from, to, lines, words }) => {
    const hasCaret =
      selected && (selected.empty ? start <= selected.head && selected.head <= to : start < selected.head && selected.head < to);
    const isOpen =
      hasCaret || wereOpen.includes(from) !== (toggled === from) || anchors.some((anchor) => anchor.from < to && anchor.to > from);
    const widget = new FoldRow(isOpen ? "" : words.slice(0, FIRST_CHARS), lines, isOpen);
    if (isOpen) opened.push(from);
    return isOpen
      ? Decoration.widget({ widget, block: true, side: -1 }).range(start)
      : Decoration.replace({ widget, block: true }).range(start, to);
  });
  return { opened, rows: Decoration.set(rows) };
}

function update({ opened, rows }: Folds, tr: Transaction): Folds {
  const mapped = opened.map((at) => tr.changes.mapPos(at, 1));
  if (!affectsComments(tr)) return { opened: mapped, rows: rows.map(tr.changes) };
  return draw(tr.state, mapped, tr.effects.find((effect) => effect.is(toggleFold))?.value);
}

/** The rows of long comments. */
export const commentFolds: Extension = StateField.define<Folds>({
  create: (state) => draw(state, []),
  update,
  provide: (field) => EditorView.decorations.from(field, ({ rows }) => rows),
});
