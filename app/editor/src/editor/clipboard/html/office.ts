/** How the HTML of word processors is recognised, and how it shows code. */
import { styleOf } from "./styles.ts";

/** Matches the name of a font for code. */
export const MONOSPACE =
  /^["']?(Courier|Consolas|Menlo|Monaco|Inconsolata|Cousine|Lucida (Console|Sans Typewriter))|^[^,]*\b((SF)?Mono(space)?|Code)\b/i;

const CODE_STYLE =
  /^((source|html|inline)?(code|preformatted|verbatim)(block|text|sample|example|listing|snippet|line)?|sourcetext)(char)?$/i;

/** Whether a style with this name is for code. In HTML the name is a class, to which Word adds a line's place in its block. */
export function isCodeStyle(name: string): boolean {
  return CODE_STYLE.test(name.replace(/[\s_-]|CxSp\w+$/g, ""));
}

/** Whether Word wrote the HTML. */
export function isFromWord(body: Element): boolean {
  return Boolean(body.querySelector('[class^="Mso"], [data-style*="mso-"]')) || body.getElementsByTagName("o:p").length > 0;
}

/** Whether Word, Word for the web, Google Docs or LibreOffice wrote the HTML. Elsewhere a font is only a look. */
export function isFromOffice(body: Element): boolean {
  return isFromWord(body) || Boolean(body.querySelector('.TextRun, [id^="docs-internal-guid"], .western'));
}

/** Whether a word processor's HTML has a font or a style for code. */
export function hasOfficeCode(body: Element): boolean {
  const isSetAsCode = (element: Element): boolean => MONOSPACE.test(fontOf(element)) || isCodeStyle(element.className);
  return isFromOffice(body) && Array.from(body.querySelectorAll("p, span, font")).some(isSetAsCode);
}

/** Returns the fonts that an element names itself, or "". */
export function fontOf(element: Element): string {
  return styleOf(element).get("font-family") ?? element.getAttribute("face") ?? "";
}
