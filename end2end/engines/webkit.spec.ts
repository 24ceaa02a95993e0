// What WebKit, the engine of Safari, does differently from Chromium.
import { By, Key, type WebElement } from 'selenium-webdriver'
import { expect } from '../fixtures/quorum.ts'
import { signInWithDesigns, find, open, waitForText, test } from './drivers.ts'

const SAVED = ['.status-line [aria-hidden]', 'Saved'] as const

test('the editor shows its text on every return, including by the Back button', async ({ webkit, team }) => {
  const proposals = await signInWithDesigns(webkit, team, 'Text 0.\n', 'Text 1.\n')
  for (const visit of [0, 1, 0, 1, 0, 1]) {
    await webkit.get(`${proposals[visit]}/write`)
    await waitForText(webkit, '.cm-content', `Text ${visit}.`)
    await waitForText(webkit, ...SAVED)
  }
  await webkit.navigate().back()
  await waitForText(webkit, '.cm-content', 'Text 0.')
  // WebKit's driver cannot always measure an element of a page that it is still restoring.
  await expect(async () => { await (await find(webkit, '.cm-content[contenteditable="true"]')).click() }).toPass({ timeout: 30_000 })
  await webkit.actions().sendKeys('back').perform()
  await waitForText(webkit, '.cm-content', 'back')
  await waitForText(webkit, ...SAVED)
  await open(webkit, `${proposals[0]}/read`)
  await waitForText(webkit, 'article', 'back')
})

test('the palette shows its results', async ({ webkit, team }) => {
  await signInWithDesigns(webkit, team, '# Ledger\n')
  await webkit.actions().keyDown(Key.CONTROL).sendKeys('k').keyUp(Key.CONTROL).perform()
  await find(webkit, 'dialog[open] [role=combobox]:focus')
  await webkit.actions().sendKeys('ledger').perform()
  await waitForText(webkit, '.palette-list', 'D-1')
  const [list, option] = [await find(webkit, '.palette-list'), await find(webkit, '.palette-list [role=option]')]
  expect((await list.getRect()).height).toBeGreaterThan((await option.getRect()).height)
})

test('an empty date field shows no date', async ({ webkit, team }) => {
  const [proposal] = await signInWithDesigns(webkit, team, '# Ledger\n')
  await open(webkit, `${proposal}/read`)
  await webkit.findElement(By.xpath('//button[normalize-space() = "Send for review"]')).click()
  const field = await find(webkit, 'dialog[open] input[type=date]')
  await webkit.findElement(By.xpath('//summary[. = "No due date"]')).click()
  // WebKit takes a screenshot only when something is being painted.
  await webkit.executeScript('document.querySelector("h1").animate({ color: ["red", "blue"] }, { duration: 100, iterations: Infinity })')
  const showsDate = async () => await countColours(field) > 1
  for (const day of ['2027-01-31', '']) {
    await webkit.executeScript('arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event("change", { bubbles: true }))', field, day)
    await webkit.executeScript('arguments[0].scrollIntoView({ block: "center" })', field)
    await expect.poll(showsDate).toBe(day !== '')
  }
})

/** Counts the colours in the left half of an element, inside its border. */
async function countColours (element: WebElement): Promise<number> {
  const driver = element.getDriver()
  return await driver.executeScript(async (element: Element, png: string) => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]))
    const canvas = new OffscreenCanvas(picture.width, picture.height).getContext('2d')!
    canvas.drawImage(picture, 0, 0)
    const { x, y, width, height } = element.getBoundingClientRect()
    return new Set(new Uint32Array(canvas.getImageData(x + 8, y + 8, width / 2, height - 16).data.buffer)).size
  }, element, await driver.takeScreenshot())
}
