/** Gives each line the direction of its block, and keeps code and addresses in their own order among right-to-left words. */
import type { SyntaxNodeRef } from "@lezer/common";

import { type Direction, hasRtl } from "../../../base/text/script.ts";
import { type BlockDirection, blockDirection, leadingMark, outermost } from "../../../markdown/elements/block-direction.ts";
import { canReplace, hide, type ScanContext } from "./piece.ts";

const LISTS = /^(BulletList|OrderedList)$/;
const LEAVES = /^(Paragraph|Task|(ATX|Setext)Heading\d)$/;
const CONTAINERS = /^(ListItem|Blockquote|FootnoteDefinition)$/;
/** These are shown as source. The rows of a grid take the direction of its box. */
const LEFT_TO_RIGHT = /^(FencedCode|CodeBlock|HTMLBlock|CommentBlock|Table)$/;
const ISOLATED = /^(InlineCode|InlineMaths|URL|HTMLTag)$/;

/** Collects the lines' directions during a tree walk. The innermost block decides. */
export class LineDirections {
  readonly #scan: ScanContext;
  /** The blocks around the node, outermost first. */
  readonly #open: (BlockDirection & { to: number })[] = [];
  /** The numbers of the lines that run from the right. */
  readonly #rtl = new Set<number>();

  constructor(scan: ScanContext) {
    this.#scan = scan;
  }

  enter(node: SyntaxNodeRef): void {
    const { name, from, to } = node;
    const { state } = this.#scan;
    while (this.#open.length > 0 && this.#open.at(-1)!.to <= from) this.#open.pop();
    if (ISOLATED.test(name)) this.#isolate(node);
    else if (LEFT_TO_RIGHT.test(name)) this.#setLines(node, "ltr");
    else if (LEAVES.test(name) || LISTS.test(name) || CONTAINERS.test(name)) {
      const around = this.#open.at(-1) ?? outermost(state, from);
      const direction = blockDirection(state, node, around);
      this.#open.push({ direction, isInherited: around.isInherited || LISTS.test(name), to });
      if (direction !== (this.#open.at(-2)?.direction ?? "ltr")) this.#setLines(node, direction);
      if (LEAVES.test(name)) this.#hideEntity(node);
    }
  }

  finish(): void {
    const { pieces, state, to } = this.#scan;
    for (const number of this.#rtl) {
      const line = state.doc.line(number);
      pieces.push({ kind: "line", from: line.from, class: "cm-rtl" });
      // An empty line follows the line above it, or an arrow key would turn round there. The loop visits it too.
      if (line.to < to && state.doc.line(number + 1).length === 0) this.#rtl.add(number + 1);
    }
  }

  #setLines({ from, to }: SyntaxNodeRef, direction: Direction): void {
    const scan = this.#scan;
    const last = scan.state.doc.lineAt(Math.min(to, scan.to)).number;
    for (let number = scan.state.doc.lineAt(Math.max(from, scan.from)).number; number <= last; number++) {
      if (direction === "rtl") this.#rtl.add(number);
      else this.#rtl.delete(number);
    }
  }

  #isolate({ from, to }: SyntaxNodeRef): void {
    const { state, pieces } = this.#scan;
    const { from: start, to: end } = state.doc.lineAt(from);
    const isAmongRtl = this.#open.at(-1)?.direction === "rtl" || hasRtl(state.sliceDoc(Math.max(start, from - 200), Math.min(end, to + 200)));
    if (isAmongRtl) pieces.push({ kind: "isolate", from, to });
  }

  /** `&rlm;` shows only at the caret. */
  #hideEntity(block: SyntaxNodeRef): void {
    const mark = leadingMark(this.#scan.state, block);
    if (mark && mark.to - mark.from > 1 && canReplace(this.#scan, mark.from, mark.to)) hide(this.#scan, mark.from, mark.to);
  }
}
