// The fixture excuses the failed requests that a test causes, and nothing else.
import type { Page } from '@playwright/test'
import { forwardWithDelays } from '../fixtures/network/delays.ts'
import { endSession, expectNoSilentSignOut, takeAccess } from '../fixtures/network/disruptions.ts'
import { freePort } from '../fixtures/servers/port.ts'
import { collectErrors, delayRequests, expect, test } from '../fixtures/quorum.ts'
import { Servers } from '../fixtures/servers/servers.ts'

test('pages that keep loading report nothing when their server is interrupted or ended', async ({ browser }) => {
  const servers = new Servers(browser)
  const errors: string[] = []
  try {
    const server = await servers.start()
    const page = await (await servers.newContext({ baseURL: server.url })).newPage()
    collectErrors(page, errors)
    await page.goto('/offline')
    await page.evaluate(() => {
      const load = async (): Promise<void> => { for (;;) await fetch('/readyz').then((answer) => answer.text()).catch(() => new Promise(requestAnimationFrame)) }
      for (let lane = 0; lane < 6; lane++) void load()
    })
    for (let round = 0; round < 3; round++) {
      await page.waitForResponse('**/readyz')
      await servers.interrupt(server, 'SIGKILL')
      await server.start()
    }
    await page.waitForResponse('**/readyz')
  } finally {
    await servers.close()
  }
  expect(errors).toEqual([])
})

test('a disruption excuses only its own failures, in its own context, until it is undone', async ({ servers, quorum }) => {
  const errors: string[] = []
  const open = async (): Promise<Page> => {
    const page = await (await servers.newContext({ baseURL: quorum.url })).newPage()
    collectErrors(page, errors)
    await page.goto('/offline')
    return page
  }
  const [page, other] = [await open(), await open()]
  const context = page.context()
  /** Makes a request, and returns what was reported since the last one. */
  const ask = async (from: Page, path: string): Promise<string> => {
    const logged = from.waitForEvent('console', (message) => message.location().url.endsWith(path))
    await from.evaluate((path) => fetch(path).then((answer) => answer.text(), String), path)
    await logged
    return errors.splice(0).join()
  }

  await context.setOffline(true)
  expect(await ask(page, '/readyz')).toBe('')
  await context.setOffline(false)
  await page.route('**/readyz', (route) => route.abort('internetdisconnected'), { times: 1 })
  expect(await ask(page, '/readyz')).toContain('ERR_INTERNET_DISCONNECTED')

  expect(await ask(page, '/api/v1/me')).toContain('status of 401')
  await context.clearCookies()
  expect(await ask(page, '/api/v1/me')).toBe('')
  expect(await ask(other, '/api/v1/me')).toContain('status of 401')
  expect(await ask(page, '/nowhere')).toContain('status of 404')

  // A request that is under way when the act is undone is still excused, but the next is not.
  const giveBack = await takeAccess(context, () => undefined)
  const release = await delayRequests(page, '**/nowhere')
  const [slow] = [ask(page, '/nowhere'), await page.waitForRequest('**/nowhere')]
  await giveBack()
  release()
  expect(await slow).toBe('')
  expect(await ask(page, '/nowhere')).toContain('status of 404')
})

test('an uncaught error, a panic and what a script logs are never excused', async ({ servers, quorum }) => {
  const errors: string[] = []
  const page = await (await servers.newContext({ baseURL: quorum.url })).newPage()
  collectErrors(page, errors)
  await page.goto('/offline')
  await page.context().setOffline(true)
  await page.evaluate(() => {
    console.error('Failed to load resource: net::ERR_INTERNET_DISCONNECTED')
    void fetch('/readyz')
  })
  // A module whose start function is the instruction that a panic ends in.
  await page.evaluate((bytes) => void WebAssembly.instantiate(new Uint8Array(bytes)), [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 8, 1, 0, 10, 5, 1, 3, 0, 0, 11])
  for (const reported of ['Failed to load resource', 'Failed to fetch', 'unreachable']) {
    await expect.poll(() => errors.filter((error) => error.includes(reported))).toHaveLength(1)
  }
})

test('a session that ends under an open page without the fixture is reported', async ({ team, quorum }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await page.goto('/readyz')
  await expectNoSilentSignOut(context, team.url)
  quorum.sql(`delete from sessions where account = (select id from accounts where email = '${email}')`)
  await expect(expectNoSilentSignOut(context, team.url)).rejects.toThrow('endSession')
  await endSession(context, () => undefined)
})

test('with delays a later answer can overtake an earlier one, and a test’s own routes still work', async ({ servers, quorum }) => {
  const port = await freePort()
  const close = await forwardWithDelays(port, quorum.port, '1')
  const page = await (await servers.newContext({})).newPage()
  await page.route('**/routed', (route) => route.fulfill({ body: 'Routed' }))
  await page.goto(`http://127.0.0.1:${port}/offline`)
  // Ten requests in a row overtake one only if that one is held up.
  const isOvertaken = async (): Promise<boolean> => await page.evaluate(async () => {
    const ten = async (): Promise<boolean> => {
      for (let count = 0; count < 10; count++) await (await fetch('/routed')).text()
      return true
    }
    return await Promise.race([fetch('/healthz').then(() => false), ten()])
  })
  await expect.poll(isOvertaken, { intervals: [0] }).toBe(true)
  close()
})
