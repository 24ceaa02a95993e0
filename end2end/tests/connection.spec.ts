// Without a connection, a page warns once that it may be out of date, and updates when the connection returns.
import type { Page } from '@playwright/test'
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { audit, delayRequests, EVERY_VARIANT, expect, test } from '../fixtures/quorum.ts'
import { chooseMode, editor, hydrated, status } from '../fixtures/pages/proposal.ts'

const WARNING = 'No connection. This page may be out of date.'

test('a lost connection is reported once, on a list and in the editor', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  await api.createDesign('Ledger', 'Words.\n')

  await test.step('a page warns when it is disconnected and catches up when it reconnects', async () => {
    await page.goto(`/teams/${team.slug}`)
    await hydrated(page)
    await context.setOffline(true)
    await api.createDesign('Second', 'Words.\n')
    await expect(banner(page)).toHaveText(WARNING)
    for (const width of [1280, 320]) {
      await page.setViewportSize({ width, height: 800 })
      await expect(banner(page)).toBeInViewport({ ratio: 1 })
      if (EVERY_VARIANT || width === 320) await audit(page)
    }
    await expect(page.getByRole('link', { name: 'Second' })).toHaveCount(0)
    await context.setOffline(false)
    await expect(page.getByRole('link', { name: 'Second' })).toBeVisible()
    await expect(banner(page)).toHaveText('')
  })

  await test.step('in the editor only the status line reports a lost connection', async () => {
    await page.setViewportSize({ width: 1280, height: 800 })
    await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
    await hydrated(page)
    await chooseMode(page, 'Edit')
    await page.locator('.cm-content[contenteditable="true"]').waitFor()
    await context.setOffline(true)
    await expect(status(page)).toContainText('Offline')
    await expect(banner(page)).toHaveText(WARNING)
    await expect(banner(page)).toBeHidden()
    await chooseMode(page, 'Read')
    await expect(banner(page)).toBeVisible()
    await context.setOffline(false)
    await expect(banner(page)).toHaveText('')
  })
})

test('code that the network cut off is loaded when the network is back', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', 'Words.\n\n```rust\nfn pay() {}\n```\n')
  const failure = (addresses: RegExp) => page.waitForEvent('requestfailed', (request) => addresses.test(request.url()))
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)

  await test.step('a gesture says that its code is missing, and works the next time', async () => {
    const reconnect = await cutRequests(page, /\/pkg\/list-/)
    await page.keyboard.press('?')
    await expect(page.locator('.toast')).toContainText('could not be loaded')
    await reconnect()
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.keyboard.press('Escape')
  })

  const releaseGrammars = await delayRequests(page, '**/pkg/grammars-*.js')
  const grammarsAsked = page.waitForRequest('**/pkg/grammars-*.js', { timeout: 0 })
  await test.step('a part of the WebAssembly, and a script that the editor’s script imports', async () => {
    const [part, shared] = [/\.review\.bin$/, /\/pkg\/chunk-/]
    const [reconnectPart, reconnectShared] = [await cutRequests(page, part), await cutRequests(page, shared)]
    await page.getByRole('main').getByRole('link', { name: 'Ledger' }).click()
    await expect(page.getByText('will appear when the connection is back')).toBeVisible()
    await Promise.all([failure(shared), failure(part)])
    await Promise.all([reconnectPart(), reconnectShared()])
    await expect(editor(page)).toContainText('Words.')
    await expect(page.locator('#threads .rail-body')).toBeAttached()
  })

  await test.step('a grammar that is under way when the browser goes offline', async () => {
    await grammarsAsked
    await context.setOffline(true)
    await Promise.all([failure(/\/pkg\//), releaseGrammars()])
    await context.setOffline(false)
    await expect(editor(page).locator('span', { hasText: /^fn$/ })).toBeVisible()
  })
})

const banner = (page: Page) => page.locator('.away')
