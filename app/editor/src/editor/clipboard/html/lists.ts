/** Turndown rules for lists and tasks. */
import type TurndownService from "turndown";

import { inlineStyle } from "./element.ts";

/** Notion writes checkboxes as text. */
const CHECKBOX = /^\\?\[([ x])\\?\](?:\s+|$)/i;
/** An indent that nests an item under either kind of marker. */
const NESTED_INDENT = 3;

/** Caches item numbers, because counting the preceding items for each would take seconds in a long list. */
const numbers = new WeakMap<Element, number>();

export const listRules: TurndownService.Plugin = (service) => {
  service.addRule("list", {
    filter: ["ul", "ol"],
    replacement: (items, node) => {
      const [above, before] = [node.parentNode!.nodeName, node.previousElementSibling];
      const text = items.replace(/^\n+|\n+$/g, "");
      if (above === "LI") return `\n${text}${node.nextSibling ? "\n\n" : "\n"}`;
      // Google Docs puts a nested list next to its parent item, not inside it.
      if (isList(above) && before) return `\n${indented(text, markerOf(before).length)}\n`;
      // Slack starts a new sibling list at every change of level.
      const depth = node.getAttribute("data-indent");
      const edge = (beside: Element | null) => (depth !== null && beside && isList(beside.nodeName) ? "\n" : "\n\n");
      return `${edge(before)}${indented(text, NESTED_INDENT * Number(depth))}${edge(node.nextElementSibling)}`;
    },
  });
  service.addRule("item", { filter: "li", replacement: (text, node) => formatItem(markerOf(node), `${checkboxOf(node)}${text.trim()}`) });
  // Blank lines would turn short items into paragraphs.
  service.addRule("words of an item", { filter: isSoleParagraph, replacement: (text) => `\n${text}\n` });
  service.addRule("task", {
    filter: (node) => node.nodeName === "INPUT" && node.getAttribute("type") === "checkbox",
    replacement: (_, node) => (node.hasAttribute("checked") ? "[x] " : "[ ] "),
  });
  service.addRule("drawn box", { filter: (node) => node.nodeName === "IMG" && checkboxOf(node.parentElement!) !== "", replacement: () => "" });
  // Word writes items as paragraphs that carry their level and their marker.
  service.addRule("item of Word", {
    filter: (node) => node.nodeName === "P" && /level\d/.test(inlineStyle(node, "mso-list")),
    replacement: (text, node) => {
      const level = Number(/level(\d)/.exec(inlineStyle(node, "mso-list"))![1]);
      const marker = Array.from(node.querySelectorAll("span")).find(isWordMarker)?.textContent?.trim() ?? "";
      const number = /^\(?(\d+)[.)]?$/.exec(marker)?.[1];
      // Markdown cannot count in letters or levels, and the text may refer to them.
      const label = !number && /\d|\p{L}[.)]/u.test(marker) ? `${service.escape(marker)} ` : "";
      return `\n${indented(formatItem(number ? `${number}. ` : "- ", label + text.trim()).trim(), NESTED_INDENT * (level - 1))}\n`;
    },
  });
  service.addRule("mark of Word", { filter: isWordMarker, replacement: () => "" });
};

function isWordMarker(node: Element): boolean {
  return /^ignore/i.test(inlineStyle(node, "mso-list"));
}

function isList(name: string): boolean {
  return name === "UL" || name === "OL";
}

function formatItem(mark: string, text: string): string {
  return `\n${mark}${indented(text.replace(CHECKBOX, "[$1] "), mark.length).trimStart()}\n`;
}

function indented(text: string, by: number): string {
  return text.replace(/^(?=.)/gm, " ".repeat(by));
}

function markerOf(node: Element): string {
  return node.parentElement!.nodeName === "OL" ? `${numberOf(node)}. ` : "- ";
}

function numberOf(item: Element): number {
  const known = numbers.get(item);
  if (known !== undefined) return known;
  let before = item.previousElementSibling;
  while (before && before.nodeName !== "LI") before = before.previousElementSibling;
  const own = /^\d+$/.exec(item.getAttribute("value") ?? "")?.[0];
  const number = own ? Number(own) : before ? numberOf(before) + 1 : Number(item.parentElement!.getAttribute("start") ?? 1);
  numbers.set(item, number);
  return number;
}

/** Google Docs marks tasks with ARIA attributes and draws the checkbox as an image. */
function checkboxOf(node: Element): string {
  if (node.getAttribute("role") !== "checkbox") return "";
  return node.getAttribute("aria-checked") === "true" ? "[x] " : "[ ] ";
}

function isSoleParagraph(node: Element): boolean {
  const isText = ({ nodeName }: Node) => nodeName === "P" || nodeName === "DIV";
  return isText(node) && node.parentNode!.nodeName === "LI" && Array.from(node.parentNode!.children).filter(isText).length === 1;
}
