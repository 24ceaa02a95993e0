/** Walks the visible syntax tree and collects what to preview. Inline rules are here, and other constructs have their own `scan-*.ts` files. */
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { SyntaxNode, SyntaxNodeRef } from "@lezer/common";

import { spellOut } from "../../../markdown/invisible/find.ts";
import { isDefined } from "../../../markdown/elements/definitions.ts";
import { HEADING_ID } from "../../../markdown/anchors/heading-id.ts";
import { decodeEntities } from "../../../markdown/elements/html-tags.ts";
import { isStyled } from "../../../markdown/highlight/long-lines.ts";
import { isMention } from "../../../markdown/references/names.ts";
import { anchorsOf, hidesMark } from "../blocks/marked.ts";
import { scanCode } from "./scan-code.ts";
import { scanDirection } from "./scan-direction.ts";
import { scanEmoji } from "./scan-emoji.ts";
import { HtmlTags } from "./scan-html.ts";
import { ListLines } from "./scan-list.ts";
import { scanDisplayMaths, scanInlineMaths, scanParagraph } from "./scan-maths.ts";
import { scanFootnoteDefinition, scanFootnoteReference } from "./scan-note.ts";
import { scanPicture } from "./scan-picture.ts";
import { scanQuote } from "./scan-quote.ts";
import { addLineClass, canReplace, hide, hidesMarks, type Piece, type ScanContext } from "./piece.ts";

export function scan(state: EditorState, from: number, to: number, touched: ScanContext["touched"]): Piece[] {
  const anchors = anchorsOf(state).filter((anchor) => anchor.from <= to && anchor.to >= from);
  const marked = (start: number, end: number): boolean => anchors.some((anchor) => hidesMark(anchor, start, end));
  const found: ScanContext = { state, from, to, touched, marked, pieces: [] };
  const [lists, tags] = [new ListLines(found), new HtmlTags(found)];
  syntaxTree(state).iterate({
    from,
    to,
    enter: (node) => {
      scanDirection(found, node);
      if (lists.enter(node)) return undefined;
      if (tags.enter(node)) return false;
      return RULES[node.name]?.(found, node);
    },
    leave: (node) => lists.leave(node),
  });
  lists.finish();
  tags.finish();
  scanEmoji(found);
  return found.pieces.filter(({ kind, from }) => (kind !== "mark" && kind !== "hide") || isStyled(state.doc, from));
}

/** Handles a node. Returning false skips its children. */
type Rule = (scan: ScanContext, node: SyntaxNodeRef) => boolean | undefined;

const inlineRule =
  (name: string): Rule =>
  (scan, node) => {
    scan.pieces.push({ kind: "mark", from: node.from, to: node.to, class: name });
    if (hidesMarks(scan, node.node)) hideMarks(scan, node.node);
    return undefined;
  };

const headingRule =
  (level: number): Rule =>
  (scan, node) => {
    addLineClass(scan, node.from, node.to, () => `cm-h cm-h${level}`);
    const below = scan.state.doc.lineAt(node.to).to + 1;
    if (scan.state.sliceDoc(below, below + 1) === "\n") scan.pieces.push({ kind: "line", from: below, class: "cm-below-h" });
    const mark = node.node.firstChild;
    if (!scan.touched(node.from, node.to)) hideHeadingMarks(scan, node.node);
    else if (mark && hidesMarks(scan, mark, node)) hideLeadingMark(scan, mark);
    return undefined;
  };

