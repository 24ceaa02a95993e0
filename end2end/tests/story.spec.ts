// The main workflow, with a real mouse and keys: a new team writes a design, reviews it in three rounds, amends it and finds what holds today.
import type { Locator } from '@playwright/test'
import { addGroup } from '../fixtures/pages/groups.ts'
import { decision, openRecord } from '../fixtures/pages/merge.ts'
import { copyInvitation, peopleField } from '../fixtures/pages/picker.ts'
import { button, card, confirmed } from '../fixtures/pages/points.ts'
import { bar, editor, hydrated, SEND } from '../fixtures/pages/proposal.ts'
import { expect, PASSWORD, type TestTeam, test } from '../fixtures/quorum.ts'
import { participant, share } from '../fixtures/pages/share.ts'
import { Member } from '../fixtures/stories/member.ts'

const TEXT = `# Trials

## Length

A trial lasts thirty days.

Support can extend it.

## Reminders

We send one reminder.

## Rollout

We start in spring.
`
const [LENGTH, REMINDER, OBJECTION] = ['Thirty is too long.', 'Who can ask for more?', 'Nothing says when we start.']
const [TWO, OWNERS] = ['Why two?', 'Only owners may ask.']

const byline = ({ page }: Member): Locator => page.locator('.notices .byline')

async function join(team: TestTeam, link: string, name: string): Promise<Member> {
  const member = new Member((await team.visit()).page)
  await member.open(link)
  await member.page.getByLabel('Your name').pressSequentially(name)
  await member.page.getByLabel('Password', { exact: true }).pressSequentially(`${PASSWORD}\n`)
  await member.page.waitForURL(/\/designs\/1/)
  await hydrated(member.page)
  return member
}

