// Takes the pictures of the README and the manual from the sample team: `make pictures`.
import { readdirSync, statSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { mergeDialog } from '../fixtures/pages/merge.ts'
import { button, openCard } from '../fixtures/pages/points.ts'
import { act, bar, editor, hydrated, saved, writable } from '../fixtures/pages/proposal.ts'
import { expect } from '../fixtures/quorum.ts'
import { test } from '../fixtures/setups/sample.ts'
import { openShare } from '../fixtures/pages/share.ts'
import { Film, PICTURES, takeStill } from './camera.ts'

const MAX_BYTES = 2_000_000
const DESIGNS = '/teams/sample/designs'

async function open(page: Page, path: string, height = 800): Promise<void> {
  await page.setViewportSize({ width: 1400, height })
  await page.goto(path)
  await hydrated(page)
  await page.mouse.move(0, 0)
}

test.beforeAll(({ sample: { page } }) => button(page, 'Close the guide').click())

test('the second round, still and moving', async ({ sample: { page } }) => {
  await open(page, '/', 560)
  await takeStill(page, 'home')
  await open(page, `${DESIGNS}/2`, 640)
  await expect(page.locator('.diagram-changes')).toBeVisible()
  await openCard(page, 'Is 60 too early?')
  await page.locator('.diagram-change').evaluate((change) => change.scrollIntoView({ block: 'center' }))
  await takeStill(page, 'diagram')
  await page.evaluate(() => scrollTo(0, 0))
  await open(page, '/')
  await open(page, `${DESIGNS}/2`)
  const satisfied = page.locator('.thread[data-active=true]').getByRole('button', { name: 'Satisfied' })
  await expect(page.locator('.point-diff')).toHaveCount(3)
  await expect(page.locator('.diagram-changes')).toBeVisible()
  await takeStill(page, 'second-round')

  const [film, review] = [new Film(page, 'review'), page.getByRole('region', { name: 'Your verdict' })]
  await film.hold(2500)
  for (let checked = 1; checked <= 3; checked++) {
    await film.click(satisfied)
    await expect(page.locator('.thread .point-line')).toHaveCount(checked)
    await film.hold(1800)
  }
  await film.click(review.getByRole('radio', { name: /^Approve/ }))
  await film.hold(400)
  await film.click(button(review, 'Approve'))
  await film.hold(600)
  await film.click(button(bar(page), 'Merge'))
  await expect(mergeDialog(page).getByLabel('What was decided, and why?')).not.toHaveValue('')
  await film.hold(1800)
  await film.click(button(mergeDialog(page), 'Merge'))
  const why = page.getByRole('button', { name: /^Why\?/ }).first()
  await expect(why).toBeVisible()
  await film.hold(1500)
  await film.click(why)
  await expect(page.getByRole('region', { name: 'Why?' })).toBeVisible()
  await film.hold(4000)
  film.save()
})

test('a draft with a table, and Share', async ({ sample: { page } }) => {
  await open(page, `${DESIGNS}/3/write`, 700)
  await writable(page)
  await saved(page)
  await expect(button(page, 'Decided before')).toBeVisible()
  await editor(page)
    .getByRole('cell', { name: 'Nobody' })
    .dblclick({ position: { x: 30, y: 16 } })
  await expect(page.getByRole('toolbar', { name: 'Selection', exact: true })).toBeVisible()
  await takeStill(page, 'grid')
  await open(page, `${DESIGNS}/9`, 560)
  await openShare(page)
  await takeStill(page, 'share')
})

test('a failure that a change causes, and Merge', async ({ sample: { page } }) => {
  await open(page, `${DESIGNS}/5/proposals/2`, 650)
  await expect(page.getByText(/With this change/).first()).toBeVisible()
  await takeStill(page, 'failure')
  await open(page, `${DESIGNS}/4`)
  await act(page, 'Merge')
  await mergeDialog(page)
    .getByLabel('What was decided, and why?')
    .fill('We send each event until the merchant confirms it. Polling would be simpler, but most merchants would not do it.')
  await button(mergeDialog(page), 'Risk').click()
  await page.keyboard.type('The disk can fill up over a long weekend.')
  await takeStill(page, 'merge')
})

test('an amended decision, and a search', async ({ sample: { page } }) => {
  await open(page, `${DESIGNS}/1`, 960)
  await expect(page.getByRole('button', { name: /^Why\?/ }).first()).toBeVisible()
  await takeStill(page, 'amended')
  await open(page, '/teams/sample', 640)
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('combobox').pressSequentially('why do we refund at once')
  await expect(page.getByRole('option', { name: /Refunds within a minute/ }).first()).toBeVisible()
  await takeStill(page, 'search')
})

test('the pictures are light enough for a README', () => {
  expect(readdirSync(PICTURES).reduce((bytes, name) => bytes + statSync(`${PICTURES}/${name}`).size, 0)).toBeLessThan(MAX_BYTES)
})
