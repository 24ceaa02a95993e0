// Two people press random keys: Edit and Read show the same outline, and undo and redo affect only each person's own edits.
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { picker } from '../fixtures/random.ts'
import { editor, exportedText, openForTwo } from '../fixtures/pages/proposal.ts'

const MINUTES = Number(process.env.QUORUM_TYPIST_MINUTES ?? 1)
const SEED = Number(process.env.QUORUM_SEED ?? 1)

const MARKERS = ['- ', '1. ', '3. ', '- [ ] ', '> ', '## ']
const KEYS = ['Enter', 'Enter', 'Enter', 'Tab', 'Tab', 'Shift+Tab', 'Backspace', 'Control+Backspace', 'ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Delete', 'Home', 'End', 'ControlOrMeta+b', 'ControlOrMeta+i', 'ControlOrMeta+z', 'Control+y']

/** Each typist has their own set of letters. */
interface Typist { page: Page, letters: string }
type Pair = [Typist, Typist]

test('after random typing by two people, Edit and Read agree and undo reverts only their own edits', { tag: '@prove' }, async ({ team }) => {
  test.setTimeout((MINUTES + 2) * 60_000)
  const { ann, bo } = await openForTwo(team, 'a', 'editor')
  const typists: Pair = [{ page: ann.page, letters: 'abcde' }, { page: bo.page, letters: 'PQRST' }]
  // Make the window tall enough to render the whole text.
  for (const { page } of typists) await page.setViewportSize({ width: 1280, height: 2400 })
  const end = Date.now() + MINUTES * 60_000
  let seed = SEED
  for (const { page } of typists) page.on('pageerror', (error) => console.log(`QUORUM_SEED=${seed}: ${error.message}`))
  for (; Date.now() < end; seed++) await test.step(`to play it again: QUORUM_SEED=${seed} QUORUM_PAGES=all make browser ONLY=typist`, () => playRound(typists, seed))
  console.log(`${seed - SEED} texts`)
})

/** Plays one round, starting from an empty text. */
async function playRound (typists: Pair, seed: number): Promise<void> {
  const pick = picker(seed)
  for (const { page } of typists) await page.reload()
  await convergedText(typists)
  await editor(typists[0].page).focus()
  for (const key of ['ControlOrMeta+a', 'Backspace', 'a']) await typists[0].page.keyboard.press(key)
  for (let turn = 0; turn < 10; turn++) {
    await convergedText(typists)
    const typist = pick(typists)
    await editor(typist.page).focus()
    for (let key = 0; key < 6; key++) {
      await randomAction(typist, pick)
      // Outside a list, Tab leaves the editor.
      await editor(typist.page).focus()
    }
    const text = await convergedText(typists)
    await expect.poll(() => exportedText(typist.page)).toBe(text)
    const read = await outline(typist.page, 'read')
    // With the caret on it, a newly started item already counts as an item.
    await editor(typist.page).blur()
    await expect.poll(() => outline(typist.page, 'write'), { message: JSON.stringify(text), timeout: 5_000 }).toEqual(read)
    await editor(typist.page).focus()
    await undoAndRedo(typist, text)
  }
}

async function randomAction ({ page, letters }: Typist, pick: <T>(some: T[]) => T): Promise<void> {
  const word = (): string => pick([...letters]) + pick([...letters])
  const paste = (text: string) => editor(page).evaluate((content, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)
  await pick([
    () => page.keyboard.type(word()),
    () => page.keyboard.type(`\n${pick(MARKERS)}${word()}`),
    () => page.keyboard.press(pick(KEYS)),
    () => page.keyboard.press(pick(KEYS)),
    () => paste(pick([`${word()} ${word()}`, `**${word()}** ${word()}`, `- ${word()}\n- ${word()}`, `1. ${word()}\n2. ${word()}`])),
  ])()
}

async function undoAndRedo ({ page, letters }: Typist, text: string): Promise<void> {
  const others = (text: string): number => [...text].filter((letter) => /[a-eP-T]/.test(letter) && !letters.includes(letter)).length
  await page.keyboard.press('ControlOrMeta+z')
  const undone = await editorText(page)
  expect(others(undone), JSON.stringify([text, undone])).toBeGreaterThanOrEqual(others(text))
  if (undone === text) return
  await page.keyboard.press('Control+y')
  expect(await editorText(page), `undone: ${JSON.stringify(undone)}`).toBe(text)
}

/** Waits until both have the same text and returns it. */
async function convergedText ([one, other]: Pair): Promise<string> {
  await expect.poll(async () => await editorText(one.page) === await editorText(other.page), { intervals: [20] }).toBe(true)
  return await editorText(one.page)
}

function editorText (page: Page): Promise<string> {
  return page.locator('.cm-content[contenteditable="true"]').evaluate((content) => {
    return (content as unknown as { cmTile: { root: { view: { state: { doc: object } } } } }).cmTile.root.view.state.doc.toString()
  })
}

/** Returns the letters with their context: list depth, heading level and whether they are in code. */
function outline (page: Page, view: 'write' | 'read'): Promise<string[]> {
  return page.evaluate(async (view) => {
    const html = view === 'read' ? await (await fetch(location.href.replace(/write$/, 'read'))).text() : ''
    const root = view === 'read' ? new DOMParser().parseFromString(html, 'text/html').querySelector('article .prose, article.prose') : document.querySelector('.cm-content')
    const inWrite = ({ className }: Element) => [/cm-li-(\d)/.exec(className)?.[1] ?? 0, /cm-h(\d)/.exec(className)?.[1] ?? 0, /\bcm-code\b/.test(className)]
    const depth = (element: Element | null | undefined): number => element ? 1 + depth(element.parentElement?.closest('li')) : 0
    const inRead = (at: Element) => [Math.min(6, depth(at.closest('li'))), at.closest('h1, h2, h3, h4, h5, h6')?.tagName[1] ?? 0, at.closest('pre') !== null]
    const found: [string, string][] = []
    const walker = root && document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    for (let node = walker?.nextNode(); node; node = walker?.nextNode()) {
      const [at, letters] = [node.parentElement, node.textContent?.replace(/[^a-eP-T]/g, '')]
      if (!at || !letters || at.closest('.cm-widgetBuffer, .cm-line [contenteditable="false"]')) continue
      const [list, heading, code] = view === 'read' ? inRead(at) : inWrite(at.closest('.cm-line') ?? at)
      const [place, last] = [`list ${list}, heading ${heading}, code ${code}`, found.at(-1)]
      if (last?.[0] === place) last[1] += letters
      else found.push([place, letters])
    }
    return found.map((run) => run.join(': '))
  }, view)
}
