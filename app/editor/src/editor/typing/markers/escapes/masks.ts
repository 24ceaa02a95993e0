/** The editor's parser knows no definitions, so brackets that Read takes for words, such as `[^a*]`, can hide other syntax from Edit. */
import type { Text } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import type { Syntax } from "./syntax.ts";

const BRACKETS = /^(FootnoteReference|Link|Image)$/;
const DRAWN = /^(Emphasis|StrongEmphasis|Strikethrough|InlineCode|InlineMaths|Link|Image|Escape)$/;

/** Returns the brackets in a range that hide some of the syntax that the server reads. */
export function maskingBrackets(doc: Text, tree: Tree, range: TextRange, asRead: readonly Syntax[]): number[] {
  const found: number[] = [];
  tree.iterate({
    ...range,
    enter: ({ name, from, to, node }) => {
      if (!BRACKETS.test(name) || asRead.some((syntax) => isSame(syntax, node))) return;
      const met = asRead.filter((syntax) => DRAWN.test(syntax.name) && syntax.from < to && from < syntax.to);
      if (met.every((syntax) => isIn(tree.resolve(syntax.from, 1), syntax))) return;
      // A closing bracket without its partner would end the link around the pair.
      const isInLink = met.some((syntax) => BRACKETS.test(syntax.name) && syntax.from < from);
      const signs = Array.from(doc.sliceString(from, to).matchAll(/\\.|[[\]]/g)).filter(([sign]) => sign.length === 1);
      found.push(...signs.slice(0, isInLink ? undefined : 1).map(({ index }) => from + index));
    },
  });
  return found;
}

function isSame(syntax: Syntax, { name, from, to }: SyntaxNode): boolean {
  return syntax.name === name && syntax.from === from && syntax.to === to;
}

function isIn(node: SyntaxNode | null, syntax: Syntax): boolean {
  return node !== null && (isSame(syntax, node) || isIn(node.parent, syntax));
}
