/** Turns the blocks of a page in Notion's HTML export into plain HTML. */
import { styleOf } from "../../../editor/clipboard/html/styles.ts";
import { all, type Page, rename, replaceByText, setTitle, wordsOf } from "./page.ts";

/** A heading that folds is only a larger `summary`. */
const HEADING_SIZES: Readonly<Record<string, string>> = { "1.875em": "h1", "1.5em": "h2", "1.25em": "h3" };

export function isNotion({ body }: Page): boolean {
  return Boolean(body.querySelector("article.page > header > .page-title") && body.querySelector(".page-body"));
}

/** Must run before the style sheet is applied, which would strike out the words of finished tasks. */
export function cleanNotion(page: Page): void {
  const { body } = page;
  // These repeat a word that stands beside them, or the page's own headings.
  for (const extra of all(body, ".property-icon, .user > .icon, .user-icon, .bookmark-icon, nav.table_of_contents")) extra.remove();
  for (const item of all(body, "ul.to-do-list > li")) toTask(item);
  for (const box of all(body, ".checkbox")) replaceByText(box, box.matches(".checkbox-on") ? "Yes" : "No");
  for (const value of all(body, "td > :is(.selected-value, .user, a)"))
    if (value.previousSibling?.nodeType === value.nodeType) value.before(", ");
  for (const time of all(body, "time")) replaceByText(time, wordsOf(time).replace(/^@/, ""));
  for (const table of all(body, "table.properties")) listProperties(table);
  for (const summary of all(body, "details > summary")) {
    const level = HEADING_SIZES[styleOf(summary).get("font-size") ?? ""];
    if (level) rename(summary, level);
  }
  for (const callout of all(body, ".callout")) rename(callout, "div").className = "alert-note";
  for (const code of all(body, "pre > code[class]")) code.className = code.className.toLowerCase();
  joinLists(body);
  setTitle(page, body.querySelector(".page-title")!);
}

function toTask(item: HTMLElement): void {
  const box = item.querySelector(".checkbox");
  item.setAttribute("role", "checkbox");
  item.setAttribute("aria-checked", `${box?.matches(".checkbox-on") ?? false}`);
  item.querySelector("span")?.removeAttribute("class");
  box?.remove();
}

/** A table would make a header of the first property. */
function listProperties(table: HTMLElement): void {
  const create = (name: string): HTMLElement => table.ownerDocument.createElement(name);
  const list = create("ul");
  for (const row of all(table, "tr")) {
    const [item, value] = [list.appendChild(create("li")), row.querySelector("td")];
    item.appendChild(create("strong")).textContent = `${wordsOf(row.querySelector("th"))}:`;
    item.appendChild(table.ownerDocument.createTextNode(" "));
    while (value?.firstChild) item.appendChild(value.firstChild);
  }
  table.replaceWith(list);
}

/** Notion gives each item a list of its own. */
function joinLists(body: HTMLElement): void {
  for (const list of all(body, "ul[class], ol[class]")) {
    const before = list.previousElementSibling;
    if (before?.localName !== list.localName || before.className !== list.className) continue;
    while (list.firstChild) before.appendChild(list.firstChild);
    list.remove();
  }
}
