import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { lookups } from "../../../src/editor/preview/lookups.ts";
import type { Piece } from "../../../src/editor/preview/scan/piece.ts";
import { scan } from "../../../src/editor/preview/scan/scan.ts";
import { threadAnchors, type ThreadAnchor } from "../../../src/editor/threads/anchors.ts";
import "../../support/stopped-clock.ts";

const PICTURE = `/pictures/${"3f".repeat(32)}-1200x800.png`;

const KNOWN = lookups.init(() => ({
  pictures: new Map([["img/a b.png", PICTURE]]),
  definitions: new Map([["plan", "./img/a%20b.png"]]),
  emoji: new Map([["tada", "🎉"], ["+1", "👍"], ["100", "💯"]]),
}));

/** Returns the preview pieces of a text. `|` marks the caret. */
function pieces(marked: string, anchors: ThreadAnchor[] = []): { text: string; found: Piece[] } {
  const caret = marked.indexOf("|");
  const text = marked.replace("|", "");
  const state = EditorState.create({ doc: text, extensions: [EditorState.lineSeparator.of("\n"), markdownLanguage(), KNOWN, threadAnchors.of(() => anchors)] });
  const found = scan(state, 0, text.length, (from, to) => caret >= from && caret <= to);
  return { text, found };
}

const LOOKS: Readonly<Record<string, string>> = { "cm-bullet": "• ", "cm-rule": "———" };

/** Returns the text as displayed, with markup hidden and bullets and checkboxes in place. */
function shown(marked: string, anchors: ThreadAnchor[] = []): string {
  const { text, found } = pieces(marked, anchors);
  const replaced = [...found].sort((a, b) => a.from - b.from);
  let at = 0;
  let out = "";
  for (const piece of replaced) {
    if (piece.kind === "line" || piece.kind === "mark") continue;
    out += text.slice(at, piece.from);
    if (piece.kind === "task") out += piece.checked ? "☑ " : "☐ ";
    if (piece.kind === "maths") out += piece.display ? `⟪${piece.source}⟫` : `⟨${piece.source}⟩`;
    if (piece.kind === "picture") out += `🖼${piece.picture.alt} ${piece.picture.width}×${piece.picture.height}`;
    if (piece.kind === "break") out += "⏎";
    if (piece.kind === "label") out += LOOKS[piece.class] ?? `‹${piece.text}›`;
    at = piece.to;
  }
  return out + text.slice(at);
}

function lines(marked: string): string[] {
  const { text, found } = pieces(marked);
  return text.split("\n").map((_, index, all) => {
    const from = all.slice(0, index).join("\n").length + (index > 0 ? 1 : 0);
    return found.flatMap((piece) => (piece.kind === "line" && piece.from === from ? [piece.class] : [])).join(" ");
  });
}

const ID = "018f2b6e-0000-7000-8000-000000000001";

