// The guide's steps follow what the visitor really did, and always name a way on.
import assert from "node:assert/strict";
import { test } from "node:test";

import type { Memory } from "../../../src/features/guide/memory.ts";
import { type Answers, GONE, type Review, readReview } from "../../../src/features/guide/review.ts";
import { listSteps } from "../../../src/features/guide/steps.ts";
import type { Visit } from "../../../src/features/guide/visit.ts";

const [NORA, MIRA] = [
  { id: "nora", name: "Nora New" },
  { id: "mira", name: "Mira Lindqvist" },
];
const [BEFORE, SENT, AFTER] = ["2027-01-04T09:00:00Z", "2027-01-05T09:00:00Z", "2027-01-06T09:00:00Z"];
const VISIT: Visit = {
  team: "id",
  slug: "sample",
  account: "nora",
  name: NORA.name,
  isActing: false,
  ownTeam: "own",
  path: "/teams/sample/designs/2",
};
const START: Review = { ...GONE, state: "in_review", author: "Mira", points: 3, next: "Waiting for Mira to send revision 3" };
const MARKS = { done: "x", skipped: "-", current: ">", open: "." };

test("the current step says what to do, whatever the visitor did before", () => {
  const [approved, merged] = [
    { checked: 3, verdict: "approve" },
    { checked: 3, verdict: "approve", state: "merged" },
  ] as const;
  const cases: [Partial<Review & Visit & Memory>, string, RegExp][] = [
    [{}, ">....", /^If you agree with an answer/],
    [{ verdict: "approve", hasOpenedWhy: true, hasStartedDesign: true }, ">x.xx", /choose Satisfied/],
    [{ checked: 3 }, "x>...", /choose Approve at the end/],
    [{ checked: 3, isDisputed: true }, "x>...", /Approve anyway/],
    [{ checked: 3, verdict: "request_changes" }, "x>...", /^Continue as Mira/],
    [{ checked: 3, verdict: "request_changes", isActing: true }, "x>...", /^As Mira, answer and send/],
    [{ isActing: true }, ">....", /Choose Nora at the top/],
    [{ state: "closed" }, ">....", /choose Reopen/],
    [{ path: "/teams/sample/designs/20" }, ">....", /\/teams\/sample\/designs\/2$/],
    [{ ...approved, isReady: true, isActing: true }, "xx>..", /^Choose Merge/],
    [approved, "xx>..", /^Waiting for Mira to send revision 3\./],
    [merged, "xxx>.", /in the margin/],
    [{ state: "merged" }, "--x>.", /in the margin/],
    [GONE, "--->.", /\/teams\/sample\/decisions$/],
    [{ ...merged, hasOpenedWhy: true }, "xxxx>", /^ \/teams\/sample\/designs\/new \/teams\/own\/designs\/new$/],
    [{ ...merged, hasOpenedWhy: true, ownTeam: null }, "xxxx>", /no other team.*\/teams\/sample\/designs\/new$/],
  ];
  for (const [facts, marks, advice] of cases) {
    const all = { ...VISIT, ...START, hasOpenedWhy: false, hasStartedDesign: false, isClosed: false, ...facts };
    const steps = listSteps(all, all, all);
    const current = steps.find(({ state }) => state === "current");
    assert.equal(steps.map(({ state }) => MARKS[state]).join(""), marks, JSON.stringify(facts));
    assert.match(
      [current?.hint, current?.href ?? current?.link?.href, ...(current?.otherLink ? [current.otherLink.href] : [])].join(" "),
      advice,
    );
  }
});

test("only the visitor's own first points and newest verdict count", () => {
  const point = (resolver: typeof NORA | null, by = NORA, at = BEFORE): Answers["threads"][number] => ({
    resolved: resolver && { by: resolver },
    comments: [{ by, at, outcome: null }],
  });
  const disputed = point(null);
  disputed.comments.push({ by: NORA, at: AFTER, outcome: "not_yet" });
  const revisions = [
    { number: 2, at: SENT },
    { number: 1, at: BEFORE },
  ];
  const page = { id: "", state: "in_review", by: MIRA, archived: false, ready: false, edited: false, revisions, next: null };
  const threads = [point(NORA), point(MIRA), disputed, point(NORA, MIRA), point(NORA, NORA, AFTER)];
  const reviews = [
    { by: NORA, revision: 1, verdict: "request_changes", standing: "stands" },
    { by: NORA, revision: 2, verdict: "approve", standing: "withdrawn" },
    { by: MIRA, revision: 2, verdict: "approve", standing: "stands" },
  ];
  const { points, checked, isDisputed, verdict } = readReview({ page, threads, board: { reviews } }, "nora");
  assert.deepEqual({ points, checked, isDisputed, verdict }, { points: 3, checked: 2, isDisputed: true, verdict: null });
});
