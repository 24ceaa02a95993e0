// The accepted design explains itself: "Why?", Ask, and changes proposed at a passage, which see the same history.
import type { Page } from '@playwright/test'
import { button } from '../fixtures/pages/points.ts'
import type { Proposal } from '../fixtures/clients/program.ts'
import { boxOf, editor, hydrated, saved, selectPassage } from '../fixtures/pages/proposal.ts'
import { audit, expect, test, type TestTeam } from '../fixtures/quorum.ts'

const TEXT = `# Keys\n\n${'Filler.\n\n'.repeat(40)}## Goals\n\nRepeating a payment is harmless for 24 hours.\n\nOne table holds the keys.\n`
const OBJECTION = 'Is a day enough? Failed batches are sent again on Monday.'
const ANSWER = 'Three days covers a weekend.'
const REASON = 'A batch came back on day five.'
const SUMMARY = 'Every payment carries a key.'

test('a stranger gets from one word to the passage, the argument and the decision in three clicks', { tag: '@main' }, async ({ team }) => {
  await mergeAfterDebate(team)
  const { page } = await team.signInAs('Vera', 'viewer')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.getByRole('searchbox').fill('batches')
  await page.getByRole('link', { name: /^“.*batches/ }).click()

  const card = page.getByRole('region', { name: 'Why?' })
  await expect(page.locator('.desk-text p', { hasText: 'harmless for three days' })).toBeInViewport()
  await expect(card).toBeInViewport()
  await expect(card.getByRole('listitem')).toContainText([`Rita: ${OBJECTION}Ann: ${ANSWER}`])
  await expect(card.getByRole('group', { name: 'What changed' })).toContainText(/24.*three/)
  await expect(button(card, 'Ask')).toHaveCount(0)
  await audit(page)

  await page.getByRole('navigation', { name: 'Outline' }).getByRole('link', { name: 'Decision' }).click()
  await expect(page.getByRole('region', { name: 'Decision', exact: true }).getByText(SUMMARY)).toBeInViewport()

  await button(card, 'Close').click()
  for (const width of [900, 390]) {
    await page.setViewportSize({ width, height: 800 })
    await page.getByRole('button', { name: /^Why\? Ann answered Rita: Three days covers/ }).click()
    await expect(card).toBeFocused()
    await expect.poll(async () => (await card.boundingBox())!.y - (await boxOf(page, 'three days')).y).toBeGreaterThan(40)
    await expect(page.locator('.desk-text p', { hasText: 'harmless for three days' })).toBeInViewport()
    await page.keyboard.press('Escape')
    await expect(card).toHaveCount(0)
  }
})

