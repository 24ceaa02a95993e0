/** Downloads texts with unsent changes as files, since their author may no longer be able to open the page. */
import * as Y from "yjs";

import type { SuggestedEdit } from "../../base/contract/contract.ts";
import type { FieldDraft } from "../../sync/offline/field-drafts.ts";
import { OfflineStore, type LabelRow } from "../../sync/offline/store.ts";
import { applyEdits } from "../../sync/suggestions/apply.ts";
import { typedPassages } from "../../sync/offline/typed-passages.ts";
import { memoryOnlyTexts, type OpenText } from "../../sync/offline/memory-only.ts";

export interface UnsentText {
  proposal: string;
  /** The Markdown, unsent changes and suggestions included. */
  text: string;
}

/** What one source, the disk or this page, has of a text. */
interface TextPart {
  proposal: string;
  /** Whether it has the text that the changes were made in. */
  hasText: boolean;
  updates: Uint8Array[];
  /** By id. */
  suggestions: ReadonlyMap<string, SuggestedEdit[]>;
}

/** Returns an account's texts with unacknowledged changes or suggestions, merged from disk and this page. */
export async function unsentTexts(account: string): Promise<UnsentText[]> {
  const here = memoryOnlyTexts().map(partInPage);
  // If storage cannot be read, use what the page has.
  const stored = await partsOnDisk(account).catch((error: unknown) => (here.length > 0 ? [] : Promise.reject(error)));
  const texts = new Map<string, TextPart[]>();
  for (const part of [...stored, ...here]) texts.set(part.proposal, [...(texts.get(part.proposal) ?? []), part]);
  return [...texts].map(([proposal, parts]) => ({ proposal, text: mergeParts(parts) }));
}

async function partsOnDisk(account: string): Promise<TextPart[]> {
  const store = await OfflineStore.open(account);
  try {
    const parts: TextPart[] = [];
    for (const proposal of await store.unsentProposals()) parts.push(await partOnDisk(store, proposal));
    return parts;
  } finally {
    store.close();
  }
}

async function partOnDisk(store: OfflineStore, proposal: string): Promise<TextPart> {
  const { known, unsent } = await store.load(proposal);
  const rows = await store.loadSuggestions(proposal);
  const updates = [...known, ...unsent.map((row) => row.update)];
  return { proposal, hasText: known.length > 0, updates, suggestions: new Map(rows.map(({ id, edits }) => [id, edits])) };
}

function partInPage({ proposal, text, suggestions }: OpenText): TextPart {
  return { proposal, hasText: true, updates: text.doc ? [Y.encodeStateAsUpdate(text.doc)] : [], suggestions: suggestions() };
}

/** Merges parts of one document. The last version of a suggestion wins, plus any text that only an older version has. */
function mergeParts(parts: readonly TextPart[]): string {
  const doc = new Y.Doc();
  for (const update of parts.flatMap(({ updates }) => updates)) Y.applyUpdate(doc, update);
  const suggestions = new Map<string, SuggestedEdit[]>();
  for (const [id, edits] of parts.flatMap((part) => [...part.suggestions])) {
    const isNew = ({ replacement }: SuggestedEdit) => !edits.some((edit) => edit.replacement.includes(replacement));
    suggestions.set(id, edits.length === 0 ? [] : [...edits, ...(suggestions.get(id) ?? []).filter(isNew)]);
  }
  const edits = [...suggestions.values()].flat();
  // The text of a proposal that the user may no longer read is gone, and their changes have nothing to attach to.
  const isDetached = !parts.some(({ hasText }) => hasText);
  if (!isDetached) applyEdits(doc.getText("content"), edits);
  const text = isDetached
    ? [...typedPassages(parts.flatMap(({ updates }) => updates)), ...edits.map(({ replacement }) => replacement)].join("\n\n")
    : doc.getText("content").toString();
  doc.destroy();
  return text;
}

/** Downloads one file per text, and one more for all field drafts. */
export async function download(account: string, drafts: readonly FieldDraft[] = []): Promise<void> {
  if (drafts.length > 0) saveFile("unsent-comments.md", drafts.map(({ text }) => text).join("\n\n---\n\n"));
  for (const { proposal, text } of await unsentTexts(account)) saveFile(`unsent-${proposal}.md`, text);
}

/** Downloads one stored text. After a restore from a backup, the server may no longer have its proposal. */
export async function downloadCopy(account: string, { proposal, design, number }: LabelRow): Promise<void> {
  const store = await OfflineStore.open(account);
  try {
    saveFile(number === 1 ? `D-${design}.md` : `D-${design}-P-${number}.md`, mergeParts([await partOnDisk(store, proposal)]));
  } finally {
    store.close();
  }
}

function saveFile(name: string, text: string): void {
  const anchor = document.createElement("a");
  anchor.href = URL.createObjectURL(new Blob([text], { type: "text/markdown" }));
  anchor.download = name;
  anchor.click();
  // The blob stays in memory until revoked, and a minute is enough for the download to start.
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000);
}
