// A decision remembers the argument, with a real mouse and keys: two reviewers disagree, one gives way, and a newcomer finds out why.
import type { Locator, Page } from '@playwright/test'
import { decision, mergeDialog } from '../fixtures/pages/merge.ts'
import { peopleField } from '../fixtures/pages/picker.ts'
import { button, card, confirmed } from '../fixtures/pages/points.ts'
import { bar, hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { Member } from '../fixtures/stories/member.ts'

const [AUDITORS, REPORTS] = ['Is 14 days enough for the auditors?', 'Do the report jobs move too?']
const TEXT = `# Move the job queue

## Design

Jobs live in a table in PostgreSQL, beside the data that they change.

## Rollout

Payouts pause for ten minutes while the workers switch.

## Open questions

- [x] Who is on call that night?
- [ ] ${AUDITORS}
- [ ] ${REPORTS}
`
const [QUESTION, FOR_TABLE, FOR_SQS] = ['A table in PostgreSQL, or SQS?', 'The table. One system, one commit.', 'SQS, and I say why below.']
const OBJECTION = 'This puts four million rows a day on the database that takes payments.'
const AT_LENGTH = `${OBJECTION} Each job is an insert, two updates and a delete, so vacuum never rests.

When the queue backs up, it slows the checkout that fills it. I would use SQS, which somebody else keeps awake for.`
const REASON = 'At three times our peak it used 9% of the primary. We look again in April.'
const DISAGREEMENT = 'We double every year, so 9% will not last.'
const WORDS_FIELD = 'Why do you disagree?'
const PAUSE = 'Payouts can pause for 90 seconds at most.'
const REMARK = 'Nearly there.'
const SUMMARY = 'Jobs move to a table, so that a job commits with its data.'
const ANSWER = 'Yes, Compliance asks for seven.'

test('two reviewers disagree, one gives way, and a newcomer finds the argument', async ({ team }) => {
  test.slow()
  const [author, first, second] = [
    await team.signInAs('Mira'),
    await team.signInAs('Fay', 'commenter'),
    await team.signInAs('Jonas', 'commenter'),
  ]
  const [mira, fay, jonas] = [new Member(author.page), new Member(first.page), new Member(second.page)]
  const design = `/teams/${team.slug}/designs/1`
  await team.restClient(author.email).createDesign('Move the job queue', TEXT)

  await test.step('Mira asks “A or B?”, and gets both answers in one place', async () => {
    await mira.open(design)
    await mira.takeStep('Send for review')
    await mira.use(peopleField(mira.dialog))
    await mira.page.keyboard.type(`${first.email}, ${second.email}\n`)
    await mira.fill(mira.dialog.locator('textarea'), QUESTION)
    await mira.send()

    await fay.open(design)
    await replyToNote(fay, FOR_TABLE)
    await fay.comment('ten minutes', PAUSE, { blocking: false })
    await fay.finish('Comment', REMARK)
    await jonas.open(design)
    await replyToNote(jonas, FOR_SQS)
    await jonas.comment('a table in PostgreSQL', AT_LENGTH)
    await jonas.finish('Request changes')
    await expect(card(mira.page, QUESTION).locator('li.comment')).toContainText([QUESTION, FOR_TABLE, FOR_SQS])
  })

  await test.step('she declines one comment and fixes the other, and her note needs no answer', async () => {
    await mira.takeStep('Answer 2')
    await mira.answer(OBJECTION, 'Won’t do', REASON)
    await mira.replace('ten minutes', '90 seconds')
    await expect(card(mira.page, PAUSE).locator('.point-diff')).toContainText('seconds')
    await mira.answer(PAUSE, 'Done')
    await mira.takeStep('Send revision 2')
    await mira.send()
  })

  await test.step('Fay is satisfied, and Jonas disagrees but lets it go ahead', async () => {
    await fay.open(design)
    await expect(card(fay.page, PAUSE).locator('.point-check button')).toHaveText(['Satisfied', 'Not yet'])
    await fay.answer(PAUSE, 'Satisfied')
    await fay.finishList('Approve')

    await jonas.open(design)
    const declined = await jonas.openCard(OBJECTION)
    await expect(declined.locator('.point-check button')).toHaveText(['Satisfied', 'Disagree, but go ahead', 'Not yet'])
    await jonas.use(button(declined, 'Disagree, but go ahead'))
    await jonas.type(DISAGREEMENT.slice(0, 20))
    await audit(jonas.page)

    // The review's form shows the same draft. Ctrl Enter sends it only from its own field, and does not approve meanwhile.
    const form = jonas.page.getByRole('region', { name: 'Your review', exact: true })
    await jonas.click(bar(jonas.page).getByRole('button', { name: 'Finish review' }), { moves: true })
    await jonas.click(form.getByRole('radio', { name: 'Approve' }))
    await jonas.page.keyboard.press('ControlOrMeta+Enter')
    await expect(form.getByLabel(WORDS_FIELD)).toHaveValue(DISAGREEMENT.slice(0, 20))
    await jonas.fill(form.getByLabel(WORDS_FIELD), DISAGREEMENT)
    await expect(declined.getByLabel(WORDS_FIELD)).toHaveValue(DISAGREEMENT)
    await jonas.press('ControlOrMeta+Enter', { moves: true })
    await confirmed(jonas.page)
    await expect(form).toContainText(`You disagree. ${DISAGREEMENT}`)
    await jonas.press('Escape', { moves: true })
    await expect(declined.locator('li.comment')).toContainText([OBJECTION, REASON, 'Disagree, but go ahead'])
    await jonas.finishList('Approve')
  })

  await test.step('the merge shows what stays open, and Mira has one of two tasks followed up', async () => {
    const dialog = mergeDialog(mira.page)
    await mira.takeStep('Merge')
    await expect(dialog).toContainText('Approved by Fay and Jonas.')
    await expect(dialog.getByRole('list', { name: 'Disagreements' })).toContainText(`Jonas disagrees. ${DISAGREEMENT}`)
    await mira.type(SUMMARY)
    const tasks = dialog.getByRole('region', { name: 'Tasks' }).getByRole('listitem')
    await expect(tasks).toContainText([AUDITORS, REPORTS])
    await expect(tasks).toHaveCount(2)
    await mira.use(button(tasks.first(), 'Follow up…'))
    await expect(dialog.getByRole('combobox', { name: 'Who' })).toBeFocused()
    await mira.page.keyboard.type('Fay')
    await typeDate(mira, dialog.getByLabel('By when'), '01202099')
    const recheck = dialog.getByLabel('Look at this decision again on')
    await typeDate(mira, recheck, '03012099')
    await typeDate(mira, recheck, '04')
    await expect(recheck, 'a corrected month keeps the day and the year').toHaveValue('2099-04-01')
    await audit(mira.page)
    await mira.merge()
    await expect(decision(mira.page)).toContainText('Mira looks again on 1 April 2099 · 1 follow-up')
  })

  await test.step('Fay goes from her home to the task, and answers it in place', async () => {
    await fay.open('/')
    await fay.page.getByRole('main').getByRole('listitem').filter({ hasText: AUDITORS }).getByRole('link').first().click()
    await fay.page.waitForURL(/\/designs\/1(#.*)?$/)
    await hydrated(fay.page)
    await expect(decision(fay.page).getByRole('list', { name: 'Follow-ups' })).toContainText('Fay · by 20 January 2099')
    await fay.use(button(decision(fay.page), `Answer “${AUDITORS}”`))
    await fay.type(ANSWER)
    await audit(fay.page)
    await fay.use(button(fay.dialog, 'Answer'))
    await expect(decision(mira.page).getByRole('checkbox', { name: AUDITORS })).toBeChecked()
    await expect(decision(fay.page).getByRole('checkbox', { name: AUDITORS })).toBeFocused()
  })

  const vera = new Member((await team.signInAs('Vera', 'viewer')).page)
  await test.step('a newcomer reads beside each passage how it ended', async () => {
    await vera.open(design)
    const tasks = vera.page.getByRole('article', { name: 'Accepted text' }).locator('li.task')
    await expect(tasks.filter({ hasText: AUDITORS })).toHaveAttribute('data-answer', `Answered by Fay: ${ANSWER}`)
    await expect(tasks.filter({ hasText: AUDITORS }).getByRole('checkbox')).not.toBeChecked()
    await expect(tasks.filter({ hasText: REPORTS })).not.toHaveAttribute('data-answer')
    await expect(button(vera.page, `Why? Changed for Fay: ${PAUSE}`)).toBeVisible()
    await vera.use(button(vera.page, `Why? Jonas disagreed. Mira kept this: ${REASON}`))
    await expect(vera.page.getByRole('region', { name: 'Why?' }).locator('.why-comment')).toContainText([OBJECTION, REASON, DISAGREEMENT])
    await audit(vera.page)
    await vera.press('Escape')
  })

  await test.step('the design leads her to the argument', async () => {
    await expect(decision(vera.page)).toContainText(new RegExp(`Summary by Mira.*${SUMMARY}.*Jonas disagreed\\.\\s+${DISAGREEMENT}`, 's'))
    await vera.use(decision(vera.page).getByRole('link', { name: 'Read the argument' }))
    const argument = card(vera.page, OBJECTION)
    await expect(argument).toHaveAttribute('data-active', 'true')
    await expect(argument.locator('li.comment')).toContainText([OBJECTION, REASON, DISAGREEMENT])
    await vera.screen.expectSeen(argument.getByText(OBJECTION))
    await vera.screen.expectPassage('a table in PostgreSQL')
  })

  await test.step('the history leads her to the record, which keeps both sides', async () => {
    await vera.page.goBack()
    await expect(decision(vera.page)).toBeVisible()
    await vera.click(vera.page.locator('.text-choice'))
    await vera.use(vera.page.getByRole('link', { name: 'History', exact: true }))
    const lines = vera.page.getByRole('main').getByRole('listitem')
    await expect(lines).toContainText([
      'Mira merged revision 2',
      'Jonas approved revision 2',
      'Fay reviewed revision 1',
      'Mira sent revision 1 for review',
      'Mira (via command line) imported it',
    ])
    await vera.click(lines.getByRole('link', { name: /^merged revision 2/ }), { moves: true })
    await expectRecord(vera.page)
  })
})

async function expectRecord(page: Page): Promise<void> {
  const section = (name: string): Locator => page.getByRole('region', { name })
  await expect(section('Dissent')).toContainText(DISAGREEMENT)
  await expect(section('Votes on revision 2').getByRole('listitem')).toHaveText([/Fay.*Approved\s*counted/s, /Jonas.*Approved\s*counted/s])
  await expect(section('Votes on revision 1').getByRole('listitem')).toContainText([REMARK, 'Jonas'])
  await expect(section('Votes on revision 1')).not.toContainText('counted')
  await expect(section('Risks')).toContainText('None.')
  await expect(section('Follow-ups').getByText(AUDITORS)).toHaveCount(1)
  await expect(section('Resolved comments')).toContainText(REASON)
  await expect(section('Accepted text')).toContainText('Payouts pause for 90 seconds')
}

async function replyToNote(reviewer: Member, words: string): Promise<void> {
  const note = card(reviewer.page, QUESTION)
  await reviewer.click(note.locator('summary', { hasText: 'Reply' }))
  await reviewer.type(words)
  await reviewer.click(button(note, 'Reply now'))
  await confirmed(reviewer.page)
}

/** The digits are the month, the day and the year, as the test browser's language orders them. */
async function typeDate(member: Member, field: Locator, digits: string): Promise<void> {
  await member.wheelToElement(field)
  await member.click(field, { at: { x: 16, y: 16 } })
  await member.page.keyboard.type(digits)
}
