// A review as a list of points: the request, the authors' answers, and the reviewer's check of each.
import type { Locator, Page } from '@playwright/test'
import { button, card, cards, comment, compose, openSendDialog, suggest } from '../fixtures/points.ts'
import { editor, exportedText, hydrated, replaceWords, saved, selectWords, submitReview } from '../fixtures/proposal.ts'
import { audit, expect, test, type TestTeam } from '../fixtures/quorum.ts'

/** Each point is a passage and the comment on it. */
type Point = readonly [passage: string, comment: string]

const REWRITTEN: Point = ['Keys live in Redis.', 'What if it is down?']
const MOVED: Point = ['A sweeper voids stale payments.', 'This belongs further down.']
const DECLINED: Point = ['Merchants choose their own keys.', 'Could we issue them?']
const RESOLVED: Point = ['Nobody is paged at night.', 'Is that wise?']
/** Points that the author meets by changing one word. */
const CORRECTED = [
  { point: ['The timeout is sixty seconds.', 'Too long.'], old: 'sixty', now: 'ten' },
  { point: ['Backups run weekly.', 'Too rare.'], old: 'weekly', now: 'daily' },
  { point: ['Logs hold whole card numbers.', 'Never.'], old: 'whole', now: 'masked' },
  { point: ['We launch on Friday.', 'Not before a weekend.'], old: 'Friday', now: 'Monday' },
] as const
const SUGGESTED = [
  { sentence: 'Clients get a vague error.', old: 'vague', now: 'precise' },
  { sentence: 'Refunds are negative entries.', old: 'negative', now: 'separate' },
] as const

const POINTS = [REWRITTEN, MOVED, DECLINED, RESOLVED, ...CORRECTED.map(({ point }) => point)]
const SENTENCES = [...POINTS.map(([passage]) => passage), ...SUGGESTED.map(({ sentence }) => sentence)]
const REWRITE = 'Postgres stores each key.'

/** Forty sections, of which every fourth has one of the sentences as a paragraph. */
const LONG = Array.from({ length: 40 }, (_, part) => {
  const filler = `Part ${part + 1} describes step ${part + 1} of a payment. ${'It is booked once and checked twice. '.repeat(8).trim()}`
  const sentence = part % 4 === 2 ? [SENTENCES[(part - 2) / 4]] : []
  return [`## Part ${part + 1}`, filler, ...sentence, `That ends step ${part + 1}.`].join('\n\n')
}).join('\n\n')

const SHORT = '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n\n## Rollout\n'

test('two rounds on a long design: ten points are made, answered, and checked with one key each', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  await team.restClient(ann.email).createDesign('Payments', `${LONG}\n`)
  await open(ann.page, team, 'write')

  await test.step('the author asks a question about one section', () => sendFirstRevision(ann.page))
  await test.step('the reviewer makes ten points and requests changes', () => makePoints(rita.page))
  await test.step('the author changes the text', () => changeText(ann.page))
  await test.step('the author answers and sends revision 2', () => answerPoints(ann.page))
  await test.step('the reviewer sees what became of each point', () => readAnswers(rita.page))

  const { page } = rita
  await page.keyboard.press(']')
  for (let left = 9; left >= 0; left--) {
    await expect(page.locator('article.thread:focus')).toHaveAttribute('data-active', 'true')
    await page.keyboard.press('e')
    await expect(cards(page)).toHaveCount(left)
  }
  await submitReview(page, 'Approve', '')
  await expect(page.getByText('You approved revision 2.')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Gate' })).toContainText('All requirements met')
})

test('"Not yet" reopens a point when the review is submitted', async ({ team }) => {
  const { ann, rita } = await openReview(team)
  await comment(rita, 'written twice', 'Why twice?')
  await open(ann, team, 'read')
  await button(card(ann, 'Why twice?'), 'Resolve').click()
  const point = card(rita, 'Why twice?')
  await expect(point).toContainText('Resolved by Ann, text unchanged')
  await point.press('r')
  await expect(point.getByLabel('What is missing?')).toBeFocused()
  await rita.keyboard.type('The reason.')
  await button(point, 'Add to my review').click()
  await expect(point).toContainText('Only you see “The reason.”. It is sent with your review.')
  await open(ann, team, 'read')
  await expect(ann.getByText('No open threads.')).toBeVisible()

  await submitReview(rita, 'Request changes', '')
  await expect(card(ann, 'The reason.').locator('.outcome')).toHaveText('Not yet')
  await expect(button(card(ann, 'The reason.'), 'Done')).toBeVisible()
  await expect(rita.getByText('You requested changes on revision 1.')).toBeVisible()
})

