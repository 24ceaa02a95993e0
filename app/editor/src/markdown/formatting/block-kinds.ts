/** Tells and changes what kind of block the selected lines are: text, a heading, a list or a quotation. */
import type { ChangeSpec, EditorState, Line, StateCommand } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { parseUpTo, textBlockAt } from "../elements/text-ranges.ts";

/** What a line of each kind begins with. */
const PREFIXES = { text: "", h1: "# ", h2: "## ", h3: "### ", bullets: "- ", numbers: "1. ", tasks: "- [ ] ", quote: "> " } as const;
export type BlockKind = keyof typeof PREFIXES;

const START = /^((?:[ \t]*> ?)*)([ \t]*)((?:[-+*]|\d{1,9}[.)])(?: +|$))?(?:((?<=[-+*.)] +)\[[ x]\] )|(#{1,6}(?: +|$)))?/i;

/** A long line that breaks in the middle of a sentence. Lines that somebody ended with Enter are converted one by one. */
const WRAPPED = /^.{50,}[^.!?:\n]\n[ \t>]*\p{Ll}/mu;
/** Words that Markdown would read as a mark at the start of a line. The match ends where the backslash goes. */
const LIKE_A_MARK = /^(\d{1,9}(?=[.)] )|(?=[-+*] |>|#{1,6} ))/;

interface Parts {
  line: Line;
  quote: string;
  indent: string;
  marker: string;
  /** Where the words start. */
  start: number;
  kind: BlockKind;
  /** Null for a blank line, code or a table. */
  block: SyntaxNode | null;
  /** Whether it is a later line of a block that is converted as a whole. */
  continues: boolean;
}

function partsOf(state: EditorState, number: number): Parts {
  const line = state.doc.line(number);
  const [all, quote = "", indent = "", marker = "", box, marks] = START.exec(line.text)!;
  const start = line.from + all.length;
  const found = textBlockAt(parseUpTo(state, line.to), start);
  const block = found?.name === "TableCell" ? null : found;
  if (block && block.from < line.from) {
    // What looks like a mark is text here, as in a wrapped line that begins with "2020."
    const { kind } = partsOf(state, state.doc.lineAt(block.from).number);
    return { line, quote, indent, marker: "", start: line.from + (quote + indent).length, kind, block, continues: isWhole(state, block) };
  }
  const level = marks?.trim().length ?? Number(/^SetextHeading(\d)/.exec(block?.name ?? "")?.[1] ?? 0);
  const inList = box ? "tasks" : /\d/.test(marker) ? "numbers" : "bullets";
  const kind = level > 0 ? (`h${Math.min(level, 3)}` as BlockKind) : marker ? inList : quote ? "quote" : "text";
  return { line, quote, indent, marker, start, kind, block, continues: false };
}

function isWhole(state: EditorState, { name, parent, from, to }: SyntaxNode): boolean {
  return parent?.name === "ListItem" || name.startsWith("Setext") || WRAPPED.test(state.sliceDoc(from, Math.min(to, from + 1_000)));
}

/** Returns the kind of the line where the selection starts, or null in code and tables. */
export function blockKind(state: EditorState): BlockKind | null {
  const { block, kind } = partsOf(state, state.doc.lineAt(state.selection.main.from).number);
  return block && kind;
}

const isList = (kind: BlockKind): boolean => kind === "bullets" || kind === "numbers" || kind === "tasks";
const isBlank = ({ line }: Parts): boolean => /^[\s>]*$/.test(line.text);

/** Turns the selected lines into one kind, with the blank lines that keep them apart from their neighbours. */
export function setBlockKind(kind: BlockKind): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false;
    const changes = state.changes(new Conversion(state, kind).changes());
    dispatch(state.update({ changes, selection: state.selection.map(changes, 1), scrollIntoView: true, userEvent: "input.format" }));
    return true;
  };
}

class Conversion {
  readonly #changes: ChangeSpec[] = [];
  /** How far the lines of a list item move, because its marker has another width now. */
  readonly #shifts: { until: number; by: number }[] = [];
  /** The last number at each indentation. */
  readonly #counts: number[] = [];

  constructor(
    private readonly state: EditorState,
    private readonly kind: BlockKind,
  ) {}

