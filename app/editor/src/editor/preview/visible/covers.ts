/** Finds the source within a block that is not seen as it is written. */
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { markersOf, spanOf } from "./spans.ts";
import { lookupsOf } from "../lookups.ts";
import { signsIn } from "../../../markdown/table/cells.ts";
import { isDefined } from "../../../markdown/elements/definitions.ts";
import { emojiIn } from "../../../markdown/elements/emoji.ts";
import { decodeEntities, ENTITY, INLINE_TAGS, type Tag, tagsIn } from "../../../markdown/elements/html-tags.ts";
import type { TextRange } from "../../../markdown/elements/text-ranges.ts";

export interface Cover extends TextRange {
  /** What is seen instead. Null is something other than words, such as a picture. */
  text: string | null;
  /** Whether it is half of a pair that `markers/` does not keep whole. */
  isTag?: boolean;
}

const cover = ({ from, to }: TextRange, text: string | null): Cover => ({ from, to, text });

/** Returns the covers in a paragraph, heading or cell. A wrapped line's end is a space. */
export function inlineCovers(state: EditorState, block: SyntaxNode, source: string): Cover[] {
  const covers: Cover[] = [];
  const verbatim: TextRange[] = [];
  block.cursor().iterate(({ name, from, to, node }) => {
    covers.push(...coversOf(state, node));
    if (/^(InlineCode|URL|\w+Maths)$/.test(name)) verbatim.push({ from, to });
  });
  for (const { 0: text, index } of source.matchAll(/(?<![ \t])[ \t]*\n[ \t>]*/g))
    covers.push({ from: block.from + index, to: block.from + index + text.length, text: " " });
  if (block.name === "TableCell") {
    const pipes = signsIn(source, block.from).filter(({ from, to }) => to - from === 2);
    return [...covers, ...pipes.map((pipe) => cover(pipe, "|"))];
  }
  for (const code of emojiIn(source, lookupsOf(state).emoji)) {
    const [from, to] = [block.from + code.from, block.from + code.to];
    if (!verbatim.some((range) => range.from <= from && to <= range.to)) covers.push({ from, to, text: code.emoji });
  }
  return covers;
}

function coversOf(state: EditorState, node: SyntaxNode): Cover[] {
  const { name, from, to } = node;
  const source = (): string => state.sliceDoc(from, to);
  switch (name) {
    case "Escape":
      return [cover(node, source().slice(1))];
    case "Entity":
      return [cover(node, decodeEntities(source()))];
    case "HardBreak":
      return [{ from, to: to + /^[ \t>]*/.exec(state.doc.lineAt(to).text)![0].length, text: "\n" }];
    case "Image":
    case "FootnoteReference":
      // Without a definition, `vec![1]` and `[^a-z]` are words.
      return node.getChildren("LinkMark").length > 2 || isDefined(state.doc, /\[([^[]*)\]$/.exec(source())?.[1] ?? "")
        ? [cover(node, null)]
        : [];
    case "MathsMark":
    case "Comment":
      return [cover(node, null)];
    case "Autolink":
      return node.getChildren("LinkMark").map((mark) => ({ ...cover(mark, ""), isTag: true }));
    case "HTMLTag":
      // The preview shows other tags, such as the one in `Vec<String>`.
      return tagsIn(source(), from).flatMap((tag) =>
        INLINE_TAGS.has(tag.name) || /^(br|img|source)$/.test(tag.name) ? coverTag(tag) : [],
      );
  }
  const span = spanOf(node);
  const isBrackets =
    span &&
    state.sliceDoc(span.end, span.end + 2) === "][" &&
    !isDefined(state.doc, state.sliceDoc(span.end + 2, to - 1) || state.sliceDoc(span.start, span.end));
  return span && !isBrackets ? markersOf(span).map((marker) => cover(marker, "")) : [];
}

function coverTag(tag: Tag): Cover {
  return INLINE_TAGS.has(tag.name) ? { ...cover(tag, ""), isTag: true } : cover(tag, tag.name === "br" ? "\n" : null);
}

/** Returns the covers in a block of HTML that starts at `offset`. A comment's words are seen, as a note or a prompt. */
export function htmlCovers(source: string, offset: number): Cover[] {
  const found = (pattern: RegExp, seen: (text: string) => string | null): Cover[] =>
    [...source.matchAll(pattern)].map(({ 0: text, index }) => ({
      from: offset + index,
      to: offset + index + text.length,
      text: seen(text),
    }));
  const tags = tagsIn(source, offset).filter(({ name }) => name !== "");
  return [...tags.map(coverTag), ...found(/<!--\s*(Prompt: ?)?|\s?-->/g, () => null), ...found(ENTITY, decodeEntities)];
}
