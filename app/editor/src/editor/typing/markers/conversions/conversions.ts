/** The Markdown that can be typed. These rules look only at what is on the screen, and every sign that none of them takes stays a sign. */
import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";

interface Rule {
  /** Its three groups are the opening signs, the words and the closing signs. */
  pattern: RegExp;
  /** The words are not Markdown, so they need no escapes. */
  isVerbatim?: true;
  /** The characters that show, if typed next, that the signs were not meant as Markdown. */
  refutedBy?: RegExp;
  /** The opening signs must be elsewhere in the text too, as a footnote needs its reference. */
  isRepeated?: true;
  /** Only its last sign completes it, so that `>5` can be typed in front of a space. */
  needsLastSign?: true;
}

/** Markdown in a text. Its words are from `start` to `end`. */
export interface Conversion extends TextRange, Omit<Rule, "pattern"> {
  start: number;
  end: number;
}

/** In these scripts, a word can begin and end anywhere. */
const UNSPACED = String.raw`\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\p{Script=Hangul}\u3000-\u303f\uff00-\uffef`;
const LETTER = String.raw`(?:(?![${UNSPACED}])[\p{L}\p{N}])`;
const QUOTES = String.raw`\p{Ps}\p{Pi}"'`;
/** The start of a word, which may begin with brackets, quotes and other markers. */
const START = String.raw`(?<=(?:^|[\s—–${UNSPACED}])[${QUOTES}*_~]*)`;
const BEFORE_WORD = String.raw`(?=[${QUOTES}*_~$#@]*[\p{L}\p{N}\p{Extended_Pictographic}])`;
const AFTER_WORD = String.raw`(?<=[\p{L}\p{N}\p{M}\p{Extended_Pictographic}\p{Pe}\p{Pf}"'.,;:!?…%*_~$。！？])`;
const BRACKETED = String.raw`(?:[^\[\]]|\[[^\[\]]*\])*`;
const ADDRESS = String.raw`\((?:[^()]|\([^()]*\))*\)`;

const pattern = (source: string): RegExp => new RegExp(source, "gsu");
const letter = new RegExp(`^${LETTER}`, "u");

/** One sign is common in prose, so it counts only around whole words. */
function singleMarker(sign: string, first = BEFORE_WORD): Rule {
  const source = `${START}(?<!${sign})(${sign})(?!${sign})${first}([^${sign}]+)${AFTER_WORD}(${sign})(?!${sign}|${LETTER})`;
  return { pattern: pattern(source), refutedBy: letter };
}

function doubleMarker(signs: string, sign: string): Rule {
  return { pattern: pattern(String.raw`(?<!${LETTER}|${sign})(${signs})(?![\s/]|${sign})(.+?)(?<![\s/\p{Ps}])(${signs})(?!${sign})`) };
}

const INLINE: readonly Rule[] = [
  singleMarker("\\*"),
  // Two underscores are part of a name, as in `__init__`.
  singleMarker("_"),
  doubleMarker("\\*\\*", "\\*"),
  doubleMarker("\\*\\*\\*", "\\*"),
  doubleMarker("~~", "~"),
  { pattern: pattern(`(?<!${LETTER}|\`)(\`)(?=[^\\s\`])([^\`]+)(\`)(?!\`)`), isVerbatim: true },
  { pattern: pattern(`(?<!${LETTER}|\`)(\`\`)(?!\`)(.+?)(?<!\`)(\`\`)(?!\`)`), isVerbatim: true },
  { ...singleMarker("\\$", "(?=\\S)"), isVerbatim: true },
  { pattern: pattern(String.raw`${START}(\$\$)([^$]+)(\$\$)`), isVerbatim: true },
  { pattern: pattern(String.raw`(?<!${LETTER}|[\])!_])(!\[|\[(?=[^\]]*[\p{L}\p{N}]))(${BRACKETED})(\]${ADDRESS})`) },
  { pattern: pattern(String.raw`(<)((?:https?://|mailto:)[^\s<>]+)(>)`), isVerbatim: true },
  { pattern: pattern("(<!--)(.*?)(-->)"), isVerbatim: true },
];

/** These are Markdown only if the text defines their label, or if they name an emoji. */
const NAMED: readonly Rule[] = [
  { pattern: pattern(String.raw`(?<!${LETTER}|[\])!_])(!?\[)([^\[\]]+)(\](?:\[[^\[\]]*\])?)`) },
  { pattern: pattern(String.raw`(\[\^)([^\s\]]+)(\])`) },
  { pattern: pattern(String.raw`${START}(:)([\w+-]+)(:)`), refutedBy: /^:/ },
  { pattern: pattern(String.raw`(?<= )(\{#)([^\s{}]+)(\})$`) },
];

/** These begin a line's words. */
const BLOCKS: readonly Rule[] = [
  { pattern: pattern(String.raw`^(#{1,6} |> |[-+*] |\d{1,9}[.)] |\[[ xX]\] |<!--)()()`), needsLastSign: true },
  { pattern: pattern(String.raw`^(\[\^[^\s\]]+\])()(:)`), isRepeated: true },
  { pattern: pattern(String.raw`^(\[[^\]]+\]: +(?:https?:|[./#<])\S*(?: +".*")?)()()$`) },
  { pattern: pattern("^(-{3,}|={3,})()()$"), refutedBy: /^[^-=]/ },
];

function* matches(rules: readonly Rule[], text: string, offset: number): Generator<Conversion> {
  for (const { pattern, ...rule } of rules) {
    pattern.lastIndex = 0;
    for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
      const [from, [all, open, , close]] = [offset + match.index, match];
      yield { ...rule, from, start: from + open!.length, end: from + all.length - close!.length, to: from + all.length };
      pattern.lastIndex = match.index + 1;
    }
  }
}

/**
 * Returns the Markdown that typing may have completed in a block's words, the innermost first. `line` is the line with the typed range. Typing completes
 * Markdown if it adds one of the signs, or the first character between them.
 */
export function conversionsAt(words: string, line: TextRange, typed: TextRange): Conversion[] {
  const overlaps = (from: number, to: number): boolean => from < typed.to && typed.from < to;
  return [...matches([...INLINE, ...NAMED], words, 0), ...matches(BLOCKS, words.slice(line.from, line.to), line.from)]
    .filter(({ from, start, end, to }) => overlaps(from, start) || overlaps(end, to) || (start === typed.from && end === typed.to))
    .filter(({ to, needsLastSign }) => !needsLastSign || overlaps(to - 1, to))
    .sort((a, b) => b.from - a.from);
}

/** Whether typing a text would format some of its words. */
export function hasMarkup(text: string): boolean {
  return text.split(/\n\s*\n/).some((paragraph) => !matches(INLINE, paragraph, 0).next().done);
}
