/** Takes a page of Confluence's HTML export out of its frame, and turns its macros into plain HTML. */
import { writeEmoticons } from "./emoticons.ts";
import { all, COMMENTS_LOST, type Page, rename, setTitle, wordsOf } from "./page.ts";

const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
/** Confluence's panels by the callouts of the same colour. */
const CALLOUTS = { information: "note", tip: "tip", note: "warning", warning: "caution" };

/** Whether the page has the frame of a space export. */
export function isConfluence({ body }: Page): boolean {
  return Boolean(body.querySelector("#main-header #title-text") && body.querySelector("#content"));
}

/** Leaves the title and the content, and keeps the author and date as fields. */
export function cleanConfluence(page: Page): void {
  const { body } = page;
  const title = titleOf(page);
  takeMetadata(page);
  if (body.querySelector(".pageSection #comments, .inline-comment-marker")) page.warnings.add(COMMENTS_LOST);
  // The space's index has no breadcrumbs, and its list of pages is a section after the content.
  const isIndex = !body.querySelector("#breadcrumbs") && !body.querySelector(".page-metadata");
  const content = body.querySelector(isIndex ? "#content" : "#main-content") ?? body.querySelector("#content")!;
  body.textContent = "";
  body.appendChild(content);
  simplifyMacros(page);
  setTitle(page, title);
}

/** The heading is "Space : Title", and the first breadcrumb names the space. */
function titleOf({ body, headTitle }: Page): string {
  const title = wordsOf(body.querySelector("#title-text"));
  const space = wordsOf(body.querySelector("#breadcrumbs li"));
  if (space === "") return headTitle || title;
  return title.startsWith(`${space} : `) ? title.slice(space.length + 3) : title;
}

/** "Created by Ann, last modified by Bo on Oct 28, 2019". A date in another language stays as it is written. */
function takeMetadata({ body, fields }: Page): void {
  const author = wordsOf(body.querySelector(".page-metadata .author"));
  if (author) fields.set("author", author);
  const written = / on ((?:(?! on ).){1,30}\d{4})$/.exec(wordsOf(body.querySelector(".page-metadata")))?.[1];
  const [, name = "", day = "", year] = /^([a-z]{3})\w* (\d\d?), (\d{4})$/.exec(written?.toLowerCase() ?? "") ?? [];
  const month = MONTHS.indexOf(name) + 1;
  if (written) fields.set("date", month > 0 ? `${year}-${`${month}`.padStart(2, "0")}-${day.padStart(2, "0")}` : written);
}

function simplifyMacros(page: Page): void {
  const { body } = page;
  writeEmoticons(page);
  for (const icon of all(body, 'img[src^="images/icons/"]')) icon.remove();
  // The export has only a placeholder for what Jira would have said about the issue.
  for (const issue of all(body, ".jira-issue")) {
    const key = issue.querySelector(".issue-placeholder") && issue.querySelector("a.jira-issue-key");
    if (key) issue.replaceWith(key);
  }
  for (const code of all(body, "pre[data-syntaxhighlighter-params]")) code.className = code.getAttribute("data-syntaxhighlighter-params")!;
  for (const [panel, callout] of Object.entries(CALLOUTS)) {
    for (const box of all(body, `div.confluence-information-macro-${panel}`)) box.className = `alert-${callout}`;
  }
  for (const task of all(body, "ul.inline-task-list > li")) {
    task.setAttribute("role", "checkbox");
    task.setAttribute("aria-checked", `${task.matches(".checked")}`);
  }
  // A profile's address means nothing outside Confluence.
  for (const person of all(body, "a.confluence-userlink")) rename(person, "span");
}
