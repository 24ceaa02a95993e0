// Builds the browser assets into target/site: `node make/site/build.mjs [--release|--quick|--dev] [--strict] [--no-rust]`. --quick builds several
// times faster than a release but larger, and --dev rebuilds fastest. --strict turns compiler warnings into errors. --no-rust keeps the last wasm.
//
//   target/site/pkg/app.<hash>.js, app.<hash>_bg.wasm                     the Rust code that every page needs
//   target/site/pkg/parts.<hash>.js, parts.<hash>.<part>.bin              the Rust code that only some pages need (app/src/routes)
//   target/site/pkg/architecture.<hash>.js, architecture.<hash>_bg.wasm   the editor's architecture worker (crates/architecture/browser)
//   target/site/pkg/frame-<hash>.js, …                                    the TypeScript code (app/editor)
//   target/site/pkg/style-<hash>.css, fonts/, icons-<hash>.svg            style/ and public/
//   target/site/service-worker.js, pkg/offline.html                       offline support
//   target/site.stamp                                                     changes with any of the above, so that the server embeds them again
//
// In a release every file has a brotli copy. Hashed names can be cached forever; the service worker and the offline page refer to them.
//
// A release binary embeds target/site, and a debug binary reads it from disk. The steps:
//
// 1. Cargo compiles `app` and, to save size, the standard library. That needs the unstable -Zbuild-std, so a new Rust version may break it.
// 2. make/wasm-parts runs wasm-bindgen. For a release, it first moves what only `#[wasm_split]` functions reach into parts that load on
//    demand. Other builds keep all code in one module, because the splitter takes minutes to compile. Their pages still load an empty file
//    for each part, so that tests can delay or fail a part.
// 3. esbuild bundles the editor and the styles.
// 4. A release drops panic messages, is shrunk by binaryen and Brotli, and must stay within its budget (budget.mjs).
//
// Cargo locks a target folder, and this build runs beside the server's. So it has a folder of its own, and compiles the macros again.
import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { digest, files, run, say } from '../lib.mjs'
import { offline } from './offline.mjs'
import { compile, compileArchitecture, pack, packArchitecture } from './wasm.mjs'

const root = path.resolve(import.meta.dirname, '../..')
process.chdir(root)
const dev = process.argv.includes('--dev')
const mode = dev ? 'dev' : process.argv.includes('--quick') ? 'quick' : 'release'
const strict = process.argv.includes('--strict')
const site = 'target/site'
const pkg = path.join(site, 'pkg')
const stamps = 'target/site-stamps.json'
const seen = fs.existsSync(stamps) ? JSON.parse(fs.readFileSync(stamps, 'utf8')) : {}

/** Builds one part of the site if its sources have changed, and returns its files. `name` also keys the record of files to clean up. */
function part (name, sources, build) {
  const key = digest(...[...sources, 'make/site/build.mjs'].flatMap((file) => [file, fs.readFileSync(file)]), mode)
  if (seen[name]?.key === key && seen[name].made.every((file) => fs.existsSync(file))) return seen[name].made
  for (const old of seen[name]?.made ?? []) for (const file of [old, `${old}.br`]) fs.rmSync(file, { force: true })
  say(`building ${name}`)
  const made = build()
  for (const file of made) compress(file)
  seen[name] = { key, made }
  fs.writeFileSync(stamps, JSON.stringify(seen))
  return made
}

/** Writes the brotli copy of a release's compressible file. Other builds are served on the same machine. */
function compress (file) {
  fs.rmSync(`${file}.br`, { force: true })
  if (mode !== 'release' || !/\.(js|css|wasm|bin|svg|html|json)$/.test(file)) return
  const bytes = fs.readFileSync(file)
  fs.writeFileSync(`${file}.br`, zlib.brotliCompressSync(bytes, { params: {
    [zlib.constants.BROTLI_PARAM_QUALITY]: 11, [zlib.constants.BROTLI_PARAM_SIZE_HINT]: bytes.length } }))
}

function buildWasm () {
  const packing = ['make/site/wasm.mjs', 'make/site/names.mjs', 'make/site/shrink.mjs', 'make/site/unsplit.mjs', ...files('make/wasm-parts'), 'Cargo.lock', 'app/editor/package-lock.json']
  // Cargo always runs, because only it knows all of a module's inputs.
  const [app, analysis] = [compile(mode, strict), compileArchitecture(mode, strict)]
  return [
    part(APP, [app, ...packing, 'make/site/parts.js', 'make/site/reload.js'], () => pack(app, pkg, mode)),
    part(ARCHITECTURE, [analysis, ...packing, 'crates/architecture/browser/worker.js'], () => packArchitecture(analysis, pkg, mode)),
  ]
}

