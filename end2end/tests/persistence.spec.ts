// Quorum asks the browser not to evict its storage, and Settings shows the answer.
import type { BrowserContext } from '@playwright/test'
import { writeUrl } from '../fixtures/pages/device.ts'
import { hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

test('the browser is asked once there is a copy, and again only from Settings', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  const browser = await controlPersistence(context)
  const design = await team.restClient(email).createDesign('Ledger', '# Ledger\n')
  const device = page.getByRole('region', { name: 'This device' })
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.goto('/settings')
  await expect(device).toContainText('This browser has not agreed to keep Quorum’s data.')
  expect(browser.asked).toBe(0)

  await page.goto(writeUrl(team, design))
  await saved(page)
  await expect.poll(() => browser.asked).toBe(1)
  await page.reload()
  await typeAtEnd(page, 'More.')
  await saved(page)
  await page.goto('/settings')
  await expect(device).toContainText('This browser has not agreed')
  expect(browser.asked).toBe(1)

  const ask = device.getByRole('button', { name: 'Ask the browser' })
  await ask.click()
  await expect(device).toContainText('This browser declined')
  browser.agrees = true
  await ask.click()
  await expect(device).toContainText('This browser has agreed')
  await page.reload()
  await expect(device).toContainText('This browser has agreed')
  await expect(ask).toHaveCount(0)
})

/** Answers in the browser's place, whose own answer depends on its history of visits. */
async function controlPersistence (context: BrowserContext): Promise<{ asked: number, agrees: boolean }> {
  const browser = { asked: 0, agrees: false, granted: false }
  await context.exposeFunction('persist', () => { browser.asked++; return (browser.granted = browser.agrees) })
  await context.exposeFunction('persisted', () => browser.granted)
  await context.addInitScript(() => {
    const answers = window as unknown as Pick<StorageManager, 'persist' | 'persisted'>
    Object.defineProperty(navigator, 'storage', { value: { persist: () => answers.persist(), persisted: () => answers.persisted() } })
  })
  return browser
}
