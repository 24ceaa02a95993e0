import assert from "node:assert/strict";
import { test } from "node:test";
import type { StateCommand } from "@codemirror/state";

import { markerOvertype } from "../../../../src/editor/typing/lists/overtype.ts";
import { breakLine, continueMarkup } from "../../../../src/markdown/formatting/commands.ts";
import { markdown } from "../../../../src/markdown/syntax/language.ts";
import { blockEdges } from "../../../../src/editor/typing/markers/edges/block-edges.ts";
import { breakFormulaLine, openFence } from "../../../../src/editor/typing/markers/edges/typed-fence.ts";
import { paragraphEditing } from "../../../../src/editor/typing/paragraphs/editing.ts";
import { startParagraph } from "../../../../src/editor/typing/paragraphs/enter.ts";
import { roomForComposing } from "../../../../src/editor/typing/paragraphs/gaps.ts";
import { joinLines, leaveItem } from "../../../../src/editor/typing/paragraphs/join.ts";
import { breakLineVisibly } from "../../../../src/editor/typing/paragraphs/line-break.ts";
import { isLive } from "../../../../src/editor/basics/is-live.ts";
import { random } from "../../../support/random.ts";
import { Typist } from "../../../support/typist.ts";

const open = (marked: string): Typist => new Typist(marked, [isLive.of(true), markerOvertype], [blockEdges, paragraphEditing]);

/** In `keys`, `⏎` is Enter, `↵` Shift Enter, `⌫` Backspace, `⌦` Delete, and `←` and `→` are arrows. */
function press(typist: Typist, keys: string): Typist {
  const runFirst = (...commands: StateCommand[]): boolean => commands.some((command) => typist.run(command));
  const actions: Record<string, () => unknown> = {
    "⏎": () => runFirst(openFence, breakFormulaLine, startParagraph, continueMarkup, breakLine) || typist.replace("\n", "input"),
    "↵": () => runFirst(breakLineVisibly, breakLine),
    "⌫": () => runFirst(joinLines(-1), leaveItem) || typist.erase(false),
    "⌦": () => runFirst(joinLines(1)) || typist.erase(true),
    "←": () => typist.arrow(false),
    "→": () => typist.arrow(true),
  };
  for (const key of keys) {
    if (key in actions) actions[key]!();
    else typist.type(key);
  }
  return typist;
}

function check(rows: readonly (readonly [before: string, keys: string, after: string])[]): void {
  const results = rows.map(([before, keys, wanted]) => ({ before, keys, wanted, got: press(open(before), keys).marked }));
  assert.deepEqual(
    results.filter(({ wanted, got }) => got !== wanted).map((row) => JSON.stringify(row)),
    [],
  );
}

