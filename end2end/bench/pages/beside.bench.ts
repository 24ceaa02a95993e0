// Opens one design with the same comments in Quorum, as Quorum's HTML without scripts, and as a pull request in Gitea, by turns.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { BrowserContext } from '@playwright/test'
import { startGitea } from '../../../make/code-hosts/gitea-server.mjs'
import { expect, test } from '../../fixtures/quorum.ts'
import { printRow, RUNS } from './common.ts'
import { commentedPassages, designText, firstRound, QUESTION } from './second-round.ts'

const COMMENTS = 60
const WARM_UPS = 2
/** A page has settled when its main thread has worked for less than a twentieth of this time. */
const QUIET_MS = 1000

test.use({ serviceWorkers: 'allow', viewport: { width: 1440, height: 900 } })

/** Signs the browser in, and returns the address of the pull request's changes. */
async function openPullRequest(context: BrowserContext, text: string): Promise<string> {
  const [{ url, call, password }, repository] = [await startGitea(), '/repos/acme/designs']
  await call('POST', '/user/repos', { name: 'designs', auto_init: true, default_branch: 'main' })
  await call('POST', `${repository}/contents/design.md`, { content: Buffer.from(text).toString('base64'), new_branch: 'design' })
  await call('POST', `${repository}/pulls`, { base: 'main', head: 'design', title: 'A long design' })
  const lines = commentedPassages(text, COMMENTS).map(({ index }) => text.slice(0, index).split('\n').length)
  const comments = lines.map((line) => ({ path: 'design.md', body: QUESTION, new_position: line }))
  await call('POST', `${repository}/pulls/1/reviews`, { event: 'COMMENT', comments })
  await context.request.post(`${url}/user/login`, { form: { user_name: 'acme', password } })
  return `${url}/acme/designs/pulls/1/files`
}

/** Serves a page without its scripts, and passes requests for styles and fonts on. Returns its address. */
async function serveFloor(context: BrowserContext, address: string): Promise<string> {
  const whole = await (await context.request.get(address)).text()
  const html = whole.replace(/<script\b.*?<\/script>|<link\b[^>]*(modulepreload|as="fetch")[^>]*>/gs, '')
  const server = createServer(async ({ url = '/' }, response) => {
    const file = url === '/' ? null : await fetch(new URL(url, address))
    response.setHeader('content-type', file?.headers.get('content-type') ?? 'text/html; charset=utf-8')
    response.setHeader('cache-control', file ? 'max-age=3600' : 'no-store')
    response.end(file ? Buffer.from(await file.arrayBuffer()) : html)
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
}

async function measure(context: BrowserContext, address: string): Promise<Record<string, number>> {
  const page = await context.newPage()
  const session = await context.newCDPSession(page)
  await session.send('Performance.enable')
  const busy = async (): Promise<number> =>
    1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value
  await page.goto(address)
  let [before, after] = [Number.NEGATIVE_INFINITY, await busy()]
  while (after - before > QUIET_MS / 20) {
    await page.waitForTimeout(QUIET_MS)
    ;[before, after] = [after, await busy()]
  }
  const { comments, ...figures } = await page.evaluate(() => ({
    'first paint with content': performance.getEntriesByName('first-contentful-paint')[0]!.startTime,
    elements: document.querySelectorAll('*').length,
    comments: document.body.textContent.split('hold while a zone is down').length - 1,
  }))
  expect(comments, address).toBeGreaterThanOrEqual(COMMENTS)
  await page.close()
  return { 'main thread busy': after, ...figures }
}

test('a review beside its floor and beside Gitea', async ({ team }) => {
  // Gitea logs this on a busy machine.
  team.allowErrors(/slow init functions/)
  const [author, reviewer] = [await team.signInAs('Ann'), await team.signInAs('Rita')]
  const [{ context }, own] = [reviewer, team.url + (await firstRound(team, author, reviewer, COMMENTS))]
  for (const { page } of [author, reviewer]) await page.goto('about:blank')
  const pages = { Quorum: own, 'its HTML alone': await serveFloor(context, own), Gitea: await openPullRequest(context, designText()) }
  const rows: Record<string, number[]> = {}
  for (let round = -WARM_UPS; round < RUNS; round++) {
    for (const [name, address] of Object.entries(pages)) {
      for (const [what, value] of Object.entries(await measure(context, address))) {
        if (round >= 0) rows[`${what}: ${name}`] = [...(rows[`${what}: ${name}`] ?? []), value]
      }
    }
  }
  for (const [what, values] of Object.entries(rows).sort()) printRow(what, values, 0)
})
