// Bundles the tests in test/ for Node and runs them with its built-in runner.
// `npm test -- undo` runs the files whose path contains "undo".
import { build } from "esbuild";
import { spawnSync } from "node:child_process";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
// Inside the package, so that external imports resolve.
const out = await mkdtemp(join(here, "node_modules/.test-"));
try {
  const files = (await readdir(join(here, "test"), { recursive: true })).filter((file) => file.endsWith(".test.ts") && file.includes(process.argv[2] ?? ""));
  // The output is flat, so a path relative to `import.meta.url` is the same for every test.
  const entryPoints = files.map((file) => ({ in: join(here, "test", file), out: file.replace(/\.ts$/, "").replaceAll(sep, "-") }));
  await build({
    entryPoints,
    outdir: out,
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    target: "node26",
    packages: "external",
    inject: [join(here, "test/support/dom-parser.ts")],
    loader: { ".md": "text" },
    sourcemap: "inline",
    outExtension: { ".js": ".mjs" },
    logLevel: "warning",
  });
  const compiled = entryPoints.map((entry) => join(out, `${entry.out}.mjs`));
  // Files that were selected by name have no time limit, because they may be long runs.
  const limit = process.argv[2] ? [] : ["--test-timeout=120000"];
  // make/tests/summary.sh counts from TAP.
  const reporter = `--test-reporter=${process.stdout.isTTY ? "spec" : "tap"}`;
  const { status } = spawnSync(process.execPath, ["--enable-source-maps", "--test", reporter, ...limit, ...compiled], { stdio: "inherit" });
  process.exitCode = status ?? 1;
} finally {
  await rm(out, { recursive: true, force: true });
}
