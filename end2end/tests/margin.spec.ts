// Thread cards beside the text: highlighting, filters, reactions, edits and links to comments.
import type { Page } from '@playwright/test'
import { audit, expect, delayRequests, test } from '../fixtures/quorum.ts'
import { card, confirmed, filterThreads } from '../fixtures/pages/points.ts'
import { boxOf, chooseMode, hydrated, selectPassage } from '../fixtures/pages/proposal.ts'
import { openInRead, prepareReading } from '../fixtures/setups/reading.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\nThe ledger has one replica.\n'

test('a passage is highlighted from its selection, even before the script loads, to its card', async ({ team }) => {
  const { page, address } = await prepareReading(team, TEXT)
  const release = await delayRequests(page, '**/pkg/reader-*.js')
  await page.goto(address)
  await selectPassage(page, 'one replica')
  release()
  await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeVisible()
  await hydrated(page)

  const marked = () => page.evaluate(() => [...(CSS.highlights.get('thread-draft') ?? [])].map(String).join())
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  await expect.poll(marked).toBe('one replica')
  await page.getByRole('form', { name: 'New comment' }).getByRole('button', { name: 'Cancel' }).click()
  await expect.poll(marked).toBe('')
  // Cancelling returns the focus to where the comment began.
  await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeFocused()
  expect(await page.evaluate(() => String(getSelection()))).toBe('one replica')

  await startThread(page, 'one replica', 'What happens when it is lost?')
  await startThread(page, 'written twice', 'Why twice?')
  const [above, below] = [card(page, 'Why twice?'), card(page, 'What happens when it is lost?')]
  await below.hover()
  await expect.poll(() => highlightedText(page)).toBe('one replica')
  for (const mode of ['Read', 'Edit'] as const) {
    await chooseMode(page, mode)
    await hoverWords(page, 'written twice')
    await expect(above).toHaveAttribute('data-hovered')
    await expect(below).not.toHaveAttribute('data-hovered')
    await page.mouse.move(5, 5)
    await expect(above).not.toHaveAttribute('data-hovered')
  }
})

test('a click counts when the button slides away, but not when the pointer is dragged off it', async ({ team }) => {
  const { page } = await openInRead(team, `# Ledger\n\n${'Far down.\n\n'.repeat(8)}Every payment is written twice.\n`)
  await startThread(page, 'Every payment', 'Why twice?')
  await startThread(page, 'written twice', 'Refunds too?')
  // The first card has moved aside for the second, and returns to its passage on focus.
  const edit = card(page, 'Why twice?').getByRole('button', { name: 'Edit' })
  const aboveItsPassage = async () => await edit.evaluate(button => button.getBoundingClientRect().bottom) < (await boxOf(page, 'Every payment')).y
  await expect.poll(aboveItsPassage).toBe(true)
  await edit.hover()
  await page.mouse.down()
  await expect.poll(aboveItsPassage).toBe(false)
  await page.mouse.up()
  await expect(page.getByLabel('Your comment')).toHaveValue('Why twice?')

  await page.getByRole('button', { name: 'Cancel' }).hover()
  await page.mouse.down()
  await page.mouse.move(5, 5, { steps: 3 })
  await page.mouse.up()
  await page.getByLabel('Your comment').fill('Why not')
  // The rail reorders its cards like this, and the caret must stay.
  await page.getByLabel('Your comment').evaluate((field) => field.closest('article')!.after(field.closest('article')!))
  await page.keyboard.type(' once?')
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(card(page, 'Why not once?').getByRole('button', { name: 'edited' })).toBeVisible()
})

