// The page leads each person to their next step, and leaves nothing that they wrote or have to read behind.
import type { Locator, Page } from '@playwright/test'
import { Hands } from '../fixtures/browser/hands.ts'
import { ScreenReader } from '../fixtures/browser/screen-reader.ts'
import { button, card, comment } from '../fixtures/pages/points.ts'
import { bar, hydrated, openChecks, openVerdict, saved, sendForReview } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { LEDGER, open } from '../fixtures/setups/review.ts'

const filled = (page: Page): Locator => bar(page).locator('.acts .primary')

test('after "Keep mine" the author sends, and the reviewer sees what that overturns', async ({ team }) => {
  const [ann, bo, rita] = [await team.signInAs('Ann'), team.addMember('Bo'), await team.signInAs('Rita', 'commenter')]
  const [anns, bos, ritas] = [team.restClient(ann.email), team.restClient(bo), team.restClient(rita.email)]
  const { proposal } = await anns.createDesign('Ledger', LEDGER)
  await ritas.review(proposal, await anns.send(proposal), 'approve')
  await anns.merge(proposal, 1)
  const [mine, theirs] = [await anns.propose(1, 'Once'), await bos.propose(1, 'Often')]
  await anns.edit(mine, 'twice', 'once')
  await bos.edit(theirs, 'twice', 'often')
  await open(ann.page, team, 'write', mine.number)
  await saved(ann.page)
  await ritas.review(mine, await anns.send(mine, rita.email), 'approve')
  await expect(filled(ann.page)).toHaveText('Merge')
  await ritas.review(theirs, await bos.send(theirs), 'approve')
  await bos.merge(theirs, 1)

  await expect(filled(ann.page)).toHaveText('Resolve the conflict')
  await filled(ann.page).click()
  const conflict = ann.page.getByRole('article', { name: 'Conflict with amendment v2' })
  await expect(conflict).toHaveAttribute('data-active', 'true')
  await button(conflict, 'Keep mine').click()
  await expect(filled(ann.page)).toHaveText('Send revision 2')
  const checks = await openChecks(ann.page)
  await expect(checks).toContainText('Next: send revision 2')
  await expect(ann.page.locator('.things-left > button')).toHaveText('2 things left')
  await expect(checks.locator('[data-state=unmet]')).toHaveCount(2)
  await ann.page.goto('/')
  await ann.page.getByRole('region', { name: 'Needs you' }).getByRole('link', { name: 'Next: send revision 2' }).click()
  await hydrated(ann.page)

  await open(rita.page, team, '', mine.number)
  await expect(bar(rita.page).getByRole('switch')).toHaveText('Changes from v1 (outdated)')
  await expect(await openVerdict(rita.page)).toContainText('The accepted text has changed since this revision was sent.')
  await sendForReview(ann.page)
  await open(rita.page, team, '', mine.number)
  await expect(bar(rita.page).getByRole('switch')).toHaveText('Changes from the accepted text')
  await expect(rita.page.locator('.diff :is(del, ins)')).toHaveText(['often', 'once'])
})

test('an editor who opens a ready design can merge or review it at once', async ({ team }) => {
  const [ann, bo, rita] = [team.restClient(team.addMember('Ann')), await team.signInAs('Bo'), team.addMember('Rita', 'commenter')]
  const { proposal } = await ann.createDesign('Ledger', LEDGER)
  await team.restClient(rita).review(proposal, await ann.send(proposal, rita), 'approve')
  await open(bo.page, team, '')
  const buttons = bar(bo.page).locator('.acts > *')
  await expect(buttons).toHaveText(['Finish review', 'Merge'])
  await expect(filled(bo.page)).toHaveText('Merge')
  // Once he is asked, his review comes first.
  await ann.send(proposal, bo.email)
  await expect(buttons).toHaveText(['Merge', 'Finish review'])
  await buttons.first().click()
  await expect(bo.page.getByRole('dialog', { name: 'Merge revision 1' })).toBeVisible()
})

