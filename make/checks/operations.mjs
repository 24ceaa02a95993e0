// Checks that something calls each operation, and that a page calls each address under /rpc, as part of `make check`.
// Rust calls an operation if it imports it from `api` or names its path there. Clippy refuses an import that is not used.
// TypeScript calls an operation if it has its whole address in a string.
import fs from 'node:fs'
import path from 'node:path'

const root = process.argv[2] ?? '.'

const COMMENT = /(?<=^|\s)(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm
const RUST_TESTS = /^#\[cfg\(test\)\]\nmod \w+ \{[\s\S]*?^\}/gm

/** Tests, and the file that lists TypeScript's operations without calling them. */
const NO_CALLER = /(?:^|\/)(?:tests\.rs$|tests\/|generated\.ts$)/

/** @type {(pattern: string) => string} Returns the code of the matching files, without comments and tests. */
function readCode(pattern) {
  const files = fs.globSync(pattern, { cwd: root }).filter((file) => !NO_CALLER.test(file))
  return files.map((file) => fs.readFileSync(path.join(root, file), 'utf8').replace(COMMENT, '').replace(RUST_TESTS, '')).join('\n')
}

/** @type {(code: string) => Set<string>} Returns the names that Rust code takes from the crate `api`. */
function namesFromApi(code) {
  const paths = code.match(/\buse api::[^;]+|\bapi::[\w:]+/g) ?? []
  return new Set(paths.flatMap((one) => one.replace(/ as \w+/g, '').split(/\W+/)))
}

const pages = namesFromApi(readCode('app/src/**/*.rs'))
const commands = namesFromApi(readCode('server/src/{cli.rs,cli/**/*.rs}'))
const scripts = readCode('app/editor/src/**/*.ts')

/** @type {(declaration: string) => string[]} */
function faultsOf(declaration) {
  const name = declaration.trim().split(' ')[0]
  const address = declaration.match(/\brpc: "\/rpc\/([^"]+)"/)?.[1]
  const isInScript = address !== undefined && [`"${address}"`, `"/rpc/${address}"`].some((literal) => scripts.includes(literal))
  if (pages.has(name) || isInScript) return []
  if (!/\brest: \{/.test(declaration) && !commands.has(name))
    return [`No page, REST endpoint or command calls ${name}. Delete the operation.`]
  return address === undefined ? [] : [`No page calls /rpc/${address}. Remove \`rpc\` from ${name}.`]
}

const blocks = readCode('crates/api/src/**/*.rs').match(/^operations! \{[\s\S]*?^\}/gm) ?? []
const declarations = blocks.flatMap((block) => block.split(/^(?= {4}[A-Z]\w* \{)/m).slice(1))
const faults = declarations.length > 0 ? declarations.flatMap(faultsOf) : ['No operations were found in crates/api/src.']
if (faults.length > 0) console.error(faults.join('\n'))
process.exitCode = Number(faults.length > 0)
