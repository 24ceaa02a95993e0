/** The completion menus opened by "+", `/`, `@` and `D-`. */
import { acceptCompletion, autocompletion, startCompletion } from "@codemirror/autocomplete";
import { EditorState, Prec, type Extension } from "@codemirror/state";
import { EditorView, keymap, ViewPlugin } from "@codemirror/view";

import { blockButton, blockSearch } from "./block-button.ts";
import { designsMenu } from "./designs-menu.ts";
import { insertMenu, renderOptionIcon } from "./insert-menu.ts";
import { peopleMenu, renderOptionAvatar } from "./people-menu.ts";

/** Matches a trigger and up to 100 characters of query before the caret. */
const TRIGGER = /(?:^|[\s([>*_])(?:[/@]|D-).{0,100}$/u;

const sources = [insertMenu, peopleMenu, designsMenu].map((autocomplete) => ({ autocomplete }));

function isAfterTrigger(state: EditorState, at: number): boolean {
  const line = state.doc.lineAt(at);
  return state.field(blockSearch) !== null || TRIGGER.test(state.sliceDoc(Math.max(line.from, at - 104), at));
}

/** A trigger may have been typed before this plugin loaded, typically as the first key in an empty text. */
const openOnLoad = ViewPlugin.define((view) => {
  queueMicrotask(() => view.hasFocus && isAfterTrigger(view.state, view.state.selection.main.head) && startCompletion(view));
  return {};
});

/**
 * Sources are registered only after a trigger. A permanent source runs on every key and its empty result costs an extra editor update, a third of a
 * keystroke's cost in a long text.
 */
export const menus: Extension = [
  blockButton,
  EditorState.languageData.of((state, at) => (isAfterTrigger(state, at) ? sources : [])),
  // Takes precedence over Tab in lists and tables.
  Prec.highest(keymap.of([{ key: "Tab", run: acceptCompletion }])),
  // Set permanently, not only while a menu is open.
  EditorView.contentAttributes.of({ "aria-autocomplete": "list" }),
  // No delays: someone who types a slash and a name already knows what they want.
  autocompletion({ icons: false, activateOnTypingDelay: 0, interactionDelay: 0, addToOptions: [{ render: (option) => renderOptionAvatar(option) ?? renderOptionIcon(option), position: 10 }] }),
  openOnLoad,
];