test('a card’s actions fit on one line, the drawer takes the focus and returns it, and on a phone the passage stays in view', async ({ team }) => {
  const { page } = await openInRead(team, `${'Words to scroll past.\n\n'.repeat(60)}The ledger has one replica.\n\n${'More of them.\n\n'.repeat(60)}`)
  await startThread(page, 'one replica', 'What happens when it is lost?')
  const thread = card(page, 'What happens')
  const middle = async (words: string): Promise<number> => await thread.getByText(words, { exact: true }).boundingBox().then((box) => box!.y + box!.height / 2)
  // Wait until the card has finished moving.
  await expect.poll(async () => Math.abs(await middle('Follow-up') - await middle('Reply'))).toBeLessThan(1)

  await page.setViewportSize({ width: 900, height: 800 })
  await page.reload()
  await hydrated(page)
  const button = page.getByRole('button', { name: /^Comments/ })
  for (const close of [() => page.keyboard.press('Escape'), () => page.getByRole('button', { name: 'Close' }).click()]) {
    await button.press('Enter')
    await expect(page.getByRole('button', { name: 'Close' })).toBeFocused()
    await close()
    await expect(page.locator('.thread')).toBeHidden()
    await expect(button).toBeFocused()
  }

  await page.setViewportSize({ width: 390, height: 800 })
  await page.reload()
  await hydrated(page)
  await page.getByRole('button', { name: /^Comments/ }).click()
  await thread.getByRole('button', { name: 'Show in the text: one replica' }).click()
  const sheet = (await page.getByRole('region', { name: 'Comments' }).boundingBox())!
  await expect.poll(async () => (await boxOf(page, 'one replica')).y).toBeGreaterThan(48)
  const passage = await boxOf(page, 'one replica')
  expect(passage.y + passage.height).toBeLessThan(sheet.y)
  await page.getByRole('button', { name: 'Close' }).click()
  await expect(page.getByRole('button', { name: /^Comments/ })).toBeFocused()
  expect((await boxOf(page, 'one replica')).y).toBe(passage.y)
})

test('the filter and a row on Home each lead to the thread that concerns a person', async ({ team }) => {
  const [ann, ben] = [await openInRead(team, TEXT), await team.signInAs('Ben', 'commenter')]
  await startThread(ann.page, 'one replica', 'Mine, says Ann.')
  await ben.page.goto(ann.page.url())
  await hydrated(ben.page)
  await startThread(ben.page, 'written twice', 'Mine, says Ben.')
  await filterThreads(ben.page, 'Yours')
  await expect(ben.page.locator('.thread')).toHaveCount(1)
  await expect(card(ben.page, 'Mine, says Ben.')).toBeVisible()
  await expect(ben.page.locator('.rail-filter')).toHaveText('1 comment for you')

  await ann.page.goto('/')
  await hydrated(ann.page)
  await ann.page.getByRole('link', { name: /written twice/ }).click()
  await expect(card(ann.page, 'Mine, says Ben.')).toBeFocused()
})

