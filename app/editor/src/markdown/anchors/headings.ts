/** Finds Markdown and HTML headings line by line, because the editor's parser has only seen the visible text. */
import { HEADING_ID } from "./heading-id.ts";

export interface Heading {
  /** 1 to 6. */
  level: number;
  /** Without Markdown syntax. */
  text: string;
  /** The start of its line, in UTF-16 units. */
  at: number;
}

/** Matches a fence, including any list or quote prefix. */
const FENCE = /^((?:[ \t]*(?:>|[-*+]|\d{1,9}[.)]))*[ \t]*)(`{3,}|~{3,})(.*)$/;
const ATX = /^ {0,3}(#{1,6})(?:[ \t](.*))?$/;
const UNDERLINE = /^ {0,3}(=+|-+)[ \t]*$/;
/** Lines that are not paragraphs and so cannot be setext headings. */
const NO_PARAGRAPH = /^(?: {4}|\t| {0,3}(?:>|[-*+][ \t]|\d{1,9}[.)][ \t]|\||<))/;
/** HTML blocks that continue past blank lines until their closing tag. */
const RAW_HTML = /^ {0,3}<(?:(!--)|(pre|script|style|textarea)\b)/i;
/** Matches the start tag of a heading, after any tags of blocks. */
const HTML_HEADING = /^ {0,3}(?:<(?:details|summary|div|center|section|blockquote|table|tr|td|th)\b[^<>]*>[ \t]*)*<h([1-6])(?:\s[^<>]*)?>/i;
const HTML_HEADING_END = /<\/h[1-6]>|\n[ \t]*\n/i;
/** Leaves room for a logo's tag before the words. */
const MAX_HTML_LENGTH = 1000;
const FRONT_MATTER = /^---[ \t]*\n(?:(?:---|\.\.\.)[ \t]*(?:\n|$)|(?:[\w.-]+[ \t]*:|#)[^]*?\n(?:---|\.\.\.)[ \t]*(?:\n|$))/;

const MAX_HEADING_LENGTH = 300;

export function findHeadings(text: string): Heading[] {
  return new HeadingScanner(text).headings;
}

/** Tracks open fences and HTML blocks, which hide anything that looks like a heading. */
class HeadingScanner {
  readonly headings: Heading[] = [];
  readonly #text: string;
  #paragraph: { at: number; text: string } | null = null;
  #fence: { end: RegExp; indent: number; quoted: boolean } | null = null;
  #html: RegExp | null = null;

  constructor(text: string) {
    this.#text = text;
    let at = FRONT_MATTER.exec(text)?.[0].length ?? 0;
    for (const line of text.slice(at).split("\n")) {
      this.#scanLine(line, at);
      at += line.length + 1;
    }
  }

  #scanLine(line: string, at: number): void {
    if (this.#stillOpen(line)) return;
    const paragraph = this.#paragraph;
    this.#paragraph = null;
    const atx = ATX.exec(line);
    const html = HTML_HEADING.exec(line.slice(0, MAX_HTML_LENGTH));
    if (atx) this.#add(atx[1]!.length, stripClosingHashes(atx[2] ?? ""), at);
    else if (html) this.#add(Number(html[1]), this.#htmlWords(at + html[0].length), at);
    else if (this.#opens(line) || line.trim() === "") return;
    else if (paragraph && UNDERLINE.test(line)) this.#add(line.includes("=") ? 1 : 2, paragraph.text, paragraph.at);
    else if (paragraph) this.#paragraph = { at: paragraph.at, text: `${paragraph.text} ${line.trim()}`.slice(0, MAX_HEADING_LENGTH) };
    else if (!NO_PARAGRAPH.test(line) && !UNDERLINE.test(line)) this.#paragraph = { at, text: line.trim() };
  }

  /** Returns the words of the HTML heading whose start tag ends at `from`. */
  #htmlWords(from: number): string {
    const [inner = ""] = this.#text.slice(from, from + MAX_HTML_LENGTH).split(HTML_HEADING_END, 1);
    return inner.replace(/<[^<>]*>/g, "").replace(/\s+/g, " ");
  }

  /** Whether a line belongs to an open fence or HTML block. Closes the block if the line ends it. */
  #stillOpen(line: string): boolean {
    if (this.#fence) {
      const { end, indent, quoted } = this.#fence;
      // A fence ends with its enclosing list or quote.
      const left = line.trim() !== "" && (quoted ? !/^ {0,3}>/.test(line) : line.search(/\S/) < indent);
      if (!left) {
        if (end.test(line)) this.#fence = null;
        return true;
      }
      this.#fence = null;
    }
    if (!this.#html) return false;
    if (this.#html.test(line)) this.#html = null;
    return true;
  }

  /** Whether a line opens a fence or HTML. */
  #opens(line: string): boolean {
    const [, before = "", marks, info = ""] = FENCE.exec(line) ?? [];
    if (marks && !(marks[0] === "`" && info.includes("`"))) {
      const quoted = before.includes(">");
      this.#fence = { end: new RegExp(`^[ \\t>]*${marks[0]}{${marks.length},}[ \\t]*$`), indent: before.trim() === "" ? 0 : before.length, quoted };
      return true;
    }
    const html = RAW_HTML.exec(line);
    if (!html) return false;
    const end = html[1] ? /-->/ : new RegExp(`</${html[2]}>`, "i");
    if (!end.test(line)) this.#html = end;
    return true;
  }

  #add(level: number, source: string, at: number): void {
    const text = stripMarkdown(source.slice(0, MAX_HEADING_LENGTH).replace(HEADING_ID, ""));
    if (text !== "") this.headings.push({ level, text, at });
  }
}

/** Removes a heading's optional closing `#` marks. */
function stripClosingHashes(source: string): string {
  const text = source.trim();
  let end = text.length;
  while (text[end - 1] === "#") end--;
  return end === 0 || /\s/.test(text[end - 1]!) ? text.slice(0, end) : text;
}

function stripMarkdown(source: string): string {
  // Code is set aside, because `Vec<u8>` in it is no tag.
  const code: string[] = [];
  return source
    .replace(/(?<![\\`])(`+)(.+?)\1(?!`)/g, (_, _marks, words: string) => `\uE000${code.push(words.trim()) - 1}\uE000`)
    .replace(/!?\[([^\]]*)\](?:\([^)]*\)|\[[^\]]*\])/g, "$1")
    .replace(/\[\^[^\]]*\]/g, "")
    .replace(/<[^>\s][^>]*>/g, "")
    .replace(/(\*\*|__|~~)(.+?)\1/g, "$2")
    .replace(/(^|\W)[*_](\S(?:.*?\S)?)[*_](?=\W|$)/g, "$1$2")
    .replace(/\\([!-/:-@[-`{-~])/g, "$1")
    .replace(/\uE000(\d+)\uE000/g, (written, index: string) => code[Number(index)] ?? written)
    .trim();
}
