/** Turns a typed comment into the Markdown that is read as it was typed, and back. `markers/` writes the words, and this file their lines. */
import { markdown } from "../../markdown/syntax/language.ts";
import { TEXT_BLOCK, type TextRange } from "../../markdown/elements/text-ranges.ts";
import { typedWords } from "../typing/markers/keyboard.ts";
import { HARD_BREAK } from "../typing/paragraphs/lines.ts";
import { typedBlocks } from "./blocks.ts";

/** A rare space that stands for a line's end, because signs on two lines of a paragraph can pair up. */
const LINE_END = "\u205f";
/** A line's end with the next line's margin. */
const BETWEEN_LINES = /([ \t]*\n[ \t>]*)/;

/** The page asks about one comment several times while it sends it. */
let last = { typed: "", written: "" };

export function commentAsMarkdown(typed: string): string {
  // The server trims it too, which would end code that begins with an indent.
  if (typed !== last.typed) last = { typed, written: write(typed.trim().replaceAll(LINE_END, " ")) };
  return last.written;
}

/** Returns null if no typing gives exactly this Markdown, as with much that comes through REST. Saving it would change how it is read. */
export function commentAsTyped(stored: string): string | null {
  const hidden: TextRange[] = [];
  markdown.parse(stored).iterate({
    enter: ({ name, from, to, node }) => {
      if (name === "Escape" && !(stored[to - 1] === "|" && node.matchContext(["TableCell"]))) hidden.push({ from, to: from + 1 });
      if (name === "HardBreak") hidden.push({ from, to: to - 1 });
    },
  });
  const typed = hidden.reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), stored);
  return commentAsMarkdown(typed) === stored.trim() ? typed : null;
}

/** Ends a block of code that was left open, because the block would take in the pictures after it. */
export function closeFence(written: string): string {
  const block = markdown.parse(written).topNode.lastChild;
  const [open, close] = block?.name === "FencedCode" ? block.getChildren("CodeMark") : [];
  return open && !close ? `${written}\n${written.slice(open.from, open.to)}` : written;
}

function write(typed: string): string {
  const { text, tree, signs } = typedBlocks(typed);
  // The margins are found in this copy, in which a `>` that is a sign is none.
  const margins = signs.reduce((all, at) => `${all.slice(0, at)}x${all.slice(at + 1)}`, text);
  let [written, done] = ["", 0];
  tree.iterate({
    enter: ({ name, from, to }) => {
      if (!TEXT_BLOCK.test(name)) return true;
      const start = name === "Paragraph" || name === "TableCell" ? from : from + /^(#+|\[.\])\s*/.exec(text.slice(from, to))![0].length;
      const words = name === "TableCell" ? writeCell(text.slice(start, to)) : writeLines(text, linesIn(margins, start, to), signs);
      [written, done] = [written + text.slice(done, start) + words, to];
      return false;
    },
  });
  return written + text.slice(done);
}

function writeCell(words: string): string {
  return typedWords(words.replaceAll("\\|", "|")).replace(/\\.|\|/g, (sign) => (sign === "|" ? "\\|" : sign));
}

/** Returns the words of each line, without its margin. */
function linesIn(text: string, from: number, to: number): TextRange[] {
  let at = from;
  return text
    .slice(from, to)
    .split(BETWEEN_LINES)
    .map(({ length }) => {
      at += length;
      return { from: at - length, to: at };
    })
    .filter((_, index) => index % 2 === 0);
}

function writeLines(text: string, lines: readonly TextRange[], signs: readonly number[]): string {
  const written = typedWords(lines.map(({ from, to }) => text.slice(from, to)).join(LINE_END));
  const code = verbatimIn(written);
  let at = 0;
  return written
    .split(LINE_END)
    .map((words, index) => {
      const [line, above, start] = [lines[index]!, lines[index - 1], at];
      at += words.length + LINE_END.length;
      const margin = above ? text.slice(above.to, line.from).replace(/^[ \t]+/, "") : "";
      const isInCode = code.some(({ from, to }) => from < start && start < to);
      // Inside code a backslash would show, and there an indent keeps a sign from beginning a block too.
      if (isInCode) return margin + (signs.includes(line.from) ? `    ${words}` : words);
      return (above ? HARD_BREAK : "") + margin + (signs.includes(line.from) ? words.replace(/^\d*(?=[^\\\d])/, "$&\\") : words);
    })
    .join("");
}

function verbatimIn(words: string): TextRange[] {
  const found: TextRange[] = [];
  markdown.parse(words).iterate({
    enter: ({ name, from, to }) => {
      if (/^(InlineCode|\w+Maths)$/.test(name)) found.push({ from, to });
    },
  });
  return found;
}
