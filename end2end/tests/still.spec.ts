// Scroll and focus on a long design, with a real wheel, mouse and keys. `walk.spec.ts` makes the same gestures at random.
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { Hands } from '../fixtures/browser/hands.ts'
import { longDesign } from '../fixtures/setups/long-design.ts'
import { button, card } from '../fixtures/pages/points.ts'
import { act, bar, editor, exportedText, hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { delayRequests, expect, test } from '../fixtures/quorum.ts'
import { open, openReview } from '../fixtures/setups/review.ts'
import { LINE } from '../fixtures/browser/screen.ts'

/** The passage of part 32 comes just after a diagram. */
const DESIGN = longDesign((part) => (part === 32 ? 'The timeout is 30 seconds.' : undefined), true)

test('a new design takes the first words under its first heading', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  const hands = new Hands(page)
  await page.goto(`/teams/${team.slug}/designs/new`)
  await hydrated(page)
  await hands.type('Payments')
  const openEditor = await delayRequests(page, '**/pkg/editor-*.js')
  await page.keyboard.press('Enter')
  await page.locator('.editor-place').waitFor({ state: 'attached' })
  // "g i" would lead to Home.
  await page.keyboard.type('Begin')
  openEditor()
  await expect(editor(page)).toBeFocused()
  await hands.type('We charge twice.')
  await saved(page)
  expect(await exportedText(page)).toContain('## Context\n\nWe charge twice.\n\n## Goals')
})

test('a question, a proposal and its conflict each land at their passage, also after diagrams load', async ({ team }) => {
  const [{ page, email }, bo] = [await team.signInAs('Ann'), team.restClient(team.addMember('Bo'))]
  const [api, hands] = [team.restClient(email), new Hands(page)]
  const { proposal } = await api.createDesign('Payments', DESIGN)
  await bo.review(proposal, await api.send(proposal), 'approve')
  await api.merge(proposal, 1)
  await page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(page)
  const offered = page.getByRole('toolbar', { name: 'Selection', exact: true })
  await hands.wheelToWords('The timeout is', 760)
  await hands.select('30 seconds')
  await hands.click(offered.locator('.comment-button'))
  await hands.type('Why thirty?')
  await hands.click(button(page.locator('#new-thread'), 'Cancel'))

  await hands.click(button(offered, 'Propose a change here'))
  await hands.type('I need more time')
  await page.keyboard.press('Enter')
  await expect(editor(page)).toBeFocused()
  await hands.screen.expectPassage('30 seconds')

  // The same link in a new page, whose diagrams come after the first key.
  const drawDiagrams = await delayRequests(page, '**/mermaid-frame*')
  await page.goto('about:blank')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/2/write#at=${DESIGN.indexOf('30 seconds')}`, { waitUntil: 'commit' })
  await expect(editor(page)).toBeFocused()
  await page.keyboard.type('1')
  await hands.screen.expectPassage('130 seconds')
  await saved(page)
  const before = (await hands.screen.boxOf('130 seconds'))!
  drawDiagrams()
  await expect(page.locator('.cm-diagram img').last()).toBeAttached()
  await hands.screen.atRest()
  expect(Math.abs((await hands.screen.boxOf('130 seconds'))!.y - before.y), 'px that a diagram moves the caret').toBeLessThanOrEqual(LINE)

  // A diagram above the window, in an editor without the focus.
  const drawAgain = await delayRequests(page, '**/mermaid-frame*')
  await page.goto('about:blank')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/2/write#at=${DESIGN.indexOf('Note 13 first')}`, { waitUntil: 'commit' })
  await hands.screen.expectPassage('Note 13 first')
  await expect(page.locator('.cm-diagram')).toBeAttached()
  await page.mouse.move(600, 400)
  await page.mouse.wheel(0, (await hands.screen.boxOf('That ends step 12'))!.y + 20)
  await hands.screen.atRest()
  await editor(page).blur()
  await hands.screen.expectStill('a diagram is drawn above', async () => {
    drawAgain()
    await expect(page.locator('.cm-diagram img')).toBeAttached()
  })

  const rival = await bo.propose(1, 'Quick')
  await bo.edit(rival, '30 seconds', '10 seconds')
  await api.review(rival, await bo.send(rival), 'approve')
  await bo.merge(rival, 1)
  await expect(page.getByRole('article', { name: /^Conflict/ })).toBeAttached()
  await open(page, team, 'write', 2)
  await hands.click(page.getByRole('link', { name: 'Show it' }), { moves: true })
  await hands.screen.expectPassage('130 seconds')
  await hands.screen.atRest()
  expect(await hands.screen.shows('130 seconds')).toBe(true)
  await hands.screen.expectSeen(page.getByRole('article', { name: /^Conflict/ }))
})

