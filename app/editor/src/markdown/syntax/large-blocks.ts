/**
 * Parses large tables row by row and large paragraphs sentence by sentence, with caching. Lezer reparses a whole block on each key, which takes 100 ms
 * for 3,000 rows or 400 KB.
 */
import { NodeType, Tree } from "@lezer/common";
import type { BlockContext, Element, LeafBlock, LeafBlockParser, MarkdownConfig, MarkdownParser } from "@lezer/markdown";

/** In UTF-16 units. */
const LARGE_BLOCK_LENGTH = 10_000;
/** A table's rows are read one by one without loss, so that begins sooner. */
const LARGE_TABLE_LENGTH = 1_000;
/** How far apart two paired marks in different sentences can be, in UTF-16 units. */
const MAX_PAIR_DISTANCE = 2_000;
/** The cache is cleared when it holds this many UTF-16 units. */
const MAX_CACHE_SIZE = 4_000_000;

/** Rows are grouped, because every walk of the tree would otherwise step past each row above the window. */
const ROW_GROUP = /[^\n]+(?:\n[^\n]+){0,49}/g;
/** Sentences are grouped for the same reason. */
const SENTENCE_GROUP = 50;
/** Matches up to and including the space after a sentence, but no hard line break, which needs the following line. A leading lookbehind would be slow. */
const SENTENCE_END = /\n(?<![ \\]\n)|[.?] (?=\S)/g;
/** A sentence without any of these is plain text. */
const MARKUP = /[\\&`<>*_~[\]$@:\n]|www\.|D-/;
/** Characters that, left unpaired, may pair with a mark in another sentence. */
const UNPAIRED = /[`<>*~[\]$]|\b_|_\b/;

export function largeBlockParsing(parser: MarkdownParser): MarkdownConfig {
  const row = memoise((text) => parseRow(parser, text));
  const pieces = { rows: memoise((text) => groupRows(text, row)), sentences: memoise((text) => parseSentences(parser, text)) };
  return { parseBlock: [{ name: "LargeBlock", leaf: (cx) => (cx.depth === 1 ? new LargeBlock(parser, pieces) : null) }] };
}

interface PieceParsers {
  rows: (text: string) => Tree;
  sentences: (text: string) => Sentences;
}

class LargeBlock implements LeafBlockParser {
  /** The first two lines of a large table, or `null` for a large block that is not a table. */
  #head: Tree | null | undefined;

  constructor(
    private readonly parser: MarkdownParser,
    private readonly pieces: PieceParsers,
  ) {}

  nextLine(_cx: BlockContext, _line: unknown, leaf: LeafBlock): boolean {
    if (this.#head !== undefined || leaf.content.length < LARGE_TABLE_LENGTH || !leaf.content.includes("\n")) return false;
    this.#head = this.parser.parse(leaf.content.split("\n", 2).join("\n")).topNode.getChild("Table")?.toTree() ?? null;
    // The table parser stops reading rows but stays registered, because it keeps a row of dashes from starting another table.
    if (this.#head) leaf.parsers = [this, ...leaf.parsers.map((other) => Object.create(other, { nextLine: { value: () => false } }) as LeafBlockParser)];
    return false;
  }

  finish(cx: BlockContext, leaf: LeafBlock): boolean {
    const { start, content } = leaf;
    if (!this.#head && content.length < LARGE_BLOCK_LENGTH) return false;
    const children = this.#head ? this.#rows(cx, leaf, this.#head) : this.#sentences(cx, leaf);
    cx.addLeafElement(leaf, cx.elt(this.#head ? "Table" : "Paragraph", start, start + content.length, children));
    return true;
  }

  #rows(cx: BlockContext, { start, content }: LeafBlock, head: Tree): Element[] {
    const rows = [cx.elt(childrenFrom(head, 0), start)];
    const body = head.length + 1;
    for (const { 0: lines, index } of content.slice(body).matchAll(ROW_GROUP)) rows.push(cx.elt(this.pieces.rows(lines), start + body + index));
    return rows;
  }

  #sentences(cx: BlockContext, { start, content }: LeafBlock): Element[] {
    const runs: { from: number; to: number }[] = [];
    /** The last run with an unpaired mark. The next such run nearby is merged with it and everything between. */
    let open = -1;
    for (let from = 0; from < content.length; ) {
      SENTENCE_END.lastIndex = from;
      const run = { from, to: SENTENCE_END.test(content) ? SENTENCE_END.lastIndex - 1 : content.length };
      const sentence = content.slice(from, run.to);
      from = run.to + 1;
      if (!MARKUP.test(sentence)) continue;
      if (this.pieces.sentences(sentence).isOpen) {
        if (open >= 0 && run.from - runs[open]!.to < MAX_PAIR_DISTANCE) run.from = runs.splice(open)[0]!.from;
        open = runs.length;
      }
      runs.push(run);
    }
    const groups: Element[] = [];
    for (let index = 0; index < runs.length; index += SENTENCE_GROUP) {
      const group = runs.slice(index, index + SENTENCE_GROUP);
      const [first, last] = [group[0]!.from, group.at(-1)!.to];
      const trees = group.map(({ from, to }) => this.pieces.sentences(content.slice(from, to)).tree);
      groups.push(cx.elt(new Tree(NodeType.none, trees, group.map(({ from }) => from - first), last - first), start + first));
    }
    return groups;
  }
}

function groupRows(text: string, readRow: (line: string) => Tree | null): Tree {
  const [rows, positions]: [Tree[], number[]] = [[], []];
  let end = -1;
  for (const line of text.split("\n")) {
    end += line.length + 1;
    const row = readRow(line);
    if (!row) continue;
    rows.push(row);
    positions.push(end - row.length);
  }
  return new Tree(NodeType.none, rows, positions, text.length);
}

function parseRow(parser: MarkdownParser, row: string): Tree | null {
  return parser.parse(`|a|\n|-|\n${row}`).topNode.firstChild?.getChild("TableRow")?.toTree() ?? null;
}

interface Sentences {
  tree: Tree;
  /** Whether it has an unpaired mark. */
  isOpen: boolean;
}

function parseSentences(parser: MarkdownParser, text: string): Sentences {
  // Prefixed with a word so that it cannot start another kind of block.
  const content = `a ${text}`;
  const paragraph = parser.parse(content).topNode.firstChild!;
  let [plain, at] = ["", 0];
  for (let child = paragraph.firstChild; child; child = child.nextSibling) {
    plain += `${content.slice(at, child.from)} `;
    at = child.to;
  }
  return { tree: childrenFrom(paragraph.toTree(), content.length - text.length), isOpen: UNPAIRED.test(plain + content.slice(at)) };
}

/** Returns a node's children from a position on, as an anonymous tree. */
function childrenFrom({ children, positions, length }: Tree, from: number): Tree {
  return new Tree(NodeType.none, children, positions.map((at) => at - from), length - from);
}

function memoise<T>(read: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  let size = 0;
  return (text) => {
    let found = cache.get(text);
    if (found !== undefined) return found;
    size += text.length;
    if (size > MAX_CACHE_SIZE) {
      cache.clear();
      size = text.length;
    }
    // Copies the key, because a slice would keep its whole block in memory.
    cache.set(` ${text}`.slice(1), (found = read(text)));
    return found;
  };
}
