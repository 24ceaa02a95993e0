// Takes pictures of every page on a phone, a tablet and a desktop, in light and dark: `make looks`. It compares nothing.
import { resolve } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, PASSWORD } from '../fixtures/quorum.ts'
import { act, editor, hydrated, openSendDialog, openVerdict, saved } from '../fixtures/pages/proposal.ts'
import { openSampleAs } from '../fixtures/setups/sample-people.ts'
import { test } from '../fixtures/setups/sample.ts'

const FOLDER = resolve(import.meta.dirname, '../../target/looks')

const WIDTHS = { phone: { width: 390, height: 844 }, tablet: { width: 768, height: 1024 }, screen: { width: 1440, height: 900 } }

/** A screenshot's name, the page's path, and an optional step to run first. */
type Screenshot = [name: string, path: string, prepare?: (page: Page) => Promise<void>]

const D = '/teams/sample/designs'

const VISITOR: Screenshot[] = [
  ['sign-in', '/sign-in'],
  ['forgotten', '/forgotten'],
  ['reset', '/reset/a-link-that-was-used'],
  ['invitation', '/invitations/a-link-that-was-used'],
  ['offline', '/offline'],
]

const MEMBER: Screenshot[] = [
  ['home', '/'],
  ['home-all-teams', '/?teams=all'],
  ['decisions', '/decisions'],
  ['team-decisions', '/teams/sample/decisions'],
  ['team', '/teams/sample'],
  ['team-found', '/teams/sample?q=refund'],
  ['map', '/teams/sample/map'],
  ['team-empty', '/teams/platform'],
  ['team-nothing-found', '/teams/sample?q=nothing+like+it'],
  ['new-design', `${D}/new`],
  ['people', '/teams/sample/people'],
  ['groups', '/teams/sample/people/groups'],
  ['team-settings', '/teams/sample/settings/general'],
  ['team-reviews', '/teams/sample/settings/reviews'],
  ['team-integrations', '/teams/sample/settings/integrations'],
  ['team-template', '/teams/sample/settings/templates/design'],
  ['team-access', '/teams/sample/settings/access'],
  ['settings', '/settings'],
  ['settings-notifications', '/settings/notifications'],
  ['settings-security', '/settings/security'],
  ['settings-tokens', '/settings/tokens'],
  ['rules', '/teams/sample/people/rules'],
  ['import', '/teams/platform/import'],
  ['remove-sample', '/teams/sample/remove-sample'],
  ['operator', '/operator'],
  ...['accounts', 'teams', 'sign-in', 'guests', 'mail', 'events'].map((section): Screenshot => [`operator-${section}`, `/operator/${section}`]),
  ['design', `${D}/1`],
  ['why', `${D}/1`, async (page) => {
    await page.getByRole('button', { name: /^Why\?/ }).first().click()
    await expect(page.getByRole('region', { name: 'Why?' })).toBeVisible()
  }],
  ['design-details', `${D}/5?details=open`],
  ['design-proposed', `${D}/3`],
  ['design-rejected', `${D}/6`],
  ['history', `${D}/1/history`],
  ['decision', `${D}/1/decisions/1`],
  ['write', `${D}/2/proposals/1/write`, waitForEditor],
  ['read', `${D}/2/proposals/1/read`],
  ['architecture', `${D}/2/proposals/1/architecture`],
  ['timeline', `${D}/2/proposals/1/history`],
  ['review', `${D}/2/proposals/1/review?from=1&to=2`],
  ['verdict', `${D}/2/proposals/1/review?from=1&to=2`, async (page) => { await openVerdict(page) }],
  ['review-source', `${D}/2/proposals/1/review?from=1&to=2&view=source`],
  ['amendment', `${D}/5/proposals/2`],
  ['merged', `${D}/1/proposals/1/read`],
  ['closed', `${D}/6/proposals/1/read`],
  ['send-for-review', `${D}/3/proposals/1/read`, async (page) => {
    await expect(await openSendDialog(page)).toBeVisible()
  }],
  ['merge', `${D}/4/proposals/1/review`, async (page) => {
    await act(page, 'Merge')
    await expect(page.getByRole('dialog', { name: 'Merge' })).toBeVisible()
  }],
  ['meeting', `${D}/2/proposals/1/read?text=2`, async (page) => {
    await act(page, 'Present')
    await expect(page.getByLabel('Outcome', { exact: true })).toBeVisible()
  }],
  ['help', '/help'],
  ['not-found', '/nothing-here'],
]

