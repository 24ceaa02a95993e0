import assert from "node:assert/strict";
import { test } from "node:test";

import { zipOf } from "../../support/archive-fixture.ts";
import { type Converted, convert, run, xml } from "../../support/convert-fixture.ts";

const LINES = ["if a_b:", "    say(`x` * <y>)", "", "", "\tdone"];
const BLOCK = ["```", ...LINES, "```"].join("\n");
const COURIER = '<w:rFonts w:ascii="Courier New"/>';

const p = (runs: string, format = ""): string => `<w:p><w:pPr>${format}</w:pPr>${runs}</w:p>`;
const styled = (id: string, text: string): string => p(run(text), `<w:pStyle w:val="${id}"/>`);
const style = (id: string, content = ""): string =>
  `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${id}"/>${content}</w:style>`;
const table = (...cells: string[]): string => `<w:tbl><w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join("")}</w:tr></w:tbl>`;
const coloured = (line: string): string => run(line.slice(0, 2), `${COURIER}<w:b/>`) + run(line.slice(2), COURIER);
const typed = LINES.map((line) => p(coloured(line))).join("");

async function word(body: string, { styles = "", numbering = "", core = "<none/>" } = {}): Promise<Converted> {
  const docx = await zipOf([
    ["word/document.xml", `\ufeff${xml("document", `\r\n<w:body>${body}</w:body>`)}`],
    ["word/styles.xml", xml("styles", styles)],
    ["word/numbering.xml", xml("numbering", numbering)],
    ["docProps/core.xml", core],
  ]);
  return (await convert({ "a.docx": docx })).get("a.md")!;
}

async function google(body: string, sheet = ""): Promise<string> {
  const html = `\ufeff<style>.c1{font-family:"Roboto Mono"}${sheet}</style><body class="doc-content">${body.replaceAll("</p>", "</p>\r\n")}`;
  return (await convert({ "a.html": html })).get("a.md")!.text;
}

test("code in a Word file is one block, however it was set", async () => {
  const styles =
    style("Code Block") +
    style("Base", `<w:rPr>${COURIER}</w:rPr>`) +
    style("Shell", '<w:basedOn w:val="Base"/><w:rPr><w:rFonts w:cs="Arial"/></w:rPr>');
  const shapes = {
    font: typed + p(""),
    "no-break spaces": LINES.map((line) => p(coloured(line.replaceAll(" ", "\u00a0")))).join(""),
    "line breaks": p(LINES.map(coloured).join("<w:r><w:br/></w:r>")),
    "name of a style": LINES.map((line) => styled("Code Block", line)).join(""),
    "font of a style": LINES.map((line) => styled("Shell", line)).join(""),
    "one cell": table(typed),
    indents: LINES.map((line, at) =>
      p(coloured(line.replace(/^ +/, "")), `<w:ind w:left="720" w:firstLine="${at === 1 ? 720 : 0}"/>`),
    ).join(""),
    markers: [`\uec03${LINES[0]}`, ...LINES.slice(1), "\uec02"].map((line) => p(run(line))).join(""),
    "typed fences": BLOCK.split("\n")
      .map((line) => p(run(line)))
      .join(""),
  };
  for (const [name, code] of Object.entries(shapes))
    assert.equal((await word(p(run("Before")) + code + p(run("After")), { styles })).text, `Before\n\n${BLOCK}\n\nAfter\n`, name);
});

test("code stays inline in a sentence and in a table, where lost indentation is said", async () => {
  const { text, warnings } = await word(
    p(run("Call") + run(" pay", COURIER) + run("() ", `${COURIER}<w:i/>`) + run("now")) + table(p(run("id", COURIER)), typed),
  );
  assert.match(text, /^Call `pay\(\)` now\n\n\| `id` \| `if a_b:`<br>/);
  assert.deepEqual(warnings, ["Code in a table of several cells lost its indentation."]);
});

