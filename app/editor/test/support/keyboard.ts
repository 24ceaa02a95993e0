/** The whole editor without a browser: all its filters, and its keys in their real order. */
import { defaultKeymap } from "@codemirror/commands";
import { EditorState, type Transaction, type TransactionSpec } from "@codemirror/state";
import { type EditorView, keymap } from "@codemirror/view";

import { markdownKeys } from "../../src/markdown/formatting/commands.ts";
import { emojiNames } from "../../src/markdown/elements/emoji-names.ts";
import { markdownLanguage } from "../../src/markdown/syntax/language.ts";
import { plugins } from "../../src/editor/setup/plugins/index.ts";
import { setFocused } from "../../src/editor/basics/focus.ts";
import { lookups, setLookups } from "../../src/editor/preview/lookups.ts";
import { PreviewSwitch } from "../../src/editor/setup/preview.ts";
import "./stopped-clock.ts";

// The toolbar asks whether there is a finger.
Object.assign(globalThis, { matchMedia: () => ({ matches: false }) });

const extensions = [
  plugins(null),
  lookups,
  keymap.of([...markdownKeys, ...defaultKeymap]),
  markdownLanguage(),
  new PreviewSwitch().extension,
];

export class Keyboard {
  state: EditorState;
  /** Find asks whether its field has the focus. */
  readonly root = { activeElement: undefined };
  readonly dom = { querySelector: () => null };

  constructor(doc: string) {
    const effects = [setFocused.of(true), setLookups.of({ emoji: emojiNames })];
    this.state = EditorState.create({ doc, selection: { anchor: doc.length }, extensions }).update({ effects }).state;
  }

  readonly dispatch = (edit: Transaction | TransactionSpec): void => {
    this.state = "startState" in edit ? edit.state : this.state.update(edit).state;
  };

  /** Menus ask for their plugins, and there are none. */
  plugin(): null {
    return null;
  }

  select(anchor: number, head = anchor): void {
    this.dispatch({ selection: { anchor, head }, userEvent: "select.pointer" });
  }

  type(character: string): void {
    this.dispatch({ ...this.state.replaceSelection(character), userEvent: "input.type" });
  }

  /** Returns whether any command took the key. */
  press(key: string): boolean {
    const bindings = this.state.facet(keymap).flat();
    return bindings.some((binding) => binding.key === key && binding.run?.(this as unknown as EditorView));
  }
}
