// Checks two rules of the server: every write goes through a Change, and a use case has one name from page to service.
import fs from 'node:fs'

/** Writes that belong to no use case. Each is one statement that needs no role, and must stay even if the request fails. */
const BOOKKEEPING = {
  'service.rs': 'deletes expired rows',
  'service/rate_limits.rs': 'rate limits',
  'service/jobs.rs': 'leases of jobs',
  'service/emails.rs': 'leases of e-mails, and which ones were sent',
  'service/outgoing_mail/attempt.rs': 'leases of queued e-mails, and how each attempt went',
  'service/sessions.rs touch': 'when a session was last seen',
  'service/tokens.rs touch': 'when a token was last used',
  'service/threads/list.rs': 'where an anchor was last found',
  'web/session.rs': 'the store of the session middleware'
}

/** The Rust files below a folder, without comments. */
function sources (folder) {
  const names = fs.readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.rs'))
  return names.map((name) => ({ name, text: fs.readFileSync(`${folder}/${name}`, 'utf8').replace(/^ *\/\/.*/gm, '') }))
}

/** The functions of `db` that write, as `module::function`. */
function writers () {
  const functions = sources('server/src/db').flatMap(({ name, text }) =>
    [...text.matchAll(/^(?:pub\S* )?async fn (\w+)(.*?)^}/gms)].map(([, fn, body]) => ({ module: name.split(/[/.]/)[0], fn, body })))
  const withSql = (body) => body.replace(/"(src\/[\w/]+\.sql)"/g, (_, file) => fs.readFileSync(`server/${file}`, 'utf8'))
  const found = new Set(functions.filter(({ body }) => /\binsert into\b|\bdelete from\b|\bupdate \w+\s+set\b/.test(withSql(body))))
  // A set visits what is added to it, so this finds the callers of callers too.
  for (const { module, fn } of found) {
    const call = (from) => new RegExp(from === module ? `(?<![.\\w])${fn}\\(` : `\\b${module}::${fn}\\(`)
    for (const caller of functions) if (call(caller.module).test(caller.body)) found.add(caller)
  }
  return new Set([...found].map(({ module, fn }) => `${module}::${fn}`))
}

const problems = []
function report (folder, { name, text }, index, problem) {
  problems.push(`${folder}/${name}:${text.slice(0, index).split('\n').length}: ${problem}`)
}

const writes = writers()
// Rooms append to the log, which checks the role itself. Connecting, migrating and restoring concern the whole database, not a use case.
for (const file of sources('server/src').filter(({ name }) => /^(service|web|cli)[/.](?!(database|migrate|backup)[/.])/.test(name))) {
  const refuse = (index, problem) => report('server/src', file, index, problem)
  const isFrame = /^service\/change[/.]/.test(file.name)
  for (const { 0: call, 1: module, 2: fn, 3: executor, index } of file.text.matchAll(/\bdb::(\w+)::(\w+)\(\s*([^,)]*)/g)) {
    const allowed = /^&mut \*?change\.tx$/.test(executor) || isFrame || file.name in BOOKKEEPING || `${file.name} ${fn}` in BOOKKEEPING
    if (writes.has(`${module}::${fn}`) && !allowed) refuse(index, `${call}, …) writes outside a Change: pass it \`&mut *change.tx\``)
  }
  for (const { 1: module, 2: names, index } of file.text.matchAll(/use crate::db::(\w+)::([^;]*);/g)) {
    const hidden = names.match(/\w+/g).find((name) => name === 'self' || writes.has(`${module}::${name}`))
    if (hidden) refuse(index, `call it as db::${module}::…, so that this check sees it`)
  }
  for (const { 0: what, index } of isFrame ? [] : file.text.matchAll(/\bdb::begin\(|\.begin\(\)|\btx\.commit\(|\bsqlx::(query|raw_sql)/g)) {
    refuse(index, `${what}: only a Change begins and commits, and SQL belongs in db`)
  }
}

// From the port to the service, the compiler checks the names (service/port.rs).
for (const file of sources('app/src/api')) {
  for (const { 1: name, 2: body, index } of file.text.matchAll(/^pub async fn (\w+)(.*?)^}/gms)) {
    // Checks may come before the use case.
    const called = [...body.matchAll(/\bbackend\s*\.(\w+)\(/g)].at(-1)?.[1] ?? name
    if (called !== name) report('app/src/api', file, index, `${name} calls ${called}: give both one name`)
  }
}

for (const problem of problems) console.error(problem)
process.exitCode = problems.length > 0 ? 1 : 0
