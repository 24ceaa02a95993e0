// What a proposal's page shows first: for each person, and for the addresses in bookmarks and in e-mails that were sent.
import type { Page } from '@playwright/test'
import { card, comment } from '../fixtures/pages/points.ts'
import { bar, boxOf, chooseText, editor, hydrated, openSendDialog, replaceWords, saved } from '../fixtures/pages/proposal.ts'
import { delayRequests, EVERY_VARIANT, expect, test } from '../fixtures/quorum.ts'
import { LEDGER, open, openReview } from '../fixtures/setups/review.ts'
import { LONG_DESIGN } from '../fixtures/stories/rounds.ts'

/** The end of the address, the chosen text and mode, and the page's only filled button. */
type State = readonly [address: string, text: string | null, mode: string, filled: string | null]

test('an address that names a view opens it for the author and the reviewer', { tag: '@prove' }, async ({ team }) => {
  const { ann, rita } = await openReview(team)
  await open(ann, team, 'write?typing=writing')
  await replaceWords(ann, 'twice', 'once')
  await saved(ann)
  await expectState(ann, ['write?typing=writing', 'Latest', 'Edit', 'Send revision 2'])
  for (const [page, state, words] of [
    [ann, ['read?text=1', 'Revision 1', 'Read', 'Send revision 2'], 'written twice'],
    [ann, ['write?typing=suggesting', 'Latest', 'Suggest', 'Send revision 2'], 'written once'],
    [rita, ['read', 'Latest', 'Read', 'Finish review'], 'written once'],
    [rita, ['write?typing=writing', 'Latest', 'Suggest', 'Finish review'], 'written once'],
  ] as const) {
    await open(page, team, state[0])
    await expectState(page, state)
    await expect(page.locator('.text-column')).toContainText(words)
  }
  await open(rita, team, 'review#judgement')
  await expect(rita.getByRole('heading', { name: 'Your review of revision 1' })).toBeVisible()
})

test('a link to a thread or a comment shows it with its passage, even a rewritten one, in the view of whoever follows it', async ({
  team,
}) => {
  const { ann, rita } = await openReview(team, LONG_DESIGN)
  const rewritten = 'The timeout is sixty seconds.'
  await comment(rita, rewritten, 'Too long.')
  await open(ann, team, 'write')
  await replaceWords(ann, rewritten, 'Calls give up early.')
  await saved(ann)
  await ann.goto('/')
  await ann.getByRole('link', { name: rewritten }).click()
  await expect(ann.locator('.text-column').getByText('Calls give up early.')).toBeInViewport()
  await expect(card(ann, 'Too long.')).toHaveAttribute('data-active', 'true')
  await expect(card(ann, 'Too long.')).toBeInViewport()

  const [passage, words] = ['We launch on Friday.', 'Not before a weekend.']
  await comment(rita, passage, words)
  const thread = (await card(rita, words).getAttribute('id'))!
  const first = (await card(rita, words).locator('li.comment').getAttribute('id'))!
  const query = thread.replace('thread-', '?thread=')
  const links = [
    [ann, `read${query}`, 'Edit'],
    [rita, `review#${thread}`, 'Read'],
    [rita, `write#${first}`, 'Suggest'],
  ] as const
  const variants = [
    [ann, `read#${first}`, 'Read'],
    [ann, `write#${thread}`, 'Edit'],
    [rita, `read${query}`, 'Read'],
    [rita, `review${query}`, 'Read'],
  ] as const
  for (const [page, address, mode] of EVERY_VARIANT ? [...links, ...variants] : links) {
    await test.step(address, async () => {
      await open(page, team, address)
      await expect(bar(page).locator('.segments [aria-current]')).toHaveText(mode)
      await expect(card(page, words)).toHaveAttribute('data-active', 'true')
      await expect(card(page, words)).toBeInViewport()
      await expect(page.locator('.text-column').getByText(passage)).toBeInViewport()
    })
  }
})

test('a link that is clicked while the page is still starting leads to a working page', async ({ team }) => {
  const { rita } = await openReview(team)
  const release = await delayRequests(rita, '**/pkg/parts.*.review.bin')
  await rita.reload({ waitUntil: 'domcontentloaded' })
  // The router starts before the page's chunk is there, and listens to the Back button from then on.
  const devtools = await rita.context().newCDPSession(rita)
  const listeners = { expression: 'getEventListeners(window).popstate?.length ?? 0', includeCommandLineAPI: true }
  await expect.poll(async () => (await devtools.send('Runtime.evaluate', listeners)).result.value).toBeGreaterThan(0)
  await chooseText(rita, 'Latest')
  release()
  await hydrated(rita)
  await expectState(rita, ['read?text=live', 'Latest', 'Read', 'Finish review'])
})

test('on a small laptop the text begins within 200 px of the top, also beside the request’s note', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  for (const { page } of [ann, rita]) await page.setViewportSize({ width: 1280, height: 720 })
  await team.restClient(ann.email).createDesign('Ledger', LEDGER.replace('# Ledger', 'First words.'))
  const start = async (page: Page): Promise<number> => (await boxOf(page, 'First words.')).y
  await open(ann.page, team, '')
  await expectState(ann.page, ['write', null, 'Edit', 'Send for review'])
  await expect(editor(ann.page)).toContainText('First words.')
  expect(await start(ann.page)).toBeLessThanOrEqual(200)
  await open(rita.page, team, '')
  await expectState(rita.page, ['read?text=live', null, 'Read', null])
  expect(await start(rita.page)).toBeLessThanOrEqual(200)

  const dialog = await openSendDialog(ann.page)
  await dialog.getByLabel('What do you want to know?').fill('Is one table enough?')
  await ann.page.keyboard.press('ControlOrMeta+Enter')
  await expect(dialog).toBeHidden()
  await open(rita.page, team, '')
  await expect(rita.page.getByRole('article', { name: 'Note by Ann' })).toContainText('Is one table enough?')
  expect(await start(rita.page)).toBeLessThanOrEqual(200)
})

async function expectState(page: Page, [address, text, mode, filled]: State): Promise<void> {
  await expect.poll(() => page.url().split(/\/designs\/1\/(?:proposals\/1\/)?/)[1]).toBe(address)
  await expect(bar(page).locator('.segments [aria-current]')).toHaveText(mode)
  await expect(bar(page).getByRole('button', { name: `Text: ${text ?? ''}` })).toBeVisible({ visible: text !== null })
  await expect(page.locator('.button.primary:visible')).toHaveText(filled ? [filled] : [])
}
