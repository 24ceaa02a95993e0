// Writing without Markdown: a template with its prompts, and a design from it.
import { editor, openSendDialog } from '../fixtures/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { KeyboardUser, MouseUser } from '../fixtures/user.ts'
import { writeFromTemplate } from '../fixtures/writing.ts'

test('a design is written from the team’s template with a mouse, and sending names what is left of the template', async ({ team }) => {
  const { page } = await team.signInAs('Fay')
  await writeFromTemplate(team, new MouseUser(page), 'pointer')
  await expect(editor(page)).not.toContainText(/[|[\]#]|<!--/)
  const warnings = (await openSendDialog(page)).locator('.warning')
  await expect(warnings).toHaveText(['Rollout is empty', 'Owner still has text from the template'])
})

test('a design is written from the team’s template by keyboard alone', async ({ team }) => {
  const { page } = await team.signInAs('Fay')
  await writeFromTemplate(team, new KeyboardUser(page), 'keyboard')
})
