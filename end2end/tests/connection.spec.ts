// Without a connection, a page warns once that it may be out of date, and updates when the connection returns.
import type { Page } from '@playwright/test'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { chooseMode, hydrated, status } from '../fixtures/proposal.ts'

const WARNING = 'No connection. This page may be out of date.'

test('a page warns when it is disconnected and catches up when it reconnects', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  await api.createDesign('Ledger', 'Words.\n')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await context.setOffline(true)
  await api.createDesign('Second', 'Words.\n')
  await expect(banner(page)).toHaveText(WARNING)
  for (const width of [1280, 320]) {
    await page.setViewportSize({ width, height: 800 })
    await expect(banner(page)).toBeInViewport({ ratio: 1 })
    await audit(page)
  }
  await expect(page.getByRole('link', { name: 'Second' })).toHaveCount(0)
  await context.setOffline(false)
  await expect(page.getByRole('link', { name: 'Second' })).toBeVisible()
  await expect(banner(page)).toHaveText('')
})

test('in the editor only the status line reports a lost connection', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', 'Words.\n')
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

const banner = (page: Page) => page.locator('.away')