test("a document that is typed in Courier is no code", async () => {
  const prose = ["Why", "We pay twice. That is too often."];
  const expected = `${prose.join("\n\n")}\n`;
  assert.equal((await word(prose.map((line) => p(run(line, COURIER))).join(""))).text, expected);
  assert.equal(await google(prose.map((line) => `<p><span class="c1">${line}</span></p>`).join("")), expected);
  const styles = `<w:docDefaults><w:rPrDefault><w:rPr>${COURIER}</w:rPr></w:rPrDefault></w:docDefaults>${style("Code")}`;
  assert.equal((await word(p(run("Why", COURIER)) + styled("Code", "pay()"), { styles })).text, "Why\n\n```\npay()\n```\n");
});

test("Google's markers end a block before the words that follow them", async () => {
  const code = '<span>&#60419;</span><span class="c1">a</span></p><p><span></span></p><p><span class="c1">&nbsp; b</span></p>';
  const block = "```\na\n\n  b\n```";
  assert.equal(await google(`<p>${code}<p>&#60418;${code}<h2>&#60418;Next</h2>`), `${block}\n\n${block}\n\n## Next\n`);
  assert.equal(await google(`<p>${code}<p>Never closed</p>`), `${block}\n\nNever closed\n`);
  assert.equal(await google("<p>&#60419;a&#60418;</p><p>b</p>"), "```\na\n```\n\nb\n");
});

test("the anchors, links, pictures and notes in code are kept beside it", async () => {
  const code =
    '<p class="c1"><a id="x"></a>a<sup><a href="#ftnt1" id="ftnt_ref1">[1]</a></sup><img src="i.png"></p><p class="c1"><a href="#x">b</a></p>';
  const text = await google(`${code}<div><p><a href="#ftnt_ref1" id="ftnt1">[1]</a>Note</p></div>`);
  assert.equal(text, '<a name="x"></a>\n\n```\na\nb\n```\n\n[^1] ![](i.png) [b](#x)\n\n[^1]: Note\n');
});

test("numbered headings keep their numbers", async () => {
  const level = (at: number, format: string, pattern: string): string =>
    `<w:lvl w:ilvl="${at}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${pattern}"/></w:lvl>`;
  const numbering = `<w:abstractNum w:abstractNumId="7">${level(0, "decimal", "%1.")}${level(1, "upperLetter", "%1.%2")}</w:abstractNum>
    <w:num w:numId="1"><w:abstractNumId w:val="7"/></w:num>`;
  const styles =
    style("Title") +
    style("Heading1", '<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>') +
    style("Heading2", '<w:basedOn w:val="Heading1"/><w:pPr><w:numPr><w:ilvl w:val="1"/></w:numPr></w:pPr>');
  const body = styled("Title", "Pay") + styled("Heading1", "Why") + styled("Heading1", "How") + styled("Heading2", "Keys");
  const expected = "# Pay\n\n## 1. Why\n\n## 2. How\n\n### 2.A Keys\n";
  assert.equal((await word(body, { styles, numbering })).text, expected);

  const item = (at: number, start: number, words: string): string =>
    `<ol class="lst-kix_a-${at}" start="${start}"><li><h${at + 1} style="display:inline">${words}</h${at + 1}></li></ol>`;
  const sheet = '.lst-kix_a-1>li:before{content:"" counter(lst-ctn-kix_a-0,decimal) "." counter(lst-ctn-kix_a-1,upper-latin) " "}';
  assert.equal(await google(`<p class="title">Pay</p>${item(0, 1, "Why")}${item(0, 2, "How")}${item(1, 1, "Keys")}`, sheet), expected);
});

test("a Word file's author and date are read, unless a program made them up", async () => {
  const read = async (core: string): Promise<unknown> => (await word(p(run("A")), { core })).properties;
  const core = (name: string, date: string): string =>
    `\ufeff<c xmlns:dc="dc" xmlns:dcterms="terms">\r\n<dc:creator>${name}</dc:creator><dcterms:created>${date}</dcterms:created></c>`;
  assert.deepEqual(await read(core("Lee,\u00a0Ann; Bo", "2019-10-08T09:00:00Z")), { authors: ["Lee, Ann", "Bo"], date: "2019-10-08" });
  for (const madeUp of [core("python-docx", "2013-12-23T23:15:00Z"), core("Microsoft Office User", "1601-01-01T00:00:00Z"), "damaged"])
    assert.deepEqual(await read(madeUp), { authors: [], date: null });
});
