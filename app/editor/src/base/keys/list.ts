/** The keyboard shortcuts dialog, with the switch for single-key shortcuts. */
import { createEl, createIcon } from "../dom/dom.ts";
import { isMac } from "../dom/platform.ts";
import { openDialog } from "../viewport/dialogs.ts";
import { toKeycaps, type Keycap } from "./keycaps.ts";
import { SCOPES, SHORTCUTS, type Shortcut } from "./registry.ts";
import { setSingleKeys, singleKeysOn } from "./single-keys.ts";

/** Opens the dialog. Closing it restores focus. */
export function showShortcuts(): void {
  if (document.querySelector("dialog:modal")) return;
  const dialog = document.createElement("dialog");
  dialog.className = "dialog wide shortcuts";
  dialog.setAttribute("aria-labelledby", "shortcuts-name");
  const body = createEl("div", "body");
  body.append(renderSwitch(), ...SCOPES.map(renderSection));
  dialog.append(renderHeader(dialog), body);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  document.body.append(dialog);
  openDialog(dialog);
}

function renderHeader(dialog: HTMLDialogElement): HTMLElement {
  const header = createEl("header");
  const name = header.appendChild(createEl("h2", "", "Keyboard shortcuts"));
  name.id = "shortcuts-name";
  const help = header.appendChild(createEl("a", "button quiet"));
  help.href = "/help";
  help.append(createIcon("book-open"), "Help");
  help.addEventListener("click", () => dialog.close());
  const close = header.appendChild(createEl("button", "button quiet square"));
  close.type = "button";
  close.setAttribute("aria-label", "Close");
  close.append(createIcon("x"));
  close.addEventListener("click", () => dialog.close());
  return header;
}

function renderSwitch(): HTMLElement {
  const label = createEl("label", "choice");
  const box = label.appendChild(createEl("input"));
  box.type = "checkbox";
  box.checked = singleKeysOn();
  box.addEventListener("change", () => setSingleKeys(box.checked));
  const text = label.appendChild(createEl("span"));
  text.append(
    createEl("strong", "", "Single-key shortcuts"),
    createEl("span", "hint", `When off, single keys do nothing outside text fields on this device. You can still find this list with ${isMac ? "⌘K" : "Ctrl+K"}.`),
  );
  return label;
}

function renderSection(place: (typeof SCOPES)[number]): HTMLElement {
  const section = createEl("section");
  section.append(createEl("h3", "", place), createEl("dl"));
  for (const shortcut of Object.values<Shortcut>(SHORTCUTS)) if (shortcut.in === place) section.lastElementChild!.append(renderShortcut(shortcut));
  return section;
}

function renderShortcut({ description, keys }: Shortcut): HTMLElement {
  const line = createEl("div");
  const pressed = createEl("dd");
  pressed.append(...joinWith(keys.map((each) => joinWith(toKeycaps(each, isMac).map((chord) => joinWith(chord.map(renderKeycap), " ")), " then ")), " or "));
  line.append(createEl("dt", "", description), pressed);
  return line;
}

function joinWith(parts: (Node | string)[][], separator: string): (Node | string)[] {
  return parts.flatMap((part, index) => (index === 0 ? part : [separator, ...part]));
}

/** Renders a key, with a spoken name if its label is a symbol. */
function renderKeycap({ label, spoken }: Keycap): Node[] {
  const cap = createEl("kbd", "", label);
  if (spoken === undefined) return [cap];
  cap.setAttribute("aria-hidden", "true");
  return [cap, createEl("span", "aside", spoken)];
}
