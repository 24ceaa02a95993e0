// A pull request in a real Gitea waits for its design, and the design shows it.
// node gitea.mjs BINARY, with an empty database at DATABASE_URL
import assert from 'node:assert/strict'
import { TEAM, until } from '../releases/quorum.mjs'
import { startGitea } from './gitea-server.mjs'
import { approveAndMerge, connect, ines, propose, server, step, test } from './team.mjs'

const [CONTEXT, DESIGN] = [`quorum/${TEAM}`, `/teams/${TEAM}/designs/1`]
let repository = '/repos/acme/books'
const { url, send, call } = await startGitea()
const createToken = async (scope) => (await call('POST', '/users/acme/tokens', { name: scope, scopes: [scope] })).sha1
const page = async () => (await ines.request(DESIGN, { headers: { cookie: ines.cookie } })).text()
const merge = (number) => send('POST', `${repository}/pulls/${number}/merge`, { Do: 'merge', delete_branch_after_merge: true })

async function commit(path, branches) {
  return (await call('POST', `${repository}/contents/${path}`, { content: btoa(path), ...branches })).commit.sha
}

async function awaitStatus(sha, state, description) {
  let newest
  await until(`the status says “${description}”`, async () => {
    newest = (await call('GET', `${repository}/commits/${sha}/status`)).statuses?.find((status) => status.context === CONTEXT)
    return newest?.description === description
  })
  assert.equal(newest.status, state)
  return newest
}

await call('POST', '/user/repos', { name: 'books', private: true, auto_init: true, default_branch: 'main' })
await call('POST', `${repository}/branch_protections`, { rule_name: 'main', enable_status_check: true, status_check_contexts: [CONTEXT] })
const { connection, secret } = await connect('gitea', `${url}/acme/books/`, 'expired')
const replaceToken = (token) => ines.rpc('integrations/edit', { team: TEAM, connection: connection.id, token })
const config = { url: connection.inbound_url, secret, content_type: 'json' }
const hook = await call('POST', `${repository}/hooks`, { type: 'gitea', active: true, events: ['pull_request'], config })
const proposal = await propose()
let head

await step('the test tells a wrong token and one without the permission from a right one', async () => {
  assert.match((await test(connection)).outcome, /does not accept the token/)
  await replaceToken(await createToken('read:issue'))
  assert.match((await test(connection)).outcome, /lacks a permission/)
  await replaceToken(await createToken('write:repository'))
  assert.match((await test(connection)).outcome, /^The code host accepts the token/)
})

await step('a pull request that names a proposal is held, also after a push', async () => {
  const [address, held] = [`${server.url}${DESIGN}/proposals/1`, 'Held by D-1/P-1. P-1 is not merged yet.']
  head = await commit('a.txt', { branch: 'main', new_branch: 'twice' })
  await call('POST', `${repository}/pulls`, {
    base: 'main',
    head: 'twice',
    title: 'Write <twice>',
    body: `<!-- ledger/D-9 -->\r\n${address}`,
  })
  assert.equal((await awaitStatus(head, 'failure', held)).target_url, address)
  head = await commit('b.txt', { branch: 'twice' })
  await awaitStatus(head, 'failure', held)
  await until('Gitea refuses the merge for the status', async () => /status checks/.test(await (await merge(1)).text()))
})

await step('it turns green after the proposal is merged, and the design shows it', async () => {
  await approveAndMerge(proposal)
  await awaitStatus(head, 'success', 'D-1/P-1 is approved and current.')
  const listed = { name: 'acme/books#1', title: 'Write <twice>', url: `${url}/acme/books/pulls/1`, state: 'open' }
  assert.deepEqual((await ines.json(DESIGN)).pull_requests, [listed])
  assert((await page()).includes(`href="${listed.url}"`))
})

await step('after its merge in Gitea, the design offers to be marked as implemented', async () => {
  await until('Gitea merges', async () => (await merge(1)).ok)
  await until('the page offers it', async () => (await page()).includes('Mark as implemented'))
})

