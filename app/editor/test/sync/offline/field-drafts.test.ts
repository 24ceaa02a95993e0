import "../../support/fake-browser.ts";
import assert from "node:assert/strict";
import { test } from "node:test";

import { FieldDrafts } from "../../../src/sync/offline/field-drafts.ts";

test("a replaced draft stays where it was, so a restricted design's words never reach the device", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const device = new Map<string, string>();
  const storage = {
    getItem: (key: string): string | null => device.get(key) ?? null,
    setItem: (key: string, text: string): unknown => device.set(key, text),
    removeItem: (key: string): unknown => device.delete(key),
  };
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  const drafts = new FieldDrafts();
  drafts.setUser({ account: "ada", name: "Ada", teams: ["payments"] });
  for (const field of ["open", "restricted"]) {
    drafts.save({ team: "payments", field, text: "Sent." }, field === "restricted");
    drafts.replace({ team: "payments", field, text: "Refused." });
    assert.equal(await drafts.load("payments", field), "Refused.");
  }
  const stored = [...device].filter(([key]) => key.startsWith("draft "));
  assert.deepEqual(stored, [["draft ada payments open", "Refused."]]);
});

test("an answer's ticks are a draft, but no text that signing out would lose", () => {
  const stored = { "draft ada payments answer 1": "Yes.", "draft ada payments ticks 2 1": "{}" };
  Object.defineProperty(globalThis, "localStorage", { value: stored, configurable: true });
  const drafts = new FieldDrafts();
  assert.equal(drafts.localOnly("ada").length, 2);
  assert.deepEqual(drafts.localTexts("ada"), [{ team: "payments", field: "answer 1", text: "Yes." }]);
});
