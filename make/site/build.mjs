// Builds the browser assets into target/site: `node make/site/build.mjs [--dev|--quick] [--strict]`. --quick builds several times faster than a release
// but larger. --strict turns compiler warnings into errors.
//
//   target/site/pkg/app.<hash>.js, app.<hash>_bg.wasm                     the Rust code that every page needs
//   target/site/pkg/parts.<hash>.js, parts.<hash>.<part>.bin              the Rust code that only some pages need (app/src/routes)
//   target/site/pkg/architecture.<hash>.js, architecture.<hash>_bg.wasm   the editor's architecture worker (crates/architecture/browser)
//   target/site/pkg/frame-<hash>.js, …                                    the TypeScript code (app/editor)
//   target/site/pkg/style-<hash>.css, fonts/, icons.svg                   style/ and public/
//   target/site/service-worker.js, pkg/offline.html                       offline support
//   target/site.stamp                                                     changes with any of the above, so that the server embeds them again
//
// Every file has a brotli copy. Hashed names can be cached forever; the service worker and the offline page refer to them.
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

/** Writes the brotli copy of a compressible file. */
function compress (file) {
  if (!/\.(js|css|wasm|bin|svg|html|json)$/.test(file)) return
  const bytes = fs.readFileSync(file)
  const quality = mode === 'release' ? 11 : 4
  fs.writeFileSync(`${file}.br`, zlib.brotliCompressSync(bytes, { params: {
    [zlib.constants.BROTLI_PARAM_QUALITY]: quality, [zlib.constants.BROTLI_PARAM_SIZE_HINT]: bytes.length } }))
}

fs.mkdirSync(pkg, { recursive: true })
const packing = ['make/site/wasm.mjs', 'make/site/names.mjs', 'make/site/shrink.mjs', ...files('make/wasm-parts'), 'Cargo.lock', 'app/editor/package-lock.json']
// Cargo always runs, because only it knows all of a module's inputs.
const appModule = compile(mode, strict)
const wasm = part('the browser half (wasm)', [appModule, ...packing, 'make/site/parts.js'], () => pack(appModule, pkg, mode))
const architectureModule = compileArchitecture(mode, strict)
const architecture = part('what architectures mean (wasm)', [architectureModule, ...packing, 'crates/architecture/browser/worker.js'],
  () => packArchitecture(architectureModule, pkg, mode))
const script = part('the editor (TypeScript)', [...architecture, ...files('app/editor/src'), ...files('crates/sample/templates'), 'app/editor/build.mjs', 'app/editor/merge-chunks.mjs', 'app/editor/tsconfig.json', 'app/editor/package-lock.json'], () => {
  // Removes the previous build's output, whatever its names.
  for (const file of files(pkg)) if (/\.(js|js\.map|html)(\.br)?$/.test(file) && !/^(app|architecture|parts)\./.test(path.basename(file))) fs.rmSync(file)
  const before = new Set(files(pkg))
  run('node', ['app/editor/build.mjs', pkg, ...(dev ? ['--dev'] : [])])
  return files(pkg).filter((file) => !before.has(file) && !/\.(br|map)$/.test(file))
})
const style = part('the style sheet', [...files('style'), ...files('public'), 'app/editor/package-lock.json'], () => {
  const out = 'target/site-style'
  fs.rmSync(out, { recursive: true, force: true })
  run('app/editor/node_modules/.bin/esbuild', ['style/index.css', '--bundle', '--minify', `--outdir=${out}`, '--entry-names=style-[hash]', '--asset-names=[name]-[hash]', '--loader:.woff2=file', '--loader:.svg=file', '--log-level=warning', '--target=chrome120,firefox121,safari17.5'])
  return files(out).map((file) => {
    const to = path.join(pkg, path.relative(out, file))
    fs.copyFileSync(file, to)
    return to
  })
})
// Excludes fonts, which the style sheet build copies under hashed names.
const fixed = part('public files', files('public'), () => files('public').filter((file) => /^public\/[^/]+\.svg$/.test(file)).map((file) => {
  const to = path.join(site, path.relative('public', file))
  fs.mkdirSync(path.dirname(to), { recursive: true })
  fs.copyFileSync(file, to)
  return to
}))

// Last, because it lists all other files.
const offlineFiles = offline(site, pkg, dev)
for (const file of offlineFiles) compress(file)

// Written only when it differs, because the server's build watches it.
const stamp = JSON.stringify([wasm, architecture, script, style, fixed, offlineFiles.map((file) => [file, digest(fs.readFileSync(file))])], null, 2)
const at = 'target/site.stamp'
if (!fs.existsSync(at) || fs.readFileSync(at, 'utf8') !== stamp) fs.writeFileSync(at, stamp)
