// Every page and dialog passes axe, does not overflow horizontally on a desktop or phone, and works by keyboard.
import type { Page } from '@playwright/test'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { copyInvitation, pick } from '../fixtures/pages/picker.ts'
import { audit, EVERY_VARIANT, expect, PASSWORD, collectErrors } from '../fixtures/quorum.ts'
import { button, cards, compose } from '../fixtures/pages/points.ts'
import { act, bar, chooseText, editor, hydrated, openChecks, openDetails, openVerdict } from '../fixtures/pages/proposal.ts'
import { openSampleAs } from '../fixtures/setups/sample-people.ts'
import { setUp, test } from '../fixtures/setups/sample.ts'

test.afterEach(({ sample }) => {
  const consoleErrors = sample.consoleErrors.splice(0)
  expect(consoleErrors.filter((text) => !/status of (404|422|503)/.test(text))).toEqual([])
})

/** Desktop and phone. */
const WIDTHS = [1280, 390]

type Step = (page: Page) => Promise<void>

/** A path, and the steps after each of which it is checked. They share one page load, and dialogs and popovers are closed between them. */
type PageCase = [path: string, ...steps: Step[]]

/** Pages that are in a list already, with other data or another query. Only `make prove ONLY=pages` checks them. */
const variants = (...cases: PageCase[]): PageCase[] => EVERY_VARIANT ? cases : []

const D = '/teams/sample/designs'
const asLoaded: Step = async () => {}
const opens = (button: string | RegExp, dialog: string) => async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: button, exact: typeof button === 'string' }).first().click()
  await expect(page.getByRole('dialog', { name: dialog })).toBeVisible()
}
const acts = (action: string, dialog = action) => async (page: Page): Promise<void> => {
  await act(page, action)
  await expect(page.getByRole('dialog', { name: dialog })).toBeVisible()
}
const shows = (button: string | RegExp, popover: string) => async (page: Page): Promise<void> => {
  await bar(page).getByRole('button', { name: button, exact: true }).click()
  await expect(page.locator(popover)).toBeVisible()
}
const chooses = (menu: string, item: string) => async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: menu }).click()
  await page.getByRole('group', { name: menu }).getByRole('button', { name: item }).click()
}
const sends = (button: string) => async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: button }).click()
  await expect(page.locator('[aria-invalid=true], [role=alert], main [role=status]').first()).toBeVisible()
}

const SIGNED_OUT: PageCase[] = [
  ['/sign-in', async (page) => {
    await page.getByLabel('E-mail').fill('nobody@example.org')
    await page.getByLabel('Password', { exact: true }).fill('not the password')
    await sends('Sign in')(page)
  }],
  ['/forgotten', async (page) => {
    await page.getByLabel('E-mail').fill('nobody@example.org')
    await sends('Send me a link')(page)
  }],
  ['/reset/a-link-that-was-used', async (page) => {
    await page.getByLabel('New password').fill(PASSWORD)
    await sends('Set password')(page)
  }],
  ['/invitations/a-link-that-was-used'],
  ['/sign-in/confirm'],
  ['/nothing-here'],
]

const TEAM: PageCase[] = [
  ['/'],
  ['/teams/sample?q=ledger&proposal=in_review'],
  ['/teams/platform'],
  ['/teams/sample/map?component=ledger-db'],
  ['/help'],
  ['/help/architecture'],
  [`${D}/new`],
  [`${D}/new?from=file`, async (page) => {
    await page.locator('input[type=file]').setInputFiles({ name: 'a-file.md', mimeType: 'text/markdown', buffer: Buffer.from('# A file\n') })
    await expect(page.getByText('a-file.md')).toBeVisible()
  }],
  ['/teams/sample/people', async (page) => { await page.getByText('What each role can do').click() }, async (page) => { await pick(page, 'nia@example.org') }, async (page) => {
    await page.getByRole('button', { name: 'Create a link for anyone' }).click()
    await expect(page.getByRole('button', { name: 'Copy link' })).toBeVisible()
  }, chooses('More about Fay First', 'Leave the team')],
  ['/teams/sample/people/groups', opens('Add a group', 'Add a group')],
  ['/teams/sample/people/rules'],
  ['/teams/sample/settings/access'],
  ['/teams/sample/settings/integrations'],
  ['/teams/sample/settings/general'],
  ['/decisions'],
  ['/teams/sample/decisions'],
  ['/teams/sample/settings/reviews'],
  ['/settings', asLoaded, opens('Change e-mail address', 'Change e-mail address')],
  ['/settings/notifications'],
  ['/settings/security', asLoaded, opens('Change password', 'Change password')],
  ['/settings/tokens', async (page) => {
    await openDialog(page, 'Add a token')
    await page.getByLabel('What is it for?').fill('Trying it')
    await page.getByRole('button', { name: 'Create token' }).click()
    await expect(page.getByLabel('Token', { exact: true })).toBeVisible()
  }],
  ...variants(['/?teams=all'], ['/teams/sample?q=nothing+like+it'], ['/teams/sample?archived=1'], ['/teams/nobody']),
]