test('a newcomer reads why a passage changed, asks, and changes it beside a rival', { tag: '@prove' }, async ({ team }) => {
  const { thread, ann, propose, merge } = await mergeAfterDebate(team)
  await merge(await propose('Keep keys longer', 'three days', 'seven days'), REASON)
  const { page } = await team.signInAs('Noor')
  const design = `/teams/${team.slug}/designs/1`
  const card = page.getByRole('region', { name: 'Why?' })
  const history = [new RegExp(`^Amended by Ann.*${REASON}.*threeseven days`), /^Settled in the first review.*Amended since.*24/s]

  await test.step('the amendment leads, and a question reaches the owner with today’s words', async () => {
    await page.goto(`${design}#thread-${thread}`)
    await expect(card.getByRole('listitem')).toHaveText(history)
    await button(card, 'Ask').click()
    await card.getByLabel('Your comment').fill('And over Easter?')
    await button(card, 'Send').click()
    await expect(card.getByRole('listitem')).toHaveText([/^Asked by Noor.*Not answered yet.*And over Easter\?/s, ...history])

    await ann.goto('/')
    const row = ann.getByRole('link', { name: 'Noor asked about “for seven days”: “And over Easter?”' })
    await row.click()
    const asked = ann.getByRole('region', { name: 'Why?' })
    await expect(ann.locator('.desk-text p', { hasText: 'harmless for seven days' })).toBeInViewport()
    await button(asked, 'Reply').click()
    await asked.getByLabel('Your comment').fill('That is four days.')
    await button(asked, 'Send').click()
    await expect(card.getByRole('listitem').first()).toContainText('Ann: That is four days.')
    await expect(card).not.toContainText('Not answered yet')
    await ann.goto('/')
    await expect(ann.getByRole('heading', { name: 'Decided' })).toBeVisible()
    await expect(row).toHaveCount(0)
  })

  await test.step('any passage can be asked about', async () => {
    await chooseForPassage(page, 'One table', 'Ask')
    await page.getByLabel('Your comment').fill('Why only one?')
    await button(page, 'Send').click()
    await expect(card.getByRole('listitem')).toHaveText([/Why only one\?/])
    await expect(page.getByRole('toolbar', { name: 'Selection', exact: true })).toHaveCount(0)
  })

  await test.step('whoever changes the passage sees its history and the rival', async () => {
    await propose('Keep keys a month', 'seven', 'thirty')
    await chooseForPassage(page, 'seven days', 'Propose a change here')
    const dialog = page.getByRole('dialog', { name: 'Propose a change' })
    await dialog.getByLabel('Title').fill('Say at least')
    await button(dialog, 'Propose').click()
    await expect(editor(page)).toBeFocused()
    await page.keyboard.type('at least ')
    await expect(editor(page).getByText('harmless for at least seven days.')).toBeInViewport()
    await saved(page)
    await page.getByRole('button', { name: `Ann also changes this in “Keep keys a month” Why? ${REASON}` }).click()
    await expect(card.getByRole('listitem')).toHaveText([/^Ann proposes a change.*seventhirty/, /^Asked by Noor/, ...history])
    await expect(card).toBeInViewport({ ratio: 1 })
    await audit(page)
  })

  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto(design)
  const line = page.getByRole('link', { name: 'Noor proposes a change here' })
  await expect(line).toHaveAttribute('href', `${design}/proposals/4`)
  expect((await button(page, 'Propose a change').boundingBox())!.height).toBeLessThan(45)
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
})

async function chooseForPassage(page: Page, passage: string, action: string): Promise<void> {
  await selectPassage(page, passage)
  await button(page.getByRole('toolbar', { name: 'Selection', exact: true }), action).click()
}

interface Debated {
  thread: string
  ann: Page
  /** Opens a proposal of Ann's with one edit. */
  propose(title: string, from: string, to: string): Promise<Proposal>
  merge(proposal: Proposal, summary: string): Promise<void>
}

/** Rita objects to "24 hours", Ann makes it three days, and it is merged. */
async function mergeAfterDebate(team: TestTeam): Promise<Debated> {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const call = async (page: Page, name: string, data: object): Promise<string> => {
    const response = await page.request.post(`/rpc/${name}`, { data, headers: { origin: team.url } })
    await expect(response).toBeOK()
    return await response.json()
  }
  const { proposal } = await api.createDesign('Keys', TEXT)
  await api.send(proposal, rita.email)
  const from = TEXT.indexOf('24 hours')
  const place = { frozen: { side: { revision: 1 }, from, to: from + '24 hours'.length } }
  const thread = await call(rita.page, 'threads/start', {
    thread: { proposal: proposal.id, place, quote: '', kind: 'blocking', body: OBJECTION },
  })
  await call(ann.page, 'threads/reply', { thread, body: ANSWER })
  await call(rita.page, 'threads/resolve', { thread, resolved: true })
  await api.edit(proposal, '24 hours', 'three days')
  const merge: Debated['merge'] = async (merged, summary) => {
    const revision = await api.send(merged)
    await team.restClient(rita.email).review(merged, revision, 'approve')
    await call(ann.page, 'proposals/merge', { proposal: merged.id, revision, summary })
  }
  const propose: Debated['propose'] = async (title, old, replacement) => {
    const change = await api.propose(1, title)
    await api.edit(change, old, replacement)
    return change
  }
  await merge(proposal, SUMMARY)
  return { thread, ann: ann.page, propose, merge }
}
