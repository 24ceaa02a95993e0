import assert from "node:assert/strict";
import { test } from "node:test";

import { statingSize, zipOf } from "../../support/archive-fixture.ts";
import { convert, run, xml } from "../../support/convert-fixture.ts";

test("a web page from Google Docs keeps its title, emphasis, nested lists, links and footnotes", async () => {
  const list = (kind: string, classes: string, words: string): string =>
    `<${kind} class="c0 lst-kix_${classes}"><li class="c3"><span>${words}</span></li></${kind}>`;
  const html = `<html><head><style type="text/css">.c1{font-weight:700}.c2{font-family:"Courier New"}</style></head><body class="c5 doc-content">
    <p class="c3 title" id="h.t"><span class="c1">Queues</span></p><h1 id="h.a"><span class="c1">Why</span></h1>
    <p><span class="c1">Bold</span><span>&nbsp;and </span><span class="c2">code</span><sup><a href="#ftnt1" id="ftnt_ref1">[1]</a></sup>
    <sup><a href="#cmnt1" id="cmnt_ref1">[a]</a></sup><a href="https://www.google.com/url?q=https://example.org/a?b%3D1&amp;sa=D">out</a> <a href="#h.a">up</a></p>
    ${list("ol", "a-0 start", "One")}${list("ul", "b-1 start", "Inner")}${list("ol", "a-0", "Two")}
    <p><span style="width: 9px"><img alt="" src="images/image1.png"></span></p>
    <hr><div><p><a href="#ftnt_ref1" id="ftnt1">[1]</a><span>&nbsp;A note.</span></p></div>
    <div><p><a href="#cmnt_ref1" id="cmnt1">[a]</a><span>Is this right?</span></p></div></body></html>`;
  const { text, warnings } = (await convert({ "Queues.html": html })).get("Queues.md")!;
  const paragraph = "**Bold** and `code`[^1] [out](https://example.org/a?b=1) [up](#why)";
  assert.equal(text, `# Queues\n\n## Why\n\n${paragraph}\n\n1. One\n   - Inner\n2. Two\n\n![](images/image1.png)\n\n[^1]: A note.\n`);
  assert.deepEqual(warnings, ["Its comments were not imported."]);
});

test("links lead to the Markdown files, to their headings and to anchors that something links to", async () => {
  const files = await convert({
    "a/one.html":
      '<h1>One</h1><p><a href="../b/two%20(old).html#second">x</a> <a href="../b/two (old).html#spot">y</a> <a href="gone.html">z</a></p>',
    "b/two (old).html": '<title>Two</title><h2>Risks?</h2><h2 id="second">Risks?</h2><p id="spot">Here</p><p id="unused">There</p>',
  });
  assert.equal(
    files.get("a/one.md")!.text,
    "# One\n\n[x](../b/two%20%28old%29.md#risks-1) [y](../b/two%20%28old%29.md#spot) [z](gone.html)\n",
  );
  assert.equal(files.get("b/two (old).md")!.text, '# Two\n\n## Risks?\n\n## Risks?\n\n<a name="spot"></a>Here\n\nThere\n');
});

test("words stay words, and scripts and frames do not come along", async () => {
  const html = '<p>A List&lt;b&gt; &amp;amp; <a href="java\nscript:go()">this</a></p><script>go()</script><iframe src="x"></iframe>';
  const { text, warnings } = (await convert({ "a.html": html })).get("a.md")!;
  assert.equal(text, "A List\\<b> \\&amp; this\n");
  assert.deepEqual(warnings, ["Its embedded drawings, videos or frames were not imported."]);
});

