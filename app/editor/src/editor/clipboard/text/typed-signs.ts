/** In pasted Markdown, emphasis and formulas count only where typing would have made them too, so `8*512*1024` and `__init__` stay. */
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";
import type { InlineNode } from "../../../markdown/syntax/as-read.ts";
import { conversionsAt } from "../../typing/markers/conversions/conversions.ts";
import { VERBATIM } from "../../typing/markers/escapes/syntax.ts";

/** How much of the text before a marker the rules for typing need, in UTF-16 units. */
const CONTEXT = 10;
const PAIRED = /^(Emphasis|StrongEmphasis|Strikethrough|InlineMaths|DisplayMaths|Amounts)$/;

/** How the words of a block are read. */
export interface Words {
  /** The markers, code, tags and other syntax that keep their meaning, in order. */
  syntax: TextRange[];
  /** Whether Markdown would format something that typing would not. */
  hasStray: boolean;
}

/** Sorts the inline nodes of a block's words. The formulas that begin at `formulas` are certain. */
export function readWords(text: string, block: InlineNode, formulas: ReadonlySet<number>): Words {
  const words: Words = { syntax: [], hasStray: false };
  // `plain` is the text around a node that has no syntax before the node.
  const visit = (node: InlineNode, plain: TextRange): void => {
    if (needsTyping(text, node) && !formulas.has(node.from) && !isTyped(text, node, plain)) {
      words.hasStray = true;
      for (const child of node.children) if (!/Mark$|^URL$/.test(child.name)) visit(child, plain);
      return;
    }
    plain.from = node.to;
    if (node.children.length === 0 || VERBATIM.test(node.name)) words.syntax.push(node);
    else visitAll(node.children, node.from, node.children.at(-1)!.from);
  };
  const visitAll = (nodes: readonly InlineNode[], from: number, to: number): void => {
    const plain = { from, to };
    for (const node of nodes) visit(node, plain);
  };
  visitAll(block.children, block.from, block.to);
  return words;
}

/** `handlers[i](x)` is no link either, but one to the web is certain. */
function needsTyping(text: string, { name, children }: InlineNode): boolean {
  const address = /^(Link|Image)$/.test(name) ? children.find((child) => child.name === "URL") : undefined;
  return address ? !text.slice(address.from, address.to).includes("://") : PAIRED.test(name);
}

function isTyped(text: string, node: InlineNode, plain: TextRange): boolean {
  const before = text.slice(Math.max(plain.from, node.from - CONTEXT), node.from);
  const after = text.slice(node.to, Math.min(plain.to, node.to + 2));
  const shown = before + onScreen(text, node);
  const last = { from: shown.length - 1, to: shown.length };
  return conversionsAt(shown + after, { from: 0, to: 0 }, last).some(({ from, to }) => from === before.length && to === shown.length);
}

/** The rules for typing see no markers inside a pair, so each inner node becomes a letter. */
function onScreen(text: string, { from, to, children }: InlineNode): string {
  let [shown, at] = ["", from];
  for (const inner of children.filter(({ name }) => !name.endsWith("Mark"))) {
    shown += `${text.slice(at, inner.from)}x`;
    at = inner.to;
  }
  return shown + text.slice(at, to);
}
