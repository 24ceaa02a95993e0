/** The entries of the block menu. */
import { startCompletion } from "@codemirror/autocomplete";
import type { EditorView } from "@codemirror/view";

import template from "../../../../../crates/sample/templates/design.md";
import { makePrompt } from "../typing/prompt-editing.ts";
import { setBlockKind, type BlockKind } from "../../markdown/formatting/block-kinds.ts";
import { FILLER } from "../typing/markers/edges/fence.ts";
import { NEW_TABLE } from "../table/actions/new-table.ts";
import { insertFootnote } from "./footnote.ts";
import { openLinkField } from "../links/link-field.ts";
import { choosePictures } from "../pictures/pictures.ts";

/** Menu sections, in order. */
export const GROUPS = ["Basic", "Blocks"] as const;

export interface InsertEntry {
  name: string;
  icon: string;
  /** Extra search terms. */
  keywords?: string;
  /** An entry without one is found only by typing. */
  group?: (typeof GROUPS)[number];
  /** The inserted text. `«…»` marks the selection afterwards and `«»` the caret. */
  text: string;
  /** Runs after insertion. */
  afterInsert?: (view: EditorView) => void;
}

const SEQUENCE = `sequenceDiagram
    participant C as Client
    participant S as Service
    participant D as Database
    C->>S: request
    S->>D: one transaction
    D-->>S: committed
    S-->>C: answer`;

const ARCHITECTURE = 'flow "Buy" app -> shop -> orders';

/** The kinds that a line can be given, here and in the toolbar. */
export const KINDS: readonly (Omit<InsertEntry, "text"> & { kind: BlockKind })[] = [
  { kind: "text", name: "Text", icon: "type", keywords: "paragraph plain" },
  { kind: "h1", name: "Title", icon: "heading", keywords: "h1 heading 1" },
  { kind: "h2", name: "Heading", icon: "heading", keywords: "section h2 heading 2", group: "Basic" },
  { kind: "h3", name: "Subheading", icon: "subheading", keywords: "subsection h3 heading 3", group: "Basic" },
  { kind: "bullets", name: "List", icon: "list", keywords: "bulleted list bullets unordered points", group: "Basic" },
  { kind: "numbers", name: "Numbered list", icon: "list-ordered", keywords: "ordered steps", group: "Basic" },
  { kind: "tasks", name: "Task list", icon: "list-checks", keywords: "todo checkbox checklist", group: "Basic" },
  { kind: "quote", name: "Quotation", icon: "quote", keywords: "quote blockquote", group: "Blocks" },
];

const kinds = KINDS.map((entry): InsertEntry => ({ ...entry, text: "«»", afterInsert: setBlockKind(entry.kind) }));
const picture: InsertEntry = { name: "Picture…", icon: "image", keywords: "image photo screenshot upload file", group: "Blocks", text: "«»", afterInsert: choosePictures };

const blocks: InsertEntry[] = [
  ...kinds.filter(({ group }) => group === "Basic"),
  { name: "Table", icon: "table", keywords: "grid columns rows", group: "Blocks", text: NEW_TABLE },
  picture,
  { name: "Diagram", icon: "workflow", keywords: "mermaid diagram flowchart sequence", group: "Blocks", text: `\`\`\`mermaid\n«${SEQUENCE}»\n\`\`\`\n` },
  { name: "Architecture", icon: "network", keywords: "components dependencies model", group: "Blocks", text: `\`\`\`architecture\n«${ARCHITECTURE}»\n\`\`\`\n` },
  { name: "Code", icon: "code", keywords: "code block fence source", group: "Blocks", text: "```\n«»\n```\n" },
  ...kinds.filter(({ group }) => group !== "Basic"),
  { name: "Maths", icon: "sigma", keywords: "formula equation tex latex math", text: `$$\n${FILLER}«»\n$$\n` },
  { name: "Collapsible section", icon: "chevron-right", keywords: "collapse toggle spoiler details", text: "<details>\n<summary>«Summary»</summary>\n\n\n\n</details>\n" },
  { name: "Glossary", icon: "book-open", keywords: "terms definitions abbreviations words", text: "## Glossary\n\n- **«Term»**: what it means here" },
  { name: "Divider", icon: "minus", keywords: "rule line separator", text: "---\n\n«»" },
  ...["Note", "Tip", "Important", "Warning", "Caution"].map(
    (kind): InsertEntry => ({ name: kind, icon: "info", keywords: "alert callout admonition", text: `> [!${kind.toUpperCase()}]\n> «»` }),
  ),
];

const inline: InsertEntry[] = [
  { name: "Link", icon: "link", keywords: "url address", text: "«»", afterInsert: openLinkField },
  { name: "Person or group", icon: "at-sign", keywords: "mention member name team", text: "@«»", afterInsert: startCompletion },
  { name: "Design", icon: "file-text", keywords: "reference number related", text: "D-«»", afterInsert: startCompletion },
  { name: "Formula", icon: "sigma", keywords: "maths inline tex math", text: "$«x»$" },
  { name: "Footnote", icon: "superscript", keywords: "note reference source", text: "«»", afterInsert: insertFootnote },
  picture,
];

/** The design template's sections, each with blank lines for its hint. */
const sections: InsertEntry[] = [...template.matchAll(/^## (.*)/gm)].map(([heading, name = ""]) => ({
  name,
  icon: "file-text",
  keywords: "section template",
  text: `${heading}\n\n«»\n`,
}));

/** What only a template's menu has. */
export const templateEntries: readonly InsertEntry[] = [{ name: "Prompt", icon: "circle-help", keywords: "placeholder hint instruction question", group: "Basic", text: "«»", afterInsert: makePrompt }];

export const lineStartEntries: readonly InsertEntry[] = [...blocks, ...inline.filter((entry) => entry !== picture), ...sections];
export const inlineEntries: readonly InsertEntry[] = inline;

/** Returns an entry's text without the `«»` markers, and the range they select. */
export function expandEntry(insert: InsertEntry): { text: string; from: number; to: number } {
  const from = insert.text.indexOf("«");
  const to = insert.text.indexOf("»") - 1;
  return { text: insert.text.replace(/[«»]/g, ""), from, to };
}
