/**
 * The fallback page shown while offline: the requested proposal if it is stored, otherwise the list of copies.
 *
 * The service worker serves it when the request for a page fails. It opens the last user's copies from IndexedDB in the normal editor. Idle
 * pages store those copies, and send the offline changes of proposals that are not open.
 */
import { restoreTheme } from "../../base/dom/color-scheme.ts";
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { isProposalPath } from "../../sync/offline/urls.ts";
import { listCopies, type CopySummary } from "../../sync/offline/copies.ts";
import { USER_KEY, lastUser, type StoredUser } from "../../base/session/last-user.ts";
import { wishedPerson } from "../page/signing-in/continue-as.ts";
import { copyList, emptyCard, noStorageNotice, noCopiesCard } from "./copy-list.ts";
import { openCopy } from "./offline-proposal.ts";
import { reloadOnce, showOnlineBadge, whenServerReachable } from "./connectivity.ts";

const OFFLINE_PATH = "/offline";

export async function showOfflinePage(): Promise<void> {
  const main = document.getElementById("content")!;
  restoreTheme();
  // When another tab signs in or out, the previous user's data must disappear.
  addEventListener("storage", (event) => (event.key === USER_KEY || event.key === null) && location.reload());
  const user = whoIsHere();
  if (!user) {
    show(main, "On this device", [signedOutCard()]);
    return waitForServer(main);
  }
  let copies: CopySummary[];
  try {
    copies = await listCopies(user.account);
  } catch {
    show(main, "On this device", [noStorageNotice()]);
    return waitForServer(main);
  }
  const wanted = copies.find(({ label, complete }) => complete && label && isProposalPath(location.pathname, label));
  if (wanted?.label) return openCopy(main, user, wanted.label);
  show(main, ...listPage(copies));
  waitForServer(main);
}

/** In the sample team, the page goes on as the person who it was before the network failed. */
function whoIsHere(): StoredUser | null {
  const user = lastUser();
  const sample = user?.sample?.is_private && location.pathname.startsWith(`/teams/${user.sample.team}/`) ? user.sample : null;
  const person = sample?.people.find(({ id }) => id === wishedPerson());
  if (!person) return user;
  document.documentElement.dataset["as"] = person.id;
  return { account: person.id, name: person.name };
}

function listPage(copies: readonly CopySummary[]): [string, HTMLElement[]] {
  const list = copies.length === 0 ? noCopiesCard() : copyList(copies);
  const known = location.pathname === OFFLINE_PATH || location.pathname === "/";
  const lead = known
    ? "You can read and edit these texts offline. Your changes are sent when you are back online."
    : "This page needs a connection. You can read and edit the texts below, and your changes are sent when you are back online.";
  const heading = known ? "On this device" : "This page is not on this device";
  return [heading, [createEl("p", "muted", lead), ...(known ? [] : [createEl("h2", "", "On this device")]), list]];
}

function signedOutCard(): HTMLElement {
  const text = "Sign in while you are online. Drafts and proposals that you open are then available offline too.";
  return emptyCard("lock", "You are not signed in on this device", text);
}

function show(main: HTMLElement, heading: string, content: readonly HTMLElement[]): void {
  document.title = `${heading} · Quorum`;
  main.className = "page narrow stack";
  main.replaceChildren(createEl("h1", "", heading), ...content);
}

/** Reloads as soon as the server responds. This page has no state to lose. */
function waitForServer(main: HTMLElement): void {
  whenServerReachable(() => {
    if (location.pathname !== OFFLINE_PATH && reloadOnce()) return;
    showOnlineBadge();
    const back = createEl("div", "notice success");
    back.setAttribute("role", "status");
    const [text, link] = [createEl("div"), createEl("a", "", "Open Quorum")];
    link.href = location.pathname === OFFLINE_PATH ? "/" : location.href;
    text.append("You are online. ", link);
    back.append(createIcon("circle-check"), text);
    main.querySelector("h1")?.after(back);
  });
}
