/** The languages that the editor and the reader highlight in code blocks. */
import { LanguageDescription } from "@codemirror/language";

import { whenLoaded } from "../../base/net/chunks.ts";

/** Each language with its aliases. */
const LANGUAGES = {
  Rust: "rs",
  JavaScript: "js jsx mjs node",
  TypeScript: "ts tsx",
  Python: "py",
  Go: "golang",
  Java: "",
  Kotlin: "kt kts",
  Scala: "",
  C: "h",
  "C++": "cpp cc hpp",
  "C#": "csharp cs",
  Swift: "",
  Ruby: "rb",
  SQL: "postgres postgresql psql mysql",
  GraphQL: "gql",
  HTML: "htm",
  CSS: "",
  XML: "svg",
  YAML: "yml",
  JSON: "jsonc json5",
  TOML: "",
  HCL: "terraform tf",
  Shell: "sh bash zsh console",
  Dockerfile: "docker",
  Protobuf: "proto",
  Diff: "patch",
  Architecture: "",
} as const;

export type CodeLanguage = keyof typeof LANGUAGES;

const descriptions = Object.entries(LANGUAGES).map(([name, others]) =>
  LanguageDescription.of({ name, alias: others.split(" "), load: () => whenLoaded(async () => (await import("./grammars.ts")).grammars[name as CodeLanguage]()) }),
);

/** Returns the language that a fence names (` ```rust ignore ` is Rust), or null if unsupported. */
export function codeLanguage(info: string): LanguageDescription | null {
  const name = /^[\w+#-]+/.exec(info)?.[0] ?? "";
  return name === "" ? null : LanguageDescription.matchLanguageName(descriptions, name, false);
}