const OPERATOR: PageCase[] = [
  ...['', '/accounts', '/teams', '/guests', '/mail', '/events'].map((section): PageCase => [`/operator${section}`]),
  ['/operator/sign-in', opens('Add a provider', 'Add a provider')],
]

const DESIGNS: PageCase[] = [
  [`${D}/1`, asLoaded, opens('Propose a change', 'Propose a change'), async (page) => { await page.getByRole('button', { name: 'More about this design' }).click() }],
  [`${D}/3`, async (page) => {
    await (await openDetails(page)).getByRole('button', { name: 'Delete…' }).click()
    await expect(page.getByRole('dialog', { name: 'Delete this design' })).toBeVisible()
  }],
  [`${D}/3?details=open`, async (page) => await expect(page.getByRole('region', { name: 'Merging' })).toBeVisible()],
  [`${D}/1`, chooses('More about this design', 'Rename')],
  [`${D}/1?details=open`],
  [`${D}/5/history`],
  [`${D}/1/decisions/1`],
  [`${D}/99`],
  ...variants([`${D}/5`], [`${D}/6`]),
]

const PHONE: PageCase[] = [
  ['/', async (page) => { await page.getByRole('button', { name: 'Menu' }).click() }],
  [`${D}/9/proposals/1`, shows('Outline and status', '#outline'), async (page) => {
    await page.locator('.bar-status').click()
    await expect(page.getByRole('region', { name: 'Things left' })).toBeVisible()
  }],
  [`${D}/9/proposals/1/read`, shows(/^Comments/, '#threads')],
  [`${D}/9/proposals/1/read`, async (page) => {
    await page.getByRole('button', { name: /^Comments/ }).click()
    await page.getByRole('button', { name: 'Comment on the whole text' }).click()
    await expect(page.getByLabel('Your comment')).toBeFocused()
  }],
  ...variants([`${D}/2/proposals/1`, showVerdict], [`${D}/9/proposals/1/read`, showThreads]),
]

const OPEN: PageCase[] = [
  // A draft that was never sent.
  [`${D}/3/proposals/1/write`, acts('Send for review')],
  // An amendment that changes the architecture.
  [`${D}/5/proposals/2`, async (page) => await expect(page.getByText('With this change, “Pay” stops when').first()).toBeVisible()],
  ...variants(
    [`${D}/5/proposals/2/write`, waitForEditor],
    [`${D}/5/proposals/2/read`, showThreads],
    [`${D}/5/proposals/2/review?from=accepted&to=live`],
    [`${D}/3/proposals/1`],
  ),
  // In review, with somebody else's open points.
  [`${D}/9/proposals/1/read`, showThreads],
  // In review, with two revisions.
  [`${D}/2/proposals/1/architecture`],
  [`${D}/2/proposals/1/history`],
  [`${D}/2/proposals/1/review?from=accepted&to=2&view=source`],
  [`${D}/2/proposals/1/read`, acts('Merge'), acts('End…', 'End this design')],
  ...variants([`${D}/2/proposals/1/read?text=1`], [`${D}/2/proposals/1/history?at=1`], [`${D}/2/proposals/1/history?from=at-1&to=live`]),
  // Approved.
  [`${D}/4/proposals/1`, acts('Merge')],
]

/** What opens above a revision that the user is asked to review. */
const POPOVERS: PageCase[] = [
  [`${D}/2/proposals/1`, shows('Menu', '#navigation'), shows('More about this design', '#proposal-menu'), async (page) => {
    await chooseText(page, 'Compare with…')
    await expect(page.getByRole('group', { name: 'Compare with' })).toBeVisible()
  }, showChecks, showVerdict],
  [`${D}/9/proposals/1`, async (page) => { await compose(page, 'We switch when a fifth') }],
]

/** Together these pages have most of the colours and controls. */
const MAIN: PageCase[] = [
  ['/teams/sample'],
  [`${D}/2/proposals/1/write`, waitForEditor],
  [`${D}/2/proposals/1/review?from=1&to=2`],
]

/** A merged and a closed proposal. */
const DONE: PageCase[] = [
  [`${D}/1/proposals/1/read`],
  [`${D}/6/proposals/1/write`],
  ...variants([`${D}/1/proposals/1/write`], [`${D}/6/proposals/1/read`]),
  ...[1, 6].flatMap((design) => variants([`${D}/${design}/proposals/1/review`], [`${D}/${design}/proposals/1/history`])),
]

