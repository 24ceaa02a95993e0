// The application opens offline, where a user can read and edit their own copies and no one else's.
import type { Page } from '@playwright/test'
import { openAccountMenu } from '../fixtures/pages/account-menu.ts'
import { audit, expect, signIn, test } from '../fixtures/quorum.ts'
import { copyRows, waitForServerPage, waitForCopy, storedCopies, waitForServiceWorker, openAndCache, writeUrl } from '../fixtures/pages/device.ts'
import { bar, editor, exportedText, hydrated, saved, status, typeAtEnd } from '../fixtures/pages/proposal.ts'

test.use({ serviceWorkers: 'allow' })

const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

test('a previously opened proposal opens offline, and its edits arrive once', { tag: '@main' }, async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const design = await team.restClient(email).createDesign('Ledger', TEXT)
  await openAndCache(page, team, design)
  await page.close()

  await context.setOffline(true)
  const train = await context.newPage()
  await train.goto(writeUrl(team, design))
  await expect(train.getByRole('heading', { name: 'Ledger', level: 1 })).toBeVisible()
  await expect(editor(train)).toContainText('written twice')
  await expect(status(train)).toContainText('Offline')
  await typeAtEnd(train, '\nIn the train.')
  await expect(status(train)).toContainText('Offline, 14 changes kept on this device')
  await audit(train)
  await train.close()

  // A page without a copy shows the list of copies, which links to the unsent changes.
  const tunnel = await context.newPage()
  await tunnel.goto(`/teams/${team.slug}`)
  await expect(tunnel.getByRole('heading', { name: 'This page is not on this device' })).toBeVisible()
  await expect(copyRows(tunnel)).toHaveCount(1)
  await expect(copyRows(tunnel)).toContainText(`D-${design.number} · Team ${team.slug}`)
  await expect(copyRows(tunnel)).toContainText('14 changes not on the server')
  await audit(tunnel)
  await copyRows(tunnel).getByRole('link', { name: 'Ledger' }).click()
  await expect(editor(tunnel)).toContainText('In the train.')
  await expect(status(tunnel)).toContainText('Offline, 14 changes kept on this device')

  // No one is typing when the network returns, so the server's page takes over.
  await context.setOffline(false)
  await waitForServerPage(tunnel)
  await saved(tunnel)
  await expect(editor(tunnel)).toContainText('In the train.')
  expect(await exportedText(tunnel)).toBe(`${TEXT}\nIn the train.`)
  await expect.poll(() => storedCopies(tunnel)).toEqual(['Ledger: 0'])
})

test('the offline page reconnects without interrupting typing, and sends its edits after an expired session', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await openAndCache(page, team, await team.restClient(email).createDesign('Ledger', TEXT))

  await test.step('reconnecting does not interrupt typing, and the user chooses when to switch pages', async () => {
    await context.setOffline(true)
    await page.reload()
    await typeAtEnd(page, '\nAway,')
    await expect(status(page)).toContainText('6 changes kept on this device')
    await context.setOffline(false)
    const over = page.getByRole('button', { name: 'Continue online' })
    await over.waitFor()
    await page.keyboard.type(' and back.')
    await saved(page)
    expect(await exportedText(page)).toBe(`${TEXT}\nAway, and back.`)
    await over.click()
    await waitForServerPage(page)
    await saved(page)
    expect(await exportedText(page)).toBe(`${TEXT}\nAway, and back.`)
  })

  await test.step('offline edits are sent after an expired session signs in again', async () => {
    await waitForCopy(page)
    await context.setOffline(true)
    await page.reload()
    await typeAtEnd(page, ' Kept.')
    await expect(status(page)).toContainText('6 changes kept on this device')
    await context.clearCookies()
    await context.setOffline(false)
    const notice = page.locator('.notice', { hasText: 'You are signed out.' })
    await expect(notice).toContainText('are sent when you sign in again')
    await notice.getByRole('button').click()
    await page.waitForURL(/\/sign-in\?next=/)
    await signIn(page, email)
    await saved(page)
    expect(await exportedText(page)).toBe(`${TEXT}\nAway, and back. Kept.`)
  })
})

