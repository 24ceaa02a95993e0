// Compiles, splits, binds, optimises and hashes the wasm modules.
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { digest, files, run } from '../lib.mjs'
import { dropNames } from './names.mjs'

const tools = 'app/editor/node_modules/.bin'

/** Cargo's profile for each mode of build.mjs. */
const PROFILES = { release: 'wasm-release', quick: 'wasm-quick', dev: 'dev' }

/** Compiles the app. */
export function compile (mode, strict) {
  // The splitter moves functions and data, so it needs all relocations and unmerged data segments.
  return compileCrate(mode, strict, ['-p', 'app', '--lib', '--features', 'hydrate'], ['-Clink-arg=--emit-relocs', '-Clink-arg=--no-merge-data-segments'])
}

/** Compiles the editor's architecture worker. */
export const compileArchitecture = (mode, strict) => compileCrate(mode, strict, ['-p', 'architecture-browser', '--lib'])

/** Compiles the analysis example that a benchmark times. */
export const compileAnalysis = () => compileCrate('release', false, ['-p', 'architecture-browser', '--example', 'analyse'])

/**
 * Compiles a crate and the standard library to wasm, using rustup's library source or else Debian's compiler.
 *
 * Rebuilding the library for size and without panic messages makes the module a tenth smaller. A panic then shows as "unreachable" with a stack
 * trace; `make dev` shows its message. RUSTC_BOOTSTRAP enables these unstable flags. `strict` turns warnings into errors.
 */
function compileCrate (mode, strict, crate, link = []) {
  const profile = PROFILES[mode]
  const small = ['-Zunstable-options', '-Cpanic=immediate-abort', '-Zlocation-detail=none', '-Zfmt-debug=none']
  const args = ['rustc', ...crate, '--crate-type', 'cdylib', '--target', 'wasm32-unknown-unknown',
    '--profile', profile, '--target-dir', 'target/wasm', '-Zbuild-std=std,panic_abort', '-Zbuild-std-features=optimize_for_size',
    // Added to those of .cargo/config.toml.
    ...(mode === 'dev' ? [] : ['--config', `build.rustflags=${JSON.stringify(small)}`]), '--', ...link, ...(strict ? ['-Dwarnings'] : [])]
  const sysroot = spawnSync('rustc', ['--print', 'sysroot'], { encoding: 'utf8' }).stdout.trim()
  if (fs.existsSync(`${sysroot}/lib/rustlib/src/rust/library/std`)) run('cargo', args, { RUSTC_BOOTSTRAP: '1' })
  else run('/usr/bin/cargo', args, { RUSTC_BOOTSTRAP: '1', RUSTC: '/usr/bin/rustc', RUSTDOC: '/usr/bin/rustdoc', RUSTUP_TOOLCHAIN: '' })
  const made = crate.includes('--example') ? `examples/${crate.at(-1)}` : crate[1].replace('-', '_')
  return `target/wasm/wasm32-unknown-unknown/${mode === 'dev' ? 'debug' : profile}/${made}.wasm`
}

/** Writes app.<hash>.js, app.<hash>_bg.wasm, parts.<hash>.js and parts.<hash>.<part>.bin; returns their paths. */
export function pack (wasm, pkg, mode) {
  const out = 'target/wasm/packed'
  const needs = JSON.parse(wasmParts('split', wasm, out, 'app'))
  if (fs.existsSync(`${out}/snippets`)) throw new Error('a crate brought JavaScript snippets: give them hashed names here first')
  const all = files(out).filter((file) => file.endsWith('.wasm'))
  const marks = mode === 'dev' ? marksOf(all) : {}
  shrink(all, mode)

  // These parts only appear inside the proposal page, whose modules are already loaded.
  for (const part of ['review', 'architecture', 'history']) needs[part] = needs[part].filter((name) => !needs.proposal.includes(name))
  const bundles = Object.entries(needs).sort()
    .map(([part, modules]) => ({ part, modules, bytes: bundle(modules.map((name) => fs.readFileSync(`${out}/${name}.wasm`))) }))
  const main = fs.readFileSync(`${out}/app_bg.wasm`)
  const script = fs.readFileSync(`${out}/app.js`, 'utf8')
  const loader = fs.readFileSync('make/site/parts.js', 'utf8').replace('const MARKS = {}', `const MARKS = ${JSON.stringify(marks)}`)
  // One hash for all, because the parts call each other by table index and only work together.
  const hash = digest(script, loader, main, ...bundles.map(({ bytes }) => bytes))

  const made = {
    [`app.${hash}.js`]: minify(script.replaceAll('from "./__wasm_split.js"', `from "./parts.${hash}.js"`).replaceAll('app_bg.wasm', `app.${hash}_bg.wasm`)),
    [`app.${hash}_bg.wasm`]: main,
    [`parts.${hash}.js`]: minify(withParts(loader.replace('./app.js', `./app.${hash}.js`), hash, bundles)),
    ...Object.fromEntries(bundles.map(({ part, bytes }) => [`parts.${hash}.${part}.bin`, bytes])),
  }
  return Object.entries(made).map(([name, content]) => {
    fs.writeFileSync(`${pkg}/${name}`, content)
    return `${pkg}/${name}`
  })
}

