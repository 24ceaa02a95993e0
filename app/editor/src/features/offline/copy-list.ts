/** The list of offline copies, shown on the offline page and in the settings. */
import { createEl, createIcon } from "../../base/dom/dom.ts";
import { formatAgo, formatDate } from "../../base/dom/relative-time.ts";
import { editorUrl } from "../../sync/offline/urls.ts";
import type { CopySummary } from "../../sync/offline/copies.ts";
import type { LabelRow } from "../../sync/offline/store.ts";
import { pluralise, formatSize } from "./labels.ts";

/** With `download`, each complete copy gets a button that calls it. */
export function copyList(copies: readonly CopySummary[], download?: (label: LabelRow) => void): HTMLElement {
  const list = createEl("ul", "rows linked card copies");
  list.append(...copies.map((copy) => renderRow(copy, download)));
  return list;
}

export function noCopiesCard(): HTMLElement {
  const text = "Drafts and proposals that you open online are saved here so that you can open them offline.";
  return emptyCard("cloud-off", "Nothing on this device yet", text);
}

export function emptyCard(icon: string, heading: string, text: string): HTMLElement {
  const empty = createEl("div", "empty card");
  empty.append(createIcon(icon), createEl("h2", "", heading), createEl("p", "", text));
  return empty;
}

export function noStorageNotice(): HTMLElement {
  const notice = createEl("div", "notice danger");
  notice.setAttribute("role", "alert");
  const text = createEl("div", "", "This browser does not let Quorum store data on this device, so nothing is available offline.");
  notice.append(createIcon("circle-alert"), text);
  return notice;
}

/** Returns a `<time>` element, which `page/local-times.ts` keeps up to date. */
export function timeElement(then: number): HTMLTimeElement {
  const time = createEl("time", "", formatAgo(then, Date.now()) ?? formatDate(then, Date.now()));
  time.dateTime = new Date(then).toISOString();
  return time;
}

function renderRow(copy: CopySummary, download?: (label: LabelRow) => void): HTMLElement {
  const item = createEl("li");
  const what = createEl("div", "grow");
  what.append(renderTitle(copy), renderDetails(copy));
  item.append(what);
  if (copy.unsent > 0) item.append(createEl("span", "badge warning dotted", `${pluralise(copy.unsent, "change")} not on the server`));
  if (download && copy.complete && copy.label) item.append(downloadButton(copy.label, download));
  return item;
}

function downloadButton(label: LabelRow, download: (label: LabelRow) => void): HTMLElement {
  const button = createEl("button", "button compact above", "Download");
  button.type = "button";
  button.setAttribute("aria-label", `Download “${label.title || "Untitled"}”`);
  button.addEventListener("click", () => download(label));
  return button;
}

function renderTitle({ label, complete }: CopySummary): HTMLElement {
  if (!label) return createEl("p", "", "Changes to a text that is no longer stored here");
  const text = label.title || "Untitled";
  if (!complete) return createEl("p", "", text);
  const link = createEl("a", "open", text);
  link.href = editorUrl(label);
  const place = createEl("p");
  place.append(link);
  return place;
}

function renderDetails({ label, complete, bytes }: CopySummary): HTMLElement {
  const facts = createEl("p", "small muted");
  if (label) facts.append(`D-${label.design} · ${label.teamName} · `);
  if (complete && label?.synced) facts.append("synced ", timeElement(label.synced), " · ");
  else if (!complete) facts.append("open it online to see the full text · ");
  facts.append(formatSize(bytes));
  return facts;
}
