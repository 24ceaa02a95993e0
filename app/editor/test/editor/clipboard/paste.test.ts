import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { parseTabSeparated, flattenBlocks, escapeCell, parseMarkdownTable, toMarkdownTable } from "../../../src/editor/clipboard/cells.ts";
import { extractPictures } from "../../../src/editor/pictures/embedded-pictures.ts";
import { htmlToMarkdown } from "../../../src/editor/clipboard/from-html.ts";
import { fitToContext, pasteStart } from "../../../src/editor/clipboard/paste-context.ts";
import { overwriteCells } from "../../../src/editor/clipboard/paste-cells.ts";
import { replaceLinkUrl, neutraliseStyles } from "../../../src/editor/clipboard/paste.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { selectedGrid } from "../../../src/markdown/table/grid.ts";
import "../../support/stopped-clock.ts";

Object.assign(globalThis, { location: new URL("http://quorum.example/teams/pay/designs/1") });

const pasted = (html: string) => htmlToMarkdown(neutraliseStyles(html));

/** Returns an editor state. `^` marks the caret. */
function stateOf(marked: string): EditorState {
  const doc = marked.replace("^", "");
  const state = EditorState.create({ doc, selection: { anchor: marked.indexOf("^") }, extensions: markdownLanguage() });
  return state;
}

test("cells of a spreadsheet are cells, indented text and single columns are not", () => {
  assert.equal(toMarkdownTable(parseTabSeparated("a\tb\n1\tx|y\n")!), "| a | b |\n| --- | --- |\n| 1 | x\\|y |");
  assert.deepEqual(parseTabSeparated("a\t\n\tb"), [["a", ""], ["", "b"]]);
  for (const text of ["\ta\n\tb", "a\tb\n1\t2\t3", "a\nb", ""]) assert.equal(parseTabSeparated(text), null, text);
});

test("rows are parsed back only from a lone table", () => {
  const rows = [["a | b", ""], ["", "c\\"], ["x", "y"]];
  assert.deepEqual(parseMarkdownTable(toMarkdownTable(rows)), [["a \\| b", ""], ["", "c\\"], ["x", "y"]]);
  for (const text of ["a", "| a", `${toMarkdownTable(rows)}\n\nand more`, `More:\n\n${toMarkdownTable(rows)}`]) assert.equal(parseMarkdownTable(text), null, text);
});

test("in a cell everything is one line", () => {
  assert.equal(escapeCell("\n # one|two\\|three\\\\|\n\n four\n"), " # one\\|two\\|three\\\\\\|<br>four");
  assert.equal(escapeCell(flattenBlocks("## Why\n\n```rust\nlet a;\n\n  b | c\n```\n\n> so")), "Why<br>`let a;`<br>`b \\| c`<br>so");
  assert.equal(flattenBlocks("- one"), "one");
});

test("pasted cells overwrite a table's cells and grow it", () => {
  const after = (marked: string, ...rows: string[][]) => {
    const state = stateOf(marked);
    const { state: next } = state.update(overwriteCells(state, selectedGrid(state)!, rows));
    const { head } = next.selection.main;
    return `${next.sliceDoc(0, head)}^${next.sliceDoc(head)}`;
  };
  const text = "| a | b |\n| --- | --- |\n| 1^ | 2 |\n| 3 | 4 |\n\nend";
  assert.equal(after(text, ["x|", "yy"], ["z", ""]), "| a | b |\n| --- | --- |\n| x\\| | yy |\n| z | ^ |\n\nend");
  const grown = after("| a | b |\n| --- | --- |\n| 1 | 2^ |\n\nend", ["x", "y"], ["z", "w"]);
  assert.deepEqual(grown.split("\n").map((line) => line.replace(/ +/g, " ")), ["| a | b | |", "| --- | --- | --- |", "| 1 | x | y |", "| | z | w^ |", "", "end"]);
  assert.equal(selectedGrid(stateOf("| a |\n| --- |\n\nen^d")), null);
});

