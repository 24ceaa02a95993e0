/** Fixtures for the tests of `SuggestionSender`. */
import "fake-indexeddb/auto";
import { setMaxListeners } from "node:events";
import { mock, type TestContext } from "node:test";

import type { LiveThread, SuggestedEdit } from "../../src/base/contract/contract.ts";
import type { StoredSuggestion } from "../../src/sync/suggestions/store.ts";
import { SuggestionSender } from "../../src/sync/suggestions/sender.ts";
import type { SuggestResult, Decision, Suggestion } from "../../src/sync/suggestions/request.ts";

/** Stands in for `window`, which Node lacks. */
export const page = new EventTarget();
setMaxListeners(0, page);
globalThis.addEventListener = page.addEventListener.bind(page) as typeof addEventListener;
globalThis.removeEventListener = page.removeEventListener.bind(page) as typeof removeEventListener;

export const edit = (replacement: string): SuggestedEdit => ({ start: "AA==", end: "AA==", original: "was", replacement });
export const suggestion = (thread: string, ...replacements: string[]): Suggestion => ({ thread, edits: replacements.map(edit) });
/** Returns a suggestion as an entry of the page's thread list. */
export const record = (id: string, state: "open" | "rejected" | "accepted", ...replacements: string[]): LiveThread => ({
  id, start: "", end: "", kind: "suggestion", resolved: false, suggestion: { mine: true, state, edits: replacements.map(edit) },
});

/** Returns a sender with manually answered requests and a mocked clock. */
export function setUp(t: TestContext, kept: Suggestion[] = []) {
  mock.timers.reset();
  mock.timers.enable({ apis: ["setTimeout"] });
  t.after(() => mock.timers.reset());
  const disk = new Map(kept.map((one) => [one.thread, one.edits]));
  const had = new Map<string, SuggestedEdit[] | undefined>();
  const copy = {
    available: true,
    pendingWrites: 0,
    load: async () => [...disk].map(([thread, edits]) => ({ thread, edits, had: had.get(thread) })),
    put: async (kept: StoredSuggestion) => void (disk.set(kept.thread, kept.edits), had.set(kept.thread, kept.had)),
    remove: async (ids: string[]) => ids.forEach((id) => disk.delete(id)),
    close: async () => undefined,
  };
  const requests: Suggestion[][] = [];
  let respond: (answers: SuggestResult[]) => void = () => undefined;
  let fail: (error: Error) => void = () => undefined;
  const fixture = {
    disk,
    had,
    requests,
    clear: true,
    now: [] as Suggestion[],
    sent: [] as string[][],
    kept: [] as string[],
    decided: {} as Record<string, Decision>,
    /** How stored suggestions are re-anchored to the current text. */
    renewed: (suggested: Suggestion[]) => suggested,
    sender: null as unknown as SuggestionSender,
    type(...now: Suggestion[]) {
      fixture.now = now;
      fixture.sender.onTyped();
    },
    async pass(ms: number) {
      mock.timers.tick(ms);
      await settle();
    },
    async answer(...answers: SuggestResult[]) {
      respond(answers);
      await settle();
    },
    async fail(error: Error) {
      fail(error);
      await settle();
    },
  };
  fixture.sender = new SuggestionSender({
    post: (suggested) => {
      requests.push(suggested);
      return new Promise((resolve, reject) => ([respond, fail] = [resolve, reject]));
    },
    reanchor: async (suggested) => fixture.renewed(suggested),
    store: copy as never,
    isTextSynced: () => fixture.clear,
    onChange: () => undefined,
    random: () => 0.5,
  });
  fixture.sender.attach({
    collect: () => fixture.now,
    onSent: (ids) => void fixture.sent.push([...ids]),
    onConfirmed: (ids) => void fixture.kept.push(...ids),
    onDecided: (decisions) => void (fixture.decided = Object.fromEntries(decisions)),
  });
  return fixture;
}

/** Lets pending promises settle. */
export const settle = async () => {
  for (let turn = 0; turn < 20; turn++) await Promise.resolve();
};
