// The link that the server prints: its code never stays in an address, and the form also works without it.
import { hydrated } from '../fixtures/pages/proposal.ts'
import { collectErrors, expect, test } from '../fixtures/quorum.ts'
import { setUp } from '../fixtures/setups/sample.ts'

test('a stale link asks for the code, a failed sample can be tried again, and an old link leads to the sign-in', { tag: '@prove' }, async ({
  servers,
}) => {
  const server = await servers.start()
  const context = await servers.newContext({ baseURL: server.url })
  const page = await context.newPage()
  const [errors, sent]: [string[], string[]] = [[], []]
  collectErrors(page, errors)
  page.on('request', (request) => sent.push(`${request.url().split('#')[0]} ${request.headers().referer}`))
  const code = page.getByLabel('One-time code')

  await page.goto('/')
  await expect(code).toBeVisible()
  await page.goto('/set-up#code=AAAA-AAAA-AAAA-AAAA')
  await expect(page).toHaveURL('/set-up')
  await page.reload()
  await hydrated(page)
  await expect(code).toBeHidden()
  await setUp(page, 'Fay First', 'fay@example.org')
  await expect(code).toBeFocused()
  await expect(code).toHaveAccessibleDescription(/from an earlier start/)

  await page.goto(server.setUpLink())
  await expect(code).toHaveValue(server.setUpCode())
  await page.route('**/load_sample', (route) => route.fulfill({ status: 503 }))
  await page.getByRole('button', { name: 'Set up' }).click()
  await expect(page.getByRole('button', { name: 'Try again' })).toBeVisible()
  await page.unrouteAll()
  await page.getByRole('link', { name: 'Not now' }).click()
  await hydrated(page)
  await page.getByRole('link', { name: 'Try a sample review' }).click()
  await page.getByRole('button', { name: 'Load the sample' }).click()
  await page.waitForURL(/\/teams\/sample\/designs\/2/)

  const stranger = await (await servers.newContext({ baseURL: server.url })).newPage()
  await stranger.goto(server.setUpLink())
  await hydrated(stranger)
  await expect(stranger).toHaveURL(/\/sign-in(\?next=(%2F|\/))?$/)
  expect(sent.filter((request) => request.includes(server.setUpCode()))).toEqual([])
  expect(errors.filter((text) => !/status of (422|503)/.test(text))).toEqual([])
})

test('without scripts, the code is typed and the sample is offered after the form', async ({ servers }) => {
  const server = await servers.start()
  const page = await (await servers.newContext({ baseURL: server.url, javaScriptEnabled: false })).newPage()
  await page.goto(server.setUpLink())
  await expect(page.getByLabel('Start with a sample review')).toBeHidden()
  await page.getByLabel('One-time code').fill(server.setUpCode())
  await setUp(page, 'Fay First', 'fay@example.org')
  await expect(page.getByRole('button', { name: 'Load the sample' })).toBeVisible()
})
