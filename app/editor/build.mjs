// Bundles the browser scripts: `node build.mjs [folder] [--dev]`. Writes hashed modules with `editor.json` and `reader.json`,
// which list the chunks of each, into the folder (default ../../target/site/pkg).
import { build as esbuild } from "esbuild";
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { mergeChunks } from "./merge-chunks.mjs";

const here = dirname(fileURLToPath(import.meta.url));
const dev = process.argv.includes("--dev");
const out = resolve(process.argv[2] && !process.argv[2].startsWith("--") ? process.argv[2] : join(here, "../../target/site/pkg"));

// Two copies of any of these in one page would not recognise each other's objects.
const SINGLETONS = ["@codemirror/state", "@codemirror/view", "yjs"];

// A page loads all of a module's imports, used or not. @codemirror/lang-markdown needs neither of these for us, and autocomplete loads later.
const unused = {
  name: "unused",
  setup(build) {
    build.onResolve({ filter: /^@codemirror\/(lang-html|autocomplete)$/ }, ({ path, importer }) =>
      importer.includes("lang-markdown") ? { path, namespace: "unused", sideEffects: false } : null,
    );
    build.onLoad({ filter: /.*/, namespace: "unused" }, () => ({ contents: "module.exports = {}" }));
  },
};

// These packages are CommonJS, and are listed with what is imported from them. In the main build, esbuild's helpers for CommonJS would
// become one more chunk that every page loads.
const COMMON_JS = { mammoth: "default", "@xmldom/xmldom": "DOMParser, XMLSerializer", "dingbat-to-unicode": "codePoint" };

const commonJsAsModules = {
  name: "common-js-as-modules",
  setup(build) {
    build.onResolve({ filter: new RegExp(`^(${Object.keys(COMMON_JS).join("|")})$`) }, ({ path }) => ({ path, namespace: "common-js" }));
    build.onLoad({ filter: /.*/, namespace: "common-js" }, async ({ path }) => {
      const stdin = { contents: `export { ${COMMON_JS[path]} } from "${path}";`, resolveDir: here };
      const { outputFiles } = await esbuild({ stdin, bundle: true, format: "esm", write: false, logLevel: "warning" });
      // mammoth's dependencies ask whether `require` exists, which would call for a helper too.
      return { contents: `const require = undefined;\n${outputFiles[0].text}` };
    });
  },
};

// Imports style sheets as text and copies their fonts, in WOFF2 only.
const styleAsText = {
  name: "style-as-text",
  setup(build) {
    build.onLoad({ filter: /\.css$/ }, async ({ path }) => {
      const woff2 = (await readFile(path, "utf8")).replace(/,\s*url\([^)]*\.(woff|ttf)\) format\("\w+"\)/g, "");
      const { outputFiles } = await esbuild({
        stdin: { contents: woff2, loader: "css", resolveDir: dirname(path) },
        bundle: true,
        minify: true,
        write: false,
        outdir: out,
        publicPath: "/pkg/",
        loader: { ".woff2": "file" },
        assetNames: "[name]-[hash]",
      });
      await Promise.all(outputFiles.filter((file) => file.path.endsWith(".woff2")).map((file) => writeFile(file.path, file.contents)));
      return { contents: outputFiles.find((file) => file.path.endsWith(".css")).text, loader: "text" };
    });
  },
};

const shared = { bundle: true, minify: !dev, sourcemap: dev && "linked", target: "es2022", metafile: true, legalComments: "none", logLevel: "warning" };

/** Returns the architecture worker's script (`crates/architecture/browser`), which `make/site/wasm.mjs` has already written to the folder. */
const architectureWorker = async () => (await readdir(out)).find((file) => /^architecture\..*\.js$/.test(file)) ?? "";

async function buildModules() {
  const options = {
    ...shared,
    entryPoints: [join(here, "src/entries/frame.ts")],
    outdir: out,
    format: "esm",
    splitting: true,
    entryNames: "[name]-[hash]",
    chunkNames: "[name]-[hash]",
    loader: { ".md": "text" },
    plugins: [unused, commonJsAsModules, styleAsText],
    // Defining it as itself tells esbuild that the reference has no side effects. Otherwise @codemirror/commands would create a segmenter for an
    // unused command, which adds 30 ms to the editor's startup.
    define: { ARCHITECTURE: JSON.stringify(await architectureWorker()), "Intl.Segmenter": "Intl.Segmenter" },
  };
  const { metafile } = await esbuild({ ...options, plugins: [...options.plugins, await mergeChunks(options)] });
  return await inlineEntry(metafile);
}

/**
 * Replaces the entry file with the chunk that it imports. Every lazy module shares the frame's code, so esbuild leaves only an import in the
 * entry file, which would cost an extra round trip before anything runs.
 */
async function inlineEntry(metafile) {
  const [empty, { entryPoint, imports }] = Object.entries(metafile.outputs).find(([, { entryPoint }]) => entryPoint?.endsWith("src/entries/frame.ts"));
  if (imports.length !== 1) throw new Error(`${empty} imports ${imports.length} files and not one`);
  const chunk = basename(imports[0].path, ".js");
  const renameChunk = (text) => text.replaceAll(chunk, chunk.replace("chunk", "frame"));
  for (const file of [empty, `${empty}.map`]) {
    await rm(file, { force: true });
    delete metafile.outputs[file];
  }
  for (const file of Object.keys(metafile.outputs)) {
    const text = await readFile(file, "utf8");
    if (text.includes(chunk)) await writeFile(file, renameChunk(text));
    if (file !== renameChunk(file)) await rename(file, renameChunk(file));
  }
  metafile.outputs[imports[0].path].entryPoint = entryPoint;
  return JSON.parse(renameChunk(JSON.stringify(metafile)));
}

function assertSingle(metafile) {
  for (const name of SINGLETONS) {
    const copies = new Set(
      Object.keys(metafile.inputs)
        .filter((path) => path.includes(`node_modules/${name}/`))
        .map((path) => path.slice(0, path.lastIndexOf(`node_modules/${name}/`))),
    );
    const files = Object.keys(metafile.inputs).filter((path) => path.includes(`node_modules/${name}/dist/`));
    if (copies.size !== 1 || files.length !== 1) throw new Error(`${name} must be in the bundle once, found: ${files.join(", ") || "none"}`);
  }
}

/** Lists a module's static imports for preloading. Discovering them would cost one round trip per level. */
async function listChunks({ outputs }, entry, list) {
  const wanted = new Set();
  const add = (file) => {
    if (wanted.has(file)) return;
    wanted.add(file);
    for (const { path, kind } of outputs[file].imports) if (kind === "import-statement") add(path);
  };
  add(Object.keys(outputs).find((file) => outputs[file].entryPoint?.endsWith("src/entries/frame.ts")));
  add(Object.keys(outputs).find((file) => outputs[file].entryPoint?.endsWith(entry)));
  await writeFile(join(out, list), JSON.stringify([...wanted].map((file) => basename(file))));
  return [...wanted];
}

/** Adds the hint that makes supporting browsers compile a whole script in the background while it downloads, instead of lazily. */
async function addEagerCompileHint(file) {
  await writeFile(file, `//# allFunctionsCalledOnLoad\n${await readFile(file, "utf8")}`);
}

await mkdir(out, { recursive: true });
const metafile = await buildModules();
assertSingle(metafile);
const preloaded = [await listChunks(metafile, "src/editor/editor.ts", "editor.json"), await listChunks(metafile, "src/reader/index.ts", "reader.json")];
if (!dev) await Promise.all([...new Set(preloaded.flat())].map(addEagerCompileHint));
