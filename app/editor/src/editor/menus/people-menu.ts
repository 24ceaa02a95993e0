/** The `@` menu, which offers the team's people and groups. */
import { pickedCompletion, type Completion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import type { EditorView } from "@codemirror/view";

import { formatMention } from "../../markdown/references/names.ts";
import { currentTeam } from "../../base/session/teams.ts";
import { mentionQuery, renderAvatar, loadMentionTargets, rankTargets, type MentionTarget } from "./mention-targets.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

interface MentionCompletion extends Completion {
  target: MentionTarget;
}

export async function peopleMenu(context: CompletionContext): Promise<CompletionResult | null> {
  const line = context.state.doc.lineAt(context.pos);
  const typed = mentionQuery(context.state.sliceDoc(Math.max(line.from, context.pos - 100), context.pos));
  const team = currentTeam();
  if (typed === null || team === null || isVerbatim(context.state, context.pos)) return null;
  const found = rankTargets(await loadMentionTargets(team).catch(() => []), typed);
  if (context.aborted || found.length === 0) return null;
  return { from: context.pos - typed.length, options: found.map((target) => toCompletion(team, target)), filter: false };
}

function toCompletion(team: string, target: MentionTarget): MentionCompletion {
  return {
    label: target.name,
    detail: target.detail,
    target,
    // Replaces the `@` too, because the mention includes it.
    apply: (view, chosen, from, to) => insertMention(view, chosen, formatMention(team, target.anchor, target.name), from - 1, to),
  };
}

/** Adds a trailing space, for the next word. */
function insertMention(view: EditorView, chosen: Completion, mention: string, from: number, to: number): void {
  const next = view.state.sliceDoc(to, to + 1);
  const space = next === "" || /[\p{L}\p{N}\n]/u.test(next) ? " " : "";
  view.dispatch({
    changes: { from, to, insert: mention + space },
    selection: { anchor: from + mention.length + (space || /\s/.test(next) ? 1 : 0) },
    annotations: pickedCompletion.of(chosen),
    scrollIntoView: true,
    userEvent: "input.complete",
  });
}

/** Returns the avatar of a mention option. */
export function renderOptionAvatar(completion: Completion): Node | null {
  const target = (completion as Partial<MentionCompletion>).target;
  return target ? renderAvatar(target) : null;
}
