/** Removes what this device has stored of designs and teams that the user may no longer read. What the server does not know stays. */
import type { StoredAccess as Access, StoredSubject as Subject } from "../../base/contract/generated.ts";
import { rpc } from "../../base/net/rpc.ts";
import { forgetChoicesWhere, recentChoices, type Choice } from "../palette/recent-choices.ts";
import { listOutsideTeams, listStoredProposals, removeCopy, revokeCopy } from "../../sync/offline/copies.ts";
import type { FieldDraft, FieldDrafts } from "../../sync/offline/field-drafts.ts";

interface Stored {
  subject: Subject;
  apply(access: Exclude<Access, "unknown">): unknown;
}

/** The server's limit. */
const MAX_SUBJECTS = 500;

/** Asks the server about every offline copy, field draft and recent choice. Without an answer nothing is removed. */
export async function removeUnreadable(account: string, drafts: FieldDrafts): Promise<void> {
  // Earlier releases stored the words of headings without their page.
  forgetChoicesWhere(account, ({ id, page }) => page === undefined && id.startsWith("heading "));
  const proposals = await listStoredProposals(account).catch(() => []);
  const stored: Stored[] = [
    ...proposals.map((id) => ({
      subject: { id },
      apply: (access: Access) => access !== "kept" && (access === "lost" ? revokeCopy : removeCopy)(account, id),
    })),
    ...drafts.localOnly(account).map((draft) => ({
      subject: draftSubject(draft),
      apply: (access: Access) => access !== "kept" && (access === "lost" ? drafts.forget(account, draft) : drafts.moveToServer(account, draft)),
    })),
    ...recentChoices(account).flatMap((choice) => {
      const subject = choiceSubject(choice);
      return subject ? [ifLost(subject, () => forgetChoicesWhere(account, ({ id }) => id === choice.id))] : [];
    }),
  ];
  await applyAccess(stored);
}

/** Removes the fully synced copies of all teams except these slugs. */
export async function removeOtherTeams(account: string, teams: readonly string[]): Promise<void> {
  const proposals = await listOutsideTeams(account, teams);
  await applyAccess(proposals.map((id) => ({ subject: { id }, apply: () => removeCopy(account, id) })));
}

/** A restore may have lost what the server does not know, and this device may have the last copy of it. */
async function applyAccess(stored: Stored[]): Promise<void> {
  while (stored.length > 0) {
    const some = stored.splice(0, MAX_SUBJECTS);
    const answers = await rpc("readers/stored", { subjects: some.map(({ subject }) => subject) });
    await Promise.allSettled(answers.map((access, at) => access !== "unknown" && some[at]!.apply(access)));
  }
}

function ifLost(subject: Subject, remove: () => void): Stored {
  return { subject, apply: (access) => access === "lost" && remove() };
}

/** A field's name ends with what it is about: the id of a proposal, thread or comment, or a design's number. */
function draftSubject({ team, field }: FieldDraft): Subject {
  // A template belongs to no design, so the server would call its id lost.
  if (field.startsWith("template ")) return { team, design: null };
  // These name their proposal first, and end in an id that the server may not know or cannot look up.
  const [kind, proposal] = field.split(" ");
  if ((kind === "outgoing" || kind === "conflict") && proposal) return { id: proposal };
  const id = / ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/.exec(field)?.[1];
  return id === undefined ? { team, design: toNumber(/ (\d{1,9})$/.exec(field)?.[1]) } : { id };
}

function choiceSubject({ id, shown, page }: Choice): Subject | null {
  const [, team, design] = /^\/teams\/([^/?#]+)(?:\/designs\/(\d{1,9})\b)?/.exec(shown?.href ?? page ?? id) ?? [];
  return team === undefined ? null : { team, design: toNumber(design) };
}

function toNumber(digits: string | undefined): number | null {
  return digits === undefined ? null : Number(digits);
}
