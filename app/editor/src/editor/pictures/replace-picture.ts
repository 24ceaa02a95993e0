/** Replaces a picture in the editor, by a dropped file or from its toolbar. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Extension } from "@codemirror/state";
import { type EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { viewOverlay } from "../../sync/positions/base-text.ts";
import { tagsIn } from "../../markdown/elements/html-tags.ts";
import { parsePicture, pictureOfTag, type Picture } from "../../markdown/elements/picture.ts";
import { pictureNodeAt, selectedPicture } from "../typing/markers/pictures.ts";
import { lookupsOf } from "../preview/lookups.ts";
import { BLOCK_CLASS } from "../basics/mouse-selection.ts";
import { announce } from "../../base/dom/toast.ts";
import { lookupLoader } from "../preview/load-lookups.ts";
import { acceptDrops, chooseFiles } from "../../embeds/pictures/picture-files.ts";
import { UploadError } from "../../embeds/pictures/send-picture.ts";
import { replaceOnServer, uploadReplacement } from "../../embeds/pictures/send-replacement.ts";

const NOT_SUGGESTIBLE =
  "This picture is a file beside the text, and a suggestion can only change the text. Replace it in Edit, or ask an author.";
const READ_ONLY = "The picture was not replaced because this text became read-only.";
const GONE = "The picture was not replaced because it is no longer in the text.";

/** A picture and where its source starts. */
interface Target extends Pick<Picture, "url" | "key"> {
  at: number;
}

class Replacer {
  readonly #view: EditorView;
  readonly #proposal: string | null;
  /** The targets of the running uploads, which follow the text. */
  readonly #waiting = new Set<Target>();
  readonly #stopDrops: () => void;

  constructor(view: EditorView, proposal: string | null) {
    this.#view = view;
    this.#proposal = proposal;
    const pictureAt = (target: Element): HTMLElement | null =>
      view.state.readOnly ? null : target.closest(".cm-picture:not(ins *, del *)");
    this.#stopDrops = acceptDrops(view.dom, pictureAt, (shown, file) => void this.replace(targetOf(view, shown), file, shown));
  }

  update({ changes }: ViewUpdate): void {
    for (const target of this.#waiting) target.at = changes.mapPos(target.at, 1);
  }

  destroy(): void {
    this.#stopDrops();
    this.#waiting.clear();
  }

  async replace(target: Target, file: File, shown: Element | null): Promise<void> {
    if (!canReplace(this.#view.state, target)) return;
    this.#waiting.add(target);
    await uploadReplacement(shown, file, async (url) => {
      if (target.key !== null) await replaceOnServer(this.#proposal, target.key, url);
      if (!this.#waiting.has(target)) return;
      if (target.key === null) this.#editAddress(target.url!, target.at, url);
      else await this.#view.plugin(lookupLoader)?.fetchPictures();
      announce(`The picture was replaced by ${file.name}`, "aside");
    });
    this.#waiting.delete(target);
  }

  #editAddress(old: string, at: number, url: string): void {
    const { state } = this.#view;
    const text = state.doc.toString();
    // The definition of a reference may also come before it.
    const from = text.includes(old, at) ? text.indexOf(old, at) : text.lastIndexOf(old);
    if (state.readOnly || from < 0) throw new UploadError(state.readOnly ? READ_ONLY : GONE, false);
    this.#view.dispatch({ changes: { from, to: from + old.length, insert: url }, userEvent: "input.paste" });
  }
}

const replacer = ViewPlugin.define((view, proposal: string | null) => new Replacer(view, proposal));

/** Says why if it cannot. */
function canReplace(state: EditorState, { key }: Target): boolean {
  const isRefused = key !== null && state.facet(viewOverlay) !== null;
  if (isRefused) announce(NOT_SUGGESTIBLE);
  return !isRefused;
}

function targetOf(view: EditorView, shown: HTMLElement): Target {
  const box = shown.closest(`.${BLOCK_CLASS}`);
  const position = view.posAtDOM(box ?? shown);
  // A preview below its source is at the end of the block.
  const start = box ? view.state.doc.lineAt(syntaxTree(view.state).topNode.childAfter(position - 1)?.from ?? position).from : position;
  return { url: shown.getAttribute("src"), key: shown.dataset["picture"] ?? null, at: start + Number(shown.dataset["at"] ?? 0) };
}

/** Returns the picture that is selected, or whose shown source has the caret. */
export function currentTarget(state: EditorState): Target | null {
  const { empty, head } = state.selection.main;
  let node: SyntaxNode | null = selectedPicture(state) ?? syntaxTree(state).resolveInner(head, -1);
  while (node && !/^(Image|HTMLTag|HTMLBlock)$/.test(node.name)) node = node.parent;
  if (!node || (empty ? pictureNodeAt(state, head, -1) : !selectedPicture(state))) return null;
  const tags = node.name === "Image" ? [] : tagsIn(state.sliceDoc(node.from, node.to), node.from);
  const tag = tags.find(({ name, from, to }) => name === "img" && from <= head && head <= to);
  const slice = (from: number, to: number): string => state.sliceDoc(from, to);
  const picture = node.name === "Image" ? parsePicture(slice, node, lookupsOf(state)) : tag && pictureOfTag(tag, lookupsOf(state));
  return picture ? { url: picture.url, key: picture.key, at: (tag ?? node).from } : null;
}

/** Asks for the file that replaces the current picture. */
export function chooseReplacement(view: EditorView): void {
  const target = currentTarget(view.state);
  if (target && canReplace(view.state, target)) chooseFiles(false, ([file]) => void view.plugin(replacer)?.replace(target, file!, null));
}

/** Replacing pictures. A template has no proposal, and so no pictures by path. */
export function pictureReplacing(proposal: string | null): Extension {
  return replacer.of(proposal);
}