test('`e` goes on from the last point into the other changes, and Finish names those that are left', { tag: '@main' }, async ({ team }) => {
  const filler = 'It is booked once and checked twice. '.repeat(70)
  const parts = ['Keys', 'Storage', 'Retries', 'Rollout'].map(
    (name) => `## ${name}\n\nThe ${name.toLowerCase()} plan is old.\n\n${filler}\n`,
  )
  const [ann, { page: rita, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const ritas = team.restClient(email)
  const { proposal } = await ann.createDesign('Ledger', parts.join('\n'))
  await ann.send(proposal, email)
  const point = await ritas.comment(proposal, 'The keys plan is old.', 'Still?')
  await ritas.review(proposal, 1, 'request_changes', 'See the point.')
  for (const name of ['keys', 'storage', 'retries']) await ann.edit(proposal, `${name} plan is old`, `${name} plan is fresh`)
  await ann.edit(proposal, 'rollout plan is old.', `rollout plan is old.\n\n${'One region goes first, then the next. '.repeat(60).trim()}`)
  await ann.reply(point, 'No more.', 'done')
  await ann.send(proposal)

  await rita.setViewportSize({ width: 1280, height: 560 })
  await open(rita, team, '')
  await expect(card(rita, 'Still?')).toHaveAttribute('data-active', 'true')
  await expect(rita.getByRole('switch', { name: 'Changes since your review' })).toBeChecked()
  const form = await openVerdict(rita)
  await expect(form).toContainText('You have not checked 3 changes, in “Storage”, “Retries” and “Rollout”')
  await rita.keyboard.press('Escape')
  await expect(form).toBeHidden()
  await rita.keyboard.press('e')
  await expect(rita.locator('#next-change')).toBeFocused()
  await new Hands(rita).wheelToWords('The storage plan is', 200)
  await expect(rita.locator('.rail-filter'), 'scrolling shows a change, and checks none').toContainText('3 to check')
  for (const [key, change, left] of [
    ['e', 2, '2 to check'],
    ['n', 3, '1 to check'],
  ] as const) {
    await rita.keyboard.press(key)
    await expect(rita.locator(`#change-${change}`)).toBeInViewport()
    await expect(rita.locator('.rail-filter')).toContainText(left)
  }
  await expect(await openVerdict(rita)).toContainText('You have not checked 1 change, in “Rollout”')
  await button(form, 'Show').click()
  await expect(rita.locator('#change-4')).toBeInViewport()
  await expect(rita.locator('.rail-filter'), 'this change is taller than the window').toContainText('1 to check')
  for (const key of 'eeee') await rita.keyboard.press(key)
  await expect(rita.getByRole('region', { name: 'Your verdict' }).getByRole('radio', { checked: false })).toHaveCount(3)
  await expect(await openVerdict(rita)).not.toContainText('You have not checked')
  await expect(filled(rita), 'the key submits nothing').toHaveText('Finish review')
})

test('on a phone the last change waits for a tap, is spoken, and stays in sight above a form without a verdict', async ({ team }) => {
  const [ann, { page, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await ann.createDesign('Limits', '## Calls\n\nWe allow 500 calls.\n\n## Keys\n\nA key lasts one day.\n')
  await ann.send(proposal, email)
  const point = await team.restClient(email).comment(proposal, 'A key lasts one day.', 'Longer?')
  await team.restClient(email).review(proposal, 1, 'request_changes', 'See the point.')
  await ann.edit(proposal, '500', '5000')
  await ann.edit(proposal, 'one day', 'one week')
  await ann.reply(point, 'A week.', 'done')
  await ann.send(proposal)

  const [reader, hands] = [await ScreenReader.on(page), new Hands(page)]
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, team, '')
  await expect(card(page, 'Longer?').locator('ins')).toHaveText('week')
  await hands.click(button(card(page, 'Longer?'), 'Satisfied'), { moves: true })
  await reader.isAt(/^button: Other changes in Calls Show \(Removed “500”\. Added “5000”\.\)$/)
  await hands.screen.atRest()
  const form = page.getByRole('region', { name: 'Your verdict' })
  await expect(page.locator('.rail-filter')).toContainText('1 to check')
  await expect(form).toBeHidden()

  await hands.click(page.locator('#next-change'), { moves: true })
  await reader.hears(/^Removed “500”\. Added “5000”\.$/)
  await expect(form.getByRole('radio', { checked: false })).toHaveCount(3)
  await hands.screen.atRest()
  await hands.screen.expectSeen(page.locator('.desk-text ins', { hasText: '5000' }))
})

test('a review that a merge overtakes can be asked about the accepted text', async ({ team }) => {
  const [ann, bo, rita] = [await team.signInAs('Ann'), team.addMember('Bo'), await team.signInAs('Rita', 'commenter')]
  const [api, { page }] = [team.restClient(ann.email), rita]
  const { proposal } = await api.createDesign('Ledger', LEDGER)
  await team.restClient(bo).review(proposal, await api.send(proposal, rita.email), 'approve')
  await open(page, team, '')
  await comment(page, 'written twice', 'Why twice?', { draft: true })
  await (await openVerdict(page)).getByLabel('Summary').fill('The rollout is missing.')
  await api.merge(proposal, 1)

  const offer = page.getByRole('region', { name: 'Your unsent review' })
  await expect(offer).toContainText(/before you sent your comment and your summary\..*The rollout is missing\./s)
  await expect(offer).toBeInViewport()
  await audit(page)
  await page.goto('/')
  await page.getByRole('link', { name: 'Ann merged revision 1 before you sent your comment' }).click()
  await expect(offer).toContainText('The rollout is missing.')
  await button(offer, 'Ask about the accepted text').click()
  await expect(offer).toHaveCount(0)
  await ann.page.goto(`/teams/${team.slug}/designs/1`)
  await expect(ann.page.locator('.design-margin')).toContainText('Why twice?')
  await expect(ann.page.getByRole('region', { name: 'Other comments' })).toContainText('The rollout is missing.')
})
