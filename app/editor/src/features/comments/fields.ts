/** The fields of comments, marked with `data-comment`. They hold words as typed, whose Markdown is written when they are sent. */
import { loadedWriter, loadWriter, preloadWriter } from "./writer.ts";
import { loadNow } from "../../base/net/chunks.ts";
import { joinPictures, picturesOf, splitPictures } from "./attached.ts";
import { installCommentPictures } from "./pictures.ts";
import { installThumbnails } from "./thumbnails.ts";
import { holdPosts } from "./waiting.ts";

const FIELD = "textarea[data-comment]";

/** One line of words has no Markdown, so most comments never wait for the editor's code. */
export function isPlain(text: string): boolean {
  return /^([\p{L}@][\p{L}\p{M}\p{N} @,.;?!'’"()-]*)?$/u.test(text);
}

/** Returns a comment's Markdown, or the comment as it is while the code for that has not loaded. */
function writtenComment(typed: string): string {
  const [{ words, pictures }, writer] = [splitPictures(typed), loadedWriter()];
  if (isPlain(words) || !writer) return typed;
  const written = writer.commentAsMarkdown(words);
  return pictures.length > 0 ? joinPictures(writer.closeFence(written), pictures) : written;
}

/** Returns a comment's Markdown. Rejects if the code for that cannot be loaded. */
export async function writeComment(typed: string): Promise<string> {
  if (!isPlain(splitPictures(typed).words)) await loadWriter();
  return writtenComment(typed);
}

/** Returns what was typed for a stored comment, or null if it must be edited as Markdown. */
export async function typedComment(markdown: string): Promise<string | null> {
  const { words, pictures } = splitPictures(markdown);
  const typed = isPlain(words) ? words : (await loadWriter()).commentAsTyped(words);
  return typed === null ? null : joinPictures(typed, pictures);
}

/** Loads the code while somebody writes, and makes forms send the Markdown of their named fields. */
export function installCommentFields(): void {
  const onAim = ({ type, target }: Event): void => {
    if (target instanceof Element && target.closest(type === "focusin" ? `${FIELD}, .comment-edit` : ".comment-edit")) preloadWriter();
  };
  for (const type of ["focusin", "pointerover"]) addEventListener(type, onAim, { passive: true });
  installCommentPictures();
  installThumbnails();
  // Before the next listener, or a form that waits for both would be sent twice.
  holdPosts();
  addEventListener("submit", waitForWriter, { capture: true });
  addEventListener("formdata", writeFields, { capture: true });
}

function namedFields(form: EventTarget | null, fields = FIELD): HTMLTextAreaElement[] {
  return form instanceof HTMLFormElement ? [...form.querySelectorAll<HTMLTextAreaElement>(`:is(${fields})[name]`)] : [];
}

function writeFields(event: Event): void {
  for (const field of namedFields(event.target, ".comment-field > textarea")) {
    const typed = joinPictures(field.value, picturesOf(field));
    (event as FormDataEvent).formData.set(field.name, field.matches(FIELD) ? writtenComment(typed) : typed);
  }
}

function waitForWriter(event: SubmitEvent): void {
  if (loadedWriter() || namedFields(event.target).every(({ value }) => isPlain(value))) return;
  event.preventDefault();
  const [form, { submitter }] = [event.target as HTMLFormElement, event];
  void loadNow(loadWriter).then((writer) => writer && form.isConnected && form.requestSubmit(submitter));
}
