// A review as a list of points: the request, the authors' answers, and the reviewer's check of each.
import type { Route } from '@playwright/test'
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { pick } from '../fixtures/pages/picker.ts'
import { button, card, cards, comment, compose, confirmed, openCard, UNCONFIRMED } from '../fixtures/pages/points.ts'
import {
  boxOf,
  openChecks,
  openSendDialog,
  openVerdict,
  saved,
  selectPassage,
  selectWords,
  submitReview,
} from '../fixtures/pages/proposal.ts'
import { audit, delayRequests, expect, test } from '../fixtures/quorum.ts'
import { LEDGER, LONG_PARAGRAPH, open, openReview } from '../fixtures/setups/review.ts'
import { LONG_DESIGN } from '../fixtures/stories/rounds.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

test('a point goes back and forth over a slow and failing network, and "Not yet" reopens it with the review', async ({ team }) => {
  const { ann, rita } = await openReview(team, `${LEDGER}\n${LONG_PARAGRAPH}`)
  const [point, failed] = [card(rita, 'Why twice?'), rita.locator('.failed-act')]
  const tick = rita.getByRole('checkbox', { name: 'Viewed: Storage' })
  const reply = async (words: string): Promise<void> => {
    await (await openCard(rita, 'Why twice?')).getByText('Reply', { exact: true }).click()
    await point.getByLabel('Your reply').fill(words)
    await button(point, 'Reply now').click()
  }

  await test.step('a refused comment keeps its words', async () => {
    team.allowErrors(/status of 409/)
    const json = { conflict: { code: 'passage-changed', message: 'The text you selected has changed.' } }
    await rita.route('**/rpc/threads/start', (route) => route.fulfill({ status: 409, json }), { times: 1 })
    const form = await compose(rita, 'Every payment')
    await form.getByLabel('Your comment').fill('Why twice?')
    await button(form, 'Post now').click()
    await expect(failed).toContainText(json.conflict.message)
    await expect(cards(rita)).toHaveCount(0)
    await expect(rita.locator('.thread.failed')).toBeFocused()
    await audit(rita)
  })

  await test.step('a card is there before the answer, and keeps its place and the focus', async () => {
    const release = await delayRequests(rita, '**/rpc/threads/start')
    await selectPassage(rita, 'written twice')
    await button(failed, 'Try again on the selected text').click()
    await expect(point).toBeFocused()
    await expect(point).toHaveAttribute('aria-busy', 'true')
    await expect(point).toHaveAttribute('data-placed', 'true')
    const before = await point.boundingBox()
    release()
    await confirmed(rita)
    await expect(point).toBeFocused()
    await expect.poll(() => point.boundingBox()).toEqual(before)
  })

  await test.step('quick gestures keep their order', async () => {
    const release = await delayRequests(rita, '**/rpc/threads/reply')
    for (const words of ['First.', 'Second.']) await reply(words)
    for (let clicks = 0; clicks < 3; clicks++) await tick.click()
    const expectAll = async (): Promise<void> => {
      await expect(point.locator('.prose')).toHaveText(['Why twice?', 'First.', 'Second.'])
      await expect(tick).toBeChecked()
    }
    await expectAll()
    release()
    await confirmed(rita)
    await open(rita, team, '')
    await expectAll()
  })

  await test.step('after a reload, only the words that did not arrive are offered again', async () => {
    const arrived = new Promise((resolve) => void rita.route('**/rpc/threads/reply', (route) => resolve(route.fetch())))
    await reply('Third: 60*60*24.')
    await arrived
    await reply('Fourth: a <b> tag.')
    await expect(point.locator('.prose')).toHaveCount(5)
    // A page that opens removes the drafts whose subject the server calls lost.
    await rita.goto('about:blank')
    const access = rita.waitForResponse('**/rpc/readers/stored')
    await open(rita, team, '')
    expect(await (await access).json()).not.toContain('lost')
    await expect(failed).toHaveCount(1)
    await expect(point.getByLabel('What you wrote')).toHaveValue('Fourth: a <b> tag.')
    await button(failed, 'Discard').click()
    await expect(point.locator('.prose')).toHaveCount(4)
  })

  await open(ann, team, 'read')
  await button(card(ann, 'Why twice?'), 'More about this comment').click()
  await expect(card(ann, 'Why twice?').getByText('Follow-up', { exact: true })).toBeVisible()
  await expect(button(card(ann, 'Why twice?'), 'Resolve'), 'Done stands in its place').toHaveCount(0)
  const thread = (await point.getAttribute('id'))!.replace('thread-', '')
  await callAs(team, `ann@${team.slug}.example.org`, 'threads/resolve', { thread, resolved: true })
  await expect(point).toContainText('Resolved by Ann, text unchanged')

  await test.step('a verdict waits for Satisfied, and stops if that fails', async () => {
    await cutRequests(rita, /threads\/resolve/)
    const held = new Promise<Route>((resolve) => void rita.route('**/rpc/threads/resolve', resolve))
    await button(point, 'Satisfied').click()
    await expect(button(point, 'Satisfied')).toHaveCount(0)
    const form = await openVerdict(rita)
    await form.getByRole('radio', { name: /^Approve/ }).check()
    await button(form, 'Approve').click()
    await (await held).fallback()
    await expect(form).toContainText('This was not sent')
    await button(form, 'Approve').click()
    await expect(form.getByLabel('Go on without it')).toBeFocused()
    await rita.getByRole('link', { name: 'Show it' }).click()
    await expect(failed).toBeFocused()
    await button(failed, 'Discard').click()
    await expect(button(point, 'Satisfied')).toBeVisible()
  })

  await point.press('r')
  await expect(point.getByLabel('What is missing?')).toBeFocused()
  await rita.keyboard.type(' ')
  await button(point, 'Add to my review').click()
  await expect(point.getByLabel('What is missing?'), 'it needs a reason').toBeFocused()
  await rita.keyboard.type('The reason.')
  await button(point, 'Add to my review').click()
  await confirmed(rita)
  await expect(point).toContainText('Only you see this. It is sent with your review.')
  await open(ann, team, 'read')
  await expect(button(ann, 'Comment on the whole text')).toBeVisible()
  await expect(ann.locator('.rail-filter')).toContainText('No open comments')

  await submitReview(rita, 'Request changes', '')
  await expect(rita.locator('.toast', { hasText: 'You requested changes on revision 1.' })).toBeVisible()
  await expect(card(ann, 'The reason.').locator('.outcome')).toHaveText('Not yet')
  await expect(button(await openCard(ann, 'The reason.'), 'Done')).toBeVisible()
})

