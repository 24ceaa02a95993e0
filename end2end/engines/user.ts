// A person with a mouse and a keyboard, in a browser that WebDriver drives.
import { expect } from '@playwright/test'
import { Key, Origin, type WebDriver, type WebElement } from 'selenium-webdriver'
import { cardWith, type PassageAction, type Target, type User } from '../fixtures/pages/user.ts'
import { find, open } from './drivers.ts'

const KEYS: Record<string, string> = {
  // These browsers run only on Linux.
  ControlOrMeta: Key.CONTROL,
  Shift: Key.SHIFT,
  Alt: Key.ALT,
  F10: Key.F10,
  Home: Key.HOME,
  End: Key.END,
  Backspace: Key.BACK_SPACE,
  ArrowDown: Key.ARROW_DOWN,
  Enter: Key.ENTER,
  Escape: Key.ESCAPE,
  Tab: Key.TAB,
  ArrowLeft: Key.ARROW_LEFT,
  ArrowRight: Key.ARROW_RIGHT,
}

/** A place in the window, in whole px. */
interface Spot {
  x: number
  y: number
}

export class DriverUser implements User {
  #clicked: Spot | undefined

  constructor(
    readonly driver: WebDriver,
    readonly url: string,
  ) {}

  async load(path: string): Promise<void> {
    await open(this.driver, `${this.url}${path}`)
  }

  async evaluate<Argument, Result>(script: (argument: Argument) => Result, argument: Argument): Promise<Awaited<Result>> {
    return await this.driver.executeScript<Result>(script, argument)
  }

  async read(target: Target): Promise<string[]> {
    return await this.driver.executeScript(`return (${findAll})(arguments[0]).map((element) => element.textContent)`, target)
  }

  async press(...chords: string[]): Promise<void> {
    const actions = this.driver.actions()
    for (const chord of chords) {
      const keys = chord.split('+').map((name) => KEYS[name] ?? name)
      for (const key of keys) actions.keyDown(key)
      for (const key of keys.toReversed()) actions.keyUp(key)
    }
    await actions.perform()
  }

  async type(text: string): Promise<void> {
    await this.driver.actions().sendKeys(text).perform()
  }

  async activate(target: Target): Promise<void> {
    if (target.menu) await this.activate(target.menu)
    await this.#click(target)
  }

  async focus(target: Target): Promise<void> {
    await this.driver.executeScript('arguments[0].focus()', await this.#find(target))
  }

  async openCard(words: string): Promise<void> {
    await this.#click(cardWith(words), { x: 60, y: 4 })
  }

  async point(target: Target, x: number, y: number): Promise<void> {
    const { width, height } = await (await this.#find(target)).getRect()
    await this.#click(target, { x: x * width, y: y * height })
  }

  async compose(paragraph: string, action: PassageAction): Promise<void> {
    await this.#drag(showLine, await this.#find({ css: '.desk-text p', words: paragraph }))
    await this.activate({ css: '.selection-bar button', words: action })
  }

  async goToLine(words: string): Promise<void> {
    await this.#click({ css: '.cm-line', words })
  }

  async select(words: string): Promise<void> {
    await this.#drag(endsOfLastWords, words)
  }

  /** WebDriver cannot answer the system's dialog, and fills the field behind it instead. */
  async chooseFile(file: string, action: () => Promise<void>): Promise<void> {
    await this.driver.executeScript(() =>
      addEventListener('click', (event) => (event.target as Element).matches('[type=file]') && event.preventDefault()),
    )
    await action()
    await (await find(this.driver, 'body > [type=file]')).sendKeys(file)
  }

  /** Accessibility is checked in Chromium. */
  async audit(): Promise<void> {}

  /** Drags the pointer between the two spots that a function finds in the page. */
  async #drag(findEnds: (argument: never) => Spot[] | Promise<Spot[]>, argument: unknown): Promise<void> {
    const [start, end] = await this.driver.executeScript<[Spot, Spot]>(findEnds, argument)
    await this.driver.actions().move(moveTo(start)).press().move(moveTo(end)).release().perform()
  }

  async #find(target: Target): Promise<WebElement> {
    let found: WebElement[] = []
    await expect(async () => {
      found = await this.driver.executeScript(`return (${findAll})(arguments[0])`, target)
      expect(found, JSON.stringify(target)).toHaveLength(1)
    }).toPass(PATIENCE)
    return found[0]!
  }

  /** Moves the pointer itself, because the driver's own click scrolls the page to a sticky bar. */
  async #click(target: Target, offset: Spot | null = null): Promise<void> {
    await expect(async () => {
      const spot = await this.driver.executeScript<Spot | string>(clickableSpot, await this.#find(target), offset)
      if (typeof spot === 'string') throw new Error(`${JSON.stringify(target)} is ${spot}`)
      // The driver types so fast that WebKit takes the next click on the same spot for a double click.
      if (spot.x === this.#clicked?.x && spot.y === this.#clicked.y) spot.x += 6
      this.#clicked = spot
      await this.driver.actions().move(moveTo(spot)).click().perform()
    }).toPass(PATIENCE)
  }
}

const PATIENCE = { intervals: [25, 50, 100], timeout: 30_000 }

const moveTo = (spot: Spot): Spot & { origin: Origin; duration: number } => ({ ...spot, origin: Origin.VIEWPORT, duration: 0 })

/** Runs in the page, and returns the visible elements that match. */
function findAll(target: Target): Element[] {
  const roots: ParentNode[] = target.within ? findAll(target.within) : [document]
  const found = roots.flatMap((root) => [...root.querySelectorAll(target.css)])
  return found.filter((element) => element.textContent.includes(target.words ?? '') && element.checkVisibility())
}

/** Runs in the page. Returns where to click, or else why not yet. Scrolls to an element that is covered. */
async function clickableSpot(element: Element, offset: Spot | null): Promise<Spot | string> {
  const before = element.getBoundingClientRect()
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
  const { x, y, width, height } = element.getBoundingClientRect()
  if (x !== before.x || y !== before.y || element.matches(':disabled')) return 'moving or disabled'
  const spot = { x: Math.round(x + (offset?.x ?? width / 2)), y: Math.round(y + (offset?.y ?? height / 2)) }
  const hit = document.elementFromPoint(spot.x, spot.y)
  if (element.contains(hit)) return spot
  element.scrollIntoView({ block: 'center' })
  return `${width}×${height} px at ${x}, ${y}, ${hit ? `under ${hit.outerHTML.slice(0, 200)}` : 'outside the window'}`
}

/** Runs in the page, and returns the ends of the words before the caret. */
function endsOfLastWords(words: string): Spot[] {
  const range = getSelection()!.getRangeAt(0).cloneRange()
  range.setStart(range.endContainer, range.endOffset - words.length)
  const { left, right, top, height } = range.getBoundingClientRect()
  return [left + 1, right].map((x) => ({ x: Math.round(x), y: Math.round(top + height / 2) }))
}

/** Runs in the page. Scrolls to a paragraph of one line, and returns that line's ends. */
async function showLine(paragraph: Element): Promise<Spot[]> {
  paragraph.scrollIntoView({ block: 'center', behavior: 'instant' })
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
  const range = document.createRange()
  range.selectNodeContents(paragraph)
  const { left, right, top, height } = range.getBoundingClientRect()
  return [left + 1, right + 4].map((x) => ({ x: Math.round(x), y: Math.round(top + height / 2) }))
}
