/** Finds the text in a diagram's source that is written for readers. Mermaid cannot say, because its own lexers are what cuts some of it off. */
import { blank, splitInner } from "./inner.ts";

export interface Label {
  /** Its offset in the source. */
  from: number;
  text: string;
}

/** Front matter, directives, comments, and the words for screen readers. */
const ASIDE = /^\s*---\n[\s\S]*?\n\s*---|%%\{[\s\S]*?\}%%|^[ \t]*%%.*|accDescr\s*\{[^}]*\}|acc(?:Title|Descr)\s*:.*/gm;
/** Statements about looks and links. */
const SETTING = /(?<=^|;)[ \t]*(?:style|classDef|linkStyle|cssClass|links?|properties|details|rect|Update\w+(?=\())\b.*/gm;
/** A value with a name, a link's address, a branch, a class or an icon. */
const NAMED =
  /(?:\$\w+\s*=\s*|\bclick\s+\S+\s+(?:href\s+)?|\b(?:checkout|switch|merge|branch|parent:)\s*)"[^"\n]*"|:::[\w-]+|::icon\(.*\)/g;
/** In `@{ … }`, only a label is drawn as it stands, and only what describes an agent is written for readers too. */
const DATA = /@\{(?:"[^"]*"|[^}"])*\}/g;

const QUOTED = /"([^"]*)"/g;
/** A subgraph's bare title, and the words in a box's brackets, between an arrow's pipes, or amid an arrow. */
const FLOWCHART =
  /"([^"]*)"|^[ \t]*subgraph[ \t]+([^\n["]+)$|[[({]+[/\\]?(?![[({/\\]* *")([^[\](){}]*?)[/\\]?[\])}]|\|(?! *")([^|\n]*)\||(?:--|==|-\.)[ \t]+(?!")((?:(?!--|==|\.-)[^\n[({|])+?)[ \t]*(?:--|==|\.-)/gm;
const SEQUENCE =
  /(?:^|;)[ \t]*(?:(?:loop|alt|else|opt|par|and|critical|option|break|title)\b:?|box\b[^#\n]*|[^:;\n]*?(?: as |:(?:(?:no)?wrap:)?))((?:#\w+;|#.*|[^;\n])*)/gm;
const AFTER_COLON = /"([^"]*)"|:([^"\n]*)$/gm;
/** For the kinds that have one thing on each line, with its data behind a colon. */
const BEFORE_COLON =
  /^(?![ \t]*(?:gantt|journey|timeline|dateFormat|axisFormat|tickInterval|excludes|includes|todayMarker|week(?:day|end)|inclusiveEndDates|topAxis|click)\b)[ \t]*(?:title |section )?([^:\n]+)/gm;
/** A comment is drawn only above a statement. */
const ZENUML = /"([^"]*)"|\/\/(.*)/g;
/** In JSON and YAML, every run of words, but for the first line, a line that folds a value, an escape and an anchor. */
const VALUES =
  /^\s*(?:json|yaml)\S*\s*$|^.*@\{\s*view\s*:\s*\w+\s*\}\s*$|\\(?:u\w{4}|.)|(?<=[:-] )[&*][\w-]+|([\p{L}\p{N}][\p{L}\p{N} .]*)/gmu;

const PATTERNS: readonly [kind: RegExp, labels: RegExp][] = [
  [/^(flowchart|graph|swimlane|agentflow|mindmap)/, FLOWCHART],
  [/^sequenceDiagram/, SEQUENCE],
  [/^(stateDiagram|classDiagram|erDiagram)/, AFTER_COLON],
  [/^(gantt|journey|timeline)/, BEFORE_COLON],
  [/^zenuml/, ZENUML],
  [/^(json|yaml)/, VALUES],
];

/** Returns a diagram's first word, such as `flowchart`. */
export function kindOf(source: string): string {
  return /\S+/.exec(source.replace(ASIDE, ""))?.[0] ?? "";
}

/** Includes the labels of the diagrams inside its boxes. */
export function labelsOf(source: string): Label[] {
  if (!/^(flowchart|graph|swimlane|stateDiagram)/.test(kindOf(source))) return ownLabels(source);
  const { outer, inner } = splitInner(source);
  const inside = inner.flatMap(({ from, source }) => labelsOf(source).map((label) => ({ ...label, from: from + label.from })));
  return [...ownLabels(outer), ...inside];
}

function ownLabels(source: string): Label[] {
  const onlyLabel = (data: string): string =>
    data.replace(/(?<=\b(?:label|description|instruction)\s*:\s*)("[^"]*")|./g, (_, label?: string) => label ?? " ");
  const pattern = PATTERNS.find(([kind]) => kind.test(kindOf(source)))?.[1] ?? QUOTED;
  const statements = source.replace(ASIDE, blank);
  const body = pattern === VALUES ? statements : statements.replace(SETTING, blank).replace(NAMED, blank).replace(DATA, onlyLabel);
  return [...body.matchAll(new RegExp(pattern, `${pattern.flags}d`))].flatMap((found) => {
    const group = found.findLastIndex((text) => text !== undefined);
    return group === 0 || found[group]!.trim() === "" ? [] : [{ from: found.indices![group]![0], text: found[group]! }];
  });
}