const table: [string, string, string][] = [
  ["a heading loses its marks", "## Goals ##\n", "Goals\n"],
  ["the caret in a heading shows them", "## Go|als\n", "## Goals\n"],
  ["emphasis of every kind", "a *b* **c** ~~d~~ `e`\n", "a b c d e\n"],
  ["only the touched emphasis shows its source", "*a* and *|b*\n", "a and *b*\n"],
  ["a link shows its words", "see [this](https://x.y) there\n", "see this there\n"],
  ["a mention shows the name", `ask [@Ada](/teams/payments/people#person-${ID}) first\n`, "ask @Ada first\n"],
  ["a link with a reference", "[this][ref]\n\n[ref]: /x\n", "this\n\n[ref]: /x\n"],
  ["brackets alone are no link", "[maybe] not\n", "[maybe] not\n"],
  ["an escape", "\\*no\\*\n", "*no*\n"],
  ["bullets, their indentation hidden", "- a\n  - b\n", "• a\n• b\n"],
  ["a caret at the words leaves the bullet", "- |a\n", "• a\n"],
  ["a caret in the mark shows it", "-| a\n", "- a\n"],
  ["numbers stay", "1. a\n2. b\n", "1. a\n2. b\n"],
  ["tasks", "- [ ] a\n- [x] b\n", "☐ a\n☑ b\n"],
  ["a quote", "> a\n> b\n", "a\nb\n"],
  ["the caret's line of a quote", "> a\n> |b\n", "a\n> b\n"],
  ["an alert", "> [!NOTE]\n> b\n", "‹Note›\nb\n"],
  ["a code block's fences", "```rust\nfn\n```\n", "‹rust›\nfn\n\n"],
  ["markup in code is code", "```\n*a* # b\n```\n", "\n*a* # b\n\n"],
  ["a rule", "a\n\n***\n", "a\n\n———\n"],
  ["front matter is left alone", "---\ntitle: *x*\n---\n\n*y*\n", "---\ntitle: *x*\n---\n\ny\n"],
  ["a rule at the start is no front matter", "---\n\n*y*\n", "———\n\ny\n"],
  ["an unclosed fence runs to the end", "```js\n*a*\n", "‹js›\n*a*\n"],
  ["a picture on another host keeps its source", "see ![alt](//a.example/x.png)\n", "see ![alt](//a.example/x.png)\n"],
  ["a picture by path", "see ![a](<img/a b.png>) ![b][Plan] ![plan] ![c][none]\n", "see 🖼a 1200×800 🖼b 1200×800 🖼plan 1200×800 ![c][none]\n"],
  ["a missing picture has no size", "see ![alt](x.png)\n", "see 🖼alt 0×0\n"],
  ["an HTML picture keeps its shape", `see <img alt=a height="80" src='img/a b.png'>\n`, "see 🖼a 120×80\n"],
  ["emoji", ":tada::+1: *:tada:* :none:tada: at 1:100:2\n", "‹🎉›‹👍› ‹🎉› :none:tada: at 1:100:2\n"],
  ["no emoji in code, in an address or at the caret", "`:tada:` <http://a/:tada:> :ta|da:\n", ":tada: http://a/:tada: :tada:\n"],
  ["maths written as code", "so $`x^2`$\n", "so ⟨x^2⟩\n"],
  ["HTML among words", '<B>a <i>b</i></B> <a href="/x">c</a><a name="d"></a> e<br>f<br/>\ng\n', "a b c e⏎f\ng\n"],
  ["unknown and unpaired tags stay", "a <T>b</T> <b>c *d</b>* </i>\n", "a <T>b</T> <b>c d</b> </i>\n"],
  ["a picture of ours is drawn in its line", `see ![the plan](${PICTURE})\n`, "see 🖼the plan 1200×800\n"],
  ["the caret in a picture shows its source", `see ![a|](${PICTURE})\n`, `see ![a](${PICTURE})\n`],
  ["what only looks like a picture of ours is missing", `see ![a](${PICTURE}?x)\n`, "see 🖼a 0×0\n"],
  ["a picture that is a paragraph is left to the block tier", `![a](${PICTURE})\n`, `![a](${PICTURE})\n`],
  ["such a paragraph in a list is shown in its line", `- ![a](${PICTURE})\n`, "• 🖼a 1200×800\n"],
  ["maths in a line", "so $x^2$ and $$y$$ too\n", "so ⟨x^2⟩ and ⟪y⟫ too\n"],
  ["the caret in maths shows its source", "so $x|^2$\n", "so $x^2$\n"],
  ["maths that is a paragraph is left to the block tier", "$$\nx\n$$\n\n$$y$$\n", "$$\nx\n$$\n\n$$y$$\n"],
  ["such a paragraph in a quotation is shown in its line", "> $$y$$\n", "⟪y⟫\n"],
  ["a footnote and its words", "said[^a].\n\n[^a]: by *her*\n", "saida.\n\na by her\n"],
  ["the caret in a footnote shows its brackets", "said[^|a].\n", "said[^a].\n"],
  ["a formula that is being written is no text", "$$\n\\frac{*a*\n$$\n", "$$\n\\frac{*a*\n$$\n"],
  ["keys", "press <kbd>Ctrl</kbd> now, <sub>x</sub>\n", "press Ctrl now, x\n"],
  ["the caret in a key shows its tags", "press <kbd>Ct|rl</kbd> now\n", "press <kbd>Ctrl</kbd> now\n"],
  ["what folds shows its summary", "<details>\n<summary>More</summary>\n\nx\n", "<details>\nMore\n\nx\n"],
  ["an address that spans lines is not swallowed", "[a](/x\n'b')\n", "[a](/x\n'b')\n"],
];

