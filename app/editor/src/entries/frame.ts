/** The small entry point of every page. It sets `window.quorum` before wasm starts and loads everything else on demand. */
import { syncThemeAcrossTabs, setTheme } from "../base/dom/color-scheme.ts";
import type { EditorHandle, EditorOptions, MarginHandle, ReaderHandle, ReaderOptions } from "../base/contract/contract.ts";
import { deferredEditor, deferredReader, type Host, type OnEvent } from "./bridge/deferred.ts";
import { deferredMeeting } from "./bridge/deferred-meeting.ts";
import { loadEditor, loadReader, preloadTextCode } from "../features/page/text-code.ts";
import { loadWriter, preloadWriter } from "../features/comments/writer.ts";
import { installCommentFields, typedComment, writeComment } from "../features/comments/fields.ts";
import { newCommentId } from "../features/comments/id.ts";
import { lockRelease } from "../features/offline/release-lock.ts";
import { accountsOf, clearUser, lastUser, type SignedInUser, storeUser } from "../base/session/last-user.ts";
import { EarlyText } from "./bridge/early-text.ts";
import { wakeOnUse, wakeRestingElements } from "./bridge/resting.ts";
import { Margin } from "../features/margin/margin.ts";
import { FieldDrafts } from "../sync/offline/field-drafts.ts";
import { installFocusRecovery } from "../base/viewport/focus-recovery.ts";
import { installPointerCapture } from "../features/page/pointer-capture.ts";
import { recall, remember } from "../features/page/memory.ts";
import { pasteList } from "../features/page/paste-list.ts";
import { compareBuilds, pageBuild } from "../base/net/build.ts";
import { loadNow, whenLoaded } from "../base/net/chunks.ts";
import { listen } from "../base/net/events.ts";
import { holdRequestsDuringRenewal } from "../base/net/session-renewal.ts";
// Imported eagerly, because sign-out must detect unsent changes even offline.
import { countUnsentChanges, wipeOnSignOut } from "../sync/offline/store.ts";
import { announceNavigation } from "../features/page/navigation/navigation.ts";
import { setLoading, trackLinkNavigation } from "../features/page/navigation/loading-indicator.ts";
import { currentTeam } from "../base/session/teams.ts";
import { isMac } from "../base/dom/platform.ts";
import { installEnlargeButtons } from "../reader/pictures/lazy-enlarge.ts";
import { forgetChoices } from "../features/palette/recent-choices.ts";
import { onSignOutElsewhere, broadcastSignOut } from "../base/session/session-expiry.ts";
import { listenForShortcuts } from "../features/shortcuts/listen.ts";
import { textCommands } from "../base/keys/text-commands.ts";
import { installContinueAs } from "../features/page/signing-in/continue-as.ts";
import { installFolds } from "../features/page/folds.ts";
import { isSingleKey } from "../base/keys/single-keys.ts";
import { installLinkTargets } from "../markdown/anchors/link-targets.ts";
import { sendBrowserZone } from "../features/page/browser-zone.ts";
import { localiseTimes } from "../features/page/local-times.ts";
import { shieldComposition } from "../features/page/composition.ts";
import { holdBackRouter } from "../features/page/navigation/early-links.ts";
import { takeSetUpCode } from "../features/page/signing-in/set-up-code.ts";
import { keepFragmentThroughSignIn } from "../features/page/signing-in/sign-in-fragment.ts";
import { enhanceTemplateFields } from "../features/page/template-fields.ts";
import { isTyping, trackTyping } from "../base/dom/typing.ts";
import { noteDraftStored, trackTypedFields } from "../base/dom/unstored-words.ts";
import { closeMenusOnChoice } from "../features/page/menus.ts";
import { keepFormsInView, trackListScrolling } from "../base/viewport/cards.ts";
import { openDialog } from "../base/viewport/dialogs.ts";
import { focusAndReveal, focusById, focusInPlace } from "../base/viewport/focus.ts";
import { holdThroughRedraw } from "../base/viewport/place/redraw.ts";
import { forgetReviews } from "../base/viewport/place/resume.ts";
import { trackReturns } from "../base/viewport/place/return.ts";
import { countMemoryOnlyChanges } from "../sync/offline/memory-only.ts";

