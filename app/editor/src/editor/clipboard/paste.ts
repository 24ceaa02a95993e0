/** Reads the clipboard: a URL over a selection becomes a link, formatted text becomes Markdown, and everything else is pasted as text. */
import { syntaxTree } from "@codemirror/language";
import type { ChangeSpec, EditorState, Extension, TransactionSpec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { cleanText } from "../basics/clean-text.ts";
import { copying, readCopied } from "./copy.ts";
import { dropping } from "./drop.ts";
import { type EmbeddedPicture, extractPictures } from "../pictures/embedded-pictures.ts";
import { fencedCode } from "../../markdown/formatting/fence.ts";
import { htmlToMarkdown } from "./from-html.ts";
import { hasOfficeCode } from "./html/office.ts";
import { MEANINGFUL_STYLE, parseStyled } from "./html/styles.ts";
import { linkSpec } from "../links/link-field.ts";
import { linkDestination } from "../../markdown/formatting/link.ts";
import { pasteChoice } from "./paste-choice.ts";
import { transferRows } from "./paste-rows.ts";
import { markdownEdit, pasteText } from "./paste-text.ts";
import { uploader } from "../pictures/uploader.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";

const URL_PATTERN = /^https?:\/\/\S+$/;
/** Elements that mark text as formatted. The coloured spans that code editors copy do not count. */
const FORMATTED =
  "a[href], strong, b, em, i, h1, h2, h3, h4, h5, h6, ul, ol, table, pre, code, blockquote, del, s, strike, sub, sup, hr, img, [data-style*=mso-list], [hidden], font[face^=Symbol], font[face^=Wingdings], .msoDel, .TrackChangeTextDeletion";

/** The views whose last key was Shift with the key for pasting. A paste event does not tell. */
const shifted = new WeakSet<EditorView>();

const pasting = EditorView.domEventHandlers({
  keydown({ shiftKey, ctrlKey, metaKey, code }, view) {
    if (shiftKey && (ctrlKey || metaKey) && code === "KeyV") shifted.add(view);
    else shifted.delete(view);
    return false;
  },
  paste({ clipboardData: data }, view) {
    if (!data || view.state.readOnly) return false;
    const { state } = view;
    const { main } = state.selection;
    const [plain, html] = [cleanText(data.getData("text/plain")), neutraliseStyles(data.getData("text/html"))];
    if (shifted.delete(view)) return pasteText(plain, { isPlain: true })(view);
    const own = readCopied(data);
    const asText = () => pasteText(plain, { own, hasHtml: html !== "" })(view);
    if (transferRows(state, main, plain)) return asText();
    // CodeMirror puts a copied line above the caret's line, and links a selection to these addresses.
    if (main.empty ? own?.kind === "line" : /^(www\.|mailto:)\S+$/.test(plain)) return false;
    if (continuesVerbatim(state, main.from)) return asText();
    const url = replaceLinkUrl(state, plain);
    const link = url ? { changes: url, userEvent: "input.paste" } : linkSelection(state, plain);
    const markdown = link || own ? "" : (fenceEditorCode(plain, data.getData("vscode-editor-data")) ?? convert(html, plain));
    if (link) view.dispatch({ ...link, scrollIntoView: true });
    else if (markdown !== "") pasteMarkdown(view, markdown);
    else return asText();
    return true;
  },
});

/** The clipboard and dragging. */
export const smartPaste: Extension = [pasting, pasteChoice, copying, dropping];

function pasteMarkdown(view: EditorView, markdown: string): void {
  let [start, embedded]: [number, EmbeddedPicture[]] = [0, []];
  const edit = markdownEdit(view.state, markdown, false, (fitted, at) => {
    const { text, pictures } = extractPictures(fitted);
    [start, embedded] = [at, pictures];
    return text;
  });
  const from = Math.min(start, view.state.selection.main.from);
  const tr = view.state.update(edit, { scrollIntoView: true });
  view.dispatch(tr);
  for (const { at, file } of embedded) view.plugin(uploader)?.upload([file], tr.changes.mapPos(from, -1) + start - from + at);
}

/** Returns the edit that replaces a link's URL when part of that link is selected. */
export function replaceLinkUrl(state: EditorState, plain: string): ChangeSpec | null {
  const { from, to, empty } = state.selection.main;
  if (empty || !URL_PATTERN.test(plain.trim())) return null;
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, 1);
  while (node && node.name !== "Link") node = node.parent;
  const old = node && to <= node.to ? node.getChild("URL") : null;
  return old && { from: old.from, to: old.to, insert: linkDestination(plain.trim()) };
}

/** Returns the edit that links the selected text to the pasted URL. */
function linkSelection(state: EditorState, plain: string): TransactionSpec | null {
  const { main, ranges } = state.selection;
  const text = state.sliceDoc(main.from, main.to);
  const url = plain.trim();
  if (ranges.length > 1 || main.empty || text.includes("\n") || URL_PATTERN.test(text) || !URL_PATTERN.test(url)) return null;
  return linkSpec(state, main, url);
}

/** Fences multi-line text from VS Code, which reports its language. Markdown and plain text are left alone. */
function fenceEditorCode(plain: string, origin: string): string | null {
  const language = /"mode":"([\w+#-]+)"/.exec(origin)?.[1] ?? "markdown";
  return /^(markdown|plaintext)$/.test(language) || !plain.trim().includes("\n") ? null : fencedCode(plain, language);
}

/** Renames style sheets and `style` attributes, which violate the content security policy even in an inert document. */
export function neutraliseStyles(html: string): string {
  return html.replace(/<(\/?)style(?=[\s>])/gi, "<$1noframes").replace(/<[a-z][^>]*>/gi, (tag) => tag.replace(/\sstyle\s*=/gi, " data-style="));
}

/** Part of a single line from a code block counts as plain text. */
export function isFormatted(html: string, plain: string): boolean {
  if (html === "") return false;
  const matters = (element: Element) => element.matches(FORMATTED) || MEANINGFUL_STYLE.test(element.getAttribute("data-style") ?? "");
  const body = parseStyled(html);
  const found = Array.from(body.querySelectorAll("*")).filter(matters);
  return plain.trim().includes("\n") ? found.length > 0 || hasOfficeCode(body) : found.some((element) => !element.closest("pre"));
}

/** Returns nothing if the plain text says as much, or if the HTML defeats the converter. */
function convert(html: string, plain: string): string {
  try {
    return isFormatted(html, plain) || (plain === "" && html !== "") ? cleanText(htmlToMarkdown(html)) : "";
  } catch {
    return "";
  }
}