const RULES: Readonly<Record<string, Rule>> = {
  ATXHeading1: headingRule(1),
  ATXHeading2: headingRule(2),
  ATXHeading3: headingRule(3),
  ATXHeading4: headingRule(4),
  ATXHeading5: headingRule(5),
  ATXHeading6: headingRule(6),
  SetextHeading1: headingRule(1),
  SetextHeading2: headingRule(2),
  Emphasis: inlineRule("cm-em"),
  StrongEmphasis: inlineRule("cm-strong"),
  Strikethrough: inlineRule("cm-strike"),
  InlineCode: inlineRule("cm-inline-code"),
  Link: scanLink,
  Image: scanPicture,
  Autolink: (scan, node) => {
    if (!scan.touched(node.from, node.to)) hideMarks(scan, node.node);
    return undefined;
  },
  URL: (scan, node) => {
    const title = scan.state.sliceDoc(node.from, node.to);
    // An embedded picture is pages of base64 that no one edits.
    if (/^<?data:image\//.test(title)) {
      scan.pieces.push({ kind: "label", from: node.from, to: node.to, text: "embedded picture", class: "cm-image" });
      return false;
    }
    scan.pieces.push({ kind: "mark", from: node.from, to: node.to, class: "cm-link", title });
    return false;
  },
  Escape: (scan, node) => {
    if (hidesMarks(scan, node.node)) hide(scan, node.from, node.from + 1);
    return false;
  },
  Paragraph: scanParagraph,
  InlineMaths: scanInlineMaths,
  DisplayMaths: scanDisplayMaths,
  FootnoteReference: scanFootnoteReference,
  FootnoteDefinition: scanFootnoteDefinition,
  Blockquote: scanQuote,
  FencedCode: scanCode,
  CodeBlock: (scan, node) => {
    addLineClass(scan, node.from, node.to, () => "cm-code");
    return false;
  },
  HorizontalRule: (scan, node) => {
    if (!scan.touched(node.from, node.to)) scan.pieces.push({ kind: "label", from: node.from, to: node.to, text: "", class: "cm-rule" });
    return false;
  },
  FrontMatter: (scan, node) => {
    addLineClass(scan, node.from, node.to, () => "cm-front-matter");
    return false;
  },
  // Tables often hold `&nbsp;` and `&#124;`.
  Entity: (scan, { from, to, node }) => {
    const text = spellOut(decodeEntities(scan.state.sliceDoc(from, to)));
    const isKnown = text !== scan.state.sliceDoc(from, to);
    if (isKnown && node.matchContext(["TableCell"]) && canReplace(scan, from, to)) scan.pieces.push({ kind: "label", from, to, text, class: "" });
    return false;
  },
};

function hideMarks(scan: ScanContext, node: SyntaxNode): void {
  for (let child = node.firstChild; child; child = child.nextSibling) {
    if (child.name.endsWith("Mark")) hide(scan, child.from, child.to);
  }
}

/** Hides leading and trailing `##` with their spaces. A setext underline stays, faded. */
function hideHeadingMarks(scan: ScanContext, node: SyntaxNode): void {
  const first = scan.state.doc.lineAt(node.from);
  const id = HEADING_ID.exec(first.text);
  if (id) hide(scan, first.from + id.index, first.to);
  for (const mark of node.getChildren("HeaderMark")) {
    const { doc } = scan.state;
    if (node.name.startsWith("Setext")) {
      scan.pieces.push({ kind: "line", from: doc.lineAt(mark.from).from, class: "cm-setext-mark" });
    } else if (mark.from === node.from) {
      hideLeadingMark(scan, mark);
    } else {
      const space = /[ \t]*$/.exec(doc.sliceString(node.from, mark.from))?.[0].length ?? 0;
      hide(scan, mark.from - space, mark.to);
    }
  }
}

function hideLeadingMark(scan: ScanContext, mark: SyntaxNode): void {
  const { doc } = scan.state;
  const space = /^[ \t]*/.exec(doc.sliceString(mark.to, doc.lineAt(mark.to).to))?.[0].length ?? 0;
  hide(scan, mark.from, mark.to + space);
}

/** Shows only the text of `[text](url)`. A bare `[text]` is left as it is, and so is `grid[0][1]`, which has no definition. */
function scanLink(scan: ScanContext, node: SyntaxNodeRef): undefined {
  const link = node.node;
  const [open, close] = link.getChildren("LinkMark");
  // The words can hold a bare address too.
  const url = link.getChildren("URL").find(({ from }) => close && from > close.from);
  if (!open || !close || (!url && !link.getChild("LinkLabel")) || open.to === close.from) return undefined;
  if (!url && !isDefined(scan.state.doc, scan.state.sliceDoc(close.to + 1, link.to - 1) || scan.state.sliceDoc(open.to, close.from))) return undefined;
  const address = url ? scan.state.sliceDoc(url.from, url.to) : "";
  const style = isMention(address) ? { class: "cm-mention" } : { class: "cm-link", ...(url ? { title: address } : {}) };
  scan.pieces.push({ kind: "mark", from: open.to, to: close.from, ...style });
  // A URL that spans lines cannot be hidden, so its brackets stay too.
  const oneLine = scan.state.doc.lineAt(close.from).to >= node.to;
  if (oneLine && hidesMarks(scan, link)) {
    hide(scan, open.from, open.to);
    hide(scan, close.from, node.to);
  }
  return undefined;
}
