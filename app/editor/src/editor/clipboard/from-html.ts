/** Converts pasted HTML to Markdown. It loads with the other plugins, so that a paste is done before the next key. */
import { wrapPreformatted } from "./html/code.ts";
import { createConverter } from "./html/converter.ts";
import { restoreCode } from "./html/find-code.ts";
import { numberHeadings } from "./html/heading-numbers.ts";
import { linkRules } from "./html/links.ts";
import { keepMeaning } from "./html/meaning.ts";
import { isFromOffice } from "./html/office.ts";
import { parseStyled } from "./html/styles.ts";

const convert = createConverter(linkRules);

/** Converts HTML to Markdown. The HTML is parsed outside the page, so nothing in it runs or loads. */
export function htmlToMarkdown(html: string): string {
  const body = parseStyled(html);
  keepMeaning(body);
  wrapPreformatted(body);
  if (isFromOffice(body)) {
    // Google Docs wraps everything in an inline element, around which Turndown would repeat the indent of the first line.
    const wrapper = body.querySelector('b[id^="docs-internal-guid"]');
    wrapper?.replaceWith(...Array.from(wrapper.childNodes));
    numberHeadings(body);
    restoreCode(body);
  }
  return convert(body);
}