for (const [name, source, expected] of table) test(name, () => assert.equal(shown(source), expected));

test("source stays where a widget would hide a suggestion or a thread's mark", () => {
  const text = "a <b>c</b> :tada: d";
  assert.equal(shown(text, [{ thread: "insertion", from: 4, to: 4 }]), "a <b>c</b> ‹🎉› d");
  assert.equal(shown(text, [{ thread: "comment", from: 11, to: 17, look: "open" }]), "a c :tada: d");
  assert.equal(shown(text, [{ thread: "comment", from: 0, to: 19, look: "open" }]), "a c ‹🎉› d");
});

test("lines of a list carry their depth, and only an item's first line its mark", () => {
  assert.deepEqual(lines("- a\n  b\n  - c\n"), ["cm-li cm-li-1 cm-li-first", "cm-li cm-li-1", "cm-li cm-li-2 cm-li-first", ""]);
});

test("a code block has a first and a last line", () => {
  assert.deepEqual(lines("```\na\n```\n"), ["cm-code cm-code-first cm-code-fence", "cm-code", "cm-code cm-code-last cm-code-fence", ""]);
});

test("nothing replaced ever spans a line break, whatever the text", () => {
  const parts = ["*", "**", "`", "[a](b", ")", "\n", "> ", "- ", "  ", "# ", "```", "~~", "[ ] ", "\\", "<", "|", "a", "\n\n", "1. ", "---\n"];
  let seed = 7;
  const random = () => (seed = (seed * 1103515245 + 12345) % 2147483648) / 2147483648;
  for (let round = 0; round < 400; round++) {
    const source = Array.from({ length: 25 }, () => parts[Math.floor(random() * parts.length)]!).join("").replace(/\|/g, "");
    const { text, found } = pieces(source);
    for (const piece of found) {
      if (piece.kind === "line" || piece.kind === "mark") continue;
      assert.ok(!text.slice(piece.from, piece.to).includes("\n"), JSON.stringify({ source, piece }));
      assert.ok(piece.from <= piece.to && piece.to <= text.length);
    }
  }
});

test("a mention does not look like a link, and other links do not look like mentions", () => {
  const looks = (text: string) => pieces(text).found.flatMap((piece) => (piece.kind === "mark" ? [piece.class] : []));
  assert.deepEqual(looks(`[@Ada](/teams/payments/people#person-${ID})\n`), ["cm-mention", "cm-link"]);
  assert.deepEqual(looks("[@Ada](/teams/payments/people)\n"), ["cm-link", "cm-link"]);
});

test("a list that does not start at 1 continues the paragraph above, as in Read", () => {
  assert.deepEqual(lines("1. a\n    2. b"), ["cm-li cm-li-1 cm-li-first", "cm-li cm-li-1"]);
  for (const text of ["1. a\n   1. b", "1. a\n\n   2. b"]) assert.equal(lines(text).at(-1), "cm-li cm-li-2 cm-li-first", text);
});

test("a very long line is unstyled, and the next line is styled as usual", () => {
  const long = "**a** ".repeat(4_000);
  assert.equal(shown(`${long}\n**b**`), `${long}\nb`);
});