test('the wheel moves the editor’s text by just its turn, also beside the text and without the focus', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const hands = new Hands(page)
  // Hard-wrapped paragraphs and short lines of code are what the editor estimates worst.
  const code = `\`\`\`\n${Array.from({ length: 90 }, (_, line) => `call(${line})\n`).join('')}\`\`\``
  const design = longDesign((part) => (part === 14 ? code : undefined), false).replaceAll('twice. ', 'twice.\n')
  await team.restClient(email).createDesign('Payments', design)
  await open(page, team, 'write')
  await editor(page).waitFor()
  await hands.click(page.locator('.outline-list').getByRole('link', { name: 'Part 15', exact: true }), { moves: true })
  const pageHeight = (): Promise<number> => page.evaluate(() => document.body.scrollHeight)
  for (let turn = 0; turn < 12; turn++) {
    const [{ words, y }, height] = [(await hands.screen.marks())[0]!, await pageHeight()]
    await hands.wheel(-300, page.locator('#threads'))
    const after = (await hands.screen.marks()).find((mark) => mark.words === words)
    expect(Math.abs(after!.y - y - 300), `px that “${words}” is off`).toBeLessThan(3)
    expect(Math.abs((await pageHeight()) / height - 1), 'the change of the estimates').toBeLessThan(0.04)
  }
})

test('a jump far into the editor shows previews without waiting for the parser in the background', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Payments', DESIGN)
  await page.addInitScript(() => (window.requestIdleCallback = () => 0))
  await open(page, team, 'write')
  await expect(editor(page)).toContainText('Part 1 describes')
  // With the clock stopped, a busy machine parses as far as an idle one.
  await page.clock.setFixedTime(Date.now())
  await page.locator('.outline-list').getByRole('link', { name: 'Part 37', exact: true }).click()
  await editor(page).getByText('Note 37 third').waitFor()
  expect(await editor(page).textContent()).not.toContain('```mermaid')
})

test('a second round opens at its first point, and a key settles only a passage on the screen', { tag: '@prove' }, async ({ team }) => {
  const [author, { page, email }] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const [ann, rita, hands] = [team.restClient(author.email), team.restClient(email), new Hands(page)]
  const { proposal } = await ann.createDesign('Payments', DESIGN)
  await ann.send(proposal, email)
  const passages = ['Note 9 third', 'Note 17 third', 'Note 22 third', 'The timeout is 30 seconds.']
  const points = []
  for (const passage of passages) points.push(await rita.comment(proposal, passage, `About “${passage}”`))
  await rita.review(proposal, 1, 'request_changes', 'Four points.')
  const authors = new Hands(author.page)
  await open(author.page, team, '')
  await authors.screen.expectPassage(passages[0]!)
  await authors.wheel(2000)
  await authors.click(button(author.page.locator('.review-bar'), 'Answer 4'), { moves: true })
  await authors.screen.expectPassage(passages[0]!)
  await author.page.close()
  // Its thread loses its own anchor, and so is listed first until the server has placed it.
  await ann.edit(proposal, passages[3]!, 'Callers wait for one minute.')
  for (const point of points) await ann.reply(point, 'Done.', 'done')
  await ann.send(proposal)

  await open(page, team, '')
  await hands.screen.expectPassage(passages[0]!)
  await expect(card(page, passages[0]!)).toHaveAttribute('data-active', 'true')
  await hands.wheel(900)
  await hands.press('e', { moves: true })
  await hands.screen.expectPassage(passages[0]!)
  await expect(card(page, passages[0]!)).toHaveAttribute('data-active', 'true')
  await hands.press('e', { moves: true })
  await expect(card(page, passages[1]!)).toHaveAttribute('data-active', 'true')
  await hands.screen.expectPassage(passages[1]!)

  // The rest of a sentence answers no point when its field goes away.
  await hands.press('r')
  await hands.type('Not there')
  await page.locator('textarea:focus').evaluate((field) => addEventListener('keyup', () => field.remove(), { once: true }))
  await hands.screen.expectStill('typing goes on', () => page.keyboard.type(' yet, see the test'))
  await expect(card(page, passages[1]!)).toHaveAttribute('data-active', 'true')
  await expect(page.locator('.rail-head')).toContainText('3 to check')
})

test('the end of a meeting leaves a follower at the revision that was shown', { tag: '@prove' }, async ({ team }) => {
  const { ann, rita, send } = await openReview(team)
  await open(ann, team, 'read?text=1')
  await act(ann, 'Present')
  await button(bar(rita), 'Follow Ann').click()
  const editing = await ann.context().newPage()
  await open(editing, team, 'write')
  await typeAtEnd(editing, 'We launch on Monday.')
  await saved(editing)
  await editing.close()
  await send()
  await expect(rita.getByRole('link', { name: 'Go to revision 2' })).toBeVisible()
  await button(bar(ann), 'End meeting').click()
  await expect(rita.getByText('The meeting has ended.').first()).toBeVisible()
  await new Hands(rita).screen.atRest()
  await expect(rita).toHaveURL(/read\?text=1$/)
  await expect(rita.locator('#judgement')).toBeHidden()
})

