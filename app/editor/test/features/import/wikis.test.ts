// Exports of Confluence and Notion, and the rule that holds for every converter.
import assert from "node:assert/strict";
import { test } from "node:test";

import { zipOf } from "../../support/archive-fixture.ts";
import { type Converted, convert, run, xml } from "../../support/convert-fixture.ts";

const ID = "5f".repeat(16);

const confluence = (title: string, content: string): string =>
  `<div id="main-header"><ol id="breadcrumbs"><li><a href="index.html">Fleet</a></li></ol><span id="title-text">Fleet : ${title}</span></div>
  <div id="content"><div class="page-metadata"></div><div id="main-content">${content}</div></div>`;

const notion = (properties: string, content: string): string =>
  `<style>.to-do-children-checked{text-decoration:line-through}</style><article class="page"><header><h1 class="page-title">Routing</h1>
  <table class="properties"><tbody>${properties}</tbody></table></header><div class="page-body">${content}</div></article>`;

const notionTask = (state: "on" | "off", words: string): string =>
  `<ul class="to-do-list"><li><div class="checkbox checkbox-${state}"></div> <span class="to-do-children-${state === "on" ? "" : "un"}checked">${words}</span></li></ul>`;

test("percent signs in a page do not become a remark of Obsidian's", async () => {
  const files = await convert({ "Mail.html": "<p>Dear %%name%%, <code>%%code%%</code></p>" });
  assert.equal(files.get("Mail.md")?.text, "Dear %\\%name%\\%, `%%code%%`\n");
});

test("a link that names a Confluence page by its id leads to that page, and to its heading", async () => {
  const addresses = [
    "https://fleet.example.org/wiki/spaces/FL/pages/4410092/Depots",
    "/wiki/spaces/FL/pages/4410092/Depots#Open-questions",
    "/pages/viewpage.action?pageId=32771",
    "https://fleet.example.org/wiki/spaces/FL/pages/999/Elsewhere",
  ];
  const files = await convert({
    "Routes_4410011.html": confluence("Routes", addresses.map((address, at) => `<p><a href="${address}">${at}</a></p>`).join("")),
    "Depots_4410092.html": confluence("Depots", '<h2 id="Depots-Openquestions">Open questions</h2>'),
    "32771.html": confluence("Why?", "<p>Because.</p>"),
  });
  const links = [...files.get("Routes_4410011.md")!.text.matchAll(/\]\((.*)\)/g)].map(([, address]) => address);
  assert.deepEqual(links, ["Depots_4410092.md", "Depots_4410092.md#open-questions", "Page_32771.md", addresses[3]]);
});

test("Confluence's placeholders go, and its emoticons become signs or are named", async () => {
  const issue = `<span class="jira-issue"><a class="jira-issue-key" href="https://example.org/FL-3"><span class="issue-placeholder"></span>FL-3</a> -
    <span class="summary">Getting issue details...</span> <span class="issue-placeholder">STATUS</span></span>`;
  const icons = [
    'class="emoticon emoticon-cross" alt="(error)"',
    'class="emoticon emoticon-blue-star" data-emoji-id="1f69a" data-emoji-fallback="\\uD83D\\uDE9A"',
    'class="emoticon emoticon-blue-star" data-emoji-id="atlassian-check_mark" data-emoji-fallback=":check_mark:"',
    'class="emoticon emoticon-blue-star" data-emoji-fallback=":ourlogo:"',
  ].map((attributes) => `<img ${attributes} src="images/icons/emoticons/a.png">`);
  const { text, warnings } = (await convert({ "a.html": confluence("A", `<p>${issue} ${icons.join(" ")}</p>`) })).get("a.md")!;
  assert.equal(text, "# A\n\n[FL-3](https://example.org/FL-3) ❌ 🚚 ✅ :ourlogo:\n");
  assert.deepEqual(warnings, ["The emoticon :ourlogo: is written as its name."]);
});

test("a Notion page keeps its properties, ticks, callouts, folded headings and links", async () => {
  const properties = [
    ["Status", '<span class="status-value">Draft</span>'],
    ["Areas", '<span class="selected-value">north</span><span class="selected-value">south</span>'],
    ["Signed", '<div class="checkbox checkbox-off"></div>'],
    ["Date", "<time>@May 2, 2023</time>"],
  ].map(([name, value]) => `<tr><th><span class="icon property-icon"><svg></svg></span>${name}</th><td>${value}</td></tr>`);
  const content = `${notionTask("on", "Map")}${notionTask("off", "Drive")}<figure class="callout"><div>Roads <strong>close</strong>.</div></figure>
    <details><summary style="font-weight:600;font-size:1.25em">Tolls</summary><p><a href="https://www.notion.so/Depots-${ID}?pvs=21">Depots</a></p></details>
    <pre class="code"><code class="language-Mermaid">graph LR</code></pre>`;
  const { text, warnings } = (await convert({ "a.html": notion(properties.join(""), content), [`Depots ${ID}.html`]: "<p>D</p>" })).get(
    "a.md",
  )!;
  const blocks = [
    "# Routing",
    "- **Status:** Draft\n- **Areas:** north, south\n- **Signed:** No\n- **Date:** May 2, 2023",
    "- [x] Map\n- [ ] Drive",
    "> [!NOTE]\n> Roads **close**.",
    "### Tolls",
    `[Depots](Depots%20${ID}.md)`,
    "```mermaid\ngraph LR\n```\n",
  ];
  assert.deepEqual([text, warnings], [blocks.join("\n\n"), []]);
});

