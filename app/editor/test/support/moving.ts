/** Three people, a text of two sections, and what they do to it in the tests of moves. */
import assert from "node:assert/strict";

import { relay, Replica, settle } from "./replica.ts";

export const SECTION = "## Launch\n\nWe will not ship on Friday.\n\n";
export const OTHER = "## Risks\n\nNone.\n\n";
export const EDITED = "## Launch\n\nWe will ship on Friday at noon.\n\n";

export async function team(text = `${SECTION}${OTHER}End.`, reports = true): Promise<[Replica, Replica, Replica]> {
  const connect = relay(text);
  const people: [Replica, Replica, Replica] = [new Replica(2, connect, reports), new Replica(3, connect), new Replica(4, connect)];
  await settle(...people);
  return people;
}

export const rangeOf = ({ text }: Replica, words: string): [number, number] => [text.indexOf(words), text.indexOf(words) + words.length];
export const erase = (person: Replica, words: string): Replica => person.begin().delete(...rangeOf(person, words));
export const after = (person: Replica, words: string): Replica => person.begin().select(rangeOf(person, words)[1]);
export const cut = (person: Replica): Replica => person.cut(0, person.text.indexOf(OTHER));
export const paste = (person: Replica): Replica => after(person, OTHER).paste();
export const edit = (person: Replica): Replica => after(erase(person, "not "), "Friday").type(" at noon");

export async function expectText(people: Replica[], expected: string): Promise<void> {
  await settle(...people);
  assert.deepEqual(
    people.map(({ text }) => text),
    people.map(() => expected),
  );
}
