/** Proposal URLs, matching `app/src/pages/links.rs`. */
import type { CopyLabel } from "../../base/contract/contract.ts";

/** The last segments that name a state of the page. */
const STATES = ["write", "read", "review", "architecture"];

/** Names the proposal even if it is the first, because unsent changes are still offered there after its merge. */
export function editorUrl({ team, design, number }: CopyLabel): string {
  return `/teams/${team}/designs/${design}/proposals/${number}/write`;
}

/** Whether a path is any state of this proposal. */
export function isProposalPath(path: string, label: CopyLabel): boolean {
  return isStateOf(editorUrl(label).replace(/\/write$/, ""), path, "history") || isDraftPath(path, label);
}

/** Whether a path is any state of the design whose first proposal this is. */
export function isDraftPath(path: string, { team, design, number }: CopyLabel): boolean {
  return number === 1 && isStateOf(`/teams/${team}/designs/${design}`, path, "timeline");
}

function isStateOf(page: string, path: string, history: string): boolean {
  return [page, ...[...STATES, history].map((state) => `${page}/${state}`)].includes(path.replace(/\/$/, ""));
}
