import assert from "node:assert/strict";
import { mock, test } from "node:test";
import type { Transaction, TransactionSpec } from "@codemirror/state";
import * as Y from "yjs";

import { HeadingFollower } from "../../../src/editor/links/follow-headings.ts";
import { similarAnchor } from "../../../src/editor/links/mend-link.ts";
import { Person, settle } from "../../support/person.ts";

// Yjs reads the real clock. With the stopped one far ahead of it, no pause ends a step of Undo.
mock.timers.setTime(2 ** 50);

/** Somebody whose editor keeps links on their headings. */
class Renamer extends Person {
  readonly #follower = new HeadingFollower();

  constructor(text: string, client = 2) {
    const doc = new Y.Doc();
    doc.clientID = 1;
    doc.getText().insert(0, text);
    super(client, Y.encodeStateAsUpdate(doc), "source");
  }

  override dispatch(tr: Transaction): void {
    super.dispatch(tr);
    this.#follower.after(tr, true);
    const edit = this.#follower.follow(this.state);
    if (edit) this.dispatch(edit);
  }

  edit(spec: TransactionSpec, userEvent: string): this {
    this.dispatch(this.state.update(spec, { userEvent }));
    return this;
  }

  /** Puts the caret after the first occurrence of some words. */
  after(words: string): this {
    return this.edit({ selection: { anchor: this.source.indexOf(words) + words.length } }, "select");
  }

  type(keys: string): this {
    for (const key of keys) this.edit(this.state.replaceSelection(key), "input.type");
    return this;
  }

  backspace(times: number): this {
    for (let time = 0; time < times; time++) {
      const { head } = this.state.selection.main;
      this.edit({ changes: { from: head - 1, to: head } }, "delete.backward");
    }
    return this;
  }

  get source(): string {
    return this.text.toString();
  }
}

const TEXT = "# Budget\n\nSee [the cost](#cost).\n\n## Cost\n\nWords.";
const renamed = (words: string, anchor: string): string => TEXT.replace("## Cost", `## ${words}`).replace("#cost", `#${anchor}`);

test("a link follows its heading, and one Undo takes both back", () => {
  const ann = new Renamer(TEXT).after("## Cost").type(" & Staff");
  assert.equal(ann.source, renamed("Cost & Staff", "cost--staff"));
  ann.undo.undo();
  assert.equal(ann.source, TEXT);
});

test("a link waits while its heading is empty, and a broken link is not picked up on the way", () => {
  const other = "\n\n[Gone](#co)";
  assert.equal(new Renamer(TEXT + other).after("## Cost").backspace(4).type("Пути").source, renamed("Пути", "пути") + other);
});

test("every way to write a link follows, and code stays", () => {
  const links = (anchor: string): string => `[a](#${anchor} "T") [\`b\`](<#${anchor}>) <a href="#${anchor}">c</a>\n\n[d]: #${anchor}\n\n`;
  const others = "`[a](#cost)` \\[a](#cost) [a](/b#cost) [top](#top)\n\n- ```\n  [a](#cost)\n  ```\n\nE\n\n    [a](#cost)\n";
  for (const heading of ["## Cost", "Cost\n----"]) {
    const { source } = new Renamer(`${heading}\n\n${links("cost")}[e](#Cost) ${others}`).after(heading.split("\n")[0]!).type("s");
    assert.equal(source, `${heading.replace("Cost", "Costs")}\n\n${links("costs")}[e](#costs) ${others}`);
  }
});

test("links to headings with the same words keep their own heading", () => {
  const text = (first: string, a: string, b: string): string => `[a](#${a}) [b](#${b})\n\n### ${first}\n\n## Cost`;
  const ann = new Renamer(text("Cost", "cost", "cost-1")).after("### Cost").type("s");
  assert.equal(ann.source, text("Costs", "costs", "cost"));
  assert.equal(ann.backspace(1).source, text("Cost", "cost", "cost-1"));
});

test("an explicit anchor, a comment in code and a section that is cut change no link", () => {
  for (const [text, words] of [
    ["[a](#cost)\n\n## Cost {#cost}", "## Cost"],
    ["[a](#cost)\n\n```\n# Cos\n```\n\n## Cost", "```\n# Cos"],
  ] as const)
    assert.equal(new Renamer(text).after(words).type("t").source, text.replace(words, `${words}t`));
  const twice = "## Cost\n\n## Cost\n\n[a](#cost) [b](#cost-1)";
  assert.equal(new Renamer(twice).edit({ changes: { from: 0, to: 9 } }, "delete.cut").source, twice.slice(9));
});

test("two people's edits of one heading add up in its link", () => {
  const [ann, bo] = [new Renamer(TEXT), new Renamer(TEXT, 3)];
  ann.after("## Cost").type(" and staff");
  bo.after("\n## ").type("Total ");
  settle(ann, bo);
  assert.equal(ann.source, renamed("Total Cost and staff", "total-cost-and-staff"));
});

test("a link that leads nowhere is offered only a similar heading", () => {
  const anchors = ["budget", "cost-and-staff", "costs-of-the-other-plan", "risks"];
  assert.deepEqual(
    ["#cost", "#Risk", "#rollout"].map((fragment) => similarAnchor(fragment, anchors)),
    ["cost-and-staff", "risks", undefined],
  );
});