test('a new team decides in three rounds, amends twice, and finds what holds today', { tag: '@main' }, async ({
  team,
  quorum,
  servers,
}) => {
  test.slow()
  const [admin, guard] = [await team.signInAs('Ada Admin', 'admin'), await team.signInAs('Gus Guard', 'commenter')]
  const [ada, gus, design] = [new Member(admin.page), new Member(guard.page), `/teams/${team.slug}/designs/1`]
  await addGroup(team, '@security', guard.email)
  await team.restClient(admin.email).createDesign('Trials', TEXT)

  const sam = await test.step('Ada invites Sam, who is asked before his first key', async () => {
    await ada.open(design)
    await ada.click(button(bar(ada.page), 'Share'))
    await ada.fill(peopleField(share(ada.page)), `sam@${team.slug}.example.org`)
    await ada.press('Enter')
    await ada.click(button(share(ada.page), 'Invite and ask'))
    const sam = await join(team, await copyInvitation(participant(ada.page, 'sam@')), 'Sam Second')
    await ada.press('Escape')
    await expect(sam.page.getByRole('region', { name: 'Request' })).toContainText('Ada Admin asks you to take a look')
    await sam.click(bar(sam.page).getByRole('link', { name: 'Edit', exact: true }), { moves: true })
    await expect(editor(sam.page)).toContainText('We send one reminder.')
    await sam.clickAfter('one reminder')
    await sam.page.keyboard.type('c zz')
    await expect(sam.page.locator('.author-notice')).toHaveAttribute('data-urgent')
    await expect(sam.page.locator('#new-thread')).toHaveCount(0)
    await sam.click(button(sam.page, 'Become an author'))
    await sam.replace('one reminder', 'two reminders')
    await expect(editor(ada.page)).toContainText('We send two reminders')
    await expect(ada.page.getByRole('list', { name: /here/i }).getByRole('button', { name: /Sam/ })).toBeVisible()
    return sam
  })

  const rita = await test.step('she asks a group, and Rita, who has no account', async () => {
    await ada.takeStep('Send for review')
    await ada.fill(peopleField(ada.dialog), 'Sam')
    await expect(ada.dialog.getByRole('option', { name: 'Sam' })).toBeDisabled()
    await ada.fill(peopleField(ada.dialog), 'Gsu')
    await ada.press('Enter')
    await expect(peopleField(ada.dialog)).toHaveAccessibleDescription(/Gsu/)
    await expect(ada.dialog.getByRole('button', { name: SEND })).toBeDisabled()
    await ada.press('ControlOrMeta+a')
    await ada.page.keyboard.type(`@security, rita@${team.slug}.example.org\n`)
    await expect(ada.dialog.getByRole('list', { name: 'Chosen reviewers' }).locator('> li')).toContainText(['@security', 'rita@'])
    await ada.send()
    const link = await copyInvitation(ada.dialog)
    await ada.use(button(ada.dialog, 'Done'))
    return await join(team, link, 'Rita Reviewer')
  })

  await test.step('both reviewers request changes', async () => {
    await rita.comment('thirty days', LENGTH)
    await rita.comment('two reminders', TWO)
    await rita.finish('Request changes')
    await gus.open('/')
    await expect(gus.page).toHaveTitle(/\(1\)/)
    await gus.page.getByRole('link', { name: /asked you to review revision 1/ }).click()
    await gus.comment('Support can extend it', REMINDER)
    await gus.finish('Request changes', OBJECTION)
  })

  await test.step('a question waits for its reply, which is posted at once', async () => {
    await expect(byline(ada)).toHaveText('By Ada and Sam · Rita and Gus requested changes')
    await ada.takeStep('Answer 4')
    await ada.answer(TWO, 'Discuss', 'Would one do?')
    await expect(card(ada.page, TWO).locator('.point-line')).toContainText('Waiting for Rita Reviewer')
    await expect(card(rita.page, TWO)).toContainText('Would one do?')
    await rita.fill((await rita.openCard(TWO)).getByLabel('Your reply'), 'I think so.')
    await rita.use(button(card(rita.page, TWO), 'Reply'))
    await expect(card(ada.page, TWO)).toContainText('I think so.')
    await ada.answer(TWO, 'Won’t do', 'People miss one.')
  })

  await test.step('each answer carries its own changes, and Ada sends them all', async () => {
    await expect(card(sam.page, OBJECTION)).toBeVisible()
    await sam.replace('thirty', 'twenty')
    await expect(card(sam.page, LENGTH).locator('.point-diff ins')).toHaveText('twenty')
    await sam.answer(LENGTH, 'Done')
    await expect(card(ada.page, LENGTH)).toContainText('Sam')
    await expect(card(rita.page, LENGTH)).not.toContainText('Sam')
    await sam.replace('spring', 'April')
    await expect(bar(ada.page).locator('.acts > *')).toHaveText(['Send revision 2', 'Answer 2'])
    // The open card offers Sam's edit only after a pause, which moves the cards below.
    await expect(card(ada.page, OBJECTION).locator('.change-picker')).toContainText('April')

    // The fix comes after Done.
    await ada.answer(REMINDER, 'Done')
    const reminder = await ada.openCard(REMINDER)
    await ada.clickAfter('two reminders.')
    await ada.type(` ${OWNERS}`)
    await expect(reminder.getByRole('checkbox', { checked: true })).toHaveAccessibleName(OWNERS)
    const objection = await ada.openCard(OBJECTION)
    const april = objection.getByRole('checkbox', { name: /April/ })
    await expect(objection).toContainText('Which changes answer this?')
    await expect(april).not.toBeChecked()
    await ada.use(april)
    await confirmed(ada.page)
    await ada.page.reload()
    await hydrated(ada.page)
    await expect(objection).toHaveAttribute('data-active', 'true')
    await expect(april).toBeChecked()
    await ada.use(april)
    await ada.use(button(objection, 'Done'))
    await confirmed(ada.page)
    await ada.takeStep('Send revision 2')
    const empty = ada.dialog.getByRole('list', { name: 'Done without a change' })
    await expect(empty.getByRole('listitem')).toHaveText([/Your Done on “Nothing says.*” shows no change\./])
    await expect(empty.locator('ins')).toHaveText(['April'])
    await ada.use(empty.getByRole('checkbox'))
    await expect(ada.dialog.getByRole('list', { name: 'Answers' }).getByRole('listitem')).toHaveCount(4)
    await expect(ada.dialog.getByRole('list', { name: 'Answers' }).locator('ins')).toHaveCount(2)
    await ada.send()
  })

  await test.step('the reviewers see exactly what was chosen, and Rita is not yet satisfied', async () => {
    await gus.open(design)
    await expect(card(gus.page, REMINDER).locator('ins')).toHaveText([OWNERS])
    await expect(card(gus.page, OBJECTION).locator('del, ins')).toHaveText(['spring', 'April'])
    for (const point of [OBJECTION, REMINDER]) await gus.answer(point, 'Satisfied')
    await gus.finishList('Approve')
    await rita.open(design)
    await expect(card(rita.page, LENGTH)).toContainText(/Sam.*Done|Done.*Sam/s)
    await expect(card(rita.page, LENGTH).locator('del, ins')).toHaveText(['thirty', 'twenty'])
    await expect(card(rita.page, TWO).locator('del, ins')).toHaveCount(0)
    await rita.answer(TWO, 'Satisfied')
    await rita.answer(LENGTH, 'Not yet')
    await rita.type('Two weeks are enough.')
    await rita.press('ControlOrMeta+Enter', { moves: true })
    await rita.finishList('Request changes')
  })

  await test.step('the third round compares with the second', async () => {
    await expect(card(ada.page, LENGTH)).toContainText('Two weeks are enough.')
    await ada.replace('twenty', 'fourteen')
    await expect(card(ada.page, LENGTH).locator('.point-diff ins')).toHaveText('fourteen')
    await ada.answer(LENGTH, 'Done')
    await sam.takeStep('Send revision 3')
    await expect(sam.dialog.getByRole('list', { name: 'Answers' })).toContainText('Ada Admin')
    await sam.send()
    await rita.open(design)
    await expect(card(rita.page, LENGTH).locator('.point-diff :is(del, ins)')).toHaveText(['twenty', 'fourteen'])
    await rita.answer(LENGTH, 'Satisfied')
    await rita.finishList('Approve')
    await expect(byline(ada)).toHaveText(/Approved by .*Rita.* · Waiting for Gus$/)
    await expect(bar(ada.page).locator('.bar-status')).toContainText('In review')
    await ada.mergeEarly()
    await expect(ada.dialog).toContainText('Approved by Rita Reviewer. Gus Guard’s approval does not count: the text has changed since.')
    await expect(button(ada.dialog, 'Merge without Gus Guard')).toBeVisible()
    await gus.open(design)
    await gus.finishList('Approve')
    await expect(bar(ada.page).locator('.bar-status')).toContainText('Ready')
  })

  await test.step('Ada merges while Sam writes, and his page follows his words', async () => {
    await ada.fill(ada.dialog.getByLabel('What was decided, and why?'), 'A trial lasts fourteen days.')
    await sam.replace('April', 'May')
    await expect(ada.dialog).toContainText('without')
    let typed = 0
    const typeUntilMoved = async (): Promise<void> => {
      await sam.page.keyboard.type(` or ${++typed}`, { delay: 60 })
      expect(sam.page.url()).toMatch(/\/proposals\/2\/write$/)
    }
    await Promise.all([ada.merge('Merge revision 3 without it'), expect(typeUntilMoved).toPass({ intervals: [0], timeout: 60_000 })])
    await expect(editor(sam.page)).toContainText(
      `We start in May${Array.from({ length: typed }, (_, index) => ` or ${index + 1}`).join('')}`,
    )
    expect(quorum.command('gate', `${team.slug}/D-1`)).toContain('Go on')
  })

  await test.step('Sam amends the number, asks who had fought for it, and rewrites the summary', async () => {
    await sam.wheelToWords('fourteen')
    await sam.replace('fourteen', 'ten')
    await sam.takeStep('Send for review')
    await sam.use(button(sam.dialog, 'Ask Rita Reviewer'))
    await sam.send()
    await rita.open(`${design}/proposals/2`)
    await rita.finish('Approve')
    await sam.takeStep('Merge')
    await sam.fill(sam.dialog.getByLabel('What changed, and why?'), 'Nobody used the last days.')
    await sam.use(button(sam.dialog, 'Rewrite'))
    await expect(sam.dialog.getByLabel('What holds today')).toHaveValue('A trial lasts fourteen days.')
    await sam.fill(sam.dialog.getByLabel('What holds today'), 'A trial lasts ten days.')
    await sam.page.reload()
    await hydrated(sam.page)
    await sam.takeStep('Merge')
    await expect(sam.dialog.getByLabel('What holds today')).toHaveValue('A trial lasts ten days.')
    await sam.merge()
  })

  await test.step('after Ada’s amendment, which does not wait for Rita, the summary still holds', async () => {
    const api = team.restClient(admin.email)
    const proposal = await api.propose(1, 'Remind three times', 'People miss two.')
    await api.edit(proposal, 'two reminders', 'three reminders')
    await team
      .restClient(guard.email)
      .review(proposal, await api.send(proposal, `rita@${team.slug}.example.org`), 'approve', 'Nothing secret in it.')
    await ada.open(`${design}/proposals/3`)
    await ada.mergeEarly()
    await expect(ada.dialog.getByLabel('What changed, and why?')).toBeFocused()
    await expect(ada.dialog.getByLabel('What changed, and why?')).toHaveValue('People miss two.')
    await ada.use(button(ada.dialog, 'Merge without Rita Reviewer'))
    await expect(ada.dialog).toContainText('Choose Still holds or Rewrite.')
    await ada.use(button(ada.dialog, 'Still holds'))
    await ada.merge('Merge without Rita Reviewer')
    await expect(decision(ada.page)).toContainText(/Sam Second.*A trial lasts ten days\..*People miss two\./s)
    await openRecord(ada.page)
  })

  await test.step('after a crash, the record is there and a newcomer reads today’s number first', async () => {
    await servers.interrupt(quorum, 'SIGKILL')
    await quorum.start()
    await ada.page.reload()
    for (const words of ['Nothing secret in it.', 'three reminders', 'Merged without Rita Reviewer’s review.'])
      await expect(ada.page.getByRole('main')).toContainText(words)
    const vera = new Member((await team.signInAs('Vera', 'viewer')).page)
    await vera.open(design)
    await vera.use(vera.page.getByRole('button', { name: `Why? Changed for Gus Guard: ${REMINDER}` }).last())
    await expect(vera.page.getByRole('region', { name: 'Why?' })).toContainText(new RegExp(`Changed for a comment.*${REMINDER}`, 's'))
    await vera.open(`/teams/${team.slug}`)
    await expect(vera.page.getByRole('main')).toContainText('A trial lasts ten days.')
    await vera.page.keyboard.press('ControlOrMeta+k')
    await vera.page.keyboard.type('how many days does a trial last')
    await expect(vera.page.getByRole('option', { selected: true })).toHaveText(/^Trials(?!.*fourteen).*ten days/)
  })
})