test('pictures of the signed-out pages', async ({ sample, browser }) => {
  const context = await browser.newContext({ baseURL: sample.server.url, reducedMotion: 'reduce' })
  await takeScreenshots(await context.newPage(), VISITOR)
  await context.close()
})

for (const place of MEMBER) {
  test(`pictures of the page “${place[0]}”`, async ({ sample }) => {
    await takeScreenshots(sample.page, [place])
  })
}

for (const [name, person, design] of [['second-round', 'Fay', 2], ['answering', 'Mira', 9]] as const) {
  test(`pictures of the page “${name}”`, async ({ sample, servers }) => {
    await takeScreenshots(await openSampleAs(sample, servers, person), [[name, `${D}/${design}/proposals/1`, showPoints]])
  })
}

test('pictures of the pages of somebody new', async ({ sample, servers }) => {
  const email = 'new@example.org'
  sample.server.createAccount(email, 'Noor New')
  const context = await servers.newContext({ baseURL: sample.server.url })
  await context.request.post('/rpc/accounts/sign_in', { form: { email, password: PASSWORD }, headers: { origin: sample.server.url } })
  const page = await context.newPage()
  await takeScreenshots(page, [['home-no-team', '/']])
  sample.server.command('team', 'add', '--team', 'platform', '--account', email, '--role', 'editor')
  await takeScreenshots(page, [['home-empty', '/'], ['decisions-empty', '/decisions']])
})

/** Takes each page at three widths in two themes. The phone width uses touch and hides scrollbars. */
async function takeScreenshots (page: Page, places: Screenshot[]): Promise<void> {
  const browser = await page.context().newCDPSession(page)
  for (const [name, path, prepare] of places) {
    for (const [width, viewport] of Object.entries(WIDTHS)) {
      const isPhone = width === 'phone'
      await browser.send('Emulation.setTouchEmulationEnabled', { enabled: isPhone })
      await browser.send('Emulation.setScrollbarsHidden', { hidden: isPhone })
      await page.setViewportSize(viewport)
      await page.goto(path)
      await hydrated(page)
      await prepare?.(page)
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
        await page.evaluate(async () => { await document.fonts.ready })
        await normalisePage(page)
        await saveWhenStill(page, `${FOLDER}/${name}-${width}-${colorScheme}.png`)
      }
    }
  }
}

/** Saves a picture once two in a row are the same, because parts of a page load after hydration. */
async function saveWhenStill (page: Page, path: string): Promise<void> {
  let previous = ''
  await expect.poll(async () => {
    const picture = (await page.screenshot({ path, animations: 'disabled', caret: 'hide', scale: 'css' })).toString('base64')
    const isStill = picture === previous
    previous = picture
    return isStill
  }).toBe(true)
}

/** Normalises what differs between runs: timestamps, and avatar colours derived from ids. */
async function normalisePage (page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const time of document.querySelectorAll('time')) {
      if (time.dateTime.includes('T')) time.dateTime = new Date(Date.now() - 2 * 3600_000).toISOString()
      time.textContent = time.dateTime.includes('T') ? '2 hours ago' : '2026-11-02 09:00 UTC'
    }
    for (const avatar of document.querySelectorAll('.avatar')) {
      const name = avatar.getAttribute('title') ?? ''
      avatar.className = avatar.className.replace(/hue-\d/, `hue-${(name.length + name.charCodeAt(0)) % 8}`)
    }
  })
}

/** Waits for the list of points, which a tablet keeps in a drawer. */
async function showPoints (page: Page): Promise<void> {
  if (page.viewportSize()?.width === WIDTHS.tablet.width) await page.getByRole('button', { name: /^Comments/ }).click()
  await expect(page.locator('#threads.list .thread[data-active=true]')).toBeVisible()
}

/** Waits until the editor is open and its text is saved. */
async function waitForEditor (page: Page): Promise<void> {
  await editor(page).waitFor()
  await saved(page)
}
