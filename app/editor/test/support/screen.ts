/** What Edit shows, as a list of blocks. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { TEXT_BLOCK } from "../../src/markdown/elements/text-ranges.ts";
import { scan } from "../../src/editor/preview/scan/scan.ts";
import type { Block } from "./read.ts";

export interface ShownBlock extends Block {
  /** Where each character of the text is in the source. */
  offsets: number[];
  source: string;
}

const ELEMENTS: Readonly<Record<string, string>> = {
  Blockquote: "blockquote",
  BulletList: "ul",
  OrderedList: "ol",
  ListItem: "li",
  Paragraph: "p",
  TableCell: "td",
  FencedCode: "pre",
  CodeBlock: "pre",
  HorizontalRule: "hr",
};

function kindOf(node: SyntaxNode | null): string {
  if (!node) return "";
  const own = ELEMENTS[node.name] ?? node.name.replace(/^(?:ATX|Setext)Heading(\d)$|.*/, (_, level) => (level ? `h${level}` : ""));
  return `${kindOf(node.parent)} ${own}`.trim().replace(/li p$/, "li");
}

export function screenOf(state: EditorState): ShownBlock[] {
  const source = state.doc.toString();
  const isHidden = new Uint8Array(source.length);
  for (const piece of scan(state, 0, source.length, () => false))
    if (piece.kind !== "line" && piece.kind !== "mark" && piece.kind !== "break") isHidden.fill(1, piece.from, piece.to);
  const blocks: ShownBlock[] = [];
  syntaxTree(state).iterate({
    enter: ({ name, node }) => {
      const isCode = name === "CodeText";
      if (!isCode && name !== "HorizontalRule" && !TEXT_BLOCK.test(name)) return true;
      const [offsets, characters]: [number[], string[]] = [[], []];
      const words = source.slice(node.from, node.to);
      for (const { 0: seen, index } of words.matchAll(isCode ? /./gs : name === "TableCell" ? /<br>|\\\||./g : / {2}\n|./gs)) {
        // The grid draws a cell's line breaks and pipes.
        const isPipe = seen === "\\|";
        if (isHidden[node.from + index] && seen !== "<br>" && !isPipe) continue;
        offsets.push(node.from + index + Number(isPipe));
        characters.push(isPipe ? "|" : seen.length > 1 || (isCode && seen === "\n") ? "⏎" : seen);
      }
      blocks.push({ kind: kindOf(isCode ? node.parent : node), text: characters.join(""), offsets, source: words });
      return false;
    },
  });
  return blocks;
}
