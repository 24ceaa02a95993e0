/** The editor in place of a form's textarea, for a template's text. It has no room: the textarea holds the text, and the form saves it. */
import { history, historyKeymap } from "@codemirror/commands";
import { Compartment, EditorState, type Extension, Transaction } from "@codemirror/state";
import { EditorView, keymap, placeholder, type ViewUpdate } from "@codemirror/view";

import { caretOnFocus } from "../typing/caret-on-focus.ts";
import { cleanInput, cleanText } from "../basics/clean-text.ts";
import { textEditing } from "../basics/text-editing.ts";
import { typeOverLines } from "../typing/type-over.ts";
import { undoSteps } from "../../sync/undo/undo-steps.ts";
import { plugins } from "./plugins/index.ts";
import { PreviewSwitch } from "./preview.ts";
import { activeThread } from "../threads/anchors.ts";
import { createEl } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { promptEditing } from "../typing/prompt-editing.ts";

/** It looks like a field, and grows with its text. */
const STYLE = `
.template-editor { --editor-padding: var(--space-4) 0 6rem; min-inline-size: 0; padding-inline: 2.25rem var(--space-4); border: 1px solid var(--border-strong); border-radius: var(--radius-small); background: var(--surface-raised) }
.template-editor:focus-within { border-color: var(--focus); outline: 1px solid var(--focus) }
.template-editor .cm-content { min-block-size: 20rem }
textarea[data-editor][hidden] { display: none }
`;

/** Puts an editor in a textarea's place, and returns what removes the editor. */
export function editTemplate(field: HTMLTextAreaElement): () => void {
  adoptStyles("template-editor", STYLE);
  const hadFocus = document.activeElement === field;
  const [root, access, abort] = [createEl("div", "template-editor"), new Compartment(), new AbortController()];
  // A label would pass every click inside it on to the textarea.
  (field.closest("label") ?? field).after(root);
  const view = new EditorView({
    parent: root,
    doc: cleanText(field.value),
    selection: { anchor: hadFocus ? field.selectionEnd : 0 },
    extensions: [
      access.of(accessOf(field)),
      [cleanInput, caretOnFocus, typeOverLines],
      plugins(null),
      promptEditing,
      keymap.of(historyKeymap),
      textEditing(),
      [history(), undoSteps, activeThread],
      new PreviewSwitch().extension,
      placeholder("Type / to add a heading or a prompt."),
      report(field),
    ],
  });
  field.hidden = true;
  if (hadFocus) view.focus();
  const attributes = new MutationObserver(() => view.dispatch({ effects: access.reconfigure(accessOf(field)) }));
  attributes.observe(field, { attributeFilter: ["readonly", "disabled", "aria-invalid", "aria-describedby"] });
  followValue(field, view, abort.signal);
  for (const label of field.labels) label.addEventListener("click", () => view.focus(), { signal: abort.signal });
  return () => {
    abort.abort();
    attributes.disconnect();
    view.destroy();
    root.remove();
  };
}

function accessOf(field: HTMLTextAreaElement): Extension {
  const isFixed = field.readOnly || field.disabled;
  const label = field.labels[0]?.querySelector(".label") ?? field.labels[0];
  const passed = ["aria-invalid", "aria-describedby"].flatMap((name) =>
    field.hasAttribute(name) ? [[name, field.getAttribute(name)]] : [],
  );
  return [
    EditorState.readOnly.of(isFixed),
    EditorView.editable.of(!isFixed),
    EditorView.contentAttributes.of({
      "aria-label": field.ariaLabel ?? label?.firstChild?.textContent?.trim() ?? "Text of the template",
      ...Object.fromEntries(passed),
      spellcheck: "true",
      autocapitalize: "sentences",
      tabindex: "0",
    }),
  ];
}

/** Fires the events that typing in the textarea would. */
function report(field: HTMLTextAreaElement): Extension {
  let isChanged = false;
  return EditorView.updateListener.of(({ docChanged, focusChanged, state, transactions, view }: ViewUpdate) => {
    if (docChanged && !transactions.some((tr) => tr.annotation(Transaction.remote))) {
      field.value = state.doc.toString();
      isChanged = true;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
    if (!isChanged || !focusChanged || view.hasFocus) return;
    isChanged = false;
    field.dispatchEvent(new Event("change", { bubbles: true }));
  });
}

/** Shows a value that the page sets. No event reports that, so the textarea gets a setter of its own. */
function followValue(field: HTMLTextAreaElement, view: EditorView, signal: AbortSignal): void {
  const show = (): void => {
    const insert = cleanText(field.value);
    if (signal.aborted || insert === view.state.doc.toString()) return;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, annotations: Transaction.remote.of(true) });
  };
  Object.defineProperty(field, "value", {
    configurable: true,
    get: (): string => Reflect.get(HTMLTextAreaElement.prototype, "value", field),
    set(value: string): void {
      Reflect.set(HTMLTextAreaElement.prototype, "value", value, field);
      queueMicrotask(show);
    },
  });
  // The form restores its fields after the event.
  field.form?.addEventListener("reset", () => setTimeout(show), { signal });
}
