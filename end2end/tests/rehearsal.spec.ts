// Rehearsing a component's failure on the architecture diagram, and saving the result in a thread.
import { confirmed } from '../fixtures/pages/points.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { chooseText, hydrated } from '../fixtures/pages/proposal.ts'

const TEXT = `# Shop

\`\`\`architecture
service web "Web shop" replicas 2
database ledger postgres backup daily
web -> ledger sql timeout 500ms
flow "Pay" web -> ledger
\`\`\`
`

test('switching off the database shows which flow stops, and can be saved as an exhibit', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Shop', TEXT)
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
  await hydrated(page)
  await expect(page.locator('.prose svg').getByText('Web shop', { exact: true })).toBeVisible()

  await chooseText(page, 'Architecture')
  await page.getByRole('group', { name: 'Highlight a flow' }).getByRole('link', { name: 'Pay' }).click()
  const tour = page.getByRole('region', { name: 'Flow', exact: true })
  await expect(tour.getByRole('link', { name: 'Step through it' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(tour).toContainText('“Web shop” calls “ledger” and waits up to 500ms. If “ledger” is down, the flow stops.')
  await expect(tour.getByRole('link', { name: 'Show the whole flow' })).toBeFocused()

  await page.getByRole('link', { name: /^ledger, database/ }).click()
  await expect(page.getByRole('heading', { name: 'ledger', exact: true })).toBeFocused()
  await page.getByRole('link', { name: 'Switch off ledger' }).click()
  const rehearsal = page.getByRole('region', { name: 'Failure rehearsal' })
  await expect(rehearsal.getByRole('listitem')).toContainText('“ledger” is off: Web shop -> ledger.')
  await audit(page)

  await rehearsal.getByRole('button', { name: 'Add to a comment' }).click()
  await page.getByRole('form', { name: 'New comment' }).getByRole('button', { name: 'Comment' }).click()
  await confirmed(page)
  const exhibit = page.getByRole('region', { name: 'On the whole text' })
  await expect(exhibit).toContainText('“Pay” stops.')
  await exhibit.getByRole('link', { name: 'See it in the diagram' }).click()
  await expect(rehearsal.getByRole('listitem')).toContainText('“ledger” is off')
})
