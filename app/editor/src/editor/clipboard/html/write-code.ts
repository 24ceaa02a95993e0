/** Rewrites paragraphs that were found to be code as `pre` and `code` elements. */
import { isCode, type Paragraph, type Piece, textOf } from "./paragraphs.ts";
import { textWithScripts } from "./scripts.ts";
import { styleOf } from "./styles.ts";

const POINTS: Record<string, number> = { pt: 1, px: 0.75, in: 72, cm: 72 / 2.54, mm: 72 / 25.4 };
/** The Tab key indents a paragraph by half an inch, which becomes four spaces. */
const POINTS_A_SPACE = 9;
/** Wider than any page, and it bounds what a damaged file can ask for. */
const MAX_SPACES = 120;
const TYPED_FENCE = /^```([^`\n]*)\n((?:(?!```).*\n)*)```$/;

/** Replaces the paragraphs by one block. Its anchors go before it, and its pictures, notes and links after it. */
export function writeBlock(paragraphs: readonly Paragraph[]): void {
  const lines = paragraphs.flatMap(({ element, pieces }) => element ?? pieces.map(({ node }) => node as Element).filter(isBreak));
  const document = lines[0]!.ownerDocument;
  const [before, block, after] = [document.createElement("p"), document.createElement("pre"), document.createElement("p")];
  const code = codeOf(lines);
  const [, info = "", fenced] = TYPED_FENCE.exec(code) ?? [];
  block.setAttribute("data-fence-info", info);
  block.textContent = fenced ?? code;
  for (const element of [before, block, after]) lines[0]!.before(element);
  for (const line of lines) {
    for (const kept of [...linksIn(line), ...Array.from(line.querySelectorAll("img, [data-note-reference]"))])
      after.appendChild(kept).after(" ");
    for (const place of [line, ...Array.from(line.querySelectorAll("[id], a[name]"))]) {
      const id = place.id || place.getAttribute("name");
      if (id) before.appendChild(document.createElement("a")).id = id;
    }
    line.remove();
  }
  for (const element of [before, after]) if (!element.firstChild) element.remove();
}

/** Returns the links whose address would be lost in code, because their words do not spell it. */
export function linksIn(line: Element): Element[] {
  const bare = (address: string): string => address.trim().replace(/^(https?:\/\/|mailto:)|\/$/g, "");
  return Array.from(line.querySelectorAll("a[href]")).filter((link) => bare(link.getAttribute("href")!) !== bare(link.textContent ?? ""));
}

/** Makes one `code` of each stretch of code, which colours and spell checking have cut into pieces. */
export function writeInline({ pieces }: Paragraph): void {
  const stretches: Piece[][] = [[]];
  for (const piece of pieces.filter(({ node }) => node.nodeValue !== "")) {
    const last = stretches.at(-1)!.at(-1);
    if (!isCode(piece) || piece.text === "") stretches.push([]);
    else if (last?.holder === piece.holder && last.isStruck === piece.isStruck) stretches.at(-1)!.push(piece);
    else stretches.push([piece]);
  }
  for (const stretch of stretches) {
    const text = textOf(stretch);
    if (text.trim() === "") continue;
    const code = stretch[0]!.node.ownerDocument!.createElement("code");
    code.textContent = text.trim();
    stretch[0]!.node.before(/^\s/.test(text) ? " " : "", code, /\s$/.test(text) ? " " : "");
    for (const { node } of stretch) node.remove();
  }
}

function isBreak({ nodeName }: Node): boolean {
  return nodeName === "BR";
}

function codeOf(lines: readonly Element[]): string {
  const margin = lines.reduce((least, line) => (line.textContent?.trim() ? Math.min(least, indentOf(line)) : least), Infinity);
  const rows = lines.flatMap((line) => {
    const spaces = Math.max(0, Math.min(Math.round((indentOf(line) - margin) / POINTS_A_SPACE), MAX_SPACES));
    return rowsOf(line).map((row) => (" ".repeat(spaces) + row).trimEnd());
  });
  return rows.join("\n").replace(/^\n+/, "").trimEnd();
}

/** Outside `pre`, a line end in the HTML is only where its writer wrapped it. */
function rowsOf(line: Element): string[] {
  const rows = [""];
  const visit = (node: Node): void => {
    if (isBreak(node)) rows.push("");
    else if (/^(#text|SUP|SUB)$/.test(node.nodeName)) rows[rows.length - 1] += textWithScripts(node);
    else if (node.nodeType === node.ELEMENT_NODE && !(node as Element).matches("script, [data-note-reference]"))
      for (const child of Array.from(node.childNodes)) visit(child);
  };
  visit(line);
  if (rows.length > 1 && rows.at(-1)!.trim() === "") rows.pop();
  return line.nodeName === "PRE" ? rows : rows.map((row) => row.replace(/\n[\n\t ]*/g, (_, at: number) => (at === 0 ? "" : " ")));
}

function indentOf(line: Element): number {
  const points = (property: string): number => {
    const [, size, unit = ""] = /^(-?[\d.]+)(pt|px|in|cm|mm)$/.exec(styleOf(line).get(property) ?? "") ?? [];
    return Number(size) * POINTS[unit]! || 0;
  };
  return points("margin-left") + points("text-indent");
}
