/** Preview of lists: indentation by depth, bullets, numbers and checkboxes. */
import type { SyntaxNode, SyntaxNodeRef } from "@lezer/common";

import { EMPTY_TASK } from "../../../markdown/syntax/commonmark.ts";
import { addLineClass, type ScanContext } from "./piece.ts";

/** Deeper levels look like this one. */
const MAX_DEPTH = 6;

interface ItemIndent {
  depth: number;
  /** The column where the item's text starts. Leading spaces up to it are indentation. */
  content: number;
}

interface ListLine extends ItemIndent {
  first: boolean;
}

/** Collects list lines during a tree walk. The innermost item determines a line's style. */
export class ListLines {
  readonly #scan: ScanContext;
  readonly #lines = new Map<number, ListLine>();
  #depth = 0;

  constructor(scan: ScanContext) {
    this.#scan = scan;
  }

  /** Returns whether the node needs no other scanner. */
  enter(node: SyntaxNodeRef): boolean {
    if (node.name === "ListItem") {
      this.#depth += 1;
      this.#scanItem(node.node);
      return true;
    }
    return node.name === "ListMark" || node.name === "TaskMarker";
  }

  leave(node: SyntaxNodeRef): void {
    if (node.name === "ListItem") this.#depth -= 1;
  }

  finish(): void {
    const { pieces, state } = this.#scan;
    for (const [start, item] of this.#lines) {
      const name = `cm-li cm-li-${Math.min(item.depth, MAX_DEPTH)}`;
      pieces.push({ kind: "line", from: start, class: item.first ? `${name} cm-li-first` : name });
      const text = state.doc.lineAt(start).text;
      const spaces = /^[ \t]*/.exec(text)?.[0].length ?? 0;
      const indentation = item.first ? spaces : Math.min(spaces, item.content);
      if (indentation > 0) pieces.push({ kind: "hide", from: start, to: start + indentation, atomic: true });
    }
  }

  /** A lone dash directly below text makes it a heading in Read, so it does here too once the caret has left. */
  #scanUnderline(item: SyntaxNode, mark: SyntaxNode): boolean {
    const { doc } = this.#scan.state;
    const line = doc.lineAt(mark.from);
    if (item.prevSibling || !/^[\s>]*-\s*$/.test(line.text) || this.#scan.touched(line.from, line.to)) return false;
    let text = item.parent!.prevSibling;
    while (text?.name === "QuoteMark") text = text.prevSibling;
    if (!text || !/^(Paragraph|Task)$/.test(text.name) || text.to !== line.from - 1 || EMPTY_TASK.test(doc.sliceString(text.from, text.to))) return false;
    addLineClass(this.#scan, text.from, text.to, () => "cm-h cm-h2");
    return true;
  }

  #scanItem(item: SyntaxNode): void {
    const mark = item.getChild("ListMark");
    if (!mark) return;
    const { state, from, to } = this.#scan;
    const first = state.doc.lineAt(mark.from);
    const box = item.getChild("Task")?.getChild("TaskMarker");
    // Lezer also takes a box in a later paragraph for a task.
    const task = box && box.to <= first.to ? box : null;
    const afterMark = mark.to + (/^[ \t]/.test(state.sliceDoc(mark.to, mark.to + 1)) ? 1 : 0);
    const content = afterMark - first.from;
    const lastNumber = state.doc.lineAt(Math.min(item.to, Math.max(to, item.from))).number;
    const firstDrawn = Math.max(first.number, state.doc.lineAt(Math.min(Math.max(from, item.from), item.to)).number);
    for (let number = firstDrawn; number <= lastNumber; number++) {
      const { from: start } = state.doc.line(number);
      this.#lines.set(start, { depth: this.#depth, content, first: number === first.number });
    }
    if (!this.#scanUnderline(item, mark)) this.#scanMarker(item, mark, afterMark, task);
  }

  #scanMarker(item: SyntaxNode, mark: SyntaxNode, afterMark: number, task: SyntaxNode | null): void {
    const { pieces, state, touched } = this.#scan;
    if (task) {
      const end = task.to + (state.sliceDoc(task.to, task.to + 1) === " " ? 1 : 0);
      const checked = /x/i.test(state.sliceDoc(task.from, task.to));
      // Excludes the start of the text, where people click to type.
      if (touched(mark.from, end - 1)) pieces.push({ kind: "mark", from: mark.from, to: end, class: "cm-list-mark" });
      else pieces.push({ kind: "task", from: mark.from, to: end, checked, marker: task.from + 1 });
      if (checked) pieces.push({ kind: "mark", from: Math.min(end, item.to), to: this.#endOfLine(end), class: "cm-done" });
    } else if (item.parent?.name === "BulletList" && afterMark > mark.to && !touched(mark.from, afterMark - 1)) {
      pieces.push({ kind: "label", from: mark.from, to: afterMark, text: "•", class: "cm-bullet" });
    } else {
      pieces.push({ kind: "mark", from: mark.from, to: afterMark, class: "cm-list-mark" });
    }
  }

  #endOfLine(position: number): number {
    return this.#scan.state.doc.lineAt(position).to;
  }
}
