// The main workflow: two people write a proposal, two others review it, it is merged, the pipeline gate passes, and everything survives a restart.
import { confirmMerge, mergeDialog, openRecord } from '../fixtures/merge.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { addGroup } from '../fixtures/groups.ts'
import { button, card, comment } from '../fixtures/points.ts'
import { bar, chooseMode, createDesign, editor, hydrated, openChecks, submitReview, replaceWords, saved, sendForReview, typeAtEnd } from '../fixtures/proposal.ts'

test('two people write a proposal, two others review it, it is merged and survives a restart', { tag: '@main' }, async ({ team, quorum, servers }) => {
  const [author, second, reviewer] = [await team.signInAs('Ann Author'), await team.signInAs('Sam Second'), await team.signInAs('Rita Reviewer', 'commenter')]
  const guard = await team.signInAs('Gus Guard', 'commenter')
  await addGroup(team, '@security', guard.email)

  // 1. The author creates a design from a template.
  await createDesign(author.page, team.slug, 'Ledger of payments')
  const link = author.page.url()
  await typeAtEnd(author.page, 'Every payment is written twice.\n')
  await saved(author.page)

  // 2. A second author joins; each sees what the other writes.
  await second.page.goto(link)
  await expect(editor(second.page)).toContainText('Every payment is written twice.')
  await typeAtEnd(second.page, '\nThe ledger has one replica.\n')
  await expect(editor(author.page)).toContainText('The ledger has one replica.')
  await saved(second.page)
  await expect(author.page.getByRole('list', { name: /here/i }).getByRole('button', { name: /Sam/ })).toBeVisible()

  // 4. Send for review: one person by name, and a group.
  await sendForReview(author.page, 'Rita', '@security')
  await expect(author.page.locator('.bar-status')).toHaveText('In review')
  await guard.page.goto('/')
  await expect(guard.page.getByRole('link', { name: /asked you to review revision 1/ })).toBeVisible()

  // 5. The reviewer finds it on Home, starts a blocking thread, makes a suggestion and requests changes.
  await reviewer.page.goto('/')
  await hydrated(reviewer.page)
  await expect(reviewer.page).toHaveTitle(/\(1\)/)
  await reviewer.page.getByRole('link', { name: /asked you to review revision 1/ }).click()
  await reviewer.page.waitForURL(/\/designs\/\d+\/read\?text=1$/)
  await expect(reviewer.page.locator('.prose')).toContainText('The ledger has one replica.')
  await comment(reviewer.page, 'one replica', 'What happens when it is lost?', { blocking: true })
  await chooseMode(reviewer.page, 'Suggest')
  await replaceWords(reviewer.page, 'twice', 'three times')
  await saved(reviewer.page)
  await submitReview(reviewer.page, 'Request changes', 'One replica is not enough.')
  await expect(await openChecks(reviewer.page)).toContainText('One replica is not enough.')

  // 6. The author sees all of it live beside the text, accepts, replies and sends revision 2.
  await expect(author.page.getByRole('region', { name: 'Comments' })).toContainText('One replica is not enough.')
  await author.page.getByRole('article', { name: 'Suggestion by Rita' }).getByRole('button', { name: 'Accept' }).click()
  await expect(editor(author.page)).toContainText('Every payment is written three times.')
  const asked = card(author.page, 'What happens when it is lost?')
  await expect(asked).toBeVisible()
  await asked.getByLabel('Your answer').fill('It has three now.')
  await asked.getByRole('button', { name: 'Discuss' }).click()
  await expect(asked).toContainText('It has three now.')
  await typeAtEnd(author.page, '\nIt is written to three replicas.\n')
  await saved(author.page)
  await sendForReview(author.page)

  // The reviewer sees only the changes since that review, resolves the thread and approves.
  await reviewer.page.goto(link.replace(/\/write$/, ''))
  await hydrated(reviewer.page)
  await expect(reviewer.page.locator('.diff ins')).toHaveText([/three times/, /three replicas/])
  const thread = card(reviewer.page, 'What happens when it is lost?')
  await button(thread, 'Satisfied').click()
  await expect(thread).toHaveAttribute('data-resolved', 'true')
  await submitReview(reviewer.page, 'Approve', 'Three replicas will do.')
  await expect(await openChecks(reviewer.page)).toContainText('Nothing left to do')

  await guard.page.goto(link.replace(/\/write$/, ''))
  await hydrated(guard.page)
  await submitReview(guard.page, 'Approve', 'Nothing secret in it.')

  // 7. The author merges, and the decision survives a restart.
  await button(bar(author.page), 'Merge').click()
  await expect(mergeDialog(author.page)).toContainText('Approved by')
  await confirmMerge(author.page)
  await openRecord(author.page)
  await expect(author.page.getByRole('main')).toContainText('It is written to three replicas.')
  await expect(author.page.getByRole('main')).toContainText('Three replicas will do.')
  await expect(author.page.getByRole('main')).toContainText('Nothing secret in it.')
  expect(quorum.command('gate', `${team.slug}/D-1`)).toContain('Go on')

  await servers.interrupt(quorum, 'SIGKILL')
  await quorum.start()
  await author.page.reload()
  await expect(author.page.getByRole('main')).toContainText('It is written to three replicas.')
  await second.page.goto(link.replace(/\/proposals\/.*/, ''))
  await expect(second.page.getByRole('main')).toContainText('The ledger has one replica.')
})
