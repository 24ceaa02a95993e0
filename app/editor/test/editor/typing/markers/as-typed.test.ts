/** Random edits against a model that knows only blocks and their characters. SESSIONS and SEED give a longer run. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { SearchQuery } from "@codemirror/search";

import { replaceAllMatches } from "../../../../src/editor/find/commands.ts";
import { isMarkdown } from "../../../../src/editor/clipboard/paste-kind.ts";
import { isDiff } from "../../../../src/editor/clipboard/paste-loss.ts";
import { pasteText } from "../../../../src/editor/clipboard/paste-text.ts";
import { continuesVerbatim } from "../../../../src/markdown/elements/verbatim.ts";
import { lastConversion } from "../../../../src/editor/typing/markers/conversions/take-back.ts";
import { prose } from "../../../support/prose.ts";
import { random } from "../../../support/random.ts";
import { asSeen, type Block, readAll } from "../../../support/read.ts";
import { screenOf } from "../../../support/screen.ts";
import { Keyboard } from "../../../support/keyboard.ts";

const SESSIONS = Number(process.env["SESSIONS"] ?? 40);
const SEED = Number(process.env["SEED"] ?? 1);
const STEPS = 12;
/** Seeds that once failed, each for a reason of its own. */
const HARD_SEEDS = [
  273, 461, 1106, 1461, 1477, 1922, 2700, 2864, 2922, 3217, 3218, 4708, 5541, 5669, 6570, 6616, 6821, 7543, 12447, 13220, 13305, 13889,
  14121, 14538, 14874, 17020, 17382, 17600, 18275, 18934, 19333, 21929, 31846, 102988, 104598, 105614, 107346, 111458, 111497, 113684,
  201600, 202536, 205476, 207279, 207310, 207790, 208238, 213249, 301713, 307485, 400914, 401927, 403876, 503629, 507581, 600303, 607159,
  804943, 200015515, 555009189, 555009367, 626491999, 700004937, 700005155, 800000305, 800001701, 900000255, 900002603, 900003863,
  900007014,
];

/** Each block's source, with its kind and its text. */
const BLOCKS: readonly (readonly [string, ...[string, string][]])[] = [
  ["The cache is hot.", ["p", "The cache is hot."]],
  ["A **hot path**, a *cold* one and `a * b`.", ["p", "A hot path, a cold one and a * b."]],
  ["See [the cache](https://example.org/cache) or ~~x~~", ["p", "See the cache or x"]],
  ["2 \\* 3 is\nwrapped_here, \\<b> too", ["p", "2 * 3 is wrapped_here, <b> too"]],
  ["## Each host", ["h2", "Each host"]],
  ["- host a\n- **host** b", ["ul li", "host a"], ["ul li", "host b"]],
  ["1. one path\n2. two", ["ol li", "one path"], ["ol li", "two"]],
  ["> a quoted *cache*", ["blockquote p", "a quoted cache"]],
  ["| host | ms |\n| --- | --- |\n| a `b` | 5 |", ["td", "host"], ["td", "ms"], ["td", "a b"], ["td", "5"]],
  ["```\nlet x = a*b;\n```", ["pre", "let x = a*b;"]],
  ["---", ["hr", ""]],
];

interface Place {
  block: number;
  at: number;
}

const isFlowing = ({ kind }: Block): boolean => !/td|pre|hr/.test(kind);

/** A heading has only one line. */
const blockOf = (kind: string, text: string): Block => ({ kind, text: /h\d/.test(kind) ? text.replaceAll("⏎", " ") : text });

class Session {
  readonly keyboard: Keyboard;
  readonly story: string[] = [];
  /** A block that an edit has touched has no `source`. */
  blocks: (Block & { source?: string })[];
  keys = 0;
  undos = 0;

  constructor(readonly next: (below: number) => number) {
    const unused = [...BLOCKS];
    const chosen = [BLOCKS[0]!, ...Array.from({ length: 4 }, () => unused.splice(next(unused.length), 1)[0]!)];
    this.keyboard = new Keyboard(chosen.map(([source]) => source).join("\n\n"));
    this.blocks = chosen.flatMap(([, ...blocks]) => blocks.map(([kind, text]) => ({ kind, text })));
    this.rest();
  }

  /** Forgets empty blocks, which Read does not show, and remembers the source of the others. */
  rest(): void {
    this.blocks = this.blocks.filter((block) => asSeen([block]).length > 0);
    for (const [index, { source }] of this.shown().entries()) if (this.blocks[index]) this.blocks[index].source = source;
  }

  shown(): ReturnType<typeof screenOf> {
    return screenOf(this.keyboard.state).filter((block) => asSeen([block]).length > 0);
  }

