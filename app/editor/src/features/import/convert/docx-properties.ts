/** Reads who made a Word file, and when. */
import { isDate } from "../mistakes.ts";
import type { Entry, Properties } from "../read/archive.ts";
import { parsePart } from "./docx-xml.ts";
import { wordsOf } from "./page.ts";

/** What programs write when they know no name. */
const NOBODY = /^((microsoft office |windows )?user|author|unknown|admin(istrator)?|owner|python-docx|apache poi|)$/i;
/** Every file that python-docx makes has the date of its template. */
const TEMPLATE_DATE = "2013-12-23T23:15:00Z";
/** Earlier dates are the zero of some clock. */
const FIRST_YEAR = "1981";

/** Returns the properties among a file's parts. Damaged ones are no reason to refuse its text. */
export async function readProperties(parts: readonly Entry[]): Promise<Properties> {
  const root = await parsePart(parts.find(({ path }) => path === "docProps/core.xml")).catch(() => null);
  const read = (name: string): string => wordsOf(root?.getElementsByTagNameNS("*", name)[0]);
  const names = read("creator").split(/ ?; ?/);
  const dates = [read("created"), read("modified")].filter((date) => date !== TEMPLATE_DATE).map((date) => date.slice(0, 10));
  return { authors: names.filter((name) => !NOBODY.test(name)), date: dates.find((date) => isDate(date) && date >= FIRST_YEAR) ?? null };
}