test('a request names the sections for a reviewer, with their reading time', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  await team.restClient(ann.email).createDesign('Payments', LONG_DESIGN)
  await open(ann.page, team, 'write')
  const dialog = await openSendDialog(ann.page)
  await pick(dialog, 'Rita')
  const row = dialog.locator('summary').filter({ hasText: 'Rita' })
  await expect(row).toContainText(/Everything · \d\d min/)
  await row.click()
  await dialog.getByRole('group', { name: 'Sections for Rita' }).getByRole('checkbox', { name: 'Part 7', exact: true }).check()
  await expect(row).toContainText('Part 7 · 1 min')
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()

  await rita.page.goto('/')
  await rita.page.getByRole('link', { name: 'asked you to review revision 1' }).click()
  const request = rita.page.getByRole('region', { name: 'Request', exact: true })
  await expect(request).toContainText(/Ann asks you.*For you: Part 7 · 1 min/s)
  await request.getByRole('link', { name: 'Part 7' }).click()
  await expect(rita.page.getByRole('heading', { name: 'Part 7' })).toBeInViewport()
})

test('a reviewer reads why a change is proposed', async ({ team }) => {
  const [api, rita] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await api.createDesign('Ledger', LEDGER)
  await team.restClient(rita.email).review(proposal, await api.send(proposal), 'approve')
  await api.merge(proposal, 1)
  const change = await api.propose(1, 'Three times', 'Two copies were lost in March.')
  await api.edit(change, 'twice', 'thrice')
  await api.send(change, rita.email)
  await open(rita.page, team, 'review', change.number)
  await expect(rita.page.getByRole('region', { name: 'Why' }).getByText('Two copies were lost in March.')).toBeInViewport()
})

