/** Rewrites the XML of a Word file where mammoth would change its meaning: it reads no hidden text, formats of styles or list numbers. */
import { DOMParser, XMLSerializer } from "@xmldom/xmldom";

import { fromSymbolFont, MIN_RAISE_POINTS } from "../../../editor/clipboard/html/meaning.ts";
import { blobEntry, type Entry } from "../read/archive.ts";
import { ListCounter } from "./docx-numbers.ts";
import type { Layouts } from "./docx-paragraphs.ts";
import { child, create, descendants, Styles, settingOf } from "./docx-styles.ts";
import { OMISSIONS } from "./page.ts";

const TEXT_PART = /^word\/(document\d*|footnotes|endnotes)\.xml$/;
/** The parts of a field stay in a hidden run, because its other runs may be visible. */
const STRUCTURE = /^w:(rPr|fldChar|instrText)$/;

/** Returns the root of a part's XML, which is empty if there is no such part. */
export async function parsePart(part?: Entry): Promise<Element> {
  return new DOMParser().parseFromString(part ? new TextDecoder().decode(await part.read()) : "<none/>", "text/xml").documentElement;
}

/** Returns the parts with their texts rewritten, and adds to the layouts and the warnings. */
export async function rewriteTexts(parts: readonly Entry[], layouts: Layouts, warnings: Set<string>): Promise<Entry[]> {
  const styles = new Styles(await parsePart(parts.find(({ path }) => path === "word/styles.xml")));
  const counter = new ListCounter(await parsePart(parts.find(({ path }) => path === "word/numbering.xml")));
  const rewritten = [...parts];
  for (const [at, part] of parts.entries()) {
    if (!TEXT_PART.test(part.path)) continue;
    const root = await parsePart(part);
    for (const run of descendants(root, "w:r")) rewriteRun(run, styles, warnings);
    layouts.note(root, styles, counter);
    rewritten[at] = blobEntry(part.path, new Blob([new XMLSerializer().serializeToString(root)]));
  }
  return rewritten;
}

function rewriteRun(run: Element, styles: Styles, warnings: Set<string>): void {
  const format = styles.ofRun(run);
  const isOn = (name: string): boolean => !/^(0|false|off)$/.test(format(name) ? (settingOf(format(name)) ?? "on") : "off");
  const content = Array.from(run.childNodes).filter(({ nodeName }) => !STRUCTURE.test(nodeName));
  const texts = content.filter(({ nodeName }) => nodeName === "w:t");
  if (isOn("w:vanish")) {
    if (texts.some((text) => text.textContent?.trim())) warnings.add(OMISSIONS.hidden);
    for (const node of content) run.removeChild(node);
    return;
  }
  if (texts.length === 0) return;
  const font = styles.fontOf(run);
  // The document's usual font marks no code, even if it is Courier.
  setFormat(run, "w:rFonts", font === styles.usualFont ? "" : font, "w:ascii");
  for (const text of texts) text.textContent = fromSymbolFont(text.textContent ?? "", font);
  const points = Number(settingOf(format("w:position")) ?? 0) / 2;
  const raised = Math.abs(points) < MIN_RAISE_POINTS ? undefined : points > 0 ? "superscript" : "subscript";
  const script = settingOf(format("w:vertAlign")) ?? raised;
  if (script) setFormat(run, "w:vertAlign", script);
  if (isOn("w:strike") || isOn("w:dstrike")) setFormat(run, "w:strike", "true");
}

/** mammoth reads the first element of each name. */
function setFormat(run: Element, name: string, value: string, attribute = "w:val"): void {
  const formats = child(run, "w:rPr") ?? run.insertBefore(create(run, "w:rPr"), run.firstChild);
  formats.insertBefore(create(run, name, [attribute, value]), formats.firstChild);
}
