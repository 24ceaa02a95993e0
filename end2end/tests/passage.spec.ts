// Links to a passage: copied while reading or editing, and followed after the text changes.
import type { Page } from '@playwright/test'
import { audit, EVERY_VARIANT, expect, test } from '../fixtures/quorum.ts'
import { chooseMode, hydrated, saved, selectPassage, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { openInRead } from '../fixtures/setups/reading.ts'

const TEXT = '# Ledger\n\nIt is $a^2 + b$ to the letter.\n'

const linkButton = (page: Page) => page.getByRole('toolbar', { name: 'Selection' }).getByRole('button', { name: 'Copy link', exact: true })

test('the Copy link button appears at the selection on every kind of page and stays on screen', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const [api, rita] = [team.restClient(email), team.restClient(team.addMember('Rita', 'commenter'))]
  const { proposal } = await api.createDesign('Ledger', `${'Some words.\n\n'.repeat(9)}The passage.\n`)
  await api.send(proposal)
  await rita.review(proposal, 1, 'approve')
  await api.merge(proposal, 1)
  const design = `/teams/${team.slug}/designs/1`
  const button = linkButton(page)
  for (const width of EVERY_VARIANT ? [390, 1120] : [390]) {
    await page.setViewportSize({ width, height: 800 })
    for (const [path, passage] of [[design, 'The passage'], [`${design}/decisions/1`, 'The passage'], [`${design}/proposals/1/history?at=1`, 'The passage'], ['/help/architecture', 'A component is']] as const) {
      await page.goto(path)
      await hydrated(page)
      await selectPassage(page, passage)
      await expect(button).toBeVisible()
      const selected = await page.evaluate(() => getSelection()!.getRangeAt(0).getBoundingClientRect().top)
      expect(Math.abs((await button.boundingBox())!.y - selected)).toBeLessThan(40)
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
    }
  }
})

test('a passage link still works after the passage and the text around it change', async ({ team }) => {
  const { page } = await openInRead(team, TEXT)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await selectPassage(page, 'to the letter')
  await linkButton(page).click()
  await expect(page.getByText('Link copied.')).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const visitor = await team.signInAs('Vic', 'viewer')
  await visitor.page.goto(link)
  await expect.poll(() => linkedPassage(visitor.page)).toBe('to the letter')
  await expect(visitor.page.locator('.prose p').filter({ hasText: 'to the letter' })).toBeFocused()

  await chooseMode(page, 'Edit')
  await typeAtEnd(page, '')
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('End')
  await page.keyboard.type('\n\nOne more paragraph.')
  await saved(page)
  await visitor.page.goto('about:blank')
  await visitor.page.goto(link)
  await expect.poll(() => linkedPassage(visitor.page)).toBe('to the letter')

  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('# Something else\n')
  await saved(page)
  await visitor.page.goto('about:blank')
  await visitor.page.goto(link)
  const gone = visitor.page.getByRole('status').filter({ hasText: 'is no longer in this text' })
  await expect(gone).toBeVisible()
  await audit(visitor.page)
  await gone.getByRole('button', { name: 'Close' }).click()
  await expect(gone).toHaveCount(0)
})

test('a passage link can be copied in the editor', async ({ team }) => {
  const { page } = await openInRead(team, TEXT)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await chooseMode(page, 'Edit')
  await typeAtEnd(page, '\n\nThe **ledger** is [closed](https://example.org/a/b) at night.')
  await saved(page)
  await page.keyboard.press('Shift+Home')
  await page.keyboard.press('Alt+F10')
  // It follows Strikethrough and Suggest in the last button's menu.
  for (const key of ['ArrowLeft', 'ArrowDown', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key)
  await expect(page.getByRole('menuitem', { name: 'Copy link' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByText('Link copied.')).toBeVisible()
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await expect.poll(() => linkedPassage(page)).toBe('The ledger is closed at night')
})

/** Returns the text of the passage that the URL points to. */
async function linkedPassage (page: Page): Promise<string> {
  return await page.evaluate(() => [...(CSS.highlights.get('linked-passage') ?? [])].map(String).join())
}
