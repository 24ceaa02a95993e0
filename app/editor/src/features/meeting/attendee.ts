/** What people on a proposal's page tell each other. Only `user` comes from the server, so everything else is checked. */

/** What a presenter looks at. */
export interface View {
  /** The end of the page's address. */
  text: string;
  /** A UTF-16 offset in the source, which is the same at every width. Null where there is no text. */
  offset: number | null;
  /** Where that stands, from 0 at the top of the visible text to 1 at its bottom. */
  at: number;
  thread: string | null;
}

/** The state that a page publishes. */
export interface OwnState {
  editing: boolean;
  /** The heading of the section being read. */
  section: string;
  /** The highest turn presents. `ended` tells an end from a lost connection. */
  presenting: { turn: number; ended: boolean } | null;
  following: boolean;
  view: View | null;
  /** What a presenter is typing as the outcome of the point in `view`. */
  outcome: string;
}

/** Another window on the same proposal. */
export interface Attendee extends OwnState {
  client: number;
  account: string;
  name: string;
}

/** Longer names and headings are cut. */
export const MAX_LABEL = 60;
/** The views of a proposal's page. A presenter cannot send followers anywhere else. */
const TEXT = /^(write|architecture|history|read\?text=[\w-]+|review\?from=[\w-]+&to=[\w-]+(&view=source)?)$/;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

const fieldsOf = (value: unknown): Record<string, unknown> => (typeof value === "object" && value !== null ? { ...value } : {});
const labelOf = (value: unknown): string => (typeof value === "string" ? value.slice(0, MAX_LABEL) : "");
const isCount = (value: unknown): value is number => typeof value === "number" && Number.isInteger(value) && value >= 0 && value < 2 ** 31;

/** Returns null for a client that has left. */
export function parseAttendee(client: number, state: unknown): Attendee | null {
  const { user, editing, section, presenting, following, view, outcome } = fieldsOf(state);
  const [{ account, name }, { turn, ended }] = [fieldsOf(user), fieldsOf(presenting)];
  if (typeof account !== "string") return null;
  return {
    client,
    account,
    name: labelOf(name) || "Someone",
    editing: editing === true,
    section: labelOf(section),
    presenting: isCount(turn) ? { turn, ended: ended === true } : null,
    following: following === true,
    view: parseView(view),
    outcome: typeof outcome === "string" ? outcome : "",
  };
}

function parseView(view: unknown): View | null {
  const { text, offset, at, thread } = fieldsOf(view);
  if (typeof text !== "string" || !TEXT.test(text)) return null;
  return {
    text,
    offset: isCount(offset) ? offset : null,
    at: typeof at === "number" ? Math.max(0, Math.min(1, at)) : 0,
    thread: typeof thread === "string" && UUID.test(thread) ? thread : null,
  };
}

/** Returns who presents. Every window gets the same answer, also if two began at once. */
export function findPresenter<T extends Pick<Attendee, "client" | "presenting">>(all: readonly T[]): T | undefined {
  const turnOf = ({ presenting }: T): number => presenting?.turn ?? 0;
  return all.filter(({ presenting }) => presenting && !presenting.ended).sort((a, b) => turnOf(b) - turnOf(a) || a.client - b.client)[0];
}

/** "Tomas is reading Security". */
export function describe({ name, editing, section, presenting, following }: Attendee): string {
  if (presenting && !presenting.ended) return `${name} is presenting`;
  if (following) return `${name} is following`;
  return editing ? `${name} is in the editor` : `${name} is reading ${section}`.trim();
}
