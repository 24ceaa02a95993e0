/** Pastes generated text and HTML, and compares what the server renders with what was pasted. SESSIONS and SEED give a longer run. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { htmlToMarkdown } from "../../../src/editor/clipboard/from-html.ts";
import { markdownEdit } from "../../../src/editor/clipboard/paste-text.ts";
import { isMarkdown } from "../../../src/editor/clipboard/text/proof.ts";
import { typedWords } from "../../../src/editor/typing/markers/keyboard.ts";
import { prose } from "../../support/prose.ts";
import { random } from "../../support/random.ts";
import { asSeen, type Block, readAll } from "../../support/read.ts";
import { Writer } from "../../support/writer.ts";

Object.assign(globalThis, { location: new URL("http://quorum.example/") });

const SESSIONS = Number(process.env["SESSIONS"] ?? 60);
const SEED = Number(process.env["SEED"] ?? 1);

type Next = (below: number) => number;

const pick = <T>(next: Next, some: readonly T[]): T => some[next(some.length)]!;
const several = <T>(next: Next, most: number, make: () => T): T[] => Array.from({ length: 1 + next(most) }, make);
const words = (next: Next): string => prose(next, 1 + next(5)).trim();
const linesOf = (blocks: readonly Block[]): string[] => blocks.flatMap(({ text }) => text.split("⏎"));

/** Makes a case of each seed, and reports those for which `problem` finds something in the rendered `sources`. */
function forAll<Case extends { pasted: string; sources: string[] }>(
  make: (next: Next) => Case,
  problem: (made: Case, read: Block[][]) => unknown,
): void {
  const cases = Array.from({ length: SESSIONS }, (_, at) => make(random((SEED + at) * 7919)));
  const read = readAll(cases.flatMap(({ sources }) => sources));
  const failures = cases.flatMap((made, at) => {
    const found = problem(made, read.splice(0, made.sources.length));
    return found ? [`SEED=${SEED + at} SESSIONS=1: ${JSON.stringify([found, made.sources[0], made.pasted])}`] : [];
  });
  assert.ok(failures.length === 0, failures.join("\n"));
}

function difference<T>(found: readonly T[], expected: readonly T[]): unknown {
  const at = [...found, null].findIndex((one, index) => JSON.stringify(one) !== JSON.stringify(expected[index] ?? null));
  return at >= 0 && { found: found[at], expected: expected[at] };
}

/** Whether `whole` has all characters of `part`, in their order. */
function contains(whole: string, part: string): boolean {
  let at = 0;
  return [...part.replace(/\s/g, "")].every((character) => {
    at = whole.indexOf(character, at) + 1;
    return at > 0;
  });
}

test("plain text that is not plainly Markdown shows every sign and line", () => {
  const starts = ["", "", "", "", "# ", "## ", "+ ", "- ", "* * ", "> ", "$ ", "1. ", "  ", "\t", "// ", "--- ", "-|", "\n"];
  const make = (next: Next): { pasted: string; sources: string[] } => {
    const pasted = several(next, 6, () => pick(next, starts) + words(next)).join("\n");
    return isMarkdown(pasted) ? make(next) : { pasted, sources: [new Writer("^").paste(pasted).source] };
  };
  forAll(make, ({ pasted }, [read]) => {
    const lines = linesOf(asSeen([{ kind: "p", text: pasted.replaceAll("\n", "⏎") }]));
    // Lines with a tab each are a spreadsheet's cells.
    return read![0]?.kind === "td" && pasted.includes("\t")
      ? !contains(linesOf(read!).join(""), pasted)
      : difference(linesOf(read!), lines);
  });
});

test("Markdown shows every line, and every sign that typing shows", () => {
  const markup = ["**a b**", "*c*", "_d_", "~~e~~", "`f*g*h`", "$x^2$", "[i](https://a.example/j)"];
  // Escapes, HTML, code and references have their meaning in Markdown, and a pipe ends a cell.
  const signs = (next: Next): string => words(next).replace(/[\\<&`|]|:(?=\S*:)|\{#/g, "");
  const make = (next: Next): { pasted: string; sources: string[]; lines: string[] } => {
    const lines: string[] = [];
    const line = (): string => {
      lines.push(`Set ${several(next, 3, () => (next(3) === 0 ? pick(next, markup) : signs(next))).join(" ")} now.`);
      return lines.at(-1)!;
    };
    const blocks = [
      () => line(),
      () => `### ${line()}`,
      () => `- ${line()}\n- ${line()}`,
      () => `> ${line()}`,
      () => `| ${line()} | ${line()} |\n| - | - |`,
    ];
    const pasted = `## Plan\n\n${several(next, 4, () => pick(next, blocks)()).join("\n\n")}\n\nHost a\nHost b`;
    return { pasted, lines, sources: [new Writer("^").paste(pasted).source, ...lines.map((line) => typedWords(line))] };
  };
  forAll(make, ({ lines }, [read, ...typed]) => {
    const shown = linesOf(read!);
    const wrong = lines.find((line, at) => !contains(shown[at + 1] ?? "", typed[at]![0]!.text) || !contains(line, shown[at + 1]!));
    return wrong ?? difference([shown[0], ...shown.slice(lines.length + 1)], ["Plan", "Host a", "Host b"]);
  });
});

test("HTML shows every word and sign", () => {
  const tags = ["", "", "", "b", "i", "s", "code", "span", "sup", 'a href="https://a.example/k"'];
  const make = (next: Next): { pasted: string; sources: string[]; expected: Block[] } => {
    const expected: Block[] = [];
    const inline = (kind: string): string => {
      const pieces = several(next, 4, () => ({ tag: pick(next, tags), text: words(next), gap: pick(next, [" ", " ", " ", "", "<br>"]) }));
      if (/^h/.test(kind)) for (const piece of pieces) piece.gap = piece.gap.replace("<br>", " ");
      expected.push({ kind, text: pieces.map(({ text, gap }) => text + gap.replace("<br>", "⏎")).join("") });
      const escaped = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
      return pieces.map(({ tag, text, gap }) => (tag ? `<${tag}>${escaped(text)}</${tag.split(" ")[0]}>` : escaped(text)) + gap).join("");
    };
    const blocks = [
      () => `<p>${inline("p")}</p>`,
      () => `<h2>${inline("h2")}</h2>`,
      () => `<ul><li>a ${inline("ul li")}</li></ul>`,
      () => `<blockquote>${inline("blockquote p")}</blockquote>`,
      () => `<table><tr><td>${inline("td")}</td><td>${inline("td")}</td></tr></table>`,
    ];
    const pasted = several(next, 3, () => pick(next, blocks)()).join("");
    for (const block of expected) if (block.kind === "ul li") block.text = `a ${block.text}`;
    const writer = new Writer("^");
    return { pasted, expected, sources: [writer.dispatch(markdownEdit(writer.state, htmlToMarkdown(pasted))).source] };
  };
  forAll(make, ({ expected }, [read]) => difference(read!, asSeen(expected)));
});
