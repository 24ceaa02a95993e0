/** Tells prose from code, settings and output, and wrapped lines from lines of their own. */

/** Nobody wraps a text at fewer columns. */
const MIN_WIDTH = 60;
/** The share of plain words among the parts of prose. */
const MIN_WORDS = 2 / 3;

/** Code, a formula or an address stands for one word. */
const NAME = /`[^`]{1,200}`|(?<!\w)\$[^\s$][^$\n]{0,200}\$(?!\w)|\\\(.{1,200}?\\\)|<?https?:\/\/[^\s<>()]*[\w/]>?/g;
/** A link's address, a footnote's reference, and the markers around words. */
const MARKUP =
  /(?<=\])(\([^()\n]{0,500}\)|\[[^\]\n]{0,99}\])|\[\^\w+\]|(?<![\p{L}\p{N}])[*_~]{1,3}(?=[^\s*])|(?<=\S)[*_~]{1,3}(?![\p{L}\p{N}])/gu;
const WORD = /^!?[([]*["'\p{Pi}]*[\p{L}\p{N}\p{Extended_Pictographic}][^=;{}<>|\\/_$*#@()[\]&+^]*[)\]"']*[.,;:!?]*$/u;
const CAPITAL = /^!?[\p{Ps}\p{Pi}"']*[\p{Lu}\p{Lo}\p{Extended_Pictographic}]/u;
const SENTENCE_END = /[^\s.:][\p{Sentence_Terminal}:…]+[\p{Pe}\p{Pf}"']*$/u;
/** What a line of prose can begin with. A comment's or a diff's sign is not among it. */
const WORDS_START = /^(?:!?[\p{Ps}\p{Pi}"'])*[\p{L}\p{N}\p{Extended_Pictographic}]/u;
/** A run of spaces or a tab between two columns. Some people type two spaces after a sentence. */
const GAP = /[^\s.!?:] {2}\S|\S( {3,}| ?\t\s*)\S/;

/** Several lines without a blank one. */
const PARAGRAPH = /^[ \t]*\S.*(\n[ \t]*\S.*)+/gm;
/** The line below a table's header. */
const RULER = /^(?=.*\|)(?=.*-)[-|: ]+$/m;
/** In UTF-16 units. So much without a blank line is a log or data, and would be slow to edit as a paragraph. */
const MAX_LENGTH = 10_000;

const bare = (text: string): string => text.replace(NAME, "X").replace(MARKUP, "").trim();
const beginsWithWords = (line: string): boolean => WORDS_START.test(bare(line));
const isFull = (line: string, next: string): boolean => line.length + 1 + /^\S*/.exec(next)![0].length >= MIN_WIDTH;

export function endsSentence(text: string): boolean {
  return SENTENCE_END.test(bare(text).slice(-20));
}

/** Whether most of a text is plain words. */
export function isWords(text: string): boolean {
  const parts = bare(text).split(/\s+/);
  return parts.filter((part) => WORD.test(part)).length >= parts.length * MIN_WORDS;
}

/** Prose begins with a word, and has two of these three: a capital, the end of a sentence, and mostly plain words. */
export function isProse(paragraph: string): boolean {
  const [hasCapital, hasEnd] = [CAPITAL.test(bare(paragraph)), endsSentence(paragraph)];
  // A lone word before a colon is a key.
  if (!hasCapital && !/\S\s+\S/.test(paragraph)) return false;
  return beginsWithWords(paragraph) && ((hasCapital && hasEnd) || ((hasCapital || hasEnd) && isWords(paragraph)));
}

/** Takes a paragraph's lines without their margins. Returns for each line but the last whether it ends only because prose was wrapped. */
export function wrappedEnds(lines: readonly string[]): boolean[] {
  const hasEnd = endsSentence(lines.at(-1)!);
  const ends = lines.slice(1).map((next, at) => {
    const line = lines[at]!;
    const isLower = /^[\p{Ps}"']*[\p{Ll}\p{Lo}]/u.test(bare(next));
    return { isFull: isFull(line, next), isLower, isOpen: !endsSentence(line), isNew: /^([-+*>#]|\d+[.)]) |^\/\//.test(next) };
  });
  // The lines of a log all begin alike.
  const isLog = lines.every((line) => line.slice(0, 3) === lines[0]!.slice(0, 3));
  const breaksSentence = ends.some(({ isFull, isOpen, isLower }) => isFull && isOpen && (isLower || hasEnd));
  const isWrapped = breaksSentence && !isLog && isProse(lines.join("\n"));
  return ends.map(({ isFull, isOpen, isLower, isNew }) => isWrapped && !isNew && (isFull || (hasEnd && isOpen && isLower)));
}

/** Joins the wrapped lines of plain text. */
export function unwrap(text: string): string {
  const join = (paragraph: string): string => {
    const lines = paragraph.split("\n");
    const wrapped = wrappedEnds(lines.map((line) => line.trim()));
    return lines.map((line, at) => (wrapped[at] ? `${line.trim()} ` : at < wrapped.length ? `${line}\n` : line)).join("");
  };
  return text.replace(PARAGRAPH, join);
}

/** Whether a text has what only a block of code shows well: uneven indentation, columns, or a long listing. */
export function hasLayout(text: string): boolean {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  if (new Set(lines.map((line) => /^\s*/.exec(line)![0])).size > 1) return true;
  const hasColumns = (paragraph: string): boolean => lines.length > 1 && (GAP.test(paragraph) || RULER.test(paragraph));
  const isSentences = (paragraph: string): boolean => endsSentence(paragraph) && isProse(paragraph);
  return text.split(/\n\s*\n/).some((paragraph) => (paragraph.length > MAX_LENGTH || hasColumns(paragraph)) && !isSentences(paragraph));
}
