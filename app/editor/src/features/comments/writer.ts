/** Loads the editor's code that writes Markdown, for the plain fields of comments and suggestions. */
import { loadEditor } from "../page/text-code.ts";

type Writer = typeof import("../../editor/plain-fields/writer.ts");

let writer: Writer | undefined;

export async function loadWriter(): Promise<Writer> {
  writer ??= await (await loadEditor()).loadWriter();
  return writer;
}

export function loadedWriter(): Writer | undefined {
  return writer;
}

/** A failure is reported when the code is needed. */
export function preloadWriter(): void {
  if (navigator.onLine) loadWriter().catch(() => undefined);
}
