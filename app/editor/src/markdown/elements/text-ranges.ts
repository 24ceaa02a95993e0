/** Finds the ranges of a Markdown text that can be formatted. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

export const TEXT_BLOCK = /^(Paragraph|Task|TableCell|(ATX|Setext)Heading\d)$/;
/** Nodes inside a text block that are not text. */
const NON_TEXT = /^(QuoteMark|HeaderMark|TaskMarker|HardBreak|DisplayMaths)$/;
/** How long a keystroke may wait for the parser to reach the selection. */
const PARSE_TIMEOUT_MS = 100;

export interface TextRange {
  from: number;
  to: number;
}

export function parseUpTo(state: EditorState, at: number): Tree {
  return ensureSyntaxTree(state, Math.min(at, state.doc.length), PARSE_TIMEOUT_MS) ?? syntaxTree(state);
}

export function parseToSelection(state: EditorState): Tree {
  return parseUpTo(state, state.selection.ranges.at(-1)!.to);
}

/** Returns the paragraph, heading or cell that holds the character after a position. */
export function textBlockAt(tree: Tree, at: number): SyntaxNode | null {
  let block: SyntaxNode | null = tree.resolveInner(at, 1);
  while (block && !TEXT_BLOCK.test(block.name)) block = block.parent;
  return block;
}

/** Returns each line's text within a range, excluding list, heading and quote markers, surrounding spaces and code blocks. */
export function textRangesIn(state: EditorState, tree: Tree, { from, to }: TextRange): TextRange[] {
  const found: TextRange[] = [];
  let start = -1;
  const add = (end: number): void => {
    const first = Math.max(start, from);
    const lines = state.sliceDoc(first, Math.min(end, to)).matchAll(/\S(.*\S)?/g);
    for (const { 0: text, index } of lines) found.push({ from: first + index, to: first + index + text.length });
  };
  tree.iterate({
    from,
    to,
    enter: ({ name, from, to }) => {
      if (TEXT_BLOCK.test(name)) start = from;
      else if (start >= 0 && NON_TEXT.test(name)) {
        add(from);
        start = to;
      }
    },
    leave: ({ name, to }) => {
      if (!TEXT_BLOCK.test(name)) return;
      add(to);
      start = -1;
    },
  });
  return found;
}
