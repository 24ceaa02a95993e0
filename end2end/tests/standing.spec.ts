// A design's life after its merge, with a real mouse and keys: it is corrected, built, amended, checked again, replaced and reinstated.
import type { Locator, Page } from '@playwright/test'
import { audit } from '../fixtures/browser/accessibility.ts'
import { filterBy, rows } from '../fixtures/pages/design-list.ts'
import { Hands } from '../fixtures/browser/hands.ts'
import { confirmMerge, mergeDialog } from '../fixtures/pages/merge.ts'
import { button } from '../fixtures/pages/points.ts'
import { bar, hydrated } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

const decision = (page: Page): Locator => page.getByRole('region', { name: 'Decision', exact: true })

/** Chooses a step in the design's menu, and returns its dialog. */
async function take(hands: Hands, step: string, title: string): Promise<Locator> {
  await hands.click(button(hands.page, 'More about this design'))
  await hands.click(button(hands.page.getByRole('group', { name: 'More about this design' }), step))
  return await opened(hands.page, title)
}

async function opened(page: Page, title: string): Promise<Locator> {
  const dialog = page.getByRole('dialog', { name: title })
  await expect(dialog).toBeVisible()
  await audit(page)
  return dialog
}

async function write(hands: Hands, field: Locator, words: string): Promise<void> {
  await hands.click(field)
  await hands.press('ControlOrMeta+a')
  await hands.type(words)
}

