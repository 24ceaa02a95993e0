// What an earlier release handed out still works after this one has migrated its database.
import { createHash, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { RestClient } from '../fixtures/clients/program.ts'
import { expect, PASSWORD, signIn, test } from '../fixtures/quorum.ts'

const MIGRATIONS = path.resolve(import.meta.dirname, '../../migrations')

/** The REST operations of that release. */
const OPERATIONS = [
  'get me', 'get pictures/{name}', 'post teams/{slug}/pictures', 'get teams/{slug}/designs', 'post teams/{slug}/designs',
  ...['get gate', 'get text', 'post close', 'post merge', 'post reviews', 'post revisions'].map((one) => one.replace(' ', ' proposals/{id}/')),
  ...['get gate', 'get text', 'get proposals', 'post proposals', 'post review-by', 'post state'].map((one) => one.replace(' ', ' teams/{slug}/designs/{number}/')),
]

test('the passwords, sessions, tokens and invitations of format 0031 still work', async ({ team, quorum, servers }) => {
  const [session, token, invitation] = [randomBytes(16), `quorum_${'a'.repeat(32)}`, randomBytes(32).toString('base64url')]
  const passwordHash = quorum.sql('select password_hash from accounts where operator')
  const contents = `${schemaUpTo(31)}
    insert into accounts (id, email, name, password_hash, operator, created_at) values (gen_random_uuid(), 'ann@example.org', 'Ann', '${passwordHash}', true, now());
    insert into teams (id, slug, name, created_at) values (gen_random_uuid(), 'payments', 'Payments', now());
    insert into members (team, account, role, joined_at) select teams.id, accounts.id, 'admin', now() from teams, accounts;
    insert into sessions (id, account, user_agent, address, created_at, seen_at, expires_at)
    select ${digest('sha256', session)}, id, '', '127.0.0.1', now() - interval '3 days', now() - interval '1 day', now() + interval '13 days' from accounts;
    insert into tokens (id, account, team, name, token_hash, hint, scope, created_at)
    select gen_random_uuid(), account, team, 'Pipeline', ${digest('sha256', token)}, 'quorum_a', 'write', now() - interval '2 years' from members;
    insert into invitations (id, team, token_hash, role, invited_by, created_at, expires_at)
    select gen_random_uuid(), team, ${digest('sha256', invitation)}, 'editor', account, now(), now() + interval '1 day' from members;`
  const server = await servers.start({}, { contents })
  await new RestClient(server.url, 'payments', token).createDesign('Ledger', '# Ledger\n')
  const { page, context } = await team.visit()
  await context.addCookies([{ name: 'quorum', value: session.toString('base64url'), url: server.url }])
  await page.goto(`${server.url}/teams/payments`)
  await expect(page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeVisible()

  const elsewhere = await team.visit()
  await elsewhere.page.goto(`${server.url}/sign-in`)
  await signIn(elsewhere.page, 'ann@example.org')

  const { page: invited } = await team.visit()
  await invited.goto(`${server.url}/invitations/${invitation}`)
  await hydrated(invited)
  await invited.getByLabel('Your name').fill('Nia')
  await invited.getByLabel('E-mail').fill('nia@example.org')
  await invited.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await invited.getByRole('button', { name: 'Join the team' }).click()
  await expect(invited.getByRole('navigation', { name: 'Main' })).toContainText('Payments')

  const { paths } = await (await fetch(`${server.url}/api/v1/openapi.json`)).json() as { paths: Record<string, object> }
  const operations = Object.entries(paths).flatMap(([address, verbs]) => Object.keys(verbs).map((verb) => `${verb} ${address.replace('/api/v1/', '')}`))
  expect(operations).toEqual(expect.arrayContaining(OPERATIONS))
})

/** Returns the SQL of the first migrations, with the record that the server keeps of them. */
function schemaUpTo (last: number): string {
  const steps = fs.readdirSync(MIGRATIONS).filter((name) => parseInt(name) <= last).sort().map((name) => {
    const sql = fs.readFileSync(path.join(MIGRATIONS, name), 'utf8')
    return `begin; ${sql}\ninsert into _sqlx_migrations values (${parseInt(name)}, '${name}', now(), true, ${digest('sha384', sql)}, 0); commit;`
  })
  const columns = 'version bigint primary key, description text, installed_on timestamptz default now(), success boolean, checksum bytea, execution_time bigint'
  return [`create table _sqlx_migrations (${columns});`, ...steps].join('\n')
}

/** Returns a hash as an SQL literal. */
function digest (algorithm: string, data: string | Buffer): string {
  return `'\\x${createHash(algorithm).update(data).digest('hex')}'::bytea`
}
