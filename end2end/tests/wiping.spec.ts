// Saved text that is deleted comes back: from History, and by undo after a visit to another view.
import { chooseMode, chooseText, editor, exportedText, openForTwo, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { storedCopies } from '../fixtures/pages/device.ts'
import { expect, test } from '../fixtures/quorum.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\n'
const SENTENCE = 'Refunds are entries too.'

test('History has the text from before a colleague wiped it', async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  await typeAtEnd(ann.page, SENTENCE)
  await expect(editor(bo.page)).toContainText(SENTENCE)
  await editor(bo.page).press('ControlOrMeta+a')
  await bo.page.keyboard.type('x')
  await saved(bo.page)

  await chooseText(ann.page, 'History')
  const line = ann.page.getByRole('region', { name: 'Timeline' }).getByRole('listitem').filter({ hasText: 'Ann wrote this before a large deletion' })
  await line.getByRole('link', { name: /^View/ }).click()
  await expect(ann.page.locator('.prose')).toContainText(SENTENCE)
})

test('undo and redo survive visits to other views, and leave what others wrote meanwhile', async ({ team }) => {
  const { ann: { page }, bo } = await openForTwo(team, TEXT, 'editor')
  const visit = async (leave: () => Promise<void>): Promise<void> => {
    await leave()
    await expect(editor(page)).toHaveCount(0)
    await chooseMode(page, 'Edit')
    await saved(page)
  }
  await typeAtEnd(page, SENTENCE)
  await saved(page)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('x')
  await chooseText(page, 'History')
  await expect(editor(bo.page)).not.toContainText('Ledger')
  await typeAtEnd(bo.page, ' By Bo.')
  await saved(bo.page)
  await visit(async () => await chooseMode(page, 'Read'))

  await editor(page).press('ControlOrMeta+z')
  await expect.poll(() => exportedText(page)).toBe(`${TEXT}${SENTENCE} By Bo.`)
  await visit(async () => await chooseText(page, 'Architecture'))
  await editor(page).press('ControlOrMeta+y')
  await expect.poll(() => exportedText(page)).toBe('x By Bo.')
  await expect.poll(() => storedCopies(page)).toEqual(['Ledger: 0'])
})
