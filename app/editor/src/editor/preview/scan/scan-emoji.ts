/** Preview of emoji codes such as `:tada:`. */
import { syntaxTree } from "@codemirror/language";

import { emojiIn } from "../../../markdown/elements/emoji.ts";
import { TEXT_BLOCK } from "../../../markdown/elements/text-ranges.ts";
import { lookupsOf } from "../lookups.ts";
import { canReplace, type ScanContext } from "./piece.ts";

/** The inline nodes whose content is words. */
const WORDS = /^(Emphasis|StrongEmphasis|Strikethrough|Link)$/;

/** Replaces the codes in the visible words, and leaves those in code, maths and addresses. */
export function scanEmoji(scan: ScanContext): void {
  const { state } = scan;
  for (const code of emojiIn(state.sliceDoc(scan.from, scan.to), lookupsOf(state).emoji)) {
    const [from, to] = [scan.from + code.from, scan.from + code.to];
    let node = syntaxTree(state).resolveInner(from, 1);
    while (node.parent && WORDS.test(node.name)) node = node.parent;
    const isWords = TEXT_BLOCK.test(node.name) && node.name !== "TableCell";
    if (isWords && canReplace(scan, from, to)) scan.pieces.push({ kind: "label", from, to, text: code.emoji, class: "cm-emoji" });
  }
}