test('each comment starts as a question, whatever the last one was', async ({ team }) => {
  const { rita } = await openReview(team)
  await comment(rita, 'written twice', 'Why twice?', { blocking: true })
  await expect(card(rita, 'Why twice?')).toHaveAccessibleName('Blocking by Rita')
  const form = await compose(rita, 'One table')
  await expect(form.getByRole('radio', { name: 'Question' })).toBeChecked()
  await expect(form.getByRole('radio', { name: 'Suggestion' })).toHaveCount(0)
})

test('a reviewer reads why a change is proposed', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Ledger', SHORT)
  await team.restClient(rita.email).review(proposal, await api.send(proposal), 'approve')
  await api.merge(proposal, 1)
  const change = await api.propose(1, 'Three times', 'Two copies were lost in March.')
  await open(ann.page, team, 'write', change.number)
  await replaceWords(ann.page, 'twice', 'thrice')
  await saved(ann.page)
  await api.send(change, rita.email)
  await open(rita.page, team, 'review', change.number)
  await expect(rita.page.getByRole('region', { name: 'Why' }).getByText('Two copies were lost in March.')).toBeInViewport()
})

test('approving warns of one’s own blocking point, can resolve it, and is confirmed', async ({ team }) => {
  const { rita } = await openReview(team)
  await comment(rita, 'written twice', 'Why twice?', { blocking: true })
  const [form, gate] = [rita.getByRole('region', { name: 'Your review' }), rita.getByRole('region', { name: 'Gate' })]
  await expect(gate).toContainText('A blocking point is open')
  await form.getByRole('radio', { name: /^Approve/ }).check()
  const warning = form.getByText('A blocking point of yours stays open after this approval.')
  await expect(warning).toBeVisible()
  await auditFromTop(rita)
  await form.getByRole('checkbox', { name: 'Also resolve my open point' }).check()
  await expect(warning).toHaveCount(0)
  await button(form, 'Submit review').click()
  await expect(rita.getByText('You approved revision 1.', { exact: true })).toBeVisible()
  await expect(cards(rita)).toHaveCount(0)
  await expect(gate).toContainText('All requirements met')
})

test('the live text has no review form, but a link to the revision', async ({ team }) => {
  const { rita } = await openReview(team)
  await open(rita, team, 'review?from=1&to=live')
  const link = rita.getByRole('link', { name: 'Review revision 1' })
  await expect(link).toBeVisible()
  await expect(rita.getByRole('region', { name: 'Your review' })).toHaveCount(0)
  await link.click()
  await expect(rita.getByRole('heading', { name: 'Your review of revision 1' })).toBeVisible()
})

test('a reviewer is added without sending the later edits', async ({ team }) => {
  const [{ ann }, sam] = [await openReview(team), await team.signInAs('Sam', 'commenter')]
  await open(ann, team, 'write')
  await replaceWords(ann, 'twice', 'thrice')
  await saved(ann)
  await open(ann, team, 'review')
  await ann.getByText('Add a reviewer').click()
  await ann.getByRole('searchbox', { name: 'Reviewers' }).fill('Sam')
  await ann.getByRole('list', { name: 'People who can review' }).getByRole('button', { name: /Sam/ }).click()
  await auditFromTop(ann)
  await button(ann, 'Ask to review').click()
  await expect(ann.getByRole('region', { name: 'Reviewers' })).toContainText('Sam')
  await sam.page.goto('/')
  await expect(sam.page.getByRole('link', { name: /asked you to review revision 1/ })).toBeVisible()
})

