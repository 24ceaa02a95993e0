import assert from "node:assert/strict";
import { test } from "node:test";
import { HtmlRenderer, Parser } from "commonmark";

import { isPlain } from "../../../src/features/comments/fields.ts";
import { commentAsMarkdown, commentAsTyped } from "../../../src/editor/plain-fields/markdown.ts";
import { Typist } from "../../support/typist.ts";

/** By CommonMark's reference implementation, in which a wrapped line's end is a space. */
function render(typed: string): string {
  const html = new HtmlRenderer({ softbreak: " " }).render(new Parser().parse(commentAsMarkdown(typed)));
  return html.replace(/(?<=>)\n|\n(?=<[uo]l)/g, "");
}

function asHtml(text: string): string {
  const escaped = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");
  return `<p>${escaped.replaceAll("\n\n", "</p><p>").replaceAll("\n", "<br />")}</p>`;
}

const PROSE = [
  ...[
    "60*60*24",
    "COUNT(*) or COUNT(*)",
    "/a/*/b/*",
    "C:\\tmp\\.cache",
    "\\\\nas",
    "__init__.py",
    "a[i](x)",
    ">5 ms",
    "[^a-z]",
    "a <b> tag",
  ],
  ...["1986. A year", "# of users", "+ tax", "-", ">", ">>> import this", "---", "===", "***", "<div>", "<!-- unseen", "[key]: value"],
  ...["&amp;", "in C:\\", "\\*", "60*60"],
];

const MARKDOWN: readonly [string, string][] = [
  ["**bold**, *slanted* and `a*b*c`", "<p><strong>bold</strong>, <em>slanted</em> and <code>a*b*c</code></p>"],
  ["**two\nlines**", "<p><strong>two<br />lines</strong></p>"],
  ["`a\n>b`", "<p><code>a &gt;b</code></p>"],
  ["See [the plan](https://example.org/a_b_c)", '<p>See <a href="https://example.org/a_b_c">the plan</a></p>'],
  ["([@Ada](/teams/a/people#person-1))", '<p>(<a href="/teams/a/people#person-1">@Ada</a>)</p>'],
  ["Run:\n```sh\n# 2*3*4\n>a\n```\nDone", '<p>Run:</p><pre><code class="language-sh"># 2*3*4\n&gt;a\n</code></pre><p>Done</p>'],
  ["Run:\n\n    2*3*4", "<p>Run:</p><pre><code>2*3*4\n</code></pre>"],
  ["Two:\n- 2*3*4\n  more\n  - >5 ms\n- b", "<p>Two:</p><ul><li>2*3*4<br />more<ul><li>&gt;5 ms</li></ul></li><li>b</li></ul>"],
  ["1. a\n2. b", "<ol><li>a</li><li>b</li></ol>"],
  ["> 2*3*4\n> b\n>\n> c", "<blockquote><p>2*3*4<br />b</p><p>c</p></blockquote>"],
  ["## On 2*3*4", "<h2>On 2*3*4</h2>"],
];

test("signs are read as typed, at the start of a comment, in a sentence and on a later line", () => {
  for (const signs of PROSE) {
    for (const typed of [signs, `Is it ${signs} here?`, `Take\n${signs}\nor not`, `Take\n\n${signs}`, `${signs}\n${signs}`])
      assert.equal(render(typed), asHtml(typed), typed);
  }
});

test("formats, links, code, lists and quotations still work", () => {
  for (const [typed, html] of MARKDOWN) assert.equal(render(typed), html);
});

test("a line gets the Markdown that typing it key by key would give", () => {
  const lines = [
    "*a **b** c*",
    "**a *b***",
    "***a***, ~~b~~",
    "**a**b `c`s *d*e",
    "**[a](/b)** ![c](/d)",
    "`` a`b `` $x*y$",
    ":smile: :a::b",
    "<https://a.org>",
  ];
  for (const line of [...lines, ...PROSE])
    assert.equal(commentAsMarkdown(`So ${line} it is`), new Typist("").type(`So ${line} it is`).state.doc.toString());
});

test("a pasted log is read as it stands, however many signs could pair up", () => {
  const log = Array.from({ length: 100 }, (_, line) => `[10:00:${line}] <main> __run__(*a, 2*b[i](c)) in C:\\.cache`).join("\n");
  assert.equal(render(log), asHtml(log));
});

test("a line without the mark leaves its list, quotation or table", () => {
  assert.equal(render("> Is it?\nYes"), "<blockquote><p>Is it?</p></blockquote><p>Yes</p>");
  assert.equal(render("> Is it?\n>5 ms"), "<blockquote><p>Is it?</p></blockquote><p>&gt;5 ms</p>");
  assert.equal(render("- a\nb\nc"), "<ul><li>a</li></ul><p>b<br />c</p>");
  assert.equal(commentAsMarkdown("| a |\n| - |\n| b |\nc"), "| a |\n| - |\n| b |\n\nc");
});

test("tables, tasks and formulas stay", () => {
  for (const typed of ["| a | b |\n| - | - |\n| **c** | d \\| e |", "- [ ] a\n- [x] b", "$$\na*b*c\n$$"]) {
    assert.equal(commentAsMarkdown(typed), typed);
    assert.equal(commentAsTyped(typed), typed);
  }
});

test("editing shows what was typed", () => {
  for (const typed of [
    ...PROSE,
    ...PROSE.map((signs) => `a\n${signs}`),
    ...MARKDOWN.map(([typed]) => typed).filter((typed) => typed[0] !== "`"),
  ])
    assert.equal(commentAsTyped(commentAsMarkdown(typed)), typed);
});

test("Markdown that nobody could have typed is edited as it stands", () => {
  for (const stored of ["one\nline", "__bold__", "un*believ*able", "# Title", "a <kbd>key</kbd>", "a\\\nb", "R&amp;D"])
    assert.equal(commentAsTyped(stored), null, stored);
});

test("a comment that is sent without the writer would not have been changed by it", () => {
  for (const typed of ["", "Why not?", 'It\'s (nearly) 5 - or 6; isn’t it? "No", café!', "www.example.org", "@Ada, see a@b.org"]) {
    assert.ok(isPlain(typed), typed);
    assert.equal(commentAsMarkdown(typed), typed);
  }
  for (const typed of PROSE) assert.ok(!isPlain(typed), typed);
});
