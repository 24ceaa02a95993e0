/** The part of an address after its `#`. */

/** Returns the anchor of a heading with these words, by the rule of `crates/render/src/slugs.rs`. */
export function slug(words: string): string {
  return words
    .replace(/[^\p{Alphabetic}\p{N} _-]/gu, "")
    .toLowerCase()
    .replaceAll(" ", "-");
}

/** Undoes percent-encoding. A stray `%` stands for itself. */
export function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
