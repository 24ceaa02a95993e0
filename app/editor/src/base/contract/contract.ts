/** The interface between the Rust pages (`app/src/editor.rs`) and this package. Options, passages and events cross it as JSON. */
import type * as Rust from "./generated.ts";
import type { Optional, Tagged } from "./variants.ts";

export type { CopyLabel, EditorOptions, SuggestedEdit } from "./generated.ts";

/** What typing does: nothing, edit the shared text, or suggest an edit. */
export type Mode = Rust.EditorMode;

/** Options of `mountReader`. */
export interface ReaderOptions {
  /** The element holds a comparison, rendered or as source. */
  compared?: boolean;
}

/** The state shown in the status line. `sync/status.ts` defines each value. */
export type Status = Rust.SaveStatus;

/** Why the server refuses this user's changes. */
export type Refusal = Rust.RejectionReason;

/** Someone who has the document open. */
export interface Person {
  account: string;
  name: string;
  /** A CSS colour that is the same for all viewers and readable behind white text. */
  colour: string;
  /** Whether this is the current user. */
  me: boolean;
  /** Inactive for two minutes, or the page is hidden. */
  idle: boolean;
  /** Whether any of their windows has a caret in the text. */
  inText: boolean;
}

/** A thread's passage in the live editor. */
export type LiveThread = Pick<Rust.ThreadMark, "id" | "start" | "end" | "kind" | "resolved"> & Partial<Record<keyof Pick<Rust.ThreadMark, "suggestion">, LiveSuggestion>>;

/** A suggestion as the server has it. An offline copy of an earlier release does not say whether it is outdated. */
export type LiveSuggestion = Optional<Rust.MarkSuggestion, "outdated">;

/** A thread's passage as the reader gets it: UTF-16 offsets in the Markdown source. */
export type ReadThread = Pick<Rust.ThreadMark, "id" | "from" | "to" | "old" | "kind" | "resolved" | "answer">;

export type SelectedPassage = Rust.RawSelection;

/** A place in the text and where it stands in the window. */
export interface Position {
  /** UTF-16 offset in the source of the shown text: the new one of a comparison, the shared one in the editor. */
  offset: number;
  /** Whole pixels from the viewport's top. */
  y: number;
}

/** Events of the editor and the reader. Beside a rail, `layout`, `draft-moved` and `hover` end at the margin, and the page gets the rest. */
export type PageEvent = Tagged<Rust.TextEvent> | { type: "hover"; thread: string | null };

export type Emit = (event: PageEvent) => void;

/** What the reader and the editor both do. */
export interface ReaderHandle {
  /** Marks these threads' passages, as JSON: `ReadThread[]` for the reader and `LiveThread[]` for the editor. */
  setThreads(json: string): void;
  /** Highlights one thread's passage, or none for `""`. */
  setActiveThread(id: string): void;
  /** Puts a thread's passage at `y`, as soon as it is known. A negative `y` centres it unless it is well in view. */
  scrollToThread(id: string, y: number): void;
  /** Shows a thread's passage if it has one that is off the screen. Returns whether that was so. */
  showIfAway(id: string): boolean;
  /** Returns the position of the active passage, the selection or the first text on the screen. Null at the top of the page, unless `evenAtTop`. */
  position(evenAtTop?: boolean): Position | null;
  /** Puts an offset at `y`, and keeps it there until the user scrolls. */
  scrollTo(offset: number, y: number): void;
  /** Puts a heading below the bars. The editor looks for the anchor first, because edits may have outdated the offset. */
  showHeading(offset: number, anchor: string): void;
  destroy(): void;
}

export interface EditorHandle extends ReaderHandle {
  /** Takes a `Mode`. */
  setMode(mode: string): void;
  /** Shows plain Markdown instead of the live preview. */
  setSource(source: boolean): void;
  /** Renders the presence bar into an empty element. */
  showPeople(place: Element): void;
  focus(): void;
  /** Moves the caret to the end of the line containing a UTF-16 offset and scrolls that line to the top. */
  goTo(offset: number): void;
  /** Returns the local text, including unsent changes and suggestions. */
  text(): string;
  /** Returns what the server lacks as one Yjs update in base64: this device's changes from all of the account's browser tabs, and refused suggestions. */
  changes(): Promise<string>;
  /** Returns only the unacknowledged edits, without anybody else's deletions. Undefined unless all were typed in this page while online. */
  lastKeys(): string | undefined;
  /** Discards those changes, here and in the offline copy. Call only after the user confirms, and remount afterwards. */
  discard(): Promise<void>;
}

/** Why the text should go to a passage: the user `asked` for it, a `link` names it, or it is first in a `list` that the user or the page's `opening` chose. */
export type Visit = "asked" | "link" | "list" | "opening";

/** All that a proposal's page says about positions (`app/src/editor/margin.rs`). No measurement goes back. */
export interface MarginHandle {
  /** Says that the page handles clicks on cards from now on. Returns the thread that the user has opened before. */
  takeOver(): string | undefined;
  /** Passes the passages to `setThreads` of the mounted text. */
  mark(passages: string): void;
  /** Says which thread is open, and the `top` of the selection that the form for a new thread is about. */
  open(thread: string | undefined, draftTop: number | undefined): void;
  /** Says that cards have come or gone. */
  arrange(): void;
  /** Scrolls a list so that the open card is level with its passage. */
  level(): void;
  /** Shows the verdict's form at the end of the list. */
  offerVerdict(): void;
  /** Scrolls the text to a thread's passage. */
  visit(thread: string, why: Visit): void;
}

export interface Closable {
  close(): void;
}