/** The most recently mounted editor. Its text is empty once it is destroyed. */
let editor: EditorHandle | null = null;
/** The most recently mounted editor or reader. */
let shownText: ReaderHandle | null = null;
/** An editor or reader that the app has not adopted yet. */
let early: EarlyText<ReaderHandle> | null = null;
/** The last argument of `arrive`. */
let userJson = "";
/** The last argument of `showGuide`. */
let guidePath = "";
let resolveCleanup: () => void = () => undefined;
/** Resolves once disallowed offline copies are removed. */
const cleanupDone = new Promise<void>((resolve) => (resolveCleanup = resolve));
const drafts = new FieldDrafts();
const margin = new Margin();

/** Looks at the text's ancestors, because the rail may not be in the document yet. */
function hostOf(root: HTMLElement, onEvent: OnEvent): Host {
  return { root, margin: root.closest("[data-rail]") ? margin : null, onEvent };
}

function mountReader(element: HTMLElement, options: string, onEvent: OnEvent): ReaderHandle {
  const parsed = JSON.parse(options) as ReaderOptions;
  return deferredReader(async (emit) => {
    const { openReader } = await whenLoaded(loadReader);
    return () => openReader(element, parsed, emit, preloadWriter);
  }, hostOf(element, onEvent));
}

function mount(element: HTMLElement, options: string, onEvent: OnEvent): EditorHandle {
  const parsed = JSON.parse(options) as EditorOptions;
  return deferredEditor(async (emit) => {
    const { openEditor } = await whenLoaded(loadEditor);
    // Preloaded so that unsent changes can be downloaded offline.
    void whenLoaded(() => import("../features/offline/download.ts"));
    return () => openEditor(element, parsed, emit);
  }, hostOf(element, onEvent));
}