/** Writes the worker script architecture.<hash>.js and architecture.<hash>_bg.wasm; returns their paths. */
export function packArchitecture (wasm, pkg, mode) {
  const out = 'target/wasm/architecture'
  bind(wasm, out, 'architecture', mode)
  const module = fs.readFileSync(`${out}/architecture_bg.wasm`)
  const script = minify('', ['crates/architecture/browser/worker.js', '--bundle', `--alias:architecture=./${out}/architecture.js`])
  const name = `${pkg}/architecture.${digest(script, module)}`
  fs.writeFileSync(`${name}_bg.wasm`, module)
  fs.writeFileSync(`${name}.js`, script.replaceAll('architecture_bg.wasm', path.basename(`${name}_bg.wasm`)))
  return [`${name}.js`, `${name}_bg.wasm`]
}

/** Generates <name>.js and <name>_bg.wasm in their own folder. */
export function bind (wasm, out, name, mode) {
  wasmParts('bind', wasm, out, name)
  shrink([`${out}/${name}_bg.wasm`], mode)
}

/** Clears the output folder, runs make/wasm-parts (built by make/tools.sh) and returns what it prints. */
function wasmParts (verb, wasm, out, name) {
  fs.rmSync(out, { recursive: true, force: true })
  return execFileSync('target/debug/wasm-parts', [verb, wasm, out, name], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] })
}

/** Shrinks modules in place: fully for a release, and only by dropping names for a quick build. */
function shrink (modules, mode) {
  if (mode !== 'dev') modules.forEach(dropNames)
  if (mode === 'release') run('node', ['make/site/shrink.mjs', ...modules])
}

/** Returns the unused constants that debug parts import to prove that they belong to one build. */
function marksOf (modules) {
  const imports = modules.flatMap((file) => WebAssembly.Module.imports(new WebAssembly.Module(fs.readFileSync(file))))
  return Object.fromEntries(imports.filter(({ name }) => name.startsWith('__canary')).map(({ name }) => [name, 0]))
}

/**
 * Packs modules into one file: their lengths as 32-bit integers, then their bytes.
 *
 * Separate files would compress an eighth worse. A module that two parts share is in both files, and the browser instantiates it only once.
 */
function bundle (modules) {
  return Buffer.concat([new Uint8Array(Uint32Array.from(modules, (module) => module.length).buffer), ...modules])
}

/** Fills the list of parts into the loader. */
function withParts (loader, hash, bundles) {
  const known = Object.fromEntries(bundles.map(({ part, modules }) => [part, { file: `parts.${hash}.${part}.bin`, modules }]))
  const names = bundles.map(({ part }) => `export const __wasm_split_load_${part} = callback('${part}')`)
  return [loader.replace('const PARTS = {}', `const PARTS = ${JSON.stringify(known)}`), ...names].join('\n')
}

function minify (script, more = []) {
  return execFileSync(`${tools}/esbuild`, ['--minify', '--format=esm', '--target=es2022', '--log-level=error', ...more], { input: script, encoding: 'utf8' })
}
