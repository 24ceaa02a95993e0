// Quick presses of a proposal's keys.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { PressQueue } from "../../../src/features/shortcuts/press-queue.ts";

interface Page {
  acted: string;
  hasButton: boolean;
  isTyping: boolean;
  press(keys: string): void;
  wait(ms: number): void;
}

function openPage(t: TestContext): Page {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const page: Page = {
    acted: "",
    hasButton: true,
    isTyping: false,
    press: (keys) => {
      for (const key of keys) queue.press(key);
    },
    wait: (ms) => {
      for (let passed = 0; passed < ms; passed += 10) t.mock.timers.tick(10);
    },
  };
  const act = (key: string): boolean => {
    if (page.hasButton) page.acted += key;
    return page.hasButton;
  };
  const queue = new PressQueue({ act, isTyping: () => page.isTyping, opensField: (key) => key === "r" });
  return page;
}

test("the first press acts at once, and the others follow in order once their buttons are there", (t) => {
  const page = openPage(t);
  page.press("eve");
  assert.equal(page.acted, "e");
  page.hasButton = false;
  page.wait(500);
  page.hasButton = true;
  page.wait(100);
  assert.equal(page.acted, "eve");
});

test("a press that finds no button is not kept for later", (t) => {
  const page = openPage(t);
  page.hasButton = false;
  page.press("e");
  page.hasButton = true;
  page.wait(5_000);
  assert.equal(page.acted, "");
});

test("letters typed while a field opens press no buttons", (t) => {
  const page = openPage(t);
  page.press("rev");
  page.wait(100);
  page.isTyping = true;
  page.wait(5_000);
  assert.equal(page.acted, "r");
});
