/** Code, strikethrough and bare addresses as the server reads them, which differs from Lezer. */
import { Autolink, type InlineContext, type MarkdownConfig } from "@lezer/markdown";

const [BACKTICK, TILDE] = [96, 126];
/** How far behind an address the end of a link's words is looked for, in UTF-16 units. */
const MAX_LINK_WORDS = 1_000;
/** Only a run of the same length closes a run of tildes. */
const RUNS = [1, 2].map(() => ({ resolve: "Strikethrough", mark: "StrikethroughMark" }));
const isSpace = (character: string): boolean => /^\s?$/.test(character);
const isLetter = (character: string): boolean => /[^\s\p{P}\p{S}]/u.test(character);

/** Code can follow an escaped backtick. Read drops one space at each end if both ends have one, so these spaces belong to the marks. */
function parseCode(cx: InlineContext, next: number, pos: number): number {
  if (next !== BACKTICK) return -1;
  const runs = cx.slice(pos, cx.end).matchAll(/`+/g);
  const { length } = runs.next().value![0];
  for (const { 0: run, index } of runs) {
    if (run.length !== length) continue;
    const [start, end] = [pos + length, pos + index];
    const padding = Number(/^ +[^ ].* $/s.test(cx.slice(start, end)));
    const marks = [cx.elt("CodeMark", pos, start + padding), cx.elt("CodeMark", end - padding, end + length)];
    return cx.addElement(cx.elt("InlineCode", pos, end + length, marks));
  }
  return pos + length;
}

/** One tilde strikes too, but not inside a word (`delim_run_can_open` and `delim_run_can_close` in pulldown-cmark). */
function parseTildes(cx: InlineContext, next: number, pos: number): number {
  if (next !== TILDE) return -1;
  let end = pos;
  while (cx.char(end) === TILDE) end++;
  const [run, isDouble] = [RUNS[end - pos - 1], end - pos === 2];
  const [before, after] = [cx.slice(Math.max(cx.offset, pos - 1), pos), cx.slice(end, end + 1)];
  const opens = !isSpace(after) && (isDouble || !isLetter(before));
  const closes = !isSpace(before) && ((isDouble && isLetter(before)) || !isLetter(after));
  return run ? cx.addDelimiter(run, pos, end, opens, closes) : end;
}

/** The server looks for addresses after it has read the escapes and links, so an address ends at a backslash or a link. */
function parseAddress(cx: InlineContext, next: number, pos: number): number {
  const end = Autolink.parseInline![0]!.parse(cx, next, pos);
  const cut = end < 0 ? -1 : cx.slice(pos, Math.min(cx.end, end + MAX_LINK_WORDS)).search(/\\|\[(?:[^[\]\\]|\\.)*\]\(/);
  if (cut < 0 || pos + cut >= end) return end;
  (cx as unknown as { parts: unknown[] }).parts.pop();
  return cx.addElement(cx.elt("URL", pos, pos + cut));
}

/** Replaces Lezer's parsers of the same names. */
export const inlineExtensions: MarkdownConfig = {
  parseInline: [
    { name: "InlineCode", parse: parseCode },
    { name: "Strikethrough", parse: parseTildes },
    { name: "Autolink", parse: parseAddress },
  ],
};
