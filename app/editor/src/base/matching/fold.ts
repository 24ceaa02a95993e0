/** Case and accent folding for search. `crates/render/src/extracts/search/fold.rs` does the same, and both share test cases. */

/** Accents, and the vowels of Hebrew and Arabic. */
const ACCENTS = /[\u0300-\u036f\u05b0-\u05bd\u064b-\u0652]/g;
/** Letters that Unicode does not decompose. */
const PLAIN: Readonly<Record<string, string>> = { ł: "l", ø: "o", đ: "d", ð: "d", ħ: "h", ı: "i", ς: "σ", ß: "ss", æ: "ae", œ: "oe", þ: "th" };

export interface Folded {
  text: string;
  /** The source range of each UTF-16 unit of `text`. */
  sources: (readonly [from: number, to: number])[];
}

/** Folds each letter together with its combining marks. */
export function fold(source: string): Folded {
  const folded: Folded = { text: "", sources: [] };
  for (const { 0: letter, index } of source.matchAll(/[^]\p{M}*/gu)) {
    const bare = letter.normalize("NFD").replace(ACCENTS, "").toLowerCase().normalize("NFC");
    folded.text += PLAIN[bare] ?? bare;
    while (folded.sources.length < folded.text.length) folded.sources.push([index, index + letter.length]);
  }
  return folded;
}
