// The decision: sorting the open threads at the merge, following up, and saying no.
import type { Locator } from '@playwright/test'
import { confirmMerge, mergeDialog, openRecord, SUMMARY } from '../fixtures/merge.ts'
import { button } from '../fixtures/points.ts'
import { act, hydrated, openDetails } from '../fixtures/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { LEDGER, open } from '../fixtures/review.ts'

test('a follow-up reaches its person’s home and is ticked off on the design', async ({ team }) => {
  const [ann, fay] = [await team.signInAs('Ann'), await team.signInAs('Fay', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Ledger', LEDGER)
  await api.send(proposal, fay.email, team.addMember('Tomas', 'commenter'))
  for (const [kind, body] of [
    ['question', 'Should entries have a size limit?'],
    ['question', 'Has anyone measured the extra write?'],
    ['nit', 'The names could be shorter.'],
  ]) {
    const data = { thread: { proposal: proposal.id, place: 'whole', quote: '', kind, body } }
    await expect(await fay.context.request.post('/rpc/threads/start', { data, headers: { origin: team.url } })).toBeOK()
  }
  await team.restClient(fay.email).review(proposal, 1, 'approve')

  await open(ann.page, team, 'read?text=1')
  await act(ann.page, 'Merge')
  const dialog = mergeDialog(ann.page)
  const point = (words: string): Locator => dialog.getByRole('listitem').filter({ hasText: words })
  await expect(dialog).toContainText('Approved by Fay (via command line). Tomas was asked and has not answered.')
  await expect(button(point('shorter'), 'Drop')).toHaveAttribute('aria-pressed', 'true')
  await button(dialog, 'Merge').click()
  await expect(dialog.locator('textarea:invalid')).toBeFocused()
  await point('size limit').getByRole('textbox').fill('Entries have no size limit')
  await button(point('measured'), 'Follow-up').click()
  await dialog.getByLabel('What is to be done').fill('Load test at the peak')
  await expect(point('measured').locator(':invalid')).toHaveCount(0)
  await dialog.getByRole('combobox', { name: 'Who' }).selectOption({ label: 'Fay' })
  await dialog.getByLabel('By when').fill('2099-06-12')
  await audit(ann.page)
  await confirmMerge(ann.page)
  const decision = ann.page.getByRole('region', { name: 'Decision', exact: true })
  await expect(decision).toContainText(SUMMARY)
  await expect(decision.getByRole('listitem')).toHaveText([/Entries have no size limit\s*Raised by Fay/, /Load test.*Fay · 12 June 2099/])

  await fay.page.goto('/')
  const row = fay.page.getByRole('main').getByRole('listitem').filter({ hasText: 'Load test at the peak' })
  await row.getByRole('link').first().click()
  await fay.page.waitForURL(/\/designs\/1(#.*)?$/)
  await hydrated(fay.page)
  const tick = fay.page.getByRole('checkbox', { name: 'Load test at the peak' })
  await tick.click()
  await expect(tick).toBeChecked()

  await expect(async () => {
    await ann.page.reload()
    await expect(decision).toContainText('Fay · done', { timeout: 1000 })
  }).toPass({ timeout: 30_000 })
  await openRecord(ann.page)
  await expect(ann.page.getByRole('region', { name: 'Risks' })).toContainText('Should entries have a size limit?')
  const followUp = ann.page.getByRole('region', { name: 'Follow-ups' }).getByRole('listitem')
  await expect(followUp).toHaveText(/^\s*Load test at the peak\s*Fay, due 12 June 2099 · Comment by Fay/)
  await expect(ann.page.locator('.facts time')).toHaveText(/^\d+\s[A-Z][a-z]+\s\d{4}, \d\d:\d\d\s\S+$/)
  await expect(ann.page.getByRole('region', { name: 'Dropped' })).toContainText('The names could be shorter.')
})

test('a design leads with its rejection', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', LEDGER)
  await open(page, team, 'read')
  await act(page, 'Reject…')
  const dialog = page.getByRole('dialog', { name: 'Reject this design' })
  await dialog.getByLabel('Reason').fill('The bank keeps the ledger.')
  await button(dialog, 'Reject').click()
  await expect(page.getByText('Rejected: The bank keeps the ledger.', { exact: true })).toBeVisible()
  await page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(page)
  await expect(page.getByText('Rejected: The bank keeps the ledger.', { exact: true })).toBeVisible()
  await expect(page.locator('.bar-status')).toHaveText('Rejected')
  await expect(page.getByRole('article', { name: 'Text' })).toContainText('Ledger')
  await expect((await openDetails(page)).getByRole('region', { name: 'Decision' })).toContainText(
    /Rejected.*by Ann.*The bank keeps the ledger\./,
  )
})
