// Offline copies: when they are stored, sent in the background and removed.
import { expect, PASSWORD, test } from '../fixtures/quorum.ts'
import { copyRows, waitForServerPage, waitForCopy, storedCopies, waitForServiceWorker, openAndCache, writeUrl } from '../fixtures/pages/device.ts'
import { editor, status, typeAtEnd } from '../fixtures/pages/proposal.ts'

test.use({ serviceWorkers: 'allow' })

const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

test('a proposal that was only read opens offline, and its edits are sent without reopening it', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const design = await team.restClient(email).createDesign('Ledger', TEXT)
  await page.goto(writeUrl(team, design).replace(/write$/, 'read'))
  await expect(page.locator('.prose')).toContainText('written twice')
  await waitForCopy(page)
  await context.setOffline(true)
  await page.reload()
  await expect(editor(page)).toContainText('written twice')
  await typeAtEnd(page, '\nIn the train.')
  await expect(status(page)).toContainText('Offline, 14 changes kept on this device')
  await page.close()

  const home = await context.newPage()
  await home.goto('/settings')
  await expect(copyRows(home)).toContainText('14 changes not on the server')
  await context.setOffline(false)
  await waitForServerPage(home)
  await expect.poll(() => storedCopies(home)).toEqual(['Ledger: 0'])
  expect(await (await home.request.get(writeUrl(team, design).replace(/write$/, 'export'))).text()).toBe(`${TEXT}\nIn the train.`)
})

test('ending a session elsewhere removes all copies except unsent changes', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  await openAndCache(page, team, await api.createDesign('Ledger', TEXT))
  const widths = await api.createDesign('Widths', '# Widths\n')
  await page.goto(writeUrl(team, widths))
  await waitForCopy(page, 'Widths')
  await context.setOffline(true)
  await typeAtEnd(page, 'x')
  await expect(status(page)).toContainText('1 change kept on this device')
  await page.close()

  await context.clearCookies()
  await context.setOffline(false)
  const next = await context.newPage()
  await next.goto('/')
  await next.waitForURL(/\/sign-in/)
  await expect.poll(() => storedCopies(next)).toEqual(['Widths: 1'])
  await context.setOffline(true)
  await next.goto('/offline')
  await expect(next.getByRole('heading', { name: 'You are not signed in on this device' })).toBeVisible()
  await expect(copyRows(next)).toHaveCount(0)
})

test('a new user on a device sees nothing from the previous user', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const bo = team.addMember('Bo')
  await openAndCache(page, team, await team.restClient(email).createDesign('Ledger', TEXT))
  // No Quorum page is open when the session is replaced, so Ann never signs out.
  await page.goto('about:blank')
  await page.request.post('/rpc/accounts/sign_in', { form: { email: bo, password: PASSWORD }, headers: { origin: team.url } })
  await page.goto('/')
  await waitForServiceWorker(page)
  await expect.poll(() => storedCopies(page)).toEqual([])
})
