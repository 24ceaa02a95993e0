/** Writes the automatic numbers of headings into their words, because the text refers to them. */
import { styleOf } from "./styles.ts";

const HEADINGS = "h1, h2, h3, h4, h5, h6";
const ROMAN = { m: 1000, cm: 900, d: 500, cd: 400, c: 100, xc: 90, l: 50, xl: 40, x: 10, ix: 9, v: 5, iv: 4, i: 1 };
/** Roman numerals end here. */
const MAX_SPELLED = 3999;
/** As in `.lst-kix_a-1>li:before{content:"" counter(lst-ctn-kix_a-0,decimal) "." counter(lst-ctn-kix_a-1,decimal) ". "}`. */
const PATTERN = /\.lst-(kix_[\w-]+)\s*>\s*li:before\s*\{\s*content:([^{}]{0,1000})\}/g;
const PART = /"([^"]*)"|counter\(lst-ctn-([\w-]+),\s*([\w-]+)\)/g;

/** Spells a number in a format of CSS, such as `upper-roman`, or of Word, such as `upperRoman`. */
export function formatNumber(number: number, format: string): string {
  if (/zero/i.test(format)) return `${number}`.padStart(2, "0");
  if (!/^(upper|lower)-?(roman|letter|latin|alpha)$/i.test(format) || !(number >= 1 && number <= MAX_SPELLED)) return `${number}`;
  const letters = /roman/i.test(format) ? toRoman(number) : String.fromCharCode(97 + ((number - 1) % 26)).repeat(Math.ceil(number / 26));
  return format.startsWith("upper") ? letters.toUpperCase() : letters;
}

/** Puts a label such as "2.1" before a heading's words. */
export function labelHeading(heading: Element, label: string): void {
  if (!/[\p{L}\p{N}]/u.test(label) || !heading.textContent?.trim()) return;
  heading.insertBefore(heading.ownerDocument.createTextNode(`${label.trim()} `), heading.firstChild);
}

/** Word writes the number as the marker of a list, and Google Docs puts the heading into a list, whose pattern is in the `sheet`. */
export function numberHeadings(body: Element, sheet = ""): void {
  for (const marker of Array.from(body.querySelectorAll('span[data-style*="mso-list"]'))) {
    const heading = marker.closest(HEADINGS);
    if (!heading || styleOf(marker).get("mso-list") !== "ignore") continue;
    marker.remove();
    labelHeading(heading, marker.textContent ?? "");
  }
  const patterns = new Map([...sheet.matchAll(PATTERN)].map(([, name, pattern]) => [name, pattern]));
  const itemsOf = (list: Element): Element[] => Array.from(list.children).filter(({ nodeName }) => nodeName === "LI");
  const isOutline = (list: Element): boolean => itemsOf(list).every((item) => item.firstElementChild?.matches(HEADINGS));
  const outlines = new Set<Element>(
    Array.from(body.querySelectorAll("ol")).filter((list) => list.querySelector(HEADINGS) && isOutline(list)),
  );
  const [counters, next] = [new Map<string, number>(), new Map<Element, number>()];
  const outer = new Map<number, string>();
  for (const item of Array.from(body.querySelectorAll("ol > li"))) {
    const list = item.parentElement!;
    const name = /\blst-(kix_\S+)/.exec(list.className)?.[1] ?? "";
    const number = next.get(list) ?? Number(list.getAttribute("start") ?? 1);
    next.set(list, number + 1);
    counters.set(name, number);
    if (!outlines.has(list)) continue;
    // The clipboard has no patterns, so digits below digits are taken for the usual "2.1.".
    const level = Number(item.getAttribute("aria-level") ?? 1);
    const own = `${formatNumber(number, styleOf(item).get("list-style-type") ?? "")}.`;
    const joined = (outer.get(level - 1) ?? "") + own;
    outer.set(level, /^[\d.]+$/.test(joined) ? joined : own);
    labelHeading(item.firstElementChild!, fill(patterns.get(name) ?? "", counters) || outer.get(level)!);
    item.replaceWith(...Array.from(item.childNodes));
  }
  for (const list of outlines) list.replaceWith(...Array.from(list.childNodes));
}

function fill(pattern: string, counters: ReadonlyMap<string, number>): string {
  const parts = [...pattern.matchAll(PART)].map(([, words, name, format]) => words ?? formatNumber(counters.get(name!) ?? 1, format!));
  return parts.join("").replace(/\\([\da-f]{1,6}) ?/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

function toRoman(number: number): string {
  const next = Object.entries(ROMAN).find(([, value]) => value <= number);
  return next ? next[0] + toRoman(number - next[1]) : "";
}
