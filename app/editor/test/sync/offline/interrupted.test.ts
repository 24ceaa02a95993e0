// The browser cuts the connection to IndexedDB under an open page, as Safari does in a background tab.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { forceCloseDatabase } from "fake-indexeddb";

import { REOPEN_MS } from "../../../src/sync/offline/database.ts";
import { countUnsentChanges, storedAccounts, wipe } from "../../../src/sync/offline/store.ts";
import { SuggestionStore } from "../../../src/sync/suggestions/store.ts";
import { newAccount, visit } from "../../support/offline-fixture.ts";

const lost = (): DOMException => new DOMException("Connection to Indexed Database server lost", "UnknownError");

async function until(isTrue: () => boolean, meanwhile?: () => void): Promise<void> {
  while (!isTrue()) {
    meanwhile?.();
    await new Promise(setImmediate);
  }
}

/** Records the connections that are opened, and refuses new ones on demand. */
function watch(t: TestContext): { connections: IDBDatabase[]; refuses: boolean; refused: number } {
  const browser = { connections: [] as IDBDatabase[], refuses: false, refused: 0 };
  const open = indexedDB.open.bind(indexedDB);
  t.mock.method(indexedDB, "open", (name: string, version: number) => {
    browser.refused += Number(browser.refuses);
    if (browser.refuses) throw lost();
    const request = open(name, version);
    request.addEventListener("success", () => browser.connections.push(request.result));
    return request;
  });
  return browser;
}

const CUTS: Record<string, (db: IDBDatabase) => void> = {
  "with a close event": (db) => forceCloseDatabase(db as never),
  silently: (db) => db.close(),
  "with an UnknownError": (db) => {
    db.transaction = (): never => {
      throw lost();
    };
  },
  "during a transaction": (db) => {
    const begin = db.transaction.bind(db);
    db.transaction = (...args): IDBTransaction => {
      const tx = begin(...args);
      tx.commit = (): void => tx.abort();
      return tx;
    };
  },
};

for (const [how, cut] of Object.entries(CUTS)) {
  test(`edits are stored after the connection is cut ${how}`, async (t) => {
    const [browser, account] = [watch(t), newAccount()];
    const page = await visit(account);
    cut(browser.connections[0]!);
    page.text.insert(0, "one");
    page.text.insert(3, " two");
    await until(() => page.copy.pendingWrites === 0);
    assert.equal(page.copy.available, true);
    assert.equal((await visit(account)).text.toString(), "one two");
  });
}

test("while the database cannot be reopened nothing counts as stored, and afterwards everything is", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const pass = (): void => t.mock.timers.tick(REOPEN_MS);
  const [browser, account] = [watch(t), newAccount()];
  const [page, drafts] = [await visit(account), new SuggestionStore(account, "p")];
  await drafts.load();
  browser.refuses = true;
  for (const db of browser.connections) db.close();
  page.text.insert(0, "acknowledged");
  page.committed([...page.pending]);
  page.text.insert(0, "unsent ");
  void drafts.put({ thread: "s", edits: [] });
  const reads = Promise.all([page.copy.reload(), drafts.load()]);
  await until(() => browser.refused >= 6 || page.copy.pendingWrites === 0, pass);
  assert.deepEqual([page.copy.available, drafts.available], [false, false]);
  assert.deepEqual(await reads, [[], []], "reading does not wait");
  browser.refuses = false;
  await until(() => page.copy.pendingWrites + drafts.pendingWrites === 0, pass);
  assert.deepEqual([page.copy.available, drafts.available, await countUnsentChanges(account)], [true, true, 2]);
});

test("an interrupted write does not overwrite a later one", async (t) => {
  const browser = watch(t);
  const drafts = new SuggestionStore(newAccount(), "p");
  await drafts.load();
  const db = browser.connections[0]!;
  CUTS["during a transaction"]!(db);
  const first = drafts.put({ thread: "s", edits: [], had: [] });
  await Promise.resolve();
  db.close();
  await Promise.all([first, drafts.put({ thread: "s", edits: [] })]);
  assert.deepEqual(await drafts.load(), [{ thread: "s", edits: [] }]);
});

test("a database that was deleted meanwhile is not made anew, and nothing counts as stored", async (t) => {
  const [browser, account] = [watch(t), newAccount()];
  const page = await visit(account);
  browser.connections[0]!.close();
  await wipe(account);
  page.text.insert(0, "late");
  await page.written();
  assert.equal(page.copy.available, false);
  assert.ok(!(await storedAccounts()).includes(account));
});
