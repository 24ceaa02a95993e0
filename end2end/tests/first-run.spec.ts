// The first visit: from the printed link to a merged review and an open "Why?", led by the guide alone.
import type { Locator, Page } from '@playwright/test'
import { continueAs } from '../fixtures/pages/continue-as.ts'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { Hands } from '../fixtures/browser/hands.ts'
import { mergeDialog } from '../fixtures/pages/merge.ts'
import { button } from '../fixtures/pages/points.ts'
import { bar, hydrated, openSendDialog, saved } from '../fixtures/pages/proposal.ts'
import { audit, collectErrors, expect, test } from '../fixtures/quorum.ts'
import { setUp } from '../fixtures/setups/sample.ts'
import type { Servers } from '../fixtures/servers/servers.ts'

const MAX_GESTURES = 20

/** Somebody who never scrolls, and clicks only what is in plain sight. */
class Visitor {
  gestures = 0
  readonly errors: string[] = []
  readonly guide: Locator
  readonly #hands: Hands

  constructor(readonly page: Page) {
    this.guide = page.getByRole('region', { name: 'Your first review' })
    this.#hands = new Hands(page)
    collectErrors(page, this.errors)
  }

  static async arrive(servers: Servers, viewport: { width: number; height: number }): Promise<Visitor> {
    const server = await servers.start()
    const visitor = new Visitor(await (await servers.newContext({ baseURL: server.url, viewport })).newPage())
    await visitor.page.goto(server.setUpLink())
    await hydrated(visitor.page)
    await setUp(visitor.page, 'Nora New', 'nora@example.org')
    await visitor.page.waitForURL(/\/teams\/sample\/designs\/2/)
    await hydrated(visitor.page)
    return visitor
  }

  async click(target: Locator, moves = false): Promise<void> {
    this.gestures++
    await this.#hands.click(target, { moves })
  }

  async expectStep(words: string | RegExp): Promise<void> {
    const step = this.guide.locator('[aria-current=step]')
    await expect(step).toContainText(words)
    await this.#hands.screen.expectSeen(step)
  }

  async checkPoints(): Promise<void> {
    for (let checked = 0; checked < 3; checked++) {
      await expect(this.page.locator('.thread[data-resolved=true]')).toHaveCount(checked)
      await this.click(this.page.locator('.thread[data-active=true]').getByRole('button', { name: 'Satisfied' }), true)
    }
  }

  async approveAndMerge(): Promise<void> {
    const review = this.page.getByRole('region', { name: 'Your verdict' })
    await this.expectStep('Approve')
    await this.click(review.getByRole('radio', { name: /^Approve/ }))
    await this.click(button(review, 'Approve'))
    await this.expectStep('Choose Merge')
    await this.click(button(bar(this.page), 'Merge'))
    await expect(mergeDialog(this.page).getByLabel('What was decided, and why?')).not.toHaveValue('')
    await this.click(button(mergeDialog(this.page), 'Merge'), true)
  }

  async openWhy(): Promise<void> {
    await this.expectStep('Open a “Why?”')
    await this.click(this.page.getByRole('button', { name: /^Why\?/ }).first(), true)
    await this.#hands.screen.expectSeen(this.page.getByRole('region', { name: 'Why?' }))
    await this.expectStep('Write your own design')
  }
}

/** Runs in the page, and counts the hints in the first frame in which one can type. */
async function countFirstHints(): Promise<number> {
  while (!document.querySelector('.cm-content[contenteditable=true]')) await new Promise(requestAnimationFrame)
  return document.querySelectorAll('.cm-hint').length
}

