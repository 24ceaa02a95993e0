// Writing without Markdown: a template with its prompts, and a design from it.
import { editor, hydrated, openSendDialog, typeForMenu } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { KeyboardUser, MouseUser } from '../fixtures/pages/user.ts'
import { writeFromTemplate } from '../fixtures/stories/writing.ts'

test('a design is written from the team’s template with a mouse, and sending names what is left of the template', async ({ team }) => {
  const { page } = await team.signInAs('Fay')
  await writeFromTemplate(team, new MouseUser(page), 'pointer')
  await expect(editor(page)).not.toContainText(/[|[\]#]|<!--/)
  const warnings = (await openSendDialog(page)).locator('.warning')
  await expect(warnings).toHaveText([/^Empty.*Rollout\s*Remove it$/, 'Owner still has text from the template'])
})

test('a design is written from the team’s template by keyboard alone', { tag: '@prove' }, async ({ team }) => {
  const { page } = await team.signInAs('Fay')
  await writeFromTemplate(team, new KeyboardUser(page), 'keyboard')
})

test('an admin writes and edits prompts without Markdown', async ({ team }) => {
  const { page } = await team.signInAs('Ada', 'admin')
  await page.goto(`/teams/${team.slug}/settings/reviews`)
  await hydrated(page)
  await page.getByRole('link', { name: 'Add a template' }).click()
  await editor(page).getByText('What changes').click()
  await page.keyboard.press('End')
  await page.keyboard.type(' Why now?\n')
  for (const [block, words] of [
    ['/Heading', 'Risks\n'],
    ['/Prompt', 'What can fail?'],
  ] as const) {
    await typeForMenu(page, block)
    await page.keyboard.press('Enter')
    await page.keyboard.type(words)
  }
  await expect(editor(page)).not.toContainText('<!--')
  await expect(page.locator('textarea')).toHaveValue(
    '# Title\n\n## Summary\n\n<!-- Prompt: What changes, and for whom? Why now? -->\n\n## Risks\n\n<!-- Prompt: What can fail? -->\n',
  )
  await audit(page)
})
