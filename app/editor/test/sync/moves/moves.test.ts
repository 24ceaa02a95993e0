// One person moves a section while another edits it, and undo after a colleague's work.
import assert from "node:assert/strict";
import { test } from "node:test";

import { relay, Replica, settle } from "../../support/replica.ts";

const SECTION = "## Launch\n\nWe will not ship on Friday.\n\n";
const OTHER = "## Risks\n\nNone.\n\n";
const EDITED = "## Launch\n\nWe will ship on Friday at noon.\n\n";

async function team(text = `${SECTION}${OTHER}End.`, reports = true): Promise<[Replica, Replica, Replica]> {
  const connect = relay(text);
  const people: [Replica, Replica, Replica] = [new Replica(2, connect, reports), new Replica(3, connect), new Replica(4, connect)];
  await settle(...people);
  return people;
}

const rangeOf = ({ text }: Replica, words: string): [number, number] => [text.indexOf(words), text.indexOf(words) + words.length];
const erase = (person: Replica, words: string): Replica => person.begin().delete(...rangeOf(person, words));
const after = (person: Replica, words: string): Replica => person.begin().select(rangeOf(person, words)[1]);
const cut = (person: Replica): Replica => person.cut(0, person.text.indexOf(OTHER));
const paste = (person: Replica): Replica => after(person, OTHER).paste();
const edit = (person: Replica): Replica => after(erase(person, "not "), "Friday").type(" at noon");

async function expectText(people: Replica[], expected: string): Promise<void> {
  await settle(...people);
  assert.deepEqual(
    people.map(({ text }) => text),
    people.map(() => expected),
  );
}

test("a deletion and typing follow a section that is cut and pasted, and whoever watches writes nothing", async () => {
  const [ann, bo, cy] = await team();
  edit(bo);
  paste(cut(ann));
  await expectText([ann, bo, cy], `${OTHER}${EDITED}End.`);
  assert.deepEqual([cy.updates, bo.doubts, bo.text.slice(bo.caret - 4, bo.caret + 1)], [0, [], "noon."]);
});

test("keys between the cut and the paste follow, and so do the keys after it", async () => {
  const people = await team();
  const [ann, bo] = people;
  after(bo, "Friday");
  cut(ann);
  await settle(...people);
  bo.type(" at");
  await settle(...people);
  paste(ann);
  await settle(...people);
  bo.type(" noon");
  await expectText(people, `${OTHER}${SECTION.replace("Friday", "Friday at noon")}End.`);
});

test("words that are written on purpose where the section was stay there", async () => {
  const people = await team();
  const [ann, bo] = people;
  cut(ann);
  await settle(...people);
  bo.select(0).type("Read on. ");
  paste(ann);
  await expectText(people, `Read on. ${OTHER}${SECTION}End.`);
});

test("a paste of something else, and a second paste, are no move", async () => {
  const people = await team();
  const [ann, bo] = people;
  erase(bo, "not ");
  after(cut(ann), "End.").paste(" It is not so.");
  paste(paste(ann));
  await expectText(people, `${OTHER}${SECTION}${SECTION.replace("not ", "")}End. It is not so.`);
});

test("edits follow after an offline spell or a reload of either page", async () => {
  for (const who of [0, 1]) {
    const people = await team();
    await people[who]!.disconnect();
    paste(cut(people[0]));
    edit(people[1]);
    await people[who]!.reload();
    await expectText(people, `${OTHER}${EDITED}End.`);
  }
});

test("text that is cut before a reloaded page has heard of its last move survives another reload and another move", async () => {
  const people = await team();
  const [ann, bo] = people;
  paste(cut(ann));
  await settle(...people);
  await bo.reload();
  bo.cut(...rangeOf(bo, SECTION));
  await settle(...people);
  bo.begin().select(0).paste();
  await settle(...people);
  await bo.reload();
  await settle(...people);
  paste(cut(ann));
  await expectText(people, `${OTHER}${SECTION}End.`);
});

test("a move without a report changes nothing more, and the writer sees both versions", async () => {
  const people = await team(undefined, false);
  const [ann, bo] = people;
  edit(bo);
  paste(cut(ann));
  await expectText(people, ` at noon${OTHER}${SECTION}End.`);
  const theirs = "We will not ship on Friday.";
  assert.deepEqual(bo.doubts, [
    { did: "deleted", own: "not", theirs },
    { did: "wrote", own: " at noon", theirs },
  ]);
});

test("a section that two people move stands once, with the edits in either copy, and whoever was overruled is told", async () => {
  const people = await team();
  const [ann, bo] = people;
  paste(cut(ann));
  edit(after(cut(bo), "End.").paste());
  await expectText(people, `${OTHER}${EDITED}End.`);
  assert.deepEqual([ann.doubts, bo.doubts.map(({ did }) => did)], [[], ["moved"]]);
});

test("two sections that are moved into each other stand once, and their movers are told", async () => {
  const people = await team("a1\na2\nb1\nb2\n");
  people[0].drag(0, 6, 9);
  people[1].drag(6, 12, 3);
  await settle(...people);
  assert.deepEqual(people[2].text.trim().split("\n").sort(), ["a1", "a2", "b1", "b2"]);
  assert.ok(people[0].doubts.length > 0 && people[1].doubts.length > 0);
});

