import assert from "node:assert/strict";
import { test } from "node:test";

import { markerOvertype } from "../../../../src/editor/typing/lists/overtype.ts";
import { hasMarkup } from "../../../../src/editor/typing/markers/conversions/conversions.ts";
import { takeBack } from "../../../../src/editor/typing/markers/conversions/take-back.ts";
import { isLive } from "../../../../src/editor/basics/is-live.ts";
import { Typist } from "../../../support/typist.ts";

const open = (marked = "^"): Typist => new Typist(marked, [isLive.of(true), markerOvertype]);

/** Each row is a text, what is done to it, and the source afterwards. */
function check(rows: readonly (readonly [string, (typist: Typist) => Typist, string])[]): void {
  assert.deepEqual(
    rows.map(([before, act]) => `${before} → ${act(open(before)).marked}`),
    rows.map(([before, , after]) => `${before} → ${after}`),
  );
}

test("signs in prose are shown as typed, and only those that Markdown would take are escaped", () => {
  const rows = [
    ["60*60*24", "60*60\\*24"],
    ["COUNT(*) or COUNT(*)", "COUNT(*) or COUNT(\\*)"],
    ["/a/*/b/*", "/a/*/b/\\*"],
    ["C:\\tmp\\.cache", "C:\\tmp\\\\.cache"],
    ["\\\\nas", "\\\\\\nas"],
    ["__init__.py", "__init\\_\\_.py"],
    ["a[i](x)", "a\\[i](x)"],
    ["a[i*2] = b*3", "a[i*2] = b\\*3"],
    [">5 ms", "\\>5 ms"],
    ["[^a-z]: no letter", "\\[^a-z]: no letter"],
    ["a <!b> c", "a \\<!b> c"],
    ["a <b> tag", "a \\<b> tag"],
    ["<ab:c>", "\\<ab:c>"],
    ["std::thread::spawn", "std::thread\\::spawn"],
    ["&amp; and &c;", "\\&amp; and &c;"],
    ["~/a and ~/b~", "~/a and ~/b\\~"],
    ["https://a.example/__x__/y", "https://a.example/__x\\_\\_/y"],
    ...[
      "[^a-z]",
      "grid[0][1]",
      "[see www.a.example]",
      "vec![1]",
      "2 * 3 * 4",
      "a_b_c",
      "-5 °C",
      "#1",
      "1.5 s",
      "_private_var",
      "$HOME/$USER",
      "$5 or $6",
    ].map((text) => [text, text]),
  ] as const;
  const typed = rows.map(([text]) => open().type(text));
  assert.deepEqual(
    typed.map(({ shown, state }) => [shown, state.doc.toString()]),
    rows,
  );
});

test("a sign and its backslash are one character", () => {
  check([
    ["a*b\\*^c", (it) => it.erase(false), "a*b^c"],
    ["a*b^\\*c", (it) => it.erase(true), "a*b^c"],
    ["a*b\\*^c", (it) => it.arrow(false), "a*b^\\*c"],
    ["a*b^\\*c", (it) => it.arrow(true), "a*b\\*^c"],
    ["a*^b\\*c", (it) => it.erase(false), "a^b*c"],
    ["a*b\\«*c»", (it) => it.type("x"), "a*bx^"],
    ["«a*b\\*c»", (it) => it.toggle("InlineCode"), "`«a*b*c»`"],
    ["`«a*b*c»`", (it) => it.toggle("InlineCode"), "«a*b\\*c»"],
  ]);
});

test("an edit beside a sign does not turn it into syntax", () => {
  check([
    ["-x^ a", (it) => it.erase(false), "\\-^ a"],
    ["^ ms", (it) => it.type(">5"), "\\>5^ ms"],
    ["a* ^b*", (it) => it.erase(false), "a*^b\\*"],
    ["<1^>", (it) => it.erase(false).type("b"), "\\<b^>"],
    ["**a^b**", (it) => it.type("*"), "**a*^b**"],
    ["**a^**", (it) => it.type("*"), "**a\\*^**"],
    ["*60^*", (it) => it.type("*60"), "*60\\*60^*"],
    ["^ ``a`b*c*`d``", (it) => it.replace("` ``", "input.paste.text"), "\\` \\`\\`^ ``a`b*c*`d``"],
    ["`a^b`", (it) => it.type("`"), "``a`^b``"],
    ["`a^`", (it) => it.type("`").erase(false), "`` a`^ ``"],
    ["a ^", (it) => it.replace("2*3*4 <b>", "input.paste.text"), "a 2*3\\*4 \\<b>^"],
    ["> ^", (it) => it.replace("a  \n> > b", "input.paste.text"), "> a  \n> \\> b^"],
    ["**«a»** b", (it) => it.replace("*x*", "input.replace"), "**\\*x\\*^** b"],
  ]);
});

test("Markdown between backticks or dollars loses the escapes that it got on the way", () => {
  const texts = [
    "`a*b*c <b> \\.`",
    "`a *b* c`",
    "$a\\,b_1*c*d$",
    "[a](https://b.example/*c*)",
    "<https://a.example>",
    "a <!-- *b* -->",
    "`` a`b ``",
  ];
  for (const text of texts) assert.equal(open().type(text).marked, `${text}^`);
});

test("an address that needs an escape becomes a link when it ends", () => {
  const link = "[https://a.example/__x\\_\\_.py](https://a.example/__x__.py)";
  check([
    ["^", (it) => it.type("(https://a.example/__x__.py). b"), `(${link}). b^`],
    ["^", (it) => it.replace("https://a.example/__x__.py", "input.paste.text"), `${link}^`],
    ["^", (it) => it.type("https://a.example/*x*?$top b"), "[https://a.example/*x\\*?\\$top](https://a.example/*x*?$top) b^"],
    ["^", (it) => it.type("https://a.example/x_y b"), "https://a.example/x_y b^"],
  ]);
});

test("source that shows at the caret is edited as it stands", () => {
  check([
    ["$a^$", (it) => it.type(" * b\\, * c"), "$a * b\\, * c^$"],
    ["$«x»$", (it) => it.erase(false).type("y"), "$y^$"],
    ["[a](u^)", (it) => it.type(' "t"'), '[a](u "t"^)'],
  ]);
});

test("Backspace or Undo straight after a conversion gives the signs back", () => {
  const conversions = ["1986. ", "# ", "- ", "> ", "**a**", "*a*", "_a_", "~~a~~", "`a*b*c`", "[a](u)", "$a$", "---"];
  for (const text of conversions) {
    const typist = open().type(text);
    assert.equal(typist.marked, `${text}^`);
    assert.equal(typist.erase(false).type(" x").shown, `${text} x`);
    assert.equal(typist.run(takeBack), false);
  }
  check([
    ["- a^", (it) => it.type("\n1986. ").erase(false), "- a\n- 1986\\. ^"],
    ["## ^", (it) => it.type("# ").erase(false).type("of users"), "## # of users^"],
    ["^", (it) => it.type("**a** ").erase(false), "**a**^"],
    [
      "x\n\n^",
      (it) =>
        it
          .type("# ")
          .dispatch({ changes: { from: 0, insert: "other " } })
          .erase(false),
      "other x\n\n\\# ^",
    ],
  ]);
});

test("Source stays literal", () => {
  assert.equal(new Typist("^", []).type("60*60*24 <b>").marked, "60*60*24 <b>^");
});

test("pasted text is Markdown by the same rules", () => {
  assert.deepEqual(["a **b**", "a `b`", "[a](u)", "60*60*24", "a[i](x)", "__init__"].map(hasMarkup), [
    true,
    true,
    true,
    false,
    false,
    false,
  ]);
});
