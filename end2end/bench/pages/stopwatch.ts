// Times a gesture inside the page, until the end of the first frame that shows its result.
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'

/** An element that shows the result, with words that it must contain. */
export interface Result {
  css: string
  words?: string
  /** What an impatient user clicks in every frame until then. */
  pressed?: string
}

declare global {
  interface Window {
    measured: Promise<number>
  }
}

/** How long a pointer rests on its target before the click. */
const AIMING_MS = 200
const TRACED = ['devtools.timeline', 'disabled-by-default-devtools.timeline', 'disabled-by-default-v8.cpu_profiler', 'blink.user_timing']

/** Runs in the page. The time counts from the next click, or else from the start of the navigation. */
function watch({ css, words = '', pressed, fromClick }: Result & { fromClick: boolean }): void {
  if (window !== top) return
  const isShown = (): boolean => [...document.querySelectorAll(css)].some((element) => words === '' || element.textContent.includes(words))
  if (isShown()) throw new Error(`${css} is there before the gesture`)
  window.measured = new Promise((resolve) => {
    const look = (start: number): void => {
      requestAnimationFrame(() => {
        if (pressed) document.querySelector<HTMLElement>(pressed)?.click()
        if (isShown())
          void scheduler.postTask(() => resolve(performance.measure('gesture', { start }).duration), { priority: 'user-blocking' })
        else look(start)
      })
    }
    if (fromClick) addEventListener('click', ({ timeStamp }) => look(timeStamp), { capture: true, once: true })
    else look(0)
  })
}

async function time(name: string, page: Page, gesture: () => Promise<unknown>): Promise<number> {
  const [folder, browser] = [process.env.TRACES, page.context().browser()]
  if (folder) await browser?.startTracing(page, { path: path.join(folder, `${name.replace(/\W+/g, '-')}.json`), categories: TRACED })
  await gesture()
  const measured = await page.evaluate(() => window.measured)
  if (folder) await browser?.stopTracing()
  return measured
}

export async function timeOpening(name: string, page: Page, address: string, result: Result): Promise<number> {
  await page.addInitScript(watch, { ...result, fromClick: false })
  return await time(name, page, () => page.goto(address))
}

export async function timeClick(name: string, target: Locator, result: Result): Promise<number> {
  const page = target.page()
  await page.evaluate(watch, { ...result, fromClick: true })
  await target.hover()
  return await time(name, page, async () => {
    await page.waitForTimeout(AIMING_MS)
    await page.mouse.down()
    await page.mouse.up()
  })
}
