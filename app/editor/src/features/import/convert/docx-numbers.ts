/** Counts the items of a Word file's lists, which can start anywhere and go on after other paragraphs. */
import { formatNumber } from "../../../editor/clipboard/html/heading-numbers.ts";
import { child, descendants, settingOf } from "./docx-styles.ts";

const LEVELS = 9;
/** Every heading repeats its pattern, so a damaged file must not have a huge one. */
const MAX_PATTERN = 100;

/** The number of an item or a heading. */
export interface ItemNumber {
  number: number;
  /** As Word shows it, such as "2.1" or "Appendix B". Empty for a bullet. */
  label: string;
}

/** Gives each item its number, in the order of the text. */
export class ListCounter {
  readonly #lists: Map<string | null | undefined, Element>;
  readonly #definitions: Map<string | null | undefined, Element>;
  /** The last number of each level. Lists with the same definition count together, unless one has a start of its own. */
  readonly #numbers = new Map<Element, number[]>();
  readonly #started = new Set<Element>();

  /** `root` is that of `numbering.xml`. */
  constructor(root: Element) {
    this.#lists = new Map(descendants(root, "w:num").map((list) => [list.getAttribute("w:numId"), list]));
    this.#definitions = new Map(descendants(root, "w:abstractNum").map((one) => [one.getAttribute("w:abstractNumId"), one]));
  }

  /** Returns the number of the next paragraph, given its `w:numPr`s and its style's id, or null if it is in no list. */
  next(numberings: readonly Element[], style: string | undefined): ItemNumber | null {
    const setting = (name: string): string | undefined => numberings.map((one) => settingOf(child(one, name))).find(Boolean);
    const list = this.#lists.get(setting("w:numId"));
    const definition = this.#definitions.get(settingOf(child(list, "w:abstractNumId")));
    if (!list || !definition) return null;
    const formats = [...descendants(list, "w:lvl"), ...descendants(definition, "w:lvl")];
    const ofStyle = formats.find((format) => style && settingOf(child(format, "w:pStyle")) === style);
    const level = Number(setting("w:ilvl") ?? ofStyle?.getAttribute("w:ilvl") ?? 0);
    if (!(level >= 0 && level < LEVELS)) return null;
    const override = child(atLevel(descendants(list, "w:lvlOverride"), level), "w:startOverride");
    const numbers = this.#numbers.get(definition)?.slice(0, level + 1) ?? [];
    const last = override && !this.#started.has(override) ? undefined : numbers[level];
    if (override) this.#started.add(override);
    numbers[level] = last === undefined ? Number(settingOf(override ?? child(atLevel(formats, level), "w:start")) ?? 1) : last + 1;
    this.#numbers.set(definition, numbers);
    return { number: numbers[level], label: labelOf(formats, numbers, level) };
  }
}

function atLevel(elements: readonly Element[], level: number): Element | undefined {
  return elements.find((one) => Number(one.getAttribute("w:ilvl")) === level);
}

/** Fills in a pattern such as "%1.%2". With `w:isLgl`, every level is written in digits. */
function labelOf(formats: readonly Element[], numbers: readonly number[], level: number): string {
  const setting = (at: number, name: string): string => settingOf(child(atLevel(formats, at), name)) ?? "";
  if (setting(level, "w:numFmt") === "bullet") return "";
  const isLegal = child(atLevel(formats, level), "w:isLgl") !== undefined;
  const pattern = setting(level, "w:lvlText").slice(0, MAX_PATTERN);
  return pattern.replace(/%([1-9])/g, (_, digit: string) => {
    const at = Number(digit) - 1;
    const format = setting(at, "w:numFmt");
    if (format === "none") return "";
    return formatNumber(numbers[at] ?? Number(setting(at, "w:start") || 1), isLegal && format !== "decimalZero" ? "" : format);
  });
}
