/** The content of a design's or a comment's row. */
import { createEl } from "../../base/dom/dom.ts";
import type { Found, PaletteItem, Segment } from "./item.ts";

/** `title` is used unless the server has marked the title. */
export function renderResult({ before, detail, design, found }: PaletteItem, title: readonly Node[]): (Node | string)[] {
  const name = createEl("span", "found-name");
  name.appendChild(createEl("span", "found-title")).append(...(found ? renderSegments(found.title) : title));
  name.append(" ", createEl("span", "found-from", [before, found?.by, detail].filter(Boolean).join(" · ")));
  const parts: HTMLElement[] = [name];
  if (found && (found.line.length + found.missing.length > 0 || found.disagreed)) parts.push(renderLine(found));
  if (design?.status) parts.push(createEl("span", `badge dotted ${design.status.tone}`, design.status.label));
  if (design) parts.push(createEl("span", "found-date", String(design.year ?? "")));
  return parts.flatMap((part, index) => (index === 0 ? [part] : [" ", part]));
}

function renderLine({ line, disagreed, missing }: Found): HTMLElement {
  const element = createEl("span", "found-line");
  element.appendChild(createEl("span", "snippet")).append(...renderSegments(line));
  if (disagreed) element.append(" ", createEl("span", "found-note", disagreed));
  if (missing.length === 0) return element;
  const words = createEl("span", "found-missing");
  words.append(...missing.flatMap((word, index) => [index === 0 ? "Missing: " : ", ", createEl("s", "", word)]));
  element.append(" ", words);
  return element;
}

function renderSegments(segments: readonly Segment[]): Node[] {
  return segments.map(({ text, marked }) => (marked ? createEl("mark", "", text) : document.createTextNode(text)));
}
