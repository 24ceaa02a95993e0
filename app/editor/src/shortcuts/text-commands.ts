/** Lets the page's shortcuts reach the reader or editor that is mounted. */

/** Each command returns whether it did anything. */
export interface TextCommands {
  /** Starts a comment or a suggestion on the selection or the current block. */
  compose(suggest: boolean): boolean;
  /** Makes the next or previous block the current one. */
  step?(by: 1 | -1): boolean;
}

let mounted: TextCommands | null = null;

/** Returns a function that withdraws the commands. */
export function offerCommands(commands: TextCommands): () => void {
  mounted = commands;
  return () => {
    if (mounted === commands) mounted = null;
  };
}

/** The commands of the text on the page, if there is one. */
export function textCommands(): TextCommands | null {
  return mounted;
}
