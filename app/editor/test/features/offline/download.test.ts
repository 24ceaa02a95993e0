// Downloads when storage is unavailable: the page's text merged with what is on disk.
import "../../support/fake-browser.ts";
import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import type { SuggestedEdit } from "../../../src/base/contract/contract.ts";
import { SuggestionStore } from "../../../src/sync/suggestions/store.ts";
import { OfflineStore } from "../../../src/sync/offline/store.ts";
import { encodeEdits } from "../../../src/sync/suggestions/resolved-edits.ts";
import { unsentTexts } from "../../../src/features/offline/download.ts";
import { SharedText } from "../../../src/sync/shared-text.ts";
import { registerOpenText } from "../../../src/sync/offline/memory-only.ts";

function suggestedEdit(text: Y.Text, original: string, replacement: string): SuggestedEdit {
  const from = text.toString().indexOf(original);
  return encodeEdits(text, [{ from, to: from + original.length, original, replacement }])[0]!;
}

/** Stores a text with a waiting suggestion for an account. */
async function onDisk(account: string, suggested: (text: Y.Text) => SuggestedEdit[]): Promise<Y.Doc> {
  const doc = new Y.Doc();
  doc.getText("content").insert(0, "one two three");
  const store = await OfflineStore.open(account);
  await store.labelAndLoad("p", { team: "t", teamName: "T", design: 1, number: 1, title: "" }, { mode: "suggesting" });
  await store.addKnown("p", [Y.encodeStateAsUpdate(doc)], 0);
  store.close();
  const drafts = new SuggestionStore(account, "p");
  await drafts.put({ thread: "s", edits: suggested(doc.getText("content")) });
  await drafts.close();
  return doc;
}

/** Registers a page that has this document and these suggestions in memory only. */
function inPage(doc: Y.Doc, suggestions: Record<string, SuggestedEdit[]>): () => void {
  return registerOpenText({ proposal: "p", pending: () => 1, text: doc.getText("content"), suggestions: () => new Map(Object.entries(suggestions)) });
}

test("a memory-only suggestion is in the file", async () => {
  const shared = new SharedText({ proposal: "p", account: "none", name: "Ann", mode: "suggesting", copy: null }, () => undefined);
  shared.doc.transact(() => shared.text.insert(0, "one two three"));
  const edits = [suggestedEdit(shared.text, "two", "2")];
  shared.suggestions.attach({ collect: () => [{ thread: "s", edits }], onSent: () => undefined, onConfirmed: () => undefined, onDecided: () => undefined });
  shared.suggestions.onTyped();
  shared.suggestions.flush();
  assert.deepEqual(await unsentTexts("none"), [{ proposal: "p", text: "one 2 three" }]);
  await shared.discard();
});

test("the file merges the page's and the disk's changes without duplicates", async () => {
  const doc = await onDisk("both", (text) => [suggestedEdit(text, "one", "1")]);
  const other = new Y.Doc();
  Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
  const store = await OfflineStore.open("both");
  other.on("update", (update: Uint8Array) => void store.addUnsent({ proposal: "p", id: "other tab", update }));
  other.getText("content").insert(13, " four");
  const text = doc.getText("content");
  text.insert(0, "zero ");
  const end = inPage(doc, { t: [suggestedEdit(text, "two", "2")] });
  assert.deepEqual(await unsentTexts("both"), [{ proposal: "p", text: "zero 1 2 three four" }]);
  end();
  store.close();
});

test("the page's version of a suggestion wins, and the disk's extra text is not lost", async () => {
  const doc = await onDisk("typed on", (text) => [suggestedEdit(text, "one", "fir"), suggestedEdit(text, "three", "tres")]);
  const text = doc.getText("content");
  let end = inPage(doc, { s: [suggestedEdit(text, "one", "first"), suggestedEdit(text, "three", "trois")] });
  assert.equal((await unsentTexts("typed on"))[0]?.text, "first two trois\n\nSuggested, for words that have changed since:\n\ntres");
  end();
  end = inPage(doc, { s: [] });
  assert.equal((await unsentTexts("typed on"))[0]?.text, "one two three", "withdrawn");
  end();
});

test("if the disk cannot be read, the page's text is downloaded", async () => {
  const { indexedDB } = globalThis;
  Object.defineProperty(globalThis, "indexedDB", { value: undefined, configurable: true });
  const doc = new Y.Doc();
  doc.getText("content").insert(0, "only here");
  const end = inPage(doc, {});
  try {
    assert.deepEqual(await unsentTexts("nobody"), [{ proposal: "p", text: "only here" }]);
  } finally {
    end();
    Object.defineProperty(globalThis, "indexedDB", { value: indexedDB, configurable: true });
  }
});

test("without the text of a proposal that one may no longer read, the download has what one typed and suggested", async () => {
  const doc = await onDisk("revoked", (text) => [suggestedEdit(text, "three", "drei")]);
  const store = await OfflineStore.open("revoked");
  const typed: Uint8Array[] = [];
  doc.clientID += 1;
  doc.on("update", (update: Uint8Array) => typed.push(update));
  const text = doc.getText("content");
  for (const [at, words] of [[3, " anx"], [text.length + 4, " End."], [7, " half"], [7, " a"]] as const) text.insert(at, words);
  text.delete(6, 1);
  text.insert(6, "d");
  for (const [id, update] of typed.entries()) await store.addUnsent({ proposal: "p", id: String(id), update });
  await store.revoke("p");
  assert.deepEqual(await store.storedProposals(), []);
  store.close();
  assert.deepEqual(await unsentTexts("revoked"), [{ proposal: "p", text: " and a half\n\n End.\n\ndrei" }]);
});
