import assert from "node:assert/strict";
import { test } from "node:test";

import { withActor } from "../../../src/base/net/acting.ts";

test("a request names the page's person, and stored text goes out as whoever wrote it", () => {
  const localStorage = { getItem: (): string => JSON.stringify({ account: "nora", name: "Nora" }) };
  Object.defineProperty(globalThis, "localStorage", { value: localStorage, configurable: true });
  for (const [page, writer, address] of [
    [undefined, undefined, "/sync?acks=1"],
    [undefined, "nora", "/sync?acks=1"],
    [undefined, "jonas", "/sync?acks=1&as=jonas"],
    ["jonas", undefined, "/sync?acks=1&as=jonas"],
    ["jonas", "nora", "/sync?acks=1"],
    ["jonas", "mira", "/sync?acks=1&as=mira"],
  ] as const) {
    Object.defineProperty(globalThis, "document", { value: { documentElement: { dataset: { as: page } } }, configurable: true });
    assert.equal(withActor("/sync?acks=1", writer), address, `${writer} on the page of ${page}`);
  }
});