  /** Counts the blocks after an item's block that are in a list and have no marker of their own. */
  laterParagraphs(block: number): number {
    const later = this.shown().slice(block + 1);
    const isInItem = ({ kind, offsets }: (typeof later)[number]): boolean =>
      kind.endsWith("li") && !/^ *([-+*]|\d+[.)]) /.test(this.keyboard.state.doc.lineAt(offsets[0]!).text);
    return [...later.map(isInItem), false].indexOf(false);
  }

  /** Picks a side of a character that can be seen, in one of some blocks. `edge` 0 is the start, and 1 the end. */
  place(blocks: readonly number[], edge = this.next(5)): Place & { offset: number } {
    const block = blocks[this.next(blocks.length)]!;
    const inked = (text: string): number[] => Array.from(text.matchAll(/[^\s⏎]/g), ({ index }) => index);
    const [own, shown] = [inked(this.blocks[block]!.text), this.shown()[block]!];
    const [index, side] = [[0, 0], [own.length - 1, 1], ...Array(3).fill([this.next(own.length), this.next(2)])][edge]!;
    const offset = shown.offsets[inked(shown.text)[index]!]!;
    // The grid draws `\|` as one piece, which a pointer cannot get into.
    const isBeforePipe = side === 0 && shown.kind === "td" && this.keyboard.state.sliceDoc(offset, offset + 1) === "|";
    return { block, at: own[index]! + side, offset: offset + side - Number(isBeforePipe) };
  }

  /** Clicks, or drags within a block or on to the next one. */
  select(isRange: boolean, edge?: number): [Place, Place] | null {
    const usable = this.blocks.flatMap(({ kind }, index) => (kind === "hr" ? [] : [index]));
    if (usable.length === 0) return null;
    const one = this.place(usable, edge);
    const goesOn = usable.includes(one.block + 1) && this.next(3) === 0;
    const other = isRange ? this.place([one.block + Number(goesOn)]) : one;
    const [from, to] = one.offset <= other.offset ? [one, other] : [other, one];
    this.keyboard.select(from.offset, to.offset);
    this.story.push(`select ${JSON.stringify(marked(this.keyboard))}`);
    if (from.block === to.block || ![from, to].some(({ block }) => this.blocks[block]!.kind === "td")) return [from, to];
    // A selection across cells grows to whole cells, and the writer sees that.
    const { main } = this.keyboard.state.selection;
    const shown = this.shown();
    const [first, last] = [
      shown.findIndex(({ offsets }) => offsets.at(-1)! >= main.from),
      shown.findLastIndex(({ offsets }) => offsets[0]! < main.to),
    ];
    const end = { block: last, at: this.blocks[last]?.text.length ?? 0 };
    return [
      main.from < from.offset - 1 || shown[from.block]!.offsets[0] === main.from ? { block: first, at: 0 } : from,
      main.to > to.offset ? end : to,
    ];
  }

  replace(from: Place, to: Place, text: string): void {
    const [first, last] = [this.blocks[from.block]!, this.blocks[to.block]!];
    if (from.block < to.block && !(isFlowing(first) && isFlowing(last))) {
      // Code and cells lose only their content. A selected bullet goes, and so does a table that is selected whole.
      const [head, tail] = [first.text.slice(0, from.at) + text, last.text.slice(to.at)];
      const kinds = [[first.kind, last.kind], [first.kind, "p"], ...(from.at === 0 ? [["p", last.kind]] : [])];
      this.choose(
        kinds.map(([one, other]) =>
          this.blocks.toSpliced(from.block, to.block - from.block + 1, blockOf(one!, head), blockOf(other!, tail)),
        ),
      );
      return;
    }
    const joined = first.text.slice(0, from.at) + text + last.text.slice(to.at);
    // A block that loses all its words can give way to the last one.
    const kinds = first.text.slice(0, from.at).trim() === "" ? [first.kind, last.kind] : [first.kind];
    this.choose(kinds.map((kind) => this.blocks.toSpliced(from.block, to.block - from.block + 1, blockOf(kind, joined))));
  }

  /** Takes the one of several right outcomes that Edit shows. */
  choose(outcomes: readonly Session["blocks"][]): void {
    const shown = asSeen(this.shown());
    this.blocks = outcomes.find((outcome) => difference(shown, asSeen(outcome)) === undefined) ?? outcomes[0]!;
  }

  type(text: string): void {
    this.story.push(`type ${JSON.stringify(text)}`);
    for (const character of text) {
      this.keyboard.type(character);
      this.keys++;
      this.takeBack();
    }
  }

  press(key: string): void {
    this.story.push(key);
    this.keyboard.press(key);
    this.takeBack();
  }

  /** Whoever sees signs turn into formatting presses Undo. */
  takeBack(): void {
    if (this.keyboard.state.field(lastConversion) && this.keyboard.press("Mod-z")) this.undos++;
  }
}