  changes(): ChangeSpec[] {
    const lines = this.#selectedLines();
    const [first, last] = [lines[0], lines.at(-1)];
    if (!first || !last) return [];
    const [above, below] = [this.#at(first.line.number - 1), this.#at(last.line.number + 1)];
    const item = above?.continues ? this.#at(this.state.doc.lineAt(above.block!.from).number) : above;
    if (item?.kind === "numbers") this.#counts[item.indent.length] = Number.parseInt(item.marker, 10);
    if (above && !this.#mayTouch(above, first)) this.#insert(above.line.to, `\n${this.#blankBetween(above, first)}`);
    for (const [index, parts] of lines.entries()) {
      if (index > 0) this.#separate(lines[index - 1]!, parts);
      this.#convert(parts);
    }
    const isUnderline = last.block?.name.startsWith("Setext") && last.block.to === below?.line.to;
    if (below && !isUnderline && !this.#mayTouch(below, last)) this.#insert(below.line.from, `${this.#blankBetween(below, last)}\n`);
    for (let next = below; next && this.#shifts.some(({ until }) => until > next!.line.from); next = this.#at(next.line.number + 1)) {
      const from = next.line.from + next.quote.length;
      if (!isBlank(next)) this.#replace(from, from + next.indent.length, this.#shifted(next));
    }
    return this.#changes;
  }

  #at(number: number): Parts | undefined {
    return number >= 1 && number <= this.state.doc.lines ? partsOf(this.state, number) : undefined;
  }

  /** A list item or a wrapped paragraph is converted with all its lines. */
  #selectedLines(): Parts[] {
    const { doc, selection } = this.state;
    const { from, to, empty } = selection.main;
    let [first, last] = [doc.lineAt(from).number, doc.lineAt(empty ? to : to - 1).number];
    const own = this.#at(first)!;
    if (empty && own.start === own.line.to) return [{ ...own, continues: false }];
    while (this.#at(first)!.continues) first--;
    while (this.#at(last + 1)?.continues) last++;
    const lines = Array.from({ length: last - first + 1 }, (_, index) => this.#at(first + index)!);
    return lines.filter(({ block, line }) => block && !(block.name.startsWith("Setext") && block.to === line.to));
  }

  /** A heading or list in a quotation stays in it. */
  #quoteOf({ kind, quote }: Parts): string {
    return this.kind === "quote" ? quote || PREFIXES.quote : kind === "quote" ? "" : quote;
  }

  #blankBetween(neighbour: Parts, own: Parts): string {
    return neighbour.quote && this.#quoteOf(own).trimEnd();
  }

  #mayTouch(neighbour: Parts, own: Parts): boolean {
    if (isBlank(neighbour) || own.kind === this.kind) return true;
    return isList(this.kind)
      ? neighbour.marker !== "" || neighbour.block?.parent?.name === "ListItem"
      : this.kind === "quote" && neighbour.quote !== "" && !own.marker;
  }

  #separate(above: Parts, own: Parts): void {
    const between = this.state.sliceDoc(above.line.to, own.line.from);
    if (own.continues || /[^\s>]/.test(between)) return;
    const isOneParagraph = above.block?.from === own.block?.from && !this.kind.startsWith("h");
    const isTight = isList(this.kind) || isOneParagraph;
    this.#replace(above.line.to + 1, own.line.from, isTight ? "" : `${this.#quoteOf(own).trimEnd()}\n`);
  }

  #convert(parts: Parts): void {
    const { line, block, marker, start, continues } = parts;
    if (continues && this.kind.startsWith("h")) this.#replace(line.from - 1, start, " ");
    else if (continues) this.#replace(line.from, start, this.#quoteOf(parts) + this.#shifted(parts));
    else {
      const indent = marker ? this.#shifted(parts) : "";
      const prefix = this.#prefix(parts, indent.length);
      const width = isList(this.kind) ? prefix.indexOf(" ") + 1 : 0;
      if (marker && block?.parent) this.#shifts.push({ until: block.parent.to, by: width - marker.length });
      else if (block && this.#at(line.number + 1)?.continues) this.#shifts.push({ until: block.to, by: width - parts.indent.length });
      this.#replace(line.from, start, this.#quoteOf(parts) + indent + prefix);
      if (parts.kind !== this.kind) this.#keepWords(parts);
    }
    if (block?.name.startsWith("Setext") && this.state.doc.lineAt(block.to).from === line.to + 1) this.#replace(line.to, block.to, "");
  }

  /** Only a heading can begin with "1." and end with "##" without changing what the reader sees. */
  #keepWords({ line, start, block }: Parts): void {
    const words = line.text.slice(start - line.from);
    if (this.kind.startsWith("h")) {
      const number = /^\d+(?=\\[.)] )/.exec(words)?.[0];
      if (number) this.#replace(start + number.length, start + number.length + 1, "");
      return;
    }
    const mark = LIKE_A_MARK.exec(words)?.[0];
    if (mark !== undefined) this.#insert(start + mark.length, "\\");
    const closing = block?.name.startsWith("ATX") ? /\s+#+\s*$/.exec(words) : null;
    if (closing) this.#replace(start + closing.index, line.to, "");
  }

  #prefix({ kind, line, quote, indent, marker, start }: Parts, column: number): string {
    if (this.kind === "quote") return "";
    if (this.kind !== "numbers") {
      if (isList(kind) && kind === this.kind) return line.text.slice((quote + indent).length, start - line.from);
      // Another bullet would split the list.
      return PREFIXES[this.kind].replace("-", /^[+*]/.exec(marker)?.[0] ?? "-");
    }
    this.#counts.length = column + 1;
    this.#counts[column] = (this.#counts[column] ?? 0) + 1;
    return `${this.#counts[column]}. `;
  }

  #shifted({ line, indent }: Parts): string {
    const by = this.#shifts.reduce((sum, shift) => sum + (shift.until > line.from ? shift.by : 0), 0);
    return by === 0 ? indent : " ".repeat(Math.max(0, indent.length + by));
  }

  #insert(at: number, text: string): void {
    this.#replace(at, at, text);
  }

  #replace(from: number, to: number, insert: string): void {
    if (this.state.sliceDoc(from, to) !== insert) this.#changes.push({ from, to, insert });
  }
}
