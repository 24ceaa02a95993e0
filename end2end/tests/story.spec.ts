// The main workflow: two people write a proposal, two others review it, it is merged, the pipeline gate passes, and everything survives a restart.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { createGroup } from '../fixtures/groups.ts'
import { createDesign, editor, hydrated, submitReview, openTab, replaceWords, saved, selectPassage, sendForReview, typeAtEnd } from '../fixtures/proposal.ts'

test('two people write a proposal, two others review it, it is merged and survives a restart', async ({ team, quorum, servers }) => {
  test.setTimeout(180_000)
  const [author, second, reviewer] = [await team.signInAs('Ann Author'), await team.signInAs('Sam Second'), await team.signInAs('Rita Reviewer', 'commenter')]
  const guard = await team.signInAs('Gus Guard', 'commenter')
  await createGroup((await team.signInAs('Ada Admin', 'admin')).page, team.slug, '@security', [guard])

  // 1. The author creates a design from a template.
  await createDesign(author.page, team.slug, 'Ledger of payments')
  const link = author.page.url()
  await typeAtEnd(author.page, '# Ledger\n\nEvery payment is written twice.\n')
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
  await expect(author.page.getByText('In review').first()).toBeVisible()
  await guard.page.goto('/')
  await expect(guard.page.getByRole('link', { name: /asked you to review revision 1/ })).toBeVisible()

  // 5. The reviewer finds it in the inbox, starts a blocking thread, makes a suggestion and requests changes.
  await reviewer.page.goto('/')
  await hydrated(reviewer.page)
  await expect(reviewer.page).toHaveTitle(/\(1\)/)
  await reviewer.page.getByRole('link', { name: /asked you to review revision 1/ }).click()
  await reviewer.page.waitForURL(/\/proposals\/1\//)
  await openTab(reviewer.page, 'Read')
  await expect(reviewer.page.locator('.prose')).toContainText('The ledger has one replica.')
  await selectPassage(reviewer.page, 'one replica')
  await reviewer.page.getByRole('button', { name: 'Comment', exact: true }).click()
  const composer = reviewer.page.getByRole('form', { name: 'New thread' })
  await composer.getByText('Blocking').click()
  await composer.getByLabel('Your comment').fill('What happens when it is lost?')
  await composer.getByRole('button', { name: 'Comment now' }).click()
  await expect(reviewer.page.locator('article.thread, .thread').filter({ hasText: 'What happens when it is lost?' })).toBeVisible()
  await openTab(reviewer.page, 'Write')
  await replaceWords(reviewer.page, 'twice', 'three times')
  await saved(reviewer.page)
  await openTab(reviewer.page, 'Review')
  await submitReview(reviewer.page, 'Request changes', 'One replica is not enough.')
  await expect(reviewer.page.getByText('One replica is not enough.').first()).toBeVisible()

  // 6. The author sees both live beside the text, accepts, replies and sends revision 2.
  await author.page.getByRole('article', { name: 'Suggestion by Rita' }).getByRole('button', { name: 'Accept' }).click()
  await expect(editor(author.page)).toContainText('Every payment is written three times.')
  const asked = author.page.locator('.thread').filter({ hasText: 'What happens when it is lost?' })
  await expect(asked).toBeVisible()
  await asked.getByLabel('Your answer').fill('It has three now.')
  await asked.getByRole('button', { name: 'Discuss' }).click()
  await expect(asked).toContainText('It has three now.')
  await typeAtEnd(author.page, '\nIt is written to three replicas.\n')
  await saved(author.page)
  await sendForReview(author.page)

  // The reviewer sees only the changes since that review, resolves the thread and approves.
  await reviewer.page.goto(link.replace(/write$/, 'review'))
  await hydrated(reviewer.page)
  await expect(reviewer.page.locator('.diff ins')).toHaveText([/three times/, /three replicas/])
  const thread = reviewer.page.locator('.thread').filter({ hasText: 'What happens when it is lost?' })
  await thread.getByRole('button', { name: 'Satisfied' }).click()
  await expect(thread).toHaveCount(0)
  await submitReview(reviewer.page, 'Approve', 'Three replicas will do.')
  await expect(reviewer.page.getByRole('region', { name: 'Gate' })).toContainText('All requirements met')

  await guard.page.goto(link.replace(/write$/, 'review'))
  await hydrated(guard.page)
  await submitReview(guard.page, 'Approve', 'Nothing secret in it.')

  // 7. The author merges, and the decision survives a restart.
  await author.page.getByRole('button', { name: 'Merge', exact: true }).first().click()
  const dialog = author.page.getByRole('dialog', { name: 'Merge' })
  await expect(dialog).toContainText('All requirements met')
  await dialog.getByRole('button', { name: 'Merge', exact: true }).click()
  await author.page.waitForURL(/\/decisions\/1$/)
  await expect(author.page.getByRole('main')).toContainText('It is written to three replicas.')
  await expect(author.page.getByRole('main')).toContainText('Three replicas will do.')
  await expect(author.page.getByRole('main')).toContainText('Nothing secret in it.')
  await audit(author.page)
  expect(quorum.command('gate', `${team.slug}/D-1`)).toContain('Go on')

  await servers.interrupt(quorum, 'SIGKILL')
  await quorum.start()
  await author.page.reload()
  await expect(author.page.getByRole('main')).toContainText('It is written to three replicas.')
  await second.page.goto(link.replace(/\/proposals\/.*/, ''))
  await expect(second.page.getByRole('main')).toContainText('The ledger has one replica.')
})
