// Input method (IME) composition, as for Japanese, which remote edits must not disturb.
import type { CDPSession } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { chooseMode, editor, exportedText, openForTwo, replaceWords, saved, selectWords } from '../fixtures/pages/proposal.ts'
import { open } from '../fixtures/setups/review.ts'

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

const ANDROID = 'Mozilla/5.0 (Linux; Android 15; Pixel 9) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36'

for (const device of ['a computer', 'Android'] as const) {
  test(`composing writes what typing would: ${device}`, async ({ team }) => {
    const { page, email } = await team.signInAs('Ann')
    const blocks = ['So **bold** text', 'Above\n\nBelow', '<!-- Prompt: What changes? -->', 'A day has', '| a | b |\n| --- | --- |\n| c |']
    const text = (): string => `${blocks.join('\n\n')}\n`
    await team.restClient(email).createDesign('Ledger', text())
    const method = await page.context().newCDPSession(page)
    if (device === 'Android') await method.send('Emulation.setUserAgentOverride', { userAgent: ANDROID })
    await open(page, team, 'write')
    await expect(page.locator('.cm-content[aria-autocomplete][aria-busy="false"]')).toBeVisible()
    expect(await editor(page).evaluate((content) => 'editContext' in content && content.editContext !== null)).toBe(device === 'Android')
    /** Composes each word letter by letter, and sends the rest as a phone’s keyboard does. */
    const write = async (...parts: string[]): Promise<void> => {
      for (const part of parts) {
        if (part.length > 1) await compose(method, ...[...part].map((_, at) => part.slice(0, at + 1)))
        await method.send('Input.insertText', { text: part })
      }
    }
    const expectBlock = async (index: number, block: string): Promise<void> => {
      blocks[index] = block
      await expect.poll(() => exportedText(page)).toBe(text())
    }

    await selectWords(page, 'ld** te')
    await write('word')
    await expectBlock(0, 'So **boword**xt')

    await selectWords(page, 'Above\n')
    await page.keyboard.press('ArrowRight')
    await write('Between')
    await expectBlock(1, 'Above\n\nBetween\n\nBelow')

    await editor(page).locator('.cm-line', { hasText: 'What changes?' }).click()
    await write('Little')
    await expectBlock(2, 'Little')

    await selectWords(page, 'has')
    await page.keyboard.press('ArrowRight')
    await write(' ', '60*60*24', ' ', 'or', ' ', '6', '*', '4', '*', '1', ' ', '**long**', ' ', 'hours')
    await expectBlock(3, 'A day has 60*60\\*24 or 6\\*4\\*1 **long** hours')
    await expect(editor(page)).toContainText('A day has 60*60*24 or 6*4*1 long hours')

    await selectWords(page, '| c')
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Tab')
    // A computer's input method reports its key before it composes.
    if (device !== 'Android') await method.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key: 'Process', windowsVirtualKeyCode: 229 })
    await write('cell')
    await expectBlock(4, '| a | b |\n| --- | --- |\n| c | cell |')
  })
}

test('composed text gets its live preview', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', 'So **** it is\n')
  await open(page, team, 'write')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeVisible()
  await selectWords(page, '** it')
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
  await page.keyboard.press('ControlOrMeta+z')
  await expect(editor(page)).toHaveText(/Summary\s*What changes\?$/)
  await expect.poll(() => exportedText(page)).toBe(text)
})

/** Shows each text in turn as the uncommitted composition. */
async function compose (method: CDPSession, ...texts: string[]): Promise<void> {
  for (const text of texts) await method.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
}
