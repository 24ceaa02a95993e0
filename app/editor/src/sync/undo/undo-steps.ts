/**
 * Undo step boundaries. Consecutive typing is one step, consecutive deleting is another, and any other edit is its own. Otherwise text typed and deleted
 * within one step could not be restored.
 */
import { isolateHistory } from "@codemirror/commands";
import { Annotation, EditorState, StateField, Transaction, type Extension } from "@codemirror/state";
import { ySyncAnnotation } from "y-codemirror.next";

/** Marks an edit that the editor makes by itself. */
export const repairs = Annotation.define<true>();

type Kind = "typing" | "deleting";

/** The last local edit, if the next one may join it, and where it left the caret. */
const lastEdit = StateField.define<{ kind: Kind; caret: number } | null>({
  create: () => null,
  update(last, tr) {
    if (!tr.docChanged) return last;
    if (!isLocal(tr)) return last && { ...last, caret: tr.changes.mapPos(last.caret) };
    const kind = kindOf(tr);
    return kind && { kind, caret: tr.newSelection.main.head };
  },
});

/** Also applies to CodeMirror's history, which undoes suggestions. */
export const undoSteps: Extension = [
  lastEdit,
  EditorState.transactionExtender.of((tr) => (beginsStep(tr) ? { annotations: isolateHistory.of("before") } : null)),
];

/** Whether an edit starts a new undo step, however soon it follows the last. */
export function beginsStep(tr: Transaction): boolean {
  if (!tr.docChanged || !isLocal(tr)) return false;
  const last = tr.startState.field(lastEdit, false);
  if (!last || last.kind !== kindOf(tr)) return true;
  // An input method selects and replaces its own text.
  if (continuesComposition(tr)) return false;
  const { empty, head } = tr.startState.selection.main;
  return !empty || head !== last.caret;
}

/** Whether an edit respells an input method's unfinished text. It joins the last step, however long the choice took. */
export function continuesComposition(tr: Transaction): boolean {
  return tr.isUserEvent("input.type.compose") && !tr.isUserEvent("input.type.compose.start");
}

/** Whether the editor is putting a table right after a colleague's change. A repair joins the last step, because the user did not make it. */
export function isRepair(tr: Transaction): boolean {
  return tr.annotation(repairs) === true;
}

function isLocal(tr: Transaction): boolean {
  return !tr.annotation(ySyncAnnotation) && !tr.annotation(Transaction.remote) && !isRepair(tr);
}

function kindOf(tr: Transaction): Kind | null {
  if (tr.isUserEvent("input.type")) return "typing";
  const isKey = tr.isUserEvent("delete.backward") || tr.isUserEvent("delete.forward");
  let deleted = "";
  if (isKey) tr.changes.iterChangedRanges((from, to) => (deleted += tr.startState.sliceDoc(from, to)));
  return /^.$/su.test(deleted) ? "deleting" : null;
}