const quorum = {
  /** Mounts the live text into an empty element. Options: `EditorOptions`; events: `PageEvent`; both JSON. */
  mountEditor(element: HTMLElement, options: string, onEvent: OnEvent) {
    editor = (early?.adopt(element, options, onEvent) && editor) ?? mount(element, options, onEvent);
    early = null;
    shownText = editor;
    return editor;
  },
  /** Calls back once the early text can be used or times out, or immediately if there is none. */
  whenOpened(action: () => void): void {
    if (!early) return action();
    // Also waits two frames for it to paint, since it measures its lines in the first. Hidden pages do not paint.
    void early.opened.then(() => (document.hidden ? action() : requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(action)))));
  },
  /** Enhances the rendered text in an element. Options: `ReaderOptions`; events: `PageEvent`; both JSON. */
  mountReader(element: HTMLElement, options: string, onEvent: OnEvent) {
    shownText = early?.adopt(element, options, onEvent) ?? mountReader(element, options, onEvent);
    early = null;
    return shownText;
  },
  /** Joins the people on a proposal's page. Commands: `MeetingCommand` as JSON. */
  attend: (onCommand: OnEvent) => deferredMeeting(onCommand, () => shownText),
  focusInPlace,
  focusById,
  focusAndReveal,
  holdThroughRedraw,
  isBrokenDiagram: async (source: string): Promise<boolean> => (await whenLoaded(() => import("../embeds/diagrams/mermaid.ts"))).isBroken(source),
  showChanges(view: Uint32Array): void {
    // The view is of WebAssembly's memory, and lasts only for this call.
    const numbers = [...view];
    void loadNow(() => import("../reader/comparison/unseen-changes.ts")).then((code) => code?.showChanges(numbers));
  },
  remember,
  recall,
  pasteList,
  openDialog,
  isSingleKey,
  isTyping,
  margin: margin as MarginHandle,
  wakeOnUse,
  pageBuild,
  compareBuilds,
  /** For the parts of the WebAssembly module (`make/site/parts.js`). */
  whenLoaded,
  /** Subscribes to server change hints until closed. */
  listen,
  /** "light", "dark" or "system". */
  setTheme,
  /** Reports the signed-in user (`SignedInUser` as JSON). Offline housekeeping follows after page load. */
  arrive(arrival: string) {
    if (arrival === userJson) return;
    userJson = arrival;
    const parsed = JSON.parse(arrival) as SignedInUser;
    storeUser(parsed);
    drafts.setUser(parsed);
    // Code that arrives late must not act on an earlier list of teams.
    void whenLoaded(() => import("../features/offline/startup.ts")).then(({ prepareOffline }) => prepareOffline(JSON.parse(userJson) as SignedInUser, drafts)).then(resolveCleanup, resolveCleanup);
  },
  /** Reports that no one is signed in, and removes everything but unsent changes. */
  nobody(): void {
    clearUser();
    // By the time the code arrives, somebody may have signed in from another tab.
    void whenLoaded(() => import("../sync/offline/copies.ts")).then(({ removeOtherAccounts }) => removeOtherAccounts(lastUser()?.account ?? null)).catch(() => undefined);
  },
  /** Caches a proposal that is viewed outside the editor (`EditorOptions` as JSON), or removes a copy that is no longer allowed. */
  see(options: string): void {
    const parsed = JSON.parse(options) as EditorOptions;
    if (parsed.copy) void whenLoaded(() => import("../features/offline/startup.ts")).then(({ cacheViewedProposal }) => cacheViewedProposal(parsed)).catch(() => undefined);
    else void whenLoaded(() => import("../sync/offline/copies.ts")).then(({ removeCopy }) => removeCopy(parsed.account, parsed.proposal)).catch(() => undefined);
  },
  /** Saves a field's draft for the current team. An empty text deletes it. */
  keepField(field: string, text: string, path?: string): void {
    drafts.save({ team: currentTeam(path) ?? "", field, text }, document.querySelector(".review-bar[data-restricted]") !== null);
    noteDraftStored();
  },
  /** Changes a draft of a page that may have been left. */
  replaceField: (field: string, text: string, path?: string): void => drafts.replace({ team: currentTeam(path) ?? "", field, text }),
  /** Returns a field's draft, or null. */
  keptField(field: string, path?: string): Promise<string | null> {
    return drafts.load(currentTeam(path) ?? "", field);
  },
  /** Returns the drafts of the fields whose names start alike. */
  keptFields(prefix: string, path?: string): Promise<(string | null)[]> {
    return drafts.loadAll(currentTeam(path) ?? "", prefix);
  },
  /** Returns the names of the fields that may have a draft. */
  keptFieldNames: (path?: string): Promise<string[]> => drafts.names(currentTeam(path) ?? ""),
  writeComment,
  newCommentId,
  typedComment,
  /** Loads the passage that a suggestion's form is about. */
  async openPassage(proposal: string, selection: string): Promise<string> {
    return (await loadWriter()).openPassage(proposal, selection, textCommands()?.origin);
  },
  /** Returns the edit that gives that passage the typed words. */
  async rewordPassage(passage: string, typed: string): Promise<string> {
    return (await loadWriter()).rewordPassage(passage, typed, textCommands()?.origin);
  },
  /** Returns the visible words of a conflict's passage. */
  async conflictWords(source: string): Promise<string> {
    return (await loadWriter()).conflictWords(source);
  },
  /** Returns the edit that gives that passage the typed words. */
  async rewordConflict(source: string, typed: string): Promise<string> {
    return (await loadWriter()).rewordConflict(source, typed);
  },
  /** Reports that a request for the page has started (true) or finished (false). */
  awaits: setLoading,
  /** Renders an account's offline copies into an empty element. */
  async showDevice(place: HTMLElement, account: string): Promise<void> {
    const { showDevice } = await whenLoaded(() => import("../features/offline/settings.ts"), true);
    await cleanupDone;
    await showDevice(place, account);
  },
  /** Renders the import of an archive into an empty element. Its work stops when the element leaves the document. */
  async showImport(place: HTMLElement, team: string): Promise<void> {
    (await whenLoaded(() => import("../features/import/view/page.ts"), true)).showImport(place, team);
  },
  /** Shows the guide for a page of the user's sample, or removes it if the path is empty. */
  showGuide(path: string): void {
    if (path === guidePath) return;
    guidePath = path;
    // Code that arrives late must not act on an earlier page.
    void whenLoaded(() => import("../features/guide/guide.ts")).then(({ showGuide }) => showGuide(guidePath));
  },
  /** Creates a passkey or signs with one. The options and the answer are JSON. */
  async askForPasskey(options: string, creates: boolean): Promise<string> {
    return (await import("../features/page/signing-in/passkeys.ts")).askForPasskey(options, creates);
  },
  /** Counts an account's changes that exist only on this device or in this page. */
  async unsent(account: string): Promise<number> {
    const counts = await Promise.all(accountsOf(account).map(async (own) => (await countUnsentChanges(own)) + drafts.localTexts(own).length));
    return counts.reduce((sum, count) => sum + count, countMemoryOnlyChanges());
  },
  /** Downloads every text with unsent changes as a file. */
  async download(account: string): Promise<void> {
    for (const own of accountsOf(account)) await (await import("../features/offline/download.ts")).download(own, drafts.localTexts(own));
  },
  /** Removes an account's offline copies, drafts and recent choices. Check `unsent` first. */
  async wipe(account: string): Promise<void> {
    forgetChoices(account);
    forgetReviews();
    const accounts = accountsOf(account);
    for (const own of accounts) drafts.wipe(own);
    broadcastSignOut();
    clearUser();
    await Promise.all(accounts.map(wipeOnSignOut));
  },
};

