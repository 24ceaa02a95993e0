/** Case and accent folding for search. `crates/render/src/extracts/search/fold.rs` does the same, and both share test cases. */

/** Accents, the vowels of Hebrew and Arabic, the hamza on a letter, and the stroke that stretches an Arabic word. */
const ACCENTS = /[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0640\u064b-\u065f\u0670]/g;
/** Letters that Unicode does not decompose. */
const PLAIN: Readonly<Record<string, string>> = { ł: "l", ø: "o", đ: "d", ð: "d", ħ: "h", ı: "i", ς: "σ", ß: "ss", æ: "ae", œ: "oe", þ: "th" };
/** The Hebrew and Arabic letters and digits that have several spellings, and the one spelling of each. */
const VARIANTS = "ךםןףץ" + "ٱةەىیک" + "٠١٢٣٤٥٦٧٨٩" + "۰۱۲۳۴۵۶۷۸۹";
const SPELLINGS = "כמנפצ" + "اههييك" + "0123456789" + "0123456789";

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
    folded.text += PLAIN[bare] ?? (bare.length === 1 ? SPELLINGS[VARIANTS.indexOf(bare)] : undefined) ?? bare;
    while (folded.sources.length < folded.text.length) folded.sources.push([index, index + letter.length]);
  }
  return folded;
}
