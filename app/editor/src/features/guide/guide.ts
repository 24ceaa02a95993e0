/** "Your first review": the card that leads whoever loaded the sample through its review, and ticks off what they do. */
import type { Hint } from "../../base/contract/generated.ts";
import type { Closable } from "../../base/contract/contract.ts";
import { listen } from "../../base/net/events.ts";
import { announce } from "../../base/dom/toast.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { GuideCard } from "./card.ts";
import { type Memory, recall, remember } from "./memory.ts";
import { loadReview, type Review } from "./review.ts";
import { isOnDesign, listSteps, type Step } from "./steps.ts";
import { loadVisitor, type Visitor } from "./visit.ts";

/** The button of a design's ⋯ menu, whose item brings the guide back. */
const MORE = ".review-bar > :is([popovertarget=proposal-menu], [popovertarget=design-menu])";

/** The sample's page on the screen, or "" outside the sample. */
let path = "";
let known: { visitor: Visitor; review: Review } | null = null;
/** The steps as they were last shown. */
let shown: Step[] = [];
let hints: Closable | null = null;
let [isLoading, isStale, isVisitorKnown] = [false, false, false];

const card = new GuideCard({
  close() {
    const hadFocus = card.element.contains(document.activeElement);
    note({ isClosed: true });
    if (hadFocus) focusInPlace(document.querySelector<HTMLElement>(MORE) ?? document.getElementById("content"));
    announce("The guide is closed. A design’s ⋯ menu brings it back.");
  },
  startDesign() {
    const isLast = shown.every(({ name, state }) => name === "write" || state === "done" || state === "skipped");
    if (known) remember(known.visitor.team, { hasStartedDesign: true, isClosed: isLast });
    // After the click, which needs its link to stay in the document.
    setTimeout(render);
  },
});

/** Shows the guide for a page of the sample, or removes it if the path is empty. */
export function showGuide(page: string): void {
  path = page;
  isVisitorKnown = false;
  render();
  void refresh();
}

function note(change: Partial<Memory>): void {
  if (known) remember(known.visitor.team, change);
  render();
}

/** Loads one answer at a time, so that a burst of hints neither piles up requests nor lets an older answer win. */
async function refresh(): Promise<void> {
  isStale = true;
  if (isLoading) return;
  isLoading = true;
  while (isStale && path !== "") {
    isStale = false;
    // A failure keeps the last ticks. The hint that follows a reconnect loads them again.
    known = await load().catch(() => known);
    // A link may have opened a "Why?" before the guide was loaded.
    noteWhy();
    render();
  }
  isLoading = false;
}

async function load(): Promise<typeof known> {
  const before = isVisitorKnown ? known?.visitor : null;
  isVisitorKnown = true;
  const visitor = before ?? (await loadVisitor());
  return visitor && { visitor, review: await loadReview(visitor.slug, visitor.account) };
}

function onHint(hint: string): void {
  const { noun } = JSON.parse(hint) as Hint;
  if (noun === "access" || noun === "all") isVisitorKnown = false;
  if (noun !== "inbox") void refresh();
}

function render(): void {
  const memory = known && path !== "" ? recall(known.visitor.team) : null;
  const { dataset } = document.documentElement;
  if (memory) dataset["guide"] = memory.isClosed ? "closed" : "open";
  else delete dataset["guide"];
  if (path === "" || memory?.isClosed) {
    hints?.close();
    hints = null;
  } else hints ??= listen(onHint);
  if (!known || !memory || memory.isClosed) {
    shown = [];
    card.element.remove();
    return;
  }
  const visit = { ...known.visitor, path };
  const steps = listSteps(visit, known.review, memory);
  announceTicks(steps);
  shown = steps;
  card.show(steps, !isOnDesign(visit));
}

function noteWhy(): void {
  if (path !== "" && document.querySelector(".why-history")) note({ hasOpenedWhy: true });
}

function announceTicks(steps: Step[]): void {
  const ticked = steps.filter(({ state }, index) => state === "done" && shown[index] && shown[index].state !== "done");
  if (ticked.length === 0) return;
  const next = steps.find(({ state }) => state === "current");
  const sentences = [...ticked.map(({ title }) => `Done: ${title}.`), ...(next ? [`Next: ${next.title}.`, next.hint] : [])];
  announce(sentences.join(" "), "aside");
}

// A "Why?" takes the focus when it opens, however it was opened.
addEventListener("focusin", noteWhy);
addEventListener("click", ({ target }) => {
  if (!(target instanceof Element && target.closest(".to-guide"))) return;
  note({ isClosed: false });
  void refresh();
});
// Another tab has closed the guide or taken a step.
addEventListener("storage", () => render());
