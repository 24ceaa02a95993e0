// Several people tick one task before hearing of each other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { EditorState } from "@codemirror/state";
import * as Y from "yjs";

import { surplusMarkers } from "../../../../src/editor/typing/lists/crossed-markers.ts";
import { deleteLetters, surplusLetters } from "../../../../src/editor/typing/lists/crossed-ticks.ts";
import { random } from "../../../support/random.ts";

class Ticker {
  readonly doc = new Y.Doc();
  readonly text = this.doc.getText();
  readonly undo = new Y.UndoManager(this.text, { captureTimeout: 0 });
  /** How many changes this editor has made. */
  writes = 0;

  constructor(client: number, start: string) {
    this.doc.clientID = 1;
    this.doc.transact(() => this.text.insert(0, start), "start");
    this.doc.clientID = client;
    let before = start;
    this.text.observe(({ delta }, { origin, local }) => {
      let at = 0;
      const changes = delta.map(({ insert = "", delete: gone = 0, retain = 0 }) => {
        at += gone + retain;
        return { from: at - gone - retain, to: at - retain, insert: insert as string };
      });
      const tr = EditorState.create({ doc: before }).update({ changes });
      before = tr.newDoc.toString();
      this.writes += Number(local);
      const shared = { text: this.text, undo: this.undo, watchUnconfirmed: () => () => false };
      if (origin !== null) deleteLetters(this.text, [...surplusLetters(shared, tr), ...surplusMarkers(this.text, tr)]);
    });
  }

  tick(): void {
    const at = this.text.toString().indexOf("[") + 1;
    const letter = this.text.toString()[at] === " " ? "x" : " ";
    this.doc.transact(() => {
      this.text.delete(at, 1);
      this.text.insert(at, letter);
    });
  }

  hear(other: Ticker): void {
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(other.doc), "server");
  }
}

const team = (start: string): [Ticker, Ticker, Ticker] => [new Ticker(2, start), new Ticker(3, start), new Ticker(4, start)];

function settled(people: Ticker[]): string {
  for (let round = 0; round < 2; round++) for (const one of people) for (const other of people) one.hear(other);
  const texts = new Set(people.map(({ text }) => text.toString()));
  assert.equal(texts.size, 1);
  return [...texts][0]!;
}

test("two people who tick or untick at once leave one box, and somebody who looks on writes nothing", () => {
  for (const [before, after] of [
    ["- [ ] Ship", "- [x] Ship"],
    ["> 1. [x] Ship", "> 1. [ ] Ship"],
    ["- [X]", "- [ ]"],
  ] as const) {
    const [ann, bo, cy] = team(before);
    for (const person of [ann, bo]) person.tick();
    for (const person of [ann, bo]) cy.hear(person);
    assert.equal(settled([ann, bo, cy]), after);
    assert.equal(cy.writes, 0);
  }
});

test("any ticks of three people leave one box", () => {
  for (let seed = 1; seed <= 300; seed++) {
    const [people, next] = [team("- [ ] Ship"), random(seed * 7919)];
    for (let step = 0; step < 12; step++) {
      const person = people[next(3)]!;
      if (next(2) === 0) person.hear(people[next(3)]!);
      else if (/\[.\]/.test(person.text.toString())) person.tick();
    }
    assert.match(settled(people), /^- \[[ x]\] Ship$/, `seed ${seed}`);
  }
});

test("undoing a tick that crossed another leaves one box", () => {
  for (const who of [0, 1]) {
    const people = team("- [ ] Ship");
    for (const person of people.slice(0, 2)) person.tick();
    settled(people);
    people[who]!.undo.undo();
    assert.equal(settled(people), "- [ ] Ship");
  }
});

test("a colleague may type in the box in Source", () => {
  for (const at of [3, 4]) {
    const [ann, bo] = team("- [ ] Ship");
    ann.tick();
    bo.hear(ann);
    bo.text.insert(at, " ");
    assert.equal(settled([ann, bo]), at === 3 ? "- [ x] Ship" : "- [x ] Ship");
  }
});

test("two markers that are typed before one line at the same moment leave one, and a second one on purpose stays", () => {
  const type = ({ text }: Ticker, at: number, marker: string): void => {
    for (const [nth, sign] of [...marker].entries()) text.insert(at + nth, sign);
  };
  for (const [first, second, expected] of [
    ["## ", "## ", "## "],
    ["## ", "### ", "## "],
    ["- ", "- ", "- "],
    ["1. ", "1. ", "1. "],
  ] as const) {
    const [ann, bo, cy] = [2, 3, 4].map((client) => new Ticker(client, "a\n\nRisks")) as [Ticker, Ticker, Ticker];
    type(ann, 3, first);
    type(bo, 3, second);
    for (const [one, other] of [
      [cy, ann],
      [cy, bo],
      [ann, bo],
      [bo, ann],
      [cy, bo],
    ] as const)
      one.hear(other);
    assert.deepEqual([String(ann.text), String(cy.text), cy.writes], [`a\n\n${expected}Risks`, `a\n\n${expected}Risks`, 0]);
  }
  for (const at of [0, 2]) {
    const [ann, bo] = [new Ticker(2, "Risks"), new Ticker(3, "Risks")];
    type(ann, 0, "- ");
    bo.hear(ann);
    type(bo, at, "- ");
    ann.hear(bo);
    assert.equal(String(ann.text), "- - Risks");
  }
});