test("Enter starts a paragraph, and a second Enter adds no second blank line", () => {
  check([
    ["a^", "⏎b", "a\n\nb^"],
    ["a^", "⏎⏎b", "a\n\nb^"],
    ["a^", "⏎⏎⏎b", "a\n\n\nb^"],
    ["a^\n\nc", "⏎b", "a\n\nb^\n\nc"],
    ["a^b", "⏎", "a\n\n^b"],
    ["a^b", "⏎⏎", "a\n\n^b"],
    ["a«b»c", "⏎", "a\n\n^c"],
    ["a\n\n^c", "⏎←b", "a\n\nb^\n\nc"],
    ["**a^b**", "⏎", "**a**\n\n**^b**"],
    ["**a^**", "⏎b", "**a**\n\nb^"],
    ["[a^b](u)", "⏎", "[a](u)\n\n[^b](u)"],
    ["## A^", "⏎b", "## A\n\nb^"],
    ["## A^\nc", "⏎b", "## A\n\nb^\n\nc"],
    ["## A^B", "⏎", "## A\n\n^B"],
    ["## ^A", "⏎", "\n## ^A"],
    ["A^\n===", "⏎b", "A\n===\n\nb^"],
    ["a^\nc", "⏎", "a\n^\nc"],
    ["a^\nc", "⏎b", "a\n\nb^\n\nc"],
    ["a\n^c", "⏎", "a\n\n^c"],
    ["a | b^", "⏎c", "a | b\n\nc^"],
    ["a | b^", "⏎1986", "a | b\n\n1986^"],
    ["> a^", "⏎b", "> a\n>\n> b^"],
    ["> a^", "⏎> b", "> a\n>\n> b^"],
    ["> a^", "⏎⏎b", "> a\n\nb^"],
    ["- a^", "⏎b⏎⏎c", "- a\n- b\n\nc^"],
    ["1. a\n   b^\n2. d", "⏎c", "1. a\n   b\n2. c^\n3. d"],
    ["- a^\n  b", "⏎", "- a\n- ^b"],
    ["1. a\n2.\n   ^b", "⏎", "1. a\n2.\n3. ^b"],
    ["> a^\nb", "⏎c", "> a\n>\n> c^b"],
    ["- [x] a«b»c", "⏎", "- [x] a\n- [ ] ^c"],
    ["- a\n\n  b^", "⏎c⏎⏎d", "- a\n\n  b\n\n  c\n\nd^"],
    ["Keep it <p99 of last week.^", "⏎b", "Keep it <p99 of last week.\n\nb^"],
    ["a^", "⏎2020 was", "a\n\n2020 was^"],
    ["^", "echo $$⏎b", "echo $$\n\nb^"],
    ["^", "a <b⏎c", "a <b\n\nc^"],
    ["^", "C:\\⏎b", "C:\\\n\nb^"],
    ["^", "42.⏎b", "42\\.\n\nb^"],
    ["^", "<div>⏎a", "\\<div>\n\na^"],
    ["c ^> d", "⏎", "c \n\n^\\> d"],
    ["c ^> d", "⏎⌫", "c ^> d"],
    ["a^", "⏎=== b", "a\n\n=== b^"],
  ]);
});

test("Markdown that is typed by hand stays what it meant", () => {
  const unchanged = [
    "| a | b |\n| - | - |",
    "a | b\n--- | ---",
    "a | b\n:-- | --:",
    "```\na\nb\n```",
    "---\ntitle: a\nby: b\n---",
    "Title\n===",
    "Title\n---",
    "Title\n\n---",
    "$$\na\n= b\n$$",
    "<!--\na\nb\n-->",
    "[a]: https://a.example\n[b]: https://b.example",
    "a[^1]\n\n[^1]: b",
    "> [!NOTE]\n> a",
    "- a\n- b\n\nc",
    "# A\n\nb\n\n- c",
  ];
  check(unchanged.map((text) => ["^", text.replaceAll("\n", "⏎"), `${text}^`] as const));
  check([
    ["a:^", "⏎- b⏎- c", "a:\n\n- b\n- c^"],
    ["a:^", "⏎> b", "a:\n\n> b^"],
    ["a:^", "⏎```⏎b", "a:\n\n```\nb^\n```"],
    ...["It ends.", "Is it safe?", "So:", "No!", "**It ends.**", "“It ends.”", "(It ends.)", "好。"].map(
      (text) => [`${text}^`, "⏎---", `${text}\n\n---^`] as const,
    ),
    ["Costs (draft)^", "⏎---", "Costs (draft)\n---^"],
  ]);
});

test("words in an empty line stay apart from the paragraphs around it", () => {
  check([
    ["a\n^\nc", "b", "a\n\nb^\n\nc"],
    ["a\n^", "b", "a\n\nb^"],
    ["a\n^\nc", "- b", "a\n\n- b^\n\nc"],
    ["a\n^\nc", "12 b", "a\n\n12 b^\n\nc"],
    ["a\n^\nc", "12", "a\n\n12^\n\nc"],
    ["a\n^\nc", "==", "a\n\n==^\n\nc"],
    ["a\n^", "===", "a\n===^"],
    ["a\n^", "---", "a\n---^"],
    ["1. a\n^", "2. b", "1. a\n2. b^"],
    ["- a\n^", "b", "- a\n\nb^"],
    ["- a\n  ^", "b", "- a\n\n  b^"],
    ["> a\n> ^\n> c", "b", "> a\n>\n> b^\n>\n> c"],
    ["# A\n^\n# C", "b", "# A\nb^\n# C"],
    ["```\na\n^\nc\n```", "b", "```\na\nb^\nc\n```"],
    ["a\nb^\nc", "⌫d", "a\nd^\nc"],
    ["a\n12^", "b", "a\n12b^"],
  ]);
  assert.equal(open("a\n^\nd").replace("b\n\nc", "input.paste").marked, "a\n\nb\n\nc^\n\nd");
  assert.equal(open("a\n^").toggle("StrongEmphasis").type("b").marked, "a\n\n**b^**");
  const composer = open("a\n^\nc");
  assert.equal(composer.dispatch({ changes: roomForComposing(composer.state) }).compose("日本").marked, "a\n\n日本^\n\nc");
});

