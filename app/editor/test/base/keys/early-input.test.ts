// When the input that was kept for a new design reaches its editor.
import assert from "node:assert/strict";
import { test } from "node:test";

import { beforeOtherInput, type EarlyInput, keepEarlyInput, takeEarlyInput } from "../../../src/base/keys/early-input.ts";
import { page } from "../../support/fake-browser.ts";

/** Returns false if the event was held back. */
function send(type: string, fields: object = {}): boolean {
  return page.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), fields));
}

function openEditor(): EarlyInput[] {
  const entered: EarlyInput[] = [];
  beforeOtherInput(() => entered.push(...takeEarlyInput()));
  return entered;
}

test("kept keys are entered before a shortcut, an arrow, a click or a composition, and nothing is kept afterwards", () => {
  const others = [
    ["keydown", { key: "a", ctrlKey: true }],
    ["keydown", { key: "ArrowLeft" }],
    ["pointerdown"],
    ["compositionstart"],
  ] as const;
  for (const [type, fields] of others) {
    keepEarlyInput();
    send("keydown", { key: "a" });
    const entered = openEditor();
    send("keydown", { key: "Shift" });
    send("keydown", { key: "B" });
    send("keydown", { key: "v", ctrlKey: true });
    assert.equal(entered.length, 0);
    assert.ok(send(type, fields));
    assert.deepEqual(entered, [{ key: "a" }, { key: "B" }]);
    send("compositionend", { data: "é" });
    assert.ok(send("keydown", { key: "c" }));
    assert.deepEqual(takeEarlyInput(), []);
  }
});

test("after a click, the editor gets the kept input as soon as it opens", () => {
  keepEarlyInput();
  send("compositionstart");
  send("compositionend", { data: "é" });
  send("pointerdown");
  assert.deepEqual(openEditor(), [{ text: "é" }]);
});