test('signed-out pages are accessible', async ({ sample, browser }) => {
  const context = await browser.newContext({ baseURL: sample.server.url })
  const page = await context.newPage()
  collectErrors(page, sample.consoleErrors)
  await auditPages(page, SIGNED_OUT)
  await context.close()
})

test('the list, the editor and the comparison are accessible', async ({ sample }) => {
  await auditPages(sample.page, MAIN)
})

test('team and account pages are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, TEAM)
})

test('the operator’s pages are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, OPERATOR)
})

test('design pages and dialogs are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, DESIGNS)
})

test('the views and dialogs of an open proposal are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, OPEN)
})

test('the verdict, the checks, the menus and a new comment are accessible', async ({ sample }) => {
  await auditPages(sample.page, POPOVERS)
})

for (const [name, design, role, action] of [['Fay', 2, 'a reviewer', 'Satisfied'], ['Mira', 9, 'an author', 'Done']] as const) {
  test(`the points of ${role} are accessible`, async ({ sample, servers }) => {
    const page = await openSampleAs(sample, servers, name)
    collectErrors(page, sample.consoleErrors)
    const showPoints = async (): Promise<void> => {
      // The sheet opens by itself, and the drawer does not.
      if (page.viewportSize()?.width === 900) await page.getByRole('button', { name: /^Comments/ }).click()
      await expect(button(page.locator('#threads.list .thread[data-active=true]'), action)).toBeVisible()
    }
    // A list, a drawer and a sheet. An author's differ from a reviewer's only in their cards.
    const widths = EVERY_VARIANT || name === 'Fay' ? [1280, 900, 390] : [390]
    for (const width of widths) await auditPages(page, [[`${D}/${design}/proposals/1`, showPoints]], [width])
    await button(page, 'All listed comments').click()
    await expect(cards(page).nth(1)).toBeVisible()
    await audit(page)
  })
}

test('the views of merged and closed proposals are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, DONE)
})

test('phone-only menus and panels are accessible', { tag: '@prove' }, async ({ sample }) => {
  await auditPages(sample.page, PHONE, [390])
})

test('the first run, an invitation and an empty Home are accessible', { tag: '@prove' }, async ({ sample, servers }) => {
  const server = await servers.start()
  const context = await servers.newContext({ baseURL: server.url })
  const page = await context.newPage()
  collectErrors(page, sample.consoleErrors)
  await auditPages(page, [['/set-up']])
  await page.getByLabel('One-time code').fill(server.setUpCode())
  await page.getByLabel('Start with a sample review').uncheck()
  await setUp(page, 'Olga', 'olga@example.org')
  await page.waitForURL('/')
  await auditPages(page, [['/set-up']])
  await page.goto('/teams/platform/people')
  await hydrated(page)
  await page.getByRole('button', { name: 'Create a link for anyone' }).click()
  const link = new URL(await copyInvitation(page.getByRole('region', { name: 'Open invitations' }))).pathname
  await auditPages(page, [['/'], [link]])
  await context.clearCookies()
  await auditPages(page, [[link]])
})

test('the comparison of a draft that was never sent hydrates', async ({ sample: { page } }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(`${D}/3/proposals/1/review`)
  await hydrated(page)
  await expect(page.getByRole('article', { name: 'Text', exact: true })).toBeVisible()
  // A working button shows that the whole page hydrated.
  await acts('Send for review')(page)
  await page.keyboard.press('Escape')
  await chooseText(page, 'Source')
  await expect(page.locator('.source-diff')).toBeVisible()
})

test('sending for review and reviewing work by keyboard', async ({ sample: { page } }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(`${D}/3/proposals/1/write`)
  await hydrated(page)
  await editor(page).waitFor()
  await tabTo(page, 'button', 'More about this design')
  await page.keyboard.press('Enter')
  await tabTo(page, 'button', 'Send for review')
  await page.keyboard.press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Send for review' })
  await expect(dialog).toBeVisible()
  await tabTo(page, 'combobox', 'Reviewers')
  await page.keyboard.type('Mira')
  await expect(dialog.getByRole('option', { selected: true })).toContainText('Mira Lindqvist')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('button', { name: 'Remove Mira Lindqvist' })).toBeVisible()
  await tabTo(page, 'button', 'Send for review')
  await page.keyboard.press('Enter')
  await expect(dialog).toBeHidden()
  await expect(page.locator('.bar-status')).toHaveText('In review')

  await page.goto(`${D}/2/proposals/1/review`)
  await hydrated(page)
  await tabTo(page, 'button', 'Finish review')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('radio', { name: /^Approve/ })).toBeFocused()
  await expect(page.getByRole('radio', { checked: true })).toHaveCount(0)
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('radio', { name: /^Request changes/ })).toBeChecked()
  await tabTo(page, 'textbox', /^Summary/)
  await page.keyboard.type('Who owns the sweeper?')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(bar(page).getByRole('button', { name: 'You requested changes' })).toBeFocused()
  await expect(page.getByLabel(/^Summary/)).toHaveValue('')
  await tabTo(page, 'button', 'Changes requested')
  await page.keyboard.press('Enter')
  await page.locator('#reviews summary').first().press('Enter')
  await expect(page.locator('#checks').getByText('Who owns the sweeper?')).toBeVisible()
  await page.setViewportSize({ width: 390, height: 800 })
  const verdict = await bar(page).getByRole('button', { name: 'You requested changes' }).boundingBox()
  expect(verdict?.height, 'the verdict takes two lines on a phone').toBeLessThan(40)
})

