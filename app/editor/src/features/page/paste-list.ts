/** A one-line field would turn the line breaks of a pasted list into spaces. */

/** Pastes with semicolons between the lines, and returns the field's text. */
export function pasteList(event: ClipboardEvent): string {
  const field = event.target as HTMLInputElement;
  const list = (event.clipboardData?.getData("text/plain") ?? "").trim().replace(/[\r\n]+/g, "; ");
  event.preventDefault();
  field.setRangeText(list, field.selectionStart ?? 0, field.selectionEnd ?? 0, "end");
  return field.value;
}