test('a design says where it stands, from its merge to its end', { tag: '@prove' }, async ({ team }) => {
  const [ada, fay] = [await team.signInAs('Ada', 'admin'), await team.signInAs('Fay', 'editor')]
  const [author, reviewer] = [team.restClient(ada.email), team.restClient(fay.email)]
  const { page } = ada
  const hands = new Hands(page)
  const visit = async (path: string, on = page): Promise<void> => {
    await on.goto(`/teams/${team.slug}${path}`)
    await hydrated(on)
  }
  for (const [title, summary] of [
    ['Reliable webhooks', 'We retyr a webhook for a week.'],
    ['Send webhooks from the API', 'We never retry a failed webhook.'],
  ] as const) {
    const { proposal } = await author.createDesign(title, `# ${title}\n\nA webhook is sent for a week.\n`)
    await author.send(proposal)
    const thread = await reviewer.comment(proposal, 'for a week', 'Measure the failures')
    await reviewer.review(proposal, 1, 'approve')
    const outcomes =
      title === 'Reliable webhooks'
        ? [{ thread, fate: 'follow_up', person: await reviewer.account(), due: '2099-01-31' }]
        : [{ thread, fate: 'dropped' }]
    await author.merge(proposal, 1, { summary, outcomes })
  }

  await test.step('a typing mistake is corrected, and a follow-up gets another person and date', async () => {
    await visit('/designs/1')
    const correction = await take(hands, 'Correct the summary…', 'Correct the summary')
    await write(hands, correction.getByRole('textbox'), 'We retry a webhook for a week.')
    await hands.click(button(correction, 'Correct'), { moves: true })
    await expect(decision(page)).toContainText(/We retry a webhook for a week\..*Corrected by Ada Admin/)
    await hands.click(decision(page).getByRole('button', { name: /^Change the follow-up/ }))
    const change = await opened(page, 'Change the follow-up')
    await change.getByLabel('Who follows up').selectOption({ label: 'Ada Admin' })
    await change.getByLabel('By', { exact: true }).fill('2099-03-01')
    await hands.click(button(change, 'Save'), { moves: true })
    await expect(decision(page)).toContainText('Ada Admin · by 1 March 2099')
  })

  await test.step('what was built differently goes back to the approver', async () => {
    const question = await take(hands, 'Mark as implemented…', 'Was it built as approved?')
    await hands.click(question.getByRole('radio', { name: 'No, it differs' }))
    await write(hands, question.getByRole('textbox'), 'We retry for one day, because keys rotate daily.')
    await expect(question).toContainText('send it to Fay.')
    await hands.click(button(question, 'Start the amendment'), { moves: true })
    await page.waitForURL(/\/proposals\/2\/write$/)
    await expect(page.getByRole('region', { name: 'Why' })).toContainText('because keys rotate daily')
    const amendment = await author.newest(1)
    await author.edit(amendment, 'for a week', 'for one day')
    await author.send(amendment)
    await fay.page.goto('/')
    await expect(fay.page.getByRole('main')).toContainText(/As built.*Ada Admin asked you to review/)
    await reviewer.review(amendment, 1, 'approve')
    await visit('/designs/1/proposals/2')
    await hands.click(button(bar(page), 'Merge'))
    await expect(mergeDialog(page).getByRole('radio', { name: /^Yes/ })).toBeChecked()
    await confirmMerge(page)
    await expect(bar(page)).toContainText('Implemented')
  })

  await test.step('a later amendment does not erase what was built', async () => {
    const amendment = await author.propose(1, 'Tell billing')
    await author.edit(amendment, 'one day', 'one day, and billing is told')
    await reviewer.review(amendment, await author.send(amendment), 'approve')
    await author.merge(amendment, 1, { current_summary: 'We retry for one day, and tell the billing contact.' })
    // A fresh Home has no update pending from the merge, and so must hear of the next step itself.
    await fay.page.reload()
    await hydrated(fay.page)
    await visit('/designs/1')
    await expect(decision(page)).toContainText(/Built as of .*\. One later amendment is not built yet\./)
    await hands.click(button(decision(page), 'It is built…'))
    const question = await opened(page, 'Was it built as approved?')
    await hands.click(question.getByRole('radio', { name: 'Yes' }))
    await hands.click(button(question, 'Mark as implemented'), { moves: true })
    await expect(bar(page)).toContainText('Implemented')
    await expect(fay.page.getByRole('main')).toContainText('Built as approved. We retry for one day')
  })

  await test.step('a re-check asks whether it still holds', async () => {
    const date = await take(hands, 'Set re-check date…', 'Set re-check date')
    await date.getByLabel('Re-check by').fill('2020-01-31')
    await hands.click(button(date, 'Save'), { moves: true })
    await expect(page.getByText('Re-check by 31 January 2020')).toBeVisible()
    await expect(decision(page)).toContainText('Does it still hold? The re-check was due on 31 January 2020')
    await visit('', fay.page)
    await filterBy(fay.page, 'Re-check overdue')
    await expect(fay.page).toHaveURL(/\?overdue=1$/)
    await expect(rows(fay.page)).toHaveText([/Reliable webhooks.*Re-check overdue/])
    await hands.click(button(decision(page), 'Still holds…'))
    await hands.click(button(await opened(page, 'This design still holds'), 'Still holds'), { moves: true })
    await expect(decision(page)).not.toContainText('Does it still hold?')
  })

  await test.step('one dialog ends a design, and its page, its proposal and a search lead with that', async () => {
    const open = await author.propose(2, 'Send twice')
    await author.edit(open, 'is sent', 'is sent twice')
    await author.send(open, fay.email)
    await visit('/designs/2')
    const end = await take(hands, 'End…', 'End this design')
    await write(hands, end.getByRole('searchbox'), 'reliable')
    await hands.click(end.getByRole('radio', { name: /^Reliable webhooks/ }))
    await write(hands, end.getByLabel('Why?'), 'Customers lost events in every outage.')
    await expect(end).toContainText('Fay approved it, and will be told. The proposal “Send twice” is paused.')
    await hands.click(button(end, 'End it'), { moves: true })
    await expect(decision(page)).toContainText(
      /Superseded.*by Ada Admin.*Reliable webhooks replaces this\. Customers lost.*Until then: We never retry/,
    )
    await expect(button(page, 'Propose a change')).toHaveCount(0)
    await audit(page)
    await hands.click(decision(page).getByRole('link', { name: 'Reliable webhooks' }), { moves: true })
    await expect(page.getByRole('link', { name: 'D-2 Send webhooks from the API' })).toBeVisible()

    await fay.page.goto('/')
    await expect(fay.page.getByRole('main')).toContainText(/Replaced by D-1 on .*\. Until then: We never retry/)
    await expect(fay.page.getByRole('main')).not.toContainText('Send twice')
    await visit('/designs/2/proposals/2', fay.page)
    await expect(fay.page.locator('.bar-status')).toHaveText('Paused')
    await visit('?q=never+retry+a+failed+webhook', fay.page)
    await expect(rows(fay.page)).toHaveText([/Reliable webhooks.*Implemented/, /Send webhooks from the API.*Replaced by D-1.*Superseded/])
    await fay.page.goto(`/teams/${team.slug}/designs/2/decisions/1`)
    await expect(fay.page.getByRole('main')).toContainText(/Superseded by\s*D-1 Reliable webhooks/)
    await fay.page.goto(`/teams/${team.slug}/designs/2/history`)
    await expect(fay.page.getByRole('main').getByRole('listitem').first()).toContainText('marked it as superseded by D-1: Customers lost')
  })

  await test.step('an admin reinstates it, and its review goes on', async () => {
    await fay.page.goto('/')
    await hydrated(fay.page)
    await visit('/designs/2')
    await hands.click(button(decision(page), 'Reinstate…'))
    const reinstate = await opened(page, 'Reinstate this design')
    await write(hands, reinstate.getByLabel('Why?'), 'Small customers still use it.')
    await hands.click(button(reinstate, 'Reinstate'), { moves: true })
    await expect(decision(page)).toContainText(/Decided.*We never retry/)
    await expect(fay.page.getByRole('main')).toContainText(/Send twice.*Ada Admin asked you to review/)
    await expect(fay.page).toHaveTitle(/^\(1\) Home/)
  })

  await test.step('an open page follows an amendment and an end, and keeps its text until the reader asks', async () => {
    await visit('/designs/1', fay.page)
    const text = fay.page.getByRole('article', { name: 'Accepted text' })
    const amendment = await author.propose(1, 'Draw it')
    await author.edit(amendment, 'billing is told.', 'billing is told.\n\n```architecture\nflow "Tell" sender -> billing\n```')
    await reviewer.review(amendment, await author.send(amendment), 'approve')
    await author.merge(amendment, 1, { current_summary: 'A sender tells billing.' })
    await visit('/designs/1')
    const end = await take(hands, 'End…', 'End this design')
    await hands.click(end.getByRole('radio', { name: 'We withdraw it' }))
    await write(hands, end.getByLabel('Why?'), 'Nobody reads webhooks.')
    await hands.click(button(end, 'End it'), { moves: true })

    await expect(decision(fay.page)).toContainText(/Withdrawn.*Nobody reads webhooks\..*A sender tells billing\..*paused, planned for/)
    await expect(bar(fay.page)).toContainText('Withdrawn')
    await expect(button(fay.page, 'Propose a change')).toHaveCount(0)
    await expect(text).not.toContainText('sender')
    await button(fay.page, 'Show the new text').click()
    await text.getByRole('link', { name: 'Rehearse a failure, and see the findings' }).click()
    await fay.page.waitForURL(/\/designs\/1\/architecture$/)
    await fay.page.getByRole('link', { name: 'Rehearse', exact: true }).first().click()
    await fay.page.waitForURL(/\/designs\/1\/architecture\?.*without=/)
    await fay.page.reload()
    await hydrated(fay.page)
    await expect(fay.page.getByRole('region', { name: 'Failure rehearsal' })).toContainText(/stops\s*Tell/)
    await expect(fay.page.getByRole('main')).toContainText(/Withdrawn on .*Nobody reads webhooks\./)
    await fay.page.getByRole('link', { name: 'Back to the text' }).click()
    await expect(text).toContainText('billing is told')
    await decision(fay.page).getByRole('link', { name: 'Measure the failures' }).click()
    await expect(fay.page.getByRole('main')).toContainText('Follow-up for Ada Admin, paused, planned for 1 March 2099')
  })
})
