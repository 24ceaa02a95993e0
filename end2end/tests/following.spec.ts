// Presence: avatars, jumping to someone's caret and following them.
import type { Locator, Page } from '@playwright/test'
import { audit, expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import { bar, editor, saved, writable } from '../fixtures/pages/proposal.ts'

const TEXT = `# Beginning\n\n${'Words about money.\n\n'.repeat(150)}# Middle\n\n${'Words about time.\n\n'.repeat(150)}# End\n`

test('a person is followed until you stop or they leave', async ({ team }) => {
  const { ann, ben } = await openLongText(team)

  await test.step('following keeps a person in view until you scroll, type, press Escape or stop', async () => {
    const chip = ann.page.getByText('Following Ben', { exact: true })
    await moveCaret(ben.page, 'End')
    await avatar(ann.page, 'Ben').click()
    // The announcement depends on whether his caret has arrived.
    await expect(ann.page.getByRole('button', { name: 'Go to Ben’s caret' })).toBeEnabled()
    await ann.page.getByRole('button', { name: 'Follow Ben' }).click()
    await expect(chip).toBeVisible()
    await expect(announcement(ann.page)).toHaveText('Following Ben. Press Escape to stop.')
    await audit(ann.page)
    await expect(ann.page.locator('.cm-other-caret')).toBeInViewport()
    await moveCaret(ben.page, 'Home')
    await expect.poll(() => ann.page.evaluate(() => scrollY)).toBeLessThan(200)
    await expect(ann.page.locator('.cm-other-caret')).toBeInViewport()
    await moveCaret(ben.page, 'End')
    await expect.poll(() => ann.page.evaluate(() => scrollY)).toBeGreaterThan(1000)

    await ann.page.keyboard.press('Escape')
    await expect(chip).toBeHidden()
    await expect(announcement(ann.page)).toHaveText('No longer following Ben.')

    await follow(ann.page, 'Ben')
    await ann.page.mouse.move(400, 500)
    await ann.page.mouse.wheel(0, -300)
    await expect(chip).toBeHidden()
    const before = await ann.page.evaluate(() => scrollY)
    await moveCaret(ben.page, 'Home')
    await expect(ann.page.locator('.cm-other-caret')).not.toBeInViewport()
    expect(Math.abs(await ann.page.evaluate(() => scrollY) - before)).toBeLessThan(400)

    await follow(ann.page, 'Ben')
    await expect(ann.page.locator('.cm-other-caret')).toBeInViewport()
    await editor(ann.page).click({ position: { x: 200, y: 100 } })
    await expect(chip).toBeHidden()

    await follow(ann.page, 'Ben')
    await ann.page.getByRole('button', { name: 'Stop following' }).click()
    await expect(chip).toBeHidden()
    await expect(avatar(ann.page, 'Ben')).toBeFocused()
  })

  await test.step('a person outside the text is shown as elsewhere, and following ends when they leave', async () => {
    await bar(ben.page).getByRole('button', { name: 'More about this design' }).focus()
    await expect(ann.page.locator('.cm-other-caret')).toHaveCount(0)
    await avatar(ann.page, 'Ben').click()
    await expect(ann.page.getByText('Ben, not in the text right now')).toBeVisible()
    await expect(ann.page.getByRole('button', { name: 'Go to Ben’s caret' })).toBeDisabled()
    await ann.page.getByRole('button', { name: 'Follow Ben' }).click()
    await expect(ann.page.getByText('Following Ben, not in the text', { exact: true })).toBeVisible()
    await moveCaret(ben.page, 'End')
    await expect(ann.page.getByText('Following Ben', { exact: true })).toBeVisible()
    await expect(ann.page.locator('.cm-other-caret')).toBeInViewport()
    await ben.page.goto('/')
    await expect(announcement(ann.page)).toHaveText('Ben has left.')
    await expect(ann.page.getByText(/^Following/)).toHaveCount(0)
    await expect(avatar(ann.page, 'Ben')).toHaveCount(0)
  })
})

test('avatars show who is here and lead to their carets', { tag: '@prove' }, async ({ team }) => {
  const { ann, ben } = await openLongText(team)

  await test.step('a person whose tab is hidden is shown as idle, also in the accessible name', async () => {
    await expect(avatar(ann.page, 'Ben')).toHaveAccessibleName('Ben')
    await setHidden(ben.page, true)
    await expect(avatar(ann.page, 'Ben')).toHaveAccessibleName('Ben, idle')
    await setHidden(ben.page, false)
    await expect(avatar(ann.page, 'Ben')).toHaveAccessibleName('Ben')
  })

  await test.step('the keyboard can jump to another person’s caret', async () => {
    await moveCaret(ben.page, 'End')
    await avatar(ann.page, 'Ben').focus()
    await ann.page.keyboard.press('Enter')
    const go = ann.page.getByRole('button', { name: 'Go to Ben’s caret' })
    await expect(go).toBeEnabled()
    await audit(ann.page)
    await ann.page.keyboard.press('Tab')
    await expect(go).toBeFocused()
    await ann.page.keyboard.press('Enter')
    await expect(editor(ann.page)).toBeFocused()
    await expect(ann.page.locator('.cm-other-caret')).toBeInViewport()
    await expect(announcement(ann.page)).toHaveText('At Ben’s caret.')
    await ann.page.keyboard.type('Beside: ')
    await saved(ann.page)
    await expect(editor(ben.page)).toContainText(/Beside:/)
  })

  await test.step('many avatars collapse into a count that lists everyone', async () => {
    for (const name of ['Cy', 'Di', 'Ed', 'Flo', 'Gus']) {
      const { page } = await team.signInAs(name)
      await page.goto(ann.page.url())
    }
    const faces = ann.page.getByRole('list', { name: 'Here now' })
    const more = faces.getByRole('button', { name: 'Show 1 more' })
    await expect(more).toHaveText('+1')
    await expect(faces.getByRole('listitem')).toHaveCount(6)
    await more.click()
    await expect(avatar(ann.page, 'Gus')).toBeVisible()
    await expect(faces.getByRole('listitem')).toHaveCount(7)
  })
})

/** Opens one long text for two editors. */
async function openLongText (team: TestTeam): Promise<{ ann: Person, ben: Person }> {
  const [ann, ben] = [await team.signInAs('Ann'), await team.signInAs('Ben')]
  await team.restClient(ann.email).createDesign('Together', TEXT)
  for (const { page } of [ann, ben]) {
    await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
    await writable(page)
  }
  await expect(avatar(ann.page, 'Ben')).toBeVisible()
  return { ann, ben }
}

/** Moves the caret to the start or end of the text. */
async function moveCaret (page: Page, end: 'Home' | 'End'): Promise<void> {
  await page.locator('.cm-content[contenteditable="true"]').focus()
  await page.keyboard.press(`ControlOrMeta+${end}`)
}

function avatar (page: Page, name: string): Locator {
  return page.getByRole('list', { name: 'Here now' }).getByRole('button', { name: new RegExp(`^${name}\\b`) })
}

async function follow (page: Page, name: string): Promise<void> {
  await avatar(page, name).click()
  await page.getByRole('button', { name: `Follow ${name}`, exact: true }).click()
}

/** The latest screen reader announcement about following. */
function announcement (page: Page): Locator {
  return page.locator('.presence [role=status]')
}

/** Simulates hiding or showing the tab. */
async function setHidden (page: Page, hidden: boolean): Promise<void> {
  await page.evaluate((hidden) => {
    Object.defineProperty(document, 'visibilityState', { configurable: true, get: () => hidden ? 'hidden' : 'visible' })
    document.dispatchEvent(new Event('visibilitychange'))
  }, hidden)
}
