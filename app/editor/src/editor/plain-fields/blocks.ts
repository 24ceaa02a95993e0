/** Finds the blocks of a typed comment. Its field has no Undo for a conversion, so only marks that prose does not begin with make a block. */
import type { SyntaxNode, Tree } from "@lezer/common";

import { markdown } from "../../markdown/syntax/language.ts";

export interface TypedBlocks {
  /** The comment, with a blank line wherever its next line leaves a list, a quotation or a table. */
  text: string;
  tree: Tree;
  /** The signs that would begin a block, and are meant as signs. */
  signs: number[];
}

/** These would hide their signs, or all their words. */
const NEVER = /^(HorizontalRule|HTMLBlock|CommentBlock|ProcessingInstructionBlock|LinkReference|FootnoteDefinition|FrontMatter)$/;
/** The tree has the sign that stood here as a letter, so the parser reads its line as words. */
const MASK = "x";

export function typedBlocks(typed: string): TypedBlocks {
  let [text, masked] = [typed, typed];
  // Each correction can uncover the next, as the lines of an HTML block are parsed only once its start is masked.
  for (;;) {
    const tree = markdown.parse(masked);
    const { signs, exits } = corrections(masked, tree);
    for (const at of signs) masked = masked.slice(0, at) + MASK + masked.slice(at + 1);
    if (signs.length > 0) continue;
    if (exits.length === 0) return { text, tree, signs: text.split("").flatMap((sign, at) => (sign === masked[at] ? [] : [at])) };
    for (const at of exits.reverse())
      [text, masked] = [`${text.slice(0, at)}\n${text.slice(at)}`, `${masked.slice(0, at)}\n${masked.slice(at)}`];
  }
}

function corrections(text: string, tree: Tree): { signs: number[]; exits: number[] } {
  const [signs, exits]: [number[], number[]] = [[], []];
  tree.iterate({
    enter: ({ node }) => {
      if (isProse(text, node)) signs.push(node.from + text.slice(node.from).search(/\S/));
      const exit = exitOf(text, node);
      if (exit !== null) exits.push(exit);
      return !NEVER.test(node.name) && node.name !== "FencedCode";
    },
  });
  return { signs, exits };
}

/** Whether a node's first sign is prose, as in `>5 ms`, `# of users`, `+ tax` and `1986. A year`. */
function isProse(text: string, { name, from, to, parent, nextSibling }: SyntaxNode): boolean {
  const mark = text.slice(from, to);
  switch (name) {
    case "QuoteMark":
      return /\S/.test(text.charAt(to)) || !/[^\s>]/.test(text.slice(parent!.from, parent!.to));
    case "HeaderMark":
      return parent!.name.startsWith("Setext") || (parent!.from === from && (mark === "#" || !/[^\s#]/.test(text.slice(to, parent!.to))));
    case "ListMark":
      return (
        mark === "+" || !nextSibling || (parent!.parent!.name === "OrderedList" && !parent!.prevSibling && Number.parseInt(mark, 10) !== 1)
      );
    default:
      return NEVER.test(name);
  }
}

/** Returns the start of a block's first line that lacks the block's marks, and that Markdown would take into it all the same. */
function exitOf(text: string, { name, from, to, parent }: SyntaxNode): number | null {
  const isNested = (name === "Paragraph" || name === "Task") && parent?.name !== "Document";
  const found = name === "Table" ? text.slice(from, to).search(/\n[^|\n]*(\n|$)/) : isNested ? text.slice(from, to).search(/\n[^\s>]/) : -1;
  return found < 0 ? null : from + found + 1;
}
