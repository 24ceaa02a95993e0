/** Platform detection for keyboard shortcuts. */

/** Whether shortcuts use Command instead of Control. False outside a browser. */
export const isMac: boolean = /Mac|iPhone|iPad/.test(globalThis.navigator?.platform ?? "");
