// What is pasted, dropped or copied is read as it looked.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Transaction } from "@codemirror/state";
import { HtmlRenderer, Parser } from "commonmark";

import { dropEdit } from "../../../src/editor/clipboard/drop.ts";
import { htmlToMarkdown } from "../../../src/editor/clipboard/from-html.ts";
import { pastedPictures } from "../../../src/base/dom/transferred-pictures.ts";
import { pasteChoice, pasteOtherwise } from "../../../src/editor/clipboard/paste-choice.ts";
import { extractPictures } from "../../../src/editor/pictures/embedded-pictures.ts";
import type { AddressedPicture } from "../../../src/embeds/pictures/fit-picture.ts";
import { pasteText } from "../../../src/editor/clipboard/paste-text.ts";
import { Writer } from "../../support/writer.ts";

Object.assign(globalThis, { location: new URL("http://quorum.example/") });

const read = (source: string): string =>
  new HtmlRenderer()
    .render(new Parser().parse(source))
    .replace(/(?<=>)\n|\n(?=<)/g, "")
    .replaceAll("\n", " ")
    .replaceAll("&lt;", "‹")
    .replaceAll("&gt;", "›");
const table = (...rows: string[]): string => ["| a | b |", "| --- | --- |", ...rows].join("\n");

/** Each row is a text, what is pasted, and the result. */
function check(rows: readonly [string, string, string][]): void {
  assert.deepEqual(
    rows.map(([before, text]) => new Writer(before).paste(text).marked),
    rows.map(([, , after]) => after),
  );
}

/** Each row is a text with a selection to copy, a text to paste it into, and the result. */
function checkCopies(rows: readonly [string, string, string][]): void {
  assert.deepEqual(
    rows.map(([from, to]) => new Writer(to).paste(new Writer(from).copy()).marked),
    rows.map(([, , after]) => after),
  );
}

test("plain lines stay lines, in their item, quote or cell", () => {
  check([
    ["^", "host a\nhost b", "host a  \nhost b^"],
    ["^", "a\nb\n\nc\n", "a  \nb\n\nc  \n^"],
    ["x ^ y", "a\nb", "x a  \nb^ y"],
    ["- x^\n- y", "a\nb\n\nc", "- xa  \n  b\n\n  c^\n- y"],
    ["> 1. ^", "a\nb", "> 1. a  \n>    b^"],
    ["> x\ny^", "a\nb", "> x\nya  \nb^"],
    ["- [ ] x^", "a\nb", "- [ ] xa  \n  b^"],
    ["# ^", "a\nb\nc", "# a\n\nb  \nc^"],
    ["**x^y**", "a\nb", "**x**a  \nb**^y**"],
    ["^", "    a\n    b", "a  \n    b^"],
    [table("| x^ | y |"), "a|b\nc\n", table("| xa\\|b<br>c^ | y |")],
    ["^", "`a` is up\n`b` is down", "`a` is up  \n`b` is down^"],
  ]);
});

test("wrapped lines flow, and a Markdown document is inserted unchanged", () => {
  const wrapped = "The ledger writes every payment twice, so that the loss of one\nregion loses nothing.";
  const log = "2027-01-02 10:00:00 the ledger has written the payment to region a\n2027-01-02 10:00:01 and to b";
  const documents = ["# A\n\nOne.\nTwo.\n\n- b\n- c", "$$\na\n$$ x", "a **b\nc** d", "A\n===", wrapped.replace("ledger", "*ledger*")];
  check([
    ["^", wrapped, `${wrapped.replace("\n", " ")}^`],
    ["^", log, `${log.replace("\n", "  \n")}^`],
    ...documents.map((text): [string, string, string] => ["^", text, `${text}^`]),
  ]);
});

test("plain text is read as it was pasted", () => {
  const signs = ["60*60*24", "__init__.py", "C:\\tmp\\.cache", "a <b> tag", ">5 ms", "1986. A year", "a[i](x)", "<div>", "&amp;", "a\\*b"];
  for (const text of signs) {
    const expected = text.replace("&", "&amp;").replace("<", "‹").replace(">", "›");
    assert.equal(read(new Writer("^").paste(text).source), `<p>${expected}</p>`);
    assert.equal(read(new Writer("- ^").paste(`${text}\n${text}`).source), `<ul><li>${expected}<br />${expected}</li></ul>`);
    assert.equal(new Writer("^", "source").paste(`${text}\n${text}`).source, `${text}\n${text}`);
  }
  assert.equal(new Writer("x ^").paste("- a").source, "x - a");
  assert.equal(read(htmlToMarkdown("<p><i>a</i> &lt;b&gt; tag &amp;amp;</p>")), "<p><em>a</em> ‹b› tag &amp;amp;</p>");
});