test("Shift Enter breaks the line, and the break survives words typed before it", () => {
  check([
    ["a^", "↵b", "a  \nb^"],
    ["a^", "↵b←←c", "ac^  \nb"],
    ["a^  \nb", "→", "a  \n^b"],
    ["**a^b**", "↵", "**a**  \n**^b**"],
    ["a^\nb", "↵", "a  \n^b"],
    ["- a^", "↵b⏎c", "- a  \n  b\n- c^"],
    ["> a^", "↵b", "> a  \n> b^"],
    ["## A^", "↵b", "## A\n\nb^"],
    ["a^\n\nc", "↵b", "a  \nb^\n\nc"],
  ]);
});

test("Backspace undoes a break in one step, and Delete removes one whole", () => {
  const texts = ["a^", "a^b", "a^ b", "a^\n\nb", "**a^b**", "[a^b](u)", "## A^", "## A^\nb", "> a^", "> a^b", "- a\n\n  b^"];
  check(texts.flatMap((text) => [[text, "⏎⌫", text] as const, [text, "↵⌫", text] as const]));
  check([
    ["- a^", "↵⌫", "- a^"],
    ["a^\n\nb", "⌦", "a^b"],
    ["a^  \nb", "⌦", "a^b"],
    ["# A^\n\nb\nc", "⌦", "# A^b c"],
    ["a\n\n\n^b", "⌫", "a\n\n^b"],
    ["a\n\n^\nb", "⌫", "a\n^\nb"],
    ["a\n\n> ^b", "⌫", "a\n\n^b"],
    ["> a\n\n^", "⌫", "> a^"],
    ["- a\n\n^b", "⌫", "- a^b"],
    ["a^\nb", "⏎⌫", "a^\nb"],
    ["a\n^\nb", "⌫", "a^\n\nb"],
    ["a\n^\nb", "⌦", "a\n\n^b"],
    ["- a\n^\n- b", "⌫", "- a^\n- b"],
    ["- a\n- ^b\n- c", "⌫", "- a\n\n^b\n\n- c"],
    ["- a\n  - ^b", "⌫", "- a\n\n  ^b"],
    ["- a^b", "⏎⌫⌫", "- a^b"],
    ["```\na\n\n^b\n```", "⌫", "```\na\n^b\n```"],
  ]);
});

test("Source adds no blank line", () => {
  assert.equal(new Typist("a\n^\nc", [], paragraphEditing).type("b").marked, "a\nb^\nc");
});

test("whatever is typed without Markdown, no two lines on the screen are one line in Read", () => {
  for (let seed = 1; seed <= 50; seed++) {
    const next = random(seed);
    const typist = open("## A\n\na **bb** c^\n\n- d\n\n> e\n\nf");
    let keys = "";
    for (let step = 0; step < 25; step++) {
      keys += ["x", "x", "⏎", "⏎", "↵", "←", "←", "←", "→", "→"][next(10)];
      const text = press(typist, keys.at(-1)!).state.doc.toString();
      markdown.parse(text).iterate({
        enter: ({ name, from, to }) =>
          assert.ok(name !== "Paragraph" || !/(?<! {2})\n/.test(text.slice(from, to)), `${keys}: ${JSON.stringify(typist.marked)}`),
      });
    }
  }
});
