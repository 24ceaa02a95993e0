/** Hover cards with the title and standing of referenced designs, in the reader, comments and the editor. */
import type { DesignCard } from "../../base/contract/generated.ts";
import { createEl } from "../../base/dom/dom.ts";
import { HoverCard } from "../../base/dom/hover-card.ts";
import { currentTeam, teamsOnPage } from "../../base/session/teams.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { DesignCardCache, proposalLabel, stageBadge } from "./cards.ts";
import { byline, importedYear } from "./imported.ts";
import { meaningOf } from "./meaning.ts";
import { designName, fullDesignName, parseDesignName, parseDesignUrl, type DesignPlace } from "./names.ts";

/** The class of a resolved design reference in the editor. */
export const DESIGN_LINK_CLASS = "cm-design-name";

let shared: { card: HoverCard; users: number } | null = null;

/** Enables the cards for the whole page, with reference counting. Returns a function that releases them. */
export function showDesignCards(): () => void {
  shared ??= { card: createHoverCard(), users: 0 };
  shared.users++;
  let ended = false;
  return () => {
    if (ended || !shared) return;
    ended = true;
    if (--shared.users > 0) return;
    shared.card.destroy();
    shared = null;
  };
}

function createHoverCard(): HoverCard {
  adoptStyles("design-card", STYLE);
  return new HoverCard(document, { find, fill });
}

function find(element: Element): Element | null {
  const reference = element.closest(`.prose a[href], .${DESIGN_LINK_CLASS}`);
  return reference instanceof HTMLAnchorElement && !linkedDesign(reference) ? null : reference;
}

function linkedDesign(link: HTMLAnchorElement): DesignPlace | null {
  const design = parseDesignUrl(new URL(link.href));
  // The server reveals nothing about other teams.
  return design && teamsOnPage().some(({ slug }) => slug === design.team) ? design : null;
}

async function referencedDesign(reference: Element): Promise<DesignPlace | null> {
  if (reference instanceof HTMLAnchorElement) return linkedDesign(reference);
  const number = parseDesignName(reference.textContent ?? "", "");
  return number === null ? null : await meaningOf(number);
}

async function fill(reference: Element, place: HTMLElement): Promise<boolean> {
  const design = await referencedDesign(reference);
  const card = design && (await DesignCardCache.forTeam(design.team).get(design.number));
  // No card appears for a missing or inaccessible design.
  if (card) renderCard(design.team === currentTeam() ? designName(design.number) : fullDesignName(design), card, place);
  return card !== null;
}

function renderCard(name: string, card: DesignCard, place: HTMLElement): void {
  place.className = "design-card";
  const elsewhere = card.moved_to ? `Moved to ${fullDesignName(card.moved_to)}` : "Archived";
  const { label, tone } = card.archived ? { label: elsewhere, tone: "" } : stageBadge(card.stage);
  const head = place.appendChild(createEl("p", "line"));
  head.append(createEl("span", "muted small", name), badge(label, tone));
  place.append(createEl("p", "title", card.title));
  if (card.line && !card.moved_to) place.append(createEl("p", "", card.line));
  const proposal = proposalLabel(card);
  const facts = card.imported ? [byline(card.imported), importedYear(card.imported)] : [`Owner: ${card.owner.name}`];
  if (proposal !== null) facts.push(`Proposal: ${proposal.toLowerCase()}`);
  place.append(createEl("p", "muted small", facts.filter(Boolean).join(" · ")));
}

function badge(text: string, tone: string): HTMLElement {
  return createEl("span", `badge dotted ${tone}`, text);
}

const STYLE = `
.design-card { display: grid; gap: .25rem; min-inline-size: 12rem; overflow-wrap: anywhere; font-size: .875rem; line-height: 1.45 }
.design-card .title { font-weight: 600 }
`;