test("a spreadsheet's cells are read as they were pasted", () => {
  assert.equal(new Writer("^").paste("a\tb\n2*3*4\t**c**").source, `${table("| 2*3\\*4 | **c** |")}\n`);
  assert.equal(new Writer(table("| ^ |  |")).paste("<b>\tx").source, table("| \\<b> | x |"));
});

test("code takes text unchanged, within its margin", () => {
  check([
    ["```\n^\n```", "# a\n  *b*\tc", "```\n# a\n  *b*\tc^\n```"],
    ["> ```\n> x^\n> ```", "a\n  b", "> ```\n> xa\n>   b^\n> ```"],
    ["- ```\n  x^\n  ```", "a\nb", "- ```\n  xa\n  b^\n  ```"],
    ["`x^y`", "**a**", "`x**a**^y`"],
  ]);
});

test("words without formats reach other programs as they are seen", () => {
  const copied = (marked: string): string => new Writer(marked).copy().text;
  assert.equal(copied("«60\\*60\\*24 in C:\\tmp\\\\.cache»"), "60*60*24 in C:\\tmp\\.cache");
  assert.equal(copied("**a «\\_b\\_» c**"), "_b_");
  assert.equal(copied("> «a\n> b  \n> c\n>\n> d»"), "a b\nc\n\nd");
  assert.equal(copied("- ```\n  «a\\*\n    b»\n  ```"), "a\\*\n  b");
  assert.equal(copied(table("| «x\\|y | \\<b>» |")), "x|y\t<b>");
  assert.equal(copied("«a **b**» c"), "a **b**");
});

test("what is copied pastes back as it looked", () => {
  checkCopies([
    ["«\\*\\*a\\*\\*»", "^", "\\*\\*a\\*\\*^"],
    ["a «# b»", "^", "\\# b^"],
    ["a «- **b**»", "^", "\\- **b**^"],
    ["a\\«* **b** \\»*", "x ^", "x \\* **b** ^"],
    ["> «a\n> **b**»", "- ^", "- a\n  **b**^"],
    ["> «a\n> b\n\nc»", "^", "> a\n> b\n\nc^"],
    ["> a«b\n> c\n\nd»", "^", "> b\n> c\n\nd^"],
    ["# «A\n\nb»", "^", "# A\n\nb^"],
    ["```js\na«b\n```\n\nc»", "^", "```js\nb\n```\n\nc^"],
    ["«a\n\n```js\nb»c\n```", "^", "a\n\n```js\nb\n```\n^"],
    [table("| «x\\|y | **z**» |"), table("| ^ |  |"), table("| x\\|y | **z**^ |")],
  ]);
  assert.equal(read(new Writer("COUNT(*) or ^").paste(new Writer("«COUNT(*)»").copy()).source), "<p>COUNT(*) or COUNT(*)</p>");
  assert.equal(new Writer("^", "source").paste(new Writer("«\\*a\\*»").copy()).source, "\\*a\\*");
});

test("moved words keep their source, by which their threads find them, unless it would be read otherwise", () => {
  checkCopies([
    ["«one\ntwo \\*3\\*»", "x ^", "x one\ntwo \\*3\\*^"],
    ["```\n«a\nb»\n```", "^", "a  \nb^"],
    ["```\n«    a\n\n    b»\n```", "^", "a\n\nb^"],
    ["«\\*a\\*»", "`x^y`", "`x*a*^y`"],
  ]);
});

test("cutting and pasting in one place changes nothing that is read", () => {
  const texts = [
    "1. a«b\n2. c»d",
    "1. x\n2. «a\n3. b»\n4. y",
    "> a«b\n>\n> **c**»d",
    "- x\n  - «a\n  - b»\n- y",
    "a«b\n\n# c»d",
    "«- [ ] a\n- [x] b»",
    "- x\n  - «a\n- b»",
    "> a«b\n\nc»d",
    "a« [b»c](u)",
    "a«\nb» c",
    "a\n\n## «b\n\nc\n\n## »d",
    "a\n\n«b\n\n### »c",
  ];
  for (const marked of texts) {
    const writer = new Writer(marked);
    const [before, clipboard] = [read(writer.source), writer.copy()];
    assert.equal(read(writer.replace("", "delete.cut").paste(clipboard).source), before, marked);
  }
});

