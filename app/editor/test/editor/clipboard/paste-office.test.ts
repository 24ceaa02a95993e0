import assert from "node:assert/strict";
import { test } from "node:test";

import { htmlToMarkdown } from "../../../src/editor/clipboard/from-html.ts";
import { isFormatted, neutraliseStyles } from "../../../src/editor/clipboard/paste.ts";

const mono = (text: string): string => `<span style='font-family:"Courier New",monospace'>${text}</span>`;
const word = (...lines: string[]): string => lines.map((line) => `<p class=MsoNormal>${line}<o:p></o:p></p>\r\n\r\n`).join("");
const docs = (html: string): string => `<b style="font-weight:normal" id="docs-internal-guid-1">${html}</b>`;
const marker = (text: string): string => `<span style='mso-list:Ignore'>${text}<span>&nbsp; </span></span>`;

/** What Word and Google Docs put on the clipboard, and its Markdown. */
const CASES: [html: string, markdown: string][] = [
  [word(mono("if\r\na:"), "&nbsp;", mono("<span style='mso-spacerun:yes'>&nbsp;\r\n</span>b")), "```\nif a:\n\n  b\n```"],
  ["<pre>a<o:p></o:p></pre><pre>&nbsp;</pre><pre>  b</pre>", "```\na\n\n  b\n```"],
  ["<p class=CodeCxSpFirst>a<o:p></o:p></p><p class=CodeCxSpLast style='text-indent:.5in'>b</p>", "```\na\n    b\n```"],
  [docs(`<p>${mono("  a")}</p><br><p>${mono("\tb")}${mono("()")}</p><br><p>Words</p>`), "```\n  a\n\n\tb()\n```\n\nWords"],
  [docs(`<table><tr><td><p>${mono("a<br>  b")}</p></td></tr></table>`), "```\na\n  b\n```"],
  [docs("<p>```sql</p><p>select *</p><p>```</p>"), "```sql\nselect *\n```"],
  [docs(`<p>${mono("pay")}${mono("()")}</p>`), "`pay()`"],
  [docs(`<ul><li><p>${mono("a")}</p></li><li><p>${mono("b")}</p></li></ul>`), "- `a`\n- `b`"],
  [`<p style='mso-list:l0 level1 lfo1'>${mono(marker("o"))}${mono("a")}</p>`, "- `a`"],
  [word(mono("keep <s>drop</s>"), "Words"), "`keep` ~~`drop`~~\n\nWords"],
  [`${word("<span class=VerbatimChar>a.py</span>")}<p class=SourceCode>b</p>`, "`a.py`\n\n```\nb\n```"],
  [word("``` json", "a", "```", "<b>Words</b>", "```js title=x", "b", "```"), "```json\na\n```\n\n**Words**\n\n```js title=x\nb\n```"],
  [
    docs('<ol start="2"><li><h1>A</h1></li><ol><li aria-level="2"><h2>B</h2></li></ol><li><h1>C</h1></li></ol>'),
    "# 2. A\n\n## 2.1. B\n\n# 3. C",
  ],
  [word(mono("We pay twice."), mono("Why")), "We pay twice.\n\nWhy"],
  [`<p>${mono("A <b>site</b>")}</p><p>${mono("in this font")}</p>`, "A **site**\n\nin this font"],
  [`<h2 style='mso-list:l0 level2 lfo1'>${marker("2.1.")}Keys</h2>`, "## 2.1. Keys"],
  [
    docs('<ol start="4"><li style="list-style-type:upper-roman"><h2>Keys</h2></li></ol><ol><li><h3>Old</h3></li></ol>'),
    "## IV. Keys\n\n### 1. Old",
  ],
];

test("code and the numbers of headings are pasted as a word processor showed them", () => {
  for (const [html, markdown] of CASES) {
    assert.ok(isFormatted(neutraliseStyles(html), "two\nlines"), html);
    assert.equal(htmlToMarkdown(neutraliseStyles(html)), markdown);
  }
});
