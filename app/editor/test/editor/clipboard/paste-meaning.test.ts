import assert from "node:assert/strict";
import { test } from "node:test";

import { htmlToMarkdown } from "../../../src/editor/clipboard/from-html.ts";
import { isFormatted, neutraliseStyles } from "../../../src/editor/clipboard/paste.ts";

const span = (style: string, text: string): string => `<span style='${style}'>${text}</span>`;
const wordItem = (marker: string, text: string): string =>
  `<p style='mso-list:l0 level1 lfo1'>${span("mso-list:Ignore", `${marker}&nbsp; `)}${text}</p>`;

/** What Google Docs, Word and Excel put on the clipboard, and its Markdown. */
const CASES: [html: string, markdown: string][] = [
  [`10${span("vertical-align:baseline", span("font-size:0.6em;vertical-align:super", "6"))}`, "10<sup>6</sup>"],
  [`H${span("VERTICAL-ALIGN: Sub", "2")}O <sup style="vertical-align:super">a</sup>`, "H<sub>2</sub>O <sup>a</sup>"],
  [`2${span("position:relative;top:-3.0pt;mso-text-raise:3.0pt", "8")}`, "2<sup>8</sup>"],
  ["<code>10<sup>-6</sup> a<sub>max</sub></code>", "`10⁻⁶ a_(max)`"],
  [`Ship ${span("display:none;\nmso-hide:all", "never ")}${span("mso-hide:all", "not ")}it`, "Ship it"],
  [`a<span hidden>b</span>${span("visibility:hidden", `c${span("visibility:visible", "d")}`)}`, "ad"],
  [
    "<style><!-- span.Secret {display:none} .up{vertical-align:super} --></style>a<span class=Secret>b</span><span class=up>c</span>",
    "a<sup>c</sup>",
  ],
  [
    "<style>p.on{display:block} p{display:none} @media print{.on{display:none}} @media (min-width:1px){.wide{display:block}}</style>" +
      "<p class=on>a</p><p>b</p><p class=wide>c</p><p style='display:block'>d</p>",
    "a\n\nc\n\nd",
  ],
  ['<span class=msoDel><del cite="mailto:Bo">30</del></span><span class=msoIns><ins cite="mailto:Bo">60</ins></span> s', "60 s"],
  [
    "<p><a style='mso-comment-reference:B_1'>Soon</a><span class=MsoCommentReference><a class=msocomanchor href='#_msocom_1'>[B1]</a></span>.</p>" +
      "<div style='mso-element:comment-list'><hr class=msocomoff><p class=MsoCommentText>Never</p></div>",
    "Soon.",
  ],
  [`${span("font-family:\nSymbol", span("mso-char-type:symbol", "£ 5 m"))}s <font face="Symbol, serif">\uf061</font>`, "≤ 5 μs α"],
  ["<p style='text-decoration:line-through'>Old <b>plan</b></p><del><p>a</p><p>b</p></del>", "~~Old~~ **~~plan~~**\n\n~~a~~\n\n~~b~~"],
  [
    "<style>.xl65{text-decoration:line-through}</style><table><tr><td class=xl65>a</td><td style='visibility:hidden'>b</td>" +
      `<td>10${span("vertical-align:super", "3")}</td></tr><tr style='display:none'><td>c</td><td>d</td><td>e</td></tr></table>`,
    "| ~~a~~ |  | 10<sup>3</sup> |\n| --- | --- | --- |",
  ],
  ['<ol><li value="4">a</li><li>b</li></ol>', "4. a\n5. b"],
  [wordItem("2.1.", "a") + wordItem("b)", "c"), "- 2.1. a\n- b) c"],
];

test("pasted text means what its source showed", () => {
  const pasted = CASES.map(([html]) => (isFormatted(neutraliseStyles(html), "x") ? htmlToMarkdown(neutraliseStyles(html)) : "plain text"));
  assert.deepEqual(
    pasted,
    CASES.map(([, markdown]) => markdown),
  );
});

test("no rule takes away text that was shown", () => {
  const sheets = [
    '<style media="print">p{display:none}</style>',
    '<style media="screen and (max-width: 30em)">p{display:none}</style>',
    "<noscript><style>p{display:none}</style></noscript>",
    "<style>:is(.a, p, .b) .hint{display:none}</style>",
    "<style>#text{display:none} .open{display:block !important}</style>",
    "<style>.open{display:none;visibility:visible !important} #text{display:block}</style>",
    `<style>p{display:none}${"i{display:inline}".repeat(2_000)}.open{display:block}</style>`,
  ];
  const dropping = sheets.filter((sheet) => htmlToMarkdown(neutraliseStyles(`<body>${sheet}<p id=text class=open>a</p>`)) !== "a");
  assert.deepEqual(
    dropping.map((sheet) => sheet.slice(0, 60)),
    [],
  );
});

test("styles that mean nothing leave a paste plain", () => {
  const code = `<style>.unused{display:none}</style><div>${span("color:red;vertical-align:baseline", "display:none")}</div>`;
  assert.equal(isFormatted(neutraliseStyles(code), "display:none"), false);
});
