/** Remembers on this device where each unfinished review stands. It stores ids and numbers, and none of a design's words. */
import type { Position } from "../../contract/contract.ts";

const KEY = "reviews";
/** The oldest are forgotten, because a review may also end on another device. */
const MAX_REVIEWS = 50;

interface Review {
  proposal: string;
  /** The reviewer and the text that the position is in. */
  reading: string;
  position: Position;
}

/** `reading` is null unless the user has a review to finish. */
function describe(root: HTMLElement): { proposal: string; reading: string | null } {
  const { proposal = "", reviewer, text } = root.parentElement?.dataset ?? {};
  return { proposal, reading: reviewer ? `${reviewer} ${text}` : null };
}

function load(): Review[] {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? "[]") as Review[];
  } catch {
    return [];
  }
}

function store(reviews: Review[]): void {
  try {
    if (reviews.length > 0) localStorage.setItem(KEY, JSON.stringify(reviews.slice(-MAX_REVIEWS)));
    else localStorage.removeItem(KEY);
  } catch {
    // Without storage, a review opens at its top.
  }
}

export function storeReviewPosition(root: HTMLElement, position: Position | null): void {
  const { proposal, reading } = describe(root);
  if (proposal)
    store([...load().filter((one) => one.proposal !== proposal), ...(reading && position ? [{ proposal, reading, position }] : [])]);
}

/** The pages that have shown a text. Each later text takes its position from the one before. */
const opened = new WeakSet<Element>();

/** Returns where the user left this text, unless the address names another place. */
export function takeReviewPosition(root: HTMLElement): Position | null {
  const [page, { proposal, reading }] = [root.closest("main") ?? root, describe(root)];
  const isFirst = !opened.has(page);
  opened.add(page);
  if (!isFirst || location.hash !== "" || new URLSearchParams(location.search).has("thread")) return null;
  return load().find((one) => one.proposal === proposal && one.reading === reading)?.position ?? null;
}

export function forgetReviews(): void {
  store([]);
}