test("a block has lines of its own, within the quote or item that it is pasted into", () => {
  const after = (marked: string, markdown: string) => marked.slice(0, pasteStart(stateOf(marked), markdown)) + fitToContext(stateOf(marked), markdown) + marked.split("^")[1];
  const code = "```\na\n\nb\n```";
  assert.equal(after("Like ^this", code), `Like \n\n${code}\n\nthis`);
  assert.equal(after("- one^", code), "- one\n\n  ```\n  a\n\n  b\n  ```\n  ");
  assert.equal(after("1. ^", code), "1. ```\n   a\n\n   b\n   ```\n   ");
  assert.equal(after("> [!NOTE]\n> ^", "- a\n- b"), "> [!NOTE]\n> - a\n> - b");
  assert.equal(after("- x\n  - ^", "- a\n  1. b\n- c"), "- x\n  - a\n    1. b\n  - c");
  assert.equal(after("- ^", "1. a\n2. c"), "1. a\n2. c");
  assert.equal(after("- [ ] x\n- [ ] ^", "- [x] a\n- [ ] b"), "- [ ] x\n- [x] a\n- [ ] b");
  assert.equal(after("> - ^", "- a"), "> - a");
  assert.equal(after("Some ^words", "**bold**\n\nand"), "Some **bold**\n\nandwords");
  assert.equal(after("Some ^", "## words"), "Some words");
  assert.equal(after("^ words", "- Some"), "Some words");
  assert.equal(after("^", "## words"), "## words");
  assert.equal(after("^", `# a\n\n${code}`), `# a\n\n${code}\n`);
});

test("embedded pictures are extracted with their offsets", () => {
  const { text, pictures } = extractPictures("a ![One \\[1\\]](data:image/png;base64,AAEC) b\n\n![](data:image/jpeg;base64,AA==)\n\n![c](https://example.com/c.png)");
  assert.equal(text, "a  b\n\n\n\n![c](https://example.com/c.png)");
  assert.deepEqual(pictures.map(({ at, file }) => [at, file.name, file.type, file.size]), [[2, "One [1].png", "image/png", 3], [6, "Picture.jpeg", "image/jpeg", 1]]);
});

test("bold, italic and strikethrough are detected by element or style", () => {
  const word = "<p class=MsoNormal>Be <b style='mso-bidi-font-weight:normal'><span lang=DE>fast</span></b><b> and</b><b> safe:</b> yes<o:p></o:p></p>";
  assert.equal(pasted(word), "Be **fast and safe:** yes");
  const span = (style: string, text: string) => `<span style="font-size:11pt;${style}">${text}</span>`;
  const docs = `${span("font-weight:400", "plain ")}${span("font-weight:700;font-style:italic", "both")}${span("font-weight:700", " bold ")}${span("text-decoration:line-through", "gone")}`;
  assert.equal(pasted(`<b style="font-weight:normal" id="docs-internal-guid-1"><p>${docs}</p></b>`), "plain ***both* bold** ~~gone~~");
  assert.equal(pasted("<h2><b>Why</b> <i>so</i></h2><p><s>a<br></s></p>"), "## Why *so*\n\n~~a~~");
});

test("code keeps its lines and language", () => {
  const jetBrains = '<pre style="color:#a9b7c6"><span>fn </span>main() {<br>&nbsp;&nbsp;a_b * <b>c</b>;<br>}<br></pre>';
  assert.equal(pasted(jetBrains), "```\nfn main() {\n  a_b * c;\n}\n```");
  const gitHub = '<div class="highlight highlight-source-rust"><pre><span>let</span> a = "```";\n\nb</pre><clipboard-copy></clipboard-copy></div>';
  assert.equal(pasted(gitHub), '````rust\nlet a = "```";\n\nb\n````');
  for (const html of ['<pre class="brush: rust; toolbar: false">a', '<pre><button>Copy</button><code class="language-Rust">a\n', '<pre class="lang-rust"><code>a']) {
    assert.equal(pasted(html), "```rust\na\n```", html);
  }
  const slack = '<pre data-stringify-type="pre"><div>a<span data-stringify-type="paragraph-break"></span>b</div></pre>';
  assert.equal(pasted(slack), "```\na\nb\n```");
  assert.equal(pasted("<p><code>a <b>b_c</b></code> and <code>`</code></p>"), "`a b_c` and `` ` ``");
});

