/** The "This device" section of the settings, which lists and removes offline copies. */
import { createEl, createIcon } from "../ui/dom.ts";
import { openDialog } from "../viewport/dialogs.ts";
import { download, downloadCopy } from "./download.ts";
import { wipe } from "./store.ts";
import { listCopies, removeSynced, type CopySummary } from "./copies.ts";
import { copyList, noStorageNotice } from "./copy-list.ts";
import { pluralise, formatSize } from "./labels.ts";
import { persistenceNotice } from "./persistence-notice.ts";

/** Renders the section into `place`, with an optional status message. */
export async function showDevice(place: HTMLElement, account: string, message = ""): Promise<void> {
  let copies: CopySummary[];
  try {
    copies = await listCopies(account);
  } catch {
    place.replaceChildren(noStorageNotice());
    return;
  }
  const persistence = await persistenceNotice();
  const status = createEl("p", "small muted", message);
  status.setAttribute("role", "status");
  if (copies.length === 0) {
    place.replaceChildren(createEl("p", "muted", "Nothing on this device yet."), status, persistence);
    return;
  }
  const remove = button("button danger", "Remove copies from this device");
  remove.prepend(createIcon("trash-2"));
  remove.addEventListener("click", () => void removeCopies(place, account, copies));
  const actions = createEl("div", "line");
  actions.append(remove, status);
  const list = copyList(copies, (label) => void downloadCopy(account, label));
  place.replaceChildren(createEl("p", "", summary(copies)), list, actions, persistence);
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

/** Removes synced copies immediately, but asks first if there are unsent changes. */
async function removeCopies(place: HTMLElement, account: string, copies: readonly CopySummary[]): Promise<void> {
  const unsent = totalUnsent(copies);
  const choice = unsent === 0 ? "sent" : await confirmRemoval(account, unsent);
  if (choice === "") return;
  await (choice === "all" ? wipe(account) : removeSynced(account));
  const left = choice === "sent" && unsent > 0;
  await showDevice(place, account, left ? "Copies removed. Your unsent changes are still on this device." : "Copies removed.");
}

/** Resolves to "" (cancel), "sent" (remove synced copies) or "all" (also remove unsent changes). */
function confirmRemoval(account: string, unsent: number): Promise<string> {
  const title = "Remove unsent changes?";
  const dialog = createEl("dialog", "dialog wide");
  dialog.setAttribute("aria-label", title);
  const [head, body, actions] = [createEl("header"), createEl("div", "body stack"), createEl("div", "actions")];
  head.append(createEl("h2", "", title));
  const many = unsent === 1 ? "One change is only on this device. If you remove all, it is lost." : `${unsent} changes are only on this device. If you remove all, they are lost.`;
  body.append(createEl("p", "", `${many} To keep your changes, open each text online and wait for “Saved”.`), actions);
  const files = button("button", "Download the texts");
  files.addEventListener("click", () => void download(account));
  actions.append(closeButton(dialog, "button", "Cancel", ""), files, closeButton(dialog, "button danger", "Remove all", "all"));
  actions.append(closeButton(dialog, "button primary", "Remove synced copies", "sent"));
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