test('a blocking point leaves the next comment plain, and approving warns of it and can resolve it', async ({ team }) => {
  const { rita } = await openReview(team)
  await comment(rita, 'written twice', 'Why twice?', { blocking: true })
  await expect(card(rita, 'Why twice?')).toHaveAccessibleName('Blocking by Rita')
  const next = await compose(rita, 'One table')
  const kinds = next.getByRole('group', { name: 'Mark as' })
  await expect(kinds.getByRole('button', { pressed: false })).toHaveText(['Blocking', 'Nit', 'No answer needed'])
  await expect(kinds.getByRole('button', { pressed: true })).toHaveCount(0)
  await button(next, 'Cancel').click()

  await expect(await openChecks(rita)).toContainText('Your blocking comment')
  const form = await openVerdict(rita)
  await form.getByRole('radio', { name: /^Approve/ }).check()
  const resolve = form.getByRole('checkbox', { name: 'Resolve my open comment' })
  const warning = form.getByText('A blocking comment of yours stays open after this approval.')
  await expect(form.getByText('It is blocking, and you have not checked it.')).toBeVisible()
  await resolve.uncheck()
  await expect(warning).toBeVisible()
  await expect(button(form, 'Approve')).toBeVisible()
  await resolve.check()
  await expect(warning).toHaveCount(0)
  await button(form, 'Approve and resolve my comment').click()
  await expect(rita.getByText('You approved revision 1.', { exact: true })).toBeVisible()
  await expect(cards(rita)).toHaveCount(0)
  await expect(await openChecks(rita)).toContainText('Nothing left to do')
})

test('after deletions a thread keeps its spot, adding a reviewer sends nothing, and sending warns but still sends', {
  tag: '@prove',
}, async ({ team }) => {
  team.addMember('Sam', 'commenter')
  const { ann, rita } = await openReview(team)
  await comment(rita, 'Every payment is written twice.', 'Why twice?')
  await open(ann, team, 'write')
  await selectWords(ann, 'Every payment is written twice.\n\n')
  await ann.keyboard.press('Delete')
  await saved(ann)
  await expect(ann.locator('.margin-cards .point-diff del')).toHaveText('Every payment is written twice.')
  await open(rita, team, 'read')
  await expect(rita.locator('.margin-cards .thread-note')).toHaveText('no longer in the text')
  for (const page of [ann, rita]) await expect(page.getByRole('region', { name: 'Detached' })).toHaveCount(0)
  await selectWords(ann, 'One table holds the entries.')
  await ann.keyboard.press('Delete')
  await saved(ann)

  const checks = await openChecks(ann)
  await pick(checks, 'Sam')
  await button(ann, 'Ask to review').click()
  await expect(checks.getByRole('region', { name: 'Reviewers', exact: true })).toContainText('Sam')

  const dialog = await openSendDialog(ann)
  for (const words of [/Changed: Ledger(,| and) Storage/, 'Rita’s comment has no answer', 'Storage is empty'])
    await expect(dialog).toContainText(words)
  await expect(dialog.locator('.send-warnings'), 'the template’s section can still go').toContainText(/Rollout\s*Remove it/)
  await audit(ann)
  await dialog.getByRole('link', { name: 'Answer it' }).click()
  await expect(dialog).toBeHidden()
  await expect(card(ann, 'Why twice?')).toHaveAttribute('data-active', 'true')
  await button(await openSendDialog(ann), 'Send revision 2').click()
  // The checks come to say the same sentence.
  await expect(ann.locator('.toast', { hasText: 'Revision 2 is in review.' })).toBeVisible()
  await open(rita, team, 'read?text=2')
  await expect(card(rita, 'Why twice?').locator('.point-flag')).toHaveText('No answer with revision 2')
})

