// Signs in through Glewlwyd with a secret that encoding changes, and follows a person through rules, an invitation and a link.
// node sign-in.mjs BINARY, with an empty database at DATABASE_URL
import assert from 'node:assert/strict'
import { attempt, command, Person, setUp, TEAM } from '../releases/quorum.mjs'
import { Browser, CLIENT_ID, Glewlwyd } from './glewlwyd.mjs'

const SECRET = 'a+b/c d=%41:e'
const [binary] = process.argv.slice(2)
const quorum = (line, input) => command(binary, line.split(' '), input)
const [{ server, people }, glewlwyd] = await Promise.all([setUp(binary), Glewlwyd.start()])
const [ines, jon] = people
const [lea, max] = [new Person('Lea'), new Person('Max')]
const client = { redirect: `${server.url}/sign-in/back/acme`, secret: SECRET }

function setProvider(secret, flags = '') {
  const issuer = `${glewlwyd.issuer}/.well-known/openid-configuration`
  // Glewlwyd sends no `email_verified`.
  const addresses = `--domains ledger.example.org --trusted${flags}`
  return quorum(`provider set acme --issuer ${issuer} --client-id ${CLIENT_ID} --secret-file - ${addresses}`, secret)
}

const rpc = (browser, name) =>
  browser.open(`${server.url}/rpc/${name}`, { method: 'POST', headers: { origin: server.url }, body: new URLSearchParams() })
const begin = async (browser) => (await browser.open(`${server.url}/sign-in/with/acme`)).headers.get('location')

/** Goes to Glewlwyd and back, and returns the account that the browser is signed in to, or null. */
async function signIn(person, browser = new Browser()) {
  await browser.open(await glewlwyd.approve(browser, await begin(browser), person))
  return (await rpc(browser, 'accounts/me')).json()
}

async function roleOf(person) {
  const me = await signIn(person)
  assert.equal(me?.email, person.email, await quorum('provider list'))
  return me.teams[0]?.role
}

async function step(name, work) {
  await work()
  console.log(`ok - ${name}`)
}

await glewlwyd.setClient('POST', { ...client, ways: ['client_secret_basic'] })
for (const person of [lea, max, jon]) await glewlwyd.setUser('POST', person, person === lea ? ['eng', 'staff'] : [])

await step('a wrong secret passes the test of the provider, and the first sign-in names it', async () => {
  await setProvider('another')
  assert.match(await quorum('provider test acme'), /has 1 key/)
  assert.equal(await signIn(lea), null)
  assert.match(await quorum('provider list'), /refused the client id or secret/)
})

await step('the right one works in the header and in the form, and a group gives a role', async () => {
  await setProvider(SECRET)
  await ines.rpc('rules/add', { team: TEAM, 'rule[provider]': 'acme', 'rule[value]': 'eng', 'rule[role]': 'editor', 'rule[group]': '' })
  assert.equal(await roleOf(lea), 'editor')
  await glewlwyd.setClient('PUT', { ...client, ways: ['client_secret_post'] })
  assert.equal(await roleOf(lea), 'editor')
})

await step('leaving the group ends the role, and the operator sees the groups', async () => {
  await glewlwyd.setUser('PUT', lea, ['staff'])
  assert.equal(await roleOf(lea), undefined)
  assert.match(await quorum(`account identities --email ${lea.email}`), /groups \["staff"\]/)
})

await step('after signing out, Glewlwyd shows its form again', async () => {
  const browser = new Browser()
  await signIn(lea, browser)
  await rpc(browser, 'accounts/sign_out')
  assert.match((await browser.open(await begin(browser))).headers.get('location'), /login\.html.*&prompt=login/)
})

await step('an invitation needs no link', async () => {
  await setProvider(SECRET, ' --invited-only')
  assert.equal(await signIn(max), null)
  await ines.rpc('teams/invite_people', { team: TEAM, emails: max.email, role: 'commenter' })
  assert.equal(await roleOf(max), 'commenter')
})

await step('the operator links an account by the subject of a refused sign-in', async () => {
  await glewlwyd.setUser('PUT', { ...jon, email: 'j.doe@ledger.example.org' }, [])
  assert.equal(await signIn(jon), null)
  const [, subject] = (await quorum('provider list')).match(/Their subject is “(.+)”/)
  await quorum(`account link --email ${jon.email} --provider acme --subject ${subject} --yes`)
  assert.equal((await signIn(jon)).teams[0].role, 'editor')
})

await step('removing the provider names the people who depend on it', async () => {
  const { code, err } = await attempt(binary, ['provider', 'remove', 'acme'])
  assert.equal(code, 0)
  assert.match(err, /Lea, lea@.*\n {2}Max, max@/)
})
await server.stop()
