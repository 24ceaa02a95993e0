/**
 * Drafts of multi-line fields, stored until sent or discarded. They go to `localStorage`, which is written synchronously before a page closes, or to the
 * server if the team allows no offline copies, the design is restricted or the device is full.
 */
import type { SaveFieldDraft } from "../../base/contract/generated.ts";
import { actingAs } from "../../base/net/acting.ts";
import { rpc } from "../../base/net/rpc.ts";
import { playableBy, type SignedInUser } from "../../base/session/last-user.ts";
import { persistOnce } from "./persistence.ts";

const DEBOUNCE_MS = 400;
const RETRY_MS = 5_000;
/** Browsers allow 64 KB of keepalive requests in total, and one UTF-16 unit can take three bytes. */
const MAX_KEEPALIVE_LENGTH = 20_000;

/** `team` is the team's slug. An empty text deletes the draft. */
export type FieldDraft = SaveFieldDraft;

export class FieldDrafts {
  #user: SignedInUser | null = null;
  #resolveUser: () => void = () => undefined;
  readonly #userKnown = new Promise<void>((resolve) => (this.#resolveUser = resolve));
  /** The server's drafts when this page first fetched them, by team. */
  readonly #serverDrafts = new Map<string, Promise<Map<string, string>>>();
  /** Drafts that this page has sent or will send to the server, by key. */
  readonly #outgoing = new Map<string, FieldDraft>();
  readonly #waiting = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #sending = false;
  #failing = false;