test("lists nest by marker width and have blank lines only between paragraphs", () => {
  assert.equal(pasted("<ul><li>a<ul><li>b</li></ul></li><li><p>c</p></li></ul>"), "- a\n  - b\n- c");
  assert.equal(pasted('<ol start="9"><li>a</li><li>b<ul><li>c</li></ul></li></ol>'), "9. a\n10. b\n    - c");
  assert.equal(pasted("<ul><li><p>a</p><p>b</p></li><li>c</li></ul>"), "- a\n\n  b\n- c");
  const docs = "<ul><li><p>a</p></li><ul><li><p>b</p></li><ol><li><p>c</p></li></ol></ul><li><p>d</p></li></ul><br><ol><li>e</li><ul><li>f</li></ul><li>g</li></ol>";
  assert.equal(pasted(docs), "- a\n  - b\n    1. c\n- d\n\n1. e\n   - f\n2. g");
  const slack = '<ul data-indent="0"><li>a</li></ul><ul data-indent="1"><li>b</li></ul><ul data-indent="0"><li>c</li></ul><div>d</div>';
  assert.equal(pasted(slack), "- a\n   - b\n- c\n\nd");
  const word = (level: number, mark: string, text: string) =>
    `<p class=MsoListParagraph style='text-indent:-18.0pt;mso-list:l0 level${level} lfo1'><span><span style='mso-list:Ignore'>${mark}<span>&nbsp;&nbsp; </span></span></span>${text}</p>`;
  assert.equal(pasted(word(1, "·", "a") + word(2, "o", "<b>b</b>") + word(1, "·", "c") + "<p>d</p>" + word(1, "2.", "e")), "- a\n   - **b**\n- c\n\nd\n\n2. e");
});

test("tasks are recognised from every source", () => {
  const tasks = "- [x] a\n- [ ] b";
  assert.equal(pasted('<ul><li class="task-list-item"><input type="checkbox" checked> a</li><li><p><input type="checkbox"> b</p></li></ul>'), tasks);
  assert.equal(pasted("<ul><li>[x]  a</li><li>[ ]  b</li></ul>"), tasks, "Notion");
  const docs = (done: boolean, text: string) => `<li role="checkbox" aria-checked="${done}"><img src="data:image/png;base64,AA==" alt="box"><p>${text}</p></li>`;
  assert.equal(pasted(`<ul>${docs(true, "a")}${docs(false, "b")}</ul>`), tasks, "Google Docs");
});

test("tables keep their columns, and a single cell becomes text", () => {
  assert.equal(pasted("<table><tr><td>=A1*2</td></tr></table>"), "=A1\\*2");
  const merged = "<table><tr><td colspan=2>a</td><td rowspan=2>b</td></tr><tr><td>-1</td><td>snake_case</td></tr><tr><td>2</td><td></td><td>c|d</td></tr></table>";
  assert.equal(pasted(merged), "| a |  | b |\n| --- | --- | --- |\n| -1 | snake_case |  |\n| 2 |  | c\\|d |");
  const frame = "<table><tr><td><p>x</p><table><tr><th><b>a</b></th><th>b</th></tr><tr><td>c<br>d</td><td><ul><li>e</li><li>f</li></ul></td></tr></table></td></tr></table>";
  assert.equal(pasted(frame), "x\n\n| a | b |\n| --- | --- |\n| c<br>d | - e<br>- f |");
  assert.equal(pasted("<table><caption>Of <i>what</i></caption><tr><td>a</td><td><table><tr><td>b</td><td>c</td></tr></table></td></tr></table>"), "Of *what*\n\n| a | b c |\n| --- | --- |");
});

