/** Quorum's Markdown: CommonMark, GitHub's extensions, footnotes, maths and front matter. It matches the server's renderer (`crates/render`). */
import { commonmarkLanguage, pasteURLAsLink } from "@codemirror/lang-markdown";
import { Language, LanguageSupport, ParseContext } from "@codemirror/language";
import type { Parser } from "@lezer/common";
import { Autolink, parseCode, type MarkdownConfig, type MarkdownParser, Strikethrough, TaskList } from "@lezer/markdown";

import { codeLanguage } from "../highlight/code-languages.ts";
import { mayBeLink, plainBrackets } from "./brackets.ts";
import { asCommonMark } from "./commonmark.ts";
import { footnotes } from "./footnote-syntax.ts";
import { frontMatter } from "./front-matter.ts";
import { inlineExtensions } from "./inline-extensions.ts";
import { largeBlockParsing } from "./large-blocks.ts";
import { maths } from "./maths-syntax.ts";
import { tables } from "./table-pipes.ts";
import { designNames } from "../references/syntax.ts";
import { IncrementalParser } from "./incremental-parser.ts";

/** Deeper quotes and lists are plain text, as on the server, because each level nests another element. */
const MAX_DEPTH = 40;

const depthLimit: MarkdownConfig = {
  parseBlock: [{
    name: "TooDeep",
    before: "LinkReference",
    parse(context, line) {
      if (context.depth < MAX_DEPTH) return false;
      const from = context.lineStart + line.pos;
      context.nextLine();
      context.addElement(context.elt("Paragraph", from, context.prevLineEnd()));
      return true;
    },
  }],
};

/** The base parser, which reads blocks whole and does not parse fenced code. */
export const markdown = asCommonMark((commonmarkLanguage.parser as MarkdownParser).configure([tables, TaskList, Strikethrough, Autolink, inlineExtensions, plainBrackets(mayBeLink), footnotes, maths, frontMatter, depthLimit, designNames]));

/** Returns the grammar that a fence names. While it loads, the code is skipped and parsed later. */
function codeParser(info: string): Parser | null {
  const language = codeLanguage(info);
  return language && (language.support?.language.parser ?? ParseContext.getSkippingParser(language.load()));
}

/**
 * The parser with nested code grammars. Avoids `markdown()` from @codemirror/lang-markdown, which adds 53 KB of HTML, JavaScript and CSS grammars for
 * rarely used raw HTML.
 */
export function markdownLanguage(): LanguageSupport {
  const extended = markdown.configure([largeBlockParsing(markdown), parseCode({ codeParser })]);
  return new LanguageSupport(new Language(commonmarkLanguage.data, new IncrementalParser(extended), [], "markdown"), pasteURLAsLink);
}
