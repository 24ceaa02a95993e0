/** The palette's dialog. It opens immediately, so that keys typed while the rest loads go into its input. */
import type { EditorHandle } from "../../base/contract/contract.ts";
import { openDialog } from "../../base/viewport/dialogs.ts";

export interface PaletteShell {
  dialog: HTMLDialogElement;
  input: HTMLInputElement;
  editor: EditorHandle | null;
}

/** Opens or closes the palette. Does nothing while another modal dialog is open. */
export function togglePalette(editor: EditorHandle | null): void {
  const open = document.querySelector<HTMLDialogElement>("dialog:modal");
  if (open?.classList.contains("palette")) open.close();
  if (open) return;
  const shell = { ...createDialog(), editor };
  const { dialog, input } = shell;
  // Replays an Enter that was pressed before the rest loaded.
  let entered: KeyboardEvent | null = null;
  input.onkeydown = (event) => (entered = event.key === "Enter" ? event : null);
  void import("./index.ts").then(
    ({ mountPalette }) => {
      input.onkeydown = null;
      if (!dialog.open) return;
      mountPalette(shell);
      if (entered) input.dispatchEvent(new KeyboardEvent(entered.type, entered));
    },
    () => showLoadError(shell),
  );
}

function createDialog(): Pick<PaletteShell, "dialog" | "input"> {
  const dialog = document.createElement("dialog");
  dialog.className = "dialog palette";
  dialog.setAttribute("aria-label", "Command palette");
  const field = dialog.appendChild(document.createElement("div"));
  field.className = "palette-field";
  const input = field.appendChild(document.createElement("input"));
  input.placeholder = "Search or run a command…";
  input.setAttribute("aria-label", "Search designs, headings and people, or run a command");
  for (const [name, value] of Object.entries({ autocomplete: "off", autocapitalize: "off", spellcheck: "false", enterkeyhint: "go", maxlength: "200" })) input.setAttribute(name, value);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  document.body.append(dialog);
  openDialog(dialog);
  return { dialog, input };
}

function showLoadError({ dialog }: PaletteShell): void {
  const text = dialog.appendChild(document.createElement("p"));
  text.className = "palette-said";
  text.setAttribute("role", "alert");
  text.textContent = "This part of Quorum could not be loaded. Check your connection and try again.";
}