test('a list that was wheeled away from its open card stays there when a comment arrives', async ({ team }) => {
  const [{ page, email }, rita] = [await team.signInAs('Ann'), team.addMember('Rita')]
  const [api, ritas, hands] = [team.restClient(email), team.restClient(rita), new Hands(page)]
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nOne replica.\n')
  await api.send(proposal, rita)
  for (let count = 0; count < 14; count++) await ritas.comment(proposal, 'One replica', `Remark ${count}`)
  await open(page, team, 'write')
  const cards = page.locator('article.thread')
  await expect(cards.first()).toHaveAttribute('data-active', 'true')
  await hands.wheelToElement(cards.nth(13))
  await hands.screen.expectSeen(cards.nth(13))
  await ritas.comment(proposal, 'replica', 'One more')
  await expect(cards).toHaveCount(15)
  await hands.screen.atRest()
  expect(await hands.screen.isSeen(cards.nth(13))).toBe(true)
})

test('the last card of a list stays whole when the changes that it offers arrive late', async ({ team }) => {
  const [{ page, email }, rita] = [await team.signInAs('Ann'), team.addMember('Rita')]
  const [api, ritas, hands] = [team.restClient(email), team.restClient(rita), new Hands(page)]
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nOne replica.\n\n## Plan\n\nSoon.\n')
  await api.send(proposal, rita)
  for (let count = 0; count < 9; count++) await ritas.comment(proposal, 'One replica', `Remark ${count}`)
  await api.edit(proposal, 'Soon.', 'Soon.\n\nFirst we copy.\n\nThen we compare.\n\nThen we switch.\n\nThen we delete.')
  const release = await delayRequests(page, '**/threads/offer_changes')
  await open(page, team, 'write')
  const cards = page.locator('article.thread')
  await expect(cards.first()).toHaveAttribute('data-active', 'true')
  await hands.click(page.locator('.rail-head'), { at: { x: 3, y: 3 } })
  for (let count = 0; count < 8; count++) await hands.press(']', { moves: true })
  await expect(cards.last()).toHaveAttribute('data-active', 'true')
  release()
  await expect(cards.last()).toContainText('Which changes answer this?')
  await hands.screen.expectSeen(cards.last())
})

test('where the margin outlasts the text, a form moves no text and a failed comment stays in sight', async ({ team }) => {
  const [{ page, email }, rita] = [await team.signInAs('Ann'), team.addMember('Rita')]
  const [api, ritas, hands] = [team.restClient(email), team.restClient(rita), new Hands(page)]
  const steps = Array.from({ length: 40 }, (_, step) => `Step ${step}.\n\n`).join('')
  const { proposal } = await api.createDesign('Ledger', `# Ledger\n\n${steps}One replica.\n\nNo backups.\n`)
  for (let count = 0; count < 8; count++) await ritas.comment(proposal, 'One replica', `Remark ${count}`)
  await open(page, team, 'read')
  await expect(page.locator('article.thread[data-placed]')).toHaveCount(8)
  await hands.wheel(9000)
  await hands.select('No backups')
  await hands.click(button(page.getByRole('toolbar', { name: 'Selection', exact: true }), 'Comment'))
  await hands.type('Why none?')

  // Read fetches the live text again when a thread arrives.
  const extendTitle = async (word: string): Promise<void> => {
    await api.edit(proposal, '# Ledger', `# Ledger ${word}`)
    await ritas.comment(proposal, word, 'A new title?')
    await expect(page.locator('.desk-text > .prose')).toContainText(word)
    await hands.screen.atRest()
  }
  await extendTitle('plans')
  await cutRequests(page, /threads\/start/)
  await hands.press('ControlOrMeta+Enter')
  await hands.screen.expectSeen(page.locator('.thread.failed'))
  await extendTitle('storage')
  await hands.screen.expectSeen(page.locator('.thread.failed'))
})

test('a window that changes its width keeps the first visible words in place', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const hands = new Hands(page)
  await team.restClient(email).createDesign('Payments', DESIGN)
  for (const view of ['read', 'write']) {
    await open(page, team, view)
    await hands.click(page.locator('.outline-list').getByRole('link', { name: 'Part 15', exact: true }), { moves: true })
    for (const width of [390, 900, 1280]) {
      await hands.wheel(200)
      const { words, y } = (await hands.screen.marks())[0]!
      await page.setViewportSize({ width, height: 800 })
      await hands.screen.atRest()
      const after = (await hands.screen.marks()).find((mark) => mark.words === words)
      // The rest of the paragraph above wraps anew.
      expect(Math.abs((after?.y ?? Infinity) - y), `px that “${words}” moves in ${view} at ${width}`).toBeLessThan(5 * LINE)
    }
  }
})