test('offline, a commenter suggests and a viewer only reads, as on their last visit', { tag: '@prove' }, async ({ team }) => {
  const [ann, bo, vera] = [await team.signInAs('Ann'), await team.signInAs('Bo', 'commenter'), await team.signInAs('Vera', 'viewer')]
  const design = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  for (const { page, context } of [bo, vera]) {
    await page.goto(writeUrl(team, design))
    await expect(editor(page)).toContainText('written twice')
    await waitForCopy(page)
    await context.setOffline(true)
    await page.reload()
    await expect(editor(page)).toContainText('written twice')
  }
  await expect(vera.page.getByText('You could not edit this text when it was last synced.')).toBeVisible()
  await expect(editor(vera.page)).toHaveAttribute('contenteditable', 'false')

  await expect(bo.page.getByText('Your edits become suggestions.')).toBeVisible()
  await typeAtEnd(bo.page, 'And read once.')
  await expect(status(bo.page)).toContainText('Offline, 1 suggestion kept on this device')
  await bo.page.reload()
  await expect(editor(bo.page)).toContainText('And read once.')
  await expect(status(bo.page)).toContainText('Offline, 1 suggestion kept on this device')
  await bo.context.setOffline(false)
  await waitForServerPage(bo.page)
  await saved(bo.page)
  await ann.page.goto(writeUrl(team, design))
  await expect(ann.page.getByRole('article', { name: 'Suggestion by Bo' })).toHaveCount(1)
  await expect(ann.page.getByRole('article', { name: 'Suggestion by Bo' }).locator('ins')).toContainText('And read once.')
  expect(await exportedText(ann.page)).toBe(TEXT)
})

test('signing out removes all copies', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const design = await team.restClient(email).createDesign('Ledger', TEXT)
  await openAndCache(page, team, design)
  await bar(page).getByRole('button', { name: 'Menu' }).click()
  await openAccountMenu(page)
  await page.getByRole('button', { name: 'Sign out', exact: true }).click()
  await page.waitForURL(/\/sign-in$/)
  await context.setOffline(true)
  await page.goto(writeUrl(team, design))
  await expect(page.getByRole('heading', { name: 'You are not signed in on this device' })).toBeVisible()
  await expect(copyRows(page)).toHaveCount(0)
  expect(await page.evaluate(async () => (await indexedDB.databases()).length)).toBe(0)
  // The service worker caches only application files, which are the same for everyone.
  expect((await cachedPaths(page)).filter((path) => !/^\/(pkg\/|offline$|favicon\.svg$|icons\.svg$)/.test(path))).toEqual([])

  // Any other URL would switch to the server's page automatically.
  await page.goto('/offline')
  await context.setOffline(false)
  await expect(page.getByText('You are online. Open Quorum')).toBeVisible()
})

test('the settings list and remove copies, and ask before removing unsent changes', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const [ledger, widths] = [await api.createDesign('Ledger', TEXT), await api.createDesign('Widths', '# Widths\n')]
  await openAndCache(page, team, ledger)
  await page.goto(writeUrl(team, widths))
  await saved(page)
  await waitForCopy(page, 'Widths')
  await context.setOffline(true)
  await typeAtEnd(page, 'x')
  await expect(status(page)).toContainText('1 change kept on this device')
  // Keep the socket closed so that the change is not sent.
  await context.routeWebSocket(/\/sync\//, (socket) => void socket.close({ code: 4509 }))
  page.on('dialog', (dialog) => void dialog.accept())
  await context.setOffline(false)
  await page.goto('/settings')
  const device = page.getByRole('region', { name: 'This device' })
  await expect(device).toContainText('2 texts, less than 1 KB. 1 change is not on the server.')
  await expect(copyRows(page)).toContainText(['Widths', 'Ledger'])

  const [remove, dialog] = [device.getByRole('button', { name: 'Remove copies from this device' }), page.getByRole('dialog')]
  await remove.click()
  await expect(dialog).toContainText('One change is only on this device.')
  await audit(page)
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await expect(copyRows(page)).toHaveCount(2)
  await remove.click()
  await dialog.getByRole('button', { name: 'Remove synced copies' }).click()
  await expect(device).toContainText('Your unsent changes are still on this device.')
  await expect(copyRows(page)).toContainText(['Widths'])
  await remove.click()
  await dialog.getByRole('button', { name: 'Remove all' }).click()
  await expect(device).toContainText('Nothing on this device yet')

  await test.step('the offline page says so when browser storage is unavailable', async () => {
    await expect.poll(() => page.evaluate(() => localStorage.getItem('here'))).toContain('Ann')
    await context.addInitScript(() => {
      Object.defineProperty(window, 'indexedDB', { value: undefined })
    })
    await page.goto('/offline')
    await expect(page.getByRole('alert')).toContainText('This browser does not let Quorum store data on this device')
  })
})