test('a comment gets reactions live, and a viewer cannot react but reads its earlier versions', { tag: '@prove' }, async ({ team }) => {
  const [ann, ben, vic] = [await openInRead(team, TEXT), await team.signInAs('Ben', 'commenter'), await team.signInAs('Vic', 'viewer')]
  await startThread(ann.page, 'one replica', 'What happens when it is lost?')
  const mine = ann.page.locator('.comment')
  for (const words of ['What happens when the disk is lost?', 'What **happens** when the disk is lost?']) {
    await mine.getByRole('button', { name: 'Edit', exact: true }).click()
    await ann.page.getByLabel('Your comment').fill(words)
    await ann.page.getByRole('button', { name: 'Save' }).click()
    await expect(ann.page.getByLabel('Your comment')).toHaveCount(0)
  }
  await expect(ann.page.locator('body')).not.toBeFocused()

  for (const { page } of [ben, vic]) {
    await page.goto(ann.page.url())
    await hydrated(page)
  }
  await expect(vic.page.getByRole('button', { name: 'React' })).toHaveCount(0)
  await ben.page.getByRole('button', { name: 'React' }).click()
  await ben.page.getByRole('button', { name: 'Thumbs up' }).click()
  const shown = ann.page.getByRole('button', { name: 'Thumbs up: Ben' })
  await expect(shown).toHaveText(/1$/)
  await expect(shown).toHaveAttribute('aria-pressed', 'false')
  await shown.click()
  const both = (page: Page) => page.getByRole('button', { name: 'Thumbs up: Ben and Ann' })
  await expect(both(ben.page)).toHaveAttribute('aria-pressed', 'true')
  await expect(both(ben.page)).toHaveAttribute('title', 'Thumbs up: Ben and Ann')
  await expect(both(vic.page)).toHaveAttribute('aria-disabled', 'true')
  await both(ben.page).click()
  for (const { page } of [vic, ben]) await expect(page.getByRole('button', { name: 'Thumbs up: Ann' })).toHaveText(/1$/)
  // Closing the picker changes nothing.
  const react = ben.page.getByRole('button', { name: 'React' })
  await react.click()
  await expect(ben.page.getByRole('button', { name: 'Heart' })).toBeVisible()
  await audit(ben.page)
  await ben.page.keyboard.press('Escape')
  await expect(ben.page.getByRole('button', { name: 'Heart' })).toHaveCount(0)
  await expect(react).toBeFocused()

  const edited = vic.page.getByRole('button', { name: 'edited' })
  await edited.press('Enter')
  const dialog = vic.page.getByRole('dialog', { name: 'Edit history' })
  await expect(dialog.getByRole('listitem')).toHaveCount(3)
  await expect(dialog.getByRole('listitem').nth(1).locator('ins')).toHaveText('the disk')
  await expect(dialog.getByRole('listitem').nth(1).locator('del')).toHaveText('it')
  await expect(dialog.getByRole('listitem').nth(2)).toContainText('What happens when it is lost?')
  await audit(vic.page)
  await vic.page.keyboard.press('Escape')
  await expect(dialog).toBeHidden()
  await expect(edited).toBeFocused()
})

test('a link to a comment opens its card in the margin, the drawer and the sheet', async ({ team }) => {
  const [ann, ben] = [await openInRead(team, TEXT), await team.signInAs('Ben', 'viewer')]
  await startThread(ann.page, 'one replica', 'What happens when it is lost?')
  await card(ann.page, 'What happens').getByRole('button', { name: 'Resolve' }).click()
  await confirmed(ann.page)
  await filterThreads(ann.page, 'Resolved')
  const link = await card(ann.page, 'What happens').getByRole('link', { name: /^Link to this comment/ }).evaluate((link: HTMLAnchorElement) => link.href)
  for (const width of [1440, 900, 390]) {
    await ben.page.goto('about:blank')
    await ben.page.setViewportSize({ width, height: 800 })
    await ben.page.goto(link)
    await hydrated(ben.page)
    const comment = ben.page.locator('.comment').filter({ hasText: 'What happens when it is lost?' })
    await expect(comment.first()).toBeFocused()
    await expect(comment.first()).toBeInViewport()
    await expect(card(ben.page, 'What happens')).toHaveAttribute('data-active', 'true')
    await ben.page.goto(link.replace(/#comment-.*/, '#comment-00000000-0000-0000-0000-000000000000'))
    await expect(ben.page.getByText('The linked comment no longer exists.')).toBeVisible()
  }
})

/** Starts a thread on a passage of the rendered text. */
async function startThread (page: Page, quote: string, words: string): Promise<void> {
  await selectPassage(page, quote)
  await page.getByRole('button', { name: 'Comment', exact: true }).first().click()
  const composer = page.getByRole('form', { name: 'New comment' })
  await composer.getByLabel('Your comment').fill(words)
  await composer.getByRole('button', { name: 'Comment', exact: true }).click()
  await confirmed(page)
  await expect(card(page, words)).toBeVisible()
}

async function hoverWords (page: Page, words: string): Promise<void> {
  await expect.poll(async () => await page.locator('.prose, .cm-content').first().textContent()).toContain(words)
  const { x, y, height } = await boxOf(page, words)
  await page.mouse.move(x + 5, y + height / 2, { steps: 2 })
}

/** Returns the text of the active thread's highlight. */
async function highlightedText (page: Page): Promise<string> {
  return await page.evaluate(() => [...(CSS.highlights.get('thread-active') ?? [])].map(String).join())
}
