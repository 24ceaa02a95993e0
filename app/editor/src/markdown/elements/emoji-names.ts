/** GitHub's list of emoji. Loaded when a text first has a code. */
import { nameToEmoji } from "gemoji";

import type { EmojiNames } from "./emoji.ts";

/** Every name that GitHub knows, without its own pictures such as `:octocat:`. */
export const emojiNames: EmojiNames = new Map(Object.entries(nameToEmoji));
