/** Gives the preview what a text refers to, once it does: the proposal's pictures, the definitions of pictures' labels, and emoji. */
import type { Extension, Text } from "@codemirror/state";
import { ViewPlugin, type EditorView, type ViewUpdate } from "@codemirror/view";

import type { Hint, ProposalPictures } from "../../base/contract/generated.ts";
import type { Closable } from "../../base/contract/contract.ts";
import { definitionsIn } from "../../markdown/elements/definitions.ts";
import { mayHaveEmoji } from "../../markdown/elements/emoji.ts";
import { hasPictureByPath } from "../../markdown/elements/picture.ts";
import { listen } from "../../base/net/events.ts";
import { rpc } from "../../base/net/rpc.ts";
import { lookups, lookupsOf, setLookups, type Lookups } from "./lookups.ts";
import { designFile } from "./open-link.ts";
import { Debouncer } from "../../embeds/diagrams/live-element.ts";
import { whenLoaded } from "../../base/net/chunks.ts";

/** A line in which a picture or a definition may have changed. */
const PICTURE_LINE = /!\[|\]:|<img|\bsrc(set)?\s*=/i;

class LookupLoader {
  readonly #view: EditorView;
  readonly #proposal: string;
  /** Reads the whole text, so not on each key. */
  readonly #pictureCheck = new Debouncer(() => this.#checkPictures());
  #hints: Closable | null = null;
  #request: AbortController | null = null;
  #wantsEmoji = false;
  #isDestroyed = false;

  constructor(view: EditorView, proposal: string) {
    this.#view = view;
    this.#proposal = proposal;
    this.#checkEmoji(view.state.doc.toString());
    // A plugin cannot dispatch while it is being created.
    queueMicrotask(() => this.#checkPictures());
  }

  update({ changes, state, startState }: ViewUpdate): void {
    changes.iterChangedRanges((fromA, toA, fromB, toB) => {
      const lines = linesAround(state.doc, fromB, toB);
      this.#checkEmoji(lines);
      if (PICTURE_LINE.test(lines) || PICTURE_LINE.test(linesAround(startState.doc, fromA, toA))) this.#pictureCheck.schedule();
    });
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#pictureCheck.stop();
    this.#request?.abort();
    this.#hints?.close();
  }

  /** Asks for the proposal's pictures. If that fails, what is known stays, and the hint after reconnecting asks again. */
  async fetchPictures(): Promise<void> {
    this.#request?.abort();
    this.#request = new AbortController();
    const list = await listPictures(this.#proposal, this.#request.signal);
    if (list) this.#set("pictures", new Map(Object.entries(list.pictures)));
  }

  #checkEmoji(text: string): void {
    if (this.#wantsEmoji || !mayHaveEmoji(text)) return;
    this.#wantsEmoji = true;
    void whenLoaded(() => import("../../markdown/elements/emoji-names.ts")).then(({ emojiNames }) => this.#set("emoji", emojiNames));
  }

  #checkPictures(): void {
    if (this.#isDestroyed) return;
    const text = this.#view.state.doc.toString();
    const definitions = text.includes("![") ? definitionsIn(text) : new Map<string, string>();
    this.#set("definitions", definitions);
    // The offline page has no socket for hints, and gives way to the server's page once it can.
    if (this.#hints || document.documentElement.hasAttribute("data-offline") || !hasPictureByPath(text, definitions)) return;
    this.#hints = listen((json) => {
      const hint = JSON.parse(json) as Hint;
      if (hint.noun === "all" || (hint.noun === "proposal" && hint.id === this.#proposal)) void this.fetchPictures();
    });
    void this.fetchPictures();
  }

  /** Every change draws all previews again, so an equal map is dropped. */
  #set(part: keyof Lookups, map: ReadonlyMap<string, string>): void {
    const known = lookupsOf(this.#view.state)[part];
    const isSame = known?.size === map.size && [...map].every(([key, value]) => known.get(key) === value);
    if (!isSame && !this.#isDestroyed) this.#view.dispatch({ effects: setLookups.of({ [part]: map }) });
  }
}

function linesAround(doc: Text, from: number, to: number): string {
  return doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to);
}

function listPictures(proposal: string, signal?: AbortSignal): Promise<ProposalPictures | null> {
  return rpc("pictures/list", { proposal }, signal).catch(() => null);
}

/** Takes the proposal's id. */
export const lookupLoader = ViewPlugin.define((view, proposal: string) => new LookupLoader(view, proposal));

/** Keeps the lookups of a proposal's text up to date. */
export function loadLookups(proposal: string): Extension {
  let file: ReturnType<typeof listPictures> | null = null;
  const findFile = async (): Promise<string | null | undefined> => {
    file ??= navigator.onLine && !document.documentElement.hasAttribute("data-offline") ? listPictures(proposal) : null;
    const list = await file;
    if (!list) file = null;
    return list?.source;
  };
  return [lookups, lookupLoader.of(proposal), designFile.of(findFile)];
}
