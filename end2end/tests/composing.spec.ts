// Input method (IME) composition, as for Japanese, which remote edits must not disturb.
import type { CDPSession } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { chooseMode, editor, exportedText, openForTwo, replaceWords, saved } from '../fixtures/proposal.ts'
import { open } from '../fixtures/review.ts'

/** Where Ann composes, and where Bo types at the same time. */
const PLACES = [['Head', 'one'], ['Plain', 'two'], ['bold', 'three'], ['Item', 'four'], ['Cell', 'five']] as const
const TEXT = '# Head one\n\nPlain two\n\nSo **bold** three\n\n- Item four\n\n| a | b |\n| --- | --- |\n| Cell | five |\n'

for (const mode of ['Edit', 'Suggest'] as const) {
  test(`composed text is inserted once while someone else types beside it: ${mode}`, { tag: mode === 'Edit' ? [] : '@prove' }, async ({ team }) => {
    const { ann: { page }, bo } = await openForTwo(team, TEXT, 'editor')
    await chooseMode(page, mode)
    if (mode === 'Suggest') await expect(editor(page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
    await expect(page.locator('.cm-content[aria-autocomplete][aria-busy="false"]')).toBeVisible()
    const method = await page.context().newCDPSession(page)
    const bosCaret = editor(page).locator('.cm-other-caret')
    for (const [place, beside] of PLACES) {
      // Retyping the word puts the caret after it.
      await replaceWords(page, place, place)
      await compose(method, 'k')
      await replaceWords(bo.page, beside, `${beside}!`)
      // The caret arrives after the text that was typed there.
      await expect(bosCaret).toBeVisible()
      await compose(method, 'か', 'かんj', '漢字')
      await method.send('Input.insertText', { text: '漢字' })
      await expect(editor(page)).toContainText(`${place}漢字`)
      await expect(editor(page)).toContainText(`${beside}!`)
      await editor(bo.page).blur()
      await expect(bosCaret).toHaveCount(0)
    }
    await saved(page)
    const written = PLACES.reduce((text, [place, beside]) => text.replace(place, mode === 'Edit' ? `${place}漢字` : place).replace(beside, `${beside}!`), TEXT)
    expect(await exportedText(page)).toBe(written)
  })
}

test('composed text gets its live preview', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', 'So **** it is\n')
  await open(page, team, 'write')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeVisible()
  await replaceWords(page, '****', '****')
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('ArrowLeft')
  const method = await page.context().newCDPSession(page)
  await compose(method, 'か', '漢字')
  await method.send('Input.insertText', { text: '漢字' })
  await expect(editor(page).locator('.cm-strong')).toContainText('漢字')
})

test('a word that is composed slowly over a prompt is inserted once, and undone in one step', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const text = '# Ledger\n\n## Summary\n\n<!-- Prompt: What changes? -->\n'
  await team.restClient(email).createDesign('Ledger', text)
  await page.clock.install()
  await open(page, team, 'write')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeFocused()
  const method = await page.context().newCDPSession(page)
  for (const spelling of ['k', 'か', 'かんj', '漢字']) {
    await compose(method, spelling)
    await expect(editor(page)).toContainText(spelling)
    await page.clock.fastForward(1_000)
  }
  await method.send('Input.insertText', { text: '漢字' })
  await expect.poll(() => exportedText(page)).toBe('# Ledger\n\n## Summary\n\n漢字\n')
  await page.keyboard.press('Control+z')
  await expect(editor(page)).toHaveText(/Summary\s*What changes\?$/)
  await expect.poll(() => exportedText(page)).toBe(text)
})

/** Shows each text in turn as the uncommitted composition. */
async function compose (method: CDPSession, ...texts: string[]): Promise<void> {
  for (const text of texts) await method.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
}
