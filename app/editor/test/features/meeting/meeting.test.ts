import assert from "node:assert/strict";
import { test } from "node:test";
import { Awareness, applyAwarenessUpdate, encodeAwarenessUpdate } from "y-protocols/awareness";
import * as Y from "yjs";

import type { AgendaPoint, MeetingPage } from "../../../src/base/contract/meeting-contract.ts";
import * as protocol from "../../../src/sync/connection/protocol.ts";
import { nextPoint } from "../../../src/features/meeting/agenda.ts";
import { findPresenter, parseAttendee } from "../../../src/features/meeting/attendee.ts";
import { decodeFrame, encodeState } from "../../../src/features/meeting/frames.ts";
import { fitOutcome } from "../../../src/features/meeting/typed-outcome.ts";
import { currentView, heightOf } from "../../../src/features/meeting/view.ts";

test("states are written and read as y-protocols does", () => {
  const [awareness, client, state] = [new Awareness(new Y.Doc()), 2 ** 32 - 1, { section: "消息队列".repeat(20) }];
  const frame = protocol.decode(encodeState(client, 300, JSON.stringify(state)));
  if (frame.type === "awareness") applyAwarenessUpdate(awareness, frame.update, null);
  const returned = protocol.awareness(encodeAwarenessUpdate(awareness, [client]));
  awareness.destroy();
  assert.deepEqual(decodeFrame(returned), { type: "states", states: [[client, state]] });
  assert.deepEqual(decodeFrame(Uint8Array.of(103, 232, 7, 3)), { type: "counts", present: 1000, following: 3 });
});

test("a presenter can name only the views of this proposal", () => {
  const textOf = (text: unknown): string | undefined => parseAttendee(1, { user: { account: "a" }, view: { text } })?.view?.text;
  for (const text of ["write", "read?text=live", "review?from=accepted&to=2&view=source"]) assert.equal(textOf(text), text);
  for (const text of ["../../../../settings", "export", "read?text=1#judgement", 7]) assert.equal(textOf(text), undefined);
  assert.equal(parseAttendee(1, null), null);
});

test("a typed outcome keeps its end, and always fits a state", () => {
  assert.equal(fitOutcome(" Ask first. "), "Ask first.");
  for (const filler of ["a", "負", "🦀", '"', "\u0001", "\ud800"]) {
    const fitted = fitOutcome(`${filler.repeat(3_000)}End`);
    assert.match(fitted, /^….*End$/su);
    assert.doesNotMatch(JSON.stringify(fitted), /\\ud[89a-f]/);
    assert.ok(Buffer.byteLength(JSON.stringify(fitted)) <= 1_405, filler);
  }
});

test("the latest presenter leads, and one who has ended does not", () => {
  const all = [
    { client: 1, presenting: { turn: 1, ended: false } },
    { client: 4, presenting: { turn: 2, ended: false } },
    { client: 3, presenting: { turn: 2, ended: false } },
    { client: 2, presenting: { turn: 3, ended: true } },
  ];
  assert.equal(findPresenter(all)?.client, 3);
});

test("a view keeps its share of the window's height, and never names a draft", () => {
  const page: MeetingPage = {
    proposal: "p",
    account: "a",
    text: "read?text=1",
    active: "t",
    activeIsPublic: true,
    mayConclude: true,
    mayAssign: true,
    agenda: [],
  };
  const [shown, band] = [{ position: (): { offset: number; y: number } => ({ offset: 12, y: 450 }) }, { top: 50, bottom: 850 }];
  const view = currentView(page, shown, band);
  assert.deepEqual(view, { text: "read?text=1", offset: 12, at: 0.5, thread: "t" });
  assert.equal(heightOf(view, { top: 56, bottom: 356 }), 206);
  assert.equal(currentView({ ...page, activeIsPublic: false }, shown, band).thread, null);
});

test("the agenda advances to what has no outcome, and comes to an end", () => {
  const agenda = (...outcomes: AgendaPoint["outcome"][]): AgendaPoint[] =>
    outcomes.map((outcome, index) => ({ id: String(index), words: "", by: null, about: "", blocking: false, outcome }));
  assert.equal(nextPoint(agenda("agreed", "parked", null), null)?.id, "1");
  assert.equal(nextPoint(agenda(null, null, "follow_up"), "1")?.id, "0");
  assert.equal(nextPoint(agenda("parked", "agreed", null), "2"), undefined);
});
