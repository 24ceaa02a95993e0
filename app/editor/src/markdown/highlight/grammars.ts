/** Grammars for code, each loaded when a document first uses it. */
import { LanguageSupport, StreamLanguage, type StreamParser } from "@codemirror/language";

import type { CodeLanguage } from "./code-languages.ts";

const clike = async () => await import("@codemirror/legacy-modes/mode/clike");

export const grammars: Readonly<Record<CodeLanguage, () => Promise<LanguageSupport>>> = {
  Rust: async () => (await import("@codemirror/lang-rust")).rust(),
  JavaScript: async () => (await import("@codemirror/lang-javascript")).javascript({ jsx: true }),
  TypeScript: async () => (await import("@codemirror/lang-javascript")).javascript({ typescript: true, jsx: true }),
  Python: async () => (await import("@codemirror/lang-python")).python(),
  Go: async () => (await import("@codemirror/lang-go")).go(),
  Java: async () => (await import("@codemirror/lang-java")).java(),
  Kotlin: async () => stream((await clike()).kotlin),
  Scala: async () => stream((await clike()).scala),
  C: async () => stream((await clike()).c),
  "C++": async () => stream((await clike()).cpp),
  "C#": async () => stream((await clike()).csharp),
  Swift: async () => stream((await import("@codemirror/legacy-modes/mode/swift")).swift),
  Ruby: async () => stream((await import("@codemirror/legacy-modes/mode/ruby")).ruby),
  SQL: async () => {
    const { sql, PostgreSQL } = await import("@codemirror/lang-sql");
    return sql({ dialect: PostgreSQL });
  },
  GraphQL: async () => stream((await import("./clike-languages.ts")).graphql),
  // The full HTML grammar, with scripts and styles, is as large as the editor's own code.
  HTML: async () => stream((await import("@codemirror/legacy-modes/mode/xml")).html),
  CSS: async () => stream((await import("@codemirror/legacy-modes/mode/css")).css),
  XML: async () => stream((await import("@codemirror/legacy-modes/mode/xml")).xml),
  YAML: async () => (await import("@codemirror/lang-yaml")).yaml(),
  JSON: async () => (await import("@codemirror/lang-json")).json(),
  TOML: async () => stream((await import("@codemirror/legacy-modes/mode/toml")).toml),
  HCL: async () => stream((await import("./clike-languages.ts")).hcl),
  Shell: async () => stream((await import("@codemirror/legacy-modes/mode/shell")).shell),
  Dockerfile: async () => stream((await import("@codemirror/legacy-modes/mode/dockerfile")).dockerFile),
  Protobuf: async () => stream((await import("@codemirror/legacy-modes/mode/protobuf")).protobuf),
  Diff: async () => stream((await import("@codemirror/legacy-modes/mode/diff")).diff),
  Architecture: async () => stream((await import("./language.ts")).architectureColours),
};

function stream<State>(parser: StreamParser<State>): LanguageSupport {
  return new LanguageSupport(StreamLanguage.define(parser));
}