declare global {
  interface Window {
    /** The TypeScript side of the product, bound in `app/src/editor.rs`. */
    quorum: typeof quorum;
  }
}

window.quorum = quorum;
takeSetUpCode();
holdRequestsDuringRenewal();
shieldComposition();
trackTyping();
trackTypedFields();
syncThemeAcrossTabs();
onSignOutElsewhere(() => userJson && drafts.wipe((JSON.parse(userJson) as SignedInUser).account));
localiseTimes();
sendBrowserZone();
installFocusRecovery();
trackListScrolling();
trackReturns();
keepFormsInView();
installPointerCapture();
announceNavigation();
trackLinkNavigation();
installEnlargeButtons();
keepFragmentThroughSignIn();
installLinkTargets();
installFolds();
installContinueAs();
enhanceTemplateFields();
installCommentFields();
closeMenusOnChoice();
holdBackRouter();
preloadTextCode();
wakeRestingElements();
const earlyEditor = EarlyText.editorIn(document, mount);
editor = earlyEditor?.handle ?? null;
early = earlyEditor ?? EarlyText.readerIn(document, mountReader, loadReader);
if (document.documentElement.hasAttribute("data-offline")) void whenLoaded(() => import("../features/offline/offline-page.ts")).then(({ showOfflinePage }) => showOfflinePage());
else listenForShortcuts(() => editor, () => shownText);
addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLTextAreaElement && target.closest(".thread-form, .verdict-form") && target.value.includes("@"))) return;
  void whenLoaded(() => import("../features/comments/comment-mentions.ts")).then(({ attachMentions }) => attachMentions(target));
});
if (isMac) document.documentElement.dataset["mac"] = "";
// Also for signed-out pages and the offline page, which load chunks lazily too.
lockRelease(import.meta.url);
