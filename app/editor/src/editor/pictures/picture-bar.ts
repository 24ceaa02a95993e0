/** The toolbar above a selected picture, and above a picture whose source has the caret, such as an `<img>`. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type Extension, Prec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

import { selectedPicture } from "../typing/markers/pictures.ts";
import { mayCompose } from "../../embeds/passage/actions.ts";
import { textCommands } from "../../base/keys/text-commands.ts";
import { tableAt } from "../../markdown/table/grid.ts";
import { canCompose } from "../threads/selection.ts";
import { createEl } from "../../base/dom/dom.ts";
import { descriptionField } from "./describe-picture.ts";
import { isLinkFieldOpen } from "../links/link-field.ts";
import { downloadPicture } from "../../embeds/pictures/picture-files.ts";
import { chooseReplacement, currentTarget } from "./replace-picture.ts";
import { floatingToolbar, focusToolbar, type ToolbarPlace } from "../controls/toolbar.ts";
import { iconButton } from "../controls/toolbar-controls.ts";

function place(state: EditorState): ToolbarPlace | null {
  const target = state.readOnly || isLinkFieldOpen(state) ? null : currentTarget(state);
  if (!target) return null;
  // Above a whole block of HTML, so that the toolbar covers none of it.
  const block = syntaxTree(state).topNode.childAfter(target.at);
  const variant = [target.url, target.key, state.selection.main.empty, canCompose(state, false)].join();
  return { pos: block?.name === "HTMLBlock" ? block.from : target.at, above: true, variant };
}

function groups(view: EditorView): HTMLElement[][] {
  const button = (name: string, run: () => void): HTMLElement => {
    const element = Object.assign(createEl("button", "cm-bar-button", name), { type: "button" });
    element.addEventListener("click", () => {
      view.focus();
      run();
    });
    return element;
  };
  const { url, key } = currentTarget(view.state)!;
  const replace = button(url === null ? "Add picture…" : "Replace", () => chooseReplacement(view));
  const download = url === null ? [] : [iconButton(view, { name: "Download", icon: "download", run: () => downloadPicture(url, key) })];
  if (!selectedPicture(view.state)) return [[replace, ...download]];
  const comment =
    canCompose(view.state, false) && mayCompose(view.dom, false) ? [button("Comment", () => textCommands()?.compose(false))] : [];
  const remove = button("Delete", () => view.dispatch({ ...view.state.replaceSelection(""), userEvent: "delete.selection" }));
  return [[descriptionField(view)], [...comment, replace, remove, ...download]];
}

/** In a table, Tab goes to the next cell. */
function tabToBar(view: EditorView): boolean {
  const picture = view.state.readOnly ? null : selectedPicture(view.state);
  return picture !== null && !tableAt(view.state, picture.from) && focusToolbar(view);
}

const style = EditorView.theme({
  ".cm-bar-field": { display: "flex", alignItems: "center", gap: "8px", paddingInlineStart: "8px", color: "var(--text-muted)" },
  ".cm-bar-field input": {
    inlineSize: "14rem",
    minBlockSize: "28px",
    padding: "0 6px",
    border: "1px solid var(--border-strong)",
    borderRadius: "var(--radius-small)",
    background: "none",
    color: "var(--text)",
    outlineOffset: "-1px",
  },
  // Phones zoom in on a field with smaller letters.
  "@media (pointer: coarse)": { ".cm-bar-field input": { fontSize: "16px" } },
});

/** The toolbar, which Tab reaches from a selected picture. */
export const pictureBar: Extension = [
  floatingToolbar({ name: "Picture", gap: 8, place, groups, coords: (view, pos) => view.coordsAtPos(pos, 1) }),
  Prec.highest(keymap.of([{ key: "Tab", run: tabToBar }])),
  style,
];
