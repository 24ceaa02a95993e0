// Requesting a review with a due date, and declining it.
import { pick } from '../fixtures/pages/picker.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { hydrated, openChecks, openVerdict } from '../fixtures/pages/proposal.ts'

test('a review request with a due date is declined with a reason, and the author is told to ask someone else', async ({ team }) => {
  const [ed, rita] = [await team.signInAs('Ed'), await team.signInAs('Rita Reviewer', 'commenter')]
  const sam = team.addMember('Sam Second', 'commenter')
  await team.restClient(ed.email).createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  const review = `/teams/${team.slug}/designs/1/proposals/1/review`
  await ed.page.goto(review)
  await hydrated(ed.page)
  await ed.page.getByRole('button', { name: 'Send for review' }).click()
  const dialog = ed.page.getByRole('dialog', { name: 'Send for review' })
  await pick(dialog, 'Rita')
  await dialog.getByText('No due date').click()
  await dialog.getByLabel(/^Due date/).fill('2099-01-31')
  await dialog.getByRole('button', { name: 'Send for review' }).click()
  await expect(dialog).toBeHidden()

  await rita.page.goto('/')
  await hydrated(rita.page)
  await rita.page.getByRole('link', { name: /asked you to review revision 1 by 31 January 2099/ }).click()
  const reviewers = (await openChecks(rita.page)).getByRole('region', { name: 'Reviewers', exact: true })
  await expect(reviewers).toContainText('Asked by Ed')
  await expect(reviewers).toContainText('due 31 January 2099')
  const form = await openVerdict(rita.page)
  await form.getByText('Hand over or decline').click()
  const other = form.getByRole('combobox', { name: 'Another reviewer' })
  await other.fill('sam')
  await expect(form.getByRole('option', { name: 'Sam Second', selected: true })).toBeVisible()
  await other.press('Enter')
  await expect(other).toHaveValue(sam)
  await expect(form.getByRole('button', { name: 'Hand over', exact: true })).toBeVisible()
  await other.clear()
  await other.blur()
  await rita.page.getByLabel(/^Reason \(visible/).fill('On leave.')
  await rita.page.getByRole('button', { name: 'Decline' }).click()
  await expect(form).toBeHidden()
  await openChecks(rita.page)
  await expect(reviewers).toContainText('Asked by Ed; declined: On leave.')
  await expect(rita.page.getByText('Hand over or decline')).toHaveCount(0)

  await ed.page.goto('/')
  await expect(ed.page.getByRole('link', { name: /declined to review revision 1, so it needs another reviewer: “On leave\.”/ })).toBeVisible()
})