test("a section that is selected up to the next block arrives whole, and without that block's mark", () => {
  const section = "## Plan\n\nWe ship.";
  const ends = ["\n\n## »Why", "\n\n### **»Why**", "\n\n- »Why", "\n\n> »Why", "\n\n»Why", "\n»\n## Why"];
  const places: [string, string][] = [
    ["p\n^\n## F", `p\n\n${section}\n^\n## F`],
    ["p\n\n## ^F", `p\n\n${section}\n\n## ^F`],
    ["p\n\n^q", `p\n\n${section}\n\n^q`],
    ["p^\n\nq", `p\n\n${section}^\n\nq`],
    ["p\n\n^\n\nq", `p\n\n${section}^\n\nq`],
  ];
  checkCopies(
    ends.flatMap((end) => places.map(([place, result]): [string, string, string] => [`## «Plan\n\nWe ship.${end}`, place, result])),
  );
  checkCopies([
    ["## «Plan\n\nWe ship.»", "## ^F", `${section}\n\n## ^F`],
    ["- «a\n- b\n- »c", "## ^F", "- a\n- b\n\n## ^F"],
    ["«We ship.\n\n## »Why", "p\n^\nq", "p\n\nWe ship.\n\n^\nq"],
  ]);
});

test("two numbered items stay numbered items", () => {
  for (const from of [
    "1. x\n2. «a\n3. b»",
    "1. x\n«2. a\n3. b»",
    "1. x\n«2. a\n3. b\n»4. y",
    "1. x«\n2. a\n3. b»",
    "- x\n\n  2. «a\n  3. b»",
  ]) {
    const pasted = (marked: string): string => read(new Writer(marked).paste(new Writer(from).copy()).source);
    const list = (...items: string[]): string => `<ol>${items.map((item) => `<li>${item}</li>`).join("")}</ol>`;
    const alone = '<ol start="2"><li>a</li><li>b</li></ol>';
    assert.equal(pasted("p^\n\nq"), `<p>p</p>${alone}<p>q</p>`, from);
    assert.equal(pasted("p\n^\nq"), `<p>p</p>${alone}<p>q</p>`, from);
    assert.equal(pasted("p\n\n^q"), `<p>p</p>${alone}<p>q</p>`, from);
    assert.equal(pasted("1. p^\n2. q"), list("p", "a", "b", "q"), from);
    assert.equal(pasted("1. p\n2. ^\n3. q"), list("p", "a", "b", "q"), from);
    assert.equal(pasted("1. p\n2. ^q"), list("p", "a", "b", "q"), from);
    assert.equal(pasted("^1. q"), list("a", "b", "q"), from);
  }
  checkCopies([
    ["1. «a\n2. b»", "1. p^\n2. q", "1. p\n2. a\n3. b^\n4. q"],
    ["1. x\n2. a«b\n3. c»", "p ^", "p \n\n2. b\n3. c^"],
  ]);
});

test("two rows stay rows, also outside a table", () => {
  const made = "| 1 | 2 |\n| --- | --- |\n| 3 | 4 |";
  for (const from of [table("«| 1 | 2 |", "| 3 | 4 |»"), "> a | b\n> --- | ---\n> «1 | 2\n> 3 | 4»"]) {
    checkCopies([
      [from, "^", `${made}^`],
      [from, "p^\n\nq", `p\n\n${made}^\n\nq`],
      [from, "p\n^\nq", `p\n\n${made}^\n\nq`],
      [from, "- p^", `- p\n\n${made.replace(/^/gm, "  ")}^`],
      [from, `${table()}\n^\nq`, `${table("| 1 | 2 |", "| 3 | 4 |")}^\n\nq`],
      [from, table("| x^ | y |"), table("| x | y |", "| 1 | 2 |", "| 3 | 4 |^")],
    ]);
  }
  check([["^", "| 1 | 2 |\n| 3 | 4 |\n", `${made}^`]]);
  checkCopies([[`«${table("| 1 | 2 |")}»`, "^", `${table("| 1 | 2 |")}^`]]);
});

test("dropped text follows the same rules", () => {
  const dropped = (marked: string, before: string, text?: string): string => {
    const writer = new Writer(marked);
    const clipboard = text === undefined ? writer.copy() : { text, own: null };
    const at = writer.source.lastIndexOf(before);
    return writer.dispatch(dropEdit(writer.state, at, clipboard.text, clipboard.own, text === undefined)!).source;
  };
  assert.equal(read(dropped("- x", "x", "2*3*4\n<b> ")), "<ul><li>2*3*4<br />‹b› x</li></ul>");
  assert.equal(dropped("x", "x", "**a** "), "**a** x");
  assert.equal(dropped("**a «b** c» d e", "e"), "**a**  d **b** ce");
  assert.equal(dropped("a «b c» d", "c"), "a b c d");
  assert.equal(dropped(`${table("«| 1 | 2 |", "| 3 | 4 |»")}\n\nq`, "q"), `${table()}\n\n| 1 | 2 |\n| --- | --- |\n| 3 | 4 |\n\nq`);
});

