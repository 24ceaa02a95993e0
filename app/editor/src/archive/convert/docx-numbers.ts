/** Counts the items of a Word file's lists, which can start anywhere and go on after other paragraphs. */
import { child, descendants, settingOf } from "./docx-styles.ts";

const LEVELS = 9;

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

  /** Returns the number of the next paragraph, given its `w:numPr`, or null if it is in no list. */
  next(numbering: Element | undefined): number | null {
    const list = this.#lists.get(settingOf(child(numbering, "w:numId")));
    const definition = this.#definitions.get(settingOf(child(list, "w:abstractNumId")));
    const level = Number(settingOf(child(numbering, "w:ilvl")) ?? 0);
    if (!list || !definition || !(level >= 0 && level < LEVELS)) return null;
    const atLevel = (parent: Element, name: string): Element | undefined =>
      descendants(parent, name).find((one) => Number(one.getAttribute("w:ilvl")) === level);
    const override = child(atLevel(list, "w:lvlOverride"), "w:startOverride");
    const numbers = this.#numbers.get(definition)?.slice(0, level + 1) ?? [];
    const last = override && !this.#started.has(override) ? undefined : numbers[level];
    if (override) this.#started.add(override);
    numbers[level] = last === undefined ? Number(settingOf(override ?? child(atLevel(definition, "w:lvl"), "w:start")) ?? 1) : last + 1;
    this.#numbers.set(definition, numbers);
    return numbers[level];
  }
}
