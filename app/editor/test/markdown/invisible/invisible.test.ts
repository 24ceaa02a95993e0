import assert from "node:assert/strict";
import { test } from "node:test";

import { spellOut } from "../../../src/markdown/invisible/find.ts";
import cases from "../../invisible.json" with { type: "json" };

// `crates/render/tests/render/invisible.rs` uses the same cases.
test("the editor finds the same hidden characters as the renderer", () => {
  for (const text of cases.ordinary) assert.equal(spellOut(text), text);
  for (const [text, spelled] of cases.hidden) assert.equal(spellOut(text!), spelled);
});
