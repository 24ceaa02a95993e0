/**
 * The single source of all shortcuts, for both the help dialog and the key handlers. Keys use CodeMirror's notation: `Mod` is Command on a Mac and
 * Control elsewhere, and a space separates keys pressed in sequence.
 */

/** The help dialog's sections, in order. */
export const SCOPES = ["Everywhere", "In lists", "In a design", "While writing", "In a table", "In an architecture"] as const;

export interface Shortcut {
  in: (typeof SCOPES)[number];
  description: string;
  /** Alternative key combinations. */
  keys: readonly [string, ...string[]];
}

/** In the order of the help dialog. */
export const SHORTCUTS = {
  palette: { in: "Everywhere", description: "Search or run a command", keys: ["Mod-k"] },
  list: { in: "Everywhere", description: "Show these shortcuts", keys: ["?"] },
  home: { in: "Everywhere", description: "Go to Home", keys: ["g i"] },
  designs: { in: "Everywhere", description: "Go to the team’s designs", keys: ["g d"] },
  close: { in: "Everywhere", description: "Close the open dialog or menu", keys: ["Escape"] },

  nextLine: { in: "In lists", description: "Go to the next item", keys: ["j"] },
  previousLine: { in: "In lists", description: "Go to the previous item", keys: ["k"] },
  openLine: { in: "In lists", description: "Open the item", keys: ["Enter"] },
  markDone: { in: "In lists", description: "Mark your turn as done, on Home", keys: ["e"] },
  restore: { in: "In lists", description: "Undo marking it as done", keys: ["u"] },

  nextThread: { in: "In a design", description: "Go to the next comment", keys: ["]"] },
  previousThread: { in: "In a design", description: "Go to the previous comment", keys: ["["] },
  nextChange: { in: "In a design", description: "Go to the next change in a comparison", keys: ["n"] },
  previousChange: { in: "In a design", description: "Go to the previous change", keys: ["p"] },
  nextBlock: { in: "In a design", description: "Go to the next paragraph, item or row", keys: ["j"] },
  previousBlock: { in: "In a design", description: "Go to the previous paragraph, item or row", keys: ["k"] },
  comment: { in: "In a design", description: "Comment on the selection or paragraph, or on the whole text", keys: ["c", "Mod-Alt-m"] },
  suggest: { in: "In a design", description: "Suggest a change to the selection or paragraph", keys: ["s"] },
  settle: { in: "In a design", description: "Satisfied, Done, Accept or Resolve", keys: ["e"] },
  reply: { in: "In a design", description: "Answer Not yet, or reply", keys: ["r"] },
  viewed: { in: "In a design", description: "Tick the section as viewed", keys: ["v"] },
  changes: { in: "In a design", description: "Show or hide the changes", keys: ["t"] },
  newest: { in: "In a design", description: "Go to the newer revision", keys: ["u"] },
  finish: { in: "In a design", description: "Finish the review, send or merge", keys: ["f"] },
  send: { in: "In a design", description: "Send your comment or review", keys: ["Mod-Enter"] },

  insert: { in: "While writing", description: "Insert a heading, a table, a diagram…", keys: ["/"] },
  bold: { in: "While writing", description: "Bold", keys: ["Mod-b"] },
  italic: { in: "While writing", description: "Italic", keys: ["Mod-i"] },
  code: { in: "While writing", description: "Code", keys: ["Mod-e"] },
  strike: { in: "While writing", description: "Strikethrough", keys: ["Mod-Shift-x"] },
  link: { in: "While writing", description: "Add, change or remove a link. Press it again to search", keys: ["Mod-k"] },
  indent: { in: "While writing", description: "Indent, in lists and code", keys: ["Tab"] },
  outdent: { in: "While writing", description: "Indent less", keys: ["Shift-Tab"] },
  leave: { in: "While writing", description: "Move focus out of the text", keys: ["Escape Tab"] },
  bar: { in: "While writing", description: "Go to the selection’s toolbar or a table’s handles", keys: ["Alt-F10"] },
  openThread: { in: "While writing", description: "Go to the comment at the caret. Escape returns", keys: ["Alt-Enter"] },
  undo: { in: "While writing", description: "Undo", keys: ["Mod-z"] },
  redo: { in: "While writing", description: "Redo", keys: ["Mod-y", "Mod-Shift-z"] },
  find: { in: "While writing", description: "Find and replace", keys: ["Mod-f"] },
  moveUp: { in: "While writing", description: "Move the line up", keys: ["Alt-ArrowUp"] },
  moveDown: { in: "While writing", description: "Move the line down", keys: ["Alt-ArrowDown"] },

  nextCell: { in: "In a table", description: "Go to the next cell, or add a row after the last", keys: ["Tab"] },
  previousCell: { in: "In a table", description: "Go to the previous cell", keys: ["Shift-Tab"] },
  cellBelow: { in: "In a table", description: "Go to the cell below, or leave the table from an empty last row", keys: ["Enter"] },
  lineBreak: { in: "In a table", description: "Insert a line break in the cell", keys: ["Shift-Enter"] },

  rename: { in: "In an architecture", description: "Rename the component, everywhere", keys: ["F2"] },
  nextFinding: { in: "In an architecture", description: "Go to the next finding", keys: ["F8"] },
} as const satisfies Readonly<Record<string, Shortcut>>;
