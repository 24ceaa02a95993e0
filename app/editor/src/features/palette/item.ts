/** The command palette's item types. */
import type { Span } from "../../base/matching/match.ts";

/** In the order shown when the query is empty. */
export const GROUPS = ["Recent", "Designs", "Actions", "Go to", "Headings", "People"] as const;

export type Group = (typeof GROUPS)[number];

export interface PaletteItem {
  /** Stable, because recent choices are stored by it. */
  id: string;
  group: Exclude<Group, "Recent">;
  label: string;
  /** Shown before the label, such as a design's number. */
  before?: string;
  detail?: string;
  /** Extra search terms. */
  keywords?: string;
  /** The icon's id in the page's sprite. */
  icon: string;
  /** Its shortcut, in the registry's notation. */
  keys?: string;
  /** Its indentation while the query is empty. */
  depth?: number;
  design?: DesignFacts;
  /** Set for a result of the server's search. */
  found?: Found;
  /** Absent for actions. */
  href?: string;
  /** Called after the palette has closed. */
  run: () => void;
}

/** What a row shows of its design. */
export interface DesignFacts {
  /** The design's own page, whereas the item may lead to a passage or a comment. */
  href: string;
  /** Null for a comment. `tone` is the badge's class. */
  status: { label: string; tone: string } | null;
  /** Null for an imported design without a date. */
  year: number | null;
}

export interface Found {
  title: Segment[];
  /** The decision, the passage, or what a comment is on. */
  line: Segment[];
  /** "Jonas disagreed." */
  disagreed?: string | null;
  /** The query's words that it lacks. */
  missing: string[];
  /** The author of a comment or of an imported design. */
  by?: string;
}

export interface Segment {
  text: string;
  marked: boolean;
}

/** Returns the text that the query is matched against. */
export function searchText({ before, label }: Pick<PaletteItem, "before" | "label">): string {
  return before === undefined ? label : `${before} ${label}`;
}

export interface SearchHit {
  item: PaletteItem;
  /** Ranges to highlight in `searchText(item)`. */
  marks: readonly Span[];
}

/** One group's results, best first. */
export interface Section {
  group: Group;
  /** Never empty. */
  hits: SearchHit[];
}
