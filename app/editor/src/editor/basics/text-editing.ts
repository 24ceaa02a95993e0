/** What every editor of Markdown has, whether or not its text is shared. */
import { defaultKeymap } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { EditorState, type Extension } from "@codemirror/state";
import { dropCursor, EditorView, keymap } from "@codemirror/view";

import { hiddenCharacters } from "../../markdown/invisible/labels.ts";
import { markdownKeys } from "../../markdown/formatting/commands.ts";
import { markdownLanguage } from "../../markdown/syntax/language.ts";
import { theme } from "./editor-theme.ts";

/** Space kept between the caret and the window's edges, in px. The page's bar is sticky. */
export const MARGINS = { top: 96, bottom: 48 };

/** Comes after the plugins, whose keys take precedence. */
export function textEditing(): Extension {
  return [
    nonce(),
    keymap.of([...markdownKeys, ...searchKeymap, ...defaultKeymap]),
    markdownLanguage(),
    indentUnit.of("    "),
    EditorState.tabSize.of(4),
    EditorView.lineWrapping,
    EditorView.perLineTextDirection.of(true),
    EditorView.coveredMargins.of(({ dom }) => ({ elt: dom, top: MARGINS.top, bottom: innerHeight - MARGINS.bottom })),
    search({ top: true, scrollToMatch: (range) => EditorView.scrollIntoView(range, { yMargin: MARGINS.top }) }),
    dropCursor(),
    theme,
    hiddenCharacters,
  ];
}

/** Returns the page's CSP nonce for style elements. Modules have no `currentScript`, and only the property exposes the nonce. */
function nonce(): Extension {
  const value = document.querySelector<HTMLScriptElement>("script[nonce]")?.nonce;
  return value ? EditorView.cspNonce.of(value) : [];
}