test('a phone’s sheet shows one point at a time, and checks it', async ({ team }) => {
  const [ann, { page: rita, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const ritas = team.restClient(email)
  const { proposal } = await ann.createDesign('Ledger', LEDGER)
  await ann.send(proposal, email)
  const points = [await ritas.comment(proposal, 'written twice', 'Why twice?'), await ritas.comment(proposal, 'One table', 'Which one?')]
  await ann.edit(proposal, 'twice', 'once')
  for (const point of points) await ann.reply(point, 'See the text.', 'done')
  await ann.send(proposal)

  await rita.setViewportSize({ width: 390, height: 844 })
  await open(rita, team, '')
  const [sheet, shown] = [rita.getByRole('region', { name: 'Comments' }), cards(rita).filter({ visible: true })]
  await expect(shown).toHaveText([/Why twice\?.*Done/s])
  await expect(shown.getByRole('group', { name: 'What changed here' }).locator('del, ins')).toHaveText(['twice', 'once'])
  await expect(sheet).toContainText('1 of 2')
  const passage = await boxOf(rita, 'once')
  expect(passage.y + passage.height).toBeLessThan((await sheet.boundingBox())!.y)
  await button(shown, 'Satisfied').click()
  await expect(shown).toHaveText([/Which one\?.*This passage is unchanged, and Ann.* named no other change/s])
  await button(sheet, 'All listed comments').click()
  await expect(shown).toHaveText([/Why twice\?\s+Satisfied/, /Which one/])
  await button(sheet, 'Close').click()
  await expect(button(rita, 'Comments 1 to check')).toBeVisible()
})

test('a failed comment stays at its passage, and is neither taken for its twin nor posted twice', async ({ team }) => {
  const long = 'Far too long. '.repeat(750).trim()
  const { rita } = await openReview(team, `${LEDGER}\nSee [the plan](https://example.org/plan) first.\n\n${long}\n`)
  const failed = rita.locator('.thread.failed')
  const [linked, overlong] = [rita.locator('.prose p', { hasText: 'the plan' }), rita.locator('.prose p', { hasText: 'Far too long' })]
  const post = async (paragraph = linked): Promise<void> => {
    await paragraph.selectText()
    await button(rita.getByRole('toolbar', { name: 'Selection', exact: true }), 'Comment').click()
    const form = rita.getByRole('form', { name: 'New comment' })
    await form.getByLabel('Your comment').fill('Which __init__.py?')
    await button(form, 'Post now').click()
    await expect(rita.locator(UNCONFIRMED)).toHaveCount(0)
  }
  await callAs(team, team.addMember('Cy', 'admin'), 'sharing/restrict', { team: team.slug, number: 1 })
  await expect(rita.locator('.review-bar')).toContainText('Restricted')

  await test.step('after a reload it is beside its passage, although a restricted design leaves no words on the device', async () => {
    const reconnect = await cutRequests(rita, /threads\/start/)
    const kept = rita.waitForResponse((answer) => answer.url().endsWith('/fields/keep') && /outgoing/.test(answer.request().postData()!))
    await post()
    await expect(failed).toBeVisible()
    expect(await rita.evaluate(() => JSON.stringify(localStorage))).not.toMatch(/__init__|the plan/)
    await kept
    await reconnect()
    await open(rita, team, '')
    await expect.poll(async () => Math.abs((await failed.boundingBox())!.y - (await linked.boundingBox())!.y)).toBeLessThan(20)
    await post()
    await expect(cards(rita)).toHaveCount(1)
    await expect(failed).toBeVisible()
  })

  await test.step('an attempt arrives unnoticed, and the next one only changes its words', async () => {
    const reconnect = await cutRequests(rita, /threads\/(start|list)/)
    const loseAnswer = async (route: Route): Promise<void> => {
      await route.fetch()
      await route.fallback()
    }
    await rita.route('**/rpc/threads/start', loseAnswer, { times: 1 })
    await button(failed, 'Try again').click()
    await expect(rita.locator(UNCONFIRMED)).toHaveCount(0)
    await failed.getByLabel('What you wrote').fill('Which __main__.py?')
    await reconnect()
    await button(rita, 'Try again').click()
    await confirmed(rita)
    await expect(cards(rita).locator('.prose')).toHaveText(['Which __init__.py?', 'Which __main__.py?'])
  })

  await test.step('one that has arrived after all keeps the focus', async () => {
    const reconnect = await cutRequests(rita, /threads\/start/)
    const release = await delayRequests(rita, '**/rpc/proposals/refresh')
    await rita.route('**/rpc/threads/start', (route) => route.fetch().then(() => route.fallback()), { times: 1 })
    await post()
    await expect(failed).toBeFocused()
    const id = await failed.getAttribute('id')
    release()
    await expect(failed).toHaveCount(0)
    await expect(rita.locator(`#${id}`)).toBeFocused()
    await reconnect()
  })

  await test.step('one on an overlong passage can move to the whole text', async () => {
    team.allowErrors(/status of 422/)
    await post(overlong)
    await expect(failed).toContainText('Select a shorter passage')
    await button(failed, 'Use the whole text').click()
    await confirmed(rita)
    await expect(rita.getByRole('region', { name: 'On the whole text' })).toContainText('Which __init__.py?')
  })
})
