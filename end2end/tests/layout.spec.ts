// Text layout: stable scrolling during remote edits, right-to-left text, printing and copying lists.
import { expect, test } from '../fixtures/quorum.ts'
import { boxOf, chooseMode, editor, exportedText, openForTwo, replaceWords } from '../fixtures/pages/proposal.ts'
import { openInRead } from '../fixtures/setups/reading.ts'

test('the viewport stays still when someone types above it, with or without a caret', async ({ team }) => {
  const paragraphs = Array.from({ length: 80 }, (_, n) => `Paragraph ${n}.`)
  const { ann, bo } = await openForTwo(team, `# Ledger\n\nTop.\n\n${paragraphs.join('\n\n')}\n`, 'editor')
  await replaceWords(ann.page, 'Paragraph 40.', 'Here.')
  await expect(editor(ann.page).getByText('Here.')).toBeInViewport()
  for (const [round, hasCaret] of [true, false].entries()) {
    if (!hasCaret) await editor(ann.page).blur()
    const before = (await boxOf(ann.page, 'Here.')).y
    await replaceWords(bo.page, 'Top.', 'One.\nTwo.\nThree.\nTop.')
    // This edit comes after the one above, so seeing it proves that both arrived.
    await replaceWords(bo.page, `Paragraph ${41 + round}.`, `Round ${round}.`)
    await expect(editor(ann.page)).toContainText(`Round ${round}.`)
    await expect.poll(async () => Math.abs((await boxOf(ann.page, 'Here.')).y - before)).toBeLessThan(3)
  }
  expect(await exportedText(ann.page)).toContain('Three.')
})

test('Hebrew runs from the right and English from the left, rendered and in the editor', async ({ team }) => {
  const { page } = await openInRead(team, '# Ledger\n\nשלום עולם\n\nHello world\n\n- مرحبا\n')
  for (const mode of ['Edit', 'Read'] as const) {
    await chooseMode(page, mode)
    await expect(page.locator(mode === 'Read' ? '.prose' : '.cm-content')).toContainText('مرحبا')
    const left = (await boxOf(page, 'Hello')).x
    for (const words of ['שלום', 'مرحبا']) await expect.poll(async () => (await boxOf(page, words)).x - left).toBeGreaterThan(400)
  }
})

test('a wide table and a long formula fit on paper, and a list is copied with its numbers and bullets', async ({ team }) => {
  const cells = (cell: string) => `|${` ${cell} |`.repeat(14)}\n`
  const { page, context } = await openInRead(team, `3. Stop\n4. Copy\n   - rows\n\n${cells('Unbreakable')}${cells('-')}${cells('1')}\n$$\n${'x + '.repeat(60)}z\n$$\n`)
  const lastTerm = page.locator('.katex-html .mord').last()
  await lastTerm.waitFor()
  await context.grantPermissions(['clipboard-read'])
  await page.locator('.prose ol').evaluate((list) => getSelection()?.selectAllChildren(list))
  await page.getByRole('button', { name: 'Comment', exact: true }).waitFor()
  await page.keyboard.press('ControlOrMeta+c')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('3. Stop\n4. Copy\n    - rows')

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  // The width of A4 without its margins.
  await page.setViewportSize({ width: 680, height: 800 })
  await expect(page.getByRole('columnheader').last()).toBeInViewport({ ratio: 1 })
  await expect(lastTerm).toBeInViewport({ ratio: 1 })
})
