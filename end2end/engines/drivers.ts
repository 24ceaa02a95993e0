// Debian's Firefox and WebKit, driven through WebDriver because Playwright supports only its own builds.
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import type { Readable } from 'node:stream'
import { Builder, By, Key, until, type WebDriver, type WebElement } from 'selenium-webdriver'
import firefox from 'selenium-webdriver/firefox.js'
import { freePort } from '../fixtures/servers/port.ts'
import { expect, PASSWORD, test as base, type TestTeam } from '../fixtures/quorum.ts'

const TIMEOUT_MS = 30_000

type UseDriver = (driver: WebDriver) => Promise<void>

/** The second browser of each engine is for a second person. */
export const test = base.extend<Record<'firefox' | 'secondFirefox' | 'webkit' | 'secondWebkit', WebDriver>>({
  firefox: runFirefox,
  secondFirefox: runFirefox,
  webkit: runWebkit,
  secondWebkit: runWebkit,
})

async function runFirefox ({}: object, use: UseDriver): Promise<void> {
  const options = new firefox.Options()
  options.addArguments('-headless', '--width=1280', '--height=860')
  options.setBinary('/usr/bin/firefox-esr')
  const service = new firefox.ServiceBuilder(path.resolve(import.meta.dirname, '../../target/gecko/bin/geckodriver'))
  const driver = await new Builder().forBrowser('firefox').setFirefoxOptions(options).setFirefoxService(service).build()
  await use(driver)
  await driver.quit()
}

async function runWebkit ({}: object, use: UseDriver): Promise<void> {
  // Xvfb picks a free display and writes its number.
  const screen = spawn('Xvfb', ['-displayfd', '3', '-screen', '0', '1400x1000x24', '-nolisten', 'tcp'], { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] })
  const [display] = await once(screen.stdio[3] as Readable, 'data') as [Buffer]
  const port = await freePort()
  const env = { ...process.env, DISPLAY: `:${display.toString().trim()}`, GDK_BACKEND: 'x11', LIBGL_ALWAYS_SOFTWARE: '1' }
  const server = spawn('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], { env, stdio: 'ignore' })
  try {
    await expect.poll(() => fetch(`http://127.0.0.1:${port}/status`).then(({ ok }) => ok, () => false)).toBe(true)
    const binary = fs.readdirSync('/usr/lib').flatMap((system) => ['4.1', '4.0'].map((api) => `/usr/lib/${system}/webkit2gtk-${api}/MiniBrowser`)).find(fs.existsSync)
    const capabilities = { browserName: 'MiniBrowser', 'webkitgtk:browserOptions': { binary, args: ['--automation'] } }
    const driver = await new Builder().usingServer(`http://127.0.0.1:${port}`).withCapabilities(capabilities).build()
    await driver.manage().window().setRect({ x: 0, y: 0, width: 1280, height: 860 })
    await use(driver)
    await driver.quit()
  } finally {
    for (const child of [server, screen]) await stopProcess(child)
  }
}

async function stopProcess (child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, 'exit')
}

export async function signIn (driver: WebDriver, team: TestTeam, email: string): Promise<void> {
  await open(driver, `${team.url}/sign-in`)
  await (await find(driver, '[name=email]')).sendKeys(email)
  await (await find(driver, '[name=password]')).sendKeys(PASSWORD, Key.ENTER)
  await find(driver, 'html[data-hydrated] .places')
}

/** Signs in as Ann, creates a design for each text and returns the URLs of their proposals. */
export async function signInWithDesigns (driver: WebDriver, team: TestTeam, ...texts: string[]): Promise<string[]> {
  const email = team.addMember('Ann')
  const api = team.restClient(email)
  for (const text of texts) await api.createDesign('Ledger', text)
  await signIn(driver, team, email)
  return texts.map((_, index) => `${team.url}/teams/${team.slug}/designs/${index + 1}/proposals/1`)
}

/** Opens a page and waits for hydration. */
export async function open (driver: WebDriver, address: string): Promise<void> {
  await driver.get(address)
  await find(driver, 'html[data-hydrated]')
}

/** Waits for an element and returns it. */
export function find (driver: WebDriver, selector: string): Promise<WebElement> {
  return driver.wait(until.elementLocated(By.css(selector)), TIMEOUT_MS)
}

/** Waits until an element contains the text. */
export async function waitForText (driver: WebDriver, selector: string, words: string): Promise<void> {
  const text = () => driver.executeScript<string>('return document.querySelector(arguments[0])?.textContent ?? ""', selector)
  await expect.poll(text, { intervals: [20] }).toContain(words)
}
