// A review can be used before its WebAssembly has started, and its cards rest until they are needed.
import type { Page } from '@playwright/test'
import { Hands } from '../fixtures/browser/hands.ts'
import { longDesign } from '../fixtures/setups/long-design.ts'
import { button, card, confirmed } from '../fixtures/pages/points.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { delayRequests, expect, test } from '../fixtures/quorum.ts'

const highlighted = (page: Page): Promise<string[]> =>
  page.evaluate(() => [...CSS.highlights.values()].flatMap((all) => [...all].map(String)))

test('cards open and words are selected before the page has started, and only the cards in use wake', async ({ team }) => {
  const [author, rita, { page, email }] = [await team.signInAs('Ann'), await team.signInAs('Rita'), await team.signInAs('Cem')]
  const ann = team.restClient(author.email)
  const { proposal } = await ann.createDesign(
    'Payments',
    longDesign(() => undefined, true),
  )
  await ann.send(proposal, email, rita.email)
  const [api, hands, address] = [team.restClient(rita.email), new Hands(page), `/teams/${team.slug}/designs/1`]
  const threads: string[] = []
  await author.page.goto(`${address}/read`)
  await hydrated(author.page)
  await expect(author.page).toHaveTitle(/^[^(]/)
  for (const part of [1, 2, 9, 14]) threads.push(await api.comment(proposal, `Note ${part} second`, `Why step ${part}?`))
  const [first, second, third, last] = [1, 2, 9, 14].map((part) => card(page, `Why step ${part}?`))
  await expect(author.page, 'the turn comes with the comments').toHaveTitle(/^\(1\)/)
  await author.page.close()

  await test.step('the highlights and cards stand, and what the user has begun goes on', async () => {
    const start = await delayRequests(page, '**/*.wasm')
    await page.goto(address, { waitUntil: 'domcontentloaded' })
    await expect(first!).toHaveAttribute('data-placed')
    expect(await highlighted(page)).toContain('Note 1 second')
    await hands.click(first!, { at: { x: 60, y: 4 } })
    await expect(first!).toHaveAttribute('data-active', 'true')
    await hands.select('Part 1 describes')
    const comment = button(page.getByRole('toolbar', { name: 'Selection', exact: true }), 'Comment')
    await expect(comment).toBeVisible()
    await hands.screen.expectStill('the page starts', async () => {
      start()
      await expect(first!.getByText('Reply', { exact: true })).toBeVisible()
    })
    await hands.click(comment)
    await expect(page.locator('#new-thread blockquote')).toHaveText('Part 1 describes')
    await hands.press('Escape')
  })

  await test.step('a change wakes its own card, and is fetched by one operation', async () => {
    await api.reply(threads[2]!, 'And when?')
    await expect(third!).toContainText('And when?')
    const asked = new Set<string>()
    page.on('request', (request) => request.url().includes('/rpc/') && asked.add(new URL(request.url()).pathname))
    await api.comment(proposal, 'Note 5 second', 'Who pays?')
    await expect(card(page, 'Who pays?')).toHaveAttribute('data-placed')
    expect([...asked]).toEqual(['/rpc/proposals/refresh'])
    await expect(page.locator('article[data-resting] .prose')).toHaveText(['Why step 2?', 'Why step 14?'])
  })

  await test.step('the keyboard, Find and the click of a screen reader reach a resting card', async () => {
    await first!.focus()
    await first!.getByText('Follow-up').press('Tab')
    await expect(second!.getByRole('link', { name: /^Link to this comment/ })).toBeFocused()
    await expect(second!).toHaveAttribute('data-active', 'true')
    expect(await page.evaluate('find("Why step 14?", false, false, true)')).toBe(true)
    await last!.getByLabel('React', { exact: true }).dispatchEvent('click')
    await expect(last!.getByRole('group', { name: 'Reactions' })).toBeAttached()
  })

  await test.step('Satisfied is not replayed', async () => {
    await ann.reply(threads[0]!, 'See above.', 'done')
    const start = await delayRequests(rita.page, '**/*.wasm')
    await rita.page.goto(address, { waitUntil: 'domcontentloaded' })
    const satisfied = button(card(rita.page, 'Why step 1?'), 'Satisfied')
    await satisfied.click()
    await rita.page.keyboard.type('re')
    start()
    await hydrated(rita.page)
    await ann.reply(threads[1]!, 'It is needed.')
    await expect(card(rita.page, 'It is needed.')).toBeAttached()
    await confirmed(rita.page)
    await expect(satisfied).toBeVisible()
  })
})
