// A writer comes back after a closed or killed tab, or after more moves than the server passes on.
import assert from "node:assert/strict";
import { test } from "node:test";

import { after, cut, edit, erase, expectText, OTHER, paste, rangeOf, SECTION, team } from "../../support/moving.ts";
import { relay, Replica, settle } from "../../support/replica.ts";

test("a deleted sign or part of a word is shown too, also after the tab was closed", async () => {
  const people = await team("The limit is -5 for unsafe calls.\nEnd.\n", false);
  const [ann, bo] = people;
  await bo.disconnect();
  for (const letters of ["-", "un"]) erase(bo, letters);
  await bo.reload();
  const theirs = "The limit is -5 for unsafe calls.";
  after(ann.cut(0, theirs.length), "End.\n").paste();
  await settle(...people);
  assert.deepEqual(bo.doubts, [
    { did: "deleted", own: "-", theirs },
    { did: "deleted", own: "un", theirs },
  ]);
});

test("a page that gets only the last of two moves shows both versions", async () => {
  const connect = relay(`${SECTION}${OTHER}End.`, 1);
  const [ann, bo] = [new Replica(2, connect), new Replica(3, connect)];
  await settle(ann, bo);
  await bo.disconnect();
  edit(bo);
  after(paste(cut(ann)).cut(...rangeOf(ann, SECTION)), "End.").paste();
  await settle(ann);
  await settle(ann, bo);
  assert.deepEqual(
    bo.doubts.map(({ own }) => own),
    ["not", " at noon"],
  );
});

test("a killed tab's stored deletion does not outlast its Undo", async () => {
  const people = await team();
  const [ann, bo] = people;
  erase(bo, "not ").storeEdits();
  bo.undo.undo();
  await settle(...people);
  await bo.reload(true);
  paste(cut(ann));
  await expectText(people, `${OTHER}${SECTION}End.`);
});
