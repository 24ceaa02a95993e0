/** Verbatim regions such as code, where nothing is completed, converted or formatted. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo } from "./text-ranges.ts";

const VERBATIM = /^(FencedCode|CodeText|CodeBlock|InlineCode|FrontMatter|InlineMaths|DisplayMaths|URL|HTMLBlock|HTMLTag|CommentBlock)$/;

/** Whether text that is inserted at a position becomes part of a verbatim region. After a closing mark it does not. */
export function continuesVerbatim(state: EditorState, at: number): boolean {
  for (let node: SyntaxNode | null = parseUpTo(state, at).resolveInner(at, -1); node; node = node.parent) {
    const isOpenEnded =
      /^(CodeText|CodeBlock|HTMLBlock)$/.test(node.name) || (node.name === "FencedCode" && node.getChildren("CodeMark").length < 2);
    if (VERBATIM.test(node.name) && (at < node.to || isOpenEnded)) return true;
  }
  return false;
}

export function isVerbatim(state: EditorState, at: number): boolean {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, -1);
  while (node && !VERBATIM.test(node.name)) node = node.parent;
  return node !== null;
}