test('sending warns of an unanswered point and an empty section, and still sends', async ({ team }) => {
  const { ann, rita } = await openReview(team)
  await comment(rita, 'written twice', 'Why twice?')
  await open(ann, team, 'write')
  await replaceWords(ann, 'One table', 'A log')
  await saved(ann)
  const dialog = await openSendDialog(ann)
  for (const words of ['Changed: Storage', 'Rita’s point has no answer', 'Rollout is empty']) await expect(dialog).toContainText(words)
  await audit(ann)
  await dialog.getByRole('link', { name: 'Answer it' }).click()
  await expect(dialog).toBeHidden()
  await expect(card(ann, 'Why twice?')).toHaveAttribute('data-active', 'true')
  await button(await openSendDialog(ann), 'Send for review').click()
  await expect(ann.getByText('Revision 2 is in review.')).toBeVisible()
})

test('a link to a thread whose sentence was rewritten lands on the new sentence', async ({ team }) => {
  const { ann, rita } = await openReview(team, `${LONG}\n`)
  const [passage, words] = CORRECTED[0].point
  await comment(rita, passage, words)
  await open(ann, team, 'write')
  await replaceWords(ann, passage, 'Calls give up early.')
  await saved(ann)
  await ann.goto('/')
  await ann.getByRole('link', { name: passage }).click()
  await expect(ann.locator('.prose').first().getByText('Calls give up early.')).toBeInViewport()
  await expect(card(ann, words)).toHaveAttribute('data-active', 'true')
  await expect(card(ann, words)).toBeInViewport()
})

test('a thread on deleted text stays at its spot and says so', async ({ team }) => {
  const { ann, rita } = await openReview(team)
  await comment(rita, 'Every payment is written twice.', 'Why twice?')
  await open(ann, team, 'write')
  await selectWords(ann, 'Every payment is written twice.\n\n')
  await ann.keyboard.press('Delete')
  await saved(ann)
  await expect(ann.locator('.margin-cards .thread-note')).toHaveText('no longer in the text')
  await expect(ann.getByRole('region', { name: 'Detached' })).toHaveCount(0)
})

async function sendFirstRevision(page: Page): Promise<void> {
  const dialog = await openSendDialog(page)
  await dialog.getByLabel('What do you want to know?').fill('Is the **store** safe?')
  await dialog.getByRole('list', { name: 'People who can review' }).getByRole('button', { name: /Rita/ }).click()
  const row = dialog.locator('summary').filter({ hasText: 'Rita' })
  await expect(row).toContainText(/Everything · \d\d min/)
  await row.click()
  await dialog.getByRole('group', { name: 'Sections for Rita' }).getByRole('checkbox', { name: 'Part 3', exact: true }).check()
  await expect(row).toContainText('Part 3 · 1 min')
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()
}

async function makePoints(page: Page): Promise<void> {
  await openFromInbox(page, 1)
  const request = page.getByRole('region', { name: 'Request', exact: true })
  for (const words of ['Ann asks you', 'Is the store safe?', 'For you: Part 3 · 1 min']) await expect(request).toContainText(words)
  await request.getByRole('link', { name: 'Part 3' }).click()
  await expect(page.getByRole('heading', { name: 'Part 3', exact: true })).toBeInViewport()

  for (const point of POINTS) await comment(page, ...point, { draft: true, blocking: point === REWRITTEN })
  for (const { old, now } of SUGGESTED) await suggest(page, old, now)
  await expect(page.getByRole('region', { name: 'Your review' })).toContainText('with 8 comments and 2 suggestions')
  await submitReview(page, 'Request changes', '')
  await expect(page.getByText('You requested changes on revision 1.')).toBeVisible()
}

async function changeText(page: Page): Promise<void> {
  await expect(cards(page)).toHaveCount(10)
  await button(page, 'Accept all 2 suggestions').click()
  await expect(cards(page)).toHaveCount(8)
  await replaceWords(page, REWRITTEN[0], REWRITE)
  for (const { old, now } of CORRECTED) await replaceWords(page, old, now)

  await selectWords(page, `${MOVED[0]}\n\n`)
  await page.keyboard.press('ControlOrMeta+x')
  await selectWords(page, 'That ends step 21.')
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('ControlOrMeta+v')
  await expect.poll(() => exportedText(page)).toContain(`\n\n${MOVED[0]}\n\nThat ends step 21.`)
  await expect(editor(page).locator('.cm-thread').filter({ hasText: MOVED[0] })).toBeVisible()
  await saved(page)
  await expectAllPlaced(page, 8)
}

