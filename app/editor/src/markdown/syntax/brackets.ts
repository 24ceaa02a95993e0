/** Lezer takes every pair of brackets for a link. In CommonMark, brackets without an address are words, and emphasis can cross them. */
import { InlineContext, type MarkdownConfig } from "@lezer/markdown";

const CLOSE = 93;
/** CommonMark's limit for a label, in characters. */
const MAX_LABEL = 999;

/** Leaves a pair of brackets as words unless `isLink` accepts the text between them and the text that follows. */
export function plainBrackets(isLink: (words: string, after: string) => boolean): MarkdownConfig {
  const parse = (cx: InlineContext, next: number, pos: number): number => {
    if (next !== CLOSE) return -1;
    // Lezer has no public way to drop a delimiter.
    const { parts } = cx as unknown as { parts: ({ type: unknown; to: number } | null)[] };
    const index = parts.findLastIndex((part) => part?.type === InlineContext.linkStart || part?.type === InlineContext.imageStart);
    if (index < 0 || isLink(cx.slice(parts[index]!.to, pos), cx.slice(pos + 1, cx.end))) return -1;
    parts[index] = null;
    return pos + 1;
  };
  return { parseInline: [{ name: "PlainBrackets", before: "LinkEnd", parse }] };
}

/** For a parser that knows no definitions: brackets without an address may be a reference, unless that would hide other syntax. */
export function mayBeLink(words: string, after: string): boolean {
  const label = labelAt(after);
  // A label is not parsed, so `m[i][2\*j]` would show its backslash, and `a[1][words](address)` its address.
  if (label !== undefined) return !/[\\*]/.test(label) && after[label.length + 2] !== "(";
  if (after.startsWith("(")) return true;
  // The marker in `**[0**, 1]` has its partner outside.
  const markers = [...words.matchAll(/(?<!\\)(\*+|~~)/g)];
  return markers.length % 2 === 0 && !/\s/.test(words[(markers.at(-1)?.index ?? 0) - 1] ?? "");
}

/** Returns the label that a text starts with, without its brackets. */
export function labelAt(text: string): string | undefined {
  return /^\[((?:[^[\]\\]|\\.)*)\]/s.exec(text.slice(0, MAX_LABEL + 2))?.[1];
}
