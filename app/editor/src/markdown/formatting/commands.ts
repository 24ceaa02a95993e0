/** Markdown key bindings: Enter in lists and quotes, line breaks, and Tab in code. */
import { indentLess, indentMore, insertNewlineKeepIndent } from "@codemirror/commands";
import { deleteMarkupBackward, insertNewlineContinueMarkupCommand } from "@codemirror/lang-markdown";
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type StateCommand } from "@codemirror/state";
import type { Command, KeyBinding } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { SHORTCUTS } from "../../base/keys/registry.ts";

export const markdownKeys: readonly KeyBinding[] = [
  // Outside code, lists and tables, Tab moves focus as usual. Inside them, Escape then Tab does.
  { key: SHORTCUTS.indent.keys[0], run: inCode(indentMore) },
  { key: SHORTCUTS.outdent.keys[0], run: inCode(indentLess) },
  { key: "Enter", run: continueMarkup },
  { key: "Enter", run: breakLine, shift: breakLine },
  { key: "Backspace", run: deleteMarkupBackward },
];

const insertMarkup = insertNewlineContinueMarkupCommand({ nonTightLists: false });

/** Continues a list or quote. An empty item ends the list with a blank line, or the next text would belong to the last item. */
export function continueMarkup({ state, dispatch }: Parameters<StateCommand>[0]): boolean {
  return insertMarkup({
    state,
    dispatch: (tr) => {
      const { head } = tr.newSelection.main;
      const { number, from, text } = tr.newDoc.lineAt(head);
      const isOut = tr.newDoc.length < state.doc.length && !/[^\s>]/.test(text) && number > 1 && /[^\s>]/.test(tr.newDoc.line(number - 1).text);
      const blank = text + state.lineBreak;
      const more = { changes: { from, insert: blank }, selection: { anchor: head + blank.length }, sequential: true };
      dispatch(state.update({ changes: tr.changes, selection: tr.newSelection, scrollIntoView: true, userEvent: "input.continue" }, isOut ? more : {}));
    },
  });
}

/**
 * Inserts a line break without deleting anything. CodeMirror's default removes spaces after the caret, which someone else may just have typed. Code
 * keeps the default for its language-aware indentation.
 */
export function breakLine(target: Parameters<StateCommand>[0]): boolean {
  const { state } = target;
  if (state.readOnly || state.selection.ranges.some(({ head }) => isWithin(state, head, CODE))) return false;
  return insertNewlineKeepIndent(target);
}

const CODE: ReadonlySet<string> = new Set(["FencedCode", "CodeBlock"]);
const ITEM: ReadonlySet<string> = new Set(["ListItem"]);

function inCode(command: StateCommand): Command {
  return (view) => {
    if (view.state.readOnly) return false;
    const line = view.state.doc.lineAt(view.state.selection.main.head);
    const start = line.from + /^\s*/.exec(line.text)![0].length;
    // List indentation (`lists/levels.ts`) loads later, and until then Tab must not move focus out of a list.
    return isWithin(view.state, start, CODE) ? command(view) : isWithin(view.state, start, ITEM);
  };
}

/** Whether the text starting at `at` is inside one of the named nodes. */
function isWithin(state: EditorState, at: number, names: ReadonlySet<string>): boolean {
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, 1); node; node = node.parent) if (names.has(node.name)) return true;
  return false;
}
