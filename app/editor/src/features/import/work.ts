/** What every long step of an import is given. */

/** The team to import into, and the way to stop and to follow the work. */
export interface Work {
  team: string;
  signal: AbortSignal;
  /** Reports a step by its name, such as "Reading files", and how many of its parts are done. */
  progress(step: string, done: number, total: number): void;
  /** Reports that the server asked for a pause of so many seconds. */
  waiting(seconds: number): void;
}
