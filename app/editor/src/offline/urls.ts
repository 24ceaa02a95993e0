/** Proposal URLs, matching `app/src/pages/links.rs`. */
import type { CopyLabel } from "../bridge/contract.ts";

/** The last segments that name a state of the page. */
const STATES = ["write", "read", "review", "architecture", "history"];

export function editorUrl({ team, design, number }: CopyLabel): string {
  return `/teams/${team}/designs/${design}/proposals/${number}/write`;
}

/** Whether a path is any state of this proposal. */
export function isProposalPath(path: string, label: CopyLabel): boolean {
  const proposal = editorUrl(label).replace(/\/write$/, "");
  return [proposal, ...STATES.map((state) => `${proposal}/${state}`)].includes(path.replace(/\/$/, ""));
}
