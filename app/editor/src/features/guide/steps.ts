/** The guide's five steps: which are done, and what to say about the next one. */
import type { Memory } from "./memory.ts";
import { DESIGN, firstName, type Review } from "./review.ts";
import type { Visit } from "./visit.ts";

export interface Step {
  name: "check" | "approve" | "merge" | "why" | "write";
  title: string;
  /** "skipped" if the step can no longer be taken. The first that is still "open" becomes "current". */
  state: "done" | "skipped" | "current" | "open";
  hint: string;
  /** Follows the hint, if the step is taken on another page. */
  link?: { label: string; href: string };
  /** Follows `link`, as a choice of the same weight. */
  otherLink?: { label: string; href: string };
  /** Follows the hint in narrow windows, and presses the page's control that matches `presses`. */
  shortcut?: { label: string; presses: string };
  /** Makes the title a link. */
  href?: string;
}

type Advice = Pick<Step, "hint" | "link" | "otherLink" | "shortcut">;

export function listSteps(visit: Visit, review: Review, memory: Memory): Step[] {
  const isOver = review.state === "merged" || review.state === "gone";
  const stateOf = (isDone: boolean, isLate = false): Step["state"] => (isDone ? "done" : isLate ? "skipped" : "open");
  const detour = findDetour(visit, review);
  const switchBack = visit.isActing ? adviseSwitch(visit, review) : null;
  const steps: Step[] = [
    {
      name: "check",
      title: "Check your three answered comments",
      state: stateOf(review.points > 0 && review.checked === review.points, isOver || review.points === 0),
      ...(detour ?? switchBack ?? advisePoints()),
    },
    {
      name: "approve",
      title: "Approve",
      state: stateOf(review.verdict === "approve", isOver),
      ...(detour ?? switchBack ?? adviseVerdict(review)),
    },
    { name: "merge", title: "Merge", state: stateOf(review.state === "merged", isOver), ...(detour ?? adviseMerge(review)) },
    { name: "why", title: "Open a “Why?”", state: stateOf(memory.hasOpenedWhy), ...adviseWhy(visit, review) },
    {
      name: "write",
      title: "Write your own design",
      state: stateOf(memory.hasStartedDesign),
      href: `/teams/${visit.ownTeam ?? visit.slug}/designs/new`,
      ...adviseWriting(visit),
    },
  ];
  const current = steps.find(({ state }) => state === "open");
  if (current) current.state = "current";
  // A linked title would outweigh one of the two ways.
  if (current?.otherLink) delete current.href;
  return steps;
}

/** Whether the page shows the text of the sample's review, and not its history or another design. */
export function isOnDesign({ slug, path }: Visit): boolean {
  return ["", "/", "/read", "/review", "/write"].some((view) => path === designPath(slug) + view);
}

function designPath(slug: string): string {
  return `/teams/${slug}/designs/${DESIGN}`;
}

function wayBack({ slug }: Visit): Advice {
  return { hint: "", link: { label: "Back to your first review", href: designPath(slug) } };
}

/** Returns what comes before any step of the review. */
function findDetour(visit: Visit, review: Review): Advice | null {
  if (!isOnDesign(visit)) return wayBack(visit);
  return review.state === "closed" ? { hint: "This design is closed. To go on, choose Reopen at the top." } : null;
}

/** Checking and approving count only under the visitor's own name. */
function adviseSwitch({ name }: Visit, { verdict, author }: Review): Advice {
  const first = verdict === "request_changes" ? `As ${author}, answer and send. Then choose` : "This step is your own. Choose";
  return { hint: `${first} ${firstName(name)} at the top to switch back.` };
}

function advisePoints(): Advice {
  const shortcut = { label: "Show them", presses: ".to-threads[aria-expanded=false]" };
  return { hint: "If you agree with an answer, choose Satisfied.", shortcut };
}

function adviseVerdict({ verdict, isDisputed, author }: Review): Advice {
  if (verdict === "request_changes")
    return { hint: `Continue as ${author} to answer. Or click your review at the top, and approve after all.` };
  if (isDisputed) return { hint: `Finish your review. Approve anyway, or request changes and continue as ${author}.` };
  return { hint: "Show any change that is left. Then choose Approve at the end of the list, and confirm it." };
}

function adviseMerge({ isReady, next }: Review): Advice {
  if (isReady) return { hint: "Choose Merge at the top to accept the design." };
  return { hint: `${next}. You can continue as anybody in this team.` };
}

function adviseWhy(visit: Visit, { state }: Review): Advice {
  if (state === "gone")
    return { hint: "Accepted designs have them in the margin.", link: { label: "Choose one", href: `/teams/${visit.slug}/decisions` } };
  if (!isOnDesign(visit)) return wayBack(visit);
  return {
    hint: "Your comments now stand in the margin. Click one.",
    shortcut: { label: "Show one", presses: "button.margin-line:not([hidden])" },
  };
}

/** Alone in a new team, nobody could review the design. */
function adviseWriting({ slug, ownTeam }: Visit): Advice {
  if (!ownTeam) return { hint: "You have no other team to write in, so it starts in the sample." };
  return {
    hint: "",
    link: { label: "Try a whole review here", href: `/teams/${slug}/designs/new` },
    otherLink: { label: "start for real in your team", href: `/teams/${ownTeam}/designs/new` },
  };
}
