/** Typing over several lines, or over coloured words. Left to itself, Chromium copies their styles into `style` attributes, which the content security policy reports. */
import { EditorView } from "@codemirror/view";

export const typeOverLines = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== "insertText" || !data || isComposing || state.readOnly || from === to) return false;
    const { node } = view.domAtPos(from, 1);
    const isPlain = node === view.domAtPos(to, -1).node && node.parentElement?.matches(".cm-line") === true;
    if (isPlain) return false;
    const typed = () => state.update(state.replaceSelection(data), { scrollIntoView: true, userEvent: "input.type" });
    if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, typed))) view.dispatch(typed());
    return true;
  },
});
