import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { whenLoaded } from "../../../src/base/net/chunks.ts";

const window = new EventTarget();
Object.assign(globalThis, {
  addEventListener: window.addEventListener.bind(window),
  removeEventListener: window.removeEventListener.bind(window),
});
Object.defineProperty(globalThis, "navigator", { value: { onLine: false } });

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test("a failed load is tried again after a while, and at once when the browser is back online", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  let attempts = 0;
  const loaded = whenLoaded(async () => (++attempts < 3 ? Promise.reject(new TypeError("Failed to fetch")) : "code"));
  await settle();
  assert.equal(attempts, 1);
  mock.timers.tick(1_000);
  await settle();
  assert.equal(attempts, 2);
  window.dispatchEvent(new Event("online"));
  assert.equal(await loaded, "code");
});

test("a module's own error is not hidden", async () => {
  for (const error of [new RangeError("a bug"), new TypeError("a bug")]) {
    const rejected = assert.rejects(
      whenLoaded(() => Promise.reject(error)),
      error,
    );
    await settle();
    window.dispatchEvent(new Event("online"));
    await rejected;
  }
});

/** The files whose other imports fail in a way of their own. */
const OWN_HANDLING = {
  "features/import/": "the import page shows the error",
  "entries/bridge/deferred-meeting.ts": "is given one of the two functions",
  "editor/setup/editor-place.ts": "a late jump would move the page unasked",
  "entries/frame.ts: passkeys|download": "the Rust page shows the error",
  "markdown/highlight/grammars.ts": "is called inside `whenLoaded`",
  "features/palette/open.ts": "the dialog shows the error",
  "reader/pictures/lazy-enlarge.ts": "the pointer's next move tries again",
  "features/shortcuts/listen.ts": "the next key tries again",
  "editor/editor.ts: plain-fields/writer": "a comment that cannot be written fails, and can be tried again",
  "features/page/text-code.ts": "the frame tries again when a text needs the code",
};

test("every dynamic import is prepared to fail", () => {
  const excepted = Object.keys(OWN_HANDLING).map((place) => new RegExp(`^${place.replace(/: (.*)/, ": .*($1)")}`));
  const imports = readdirSync("src", { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .flatMap((file) =>
      readFileSync(`src/${file}`, "utf8")
        .split("\n")
        .map((line) => `${file}: ${line.trim()}`),
    )
    .filter((line) => /(?<!typeof )\bimport\("/.test(line));
  assert.ok(imports.length > 0);
  assert.deepEqual(
    imports.filter((line) => !/\b(whenLoaded|loadNow)\(/.test(line) && !excepted.some((place) => place.test(line))),
    [],
  );
});