test("undo moves a section back as it is now, and redo moves it again", async () => {
  for (const isDragged of [false, true]) {
    const people = await team();
    const [ann, bo] = people;
    if (isDragged) ann.drag(0, SECTION.length, rangeOf(ann, OTHER)[1]);
    else paste(cut(ann));
    await settle(...people);
    edit(bo);
    await settle(...people);
    for (const _ of ["the paste", "the cut"]) {
      ann.undo.undo();
      await expectText(people, `${EDITED}${OTHER}End.`);
    }
    ann.undo.redo();
    await expectText(people, `${OTHER}${EDITED}End.`);
    for (const _ of ["the typing", "the deletion"]) bo.undo.undo();
    await expectText(people, `${OTHER}${SECTION}End.`);
  }
});

test("alone, a paste and its cut are two steps, and a colleague's deletion in between stays", async () => {
  const people = await team();
  const [ann, bo] = people;
  paste(cut(ann));
  await settle(...people);
  erase(bo, "not ");
  await settle(...people);
  ann.undo.undo();
  assert.equal(ann.text, `${OTHER}End.`);
  ann.undo.undo();
  assert.equal(ann.text, `${SECTION.replace("not ", "")}${OTHER}End.`);
});

test("undo of words takes along the signs that a colleague has put around them", async () => {
  for (const [opening, closing] of [
    ["**", "**"],
    ["**_", "_**"],
    ["`", "`"],
    ["[", "](https://example.org)"],
  ] as const) {
    const people = await team("We ship**soon**.");
    const [ann, bo] = people;
    after(ann, "ship").type(" very");
    await settle(...people);
    after(after(bo, "very").insert(closing), "ship ").insert(opening);
    await settle(...people);
    ann.undo.undo();
    await expectText(people, "We ship**soon**.");
  }
});

test("undo leaves a table or a block of code in which a colleague has written, and removes an untouched one", async () => {
  for (const [block, at] of [
    ["| a | b |\n| - | - |\n|  |  |\n", "- |\n| "],
    ["```\n\n```\n", "```\n"],
  ] as const) {
    for (const words of ["filled", ""]) {
      const people = await team("End.");
      const [ann, bo] = people;
      ann.begin().insert(block);
      await settle(...people);
      const filled = after(bo, at).type(words).text;
      await settle(...people);
      ann.undo.undo();
      await expectText(people, words ? filled : "End.");
    }
  }
});

test("undo of an edit that a colleague has deleted changes nothing", async () => {
  const people = await team("End.");
  const [ann, bo] = people;
  ann.begin().type("One. ").begin().type("Two. ");
  await settle(...people);
  erase(bo, "Two. ");
  await settle(...people);
  ann.undo.undo();
  await expectText(people, "One. End.");
  ann.undo.undo();
  await expectText(people, "End.");
});

test("a word that two people have deleted returns once when both undo, in turn or at once", async () => {
  for (const isInTurn of [false, true]) {
    const people = await team();
    for (const person of people.slice(0, 2)) erase(person, "not ");
    await settle(...people);
    people[1].undo.undo();
    if (isInTurn) await settle(...people);
    people[0].undo.undo();
    await expectText(people, `${SECTION}${OTHER}End.`);
  }
});

test("deletions that are undone after a move return in their order", async () => {
  for (const words of [
    ["will ", "not "],
    ["not ", "will "],
  ]) {
    const people = await team();
    const [ann, bo] = people;
    for (const word of words) erase(bo, word);
    await settle(...people);
    paste(cut(ann));
    await settle(...people);
    for (const _ of words) bo.undo.undo();
    await expectText(people, `${OTHER}${SECTION}End.`);
  }
});

test("a reload raises no doubt about the user's own edits", async () => {
  const people = await team("Keep the old plan here.\nThe old plan is here.\n");
  const [ann] = people;
  after(ann, "Keep the ").type("very ");
  ann.delete(0, "Keep the ".length);
  await settle(...people);
  await ann.reload();
  await settle(...people);
  assert.deepEqual(ann.doubts, []);
});

const LINES = "one two three\nfour five six\nseven eight nine\n";
const drag = (person: Replica, words: string, at: number): Replica => person.drag(...rangeOf(person, words), at);

