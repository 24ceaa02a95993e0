/** Marks the line of a diagram that Mermaid cannot read. */
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";
import { syntaxTree } from "@codemirror/language";

const BROKEN = Decoration.line({ class: "cm-broken-line", attributes: { title: "This line cannot be drawn" } });

/** A fenced block, and the start of its broken line. */
const setBroken = StateEffect.define<{ from: number; to: number; at: number | null }>();

/** The marks. An edit of its line takes a mark away, until the diagram has been drawn again. */
export const brokenLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(value, tr) {
    const isUntouched = (at: number): boolean => !tr.changes.touchesRange(at, tr.startState.doc.lineAt(at).to);
    let marks = tr.docChanged && value.size > 0 ? value.update({ filter: isUntouched }).map(tr.changes) : value;
    for (const effect of tr.effects) {
      if (!effect.is(setBroken)) continue;
      const { from, to, at } = effect.value;
      marks = marks.update({ filter: (start) => start < from || start > to, add: at === null ? [] : [BROKEN.range(at)] });
    }
    return marks;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Takes the result of drawing `source` into `box`. A result for an earlier source is dropped. */
export function markBrokenLine(view: EditorView, box: HTMLElement, source: string, line: number | null): void {
  const { state } = view;
  box.dataset["line"] = String(line ?? 1);
  if (!box.isConnected || (line === null && !state.field(brokenLines, false)?.size)) return;
  const code = syntaxTree(state)
    .topNode.childBefore(state.doc.lineAt(view.posAtDOM(box)).to)
    ?.getChild("CodeText");
  if (!code || state.sliceDoc(code.from, code.to) !== source) return;
  const isInside = line !== null && line >= 1 && line <= source.split("\n").length;
  const at = isInside ? state.doc.line(state.doc.lineAt(code.from).number + line - 1).from : null;
  view.dispatch({ effects: setBroken.of({ from: state.doc.lineAt(code.from).from, to: code.to, at }) });
}
