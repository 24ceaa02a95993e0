/** The click and the keys that select a picture, and the keys that leave it. */
import { type Extension, Prec } from "@codemirror/state";
import { type Command, EditorView, keymap } from "@codemirror/view";

import { pictureNodeAt, selectedPicture, selectPicture, wholePictures } from "../typing/markers/pictures.ts";
import { fillsParagraph } from "../preview/scan/piece.ts";

/** Returns the picture that is the next paragraph, if only that paragraph's break is in between. */
function pictureBeyond({ state }: EditorView, from: number, side: -1 | 1): ReturnType<typeof pictureNodeAt> {
  let at = from;
  while (Math.abs(at - from) < 2 && (side > 0 ? state.sliceDoc(at, at + 1) : state.sliceDoc(Math.max(0, at - 1), at)) === "\n") at += side;
  const picture = at === from ? null : pictureNodeAt(state, at, side);
  return picture && fillsParagraph(picture) ? picture : null;
}

/** Joining would make the picture a part of the caret's paragraph. */
function selectInsteadOfJoining(side: -1 | 1): Command {
  return (view) => {
    const { empty, head } = view.state.selection.main;
    // Delete still removes a spare line.
    const picture = empty && (side < 0 || view.state.doc.lineAt(head).length > 0) && pictureBeyond(view, head, side);
    if (picture) view.dispatch(selectPicture(picture));
    return !!picture;
  };
}

/** Puts the caret beside the selected picture and declines, so that the key's usual command goes on from there. */
function stepOff(view: EditorView, side: -1 | 1): false {
  const picture = selectedPicture(view.state);
  if (picture) view.dispatch({ selection: { anchor: side > 0 ? picture.to : picture.from } });
  return false;
}

function selectVertically(side: -1 | 1): Command {
  return (view) => {
    stepOff(view, side);
    const { main } = view.state.selection;
    const line = view.state.doc.lineAt(main.head);
    const picture = main.empty && pictureBeyond(view, side > 0 ? line.to : line.from, side);
    if (!picture) return false;
    const { head } = view.moveVertically(main, side > 0);
    const isReached = side > 0 ? head >= picture.from : head <= picture.to;
    if (isReached) view.dispatch(selectPicture(picture));
    return isReached;
  };
}

function selectPressed(event: MouseEvent, view: EditorView): boolean {
  const shown = event.target instanceof Element && event.target.closest(".cm-picture:not(ins *, del *)");
  if (!shown || event.button !== 0 || event.shiftKey || event.ctrlKey || event.metaKey) return false;
  const at = view.posAtDOM(shown);
  const picture = pictureNodeAt(view.state, at + view.state.sliceDoc(at, view.state.doc.lineAt(at).to).search(/\S|$/), 1);
  if (!picture) return false;
  view.dispatch({ selection: { anchor: picture.from, head: picture.to }, userEvent: "select.pointer" });
  view.focus();
  return true;
}

/** Pictures as objects. */
export const pictureSelecting: Extension = [
  wholePictures,
  EditorView.domEventHandlers({ mousedown: selectPressed }),
  Prec.highest(
    keymap.of([
      { key: "Backspace", run: selectInsteadOfJoining(-1) },
      { key: "Delete", run: selectInsteadOfJoining(1) },
      { key: "ArrowUp", run: selectVertically(-1) },
      { key: "ArrowDown", run: selectVertically(1) },
      { key: "Enter", run: (view) => stepOff(view, 1) },
    ]),
  ),
];
