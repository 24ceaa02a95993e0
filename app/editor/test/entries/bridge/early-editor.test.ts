// The editor that opens before the wasm app.
import assert from "node:assert/strict";
import { test } from "node:test";

import type { EditorHandle } from "../../../src/base/contract/contract.ts";
import { EarlyText } from "../../../src/entries/bridge/early-text.ts";

/** Returns a page with an editor placeholder, and records what is mounted there. */
function page() {
  const place = { dataset: { options: "{}" } } as unknown as HTMLElement;
  const document = { querySelector: () => place } as unknown as ParentNode;
  const mounted: { say: (json: string) => void; destroyed: boolean } = { say: () => undefined, destroyed: false };
  const handle = { destroy: () => (mounted.destroyed = true) } as unknown as EditorHandle;
  const early = EarlyText.editorIn(document, (_element, _options, onEvent) => {
    mounted.say = onEvent;
    return handle;
  })!;
  return { place, mounted, handle, early };
}

test("the adopter receives buffered and then live events, in order and only after it has the handle", async () => {
  const { place, mounted, handle, early } = page();
  mounted.say("1");
  mounted.say("2");
  const heard: string[] = [];
  assert.equal(early.adopt(place, "{}", (json) => heard.push(json)), handle);
  assert.deepEqual(heard, []);
  await Promise.resolve();
  mounted.say("3");
  assert.deepEqual(heard, ["1", "2", "3"]);
  assert.equal(mounted.destroyed, false);
});

test("a different element or options destroys the early editor", () => {
  for (const [element, options] of [[null, "{}"], [undefined, '{"mode":"reading"}']] as const) {
    const { place, mounted, early } = page();
    assert.equal(early.adopt(element === null ? ({} as HTMLElement) : place, options, () => undefined), null);
    assert.equal(mounted.destroyed, true);
  }
});

test("it counts as open when its text arrives or on timeout", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const [quick, slow] = [page(), page()];
  let opened = 0;
  for (const { early } of [quick, slow]) void early.opened.then(() => (opened += 1));
  for (const { mounted } of [quick, slow]) mounted.say('{"status":{"status":"connecting"}}');
  await Promise.resolve();
  assert.equal(opened, 0);
  quick.mounted.say('{"status":{"status":"saved"}}');
  await Promise.resolve();
  assert.equal(opened, 1);
  t.mock.timers.tick(1_500);
  await Promise.resolve();
  assert.equal(opened, 2);
});

test("a page without a placeholder has no early editor", () => {
  const document = { querySelector: () => null } as unknown as ParentNode;
  assert.equal(EarlyText.editorIn(document, () => assert.fail("mounted")), null);
});