  constructor() {
    addEventListener("pagehide", () => void this.#send(true));
    addEventListener("beforeunload", (event) => {
      const waiting = this.#unsent();
      if (waiting.length > 0 && (this.#failing || waiting.some(({ text }) => text.length > MAX_KEEPALIVE_LENGTH))) event.preventDefault();
    });
  }

  /** Sets the user, and moves drafts that may no longer be stored on this device to the server. */
  setUser(user: SignedInUser): void {
    this.#user = user;
    this.#resolveUser();
    for (const account of [user.account, ...playableBy(user)]) {
      for (const draft of localDrafts(account)) if (!user.teams.includes(draft.team)) this.#enqueue(keyOf(account, draft), draft);
    }
  }

  save(draft: FieldDraft, isRestricted: boolean): void {
    if (!this.#user) return void this.#userKnown.then(() => this.#user && this.save(draft, isRestricted));
    const key = keyOf(this.#writerIn(draft.team), draft);
    const isStored = !isRestricted && this.#user.teams.includes(draft.team) && writeLocal(key, draft.text);
    if (!isStored) writeLocal(key, "");
    else if (draft.text !== "") persistOnce();
    // An older draft on the server would reappear once this one is gone.
    if (!isStored || this.#outgoing.get(key)?.text) this.#enqueue(key, { ...draft, text: isStored ? "" : draft.text });
  }

  /** Changes a draft where it is stored, so that a restricted design's words stay off this device after its page was left. */
  replace(draft: FieldDraft): void {
    if (this.#user) this.save(draft, readLocal(keyOf(this.#writerIn(draft.team), draft)) === null);
  }

  /** Returns a field's draft, or null. */
  async load(team: string, field: string): Promise<string | null> {
    await this.#userKnown;
    const key = keyOf(this.#writerIn(team), { team, field });
    const listed = readLocal(key) === null && !this.#outgoing.has(key) ? (await this.#list(team)).get(field) : undefined;
    if (listed !== undefined && !this.#outgoing.has(key)) this.#outgoing.set(key, { team, field, text: listed });
    return readLocal(key) ?? (this.#outgoing.get(key)?.text || null);
  }

  /** Loads every field whose name starts with `prefix`, in the order of the names. */
  async loadAll(team: string, prefix: string): Promise<(string | null)[]> {
    const fields = (await this.names(team)).filter((field) => field.startsWith(prefix));
    return Promise.all(fields.sort().map((field) => this.load(team, field)));
  }

  /** Returns the names of the fields that may have a draft. */
  async names(team: string): Promise<string[]> {
    await this.#userKnown;
    const here = [...localDrafts(this.#writerIn(team)), ...this.#outgoing.values()].map(({ field }) => field);
    return [...new Set([...here, ...(await this.#list(team)).keys()])];
  }

  /** Returns the drafts that signing out would lose. */
  localOnly(account: string): FieldDraft[] {
    const all = [...localDrafts(account), ...this.#unsent(account)];
    return [...new Map(all.map((draft) => [keyOf(account, draft), draft])).values()];
  }

  /** Returns those of them that somebody has written. The ticks of an answer are no text to warn of or to download. */
  localTexts(account: string): FieldDraft[] {
    return this.localOnly(account).filter(({ field }) => !field.startsWith("ticks "));
  }

  /** Sends a draft to the server, and removes it from this device once the server has it. */
  moveToServer(account: string, draft: FieldDraft): void {
    const key = keyOf(account, draft);
    const text = readLocal(key);
    if (text !== null) this.#enqueue(key, { ...draft, text });
  }

  /** Removes one draft from this device and this page. */
  forget(account: string, draft: FieldDraft): void {
    const key = keyOf(account, draft);
    writeLocal(key, "");
    this.#waiting.delete(key);
    this.#outgoing.delete(key);
  }

  /** Removes an account's drafts from this device and this page. */
  wipe(account: string): void {
    for (const draft of localDrafts(account)) writeLocal(keyOf(account, draft), "");
    this.#waiting.clear();
    this.#user = null;
  }

  /** Returns the account as which this page writes in a team. */
  #writerIn(team: string): string {
    return (team === this.#user?.sample?.team && actingAs()) || (this.#user?.account ?? "");
  }

  #unsent(account = ""): FieldDraft[] {
    return [...this.#waiting].filter((key) => key.startsWith(`draft ${account}`)).map((key) => this.#outgoing.get(key)!).filter(({ text }) => text !== "");
  }

  #list(team: string): Promise<Map<string, string>> {
    const known = this.#serverDrafts.get(team);
    if (known) return known;
    const listed = rpc("fields/list", { team }).catch(() => (this.#serverDrafts.delete(team), []));
    this.#serverDrafts.set(team, listed.then((drafts) => new Map(drafts)));
    return this.#serverDrafts.get(team)!;
  }

  #enqueue(key: string, draft: FieldDraft): void {
    this.#outgoing.set(key, draft);
    this.#waiting.add(key);
    this.#schedule(draft.text === "" ? 0 : DEBOUNCE_MS);
  }

  #schedule(wait: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#send(false), wait);
  }

  /** Sends one batch at a time so that an older text never overtakes a newer one, except when the page is closing. */
  async #send(isLast: boolean): Promise<void> {
    if (this.#sending && !isLast) return;
    this.#sending = true;
    const sent = await Promise.allSettled([...this.#waiting].map((key) => this.#post(key)));
    this.#sending = false;
    this.#failing = sent.some(({ status }) => status === "rejected");
    if (this.#waiting.size > 0) this.#schedule(this.#failing ? RETRY_MS : 0);
  }

  async #post(key: string): Promise<void> {
    const draft = this.#outgoing.get(key)!;
    await rpc("fields/keep", draft, undefined, draft.text.length <= MAX_KEEPALIVE_LENGTH, key.split(" ")[1]);
    if (this.#outgoing.get(key) === draft) this.#waiting.delete(key);
    if (readLocal(key) === draft.text) writeLocal(key, "");
  }
}

function keyOf(account: string, { team, field }: Omit<FieldDraft, "text">): string {
  return `draft ${account} ${team} ${field}`;
}

function localDrafts(account: string): FieldDraft[] {
  try {
    return Object.entries<string>(localStorage).flatMap(([key, text]) => {
      const [, owner, team = "", field = ""] = /^draft (\S+) (\S+) (.*)$/.exec(key) ?? [];
      return owner === account ? [{ team, field, text }] : [];
    });
  } catch {
    return [];
  }
}

function readLocal(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Returns false if storage is unavailable or full. */
function writeLocal(key: string, text: string): boolean {
  try {
    if (text === "") localStorage.removeItem(key);
    else localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
