// Plays GitHub from its own OpenAPI description: the events and answers are its examples, and every request must fit its schemas.
// node github.mjs BINARY, with an empty database at DATABASE_URL
import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import { text } from 'node:stream/consumers'
import { until } from '../releases/quorum.mjs'
import { approveAndMerge, connect, ines, propose, server, step, test } from './team.mjs'

const require = createRequire(new URL('../../target/code-hosts/package.json', import.meta.url))
const [{ paths, components }, Ajv] = ['@octokit/openapi/generated/api.github.com.json', 'ajv'].map(require)
const exampleOf = ({ content }) => components.examples[Object.values(content['application/json'].examples)[0].$ref.split('/').pop()].value
const statuses = []
const pull = { ...exampleOf(paths['/repos/{owner}/{repo}/pulls/{pull_number}'].get.responses[200]), title: 'D-1' }
const head_ref = `refs/heads/gh-readonly-queue/main/pr-${pull.number}-${pull.base.sha}`
const group = { head_ref, head_sha: 'a'.repeat(40), base_ref: 'refs/heads/main', base_sha: pull.base.sha }
/** What the story changes in the examples. */
const changes = {
  'pulls/get': () => pull,
  'git/list-matching-refs': ([first]) => [{ ...first, ref: head_ref, object: { ...first.object, sha: group.head_sha } }],
  'repos/compare-commits-with-basehead': (example) => ({ ...example, status: 'identical', ahead_by: 0, behind_by: 0 }),
}

const mock = http.createServer(async (request, response) => {
  const [method, body] = [request.method.toLowerCase(), await text(request)]
  const fits = (path) =>
    new RegExp(`^/api/v3${path.replace('matching-refs/{ref}', 'matching-refs/.+').replaceAll(/\{.*?\}/g, '[^/]+')}$`).test(request.url)
  const operation = Object.entries(paths).find(([path, methods]) => methods[method] && fits(path))?.[1][method]
  assert(operation, `GitHub has no ${method} ${request.url}`)
  assert(request.headers['user-agent'] && request.headers.authorization === 'Bearer github_pat_1')
  if (operation.requestBody) {
    assert.equal(operation.operationId, 'repos/create-commit-status')
    const schema = { ...operation.requestBody.content[request.headers['content-type']].schema, additionalProperties: false }
    assert(new Ajv({ strict: false }).validate(schema, JSON.parse(body)), body)
    statuses.push({ ...JSON.parse(body), sha: request.url.split('/').pop() })
  }
  const [code, success] = Object.entries(operation.responses)[0]
  const example = exampleOf(success)
  response
    .writeHead(Number(code), { 'content-type': 'application/json' })
    .end(JSON.stringify(changes[operation.operationId]?.(example) ?? example))
})
await once(mock.listen(0, '127.0.0.1'), 'listening')
const { connection, secret } = await connect('github', `http://127.0.0.1:${mock.address().port}`, 'github_pat_1')

async function send(name, event) {
  const body = new URLSearchParams({ payload: JSON.stringify({ ...event, repository: pull.base.repo }) }).toString()
  const signature = `sha256=${createHmac('sha256', secret).update(body).digest('hex')}`
  const headers = { 'x-github-event': name, 'x-hub-signature-256': signature }
  await ines.request(`/hooks/${connection.id}`, { method: 'POST', headers, body })
}

await step('the test is a request that GitHub has', async () =>
  assert.match((await test(connection)).outcome, /^The code host accepts the token/),
)

await step('so are a red and a green status', async () => {
  const proposal = await propose()
  await send('pull_request', { action: 'opened', number: pull.number, pull_request: pull })
  await until('it is held', () => statuses.at(-1)?.state === 'failure')
  await approveAndMerge(proposal)
  await until('it passes', () => statuses.at(-1).state === 'success')
})

await step('so are the requests for a merge group', async () => {
  await send('merge_group', { action: 'checks_requested', merge_group: group })
  await until('it has a status', () => statuses.at(-1).sha === group.head_sha)
  assert.equal(statuses.at(-1).description, `No design holds #${pull.number}.`)
})

await server.stop()
process.exit()
