// Quorum behind a proxy that limits the size of requests.
import type { Page } from '@playwright/test'
import type { Gateway } from '../fixtures/network/gateway.ts'
import { insertFiles } from '../fixtures/pages/picture.ts'
import { editor, hydrated, saved } from '../fixtures/pages/proposal.ts'
import { expect, test as base } from '../fixtures/quorum.ts'
import { startSession } from '../fixtures/clients/rpc.ts'

const PROXY_LIMIT = /A proxy in front of Quorum refused this as too large\. Ask the operator .* client_max_body_size/

const test = base.extend<{ proxied: { page: Page, gateway: Gateway } }>({
  proxied: async ({ servers }, use) => {
    const { server, gateway } = await servers.startBehindGateway()
    const context = await servers.newContext({ baseURL: gateway.url })
    server.createAccount('olive@example.org', 'Olive')
    server.command('team', 'create', '--slug', 'payments', '--name', 'Payments', '--admin', 'olive@example.org')
    const page = await context.newPage()
    await startSession(context, gateway.url, 'olive@example.org')
    await use({ page, gateway })
  },
})

test('a proxy that refuses an import, a picture or a search is named, and Quorum’s own limit keeps its words', async ({ proxied: { page, gateway } }) => {
  await page.goto('/teams/payments/designs/new?from=file')
  await hydrated(page)
  await page.getByLabel('Or paste the text').fill(`# Ledger\n\n${'Every payment is written twice. '.repeat(50)}\n`)
  gateway.maxBodyBytes = 1000
  await page.getByRole('button', { name: 'Import' }).click()
  await expect(page.getByRole('alert')).toContainText(PROXY_LIMIT)
  gateway.maxBodyBytes = Infinity
  await page.getByRole('button', { name: 'Import' }).click()
  await page.waitForURL(/\/designs\/1/)

  await page.goto('/teams/payments/designs/1/proposals/1/write')
  await saved(page)
  await editor(page).click()
  gateway.maxBodyBytes = 1000
  await insertFiles(page, [{ name: 'a plan.png', width: 900, height: 400 }, { name: 'large.png', bytes: 5 * 1024 * 1024 + 1 }])
  await expect(editor(page).locator('.cm-upload', { hasText: 'a plan.png' })).toContainText(PROXY_LIMIT)
  await expect(editor(page).locator('.cm-upload', { hasText: 'large.png' })).toContainText('This picture is larger than 5 MB.')

  gateway.maxBodyBytes = Infinity
  await page.goto('/teams/payments')
  await hydrated(page)
  gateway.maxBodyBytes = 10
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill('ledger')
  await expect(page.locator('.toast', { hasText: PROXY_LIMIT })).toHaveCount(1)
})