test("embedded pictures become files, each once, and other types are named", async () => {
  const picture = (type: string): string => `<p><img alt="Plan" src="data:image/${type};base64,${btoa("pixels")}"></p>`;
  const files = await convert({ "docs/My plan.html": picture("png") + picture("png") + picture("x-emf") });
  assert.deepEqual([...files.keys()], ["docs/My plan-pictures/1.png", "docs/My plan.md"]);
  assert.equal(files.get("docs/My plan-pictures/1.png")!.text, "pixels");
  assert.equal(files.get("docs/My plan.md")!.text, `${"![Plan](My%20plan-pictures/1.png)\n\n".repeat(2)}Plan\n`);
  assert.match(files.get("docs/My plan.md")!.warnings![0]!, /EMF was not imported/);
});

test("a document that cannot be converted keeps its name and gets a cause, and the others still come", async () => {
  const large = await statingSize(await zipOf([["word/document.xml", "x"]]), 40 * 1024 ** 2);
  const files = await convert({ "a.html": "<p>A</p>", "a.md": "Mine", "b.docx": "words", "c.docx": large, "d.html": "<p>D</p>" });
  assert.equal(files.get("a.md")!.text, "Mine");
  assert.match(files.get("a.html")!.problem!, /already a\.md/);
  assert.match(files.get("b.docx")!.problem!, /damaged/);
  assert.match(files.get("c.docx")!.problem!, /too large/);
  assert.equal(files.get("d.md")!.text, "D\n");
});

test("what is inside a Word file counts towards the archive's limit, also when its headers lie", async () => {
  const docx = await zipOf([["word/document.xml", "x".repeat(1_000_000)]]);
  await assert.rejects(convert({ "a.docx": await statingSize(docx, 2 ** 31 + 1) }), /larger than 2 GB/);
  await assert.rejects(convert({ "a.docx": await statingSize(docx, 10) }), /does not unpack to the size/);
});

test("a web page and a Word file mean what they showed, and say what was left out", async () => {
  const html = `<style>.c1{vertical-align:super}.c2{display:none}</style><body class="doc-content">
    <p class="title">10<span class="c1">6</span> rows</p><p>10<span class="c1">6</span><span class="c2"> or not</span></p>`;
  const item = (text: string): string => `<w:p><w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr>${run(text)}</w:p>`;
  const runs = [
    run("10") + run("6", '<w:rStyle w:val="Up"/>') + run(" never", "<w:vanish/>") + run(" in ", '<w:vanish w:val="0"/>'),
    run("m", '<w:rFonts w:ascii="Symbol"/>') + run("s ", "<w:rPrChange><w:rPr><w:vanish/></w:rPr></w:rPrChange>"),
    run("old", "<w:dstrike/>"),
  ];
  const note = `<w:p><w:pPr><w:pStyle w:val="Note"/></w:pPr>${run("Guidance")}</w:p>`;
  const styles = `<w:style w:type="character" w:styleId="Up"><w:rPr><w:vertAlign w:val="superscript"/></w:rPr></w:style>
    <w:style w:type="paragraph" w:styleId="Hidden"><w:rPr><w:vanish/></w:rPr></w:style>
    <w:style w:type="paragraph" w:styleId="Note"><w:basedOn w:val="Hidden"/></w:style>`;
  const numbering = `<w:abstractNum w:abstractNumId="7"><w:lvl w:ilvl="0"><w:start w:val="4"/><w:numFmt w:val="decimal"/></w:lvl></w:abstractNum>
    <w:num w:numId="1"><w:abstractNumId w:val="7"/></w:num>`;
  const docx = await zipOf([
    ["word/document.xml", xml("document", `<w:body>${item("a")}<w:p>${runs.join("")}</w:p>${note}${item("b")}</w:body>`)],
    ["word/styles.xml", xml("styles", styles)],
    ["word/numbering.xml", xml("numbering", numbering)],
  ]);
  const files = await convert({ "a.html": html, "b.docx": docx });
  assert.deepEqual(
    [...files.values()].map(({ text, warnings }) => [text, warnings]),
    ["# 10⁶ rows\n\n10<sup>6</sup>\n", "4. a\n\n10<sup>6</sup> in μs ~~old~~\n\n5. b\n"].map((text) => [
      text,
      ["Its hidden text was left out."],
    ]),
  );
});
