/** Placeholder hints under empty template headings. They are decorations, not part of the text. */
import type { Extension, Range, Text } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, WidgetType, type DecorationSet, type ViewUpdate } from "@codemirror/view";

import { formerPrompt } from "./html-comments/prompts.ts";
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { tokens } from "../basics/editor-theme.ts";

/** The hint under the title. */
const SUMMARY = "Two or three sentences that someone on another team can understand: what changes, for whom, and why now.";

/** Keyed by the headings in `crates/sample/templates`. */
const HINTS: ReadonlyMap<string, string> = new Map([
  ["Context", "What exists today, and what does it cost? Use numbers, not adjectives."],
  ["Goals", "What can be measured when this is done?"],
  ["Non-goals", "What is out of scope, and why?"],
  ["Design", "The idea first, then the details. Type / for a diagram or a table."],
  ["Architecture", 'One line is enough to start: flow "Buy" app -> shop -> orders. Type / and choose Architecture.'],
  ["What fails, and what then", "Imagine each component and each zone failing in turn. What do users notice, and what does the system do?"],
  ["Consistency and availability", "For each data store: how stale can a read be, and when does it refuse a request rather than answer wrongly?"],
  ["Foundation", "Who may call what? Where are secrets and personal data? How is it rolled out and rolled back?"],
  ["Dependencies", "What must be up for this to work? Which of those could be asynchronous, or removed?"],
  ["Monitoring", "For each component: the metric that shows it is healthy, the alert, and who gets paged."],
  ["Rollout", "The steps, and how each is undone."],
  ["Alternatives", "What else was considered, and why is this better? What happens if nothing is done?"],
  ["Open questions", "What is still undecided? Who answers each question, and by when?"],
  ["Motivation", "What is hard or impossible today? Name two real cases."],
  ["Explanation", "Explain it as if it already existed, to someone who will use it. Give examples."],
  ["Reference", "List every case, error and limit. What stays compatible, and what breaks?"],
  ["Drawbacks", "Why should we not do this? What becomes harder?"],
  ["Prior art", "Who has done something like it, and what did they learn?"],
  ["What can fail", "Consider failures, heavy load and misuse. What do users notice, and what is the fallback?"],
  ["Options", "Describe each option, what it costs to build and run, and how to undo it. Include doing nothing."],
  ["Decision", "The choice, and the deciding argument. Who disagreed, and with what?"],
  ["Consequences", "What becomes easier, what harder, and for whom? When will you look at this again?"],
]);

/** Returns the hint for a line that is two lines below a heading, if it and its neighbours are empty. */
export function hintAt(doc: Text, line: number): string | undefined {
  const isEmpty = (number: number) => number > doc.lines || doc.line(number).length === 0;
  if (line < 3 || ![line - 1, line, line + 1].every(isEmpty)) return undefined;
  const [, marks, heading = ""] = /^(#{1,3}) (.*)/.exec(doc.line(line - 2).text) ?? [];
  return line === 3 && marks === "#" && doc.lines > 4 ? SUMMARY : HINTS.get(heading.trim());
}

class HintWidget extends WidgetType {
  constructor(readonly words: string) {
    super();
  }

  override eq(other: HintWidget): boolean {
    return other.words === this.words;
  }

  override toDOM(): HTMLElement {
    const hint = createEl("span", "cm-hint");
    setAttrs(hint, { "data-hint": this.words });
    return hint;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

function buildDecorations({ state, viewportLineBlocks }: EditorView): DecorationSet {
  const found: Range<Decoration>[] = [];
  for (const { from, length } of state.readOnly ? [] : viewportLineBlocks) {
    const text = length === 0 && (formerPrompt(state, from) ?? hintAt(state.doc, state.doc.lineAt(from).number));
    if (text) found.push(Decoration.widget({ widget: new HintWidget(text), side: 1 }).range(from));
  }
  return Decoration.set(found);
}

/** Shows the hints in editable text. */
export const hints: Extension = [
  ViewPlugin.define(
    (view) => ({
      shown: buildDecorations(view),
      update({ docChanged, viewportChanged, state, startState }: ViewUpdate) {
        if (docChanged || viewportChanged || state.readOnly !== startState.readOnly) this.shown = buildDecorations(view);
      },
    }),
    { decorations: (plugin) => plugin.shown },
  ),
  EditorView.theme({ ".cm-hint": { color: tokens.MUTED, fontStyle: "italic", pointerEvents: "none", userSelect: "none" }, ".cm-hint::after": { content: "attr(data-hint)" } }),
];
