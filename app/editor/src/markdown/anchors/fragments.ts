/** The part of an address after its `#`. */

/** Returns the anchor of a heading with these words, by the rule of `crates/render/src/structure/slugs.rs`. */
export function slug(words: string): string {
  return words
    .toLowerCase()
    .replace(/[^\p{Alphabetic}\p{M}\p{Nd}\p{Pc} -]/gu, "")
    .replaceAll(" ", "-");
}

/** Returns the anchor that earlier releases gave a heading, which links still have: without combining marks, and with signs such as ². */
export function formerSlug(words: string): string {
  return words.replace(/./gsu, (sign) => (/[\p{Alphabetic}\p{N} _-]/u.test(sign) ? sign.toLowerCase() : "")).replaceAll(" ", "-");
}

/** Takes headings with their slugs in the order of the text, and returns them by their anchors, in which repeats are numbered. */
export function byAnchor<Heading>(headings: readonly [slug: string, heading: Heading][]): Map<string, Heading> {
  const [anchors, repeats] = [new Map<string, Heading>(), new Map<string, number>()];
  for (const [plain, heading] of headings) {
    let number = repeats.get(plain) ?? 0;
    const numbered = (): string => (number === 0 ? plain : `${plain}-${number}`);
    while (anchors.has(numbered())) number++;
    repeats.set(plain, number);
    anchors.set(numbered(), heading);
  }
  return anchors;
}

/** Undoes percent-encoding. A stray `%` stands for itself. */
export function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
