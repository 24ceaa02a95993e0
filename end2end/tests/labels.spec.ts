// Labels: adding one, filtering by it and giving it merge rules.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated, openDetails } from '../fixtures/pages/proposal.ts'

test('a label filters designs and applies its merge rules', { tag: '@prove' }, async ({ team }) => {
  const [ed, ada] = [await team.signInAs('Ed'), await team.signInAs('Ada Admin', 'admin')]
  const api = team.restClient(ed.email)
  for (const title of ['Ledger', 'Cache']) await api.createDesign(title, `# ${title}\n`)
  await ed.page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(ed.page)
  await openDetails(ed.page)
  const labels = ed.page.getByRole('region', { name: 'Labels' })
  await labels.getByText('Edit labels').click()
  await labels.getByLabel(/^Labels/).fill('billing')
  await labels.getByRole('button', { name: 'Save' }).click()
  await labels.getByRole('link', { name: '#billing' }).click()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeVisible()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Cache' })).toHaveCount(0)
  await ed.page.getByRole('link', { name: 'Remove the filter #billing' }).click()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Cache' })).toBeVisible()

  await ada.page.goto(`/teams/${team.slug}/settings/reviews`)
  await hydrated(ada.page)
  const rules = ada.page.getByRole('region', { name: 'Labels' })
  await rules.getByRole('button', { name: 'Edit the label billing' }).click()
  const dialog = ada.page.getByRole('dialog')
  await dialog.getByLabel('Person or @group').fill(ed.email)
  await ada.page.keyboard.press('Enter')
  await expect(dialog.getByRole('button', { name: 'Remove Ed as owner' })).toBeVisible()
  await dialog.getByLabel('Approvals needed').selectOption('3')
  await audit(ada.page)
  await dialog.getByRole('button', { name: 'Save rules' }).click()
  await expect(rules).toContainText('1 design · needs Ed and 3 approvals')
  await ada.page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await expect(ada.page.getByRole('region', { name: 'Merging' })).toContainText('Applies to every design labelled #billing.')
})