test("what people do on purpose to fresh words raises no doubt", async () => {
  const deeds: Record<string, (ann: Replica, bo: Replica) => unknown> = {
    "a colleague corrects a letter": (_, bo) => erase(bo, "k").type("c"),
    "a colleague moves the words": (_, bo) => after(bo.cut(...rangeOf(bo, "sekond half ")), "eight ").paste(),
    "a colleague breaks the line": (_, bo) => after(bo, "sekond").type("\n"),
  };
  const deedsAfterMove: typeof deeds = {
    "the writer corrects a letter": (ann) => erase(ann, "k").type("c"),
    "the writer breaks the line": (ann) => after(ann, "sekond").type("\n"),
    "the writer moves one of the words": (ann) => after(ann.cut(...rangeOf(ann, "sekond ")), "eight ").paste(),
    "the writer moves all of the words": (ann) => after(ann.cut(...rangeOf(ann, "sekond half ")), "eight ").paste(),
    "the writer moves their neighbours": (ann) => drag(ann, "two three", 0),
  };
  for (const [name, deed] of Object.entries({ ...deeds, ...deedsAfterMove })) {
    const people = await team(LINES);
    const [ann, bo] = people;
    after(ann, "one ").type("sekond half ");
    if (name in deedsAfterMove) drag(bo, "one two three\n", LINES.indexOf("seven"));
    await settle(...people);
    deed(ann, bo);
    await settle(...people);
    assert.deepEqual([ann.doubts, bo.doubts], [[], []], name);
  }
});

test("a word that is typed right behind pasted lines follows its own line", async () => {
  const people = await team(LINES);
  const [ann, bo] = people;
  after(ann.cut(...rangeOf(ann, "one two three\n")), "six\n")
    .paste()
    .type("then ");
  drag(bo, "seven eight nine\n", 0);
  await expectText(people, "then seven eight nine\nfour five six\none two three\n");
});

/** The third person sees a line twice, because neither of its movers has heard of the other. */
async function teamWithTwoCopies(): Promise<[Replica, Replica, Replica]> {
  const people = await team(LINES);
  const [ann, bo, cy] = people;
  drag(ann, "four five six\n", 0);
  drag(bo, "four five six\n", LINES.length);
  await Promise.all([ann.send(), bo.send()]);
  cy.receive();
  return people;
}

test("whoever deletes a word in a second copy is told that the word is back", async () => {
  const people = await teamWithTwoCopies();
  const [, , cy] = people;
  cy.delete(cy.text.lastIndexOf("five "), cy.text.lastIndexOf("six"));
  await expectText(people, "four five six\none two three\nseven eight nine\n");
  assert.deepEqual(cy.doubts, [{ did: "deleted", own: "five ", theirs: "four five six" }]);
});

test("moving a second copy and undoing that loses nothing", async () => {
  const people = await teamWithTwoCopies();
  const [, , cy] = people;
  cy.drag(cy.text.lastIndexOf("four"), cy.text.length, cy.text.indexOf("seven")).undo.undo();
  await settle(...people);
  assert.deepEqual(cy.text.trim().split("\n").sort(), LINES.trim().split("\n").sort());
  assert.equal(cy.doubts[0]?.did, "moved");
});

test("undoing a move keeps lines whole when a colleague has moved words across their edge", async () => {
  for (const [words, goal, expected] of [
    ["two ", "eight ", "one three\nfour five six\nseven eight two nine\n"],
    ["eight ", "six\n", "eight one two three\nfour five six\nseven nine\n"],
  ] as const) {
    const people = await team(LINES);
    const [ann, bo] = people;
    drag(ann, "one two three\n", LINES.indexOf("seven"));
    await settle(...people);
    after(bo.cut(...rangeOf(bo, words)), goal).paste();
    await settle(...people);
    ann.undo.undo();
    await expectText(people, expected);
  }
});

test("a word that was deleted in a second copy and brought back stays through the next move", async () => {
  const people = await teamWithTwoCopies();
  const [ann, , cy] = people;
  cy.begin().delete(cy.text.lastIndexOf("five "), cy.text.lastIndexOf("six")).undo.undo();
  await settle(...people);
  drag(ann, "four five six\n", LINES.indexOf("seven"));
  await expectText(people, LINES);
  assert.deepEqual(cy.doubts, []);
});

/** Counts the characters that a page looks at beside others while `work` runs. */
async function stepsOf({ moves: { chars } }: Replica, work: () => Promise<void>): Promise<number> {
  const beyond = chars.beyond.bind(chars);
  let steps = 0;
  chars.beyond = function* (...args) {
    for (const found of beyond(...args)) {
      steps += 1;
      yield found;
    }
  };
  await work();
  return steps;
}

const ERASED = "x".repeat(500);

test("a move that crosses much deleted text costs a few steps for each letter", async () => {
  const people = await team(LINES);
  const [ann, bo] = people;
  erase(after(bo, "eight ").type(ERASED), ERASED);
  drag(ann, "one two three\n", LINES.indexOf("seven"));
  const steps = await stepsOf(bo, () => expectText(people, "four five six\none two three\nseven eight nine\n"));
  assert.ok(steps < 10 * ERASED.length, `${steps} steps`);
});

test("a reloaded page does not go through its user's later text for each earlier move", async () => {
  const people = await team(LINES);
  const [ann, bo] = people;
  for (let round = 0; round < 20; round++) {
    erase(ann, "two ").undo.undo();
    await settle(...people);
  }
  erase(after(bo, "eight ").type(ERASED), ERASED);
  await settle(...people);
  await bo.reload();
  const steps = await stepsOf(bo, () => expectText(people, LINES));
  assert.ok(steps < 10 * ERASED.length, `${steps} steps`);
});