function marked({ state }: Keyboard): string {
  const { from, to } = state.selection.main;
  return `${state.sliceDoc(0, from)}«${state.sliceDoc(from, to)}»${state.sliceDoc(to)}`;
}

const ACTIONS: Readonly<Record<string, (session: Session) => void>> = {
  type(session): void {
    const [range, text] = [session.select(session.next(4) === 0), prose(session.next, 1 + session.next(5))];
    if (!range) return;
    const [from, to] = range;
    // A triple click selects a line with its end, which typing keeps.
    const isLine = from.block === to.block && session.blocks[to.block]!.kind !== "pre" && /^«.+\n»/m.test(marked(session.keyboard));
    session.type(text);
    session.replace(from, { ...to, at: to.at - Number(isLine) }, text);
  },
  typeParagraph(session): void {
    const [from] = session.select(false) ?? [];
    const own = from && session.blocks[from.block]!;
    if (!from || !own || !isFlowing(own) || from.at === 0) return;
    const text = session.next(2) ? prose(session.next, 1 + session.next(5)) : "";
    session.press("Enter");
    session.type(text);
    const [head, tail] = [own.text.slice(0, from.at), own.text.slice(from.at)];
    // Enter before a heading's first word moves the heading down.
    const kind = head.trim() === "" ? own.kind : own.kind.replace(/h\d$/, "p");
    // At the end of a line, Enter can take the place of that line's break, or open an empty paragraph before the next line.
    const rests = [[text + tail], ...(/^[ ⏎]/.test(tail) ? [[text + tail.replace(/^[ ⏎]+/, "")], [text, tail]] : [])];
    session.choose(
      rests.map((rest) => session.blocks.toSpliced(from.block, 1, blockOf(own.kind, head), ...rest.map((words) => blockOf(kind, words)))),
    );
  },
  erase(session): void {
    const [from, to] = session.select(session.next(2) === 0) ?? [];
    if (!from || !to) return;
    const [isCaret, forward] = [from.block === to.block && from.at === to.at, session.next(2) === 0];
    const start = { ...from, at: from.at - Number(isCaret && !forward) };
    const end = { ...to, at: to.at + Number(isCaret && forward) };
    // Spaces are not all shown, so the model cannot know how many there are.
    if (isCaret && !/^[^\s⏎]$/.test(session.blocks[from.block]!.text.slice(Math.max(0, start.at), end.at))) return;
    const { blocks } = session;
    const isWholeLines = from.block < to.block && to.at === 0 && /^[ >]*«/m.test(marked(session.keyboard));
    session.press(forward ? "Delete" : "Backspace");
    session.replace(start, end, "");
    // Deleting a block's last lines whole can leave the next block as it is.
    const { kind, text } = blocks[from.block]!;
    if (isWholeLines) session.choose([session.blocks, blocks.with(from.block, blockOf(kind, text.slice(0, from.at)))]);
  },
  /** At a block's edge, a key may only move the caret, join two blocks, remove a rule, or make a paragraph of its own block. */
  eraseAtEdge(session): void {
    const forward = session.next(2) === 0;
    const [from] = session.select(false, Number(forward)) ?? [];
    if (!from) return;
    const { blocks } = session;
    const own = blocks[from.block]!;
    const first = from.block - Number(!forward);
    const [upper, lower] = [blocks[first], blocks[first + 1]];
    const outcomes = [blocks.with(from.block, { kind: own.kind, text: own.text })];
    // The block above may be an empty one, which the model has forgotten.
    for (const kind of !forward && isFlowing(own) ? ["p", "h2", "ul li", "ol li", "blockquote p"] : [])
      outcomes.push(blocks.with(from.block, blockOf(kind, own.text)));
    // An item's later paragraphs leave the list with the first.
    const end = from.block + 1 + (forward ? 0 : session.laterParagraphs(from.block));
    if (end > from.block + 1) outcomes.push(blocks.map((block, at) => (from.block <= at && at < end ? blockOf("p", block.text) : block)));
    if ((forward ? lower : upper)?.kind === "hr") outcomes.push(blocks.toSpliced(first + Number(forward), 1));
    if (upper && lower && isFlowing(upper) && isFlowing(lower))
      for (const space of ["", " "])
        outcomes.push(
          blocks.toSpliced(first, 2, blockOf(upper.kind, upper.text.replace(/[\s⏎]+$/, "") + space + lower.text.replace(/^[\s⏎]+/, ""))),
        );
    session.press(forward ? "Delete" : "Backspace");
    session.choose(outcomes);
  },
  paste(session): void {
    const range = session.select(session.next(3) === 0);
    if (!range) return;
    const { keyboard } = session;
    const [before, { kind }] = [keyboard.state, session.blocks[range[0].block]!];
    const lines = Array.from({ length: /h\d/.test(kind) ? 1 : 1 + session.next(2) }, () => prose(session.next, 1 + session.next(4)));
    session.story.push(`paste ${JSON.stringify(lines.join("\n"))}`);
    let isFormatted = false;
    pasteText(lines.join("\n"))({
      state: before,
      dispatch: (tr) => {
        // Text that is plainly Markdown or a diff is formatted, and this writer undoes that.
        isFormatted = !tr.isUserEvent("input.paste.text") && (isMarkdown(lines.join("\n"), true) || isDiff(lines.join("\n")));
        // So is `a | b` over several cells, which fills one cell with each part.
        isFormatted ||= tr.isUserEvent("input.paste.table") && range[0].block < range[1].block && lines[0]!.includes("|");
        if (!isFormatted) keyboard.dispatch(tr);
      },
    });
    [session.keys, session.undos] = [session.keys + lines.join().length, session.undos + Number(isFormatted)];
    // Inline code in a cell cannot hold a line break.
    const isFlat = kind === "td" && continuesVerbatim(before, before.selection.main.from);
    if (!isFormatted) session.replace(...range, lines.join(isFlat ? " " : "⏎"));
  },
  replaceAll(session): void {
    const texts = asSeen(session.blocks).flatMap(({ text }) => text.split(/[ ⏎]/));
    const word = texts[session.next(texts.length)] ?? "";
    const start = session.next(word.length);
    const [search, replace] = [word.slice(start, start + 1 + session.next(5)), prose(session.next, session.next(3))];
    if (search === "" || session.keyboard.state.doc.length > 1_000) return;
    session.story.push(`in ${JSON.stringify(marked(session.keyboard))} replace ${JSON.stringify(search)} by ${JSON.stringify(replace)}`);
    replaceAllMatches(new SearchQuery({ search, replace, caseSensitive: true, literal: true }))(session.keyboard);
    session.blocks = session.blocks.map((block) =>
      block.text.includes(search) ? { kind: block.kind, text: block.text.split(search).join(replace) } : block,
    );
  },
};