await step('with events as forms, an edit names the design, and its withdrawal turns the status red', async () => {
  const asForm = { events: ['pull_request'], config: { ...config, content_type: 'form' } }
  assert.equal((await call('PATCH', `${repository}/hooks/${hook.id}`, asForm)).config.content_type, 'form')
  head = await commit('c.txt', { branch: 'main', new_branch: 'more' })
  await call('POST', `${repository}/pulls`, { base: 'main', head: 'more', title: 'More & more' })
  await awaitStatus(head, 'success', `It names no design of ${TEAM}.`)
  await call('PATCH', `${repository}/pulls/2`, { body: 'Design: D-1' })
  await awaitStatus(head, 'success', 'D-1 is approved and current.')
  await ines.rest(`${DESIGN}/state`, { state: 'withdrawn', reason: 'Once is enough.' })
  await awaitStatus(head, 'failure', 'Held by D-1. It was withdrawn.')
})

await step('the status follows a rename, and then a transfer after which a fork takes the name', async () => {
  await call('PATCH', repository, { name: 'ledger' })
  repository = '/repos/acme/ledger'
  await ines.rest(`${DESIGN}/state`, { state: 'accepted', reason: 'Twice is safer.' })
  await awaitStatus(head, 'success', 'D-1 is approved and current.')
  await call('POST', '/orgs', { username: 'bank' })
  await call('POST', `${repository}/transfer`, { new_owner: 'bank' })
  repository = '/repos/bank/ledger'
  await call('POST', `${repository}/forks`, {})
  await ines.rest(`${DESIGN}/state`, { state: 'withdrawn', reason: 'Once is enough.' })
  await awaitStatus(head, 'failure', 'Held by D-1. It was withdrawn.')
  assert.deepEqual(await call('GET', `/repos/acme/ledger/statuses/${head}`), [])
  const [{ name, url: address }] = (await ines.json(DESIGN)).pull_requests
  assert.deepEqual([name, address], ['bank/ledger#2', `${url}/bank/ledger/pulls/2`])
  await until('Gitea refuses the merge for the status', async () => /status checks/.test(await (await merge(2)).text()))
})

await step('a push, a new pull request and a closed one are read after their events were missed', async () => {
  const switchOffAndOn = async () => {
    for (const on of [false, true]) await ines.rpc('integrations/switch', { team: TEAM, connection: connection.id, on })
  }
  await call('PATCH', `${repository}/hooks/${hook.id}`, { active: false })
  head = await commit('d.txt', { branch: 'more' })
  const other = await commit('e.txt', { branch: 'main', new_branch: 'd-9-other' })
  await call('POST', `${repository}/pulls`, { base: 'main', head: 'd-9-other', title: 'Other' })
  await switchOffAndOn()
  await awaitStatus(head, 'failure', 'Held by D-1. It was withdrawn.')
  await awaitStatus(other, 'failure', 'D-9 does not exist or is restricted.')
  await call('PATCH', `${repository}/pulls/2`, { state: 'closed' })
  await switchOffAndOn()
  await until('the design shows it', async () => (await ines.json(DESIGN)).pull_requests.every(({ state }) => state !== 'open'))
})

await step('an archived team still answers, also after another rename, and Gitea merges', async () => {
  await ines.rest(`${DESIGN}/state`, { state: 'accepted', reason: 'Twice is safer.' })
  await ines.rpc('teams/state', { team: TEAM, state: 'archived' })
  await call('PATCH', `${repository}/hooks/${hook.id}`, { active: true, events: ['pull_request'] })
  await call('PATCH', repository, { name: 'journal' })
  repository = '/repos/bank/journal'
  await awaitStatus(await commit('f.txt', { branch: 'd-9-other' }), 'failure', 'D-9 does not exist or is restricted.')
  head = await commit('g.txt', { branch: 'main', new_branch: 'd-1-late' })
  const { number } = await call('POST', `${repository}/pulls`, { base: 'main', head: 'd-1-late', title: 'Late' })
  await awaitStatus(head, 'success', 'D-1 is approved and current.')
  await until('Gitea merges', async () => (await merge(number)).ok)
})

await server.stop()
process.exit()
