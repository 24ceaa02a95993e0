/** Highlighting for languages that have no CodeMirror grammar but use C-style strings, comments and brackets. */
import { clike } from "@codemirror/legacy-modes/mode/clike";

const wordSet = (text: string): Record<string, true> => Object.fromEntries(text.split(" ").map((word) => [word, true]));

const hooks = {
  "#": (stream: { skipToEnd(): void }) => {
    stream.skipToEnd();
    return "comment";
  },
};

/** Terraform's language. */
export const hcl = clike({
  name: "hcl",
  keywords: wordSet("check data dynamic ephemeral for if import in locals module moved output provider removed resource terraform variable"),
  types: wordSet("any bool list map number object set string tuple"),
  atoms: wordSet("false null true"),
  hooks,
});

export const graphql = clike({
  name: "graphql",
  keywords: wordSet("directive enum extend fragment implements input interface mutation on query repeatable scalar schema subscription type union"),
  types: wordSet("Boolean Float ID Int String"),
  atoms: wordSet("false null true"),
  multiLineStrings: true,
  hooks,
});
