/** What a design that came with an archive shows in place of its importer and the day of the import. */
import type { ImportFacts } from "../../base/contract/generated.ts";

/** As `ImportFacts::byline`. Empty if the authors are unknown. */
export function byline({ authors }: ImportFacts): string {
  const names = authors.map(({ name }) => name);
  return names.length > 2 ? `${names[0]} and ${names.length - 1} others` : names.join(" and ");
}

/** Null if the date is unknown. */
export function importedYear({ date }: ImportFacts): number | null {
  return date === null ? null : Number.parseInt(date, 10);
}
