// The page's clock for checking its user's edits.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";

import type { Doubt } from "../../../src/sync/moves/doubts.ts";
import { MoveLink } from "../../../src/sync/moves/link.ts";
import { relay, Replica, settle } from "../../support/replica.ts";

/** Returns a page whose check is due to find a fault. `open` links it as another editor would. */
async function crossed(context: TestContext): Promise<{ cy: Replica; doubts: Doubt[]; link: MoveLink; open: () => MoveLink }> {
  context.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const connect = relay("one\ntwo words\nthree\n");
  const [ann, bo, cy] = [2, 3, 4].map((client) => new Replica(client, connect)) as [Replica, Replica, Replica];
  await settle(ann, bo, cy);
  const doubts: Doubt[] = [];
  const open = (): MoveLink =>
    new MoveLink(cy.moves, {
      send: () => undefined,
      store: () => undefined,
      isSaved: () => true,
      isSynced: () => true,
      mayWrite: () => true,
      onDoubt: (doubt) => doubts.push(doubt),
    });
  const link = open();
  link.begin();
  cy.type("all ");
  await ann.drag(4, 14, 0).send();
  await bo.drag(4, 14, 20).send();
  cy.receive();
  link.receive();
  cy.delete(cy.text.lastIndexOf(" words"), cy.text.length - 1);
  return { cy, doubts, link, open };
}

test("a fault that outlasts the last update is told once, and the checks end", async (context) => {
  const { cy, doubts } = await crossed(context);
  for (let second = 0; second < 35; second++) context.mock.timers.tick(1_000);
  assert.deepEqual([doubts.map(({ did, own }) => [did, own]), cy.moves.doubts.isDue], [[["deleted", " words"]], false]);
});

test("a fault that is found as the editor closes is told by the next editor, without an offline copy", async (context) => {
  const { doubts, link, open } = await crossed(context);
  link.close();
  assert.equal(doubts.length, 0);
  open().begin();
  assert.equal(doubts.length, 1);
});

test("a fault that is found as the page is hidden is told once on its return", async (context) => {
  const { doubts, link } = await crossed(context);
  link.leave();
  link.resume();
  link.resume();
  assert.equal(doubts.length, 1);
});
