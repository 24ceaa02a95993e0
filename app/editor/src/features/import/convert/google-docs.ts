/** Turns the web page that Google Docs saves into plain HTML. */
import { all, COMMENTS_LOST, markFootnote, type Page, setTitle, wordsOf } from "./page.ts";

/** Whether the page has the style sheet that Google Docs writes. */
export function isGoogleDoc({ body, styles }: Page): boolean {
  return body.matches(".doc-content") || styles.includes("lst-kix_") || (styles.includes(".subtitle{") && /\.c\d+\{/.test(styles));
}

/** Restores nested lists, links, footnotes and the title. */
export function cleanGoogleDoc(page: Page): void {
  nestLists(page);
  for (const link of all(page.body, 'a[href^="https://www.google.com/url?"]')) {
    link.setAttribute("href", new URL(link.getAttribute("href")!).searchParams.get("q") ?? "");
  }
  for (const mark of all(page.body, 'a[id^="cmnt"]')) {
    (mark.closest(mark.id.startsWith("cmnt_ref") ? "sup" : "div") ?? mark).remove();
    page.warnings.add(COMMENTS_LOST);
  }
  takeFootnotes(page);
  const title = all(page.body, "p.title").find(wordsOf);
  if (title) setTitle(page, title);
}

/** Every change of level starts a new list beside the last, with the level at the end of a class: `lst-kix_abc-1`. */
function nestLists({ body }: Page): void {
  let open: HTMLElement[] = [];
  for (const list of all(body, 'ul[class*="lst-kix_"], ol[class*="lst-kix_"]')) {
    if (list.previousElementSibling !== open[0]) open = [];
    const level = Math.min(Number(/lst-kix_\S+-(\d)\b/.exec(list.className)?.[1] ?? 0), open.length);
    const same = open[level];
    if (same?.nodeName === list.nodeName && !list.matches(".start")) {
      while (list.firstChild) same.appendChild(list.firstChild);
      list.remove();
      open = open.slice(0, level + 1);
    } else {
      open[level - 1]?.lastElementChild?.appendChild(list);
      open = [...open.slice(0, level), list];
    }
  }
}

function takeFootnotes({ body }: Page): void {
  const marks = new Map(all(body, 'a[id^="ftnt"]').map((mark) => [`#${mark.id}`, mark]));
  for (const [at, reference] of all(body, 'a[id^="ftnt_ref"]').entries()) {
    const back = marks.get(reference.getAttribute("href") ?? "");
    const note = back?.closest("div");
    if (!back || !note) continue;
    if (note.previousElementSibling?.nodeName === "HR") note.previousElementSibling.remove();
    back.remove();
    markFootnote(reference, note, at + 1);
  }
}