test('the guide leads from the printed link to a merged review and a "Why?"', { tag: '@main' }, async ({ servers }) => {
  const visitor = await Visitor.arrive(servers, { width: 1440, height: 900 })
  const { page, guide } = visitor
  await expect(guide).toContainText('In this sample you reviewed Mira’s design, and she has answered.')
  await expect(guide.locator(':focus')).toHaveCount(0)
  expect(await page.evaluate(() => scrollY), 'the first passage was in sight').toBe(0)
  await expect(page.getByRole('heading', { name: 'Summary' })).toBeInViewport()
  const served = await (await page.request.get(page.url())).text()
  expect(served.match(/aria-label="What changed here"/g), 'the cards come with their diffs').toHaveLength(3)
  await audit(page)
  await visitor.checkPoints()
  await expect(page.getByRole('status').filter({ hasText: 'Done: Check your three answered comments. Next: Approve.' })).toHaveCount(1)
  await visitor.approveAndMerge()
  await visitor.openWhy()
  expect(visitor.gestures).toBeLessThanOrEqual(MAX_GESTURES)

  await test.step('the ticks survive a reload, and ⋯ brings a closed guide back', async () => {
    await visitor.click(button(guide, 'Close the guide'))
    await page.reload()
    await hydrated(page)
    await visitor.click(button(bar(page), 'More about this design'))
    await expect(guide).toHaveCount(0)
    await visitor.click(button(bar(page), 'Show the guide'))
    await expect(guide.locator('[data-state=done]')).toHaveCount(4)
  })

  await test.step('the last step opens New design in the own team, and ends the guide', async () => {
    await expect(guide.getByRole('link', { name: 'Try a whole review here' })).toHaveAttribute('href', '/teams/sample/designs/new')
    await visitor.click(guide.getByRole('link', { name: 'start for real in your team' }), true)
    await expect(page.getByRole('dialog', { name: /^New design/ })).toBeVisible()
    expect(page.url()).not.toContain('/sample/')
    await page.goBack()
    await expect(page.locator(':root')).toHaveAttribute('data-guide', 'closed')
  })

  await test.step('a template has its hints from the start, and whoever is alone in a team is told so', async () => {
    await page.goForward()
    await page.getByLabel('Title').fill('Trial length')
    await page.getByRole('radio', { name: /^Decision/ }).check()
    const hintsAtFirst = page.evaluate(countFirstHints)
    await page.getByRole('button', { name: /Create/ }).click()
    expect(await hintsAtFirst).toBeGreaterThan(0)
    await saved(page)
    await expect(button(bar(page), 'Invite a colleague')).toBeVisible()
    const dialog = await openSendDialog(page)
    await button(dialog, 'Remove them').click()
    await expect(page.locator('.cm-content')).not.toContainText('Options')
    await expect(dialog).toContainText('Type a colleague’s address to invite them.')
    await button(dialog, 'Send without reviewers').click()
    await button(bar(page), 'Ask a reviewer').click()
    await expect(page.getByRole('combobox', { name: 'More reviewers' })).toBeFocused()
  })

  await test.step('a new token is not for the sample', async () => {
    await page.goto(new URL('/settings/tokens', page.url()).href)
    await hydrated(page)
    const dialog = await openDialog(page, 'Add a token')
    await expect(dialog.locator('select[name="team"]')).not.toHaveValue('sample')
  })
  expect(visitor.errors).toEqual([])
})

test('on a phone the guide covers nothing, and finds the way back after a detour', { tag: '@prove' }, async ({ servers }) => {
  const visitor = await Visitor.arrive(servers, { width: 390, height: 844 })
  const { page, guide } = visitor
  await expect(guide.getByRole('listitem')).toHaveCount(1)
  await page.goto('/teams/sample')
  await visitor.click(guide.getByRole('link', { name: 'Back to your first review' }), true)
  await expect(guide).toContainText('In this sample you reviewed Mira’s design, and she has answered.')
  await continueAs(page, 'Jonas')
  await visitor.expectStep('Choose Nora at the top')
  await continueAs(page, 'Nora')
  await visitor.checkPoints()
  await visitor.approveAndMerge()
  await visitor.openWhy()
  expect(visitor.gestures).toBeLessThanOrEqual(MAX_GESTURES)
  expect(visitor.errors).toEqual([])
})
