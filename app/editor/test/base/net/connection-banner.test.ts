// The banner that appears when live updates stop.
import assert from "node:assert/strict";
import { test } from "node:test";

import { connectionBlocked, connectionRestored, connectionLost } from "../../../src/base/net/connection-banner.ts";

/** Elements added to the page. */
const line = { textContent: "", setAttribute: () => undefined };
Object.assign(globalThis, {
  CSSStyleSheet: class {
    replaceSync(): void {}
  },
  document: { adoptedStyleSheets: [], createElement: () => line, body: { appendChild: () => line } },
});

test("the banner ignores a restart but shows during a longer outage", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  connectionLost();
  t.mock.timers.tick(5_000);
  connectionRestored();
  t.mock.timers.tick(60_000);
  assert.equal(line.textContent, "");
  // Every failed attempt reports the loss again.
  for (let attempts = 0; attempts < 3; attempts++) {
    connectionLost();
    t.mock.timers.tick(3_000);
  }
  assert.match(line.textContent, /^No connection/);
  connectionRestored();
  assert.equal(line.textContent, "");
});

test("a known cause stays until the connection is back", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  connectionLost();
  connectionBlocked();
  connectionLost();
  t.mock.timers.tick(60_000);
  assert.match(line.textContent, /a proxy blocks WebSockets/);
  connectionRestored();
  connectionBlocked();
  assert.equal(line.textContent, "");
});