test('turning off offline copies removes them and stores no more, without losing edits', { tag: '@prove' }, async ({ team }) => {
  const admin = await team.signInAs('Ada Admin', 'admin')
  const { page, context, email } = await team.signInAs('Ann')
  const design = await team.restClient(email).createDesign('Ledger', TEXT)
  await openAndCache(page, team, design)

  await admin.page.goto(`/teams/${team.slug}/settings/access#devices`)
  await hydrated(admin.page)
  const devices = admin.page.getByRole('region', { name: 'Offline copies' })
  await devices.getByRole('switch').uncheck()
  await expect(devices.getByText('Saved', { exact: true })).toBeVisible()

  // Any next page removes the copies.
  await page.goto('/settings')
  await expect(page.getByRole('region', { name: 'This device' })).toContainText('Nothing on this device yet')
  await page.goto(writeUrl(team, design))
  await saved(page)
  await context.setOffline(true)
  await typeAtEnd(page, '\nIn the page only.')
  await expect(status(page)).toContainText('Offline, 18 changes only in this page')
  await expect(page.getByText('This team does not allow offline copies.')).toBeVisible()
  // After navigating within the application, the edits stay in memory until the server has them.
  await bar(page).getByRole('button', { name: 'Menu' }).click()
  await openAccountMenu(page)
  await page.getByRole('link', { name: 'Settings', exact: true }).click()
  await expect(editor(page)).toHaveCount(0)
  const address = new URL(writeUrl(team, design), team.url).href
  const text = async (): Promise<string> => await (await admin.page.request.get(address.replace(/write$/, 'export'))).text()
  expect(await text()).toBe(TEXT)
  await context.setOffline(false)
  await expect.poll(text).toBe(`${TEXT}\nIn the page only.`)

  await page.goto(address)
  await saved(page)
  expect(await storedCopies(page)).toEqual([])
  await context.setOffline(true)
  await page.reload()
  await expect(page.getByRole('heading', { name: 'This page is not on this device' })).toBeVisible()
  await expect(page.getByText('Nothing on this device yet')).toBeVisible()
})

test('a new release appears immediately, and the files of old pages stay until those close', { tag: '@prove' }, async ({ servers }) => {
  const { server, gateway } = await servers.startBehindGateway()
  const context = await servers.newContext({ baseURL: gateway.url, serviceWorkers: 'allow' })
  server.createAccount('ann@example.org', 'Ann')
  const before = await context.newPage()
  await before.goto('/sign-in')
  await signIn(before, 'ann@example.org')
  await waitForServiceWorker(before)
  const [old] = await cachedReleases(before)

  gateway.servesNextRelease = true
  const after = await context.newPage()
  await after.goto('/')
  await hydrated(after)
  const script = await frameScript(after)
  expect(script).not.toBe(await frameScript(before))
  await expect.poll(() => cachedReleases(after)).toEqual([old, 'quorum another'])
  // The old release's files are no longer on the server.
  expect(await before.evaluate(async (path) => (await fetch(path)).status, await frameScript(before))).toBe(200)
  await before.close()
  // The browser may take a moment to release a page, and each new page checks again.
  const reloaded = async (): Promise<string[]> => {
    await after.reload()
    await waitForServiceWorker(after)
    return await cachedReleases(after)
  }
  await expect.poll(reloaded).toEqual(['quorum another'])

  // A gateway's error page is not treated as a Quorum page.
  gateway.isServerDown = true
  await after.reload()
  await expect(after.getByText('Nothing on this device yet')).toBeVisible()
  expect(await frameScript(after)).toBe(script)
  gateway.isServerDown = false
  await waitForServerPage(after)
})

/** Returns the paths in the service worker's caches. */
async function cachedPaths (page: Page): Promise<string[]> {
  return await page.evaluate(async () => {
    const files: string[] = []
    for (const name of await caches.keys()) {
      for (const { url } of await (await caches.open(name)).keys()) files.push(new URL(url).pathname)
    }
    return files
  })
}

async function cachedReleases (page: Page): Promise<string[]> {
  return await page.evaluate(async () => (await caches.keys()).filter((name) => name.startsWith('quorum ')))
}

async function frameScript (page: Page): Promise<string> {
  return await page.locator('script[src*="/pkg/frame-"]').getAttribute('src') ?? ''
}
