// What Firefox does differently from Chromium.
import { Key } from 'selenium-webdriver'
import { expect } from '../fixtures/quorum.ts'
import { signInWithDesigns, find, open, waitForText, test } from './drivers.ts'

test('a proposal opens offline', async ({ firefox, team, quorum }) => {
  const [proposal] = await signInWithDesigns(firefox, team, '# Ledger\n\nEvery payment is written twice.\n')
  await firefox.executeScript('return navigator.serviceWorker.ready.then(() => true)')
  await open(firefox, `${proposal}/write`)
  await (await find(firefox, '.cm-content[contenteditable="true"]')).sendKeys(Key.chord(Key.CONTROL, Key.END), 'Kept.')
  await waitForText(firefox, '.status-line [aria-hidden]', 'Saved')
  await quorum.stop()
  try {
    // The driver's reload would bypass the service worker.
    await firefox.get(`${proposal}/write`)
    await waitForText(firefox, '.cm-content', 'written twice')
  } finally {
    await quorum.start()
  }
})

test('prose is spell-checked and code is not', async ({ firefox, team }) => {
  const [proposal] = await signInWithDesigns(firefox, team, '# Ledger\n\nProse and `inlne`.\n\n```\nfencd\n```\n')
  await open(firefox, `${proposal}/write`)
  await waitForText(firefox, '.cm-content', 'fencd')
  const checked = (word: string) => firefox.executeScript<boolean>((word: string) => {
    const found = document.evaluate(`.//*[text()[contains(., "${word}")]]`, document.querySelector('.cm-content')!, null, XPathResult.FIRST_ORDERED_NODE_TYPE)
    return (found.singleNodeValue as HTMLElement).spellcheck
  }, word)
  await expect.poll(() => Promise.all(['Prose', 'inlne', 'fencd'].map(checked))).toEqual([true, false, false])
})

test('a tab bar is not a tab stop, even when it scrolls', async ({ firefox, team }) => {
  await signInWithDesigns(firefox, team)
  await open(firefox, `${team.url}/teams/${team.slug}/settings/reviews`)
  await firefox.executeScript(() => {
    const tabs = document.querySelector<HTMLElement>('nav.tabs')!
    tabs.style.maxWidth = '100px'
    tabs.querySelector('a')!.focus()
  })
  await firefox.actions().keyDown(Key.SHIFT).sendKeys(Key.TAB).keyUp(Key.SHIFT).perform()
  expect(await firefox.executeScript('return document.activeElement.closest("nav.tabs") === null')).toBe(true)
})
