/** Finds the links to a `#fragment` of the same text without the parser, which has only seen the text as far as the window. */

/** Fenced code, inline code, a comment, or an escaped sign. */
const NO_LINK =
  /^(?:[ \t>*+-]|\d+[.)])*(?<fence>`{3,}(?=[^`\n]*$)|~{3,})[\s\S]*?(?:^[ \t>]*\k<fence>|$(?![\s\S]))|(?<ticks>`+)[^`\n].*?\k<ticks>|<!--[\s\S]*?(?:-->|$(?![\s\S]))|\\./;
/** What stands before the address of a link, of a definition, and of an HTML link. */
const BEFORE_ADDRESS = /\[(?:[^[\]\\]|\\.)*\]\( *<?|^[ >]*\[[^[\]^\n]+\]: *<?|<a\s[^<>]*?\bhref\s*=\s*["']?/;
const LINKS = new RegExp(`${NO_LINK.source}|(?:${BEFORE_ADDRESS.source})#(?<written>[^\\s()<>"']+)`, "gm");

/** Returns where the `#` of each such address is, and what follows it. */
export function fragmentLinks(text: string): { at: number; written: string }[] {
  return [...text.matchAll(LINKS)].flatMap(({ 0: all, index, groups }) => {
    const written = groups?.["written"];
    return written ? [{ at: index + all.length - written.length - 1, written }] : [];
  });
}