test("a remark with some Markdown keeps its other signs, and Shift keeps them all", () => {
  assert.equal(new Writer("^").paste("Use `x` for 2*3*4 in __a__").source, "Use `x` for 2*3\\*4 in __a\\_\\_");
  const writer = new Writer("^");
  writer.run(pasteText("# of **users**", { isPlain: true }));
  assert.equal(writer.shown, "# of **users**");
});

test("settings, code and diffs keep every sign, line and indentation", () => {
  assert.equal(
    read(new Writer("^").paste("# limits\npool = 4*16*64\nwait = 30").source),
    "<p># limits<br />pool = 4*16*64<br />wait = 30</p>",
  );
  assert.equal(read(new Writer("^").paste("# build\nmake\n\n# run\n./a").source), "<p># build<br />make</p><p># run<br />./a</p>");
  assert.equal(read(new Writer("^").paste("# sizes\n\npool = 4*16*64").source), "<p># sizes</p><p>pool = 4*16*64</p>");
  const blocks = [
    ["diff", "- wait = 30\n+ wait = 60"],
    ["diff", "--- a/x\n+++ b/x\n@@ -1 +1 @@\n keep\n-old\n+new"],
    ["", "db:\n  host: a\n  port: 1"],
    ["", "steps:\n  - build\n  - test"],
    ["", "- name: a\n  port: 1\n- name: b\n  port: 2"],
    ["", "---\n# ports\nweb:\n  port: 1"],
    ["", "def a():\n    return 2*3*4\n\n\ndef b():\n    pass"],
  ];
  for (const [language, text] of blocks)
    assert.equal(new Writer("^").paste(`${text}\n`).source.trim(), `\`\`\`${language}\n${text}\n\`\`\``);
  for (const text of [
    "- a\n- b\n  - c",
    "## Risks\nNone so far.\n\n## Plan\n1. Build\n2. Ship",
    "# Plan\nWe **build** it.\n- a\n- b",
    "# Title",
  ])
    assert.equal(new Writer("^").paste(text).source, text);
});

test("the other reading of a paste is one step away, also after a colleague's edit elsewhere", () => {
  for (const [text, other] of [
    ["# limits\nwait = 30", "# limits\nwait = 30"],
    ["- a\n- b", "\\- a  \n\\- b"],
  ] as const) {
    const writer = new Writer("x\n\n^", "formatted", pasteChoice).paste(text);
    writer.dispatch({ changes: { from: 0, insert: "y" }, annotations: Transaction.remote.of(true) });
    assert.ok(writer.run(pasteOtherwise));
    assert.equal(writer.marked, `yx\n\n${other}^`);
  }
  assert.equal(new Writer("^", "formatted", pasteChoice).paste("Plain words").run(pasteOtherwise), false);
  assert.equal(new Writer("^", "formatted", pasteChoice).paste("- a\n- b").type("c").run(pasteOtherwise), false);
});

test("a chatbot's formulas become formulas, and escaped brackets stay", () => {
  check([
    ["^", "The cost is \\( n^2 \\) for \\(n\\) rows.", "The cost is $n^2$ for $n$ rows.^"],
    ["^", "## Cost\n\n\\[\n\\frac{a}{b}\n\\]\n\n`\\( x \\)` and \\[1\\]", "## Cost\n\n$$\n\\frac{a}{b}\n$$\n\n`\\( x \\)` and \\[1\\]^"],
  ]);
});

test("code whose style keeps its lines is a block, and a picture with a blob address is uploaded", () => {
  const lines = '<span><span class="linenumber">1</span>a:\n</span><span><span class="linenumber">2</span>  b: 1</span>';
  assert.equal(htmlToMarkdown(`<code class="language-yaml" data-style="white-space: pre;">${lines}</code>`), "```yaml\na:\n  b: 1\n```");
  assert.equal(htmlToMarkdown('<p>Run <code data-style="white-space: pre-wrap">make</code></p>'), "Run `make`");
  const { text, pictures } = extractPictures(htmlToMarkdown('<p>See <img alt="Plan" src="blob:http://quorum.example/1-2"></p>'));
  assert.deepEqual(
    [text, pictures.map(({ file }) => [file.name, (file as AddressedPicture).address])],
    ["See ", [["Plan.png", "blob:http://quorum.example/1-2"]]],
  );
  const file = new File([], "image.png", { type: "image/png" });
  const taken = (plain: string): number => pastedPictures({ files: [file], getData: () => plain } as unknown as DataTransfer).length;
  assert.deepEqual([taken("https://example.org/plan"), taken("a\tb")], [1, 0]);
});