/** Each word of a source is `w` and a number, each link and picture has a number in its address, and each tick stands before `done` or `open`. */
function assertWhole(source: string, { text, warnings = [] }: Converted, converter: string): void {
  const marks = source.match(/\bw\d+\b|link\d+|picture\d+/g)!;
  assert.ok(marks.length >= 8);
  assert.deepEqual(
    marks.filter((mark) => !new RegExp(`${mark}\\b`).test(`${text} ${warnings}`)),
    [],
    converter,
  );
  for (const [word, box] of [
    ["done", "x"],
    ["open", " "],
  ] as const)
    if (source.includes(`>${word}<`)) assert.ok(text.includes(`[${box}] ${word}`), `${converter}: ${text}`);
}

test("every word, tick, link and picture of a source is in the result or in the preview's report", async () => {
  const common = `<h2>w1</h2><p>w2 <b>w3</b> <a href="https://example.org/link1">w4</a> <img src="picture1.png" alt="w5"></p><blockquote>w6</blockquote>
    <ol><li>w7<ul><li><a href="link2.pdf"><img src="picture2.png"></a></li></ul></li></ol><pre>w8\n  w9</pre><dl><dt>w10</dt><dd>w11</dd></dl>
    <table><caption>w12</caption><tr><th>w13</th><th>w14</th></tr><tr><td colspan="2">w15<ul><li>w16</li></ul><table><tr><td>w17</td></tr></table></td></tr></table>
    <details><summary>w18</summary>w19</details><figure><img src="picture3.png"><figcaption>w20</figcaption></figure><button>w21</button>`;
  const tasks = (on: string, off: string): string => `<li ${on}>done</li><li ${off}>open</li>`;
  const sources = {
    web: `${common}<ul><li><input type="checkbox" checked>done</li><li><input type="checkbox">open</li></ul>`,
    google: `<body class="doc-content"><p class="title">w30</p>${common}<ul>${tasks('role="checkbox" aria-checked="true"', 'role="checkbox" aria-checked="false"')}</ul></body>`,
    confluence: confluence(
      "w30",
      `${common}<ul class="inline-task-list">${tasks('class="checked"', "")}</ul><div class="confluence-information-macro-tip"><p class="title">w31</p>w32</div>
      <div class="expand-container"><span class="expand-control-text">w33</span><div class="expand-content">w34</div></div>`,
    ),
    notion: notion(
      '<tr><th>w30</th><td><a href="https://example.org/link3">w31</a><a href="https://example.org/link4">w32</a></td></tr>',
      `${common}${notionTask("on", "done")}${notionTask("off", "open")}<ul class="toggle"><li><details><summary>w33</summary><p>w34</p></details></li></ul>`,
    ),
  };
  for (const [name, html] of Object.entries(sources)) assertWhole(html, (await convert({ "a.html": html })).get("a.md")!, name);

  const paragraph = (content: string): string => `<w:p>${content}</w:p>`;
  const field = (kind: string): string => `<w:r><w:fldChar w:fldCharType="${kind}"/></w:r>`;
  const link = `${field("begin")}<w:r><w:instrText>HYPERLINK "https://example.org/link1"</w:instrText></w:r>${field("separate")}${run("w3")}${field("end")}`;
  const cells = ["w4", "w5"].map((word) => `<w:tc>${paragraph(run(word))}</w:tc>`).join("");
  const body = `${paragraph(run("w1 ") + run("w2 ", "<w:b/>") + link)}<w:tbl><w:tr>${cells}</w:tr></w:tbl>${paragraph(`<w:ins>${run("w6")}</w:ins>`)}
    <w:sdt><w:sdtContent>${paragraph(run("w7"))}</w:sdtContent></w:sdt>`;
  const word = await zipOf([["word/document.xml", xml("document", `<w:body>${body}</w:body>`)]]);
  assertWhole(body, (await convert({ "a.docx": word })).get("a.md")!, "Word");
});
