// Practices: a design's kind adds questions, its architecture contradicts an answer, and good answers meet the gate.
import type { Locator } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { hydrated, openChecks } from '../fixtures/proposal.ts'

const LEDGER = `# Ledger

\`\`\`architecture
service web replicas 2 metrics errors
database ledger replicas 1 backup daily
web -> ledger timeout 1s
flow "Pay" web
\`\`\`
`

test('a new service answers its questions, and its architecture contradicts one', async ({ team }) => {
  const { page, email } = await team.signInAs('Ed')
  await team.restClient(email).createDesign('Ledger', LEDGER)
  await page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await hydrated(page)
  const practices = page.getByRole('region', { name: 'Practices' })
  await practices.getByText('Change kind').click()
  await practices.getByLabel('Kind of design').selectOption('New service')
  await practices.getByRole('button', { name: 'Save' }).click()
  await expect(practices).toContainText('New service.')

  await page.goto(`/teams/${team.slug}/designs/1/proposals/1`)
  await hydrated(page)
  await (await openChecks(page)).getByText('After that').click()
  // Once it is met, the requirement changes its title and is folded away.
  const needed = page.getByRole('region', { name: 'Things left' }).locator('li').filter({ hasText: /Needs answers to the checklist|Practices met/ })
  await expect(needed).toContainText('“Does it keep working if any one component or zone fails?” (not met)')
  await needed.getByRole('link', { name: 'Go to the questions' }).click()
  const question = (asks: string): Locator => practices.getByRole('listitem').filter({ hasText: asks })
  const survives = question('Does it keep working')
  await answer(survives, 'Met')
  await expect(survives).toContainText('The answer says there is no single point of failure, but the model has one: ledger.')
  await expect(needed).toContainText('(contradicted by the model)')
  await answer(survives, 'Not applicable')
  for (const asks of ['Can its data be restored', 'Is it safe to receive', 'Are callers authenticated', 'Will you know about a failure']) await answer(question(asks), 'Met')
  await expect(needed).toContainText('No high-risk questions are open.')
  await expect(needed).toBeHidden()
  await expect(practices).toContainText('6 of 11 answered')
})

/** Answers a question and waits until the answer is shown. */
async function answer (question: Locator, choice: string): Promise<void> {
  await question.getByText('Answer', { exact: true }).click()
  await question.getByRole('radio', { name: choice, exact: true }).check()
  await question.getByLabel('Reason').fill('Looked at.')
  await question.getByRole('button', { name: 'Save' }).click()
  await expect(question).toContainText(`${choice} according to Ed`)
}
