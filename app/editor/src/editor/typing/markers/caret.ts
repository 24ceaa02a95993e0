/** Moves the caret as if hidden markers were not there. */
import {
  CharCategory,
  EditorSelection,
  type EditorState,
  findClusterBreak,
  type Transaction,
  type TransactionSpec,
} from "@codemirror/state";
import { Direction, type EditorView, type KeyBinding } from "@codemirror/view";

import { tableAt } from "../../../markdown/table/grid.ts";
import { escapesIn, inlineMarkers, lineMarks, type Marker, skip } from "../../preview/visible/spans.ts";

/** The box around code shows on which side of its marker the caret is, so both sides are stops. */
const withoutCode = (markers: readonly Marker[]): Marker[] => markers.filter(({ kind }) => kind !== "InlineCode");

/** Of the positions that look the same, returns the one where typing continues the words before. The end of a link, line or cell continues nothing. */
function restingPlace(state: EditorState, head: number): number {
  const at = skip(escapesIn(state, head, head), skip(lineMarks(state, head), head, true), false);
  if (/^( *\||\n|$)/.test(state.sliceDoc(at, at + 80))) return at;
  const markers = withoutCode(inlineMarkers(state, at));
  const [start, end] = [skip(markers, at, false), skip(markers, at, true)];
  return markers.find(({ kind, from, to }) => kind === "Link" && to - from > 1 && start <= from && to <= end)?.to ?? start;
}

/** The transaction filter for a caret that the user has moved. */
export function restCaret(tr: Transaction): Transaction | readonly TransactionSpec[] {
  const { main, ranges } = tr.newSelection;
  if (tr.docChanged || !tr.isUserEvent("select") || ranges.length > 1) return tr;
  // A drag over hidden markers alone looks like a caret.
  const isUnseen = (): boolean =>
    tr.isUserEvent("select.pointer") && skip(inlineMarkers(tr.startState, main.from), main.from, true) >= main.to;
  if (!main.empty && !isUnseen()) return tr;
  const at = restingPlace(tr.startState, main.head);
  return at === main.head && main.empty
    ? tr
    : [tr, { selection: EditorSelection.create([EditorSelection.cursor(at, main.assoc, undefined, main.goalColumn)]) }];
}

/** Returns the place from which one step in a direction passes a character that can be seen. */
export function takeOff(state: EditorState, forward: boolean, action: "move" | "select" | "delete"): number {
  const { head } = state.selection.main;
  const inline = inlineMarkers(state, head);
  const inText = skip(action === "move" ? withoutCode(inline) : inline, head, forward);
  // Backspace deletes a line's mark, and the first line has nothing before it.
  const at = action === "delete" && !forward ? inText : skip(lineMarks(state, head), inText, forward);
  return at === 0 ? inText : at;
}

/** Returns where the next word ends or the last one starts. Null leaves the step to CodeMirror: no marker is hidden, or the line or cell is left. */
export function wordEdge(state: EditorState, forward: boolean): number | null {
  const { head } = state.selection.main;
  const line = state.doc.lineAt(head);
  const markers = [...lineMarks(state, head), ...inlineMarkers(state, head)];
  const categorise = state.charCategorizer(head);
  let [at, word]: [number, CharCategory] = [head, CharCategory.Space];
  while (markers.length > 0) {
    const from = skip(markers, at, forward);
    const to = line.from + findClusterBreak(line.text, from - line.from, forward);
    const character = state.sliceDoc(Math.min(from, to), Math.max(from, to));
    const category = categorise(character);
    if (character === "|" && tableAt(state, head)) return word === CharCategory.Space ? null : at;
    if (from === to || (word !== CharCategory.Space && category !== word)) break;
    [at, word] = [to, category];
  }
  return at === head ? null : at;
}

/** Moves to `takeOff` and declines, so that the key's usual command makes the step. */
function prepare(view: EditorView, forward: boolean, action: Parameters<typeof takeOff>[2]): false {
  const { empty, anchor, head } = view.state.selection.main;
  const at = empty || action === "select" ? takeOff(view.state, forward, action) : head;
  if (at !== head) view.dispatch({ selection: { anchor: empty ? at : anchor, head: at } });
  return false;
}

function byWord(view: EditorView, forward: boolean, action: Parameters<typeof takeOff>[2]): boolean {
  const { empty, anchor, head } = view.state.selection.main;
  const at = (empty || action === "select") && !(action === "delete" && view.state.readOnly) ? wordEdge(view.state, forward) : null;
  if (at === null) return prepare(view, forward, action === "move" && empty ? "select" : action);
  if (action !== "delete")
    view.dispatch({ selection: { anchor: action === "select" ? anchor : at, head: at }, scrollIntoView: true, userEvent: "select" });
  else {
    const [from, to] = [Math.min(at, head), Math.max(at, head)];
    view.dispatch({
      changes: { from, to },
      selection: { anchor: from },
      scrollIntoView: true,
      userEvent: forward ? "delete.forward" : "delete.backward",
    });
  }
  return true;
}

function arrowKeys(key: string, isRight: boolean): KeyBinding[] {
  const inLine = (view: EditorView): boolean => isRight === (view.textDirectionAt(view.state.selection.main.head) === Direction.LTR);
  return [
    { key, run: (view) => prepare(view, inLine(view), "move"), shift: (view) => prepare(view, inLine(view), "select") },
    {
      key: `Mod-${key}`,
      mac: `Alt-${key}`,
      run: (view) => byWord(view, inLine(view), "move"),
      shift: (view) => byWord(view, inLine(view), "select"),
    },
  ];
}

function deleteKeys(key: string, forward: boolean): KeyBinding[] {
  return [
    { key, run: (view) => prepare(view, forward, "delete") },
    { key: `Mod-${key}`, mac: `Alt-${key}`, run: (view) => byWord(view, forward, "delete") },
  ];
}

export const caretKeys: readonly KeyBinding[] = [
  ...arrowKeys("ArrowLeft", false),
  ...arrowKeys("ArrowRight", true),
  ...deleteKeys("Backspace", false),
  ...deleteKeys("Delete", true),
];
