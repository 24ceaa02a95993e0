// The page's clock for checking its user's edits.
import assert from "node:assert/strict";
import { test } from "node:test";

import type { Doubt } from "../../../src/sync/moves/doubts.ts";
import { MoveLink } from "../../../src/sync/moves/link.ts";
import { relay, Replica, settle } from "../../support/replica.ts";

Object.assign(globalThis, { addEventListener: () => undefined, removeEventListener: () => undefined });

test("a fault that outlasts the last update is told once, and the checks end", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const connect = relay("one\ntwo words\nthree\n");
  const [ann, bo, cy] = [2, 3, 4].map((client) => new Replica(client, connect)) as [Replica, Replica, Replica];
  await settle(ann, bo, cy);
  const doubts: Doubt[] = [];
  const link = new MoveLink(cy.moves, {
    key: "cy",
    send: () => undefined,
    isSaved: () => true,
    mayWrite: () => true,
    onDoubt: (doubt) => doubts.push(doubt),
  });
  cy.type("all ");
  await ann.drag(4, 14, 0).send();
  await bo.drag(4, 14, 20).send();
  cy.receive();
  link.receive();
  cy.delete(cy.text.lastIndexOf(" words"), cy.text.length - 1);

  for (let second = 0; second < 35; second++) context.mock.timers.tick(1_000);
  assert.deepEqual([doubts.map(({ did, own }) => [did, own]), cy.moves.doubts.isDue], [[["deleted", " words"]], false]);
});
