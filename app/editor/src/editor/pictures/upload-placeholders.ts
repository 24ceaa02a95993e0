/** Placeholders that show the progress or failure of picture uploads. */
import type { Extension } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

import { syncFocus, EDITOR_PART } from "../basics/focus.ts";
import { tokens } from "../basics/editor-theme.ts";
import { uploader } from "./uploader.ts";
import { uploads, type UploadStage, type Upload } from "./uploads.ts";

const { UI, MUTED, RAISED, BORDER, ACCENT, ACCENT_SOFT } = tokens;

class UploadPlaceholder extends WidgetType {
  readonly #id: number;
  readonly #name: string;
  readonly #stage: UploadStage;

  constructor({ id, name, stage }: Upload) {
    super();
    this.#id = id;
    this.#name = name;
    this.#stage = stage;
  }

  override eq(other: UploadPlaceholder): boolean {
    return other.#id === this.#id && other.#stage === this.#stage;
  }

  override toDOM(view: EditorView): HTMLElement {
    const element = document.createElement("span");
    element.className = "cm-upload";
    element.setAttribute(EDITOR_PART, "");
    element.addEventListener("focusout", () => syncFocus(view));
    const cancel = () => view.plugin(uploader)?.cancel(this.#id);
    if (this.#stage.kind === "sending") {
      element.append(progressBar(this.#name, this.#stage.progress), textSpan("cm-upload-name", this.#name), button(view, "Cancel", cancel));
    } else {
      element.classList.add("cm-upload-failed");
      element.append(textSpan("cm-upload-name", this.#name), textSpan("cm-upload-why", this.#stage.message));
      if (this.#stage.retryable) element.append(button(view, "Try again", () => view.plugin(uploader)?.retry(this.#id)));
      element.append(button(view, "Dismiss", cancel));
    }
    return element;
  }

  /** Updates the progress bar in place so that a focused button keeps focus. */
  override updateDOM(element: HTMLElement, _view: EditorView, from: this): boolean {
    const bar = element.querySelector("progress");
    if (!bar || from.#id !== this.#id || this.#stage.kind !== "sending") return false;
    bar.value = this.#stage.progress;
    return true;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

function progressBar(name: string, progress: number): HTMLElement {
  const bar = document.createElement("progress");
  bar.max = 1;
  bar.value = progress;
  bar.setAttribute("aria-label", `Uploading ${name}`);
  return bar;
}

function textSpan(name: string, text: string): HTMLElement {
  const element = document.createElement("span");
  element.className = name;
  element.textContent = text;
  return element;
}

function button(view: EditorView, name: string, action: () => void): HTMLButtonElement {
  const element = document.createElement("button");
  element.type = "button";
  element.textContent = name;
  // Keeps the caret in the text.
  element.addEventListener("mousedown", (event) => event.preventDefault());
  element.addEventListener("click", () => {
    action();
    view.focus();
  });
  return element;
}

const style = EditorView.theme({
  ".cm-upload": { display: "inline-flex", flexWrap: "wrap", alignItems: "center", gap: "4px 10px", maxInlineSize: "100%", padding: "4px 6px 4px 12px", marginBlock: "2px", fontFamily: UI, fontSize: "0.8125rem", lineHeight: "1.5", backgroundColor: RAISED, border: `1px dashed ${BORDER}`, borderRadius: "8px", verticalAlign: "middle" },
  ".cm-upload-failed": { borderStyle: "solid", borderInlineStart: "3px solid var(--danger, oklch(0.6 0.2 25))" },
  ".cm-upload-name": { fontWeight: "600", overflowWrap: "anywhere" },
  ".cm-upload-why": { color: MUTED },
  ".cm-upload progress": { inlineSize: "6rem", accentColor: ACCENT },
  ".cm-upload button": { minBlockSize: "24px", padding: "2px 8px", margin: "0", border: "0", borderRadius: "5px", background: "none", color: ACCENT, font: "inherit", cursor: "pointer" },
  ".cm-upload button:hover": { backgroundColor: ACCENT_SOFT },
  ".cm-upload button:focus-visible": { outline: `2px solid ${ACCENT}`, outlineOffset: "-1px" },
});

export const uploadPlaceholders: Extension = [
  uploads,
  EditorView.decorations.compute([uploads], (state) =>
    Decoration.set(state.field(uploads).map((upload) => Decoration.widget({ widget: new UploadPlaceholder(upload), side: -1 }).range(upload.at)), true),
  ),
  style,
];
