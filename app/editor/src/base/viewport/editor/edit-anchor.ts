/** Keeps the visible text in place while others edit above it, or previews appear. CodeMirror does this only while focused, and not for the caret's line. */
import { syntaxTree } from "@codemirror/language";
import { Transaction } from "@codemirror/state";
import type { BlockInfo, EditorView } from "@codemirror/view";
import { ySyncAnnotation } from "y-codemirror.next";

import { restoreHold } from "../place/pin.ts";

/** A line start and its distance from the window's top, in px. */
interface Anchor {
  at: number;
  y: number;
}

/** Returns the view's `dispatchTransactions`. `covered` is the height of the sticky page header, in px. */
export function anchoredDispatch(covered: number): (transactions: readonly Transaction[], view: EditorView) => void {
  let anchor: Anchor | null = null;
  return (transactions, view) => {
    if (!anchor && transactions.every((tr) => isRemote(tr) || isLateParse(tr))) {
      anchor = anchorAbove(view, transactions[0]!, covered);
      // A microtask runs before any user scrolling, and once for all updates that arrived together.
      if (anchor) queueMicrotask(restore);
    }
    for (const { changes, scrollIntoView, effects, docChanged } of transactions) {
      // Undo scrolls to the restored text through an effect.
      if (scrollIntoView || (!docChanged && effects.length > 0 && transactions.some(({ selection }) => selection))) anchor = null;
      if (anchor) anchor.at = changes.mapPos(anchor.at, 1);
    }
    view.update(transactions);

    function restore(): void {
      const saved = anchor;
      anchor = null;
      if (saved && view.dom.isConnected) keepLine(view, saved);
    }
  };
}

/** Keeps the first visible line in place through changes of height that CodeMirror has not measured yet. Never call during an update. */
export function keepFirstLine(view: EditorView): void {
  const [line] = visibleLines(view, 0);
  if (!line) return;
  view.requestMeasure();
  keepLine(view, { at: line.from, y: view.documentTop + line.top });
}

/** Scrolls a line back to where it stood. A held passage takes precedence. */
function keepLine(view: EditorView, { at, y }: Anchor): void {
  // Forces a measurement, which may itself scroll.
  view.lineBlockAtHeight(0);
  const shift = view.documentTop + view.lineBlockAt(at).top - y;
  if (Math.abs(shift) >= 1) scrollBy({ top: shift, behavior: "instant" });
  restoreHold();
}

/** Returns the lines that are laid out and in the window, below its first `covered` px. */
function visibleLines({ documentTop: top, viewportLineBlocks }: EditorView, covered: number): BlockInfo[] {
  return viewportLineBlocks.filter((line) => top + line.bottom > covered && top + line.top < innerHeight);
}

function isRemote(tr: Transaction): boolean {
  return tr.docChanged && (tr.annotation(ySyncAnnotation) !== undefined || tr.annotation(Transaction.remote) === true);
}

/** The parser works through a long text in the background, and blocks become previews as it reaches them. */
function isLateParse(tr: Transaction): boolean {
  return !tr.docChanged && !tr.selection && syntaxTree(tr.state) !== syntaxTree(tr.startState);
}

/** Anchors to the caret's line if visible, otherwise the first visible line. Returns null if the text's start is visible or nothing above changes. */
function anchorAbove(view: EditorView, { changes }: Transaction, covered: number): Anchor | null {
  const top = view.documentTop;
  // An empty text has no line to keep in place, and at the top of the page the text starts close under the bar.
  if (top >= covered || scrollY < 1 || changes.length === 0) return null;
  const visible = visibleLines(view, covered);
  const { head } = view.state.selection.main;
  const line = (view.hasFocus && visible.find(({ from, to }) => from <= head && head <= to)) || visible[0];
  return line && (changes.empty || changes.touchesRange(0, line.from)) ? { at: line.from, y: top + line.top } : null;
}
