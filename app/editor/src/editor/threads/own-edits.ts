/** Tells the page which characters the user types or deletes while a comment's card is open, so that the answer can carry those changes. */
import type { Extension } from "@codemirror/state";
import { ViewPlugin } from "@codemirror/view";
import { toBase64 } from "lib0/buffer";
import * as Y from "yjs";

import type { Emit } from "../../base/contract/contract.ts";

/** Shorter than the pause after which the page asks for the changes. */
const REPORT_DELAY_MS = 200;

/** The ids of the first and the last character of some text. An id stays valid whatever else is edited, also after a deletion. */
type Run = [first: Y.ID, last: Y.ID];

/** Collects the local edits of a document, and reports them with the thread whose card was open at the time. */
export class OwnEdits {
  readonly #doc: Y.Doc;
  readonly #openThread: () => string | undefined;
  readonly #emit: Emit;
  #thread = "";
  #typed: Run[] = [];
  #deleted: Run[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(doc: Y.Doc, openThread: () => string | undefined, emit: Emit) {
    this.#doc = doc;
    this.#openThread = openThread;
    this.#emit = emit;
    doc.on("afterTransaction", this.#record);
  }

  readonly report = (): void => {
    clearTimeout(this.#timer);
    const runs = [...this.#typed.splice(0), ...this.#deleted.splice(0)];
    const edits = runs.map(([first, last]): [string, string] => [encode(first, 0), encode(last, -1)]);
    if (edits.length > 0) this.#emit({ type: "edited", thread: this.#thread, edits });
  };

  destroy(): void {
    this.#doc.off("afterTransaction", this.#record);
    this.report();
  }

  readonly #record = ({ local, beforeState, deleteSet }: Y.Transaction): void => {
    const thread = local ? this.#openThread() : undefined;
    if (thread === undefined) return;
    if (thread !== this.#thread) this.report();
    this.#thread = thread;
    const [own, since] = [this.#doc.store.clients.get(this.#doc.clientID) ?? [], beforeState.get(this.#doc.clientID) ?? 0];
    for (const item of own.slice(own.findLastIndex(({ id }) => id.clock < since) + 1)) if (item instanceof Y.Item) this.#addTyped(item);
    for (const [client, runs] of deleteSet.clients) {
      for (const { clock, len } of runs) this.#deleted.push([Y.createID(client, clock), Y.createID(client, clock + len - 1)]);
    }
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.report, REPORT_DELAY_MS);
  };

  /** Keys that follow each other make one run. */
  #addTyped({ id, lastId, origin }: Y.Item): void {
    const before = this.#typed.at(-1);
    if (before && Y.compareIDs(before[1], origin)) before[1] = lastId;
    else this.#typed.push([id, lastId]);
  }
}

function encode(item: Y.ID, assoc: number): string {
  return toBase64(Y.encodeRelativePosition({ type: null, tname: null, item, assoc }));
}

/** Reports at once when the editor loses the focus, because the next click may be Done. */
export function ownEdits(doc: Y.Doc, emit: Emit): Extension {
  const openThread = (): string | undefined => document.querySelector("#threads .thread[data-active='true']")?.id.replace("thread-", "");
  return ViewPlugin.define(() => new OwnEdits(doc, openThread, emit), {
    eventObservers: {
      blur(): void {
        this.report();
      },
    },
  });
}
