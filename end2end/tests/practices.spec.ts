// Templates and checklists: admins write them, designs start from them, and good answers allow the merge.
import type { Locator, Page } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { audit } from '../fixtures/browser/accessibility.ts'
import { editor, exportedText, hydrated, openChecks, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { createTemplate } from '../fixtures/pages/templates.ts'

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
  const practices = page.getByRole('region', { name: 'Checklist' })
  await practices.getByText('Add a checklist').click()
  await practices.getByRole('combobox', { name: 'Checklist' }).selectOption('New service')
  await practices.getByRole('button', { name: 'Save' }).click()
  await expect(practices).toContainText('New service.')

  await page.goto(`/teams/${team.slug}/designs/1/proposals/1`)
  await hydrated(page)
  await (await openChecks(page)).getByText('After that').click()
  // Once it is met, the requirement changes its title and is folded away.
  const needed = page.getByRole('region', { name: 'Things left' }).locator('li').filter({ hasText: /Needs answers to the checklist|Checklist answered/ })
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

test('an admin writes a template with a checklist, and a design starts from it', { tag: '@prove' }, async ({ team }) => {
  const { page } = await team.signInAs('Ada', 'admin')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  const [newDesign, dialog] = [page.getByRole('link', { name: 'New design' }), page.getByRole('dialog', { name: `New design in Team ${team.slug}` })]
  await newDesign.click()
  await expect(dialog.getByRole('radio', { name: 'Design document' })).toBeChecked()
  await expect(dialog).not.toContainText('Built in')
  await page.keyboard.press('Escape')
  await expect(newDesign).toBeFocused()

  await page.goto(`/teams/${team.slug}/settings/reviews#templates`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Add a checklist' }).click()
  await page.getByRole('textbox', { name: 'Name' }).fill('Money')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Edit the checklist Money' }).click()
  await page.getByText('Write a question').click()
  await page.getByRole('textbox', { name: /^Question/ }).fill('Does it add up?')
  await page.getByRole('textbox', { name: 'Why it matters' }).fill('Auditors ask.')
  await page.getByRole('checkbox', { name: /^High risk/ }).check()
  await page.getByRole('button', { name: 'Add question' }).click()
  await expect(page.getByRole('checkbox', { name: /Does it add up/ })).toBeChecked()
  await audit(page)
  await page.keyboard.press('Escape')

  await page.getByRole('link', { name: 'Add a template' }).click()
  await page.getByRole('textbox', { name: 'Name' }).fill('Money flows')
  await page.getByRole('combobox', { name: 'Checklist' }).selectOption('Money')
  await typeAtEnd(page, '\n## Accounts\n')
  await page.reload()
  await expect(editor(page)).toContainText('Accounts')
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Money flows')
  await audit(page)
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByRole('region', { name: 'Templates' })).toContainText(/Money flows\s*2 sections · the checklist “Money” of 1/)

  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Home' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Home')
  await newDesign.click()
  await expect(dialog.getByRole('radio', { name: 'Money flows Checklist of 1' })).toBeChecked()
  await expect(dialog.getByRole('group', { name: 'Its sections' })).toHaveText(/Summary\s*What changes, and for whom\?\s*Accounts/)
  await expect(dialog.getByRole('switch', { name: /^Restricted/ })).not.toBeChecked()
  await audit(page)
  await page.keyboard.type('A new bank')
  await page.keyboard.press('Enter')
  await expect(editor(page)).toContainText('Accounts')
  expect(await exportedText(page)).toMatch(/^# A new bank\n\n## Summary\n/)
  await page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await expect(page.getByRole('region', { name: 'Checklist' })).toContainText('Money.')
})

test('two admins who edit one template overwrite nothing unseen', { tag: '@prove' }, async ({ team }) => {
  team.allowErrors(/status of 40[49]/)
  const [ada, di] = [await team.signInAs('Ada', 'admin'), await team.signInAs('Di', 'admin')]
  const address = `/teams/${team.slug}/settings/templates/${await createTemplate(team, ada, 'Incident', '# Title\n\n')}`
  const write = async (page: Page, words: string): Promise<void> => {
    await page.goto(address)
    await typeAtEnd(page, words)
  }
  const click = async (page: Page, name: string): Promise<void> => await page.getByRole('button', { name, exact: true }).click()
  await write(ada.page, 'By Ada.')
  await write(di.page, 'By Di.')
  await click(di.page, 'Save')
  await di.page.waitForURL(/templates$/)
  await click(ada.page, 'Save')
  await expect(ada.page.getByRole('textbox', { name: 'Their text' })).toHaveValue(/By Di\./)
  await click(ada.page, 'Replace theirs')
  await ada.page.getByRole('link', { name: 'Edit Incident', exact: true }).click()
  await expect(editor(ada.page)).toContainText('By Ada.')

  await write(di.page, ' And more.')
  await click(ada.page, 'Delete template…')
  await click(ada.page, 'Delete')
  await ada.page.waitForURL(/templates$/)
  await click(di.page, 'Save')
  await click(di.page, 'Save as new')
  await di.page.getByRole('link', { name: 'Edit Incident', exact: true }).click()
  await expect(editor(di.page)).toContainText('By Ada. And more.')

  await test.step('unsaved changes outlive the deletion of their template and a reload', async () => {
    await typeAtEnd(di.page, ' Unsaved.')
    await ada.page.goto(di.page.url())
    await hydrated(ada.page)
    await click(ada.page, 'Delete template…')
    await click(ada.page, 'Delete')
    await ada.page.waitForURL(/templates$/)
    // Each page load asks which drafts are about something lost, and removes those.
    await Promise.all([di.page.waitForResponse(/readers\/stored/).then((answer) => answer.finished()), di.page.reload()])
    await expect(editor(di.page)).toBeVisible()
    await di.page.reload()
    await expect(di.page.getByText('Somebody deleted this template. Your text is still here')).toBeVisible()
    await expect(editor(di.page)).toContainText('And more. Unsaved.')
    await click(di.page, 'Save')
    await di.page.getByRole('link', { name: 'Edit Incident', exact: true }).click()
    await expect(editor(di.page)).toContainText('And more. Unsaved.')
  })
})

/** Answers a question and waits until the answer is shown. */
async function answer (question: Locator, choice: string): Promise<void> {
  await question.getByText('Answer', { exact: true }).click()
  await question.getByRole('radio', { name: choice, exact: true }).check()
  await question.getByLabel('Reason').fill('Looked at.')
  await question.getByRole('button', { name: 'Save' }).click()
  await expect(question).toContainText(`${choice} according to Ed`)
}
