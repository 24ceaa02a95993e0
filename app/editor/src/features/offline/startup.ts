/** Offline housekeeping after page load: removes copies that are no longer allowed and registers the service worker. */
import type { EditorOptions } from "../../base/contract/contract.ts";
import type { FieldDrafts } from "../../sync/offline/field-drafts.ts";
import { accountsOf, playableBy, type SignedInUser } from "../../base/session/last-user.ts";
import { removeOtherTeams, removeUnreadable } from "./lost-access.ts";
import { countUnsentChanges } from "../../sync/offline/store.ts";
import { runWhenIdle } from "../../base/dom/idle.ts";
import { removeOtherAccounts } from "../../sync/offline/copies.ts";
import { whenLoaded } from "../../base/net/chunks.ts";

/** Runs after the page has loaded. Resolves once disallowed copies are removed. */
export async function prepareOffline(user: SignedInUser, drafts: FieldDrafts): Promise<void> {
  const { account, teams, sample } = user;
  const accounts = accountsOf(account);
  await pageLoaded();
  // Failures mean that there is no storage, or no answer from the server. The next page tries again.
  await Promise.allSettled([...accounts.map((own) => removeOtherTeams(own, teams)), removeOtherAccounts(account)]);
  void registerServiceWorker().catch(() => undefined);
  // Without an answer, the next page asks again.
  // Once others have joined the sample, or it is gone, its people keep nothing that the user may not read.
  for (const own of accounts.filter((id) => !playableBy(user).includes(id))) await removeUnreadable(own, drafts).catch(() => undefined);
  // The teams may have changed, so only the latest call sends.
  sending.abort();
  sending = new AbortController();
  const played = sample?.is_private ? sample.people.map(({ id, name }) => ({ account: id, name, teams })) : [];
  const sendFor = (writer: SignedInUser) => async () => (await countUnsentChanges(writer.account)) > 0 && (await loadSync()).sendUnsent(writer);
  const send = (): unknown => runWhenIdle([user, ...played].map(sendFor));
  addEventListener("online", send, { signal: sending.signal });
  send();
}

let sending = new AbortController();

/** Makes a viewed proposal available offline. A later call cancels an earlier one. */
export function cacheViewedProposal(options: EditorOptions): void {
  cancelCaching();
  cancelCaching = runWhenIdle([async () => (await loadSync()).syncProposal(options)]);
}

let cancelCaching = (): void => undefined;

async function loadSync() {
  return (await whenLoaded(() => import("../../editor/editor.ts"))).loadBackgroundSync();
}

/** Unavailable without HTTPS or storage. Pages then need the network but otherwise work the same. */
async function registerServiceWorker(): Promise<void> {
  if (!("serviceWorker" in navigator)) return;
  await navigator.serviceWorker.register("/service-worker.js");
  const { active, waiting } = await navigator.serviceWorker.ready;
  (waiting ?? active)?.postMessage("tidy");
}

function pageLoaded(): Promise<void> {
  if (document.readyState === "complete") return Promise.resolve();
  return new Promise((resolve) => addEventListener("load", () => resolve(), { once: true }));
}
