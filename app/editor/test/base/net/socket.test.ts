// Detecting half-open connections.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { ReconnectingSocket } from "../../../src/base/net/socket.ts";
import { FakeSocket } from "../../support/fake-browser.ts";

const FRAME = Uint8Array.of(0);

/** Whether the connection is dropped 4 s after a frame that expects a reply, with `meanwhile` run halfway. */
function isLost(t: TestContext, meanwhile: (line: FakeSocket, socket: ReconnectingSocket) => void): boolean {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let lost = false;
  const nothing = () => undefined;
  const socket = new ReconnectingSocket({ url: () => "ws://quorum.example/", onOpen: nothing, onMessage: nothing, onEnded: nothing, onLost: () => (lost = true) });
  FakeSocket.last.open();
  socket.sendExpectingReply(FRAME);
  t.mock.timers.tick(2_000);
  meanwhile(FakeSocket.last, socket);
  t.mock.timers.tick(2_000);
  socket.close();
  return lost;
}

test("a connection that is silent for 4 s is replaced, even if more is sent", (t) => {
  assert.equal(isLost(t, (_, socket) => socket.sendExpectingReply(FRAME)), true);
});

test("any message keeps the connection", (t) => {
  assert.equal(isLost(t, (line) => line.say(FRAME)), false);
});

test("a connection that is still uploading is not dropped", (t) => {
  assert.equal(isLost(t, (line) => (line.bufferedAmount = 1_000_000)), false);
});
