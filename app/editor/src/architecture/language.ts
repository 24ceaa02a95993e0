/** How the language for architectures is coloured (`docs/architecture-language.md`). What it means only the Rust crate `architecture` knows. */
import type { StreamParser } from "@codemirror/language";

/** What a component can be. */
export const KINDS = ["client", "service", "database", "storage", "cache", "queue", "external"] as const;

/** The words that say something of a thing. */
export const PROPERTIES = [
  "owner", "on", "secrets", "metrics", "alerts", "slo", "within", "replicas", "in", "availability", "consistency", "delivery", "backup", "data", "auth",
  "idempotent", "deprecated", "timeout", "retries", "fallback", "writes", "tls",
] as const;

const BEGINNINGS: ReadonlySet<string> = new Set(["system", "zone", "flow", ...KINDS]);
const SAYING: ReadonlySet<string> = new Set(PROPERTIES);

/** Where in a line the parser is. */
interface Line {
  /** Words before. */
  words: number;
  /** The first of them says what the second is called. */
  declares: boolean;
}

/** Colours it, line by line. */
export const architectureColours: StreamParser<Line> = {
  name: "architecture",
  startState: () => ({ words: 0, declares: false }),
  token(stream, line) {
    if (stream.sol() && stream.match(/^\S/, false)) Object.assign(line, { words: 0, declares: false });
    if (stream.eatSpace()) return null;
    if (stream.match(/^#.*/)) return "comment";
    if (stream.match(/^("[^"]*"?|“[^"“”]*”)/)) return "string";
    if (stream.match(/^(--?>|~>|→)/)) return "keyword";
    if (stream.match(/^[,()]/)) return "punctuation";
    const word = (stream.match(/^.[^\s",()]*?(?=--?>|~>|[\s",()→]|$)/) as RegExpMatchArray)[0];
    line.words += 1;
    if (line.words === 1 && BEGINNINGS.has(word)) {
      line.declares = true;
      return "keyword";
    }
    if (line.words === 2 && line.declares) return "variableName.definition";
    if (SAYING.has(word)) return "propertyName";
    return /^\d/.test(word) ? "number" : null;
  },
};
