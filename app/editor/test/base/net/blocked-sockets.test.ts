// Telling a proxy that drops WebSockets from an outage.
import assert from "node:assert/strict";
import { test } from "node:test";

import { areSocketsBlocked, socketOpened } from "../../../src/base/net/blocked-sockets.ts";

/** The next answers of `/readyz`. After the last one, the network fails. */
let answers: string[] = [];

Object.defineProperty(globalThis, "navigator", { value: { onLine: true } });
Object.assign(globalThis, {
  location: { origin: "http://127.0.0.1" },
  document: { documentElement: { hasAttribute: (): boolean => false } },
  fetch: (): Promise<Response> => (answers.length > 0 ? Promise.resolve(new Response(answers.shift())) : Promise.reject(new TypeError())),
  WebSocket: class {
    set onclose(listener: () => void) {
      queueMicrotask(listener);
    }
  },
});

test("a proxy is blamed only if the server is ready and no socket has opened", async () => {
  for (const outage of [[], ["Bad Gateway"], ["the database does not answer"], ["ready"], ["ready", "stopping"]]) {
    answers = [...outage];
    assert.equal(await areSocketsBlocked(), false, outage.join());
  }
  answers = ["ready", "ready"];
  assert.equal(await areSocketsBlocked(), true);
  assert.equal(await areSocketsBlocked(), true, "without further requests");
  socketOpened();
  assert.equal(await areSocketsBlocked(), false);
});
