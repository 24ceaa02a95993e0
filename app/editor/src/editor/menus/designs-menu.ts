/** The `D-` menu, which finds the team's designs by number or title. */
import type { CompletionContext, CompletionResult } from "@codemirror/autocomplete";

import type { DesignCard } from "../../base/contract/generated.ts";
import { stageBadge } from "../../markdown/references/cards.ts";
import { currentDesign, meaningOf } from "../../markdown/references/meaning.ts";
import { designName, designUrl, fullDesignName } from "../../markdown/references/names.ts";
import { rpc } from "../../base/net/rpc.ts";
import { currentTeam } from "../../base/session/teams.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

/** Matches `D-` followed by a number or title words. */
const QUERY = /(?:^|[\s([>*_])(D-(\d{0,9}|\p{L}[\p{L}\p{M}\p{N} '’-]{0,40}))$/u;

export async function designsMenu(context: CompletionContext): Promise<CompletionResult | null> {
  const line = context.state.doc.lineAt(context.pos);
  const typed = QUERY.exec(context.state.sliceDoc(Math.max(line.from, context.pos - 60), context.pos));
  const team = currentTeam();
  if (!typed || team === null || isVerbatim(context.state, context.pos)) return null;
  // The current design is not offered.
  const here = currentDesign();
  const found = (await findDesigns(team, typed[2]!).catch(() => [])).filter(({ number }) => number !== here);
  const references = await Promise.all(found.map(({ number }) => referenceTo(team, number)));
  if (context.aborted || found.length === 0) return null;
  const options = found.map((card, index) => ({
    label: `${designName(card.number)} ${card.title}`,
    detail: stageBadge(card.stage).label,
    apply: references[index]!,
  }));
  return { from: context.pos - typed[1]!.length, options, filter: false };
}

/** Returns `D-7`, or a link if that name came with a moved design and means another one. */
async function referenceTo(team: string, number: number): Promise<string> {
  const meant = await meaningOf(number);
  return meant?.team === team && meant.number === number ? designName(number) : `[${fullDesignName({ team, number })}](${designUrl(team, number)})`;
}

/** Cached because typing and deleting repeats the same queries. */
const cache = new Map<string, { at: number; cards: Promise<DesignCard[]> }>();
const CACHE_TTL_MS = 30_000;

function findDesigns(team: string, like: string): Promise<DesignCard[]> {
  for (const [key, { at }] of cache) if (Date.now() - at >= CACHE_TTL_MS) cache.delete(key);
  const question = `${team} ${like}`;
  const known = cache.get(question);
  if (known) return known.cards;
  const cards = rpc("designs/find", { team, like, in_effect: false });
  cards.catch(() => cache.delete(question));
  cache.set(question, { at: Date.now(), cards });
  return cards;
}
