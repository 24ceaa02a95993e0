// A proposal's history: viewing, comparing and restoring versions, and authorship.
import { audit, expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import { chooseText, editor, exportedText, hydrated, openForTwo, saved, sendForReview, typeAtEnd } from '../fixtures/pages/proposal.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

test('two people write, view the history, compare, restore and undo the restore', async ({ team }) => {
  team.addMember('Rita')
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  await sendForReview(ann.page, 'Rita')
  await typeAtEnd(ann.page, '\nAnn was here.')
  await saved(ann.page)
  await expect(editor(bo.page)).toContainText('Ann was here.')
  await typeAtEnd(bo.page, '\n\nBo was here.')
  await saved(bo.page)

  await chooseText(ann.page, 'History')
  const timeline = ann.page.getByRole('region', { name: 'Timeline' })
  const lines = timeline.getByRole('listitem')
  await expect(lines).toHaveCount(3)
  await expect(lines.nth(0)).toContainText('Ann and Bo made the latest edits')
  await expect(lines.nth(1)).toContainText('Ann sent revision 1 for review')
  await expect(lines.nth(2)).toContainText('Ann (via command line) imported it as “Ledger”')

  // Compare with the revision, using the list's buttons by keyboard.
  await lines.nth(2).getByRole('radio', { name: /^Compare from/ }).focus()
  await ann.page.keyboard.press('ArrowUp')
  await expect(lines.nth(1).getByRole('radio', { name: /^Compare from/ })).toBeChecked()
  await lines.nth(0).getByRole('radio', { name: /^Compare to/ }).check()
  await timeline.getByRole('button', { name: 'Compare', exact: true }).press('Enter')
  const comparison = ann.page.getByRole('region', { name: 'Comparison' })
  await expect(comparison.locator('.diff ins').first()).toContainText('Ann was here.')
  await expect(ann.page).toHaveURL(/timeline\?(?=.*from=1)(?=.*to=live)/)
  await comparison.getByRole('link', { name: 'Source' }).click()
  await expect(comparison.locator('.source-diff')).toContainText('Bo was here.')

  // View the revision and restore it.
  await lines.nth(1).getByRole('link', { name: /^View/ }).click()
  await expect(ann.page.getByText('This is an earlier text.')).toBeVisible()
  await expect(ann.page.locator('.prose')).toContainText('Every payment is written twice.')
  await expect(ann.page.locator('.prose')).not.toContainText('Ann was here.')
  await ann.page.getByRole('button', { name: 'Restore this text' }).click()
  await expect(ann.page.getByText(/^Restored\./)).toBeVisible()
  await expect(editor(bo.page)).not.toContainText('was here')
  await expect(lines.nth(1)).toContainText('Ann restored the text to revision 1')
  await expect(lines.nth(2)).toContainText('Ann and Bo wrote')

  // Undo the restore: nothing that was written is lost.
  await ann.page.getByRole('button', { name: 'Undo restore' }).click()
  await expect(editor(bo.page)).toContainText('Ann was here.')
  await expect(editor(bo.page)).toContainText('Bo was here.')
  expect(await exportedText(bo.page)).toBe(`${TEXT}\nAnn was here.\n\nBo was here.`)
  await expect(lines.nth(1)).toContainText('Ann restored the text to how it was on')

  // The design's history links here too.
  await ann.page.goto(`/teams/${team.slug}/designs/1/history`)
  await hydrated(ann.page)
  await ann.page.getByRole('link', { name: 'Timeline' }).first().click()
  await expect(lines.nth(0)).toContainText('Latest')
})

test('history URLs work without JavaScript, and a viewer gets no editing actions', async ({ team, browser }) => {
  const api = team.restClient(team.addMember('Ann'))
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal, team.addMember('Rita'))
  const viewer = await team.signInAs('Vera', 'viewer')
  const context = await browser.newContext({ baseURL: team.url, javaScriptEnabled: false, storageState: await viewer.context.storageState() })
  const page = await context.newPage()
  const history = `/teams/${team.slug}/designs/1/proposals/1/history`
  await page.goto(history)
  await expect(page.getByText('sent revision 1 for review')).toBeVisible()
  await page.getByRole('link', { name: /^View: Ann \(via command line\) sent revision 1/ }).click()
  await expect(page.getByText('Every payment is written twice.')).toBeVisible()
  await expect(page.getByRole('button', { name: /Restore/ })).toHaveCount(0)
  await page.goto(history)
  await page.getByRole('radio', { name: /^Compare from: Ann \(via command line\) imported/ }).check()
  await page.getByRole('radio', { name: /^Compare to: Ann \(via command line\) sent/ }).check()
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(page.getByText('The texts are the same.')).toBeVisible()

  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/review`)
  await chooseText(page, 'Compare with…')
  await page.getByRole('group', { name: 'Compare with' }).getByRole('link', { name: 'Latest' }).click()
  await expect(page.getByText('The texts are the same.')).toBeVisible()
  await context.close()
})

test('a selection shows who wrote it', { tag: '@prove' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  await typeAtEnd(bo.page, '\nBo was here.')
  await saved(bo.page)
  await expect(editor(ann.page)).toContainText('Bo was here.')
  await ann.page.locator('.cm-content[contenteditable="true"]').click()
  await ann.page.keyboard.press('ControlOrMeta+End')
  await ann.page.keyboard.press('Shift+Home')
  await ann.page.keyboard.press('Alt+F10')
  const bar = ann.page.getByRole('toolbar', { name: 'Selection' })
  await expect(bar.getByRole('button').first()).toBeFocused()
  await ann.page.keyboard.press('ArrowLeft')
  await ann.page.keyboard.press('Enter')
  await ann.page.keyboard.press('ArrowUp')
  await expect(bar.getByRole('menuitem', { name: 'Who wrote this' })).toBeFocused()
  await ann.page.keyboard.press('Enter')
  const card = ann.page.getByRole('dialog', { name: 'Who wrote this' })
  await expect(card).toBeFocused()
  await expect(card.getByRole('listitem')).toHaveText(/^Bo, all of itwrote it, not before/)
  await audit(ann.page)
  await ann.page.keyboard.press('Escape')
  await expect(card).toBeHidden()
  await expect(editor(ann.page)).toBeFocused()

  // Select everything: several paragraphs by two authors.
  await ann.page.keyboard.press('ControlOrMeta+a')
  await bar.getByRole('button', { name: 'More' }).click()
  await bar.getByRole('menuitem', { name: 'Who wrote this' }).click()
  await expect(card.getByRole('listitem')).toHaveCount(2)
  await expect(card.getByRole('listitem').first()).toContainText('Ann')
  await expect(card.getByRole('listitem').first()).toContainText('from a file or template')
  await expect(card.getByRole('listitem').nth(1)).toContainText('Bo')
})
