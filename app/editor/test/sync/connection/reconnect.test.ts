import assert from "node:assert/strict";
import { test } from "node:test";
import { Awareness, applyAwarenessUpdate, encodeAwarenessUpdate, removeAwarenessStates } from "y-protocols/awareness";
import * as Y from "yjs";

import { republishLocalState, clearRemoteStates } from "../../../src/sync/connection/reconnect.ts";

/** Two people who see each other. */
function two(): [Awareness, Awareness] {
  const people: [Awareness, Awareness] = [new Awareness(new Y.Doc()), new Awareness(new Y.Doc())];
  for (const person of people) person.setLocalState({ name: "somebody" });
  relay(people[0], people[1]);
  relay(people[1], people[0]);
  return people;
}

/** Relays one person's current state to another, as the server does. */
function relay(from: Awareness, to: Awareness): void {
  applyAwarenessUpdate(to, encodeAwarenessUpdate(from, [from.clientID]), "server");
}

function end(people: Awareness[]): void {
  for (const person of people) person.destroy();
}

test("a returning user sees those who have not moved", () => {
  const [ann, ben] = two();
  clearRemoteStates(ann, "line");
  assert.deepEqual([...ann.getStates().keys()], [ann.clientID]);
  relay(ben, ann);
  assert.ok(ann.getStates().has(ben.clientID));
  end([ann, ben]);
});

test("a returning user is seen by those who saw them leave", () => {
  const [ann, ben] = two();
  removeAwarenessStates(ann, [ben.clientID], "server");
  republishLocalState(ben);
  relay(ben, ann);
  assert.ok(ann.getStates().has(ben.clientID));
  end([ann, ben]);
});

test("a user without a state stays invisible", () => {
  const ann = new Awareness(new Y.Doc());
  ann.setLocalState(null);
  republishLocalState(ann);
  assert.equal(ann.getLocalState(), null);
  end([ann]);
});
