// Text from an input method, which on Android is all text, ends as typing it key by key would.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Typist } from "../../../support/typist.ts";

const PLACES = [
  "^",
  "So ^",
  "So ^ it is",
  "**bold^** text",
  "So **bo«ld** te»xt",
  "So «te **bo»ld** text",
  "So «**bold**» text",
  "So **«bold»** text",
  "So «plain» text",
  "A [li«nk](https://example.org) te»xt",
  "60«\\*6»0*24",
  "`co^de`",
  "# ^",
  "- ^",
];
const TEXTS = ["word", "漢字", "60*60*24", "**bold**", "**a**b", "`a*b`", "__init__.py", "C:\\tmp\\.cache", "a[i](x)", ">5", "# ", "👍🏽"];

test("composing gives what typing gives, and so does the next key", () => {
  for (const place of PLACES) {
    for (const text of TEXTS) {
      const [composer, typist] = [new Typist(place).compose(text), new Typist(place).type(text)];
      assert.equal(composer.marked, typist.marked, `${text} at ${place}`);
      assert.equal(composer.type("x").marked, typist.type("x").marked, `x after ${text} at ${place}`);
    }
  }
});

test("Backspace takes back the Markdown that a composition ended with", () => {
  assert.equal(new Typist("So ^").compose("**bold**").erase(false).shown, "So **bold**");
});

test("a composition that is ended by a tap elsewhere keeps its signs, and the caret stays there", () => {
  const typist = new Typist("So ^ it is");
  typist.compose("60*60*24", () => typist.dispatch({ selection: { anchor: typist.state.doc.length } }));
  assert.equal(typist.shown, "So 60*60*24 it is");
  assert.match(typist.marked, /is\^$/);
});

test("a colleague's edit during a composition does not cost it its signs", () => {
  const typist = new Typist("So ^ it is");
  typist.compose("60*60*24", () =>
    typist.dispatch({
      changes: [
        { from: 0, insert: "Well. " },
        { from: 12, to: 14 },
      ],
    }),
  );
  assert.equal(typist.shown, "Well. So 60*60*24  is");
});
