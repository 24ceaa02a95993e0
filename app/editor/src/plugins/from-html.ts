/** Converts pasted HTML to Markdown. Loaded on the first formatted paste. */
import { createConverter } from "./html/converter.ts";
import { linkRules } from "./html/links.ts";
import { keepMeaning } from "./html/meaning.ts";
import { parseStyled } from "./html/styles.ts";

const convert = createConverter(linkRules);

/** Converts HTML to Markdown. The HTML is parsed outside the page, so nothing in it runs or loads. */
export function htmlToMarkdown(html: string): string {
  const body = parseStyled(html);
  keepMeaning(body);
  return convert(body);
}
