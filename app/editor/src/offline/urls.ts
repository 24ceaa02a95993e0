/** Proposal URLs, matching `app/src/pages/links.rs`. */
import type { CopyLabel } from "../bridge/contract.ts";

const TABS = ["write", "read", "review", "architecture", "history"];

export function writeTabUrl({ team, design, number }: CopyLabel): string {
  return `/teams/${team}/designs/${design}/proposals/${number}/write`;
}

/** Whether a path is any tab of this proposal. */
export function isProposalPath(path: string, label: CopyLabel): boolean {
  const proposal = writeTabUrl(label).replace(/\/write$/, "");
  return [proposal, ...TABS.map((tab) => `${proposal}/${tab}`)].includes(path.replace(/\/$/, ""));
}
