/** The rows under "This device" in the settings, which list and remove offline copies. */
import { createEl } from "../../base/dom/dom.ts";
import { openDialog } from "../../base/viewport/dialogs.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { download, downloadCopy } from "./download.ts";
import { wipe } from "../../sync/offline/store.ts";
import { listCopies, removeSynced, type CopySummary } from "../../sync/offline/copies.ts";
import { copyList, noStorageNotice } from "./copy-list.ts";
import { pluralise, formatSize } from "./labels.ts";
import { persistenceRow } from "./persistence-notice.ts";
import { settingRow } from "./setting-row.ts";

/** Renders the rows into `place`, with an optional status message. */
export async function showDevice(place: HTMLElement, account: string, message = ""): Promise<void> {
  let copies: CopySummary[];
  try {
    copies = await listCopies(account);
  } catch {
    place.replaceChildren(noStorageNotice());
    return;
  }
  const persistence = await persistenceRow();
  const detail = createEl("span", "detail", `${copies.length === 0 ? "Nothing on this device yet." : summary(copies)} ${message}`.trim());
  detail.tabIndex = -1;
  if (copies.length === 0) {
    place.replaceChildren(settingRow("div", "Offline copies", detail), persistence);
  } else {
    const remove = button("button compact", "Remove…");
    remove.setAttribute("aria-label", "Remove copies from this device");
    remove.addEventListener("click", () => void removeCopies(place, account, copies));
    place.replaceChildren(settingRow("div", "Offline copies", detail, remove), copiesFold(account, copies), persistence);
  }
  // The button that had the focus is gone, and the line says what has happened.
  if (message !== "") focusInPlace(detail);
}

/** The list starts open if it holds changes that are nowhere else. */
function copiesFold(account: string, copies: readonly CopySummary[]): HTMLElement {
  const toggle = createEl("span", "button quiet compact");
  toggle.dataset["closed"] = "Show";
  toggle.setAttribute("aria-hidden", "true");
  const detail = createEl("span", "detail", "They open without a network. Signing out removes them.");
  const offline = createEl("a", "small", "Open the offline page");
  offline.href = "/offline";
  offline.rel = "external";
  const [fold, body] = [createEl("details", "setting-fold"), createEl("div", "stack tight")];
  body.append(copyList(copies, (label) => void downloadCopy(account, label)), offline);
  fold.append(settingRow("summary", "Stored texts", detail, toggle), body);
  fold.open = totalUnsent(copies) > 0;
  return fold;
}

/** "3 texts, 120 KB. 2 changes are not on the server." */
function summary(copies: readonly CopySummary[]): string {
  const bytes = copies.reduce((sum, copy) => sum + copy.bytes, 0);
  const unsent = totalUnsent(copies);
  const rest = unsent === 0 ? "Everything is on the server too." : `${pluralise(unsent, "change")} ${unsent === 1 ? "is" : "are"} not on the server.`;
  return `${pluralise(copies.length, "text")}, ${formatSize(bytes)}. ${rest}`;
}

function totalUnsent(copies: readonly CopySummary[]): number {
  return copies.reduce((sum, copy) => sum + copy.unsent, 0);
}

async function removeCopies(place: HTMLElement, account: string, copies: readonly CopySummary[]): Promise<void> {
  const unsent = totalUnsent(copies);
  const choice = await confirmRemoval(account, unsent);
  if (choice === "") return;
  await (choice === "all" ? wipe(account) : removeSynced(account));
  const left = choice === "sent" && unsent > 0;
  await showDevice(place, account, left ? "Copies removed. Your unsent changes are still on this device." : "Copies removed.");
}

/** Resolves to "" (cancel), "sent" (remove synced copies) or "all" (also remove unsent changes). */
function confirmRemoval(account: string, unsent: number): Promise<string> {
  const title = unsent === 0 ? "Remove offline copies?" : "Remove unsent changes?";
  const dialog = createEl("dialog", unsent === 0 ? "dialog" : "dialog wide");
  dialog.setAttribute("aria-label", title);
  const [head, body, actions] = [createEl("header"), createEl("div", "body stack"), createEl("div", "actions")];
  head.append(createEl("h2", "", title));
  body.append(createEl("p", "", consequence(unsent)), actions);
  actions.append(closeButton(dialog, "button", "Cancel", ""));
  if (unsent > 0) {
    const files = button("button", "Download the texts");
    files.addEventListener("click", () => void download(account));
    actions.append(files, closeButton(dialog, "button danger", "Remove all", "all"));
  }
  actions.append(closeButton(dialog, "button primary", unsent === 0 ? "Remove copies" : "Remove synced copies", "sent"));
  dialog.append(head, body);
  document.body.append(dialog);
  openDialog(dialog);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue);
    });
  });
}

function consequence(unsent: number): string {
  if (unsent === 0) return "Everything is on the server too. A text is stored again when you next open it.";
  const many = unsent === 1 ? "One change is only on this device. If you remove all, it is lost." : `${unsent} changes are only on this device. If you remove all, they are lost.`;
  return `${many} To keep your changes, open each text online and wait for “Saved”.`;
}

function closeButton(dialog: HTMLDialogElement, className: string, text: string, choice: string): HTMLButtonElement {
  const element = button(className, text);
  element.addEventListener("click", () => dialog.close(choice));
  return element;
}

function button(className: string, text: string): HTMLButtonElement {
  const element = createEl("button", className, text);
  element.type = "button";
  return element;
}
