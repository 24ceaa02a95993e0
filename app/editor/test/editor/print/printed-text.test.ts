import assert from "node:assert/strict";
import { test } from "node:test";

import { showChangeAsSource } from "../../../src/editor/print/printed-text.ts";
import "../../support/dom-parser.ts";

const OLD = "One.\n\n| a |\n|---|\n\nThree.\n";
const HTML = '<p data-b="0-5">1</p><div><table data-b="6-18"><tr><td>2</td></tr></table></div><p data-b="19-26">3</p>';

/** Returns the text of each printed block. */
function printed(text: string, old = OLD, html = HTML): (string | null)[] {
  const page = new DOMParser().parseFromString(`<body>${html}</body>`, "text/html");
  Object.assign(globalThis, { document: page });
  showChangeAsSource(page.body, old, text, "");
  return Array.from(page.body.children, (block) => block.textContent);
}

test("without the server, the changed blocks are printed as source and the others as in Read", () => {
  assert.deepEqual(printed(OLD.replace("a", "a | b")), ["1", "| a | b |\n|---|", "3"]);
  assert.deepEqual(printed(`Zero. ${OLD}`), ["Zero. One.", "2", "3"]);
  assert.deepEqual(printed(`${OLD}\nFour.`), ["1", "2", "Three.\n\nFour."]);
  assert.deepEqual(printed(OLD.replace("One", "1st").replace("Three", "3rd")), ["1st.\n\n| a |\n|---|\n\n3rd."]);
  assert.deepEqual(printed(OLD, "", ""), [OLD.trim()]);
});
