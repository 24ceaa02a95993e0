/** Confluence draws emoticons as pictures of its own, which an export's reader cannot load. */
import { all, type Page, replaceByText } from "./page.ts";

/** By the name in the picture's class, or after `atlassian-` in its id. */
const SIGNS: Readonly<Record<string, string>> = {
  tick: "✅",
  check_mark: "✅",
  cross: "❌",
  cross_mark: "❌",
  warning: "⚠️",
  information: "ℹ️",
  info: "ℹ️",
  question: "❓",
  question_mark: "❓",
  plus: "➕",
  minus: "➖",
  "light-on": "💡",
  light_bulb_on: "💡",
  "yellow-star": "⭐",
  yellow_star: "⭐",
  "thumbs-up": "👍",
  "thumbs-down": "👎",
  smile: "🙂",
  sad: "🙁",
  cheeky: "😛",
  laugh: "😃",
  wink: "😉",
  heart: "❤️",
  "broken-heart": "💔",
};

/** One without a like sign keeps its name, and the preview says so. */
export function writeEmoticons({ body, warnings }: Page): void {
  for (const icon of all(body, "img.emoticon")) {
    const name = icon.getAttribute("data-emoji-fallback") ?? icon.getAttribute("alt") ?? "";
    const sign = signOf(icon, name);
    if (sign === undefined) warnings.add(`The emoticon ${name} is written as its name.`);
    replaceByText(icon, sign ?? name);
  }
}

function signOf(icon: Element, name: string): string | undefined {
  const id = icon.getAttribute("data-emoji-id") ?? "";
  if (/^(1?[\da-f]{4}-?)+$/.test(id))
    return id.replace(/(1?[\da-f]{4})-?/g, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16)));
  if (/\p{Extended_Pictographic}/u.test(name)) return name;
  const keys = [id.replace("atlassian-", ""), name.replaceAll(":", ""), /\bemoticon-([\w-]+)/.exec(icon.className)?.[1] ?? ""];
  return SIGNS[keys.find((key) => Object.hasOwn(SIGNS, key)) ?? ""];
}