/** Bundles one entry into the site under a hashed name, and returns all the files that this made. */
function bundle (entry, name, ...options) {
  const out = `target/site-${name}`
  fs.rmSync(out, { recursive: true, force: true })
  run('app/editor/node_modules/.bin/esbuild', [entry, '--bundle', '--minify', `--outdir=${out}`, `--entry-names=${name}-[hash]`, '--log-level=warning', ...options])
  return files(out).map((file) => {
    const to = path.join(pkg, path.relative(out, file))
    fs.copyFileSync(file, to)
    return to
  })
}

fs.mkdirSync(pkg, { recursive: true })
// Left by `make dev`, and a release would embed the file.
if (!dev) fs.rmSync(`${pkg}/reload.json`, { force: true })
const [APP, ARCHITECTURE] = ['the browser half (wasm)', 'what architectures mean (wasm)']
const [wasm, architecture] = process.argv.includes('--no-rust') ? [seen[APP].made, seen[ARCHITECTURE].made] : buildWasm()
const script = part('the editor (TypeScript)', [...architecture, ...files('app/editor/src'), ...files('crates/sample/templates'), 'app/editor/build.mjs', 'app/editor/merge-chunks.mjs', 'app/editor/tsconfig.json', 'app/editor/package-lock.json'], () => {
  // Removes the previous build's output, whatever its names.
  for (const file of files(pkg)) if (/\.(js|js\.map)(\.br)?$/.test(file) && !/^((app|architecture|parts)\.|mermaid-frame)/.test(path.basename(file))) fs.rmSync(file)
  const before = new Set(files(pkg))
  run('node', ['app/editor/build.mjs', pkg, ...(dev ? ['--dev'] : [])])
  return files(pkg).filter((file) => !before.has(file) && !/\.(br|map)$/.test(file))
})
// With an opaque origin the sandboxed page cannot load modules, so its one classic script contains all of Mermaid.
const frame = 'app/editor/src/entries/mermaid-frame'
const diagrams = part('the frame that draws diagrams', [`${frame}.ts`, `${frame}.html`, ...files('app/editor/src/embeds/diagrams'), 'app/editor/package-lock.json'], () => {
  const [code] = bundle(`${frame}.ts`, 'mermaid-frame', '--format=iife', '--target=es2022', '--legal-comments=none')
  fs.writeFileSync(`${pkg}/mermaid-frame.html`, fs.readFileSync(`${frame}.html`, 'utf8').replace('{{script}}', path.basename(code)))
  return [code, `${pkg}/mermaid-frame.html`]
})
const style = part('the style sheet', [...files('style'), ...files('public'), 'app/editor/package-lock.json'], () =>
  bundle('style/index.css', 'style', '--asset-names=[name]-[hash]', '--loader:.woff2=file', '--loader:.svg=file', '--target=chrome120,firefox121,safari17.5'))
// Excludes fonts, which the style sheet build copies under hashed names.
const fixed = part('public files', files('public'), () => files('public').filter((file) => /^public\/[^/]+\.svg$/.test(file)).map((file) => {
  const to = path.join(site, path.relative('public', file))
  fs.mkdirSync(path.dirname(to), { recursive: true })
  fs.copyFileSync(file, to)
  return to
}))
// Under a name without a hash, the browser would ask the server again for every new icon.
const icons = part('the icons', ['public/icons.svg'], () => {
  const to = `${pkg}/icons-${digest(fs.readFileSync('public/icons.svg'))}.svg`
  fs.copyFileSync('public/icons.svg', to)
  return [to]
})

// Last, because it lists all other files.
const offlineFiles = offline(site, pkg, dev)
for (const file of offlineFiles) compress(file)

// Written only when it differs, because the server's build watches it.
const stamp = JSON.stringify([wasm, architecture, script, diagrams, style, fixed, icons, offlineFiles.map((file) => [file, digest(fs.readFileSync(file))])], null, 2)
const at = 'target/site.stamp'
if (!fs.existsSync(at) || fs.readFileSync(at, 'utf8') !== stamp) fs.writeFileSync(at, stamp)
