/** The entries of the `/` menu. */
import { startCompletion } from "@codemirror/autocomplete";
import type { EditorView } from "@codemirror/view";

import template from "../../../../crates/sample/templates/design.md";
import { makePrompt } from "../template/prompt-editing.ts";
import { insertFootnote } from "./footnote.ts";
import { choosePictures } from "./pictures.ts";

/** Menu sections, in order. */
export const GROUPS = ["Basic", "Blocks", "Alerts", "Inline", "Design sections"] as const;

export interface InsertEntry {
  name: string;
  /** Its Markdown syntax or another short hint. */
  hint?: string;
  /** Extra search terms. */
  keywords?: string;
  group: (typeof GROUPS)[number];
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

const blocks: InsertEntry[] = [
  { name: "Heading 1", hint: "#", keywords: "title h1", group: "Basic", text: "# «»" },
  { name: "Heading 2", hint: "##", keywords: "section h2", group: "Basic", text: "## «»" },
  { name: "Heading 3", hint: "###", keywords: "subsection h3", group: "Basic", text: "### «»" },
  { name: "Bulleted list", hint: "-", keywords: "unordered points", group: "Basic", text: "- «»" },
  { name: "Numbered list", hint: "1.", keywords: "ordered steps", group: "Basic", text: "1. «»" },
  { name: "Task list", hint: "- [ ]", keywords: "todo checkbox", group: "Basic", text: "- [ ] «»" },
  { name: "Quotation", hint: ">", keywords: "blockquote", group: "Basic", text: "> «»" },
  { name: "Table", keywords: "grid columns rows", group: "Blocks", text: "| «Column» | Column |\n| ------ | ------ |\n|        |        |\n" },
  { name: "Code", hint: "```", keywords: "block fence source", group: "Blocks", text: "```\n«»\n```\n" },
  { name: "Mermaid diagram", keywords: "picture flowchart sequence", group: "Blocks", text: `\`\`\`mermaid\n«${SEQUENCE}»\n\`\`\`\n` },
  { name: "Architecture", keywords: "components dependencies model", group: "Blocks", text: `\`\`\`architecture\n«${ARCHITECTURE}»\n\`\`\`\n` },
  { name: "Maths", hint: "$$", keywords: "formula equation tex latex math", group: "Blocks", text: "$$\n«»\n$$\n" },
  { name: "Collapsible section", hint: "<details>", keywords: "collapse toggle spoiler", group: "Blocks", text: "<details>\n<summary>«Summary»</summary>\n\n\n\n</details>\n" },
  { name: "Glossary", keywords: "terms definitions abbreviations words", group: "Blocks", text: "## Glossary\n\n- **«Term»**: what it means here" },
  { name: "Divider", hint: "---", keywords: "rule line separator", group: "Blocks", text: "---\n\n«»" },
  ...["Note", "Tip", "Important", "Warning", "Caution"].map(
    (kind): InsertEntry => ({ name: kind, hint: `[!${kind.toUpperCase()}]`, keywords: "alert callout admonition", group: "Alerts", text: `> [!${kind.toUpperCase()}]\n> «»` }),
  ),
];

const inline: InsertEntry[] = [
  { name: "Link", hint: "[](…)", keywords: "url address", group: "Inline", text: "[«words»](https://)" },
  { name: "Person or group", hint: "@", keywords: "mention member name team", group: "Inline", text: "@«»", afterInsert: startCompletion },
  { name: "Design", hint: "D-", keywords: "reference number related", group: "Inline", text: "D-«»", afterInsert: startCompletion },
  { name: "Formula", hint: "$", keywords: "maths inline tex math", group: "Inline", text: "$«x»$" },
  { name: "Footnote", hint: "[^1]", keywords: "note reference source", group: "Inline", text: "«»", afterInsert: insertFootnote },
  { name: "Picture…", hint: "![](…)", keywords: "image photo screenshot upload file", group: "Inline", text: "«»", afterInsert: choosePictures },
];

/** The design template's sections, each with blank lines for its hint. */
const sections: InsertEntry[] = [...template.matchAll(/^## (.*)/gm)].map(([heading, name = ""]) => ({
  name,
  keywords: "section template",
  group: "Design sections",
  text: `${heading}\n\n«»\n`,
}));

/** What only a template's menu has. */
export const templateEntries: readonly InsertEntry[] = [{ name: "Prompt", keywords: "placeholder hint instruction question", group: "Basic", text: "«»", afterInsert: makePrompt }];

export const lineStartEntries: readonly InsertEntry[] = [...blocks, ...inline, ...sections];
export const inlineEntries: readonly InsertEntry[] = inline;

/** Returns an entry's text without the `«»` markers, and the range they select. */
export function expandEntry(insert: InsertEntry): { text: string; from: number; to: number } {
  const from = insert.text.indexOf("«");
  const to = insert.text.indexOf("»") - 1;
  return { text: insert.text.replace(/[«»]/g, ""), from, to };
}
