/** Completion inside architecture blocks: kinds, components, zones and properties. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { EditorState } from "@codemirror/state";

import { callWorker } from "./worker-client.ts";
import { blockAt } from "./state.ts";

async function architectureMenu(context: CompletionContext): Promise<CompletionResult | null> {
  const { state, pos, explicit } = context;
  // An empty result for the preceding space must not apply to a letter typed since.
  context.addEventListener("abort", () => undefined, { onDocChange: true });
  const found = await callWorker("complete", state.doc.toString(), pos).catch(() => null);
  // After a space, an automatic menu would capture the Enter that ends the line.
  if (!found || context.aborted || (found.from === pos && !explicit)) return null;
  const all = found.options.map(({ word, about }) => ({ label: word, ...(about === "" ? {} : { info: about }) }));
  return {
    from: found.from,
    options: all,
    filter: false,
    // Filters locally while the word grows; only a new word calls the worker again.
    update: (menu, from, to, now) => {
      const options = filterByPrefix(all, now.state.sliceDoc(from, to));
      return options && { ...menu, options };
    },
  };
}

/** Returns the options that start with `prefix`, or null if none do or the word is complete. */
export function filterByPrefix(options: readonly Completion[], prefix: string): Completion[] | null {
  const matching = options.filter(({ label }) => label.startsWith(prefix));
  return prefix === "" || matching.length === 0 || matching.some(({ label }) => label === prefix) ? null : matching;
}

const sources = [{ autocomplete: architectureMenu }];

/** Active only inside blocks. */
export const completion = EditorState.languageData.of((state, at) => (blockAt(state, at) ? sources : []));
