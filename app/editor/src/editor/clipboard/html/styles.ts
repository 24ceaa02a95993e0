/** The styles of foreign HTML that change what its text means. They are kept in `data-style`, because the page's policy forbids `style`. */

/** What hides text, and whatever else a style sheet can say about the meaning of any element. */
const PROPERTIES = /^(display|visibility|mso-hide|vertical-align|font-family|text-decoration|margin-left|text-indent)$/;
const SHOWING = /^(display|visibility)$/;
/** Sheets restyle elements such as `strong` and `h2` for their looks, so emphasis is only taken for elements without a meaning. */
const EMPHASIS = /^font-(weight|style)$/;
/** Each rule searches the whole document. Word writes a few hundred. */
const MAX_RULES = 2_000;
/** Matches a rule that decides whether an element is shown, whatever its selector. */
const IMPORTANT = /(display|visibility)\s*:[^;]*!\s*important/i;

/** Matches the styles without which a text reads differently. */
export const MEANINGFUL_STYLE =
  /vertical-align:\s*su|mso-text-raise|line-through|display:\s*none|visibility:\s*hidden|mso-hide:\s*all|font-family:\s*["']?(symbol|w[ei]\w+dings)/i;

/** Values by property, in lower case. */
export type Style = Map<string, string>;

interface Rule {
  selector: string;
  style: Style;
  specificity: number;
}

/** Returns an element's own style. */
export function styleOf(element: Element): Style {
  return parseStyle(element.getAttribute("data-style") ?? "");
}

/** Replaces an element's own style. */
export function setStyle(element: Element, style: Style): void {
  element.setAttribute("data-style", [...style].map(([property, value]) => `${property}:${value}`).join(";"));
}

/** Parses HTML whose styles `neutraliseStyles` has renamed, outside the page, and returns its body with the sheets applied. */
export function parseStyled(html: string): HTMLElement {
  const root = new DOMParser().parseFromString(html, "text/html").documentElement;
  const body = root.querySelector("body")!;
  applySheet(body, takeSheets(root));
  return body;
}

/** Removes the style sheets, which have been renamed to `noframes`, and returns the text of those that a browser with scripts reads. */
export function takeSheets(root: Element): string {
  const sheets = Array.from(root.querySelectorAll("noframes"));
  const text = sheets.map((sheet) => (sheet.closest("noscript") ? "" : withMedia(sheet))).join("\n");
  for (const sheet of sheets) sheet.remove();
  return text;
}

function withMedia(sheet: Element): string {
  const [media, text] = [sheet.getAttribute("media")?.trim() ?? "", sheet.textContent ?? ""];
  return /^$|(^|,)\s*(all|screen)\s*(,|$)/i.test(media) ? text : `@media ${media}{${text}}`;
}

/** Adds what a sheet says to the own style of each element, which keeps its precedence. */
export function applySheet(body: Element, sheet: string): void {
  const all = parseSheet(sheet);
  // A rule that is cut off may show what an earlier one hides.
  const rules = all.length > MAX_RULES ? all.filter(({ style }) => ![...style].some(hides)).slice(0, MAX_RULES) : all;
  const styles = new Map<Element, Style>();
  for (const { selector, style } of rules.sort((a, b) => a.specificity - b.specificity)) {
    for (const element of select(body, selector)) {
      const taken = [...style].filter(([property]) => isTaken(element, property));
      styles.set(element, new Map([...(styles.get(element) ?? []), ...taken]));
    }
  }
  for (const [element, style] of styles) setStyle(element, new Map([...style, ...styleOf(element)]));
}

function isTaken({ nodeName }: Element, property: string): boolean {
  if (EMPHASIS.test(property)) return nodeName === "SPAN" || nodeName === "FONT";
  return property !== "text-decoration" || !/^(S|DEL|STRIKE)$/.test(nodeName);
}

function select(body: Element, selector: string): Element[] {
  try {
    return Array.from(body.querySelectorAll(selector));
  } catch {
    return [];
  }
}

function parseStyle(declarations: string): Style {
  const pairs = declarations
    .toLowerCase()
    .split(";")
    .map((declaration) => /^\s*([\w-]+)\s*:\s*([^!]*)/.exec(declaration));
  return new Map(pairs.flatMap((pair) => (pair ? [[pair[1]!.replace(/^(text-decoration)-line$/, "$1"), pair[2]!.trim()]] : [])));
}

/** Of a rule that holds only on some screens, only what shows an element counts, so that no visible text is left out. */
function parseSheet(sheet: string): Rule[] {
  const rules: Rule[] = [];
  const open: string[] = [];
  for (const [, text = "", brace] of sheet.replace(/\/\*[\s\S]*?(\*\/|$)|<!--|-->/g, "").matchAll(/([^{}]*)([{}]|$)/g)) {
    const selectors = brace === "}" ? open.pop() : undefined;
    if (brace === "{") open.push(text.slice(text.lastIndexOf(";") + 1).trim());
    if (!selectors || selectors.startsWith("@") || open.some((outer) => !outer.startsWith("@") || /^@media\s+print\b/.test(outer)))
      continue;
    const counts = ([property, value]: [string, string]): boolean =>
      open.length === 0 ? PROPERTIES.test(property) || EMPHASIS.test(property) : SHOWING.test(property) && !hides([property, value]);
    for (const important of [false, true]) {
      const declarations = text.split(";").filter((declaration) => IMPORTANT.test(declaration) === important);
      const style = new Map([...parseStyle(declarations.join(";"))].filter(counts));
      if (style.size === 0) continue;
      const weight = important ? 1_000_000 : 0;
      for (const selector of splitSelectors(selectors)) rules.push({ selector, style, specificity: weight + specificityOf(selector) });
    }
  }
  return rules;
}

function hides([property, value]: [string, string]): boolean {
  return SHOWING.test(property) && /none|hidden|collapse/.test(value);
}

/** A comma between brackets, as in `:is(a, b)`, belongs to its selector. */
function splitSelectors(list: string): string[] {
  const selectors: string[] = [];
  let depth = 0;
  for (const part of list.split(",")) {
    selectors.push(depth > 0 ? `${selectors.pop()},${part}` : part);
    depth += part.split(/[([]/).length - part.split(/[)\]]/).length;
  }
  return selectors;
}

function specificityOf(selector: string): number {
  const count = (pattern: RegExp): number => selector.match(pattern)?.length ?? 0;
  return count(/#/g) * 10_000 + count(/[.[:]/g) * 100 + count(/(^|[\s>+~])[a-z]/gi);
}