async function answerPoints(page: Page): Promise<void> {
  const declined = card(page, DECLINED[1])
  await button(declined, 'Won’t do').click()
  await expect(declined.getByRole('alert')).toHaveText('Write your reason first.')
  await declined.getByLabel('Your answer').fill('They retry before we answer.')
  await button(declined, 'Won’t do').click()
  await expect(declined.locator('.outcome')).toHaveText('Won’t do')
  await button(card(page, RESOLVED[1]), 'Resolve').click()
  await expect(cards(page)).toHaveCount(7)
  for (const [, words] of POINTS.filter((point) => point !== DECLINED && point !== RESOLVED)) {
    await button(card(page, words), 'Done').click()
    await expect(card(page, words)).toContainText('It is sent with the next revision.')
  }
  await auditFromTop(page)

  const dialog = await openSendDialog(page)
  await expect(dialog).toContainText('7 answers go with it: 6 done, 1 won’t do')
  await expect(dialog).not.toContainText('no answer')
  await dialog.getByLabel('What changed, and what do you want to know?').fill('The keys have a new home.')
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()
}

async function readAnswers(page: Page): Promise<void> {
  await openFromInbox(page, 2)
  await expect(page.getByRole('region', { name: 'Request', exact: true })).toContainText('The keys have a new home.')
  await expect(button(page, 'Satisfied')).toHaveCount(10)
  const diff = (words: string): Locator => card(page, words).getByRole('group', { name: 'What changed here' })
  await expect(diff(REWRITTEN[1]).locator('del')).toContainText(['Redis'])
  await expect(diff(REWRITTEN[1]).locator('ins')).toContainText(['Postgres'])
  for (const { point, old, now } of CORRECTED) await expect(diff(point[1]).locator('del, ins')).toHaveText([old, now])
  await expect(cards(page).locator('.outcome').filter({ hasText: 'Done' })).toHaveCount(6)
  await expect(card(page, DECLINED[1])).toContainText(/Won’t do.*They retry before we answer\./s)
  await expect(card(page, RESOLVED[1])).toContainText('Resolved by Ann, text unchanged')
  for (const { now } of SUGGESTED) await expect(card(page, now)).toContainText('it was accepted')
  await expectAllPlaced(page, 10)
  await auditFromTop(page)
}

/** Asserts that every listed thread has a passage in the text on the screen. */
async function expectAllPlaced(page: Page, count: number): Promise<void> {
  await expect(page.locator('.margin-cards article.thread')).toHaveCount(count)
  await expect(page.getByRole('region', { name: 'Detached' })).toHaveCount(0)
  await expect(cards(page).getByText(/no longer in the text|not in this text/)).toHaveCount(0)
}

/** Scrolls up first, because axe reports a button that is half hidden under the bar as too small. */
async function auditFromTop(page: Page): Promise<void> {
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
  await audit(page)
}

/** Opens a tab of a proposal of the team's first design. */
async function open(page: Page, team: TestTeam, tab: string, proposal = 1): Promise<void> {
  await page.goto(`/teams/${team.slug}/designs/1/proposals/${proposal}/${tab}`)
  await hydrated(page)
}

async function openFromInbox(page: Page, revision: number): Promise<void> {
  await page.goto('/')
  await hydrated(page)
  await page.getByRole('link', { name: `asked you to review revision ${revision}` }).click()
  await expect(page.getByRole('heading', { name: `Your review of revision ${revision}` })).toBeVisible()
}

/** Sends Ann's text to Rita, who opens the Review tab. Returns their pages. */
async function openReview(team: TestTeam, text = SHORT): Promise<{ ann: Page; rita: Page }> {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  await api.send((await api.createDesign('Ledger', text)).proposal, rita.email)
  await open(rita.page, team, 'review')
  return { ann: ann.page, rita: rita.page }
}
