/** Syntax errors and findings as CodeMirror diagnostics. */
import type { Action, Diagnostic } from "@codemirror/lint";
import { EditorView } from "@codemirror/view";

import { createEl } from "../../base/dom/dom.ts";
import { announce } from "../../base/dom/toast.ts";
import { textField } from "../controls/form/fields.ts";
import { showForm } from "../controls/form/form.ts";
import { callWorkerOnCurrentText, type Finding } from "./worker-client.ts";

const SEVERITIES = { error: "error", warning: "warning", note: "hint" } as const;

/** Converts findings to diagnostics, with quick fixes if the text is editable. */
export function toDiagnostics(marks: readonly Finding[], editable: boolean): Diagnostic[] {
  return marks.map((mark) => ({
    from: mark.from,
    to: mark.to,
    severity: SEVERITIES[mark.severity],
    message: mark.says,
    ...(mark.answers.length > 0 ? { renderMessage: () => renderQuestion(mark.says) } : {}),
    actions: editable ? quickFixes(mark) : [],
    ...(mark.rule === null ? {} : { source: mark.rule }),
  }));
}

/** The first line is the question, and the rest says why it matters. */
function renderQuestion(says: string): Node {
  const [question = ""] = says.split("\n");
  const message = createEl("span", "", says.slice(question.length));
  message.prepend(createEl("strong", "", question));
  return message;
}

function quickFixes({ instead, acceptable, answers, key }: Finding): Action[] {
  const fix = {
    name: `Change to “${instead}”`,
    apply: (view: EditorView, from: number, to: number) => view.dispatch({ changes: { from, to, insert: instead! } }),
  };
  const accept = { name: "Accept", apply: (view: EditorView, from: number) => void acceptFinding(view, key, from) };
  const answering = answers.map(([name, words]) => ({ name, apply: (view: EditorView) => void write(view, key, words, false) }));
  return [...(instead === null ? [] : [fix]), ...answering, ...(acceptable ? [accept] : [])];
}

async function acceptFinding(view: EditorView, key: string, from: number): Promise<void> {
  const fields = [textField("reason", "Why is this risk acceptable?")];
  const answer = await showForm(view, { title: "Accept the risk", fields, at: () => view.coordsAtPos(Math.min(from, view.state.doc.length)) });
  const reason = String(answer?.get("reason") ?? "").trim();
  if (reason) await write(view, key, reason, true);
}

/** Writes an answer or an acceptance as one edit. The worker finds the finding again, because the text may have changed. */
async function write(view: EditorView, key: string, words: string, isReason: boolean): Promise<void> {
  const changes = await callWorkerOnCurrentText(view, "edit", key, words, isReason).catch(() => undefined);
  if (changes === null) return announce("The text no longer has this finding.");
  if (changes === undefined || view.state.readOnly) return announce("That did not work. Try again.");
  view.dispatch({ changes, effects: EditorView.announce.of(`Written: ${changes.insert.trim()}`) });
}
