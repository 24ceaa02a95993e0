/** Runs low-priority tasks while the page is idle. */

/** Leaves the first seconds to the user. */
const INITIAL_DELAY_MS = 3_000;
/** The gap between tasks in browsers without `requestIdleCallback`. */
const FALLBACK_DELAY_MS = 100;

const whenIdle: (task: () => void) => unknown = "requestIdleCallback" in globalThis ? requestIdleCallback : (task) => setTimeout(task, FALLBACK_DELAY_MS);

/** Runs the tasks in order, ignoring failures. Returns a function that cancels the rest. */
export function runWhenIdle(tasks: (() => unknown)[]): () => void {
  const left = [...tasks];
  const next = async () => {
    await Promise.allSettled([left.shift()?.()]);
    if (left.length > 0) whenIdle(() => void next());
  };
  const timer = setTimeout(() => whenIdle(() => void next()), INITIAL_DELAY_MS);
  return () => {
    clearTimeout(timer);
    left.length = 0;
  };
}
