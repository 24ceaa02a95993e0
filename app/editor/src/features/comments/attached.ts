/** The pictures that end a comment, which its field shows as thumbnails. `crates/model` has the same rules. */

const LAST_PICTURE = /(?:^|\n\n)!\[Picture\]\((\/pictures\/[\da-f]{64}-\d+x\d+\.\w+)\)$/;

/** Returns a comment's words, and the addresses of the pictures after them. */
export function splitPictures(comment: string): { words: string; pictures: string[] } {
  const last = LAST_PICTURE.exec(comment);
  if (!last) return { words: comment, pictures: [] };
  const { words, pictures } = splitPictures(comment.slice(0, last.index));
  return { words, pictures: [...pictures, last[1]!] };
}

/** Undoes `splitPictures`. */
export function joinPictures(words: string, pictures: readonly string[]): string {
  return [words, ...pictures.map((address) => `![Picture](${address})`)].join("\n\n");
}

/** Returns the addresses of a field's pictures. */
export function picturesOf(field: HTMLTextAreaElement): string[] {
  return field.parentElement?.getAttribute("data-pictures")?.match(/\S+/g) ?? [];
}

/** Changes a field's pictures. The page stores them with the words, and draws the thumbnails. */
export function setPictures(field: HTMLTextAreaElement, pictures: readonly string[]): void {
  field.parentElement?.setAttribute("data-pictures", [...new Set(pictures)].join(" "));
  field.dispatchEvent(new Event("input", { bubbles: true }));
}
