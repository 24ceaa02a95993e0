/** How texts refer to designs and people. `crates/model/src/library/references.rs` has the same rules and explains them. */
import type { ForeignDesign } from "../../base/contract/generated.ts";

/** Matches a design name at the start of a text, unless it continues into a longer token. */
const DESIGN = /^D-([1-9]\d{0,8})(?![\p{L}\p{N}]|[-/@][\p{L}\p{N}]|\.\d)/u;
/** Matches a preceding character that makes the name part of a longer token. */
const BEFORE = /[\p{L}\p{N}\-/\\.@#]$/u;
/** The longest name plus its lookahead, in UTF-16 units. */
export const MAX_NAME_LENGTH = 16;

/** Returns the number of the design named at the start of `text`, or null. `before` is the preceding text. */
export function parseDesignName(text: string, before: string): number | null {
  const found = DESIGN.exec(text);
  return found && !BEFORE.test(before) ? Number(found[1]) : null;
}

export function designName(number: number): string {
  return `D-${number}`;
}

export type DesignPlace = ForeignDesign;

export function fullDesignName({ team, number }: DesignPlace): string {
  return `${team}/${designName(number)}`;
}

export function designUrl(team: string, number: number): string {
  return `/teams/${team}/designs/${number}`;
}

/** Returns the design whose page a URL on this host points to. */
export function parseDesignUrl(url: URL): DesignPlace | null {
  const found = url.origin === location.origin ? /^\/teams\/([^/]+)\/designs\/([1-9]\d{0,8})$/.exec(url.pathname) : null;
  return found && url.hash === "" ? { team: found[1]!, number: Number(found[2]) } : null;
}

/** Whether a URL points to a person or group on a team's People page. */
export function isMention(url: string): boolean {
  return /^\/teams\/[^/]+\/people#(?:person|group)-[\da-f-]{36}$/.test(url);
}

/** Returns a mention as a Markdown link, which reads as the name in any renderer. */
export function formatMention(team: string, anchor: string, name: string): string {
  return `[@${name.replace(/[\\`*_[\]<>&~$]/g, "\\$&")}](/teams/${team}/people#${anchor})`;
}
