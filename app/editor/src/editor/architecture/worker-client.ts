/** The client of the architecture worker (`crates/architecture/browser`, Rust). Analysis runs off the main thread so that typing never waits. */
import type { EditorView } from "@codemirror/view";

import type { BlockRange, Change, Diagnostic, Mention, Menu, Preview } from "../../base/contract/generated.ts";

/** The worker script's hashed name, defined by `build.mjs`. */
declare const ARCHITECTURE: string;

/** The range between two fences. All offsets here are UTF-16 units. */
export type Block = BlockRange;

/** A finding or syntax error. */
export type Finding = Diagnostic;

export type Analysis = Preview;

export type NameOccurrence = Mention;

/** Response types by request. */
interface Responses {
  /** Takes the caret position. */
  show: Analysis;
  /** Completions for the word that ends at a position. */
  complete: Menu | null;
  names: readonly NameOccurrence[];
  /** The whole text with its blocks formatted. */
  tidy: string;
  /** Takes a finding's key, an answer's words or a reason, and whether it is a reason. Null if the finding is gone. */
  edit: Change | null;
}

type Argument = number | string | boolean;

interface PendingRequest {
  resolve: (response: never) => void;
  reject: (error: Error) => void;
}

let worker: Worker | null = null;
let lastId = 0;
const waiting = new Map<number, PendingRequest>();

/** Sends a request to the worker. Rejects if the worker fails to load or crashes. */
export function callWorker<Method extends keyof Responses>(method: Method, text: string, ...args: Argument[]): Promise<Responses[Method]> {
  worker ??= start();
  lastId += 1;
  worker.postMessage([lastId, method, text, ...args]);
  return new Promise((resolve, reject) => waiting.set(lastId, { resolve, reject }));
}

/** Like `callWorker`, but retries until the response matches the current document. */
export async function callWorkerOnCurrentText<Method extends keyof Responses>(view: EditorView, method: Method, ...args: Argument[]): Promise<Responses[Method]> {
  for (;;) {
    const { doc } = view.state;
    const response = await callWorker(method, doc.toString(), ...args);
    if (view.state.doc === doc) return response;
  }
}

function start(): Worker {
  const started = new Worker(new URL(ARCHITECTURE, import.meta.url), { type: "module" });
  started.onmessage = ({ data: [number, response] }: MessageEvent<[number, never?]>) => {
    if (response === undefined) return stop();
    waiting.get(number)?.resolve(response);
    waiting.delete(number);
  };
  started.onerror = stop;
  return started;
}

/** The next request starts a new worker. */
function stop(): void {
  worker?.terminate();
  worker = null;
  for (const { reject } of waiting.values()) reject(new Error("the architecture worker stopped"));
  waiting.clear();
}