test("after random edits, Read and Edit show the model's text, and untouched blocks keep their source", () => {
  const checks: { story: string; source: string; expected: Block[] }[] = [];
  const failures: string[] = [];
  let [keys, undos] = [0, 0];
  for (const seed of [...(process.env["SEED"] ? [] : HARD_SEEDS), ...Array.from({ length: SESSIONS }, (_, at) => SEED + at)]) {
    const session = new Session(random(seed * 7919));
    for (let step = 0; step < STEPS; step++) {
      session.story.length = 0;
      const names = ["type", "type", ...Object.keys(ACTIONS)];
      ACTIONS[names[session.next(names.length)]!]!(session);
      const story = `SEED=${seed} SESSIONS=1: ${session.story.join(", ")} gives ${JSON.stringify(marked(session.keyboard))}`;
      const [expected, shown] = [asSeen(session.blocks), session.shown()];
      const kept = session.blocks.filter((block) => asSeen([block]).length > 0);
      if (session.story.length === 0) continue;
      const problem =
        difference(asSeen(shown), expected) ??
        kept.find(({ source }, index) => source !== undefined && source !== shown[index]!.source)?.source;
      if (problem !== undefined) {
        failures.push(`Edit: ${story}: ${problem}`);
        break;
      }
      checks.push({ story, source: session.keyboard.state.doc.toString(), expected });
      session.rest();
    }
    [keys, undos] = [keys + session.keys, undos + session.undos];
  }
  const failed = new Set<string>();
  for (const [index, read] of readAll(checks.map(({ source }) => source)).entries()) {
    const { story, expected } = checks[index]!;
    const [problem, seed] = [difference(read, expected), story.split(" ")[0]!];
    if (problem !== undefined && !failed.has(seed)) failures.push(`Read: ${story}: ${problem}`);
    if (problem !== undefined) failed.add(seed);
  }
  assert.ok(failures.length === 0, failures.join("\n"));
  assert.ok(undos * 50 < keys, `${undos} of ${keys} keys needed an Undo`);
});

function difference(found: readonly Block[], expected: readonly Block[]): string | undefined {
  const [one, other] = [found, expected].map((blocks) => [
    ...blocks.map(({ kind, text }) => JSON.stringify(`${kind}: ${text}`)),
    "the end",
  ]) as [string[], string[]];
  const index = one.findIndex((block, at) => block !== other[at]);
  return index < 0 ? undefined : `${one[index]} instead of ${other[index]}`;
}
