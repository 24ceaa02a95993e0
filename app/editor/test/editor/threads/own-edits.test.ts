import assert from "node:assert/strict";
import { test } from "node:test";

import { fromBase64 } from "lib0/buffer";
import * as Y from "yjs";

import { OwnEdits } from "../../../src/editor/threads/own-edits.ts";

test("only what the user types or deletes under an open card is reported, with that card's thread", () => {
  const [doc, other] = [new Y.Doc(), new Y.Doc()];
  const text = doc.getText("text");
  const reports: [string, [string, string][]][] = [];
  let open: string | undefined;
  const edits = new OwnEdits(
    doc,
    () => open,
    (event) => event.type === "edited" && reports.push([event.thread, event.edits]),
  );
  text.insert(0, "One. Two. Three.");

  open = "first";
  for (const [nth, key] of [..." New."].entries()) text.insert(4 + nth, key);
  Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
  other.getText("text").insert(0, "Zero. ");
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(other));
  open = "second";
  text.delete(text.toString().indexOf(" Three"), 7);
  edits.destroy();

  const offset = (position: string): number | undefined =>
    Y.createAbsolutePositionFromRelativePosition(Y.decodeRelativePosition(fromBase64(position)), doc)?.index;
  assert.equal(text.toString(), "Zero. One. New. Two.");
  assert.deepEqual(
    reports.map(([thread, runs]) => [thread, runs.map((run) => run.map(offset))]),
    [
      ["first", [[10, 15]]],
      ["second", [[20, 20]]],
    ],
  );
});