test("content copied from Quorum converts back to its Markdown", () => {
  const [here, person] = ["http://quorum.example", `/teams/pay/people#person-${"0".repeat(36)}`];
  const links =
    `<h2 id="why">Why<a class="anchor" href="${here}/teams/pay/designs/1#why" aria-label="Link to this section"></a></h2>` +
    `<p><a class="mention" href="${here}${person}">@Ada</a>, <a class="term" href="${here}/teams/pay/designs/1#t-1">ledger</a>, <a href="${here}/teams/pay/designs/12">D-12</a>, ` +
    `<a href="${here}/teams/pay/designs/12">that</a>, <a href="${here}/teams/ops/designs/12">D-12</a>, <a href="https://quorum.example.com/">more</a></p>`;
  assert.equal(pasted(links), `## Why\n\n[@Ada](${person}), ledger, D-12, [that](/teams/pay/designs/12), [D-12](/teams/ops/designs/12), [more](https://quorum.example.com/)`);
  const rest =
    `<p><img src="${here}/pictures/0a-1x1.png" alt="Plan"></p><div class="alert alert-note" role="note"><p class="alert-title">Note</p><p>a</p><p>b</p></div>` +
    '<p>10<sup>6</sup> <span class="katex"><span><math><mi>a</mi><annotation encoding="application/x-tex">a^2</annotation></math></span><span>a2</span></span> <span data-tex="b_1"><span class="katex">b1</span></span></p>';
  assert.equal(pasted(rest), "![Plan](/pictures/0a-1x1.png)\n\n> [!NOTE]\n> a\n> \n> b\n\n10<sup>6</sup> $a^2$ $b_1$");
});

test("external links and pictures keep their URLs", () => {
  assert.equal(pasted('<a href="https://example.com/a_(b)">there</a> <a href="https://example.com/a">https://example.com/a</a>'), "[there](<https://example.com/a_(b)>) https://example.com/a");
  assert.equal(pasted('<div><a href="https://example.com/a"><h3>Title</h3><p>and more</p></a><a href="https://example.com/#t-1">b</a></div>'), "[Title and more](https://example.com/a)\n\n[b](https://example.com/#t-1)");
  assert.equal(pasted('<img src="data:image/svg+xml,%3Csvg" alt="drawn"> <img src="data:image/png;base64,AA\nAA" alt="a">'), "drawn ![a](data:image/png;base64,AAAA)");
  assert.equal(pasted('<p><svg><title>Sign</title></svg>a</p>'), "a");
  assert.equal(pasted('<a href="javascript:alert(1)">x</a> <a href="/y">y</a> <img src="file:///C:/a.png" alt="z">'), "x y z");
  assert.equal(pasted('<img class="emoji" src="https://example.com/e.png" alt="🎉"> <img data-stringify-emoji=":tada:" src="https://example.com/e.png" alt="tada">'), "🎉 :tada:");
});

test("one break becomes a line break and two a paragraph", () => {
  assert.equal(pasted("<p>a<br>b</p><br><p>c<br><br>d<br></p><br class='Apple-interchange-newline'>"), "a  \nb\n\nc  \n\nd");
  assert.equal(pasted('<div>a<span data-stringify-type="paragraph-break"></span>b</div>'), "a\n\nb");
  assert.equal(pasted("<p><span>a</span><span><br></span><span>b</span></p>"), "a  \nb");
});

test("bold that ends or begins with punctuation is written so that Markdown reads it", () => {
  assert.equal(pasted("<b>注意：</b>这里"), "**注意**：这里");
  assert.equal(pasted("<b><i>Note:</i></b>this, <b>Note:</b> that"), "***Note***:this, **Note:** that");
  assert.equal(pasted("见<b>「设计」</b>一节"), "见「**设计**」一节");
  assert.equal(pasted("<b><code>id</code></b>s"), "**`id`s**");
});

test("a URL pasted on a link's text replaces its URL", () => {
  const after = (doc: string, text: string) => {
    const state = EditorState.create({ doc, selection: { anchor: doc.indexOf(text), head: doc.indexOf(text) + text.length }, extensions: markdownLanguage() });
    const changes = replaceLinkUrl(state, "https://example.org/new ");
    return changes && state.update({ changes }).newDoc.toString();
  };
  const old = 'See [the **plan**](https://example.org/old "Plan") first';
  for (const text of ["the **plan**", "plan", old.slice(4, -6)]) assert.equal(after(old, text), old.replace("old", "new"), text);
  for (const text of ["See", "See [the", "first"]) assert.equal(after(old, text), null, text);
});
