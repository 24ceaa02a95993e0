/**
 * Loads lazy code over an unreliable network. Whatever the page shows by itself waits for its code; whatever a gesture asks for does not.
 *
 * Load all lazy code through this module. `whenLoaded` is for what a page shows by itself: it retries, and in the end advises a reload.
 * `loadNow` is for a click or a key, and reports a failure at once. Older versions of Chromium remember a failed import until a reload
 * (https://github.com/whatwg/html/issues/6768).
 */
import { announce } from "../dom/toast.ts";
import { backoff } from "./backoff.ts";

/** About half a minute. A release may have removed the file, and Chromium used to remember a failed import until the page was reloaded. */
const ATTEMPTS_BEFORE_ADVICE = 6;

let nextAttempt: Promise<void> | null = null;
let hasAdvised = false;

/** Loads code, trying again for as long as the network fails. `isAwaited` tells the user why nothing appears meanwhile. */
export async function whenLoaded<T>(load: () => Promise<T>, isAwaited = false): Promise<T> {
  let previous: unknown;
  for (let attempt = 0, failuresOnline = 0; ; attempt++) {
    try {
      return await load();
    } catch (error) {
      // Each failed fetch is a new TypeError. A module that throws while it starts repeats the same error object.
      if (!(error instanceof TypeError) || error === previous) throw error;
      previous = error;
    }
    if (isAwaited && attempt === 0) announce("This part of Quorum will appear when the connection is back.");
    if (navigator.onLine && ++failuresOnline >= ATTEMPTS_BEFORE_ADVICE && !hasAdvised) {
      hasAdvised = true;
      announce("A part of this page could not be loaded. If your connection works, reload the page.");
    }
    await waitToRetry(attempt);
  }
}

/** Loads code for a gesture, which must not take effect minutes later. Says so and returns null if that fails; the next gesture tries again. */
export async function loadNow<T>(load: () => Promise<T>): Promise<T | null> {
  try {
    return await load();
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    announce("This part of Quorum could not be loaded. Check your connection and try again.");
    return null;
  }
}

/** One wait for all, so that a hundred formulas make one request. The timer is for outages that the browser does not notice. */
function waitToRetry(attempt: number): Promise<void> {
  nextAttempt ??= new Promise((resolve) => {
    const wake = (): void => {
      clearTimeout(timer);
      removeEventListener("online", wake);
      nextAttempt = null;
      resolve();
    };
    const timer = setTimeout(wake, backoff(attempt, Math.random()));
    addEventListener("online", wake);
  });
  return nextAttempt;
}
