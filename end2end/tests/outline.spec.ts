// The outline beside a text: the current heading, navigation and narrow screens.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { editor, openForTwo } from '../fixtures/pages/proposal.ts'
import { openInRead } from '../fixtures/setups/reading.ts'

test('the outline marks the current heading and collapses', async ({ team }) => {
  const paragraph = `${'Words to scroll past. '.repeat(150)}\n\n`
  const { page } = await openInRead(team, ['# Ledger', '## Storage', '### Disks', '### Tapes', '## Network'].map((heading) => `${heading}\n\n${paragraph}`).join(''))
  await page.setViewportSize({ width: 1500, height: 800 })
  const outline = page.getByRole('navigation', { name: 'Outline' })
  const here = outline.locator('[aria-current=location]')
  await expect(here).toHaveText('Top')
  await outline.getByRole('link', { name: 'Tapes' }).click()
  await expect(here).toHaveText('Tapes')
  const fold = outline.getByRole('button', { name: 'Subsections of “Storage”' })
  await fold.click()
  await expect(fold).toHaveAttribute('aria-expanded', 'false')
  await expect(outline.getByRole('link')).toHaveText(['Top', 'Storage', 'Network'])
  // In a collapsed part, the visible parent heading is marked.
  await expect(here).toHaveText('Storage')
  await audit(page)
  // On a narrow screen the outline is a drawer.
  await page.setViewportSize({ width: 390, height: 800 })
  await expect(outline.getByRole('link')).toHaveCount(0)
  await page.getByRole('button', { name: 'Outline and status' }).click()
  await expect(outline.getByRole('link')).toHaveText(['Top', 'Storage', 'Network'])
  await outline.getByRole('link', { name: 'Network' }).click()
  await expect(outline).toBeHidden()
  await expect(page.getByRole('heading', { name: 'Network' })).toBeInViewport()
})

test('the outline marks the chosen heading, even when others follow closely or the text ends', async ({ team }) => {
  const paragraph = `${'Words to scroll past. '.repeat(150)}\n\n`
  const { page } = await openInRead(team, `# Ledger\n\n${paragraph}## Storage\n\n### Disks\n\n${paragraph}## Network\n\nOne.\n\n## Clocks\n\nTwo.\n\n## People\n\nThree.\n`)
  await page.setViewportSize({ width: 1500, height: 800 })
  const outline = page.getByRole('navigation', { name: 'Outline' })
  await expect(outline.locator('[aria-current=location]')).toHaveText('Top')
  for (const heading of ['Storage', 'Disks', 'Clocks', 'People', 'Network']) {
    await outline.getByRole('link', { name: heading }).click()
    await expect(outline.locator('[aria-current=location]')).toHaveText(heading)
  }
})

test('a long outline scrolls to the current heading', async ({ team }) => {
  const { page } = await openInRead(team, Array.from({ length: 60 }, (_, at) => `## Part ${at + 1}\n\n${'Words to scroll past. '.repeat(50)}\n\n`).join(''))
  await page.setViewportSize({ width: 1500, height: 600 })
  const here = page.getByRole('navigation', { name: 'Outline' }).locator('[aria-current=location]')
  await expect(here).toHaveText('Part 1')
  for (const part of [50, 2]) {
    const heading = page.locator(`#s-part-${part}`)
    await heading.evaluate((heading) => heading.scrollIntoView())
    await expect(here).toHaveText(`Part ${part}`)
    await expect(here).toBeInViewport({ ratio: 1 })
    await expect(heading).toBeInViewport()
  }
})

test('in the editor, the outline leads to a heading that has moved since the outline was fetched', async ({ team }) => {
  const paragraph = `${'Words to scroll past. '.repeat(150)}\n\n`
  const { ann: { page } } = await openForTwo(team, `## Storage\n\n${paragraph}## Network\n\n${paragraph}`, 'editor')
  await page.setViewportSize({ width: 1500, height: 600 })
  const link = page.getByRole('navigation', { name: 'Outline' }).getByRole('link', { name: 'Network' })
  await expect(link).toBeVisible()
  await page.route('**/rpc/proposals/outline*', () => {})
  await editor(page).getByText('Storage').click()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.insertText('New words above. '.repeat(150))
  await link.click()
  await expect.poll(async () => (await editor(page).getByText('Network').boundingBox())?.y).toBeLessThan(100)
  await expect(editor(page).getByText('Network')).toBeInViewport({ ratio: 1 })
})