/** Opens each page once, and checks it after each step at every width, because resizing does not reload a page. */
async function auditPages (page: Page, places: PageCase[], widths = WIDTHS): Promise<void> {
  test.setTimeout(Math.max(test.info().timeout, 20_000 * places.flat().length))
  for (const [path, ...steps] of places) {
    for (const [at, step] of (steps.length > 0 ? steps : [asLoaded]).entries()) {
      const place = at === 0 ? path : `${path}, step ${at + 1}`
      await test.step(place, async () => {
        await page.setViewportSize({ width: widths[0] ?? 1280, height: 800 })
        if (at === 0) await page.goto(path)
        else await closeOverlays(page)
        await hydrated(page)
        // The guide lifts the rail when it arrives, and axe would mix positions from before and after.
        if (path.startsWith(D)) await page.locator('html[style*="--guide-height"]').waitFor({ state: 'attached' })
        await step(page)
        for (const width of widths) {
          await page.setViewportSize({ width, height: 800 })
          const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
          expect.soft(wide, `${place} sticks out sideways at ${width} px`).toBeLessThanOrEqual(0)
          // axe would report a button half hidden under the header as too small. An open reply stays in view, or the guide would half hide it.
          const isReplying = await page.getByLabel('Your reply').and(page.locator(':focus')).count() > 0
          if (!isReplying) await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
          if (width === widths[0]) await audit(page)
          // A submenu is meant to cover the items below it.
          else if (EVERY_VARIANT) await audit(page, await page.locator('.menu .menu:popover-open').count() > 0 ? ['target-size'] : [])
        }
      })
    }
  }
}

/** Closes every dialog and popover, however deeply they are nested. */
async function closeOverlays (page: Page): Promise<void> {
  await page.evaluate(() => {
    document.querySelectorAll<HTMLDialogElement>('dialog[open]').forEach((dialog) => dialog.close())
    document.querySelectorAll<HTMLElement>(':popover-open').forEach((popover) => popover.hidePopover())
  })
}

/** Waits until the editor shows its text. */
async function waitForEditor (page: Page): Promise<void> {
  await editor(page).waitFor()
}

/** Opens the first thread's reply box, in the drawer on narrow screens. */
async function showThreads (page: Page): Promise<void> {
  const drawer = page.getByRole('button', { name: /^Comments/ })
  if (await drawer.isVisible()) await drawer.click()
  await cards(page).first().click({ position: { x: 60, y: 4 } })
  await cards(page).first().getByText('Reply', { exact: true }).first().click()
  await expect(page.getByLabel('Your reply').first()).toBeFocused()
}

/** Opens the verdict's form with all that it can unfold. */
async function showVerdict (page: Page): Promise<void> {
  const form = await openVerdict(page)
  await form.getByRole('radio', { name: /^Approve/ }).check()
  await form.getByText('Hand over or decline').click()
}

/** Opens the checks with all that they can unfold. */
async function showChecks (page: Page): Promise<void> {
  const checks = await openChecks(page)
  await expect(checks.getByRole('region', { name: 'Things left' })).toBeVisible()
  await checks.locator('details').evaluateAll((folds) => folds.forEach((fold) => fold.setAttribute('open', '')))
}

/** Presses Tab until the element has the focus. */
async function tabTo (page: Page, role: 'button' | 'radio' | 'combobox' | 'textbox', name: string | RegExp): Promise<void> {
  const wanted = page.getByRole(role, { name, exact: typeof name === 'string' })
  for (let presses = 0; presses < 250; presses++) {
    const there = await wanted.evaluateAll((elements) => elements.some((element) => element === document.activeElement))
    if (there) return
    await page.keyboard.press('Tab')
  }
  throw new Error(`Tab does not lead to “${String(name)}”`)
}
