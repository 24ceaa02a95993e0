/** The place where an archive is dropped or chosen. */
import { createEl, createIcon } from "../../../base/dom/dom.ts";
import { type Choice, droppedChoice } from "../read/choice.ts";
import { box, button } from "./elements.ts";

/** Returns the drop zone. While it is shown, the whole page takes a drop. */
export function chooser(onChoice: (choice: Choice) => void, signal: AbortSignal): HTMLElement {
  const [folder, files] = [fileInput(onChoice), fileInput(onChoice)];
  folder.webkitdirectory = true;
  const zone = box(
    "div",
    "drop",
    createIcon("upload"),
    createEl("strong", "", "Drop a folder, a zip file or some files here"),
    box(
      "div",
      "line",
      button("button", "Choose a folder", () => folder.click()),
      button("button", "Choose a zip or files", () => files.click()),
    ),
    createEl(
      "p",
      "small muted",
      "Markdown, Word (.docx) and HTML with their pictures, such as a git checkout or an export from Google Docs or Confluence.",
    ),
    createEl("p", "small muted", "You see what would be imported, and can correct it, before anything is made."),
    folder,
    files,
  );
  const onDrag = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    // Also without the zone, because the browser would leave the page to show the file.
    event.preventDefault();
    zone.toggleAttribute("data-over", event.type === "dragover");
    if (event.type === "dragover") event.dataTransfer.dropEffect = zone.isConnected ? "copy" : "none";
    const choice = event.type === "drop" && zone.isConnected ? droppedChoice(event.dataTransfer) : [];
    if (choice.length > 0) onChoice(choice);
  };
  for (const type of ["dragover", "dragleave", "drop"] as const) document.addEventListener(type, onDrag, { signal });
  return zone;
}

function fileInput(onChoice: (choice: Choice) => void): HTMLInputElement {
  const input = Object.assign(createEl("input"), { type: "file", multiple: true, hidden: true });
  input.addEventListener("change", () => {
    const files = Array.from(input.files ?? []);
    // So that choosing the same files again is a change.
    input.value = "";
    if (files.length > 0) onChoice(files);
  });
  return input;
}
