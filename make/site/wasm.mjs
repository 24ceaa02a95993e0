// Compiles, splits, binds, optimises and hashes the wasm modules.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { digest, files, run } from '../lib.mjs'
import { dropNames } from './names.mjs'
import { joinParts } from './unsplit.mjs'

const tools = 'app/editor/node_modules/.bin'

/** A release is a tenth smaller without panic messages. A panic then shows as "unreachable" with a stack trace. */
const SMALL = ['-Zunstable-options', '-Cpanic=immediate-abort', '-Zlocation-detail=none', '-Zfmt-debug=none']

/** Cargo's profile and further settings for each mode of build.mjs. `dev` shares all but the pages with `quick`, and does not optimise those. */
const MODES = {
  release: ['wasm-release', `build.rustflags=${JSON.stringify(SMALL)}`],
  quick: ['wasm-quick'],
  dev: ['wasm-quick', ...['opt-level=0', 'incremental=true', 'codegen-units=256'].map((setting) => `profile.wasm-quick.package.app.${setting}`)],
}

/** Compiles the app. */
export function compile (mode, strict) {
  // The splitter moves functions and data, so it needs all relocations, and data in many segments.
  const forSplitting = ['-Clink-arg=--emit-relocs', '-Clink-arg=--no-merge-data-segments']
  // The loader calls back through the table. Spelling out the types in every symbol would take more room than the code.
  const forJoining = ['-Clink-arg=--export-table', '-Zunstable-options', '-Csymbol-mangling-version=hashed']
  return compileCrate(mode, strict, ['-p', 'app', '--lib', '--features', 'hydrate'], mode === 'release' ? forSplitting : forJoining)
}

/** Compiles the editor's architecture worker. */
export const compileArchitecture = (mode, strict) => compileCrate(mode, strict, ['-p', 'architecture-browser', '--lib'])

/** Compiles the analysis example that a benchmark times. */
export const compileAnalysis = () => compileCrate('release', false, ['-p', 'architecture-browser', '--example', 'analyse'])

/**
 * Compiles a crate and the standard library to wasm.
 *
 * RUSTC_BOOTSTRAP enables the unstable flags. `strict` fails on warnings, also on those of an earlier build.
 */
function compileCrate (mode, strict, crate, flags = []) {
  const [profile, ...settings] = MODES[mode]
  const args = ['rustc', ...crate, '--crate-type', 'cdylib', '--target', 'wasm32-unknown-unknown',
    '--profile', profile, '--target-dir', 'target/wasm', '-Zbuild-std=std,panic_abort', '-Zbuild-std-features=optimize_for_size',
    ...settings.flatMap((setting) => ['--config', setting]), ...(strict ? ['--config', 'build.warnings="deny"'] : []), '--', ...flags]
  run('cargo', args, { RUSTC_BOOTSTRAP: '1' })
  const made = crate.includes('--example') ? `examples/${crate.at(-1)}` : crate[1].replace('-', '_')
  return `target/wasm/wasm32-unknown-unknown/${profile}/${made}.wasm`
}

/** Writes app.<hash>.js, app.<hash>_bg.wasm, parts.<hash>.js and parts.<hash>.<part>.bin; returns their paths. */
export function pack (wasm, pkg, mode) {
  const out = 'target/wasm/packed'
  const printed = wasmParts(mode === 'release' ? 'split' : 'bind', wasm, out, 'app', mode)
  const { needs, links } = mode === 'release' ? { needs: JSON.parse(printed), links: '' } : joinParts(out)
  if (fs.existsSync(`${out}/snippets`)) throw new Error('a crate brought JavaScript snippets: give them hashed names here first')
  const all = files(out).filter((file) => file.endsWith('.wasm'))
  shrink(all, mode)

  const bundles = Object.entries(needs).sort()
    .map(([part, modules]) => ({ part, modules, bytes: bundle(modules.map((name) => fs.readFileSync(`${out}/${name}.wasm`))) }))
  const main = fs.readFileSync(`${out}/app_bg.wasm`)
  const script = fs.readFileSync(`${out}/app.js`, 'utf8')
  const loader = fs.readFileSync('make/site/parts.js', 'utf8') + links + (mode === 'dev' ? fs.readFileSync('make/site/reload.js', 'utf8') : '')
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
  wasmParts('bind', wasm, out, name, mode)
  shrink([`${out}/${name}_bg.wasm`], mode)
}

/**
 * Clears the output folder, builds and runs make/wasm-parts, and returns what it prints.
 *
 * The quick build shares the program's dependencies with the server. The other builds have more work for the program, and so optimise it.
 */
function wasmParts (verb, wasm, out, name, mode) {
  fs.rmSync(out, { recursive: true, force: true })
  if (mode === 'quick') run('bash', ['-c', 'source make/lib.sh; build_program wasm-parts'])
  else run('cargo', ['build', '--release', '--package', 'wasm-parts', ...(mode === 'release' ? ['--features', 'split'] : [])])
  const program = `target/${mode === 'quick' ? 'debug' : 'release'}/wasm-parts`
  return execFileSync(program, [verb, wasm, out, name], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] })
}

/** Shrinks modules in place: fully for a release, and otherwise only by dropping names. */
function shrink (modules, mode) {
  // The output shows only after a failure, because binaryen warns about the names of labels in every module.
  if (mode === 'release') execFileSync('node', ['make/site/shrink.mjs', ...modules], { stdio: 'pipe' })
  else modules.forEach(dropNames)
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
