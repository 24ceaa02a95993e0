/** Opens an offline copy in the editor, and returns to the server's page once it is reachable. */
import { actingAs } from "../../base/net/acting.ts";
import type { EditorHandle, Mode, PageEvent } from "../../base/contract/contract.ts";
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { openEditor } from "../../editor/editor.ts";
import type { LabelRow } from "../../sync/offline/store.ts";
import type { StoredUser } from "../../base/session/last-user.ts";
import { timeElement } from "./copy-list.ts";
import { reloadOnce, showOnlineBadge } from "./connectivity.ts";
import { statusTone, statusLabel } from "./labels.ts";

type StatusEvent = Extract<PageEvent, { type: "status" }>;

/** A note for each mode other than writing. */
const MODE_NOTES: Readonly<Record<Mode, string>> = {
  writing: "",
  suggesting: "Your edits become suggestions.",
  reading: "Read only. You could not edit this text when it was last synced.",
};

export function openCopy(main: HTMLElement, { account, name }: StoredUser, label: LabelRow): void {
  document.title = `${label.title} · Quorum`;
  main.className = "page proposal";
  const place = createEl("div", "editor-place");
  const [line, visible, notices] = [createEl("span", "status-line"), createEl("span"), createEl("div")];
  const announced = createEl("span", "aside");
  visible.setAttribute("aria-hidden", "true");
  announced.setAttribute("role", "status");
  notices.setAttribute("role", "status");
  line.append(visible, announced);
  const source = createEl("button", "chip", "Source");
  main.replaceChildren(renderHeader(label, name), notices, renderBar(label.mode, source, line), renderDesk(place));

  let last = "";
  const onReconnect = reconnectHandler(notices, () => editor);
  const onStatus = (event: StatusEvent): void => {
    line.dataset["tone"] = statusTone(event);
    visible.textContent = statusLabel(event);
    if (event.status === last) return;
    last = event.status;
    // "Saving…" comes with every word typed, so it is not announced.
    if (event.status !== "saving") announced.textContent = statusLabel(event);
    onReconnect(event);
  };
  // The first status is emitted while the editor is still being constructed.
  const emit = (event: PageEvent): void => void (event.type === "status" && queueMicrotask(() => onStatus(event)));
  const editor = openEditor(place, { proposal: label.proposal, account, name, mode: label.mode, copy: label }, emit);
  editor.setThreads(label.threads);
  source.type = "button";
  source.setAttribute("aria-pressed", "false");
  source.addEventListener("click", () => {
    const pressed = source.getAttribute("aria-pressed") !== "true";
    source.setAttribute("aria-pressed", String(pressed));
    editor.setSource(pressed);
  });
}

function renderHeader({ title, team, teamName, design, synced }: LabelRow, name: string): HTMLElement {
  const head = createEl("header", "proposal-head");
  const crumbs = createEl("nav", "crumbs");
  crumbs.setAttribute("aria-label", "Breadcrumb");
  const all = createEl("a", "", "On this device");
  all.href = "/offline";
  crumbs.append(all, createEl("span", "", teamName || team), createEl("span", "", `D-${design}`));
  const about = createEl("p", "small muted");
  if (actingAs()) about.append(`You are ${name}. `);
  if (synced) about.append("Last synced ", timeElement(synced), ", with your changes. ");
  about.append("Comments, reviews and history need the network.");
  head.append(crumbs, createEl("h1", "", title || "Untitled"), about);
  return head;
}

function renderBar(mode: Mode, source: HTMLElement, line: HTMLElement): HTMLElement {
  const [bar, state] = [createEl("div", "desk-bar"), createEl("div", "desk-state")];
  state.append(line);
  if (MODE_NOTES[mode] !== "") bar.append(createEl("span", "muted small", MODE_NOTES[mode]));
  bar.append(state, source);
  return bar;
}

function renderDesk(place: HTMLElement): HTMLElement {
  const [desk, text] = [createEl("div", "desk"), createEl("article", "desk-text")];
  text.setAttribute("aria-label", "Text");
  text.append(place);
  desk.append(text);
  return desk;
}

/**
 * Returns a status handler that shows notices in `place`. The editor reconnects and sends its changes first. The page then reloads by itself if the
 * editor is not focused, and otherwise on request.
 */
function reconnectHandler(place: HTMLElement, editor: () => EditorHandle): (event: StatusEvent) => void {
  const reload = (): void => {
    // Unsent changes are on disk, and a live editor would prompt before unloading.
    editor().destroy();
    location.reload();
  };
  let shown = "";
  const show = (tone: string, text: string, label: string): void => {
    // Every pause in typing saves again. Redrawing would repeat the announcement and take focus from the button.
    if (text === shown) return;
    shown = text;
    place.replaceChildren(...(text === "" ? [] : [renderNotice(tone, text, label, reload)]));
  };
  return ({ status, reason }) => {
    const isSaved = status === "saved" || status === "read-only";
    const isRefused = status === "refused" || status === "too-large";
    if (isSaved) showOnlineBadge();
    if (isSaved && !document.activeElement?.closest(".cm-editor") && reloadOnce()) return;
    if (isSaved) show("success", "You are online again, and all changes are saved.", "Continue online");
    else if (isRefused) show("danger", refusalMessage(reason), "See your options");
    else if (status === "offline") show("", "", "");
  };
}

function refusalMessage(reason: StatusEvent["reason"]): string {
  if (reason === "signed-out") return "You are signed out. Your changes stay on this device and are sent when you sign in again.";
  if (reason === "access" || reason === "gone") return "You no longer have access to this text. Your unsent changes stay on this device.";
  return "The server refused your changes. They stay on this device until you decide what to do with them.";
}

function renderNotice(tone: string, content: string, label: string, action: () => void): HTMLElement {
  const [notice, text, button] = [createEl("div", `notice ${tone}`), createEl("div", "", content), createEl("button", "button", label)];
  button.type = "button";
  button.addEventListener("click", action);
  notice.append(createIcon(tone === "success" ? "circle-check" : "circle-alert"), text, button);
  return notice;
}
