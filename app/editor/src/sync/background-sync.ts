/** Syncs a proposal's offline copy in the background, without an editor. */
import type { CopyLabel, EditorOptions, Status } from "../base/contract/contract.ts";
import { SharedText } from "./shared-text.ts";
import { isOpen } from "./offline/memory-only.ts";
import type { SignedInUser } from "../base/session/last-user.ts";
import { listCopies } from "./offline/copies.ts";
import { editorUrl, isDraftPath } from "./offline/urls.ts";

/** Statuses in which the server has all it will accept and this device has the full text. */
const DONE: ReadonlySet<Status> = new Set(["saved", "read-only", "refused", "too-large"]);
/** A sync that takes longer is left to a later page. */
const TIMEOUT_MS = 60_000;

/** Syncs a proposal, unless this page already has it open. Refused changes stay on the device. */
export async function syncProposal(options: EditorOptions): Promise<void> {
  if (isOpen(options.proposal)) return;
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => (end = resolve));
  const text = new SharedText(options, (event) => {
    if (event.type === "status" && DONE.has(event.status)) end();
  });
  // A background sync must not show the user as present.
  text.awareness.setLocalState(null);
  const timeout = setTimeout(end, TIMEOUT_MS);
  await ended;
  clearTimeout(timeout);
  text.destroy();
}

/** Sends the offline changes of proposals that have not been reopened, one at a time. */
export async function sendUnsent({ account, name, teams }: SignedInUser): Promise<void> {
  for (const { proposal, label, unsent } of await listCopies(account)) {
    if (unsent === 0) continue;
    if (label && cameToEditMerged(label)) return location.replace(editorUrl(label));
    const copy = label && teams.includes(label.team) ? label : null;
    await syncProposal({ proposal, account, name, mode: label?.mode ?? "writing", copy });
  }
}

/** Whether the tab was opened in a design's editor and shows its accepted text instead, which does not offer the unsent changes. */
function cameToEditMerged(label: CopyLabel): boolean {
  const opened = new URL(performance.getEntriesByType("navigation")[0]?.name ?? location.href).pathname;
  const isStillThere = `${location.pathname}/write` === opened && document.querySelector("main.design") !== null;
  return isStillThere && isDraftPath(opened, label);
}
