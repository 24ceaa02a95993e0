/** Reads how far the visitor has come with the sample's review. The ticks come from here, so they are right on any device. */
import type * as Rust from "../../base/contract/generated.ts";
import { RpcError, rpc } from "../../base/net/rpc.ts";

/** The design that the sample opens with (`crates/sample`). */
export const DESIGN = 2;
/** The revision that answers the visitor's points. */
const SECOND_ROUND = 2;

export interface Review {
  /** "gone" if the design was deleted or archived before its merge. */
  state: "in_review" | "merged" | "closed" | "gone";
  /** The author's first name. */
  author: string;
  /** The number of the visitor's points from the first round. */
  points: number;
  /** Those to which the visitor has said Satisfied or Not yet. */
  checked: number;
  /** Whether a Not yet still waits for its answer, and the visitor has given no verdict. */
  isDisputed: boolean;
  /** The visitor's verdict on the newest revision. */
  verdict: "approve" | "request_changes" | null;
  isReady: boolean;
  /** What the design waits for, as the page says it. */
  next: string;
}

/** The parts of the server's answers that the guide needs. */
export interface Answers {
  page: Pick<Rust.ProposalPage, "id" | "by" | "archived" | "ready" | "edited"> & {
    state: string;
    revisions: Pick<Rust.RevisionSummary, "number" | "at">[];
    next: Pick<Rust.NextStep, "sentence"> | null;
  };
  threads: { resolved: Pick<Rust.Resolution, "by"> | null; comments: Pick<Rust.Comment, "by" | "at" | "outcome">[] }[];
  board: { reviews: (Pick<Rust.Review, "by" | "revision"> & { verdict: string; standing: unknown })[] };
}

export const GONE: Review = {
  state: "gone",
  author: "",
  points: 0,
  checked: 0,
  isDisputed: false,
  verdict: null,
  isReady: false,
  next: "",
};

/** Throws if the server cannot be asked. */
export async function loadReview(team: string, visitor: string): Promise<Review> {
  try {
    const page = await rpc("proposals/get", { team, design: DESIGN, number: 1 });
    const about = { proposal: page.id };
    const [threads, board] = await Promise.all([rpc("threads/list", about), rpc("reviews/board", about)]);
    return readReview({ page, threads, board }, visitor);
  } catch (error) {
    if (error instanceof RpcError && error.answer?.status === 404) return GONE;
    throw error;
  }
}

/** Goes by the visitor's account and not by the caller, who may be a sample person just now. */
export function readReview({ page, threads, board }: Answers, visitor: string): Review {
  const sent = Date.parse(page.revisions.find(({ number }) => number === SECOND_ROUND)?.at ?? "");
  const points = threads.filter(({ comments: [first] }) => first?.by.id === visitor && Date.parse(first.at) <= sent);
  const saidNotYet = points.filter(({ comments }) => comments.some(({ by, outcome }) => by.id === visitor && outcome === "not_yet"));
  const standing = board.reviews.filter((one) => one.by.id === visitor && one.standing === "stands" && one.verdict !== "comment");
  const own = standing.find(({ revision }) => revision === page.revisions[0]?.number);
  return {
    state: page.archived && page.state !== "merged" ? "gone" : (page.state as Review["state"]),
    author: firstName(page.by.name),
    points: points.length,
    checked: points.filter((point) => point.resolved?.by.id === visitor || saidNotYet.includes(point)).length,
    isDisputed: !own && saidNotYet.some(({ comments }) => comments.findLast(({ outcome }) => outcome)?.outcome === "not_yet"),
    verdict: (own?.verdict as Review["verdict"] | undefined) ?? null,
    isReady: page.ready && !page.edited,
    next: page.next?.sentence ?? "",
  };
}

export function firstName(name: string): string {
  return name.trim().split(/\s+/)[0] ?? "";
}
