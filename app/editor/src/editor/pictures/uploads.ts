/** Editor state for uploads in progress, mapped through edits. None of it is in the document. */
import { EditorState, StateEffect, StateField, Transaction } from "@codemirror/state";

export type UploadStage =
  /** `progress` is the fraction of bytes sent, from 0 to 1. */
  | { kind: "sending"; progress: number }
  /** `retryable` means that trying again may help. */
  | { kind: "failed"; message: string; retryable: boolean };

export interface Upload {
  id: number;
  /** Where the picture will be inserted. */
  at: number;
  /** The file name. */
  name: string;
  stage: UploadStage;
}

export const uploadStarted = StateEffect.define<Upload>();
export const uploadUpdated = StateEffect.define<{ id: number; stage: UploadStage }>();
/** The picture was inserted, or the upload was cancelled. */
export const uploadEnded = StateEffect.define<number>();

/** All uploads. Those at one position are in the order they started. */
export const uploads = StateField.define<readonly Upload[]>({
  create: () => [],
  update: (before, tr) => {
    const moved = tr.docChanged && before.length > 0 ? mapUploads(before, tr) : before;
    return tr.effects.reduce((now, effect) => {
      if (effect.is(uploadStarted)) return [...now, effect.value];
      if (effect.is(uploadEnded)) return now.filter(({ id }) => id !== effect.value);
      if (effect.is(uploadUpdated)) return now.map((one) => (one.id === effect.value.id ? { ...one, stage: effect.value.stage } : one));
      return now;
    }, moved);
  },
});

/** Text inserted at a placeholder goes after it, but pictures waiting at one position keep their order. */
function mapUploads(all: readonly Upload[], tr: Transaction): Upload[] {
  const inserted = all.findIndex(({ id }) => tr.effects.some((effect) => effect.is(uploadEnded) && effect.value === id));
  return all.map((one, index) => ({ ...one, at: tr.changes.mapPos(one.at, inserted >= 0 && index > inserted ? 1 : -1) }));
}

/** Pads a picture's Markdown: blank lines around it on an empty line, and a separator from adjacent pictures. */
export function padPicture(state: EditorState, at: number, markdown: string): string {
  const line = state.doc.lineAt(at);
  const before = state.sliceDoc(line.from, at);
  const after = state.sliceDoc(at, line.to);
  if (line.text.trim() === "") {
    const roomBelow = line.number < state.doc.lines && state.doc.line(line.number + 1).text.trim() === "";
    const isBelowText = line.length === 0 && line.number > 1 && state.doc.line(line.number - 1).text.trim() !== "";
    return (isBelowText ? "\n" : "") + markdown + (roomBelow ? "" : line.number < state.doc.lines ? "\n" : "\n\n");
  }
  const isBlock = after === "" && /^!\[[^\]]*\]\([^()]*\)$/.test(before);
  const isFirst = before.trim() === "";
  const front = before.endsWith(")") ? (isBlock ? "\n\n" : " ") : "";
  const back = after.startsWith("![") ? (isFirst ? "\n\n" : " ") : "";
  return `${front}${markdown}${back}`;
}

/** Words that are typed on the blank line under a picture become a paragraph of their own, or the picture would become part of them. */
export const roomUnderPicture = EditorState.transactionFilter.of((tr) => {
  const { doc, selection } = tr.startState;
  const line = doc.lineAt(selection.main.head);
  const typed = tr.newDoc.lineAt(tr.newSelection.main.head);
  // An input method gives up if the text around it changes.
  const isFirstKey = tr.annotation(Transaction.userEvent) === "input.type" && line.length === 0 && typed.from === line.from && typed.length > 0;
  if (!isFirstKey || line.number === 1 || !/^!\[.*\]\(\/pictures\/[^()]*\)$/.test(doc.line(line.number - 1).text)) return tr;
  const isFollowed = line.number < doc.lines && doc.line(line.number + 1).length > 0;
  return [tr, { changes: [{ from: typed.from, insert: "\n" }, { from: typed.to, insert: isFollowed ? "\n" : "" }], sequential: true }];
});

/** Returns the default alt text, the file name without its extension. */
export function altTextOf(name: string): string {
  const stem = name.replace(/\.\w+$/, "").replace(/\s+/g, " ").trim();
  return stem.replace(/[\\[\]`*<$|]/g, "\\$&");
}
