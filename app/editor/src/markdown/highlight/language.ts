/** Syntax highlighting for the architecture language (`docs/architecture-language.md`). The Rust crate `architecture` defines its meaning. */
import type { StreamParser } from "@codemirror/language";

export const KINDS = ["client", "service", "database", "storage", "cache", "queue", "external"] as const;

export const PROPERTIES = [
  "owner", "on", "secrets", "metrics", "alerts", "slo", "within", "replicas", "in", "availability", "consistency", "delivery", "backup", "data", "auth",
  "idempotent", "deprecated", "timeout", "retries", "fallback", "writes", "tls",
  "needs", "takeover", "singleton", "shards", "many", "shares", "from", "see", "restore", "tested", "for", "failover",
  "on-failure", "on-overload", "on-crash", "when-empty", "dual-writes", "standby-copy", "rolled-out", "used-for", "out-of-scope",
] as const;

const KEYWORDS: ReadonlySet<string> = new Set(["system", "zone", "flow", ...KINDS]);
const PROPERTY_NAMES: ReadonlySet<string> = new Set(PROPERTIES);

/** The properties whose first value is a name, however it is spelt. */
const BEFORE_NAME: ReadonlySet<string> = new Set(["on", "from", "in", "shares", "see", "for"]);
/** The properties that end a list of targets. Any other word after a comma is a name or a protocol. */
const OF_DEPENDENCY: ReadonlySet<string> = new Set(["consistency", "timeout", "retries", "fallback", "writes", "tls", "takeover", "for", "failover", "out-of-scope"]);
const OF_FLOW: ReadonlySet<string> = new Set(["slo", "within", "rolled-out", "used-for", "out-of-scope"]);
const FLAGS: ReadonlySet<string> = new Set(["idempotent", "deprecated", "writes", "tls", "singleton", "many", "failover", "out-of-scope"]);

interface LineState {
  /** The keyword that starts the statement, `->` for a dependency, or nothing before its first word. */
  kind: string;
  /** What the next word is, as far as the tokens before it say. */
  next: "definition" | "name" | "listed" | "any";
  /** Whether this is inside `any of (…)`. */
  inBrackets: boolean;
  /** The statement's last property so far. */
  property: string;
}

const startState = (): LineState => ({ kind: "", next: "any", inBrackets: false, property: "" });

export const architectureColours: StreamParser<LineState> = {
  name: "architecture",
  startState,
  token(stream, line) {
    if (stream.sol() && stream.match(/^\S/, false)) Object.assign(line, startState());
    if (stream.eatSpace()) return null;
    if (stream.match(/^#.*/)) return "comment";
    const { next } = line;
    line.next = "any";
    if (stream.match(/^("[^"]*"?|“[^"“”]*”)/)) {
      if (line.kind === "flow" && next === "definition") line.next = "name";
      return "string";
    }
    if (stream.match(/^(--?>|~>|→)/)) {
      line.next = "name";
      return "keyword";
    }
    if (stream.match(/^[,()]/)) {
      if (stream.current() === ",") line.next = "listed";
      else line.inBrackets = stream.current() === "(";
      return "punctuation";
    }
    const word = (stream.match(/^.[^\s",()]*?(?=--?>|~>|[\s",()→]|$)/) as RegExpMatchArray)[0];
    return colourOf(word, stream.string.slice(stream.pos), next, line);
  },
};

/** Returns a word's colour, given the rest of its line, and notes what it says about the next word. */
function colourOf(word: string, rest: string, role: LineState["next"], line: LineState): string | null {
  if (line.kind === "") {
    line.kind = KEYWORDS.has(word) && !/^\s*(--?>|~>|→)/.test(rest) ? word : "->";
    if (line.kind === "->") return null;
    line.next = "definition";
    return "keyword";
  }
  if (role === "definition") return "variableName.definition";
  if (role === "name" || line.inBrackets || (role === "listed" && continuesList(word, rest, line))) return null;
  if (!PROPERTY_NAMES.has(word)) return /^\d/.test(word) ? "number" : null;
  line.property = word;
  if (BEFORE_NAME.has(word)) line.next = "name";
  return "propertyName";
}

/** Returns whether a word after a comma is one more name. */
function continuesList(word: string, rest: string, { kind, property }: LineState): boolean {
  if (property !== "") return BEFORE_NAME.has(property) && !FLAGS.has(word) && /^\s*(,|#|$)/.test(rest);
  if (kind === "zone") return word !== "in" && word !== "availability";
  return (kind === "->" && !OF_DEPENDENCY.has(word)) || (kind === "flow" && !OF_FLOW.has(word));
}
