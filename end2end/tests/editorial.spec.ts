// Wording-only revisions, to which reviewers can carry their approval forward after seeing the changes.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { bar, hydrated, openChecks, openSendDialog, openVerdict, submitReview, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'

test('an approval offers Merge, is carried forward to a wording-only revision, and the decision records it', async ({ team }) => {
  const [ed, rita] = [await team.signInAs('Ed'), await team.signInAs('Rita Reviewer', 'commenter')]
  const api = team.restClient(ed.email)
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await api.send(proposal, rita.email)
  const view = (name: string): string => `/teams/${team.slug}/designs/1/proposals/1/${name}`
  await ed.page.goto(view('write'))
  await hydrated(ed.page)
  const merge = bar(ed.page).getByRole('button', { name: 'Merge', exact: true })
  await expect(merge).toBeHidden()
  await rita.page.goto(view('review'))
  await hydrated(rita.page)
  await submitReview(rita.page, 'Approve', '')
  await expect(merge).toHaveClass(/primary/)

  await typeAtEnd(ed.page, 'That is, two times.')
  await saved(ed.page)
  const dialog = await openSendDialog(ed.page)
  await expect(dialog).toContainText(/Rita Reviewer\s*Everything · 1 min/)
  await dialog.getByRole('checkbox', { name: /^Only wording changed/ }).check()
  await dialog.getByRole('button', { name: 'Send revision 2' }).click()
  await expect(dialog).toBeHidden()

  await rita.page.goto(view('review'))
  await hydrated(rita.page)
  await expect(rita.page.locator('.diff ins').last()).toContainText('That is, two times.')
  await expect(await openChecks(rita.page)).toContainText('Rita Reviewer can carry their approval forward')
  const offer = (await openVerdict(rita.page)).getByRole('region', { name: 'Your approval' })
  await expect(offer).toContainText('According to Ed, only wording has changed since.')
  await audit(rita.page)
  await offer.getByRole('button', { name: 'Carry my approval forward' }).click()
  await expect(offer).toBeHidden()
  await expect((await openChecks(rita.page)).getByRole('region', { name: 'Reviews', exact: true })).toContainText('revision 2, carried forward from revision 1')
  await api.merge(proposal, 2)
  await rita.page.goto(`/teams/${team.slug}/designs/1/decisions/1`)
  await expect(rita.page.getByRole('region', { name: 'Votes', exact: true })).toContainText('carried forward from revision 1')
})

test('the only member of a team is told how to get reviewers', async ({ team }) => {
  const { page, email } = await team.signInAs('Ada Admin', 'admin')
  await team.restClient(email).createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Invite a colleague' }).click()
  await expect(page.getByRole('combobox', { name: 'Names or e-mail addresses' })).toBeFocused()
})
