// The whole workflow, from signing in to the decision, by three people who use only the keyboard.
import type { Page } from '@playwright/test'
import { confirmed } from '../fixtures/pages/points.ts'
import { audit, expect, PASSWORD, test, type TestTeam } from '../fixtures/quorum.ts'
import { Keyboard } from '../fixtures/browser/keyboard.ts'
import { bar, editor, exportedText, hydrated, saved, SEND, status } from '../fixtures/pages/proposal.ts'

interface Typist { page: Page, keyboard: Keyboard }

test('from signing in to the decision without a mouse', { tag: '@prove' }, async ({ team }) => {
  test.setTimeout(420_000)
  const author = await signIn(team, 'Ann')
  const reviewer = await signIn(team, 'Rita', 'commenter')

  await test.step('the author creates a design from a template', async () => await createDesign(author))
  await test.step('the author writes and leaves the editor', async () => await write(author, '\n## Ledger\n\nThe ledger has one replica.'))
  await test.step('the author sends it for review', async () => await send(author, 'Rita'))
  await test.step('the reviewer comments on a selection', async () => await comment(reviewer))
  await test.step('the reviewer requests changes', async () => await submitReview(reviewer, 'Request changes', 'One replica is not enough.'))
  await test.step('the author is notified, reacts and replies', async () => await replyToThread(author))
  await test.step('the author edits and sends revision 2', async () => {
    await write(author, '\n\nIt is written to three replicas.')
    await send(author)
  })
  await test.step('the reviewer steps through the changes and resolves the thread', async () => await resolve(reviewer))
  await test.step('the reviewer approves', async () => await submitReview(reviewer, 'Approve', 'Three will do.'))
  await test.step('the author merges', async () => await merge(author))
})

test('the shortcut list shows how to leave the editor, and that shortcut works', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const keyboard = new Keyboard(page)
  await team.restClient(email).createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await hydrated(page)
  await saved(page)
  await keyboard.tabTo(editor(page))
  await expect(editor(page)).toHaveAccessibleDescription(/press Escape, then Tab/)
  await expect(editor(page)).toHaveAttribute('aria-autocomplete')
  await keyboard.keys('ControlOrMeta+End')
  // Until Tab, the device is busy: the parser's 20 ms for an edit are over after its first step, and no idle time comes to finish it.
  await page.evaluate(() => {
    const [now, requestIdle] = [Date.now, requestIdleCallback]
    let late = 0
    Date.now = () => now() + (late += 25)
    window.requestIdleCallback = () => 0
    addEventListener('keyup', ({ key }) => {
      if (key === 'Tab') [Date.now, window.requestIdleCallback] = [now, requestIdle]
    })
  })
  await keyboard.type('\n\n- one')
  // In a list, Tab indents the item.
  await keyboard.keys('Enter', 'Tab')
  await expect(editor(page)).toBeFocused()
  await keyboard.keys('Escape', 'Tab')
  await expect(editor(page)).not.toBeFocused()
  await keyboard.tabTo(page.getByRole('button', { name: 'Comment on the whole text' }))
  await keyboard.keys('?')
  const line = page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Move focus out of the text').locator('..')
  await expect(line).toHaveText(/Esc then Tab/)
  await keyboard.keys('Escape')
  await keyboard.expectFocusKept()
})

/** Signs in, in a new browser context. */
async function signIn (team: TestTeam, name: string, role?: 'commenter'): Promise<Typist> {
  const email = team.addMember(name, role)
  const { page } = await team.visit()
  const keyboard = new Keyboard(page)
  await page.goto('/sign-in')
  await hydrated(page)
  await keyboard.tabTo(page.getByLabel('E-mail'))
  await keyboard.type(email)
  await keyboard.tabTo(page.getByLabel('Password', { exact: true }))
  await keyboard.type(PASSWORD)
  await audit(page)
  await keyboard.keys('Enter')
  await page.waitForURL((at) => at.pathname === '/')
  await hydrated(page)
  await audit(page)
  return { page, keyboard }
}

async function createDesign ({ page, keyboard }: Typist): Promise<void> {
  await keyboard.press(page.getByRole('link', { name: 'New design' }))
  const title = page.getByLabel('Title')
  await keyboard.tabTo(title)
  await keyboard.type('Payments')
  await keyboard.tabTo(page.getByRole('radio', { checked: true }))
  await keyboard.keys('ArrowDown')
  await expect(page.getByRole('radio', { name: /Blank/ })).not.toBeChecked()
  await keyboard.checkFocus()
  await audit(page)
  await keyboard.press(page.getByRole('button', { name: 'Create' }))
  await page.waitForURL(/\/designs\/\d+\/write$/)
  await expect(page.locator('.cm-content[contenteditable="true"]')).toBeVisible()
}

/** Types at the end, and checks that "Saved" is announced, but not "Saving…". */
async function write ({ page, keyboard }: Typist, text: string): Promise<void> {
  await page.evaluate(() => {
    const said: string[] = []
    Object.assign(window, { said })
    const region = document.querySelector('.status-line [role=status]')!
    new MutationObserver(() => said.push(region.textContent)).observe(region, { childList: true, characterData: true, subtree: true })
  })
  await keyboard.tabTo(editor(page))
  await keyboard.keys('ControlOrMeta+End')
  await keyboard.type(text)
  await saved(page)
  await expect.poll(async () => await exportedText(page)).toContain(text.trim())
  await expect(status(page).getByRole('status')).toHaveText('Saved')
  expect(await page.evaluate(() => (window as unknown as { said: string[] }).said)).not.toContain('Saving…')
  await audit(page)
  await keyboard.keys('Escape', 'Tab')
  await expect(editor(page)).not.toBeFocused()
}

/** Sends a revision, to a new reviewer or to those of the last one. */
async function send ({ page, keyboard }: Typist, reviewer?: string): Promise<void> {
  await keyboard.press(bar(page).getByRole('button', { name: SEND }))
  const dialog = page.getByRole('dialog', { name: SEND })
  await expect(dialog).toBeVisible()
  if (reviewer !== undefined) {
    await keyboard.tabTo(dialog.getByRole('combobox', { name: 'Reviewers' }))
    await keyboard.type(reviewer)
    await expect(dialog.getByRole('option', { selected: true })).toContainText(reviewer)
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('button', { name: `Remove ${reviewer}` })).toBeVisible()
  }
  await keyboard.expectFocusKept()
  await audit(page)
  await keyboard.press(dialog.getByRole('button', { name: SEND }))
  await expect(dialog).toBeHidden()
  await expect(page.locator('.bar-status')).toHaveText('In review')
  await keyboard.expectFocusKept()
}

async function comment ({ page, keyboard }: Typist): Promise<void> {
  await openFromHome({ page, keyboard }, /asked you to review revision 1/)
  await keyboard.press(bar(page).getByRole('link', { name: 'Suggest' }))
  await page.waitForURL(/\/write\?typing=suggesting$/)
  await expect(page.locator('.cm-content[contenteditable="true"]')).toContainText('The ledger has one replica.')
  await keyboard.tabTo(editor(page))
  await keyboard.keys('ControlOrMeta+End', 'Shift+Home')
  await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeVisible()
  await keyboard.keys('ControlOrMeta+Alt+m')
  const composer = page.getByRole('form', { name: 'New comment' })
  const words = composer.getByLabel('Your comment')
  await expect(words).toBeFocused()
  await expect(composer.locator('blockquote')).toHaveText('The ledger has one replica.')
  await keyboard.type('What happens when it is lost?')
  await keyboard.press(composer.getByRole('button', { name: 'Blocking' }), 'Space')
  await expect(composer.getByRole('button', { name: 'Blocking' })).toHaveAttribute('aria-pressed', 'true')
  await audit(page)
  // The shortcut works from anywhere in the form.
  await expect(composer.getByRole('button', { name: 'Blocking' })).toBeFocused()
  await keyboard.keys('ControlOrMeta+Enter')
  await confirmed(page)
  // The focus moves from the form to the new thread.
  await expect(page.getByRole('article', { name: 'Blocking by Rita' })).toBeFocused()
  await keyboard.checkFocus()
}

async function submitReview ({ page, keyboard }: Typist, verdict: 'Approve' | 'Request changes', summary: string): Promise<void> {
  await keyboard.keys('f')
  const form = page.getByRole('region', { name: 'Your review' })
  await expect(form.getByRole('radio', { name: /^Approve/ })).toBeFocused()
  await keyboard.checkFocus()
  await keyboard.keys(...(verdict === 'Approve' ? ['Space'] : ['ArrowDown']))
  await expect(form.getByRole('radio', { name: new RegExp(`^${verdict}`) })).toBeChecked()
  await keyboard.tabTo(form.getByLabel(/^Summary/))
  await keyboard.type(summary)
  await audit(page)
  await keyboard.keys('ControlOrMeta+Enter')
  await expect(form).toBeHidden()
  await expect(bar(page).getByRole('button', { name: /^You (approved|requested changes)/ })).toBeFocused()
  await keyboard.tabTo(page.locator('.bar-status'), 'Shift+Tab')
  await keyboard.keys('Enter')
  await keyboard.press(page.locator('#reviews summary').first())
  await expect(page.locator('#checks').getByText(summary)).toBeVisible()
  await audit(page)
  await keyboard.keys('Escape')
  await keyboard.expectFocusKept()
}

async function replyToThread ({ page, keyboard }: Typist): Promise<void> {
  await expect(page.getByRole('status').filter({ hasText: /New comment by Rita|2 new comments/ })).toBeAttached()
  // The review's summary is the first point.
  await keyboard.keys(']', ']')
  const card = page.getByRole('article', { name: 'Blocking by Rita' })
  await expect(card).toBeFocused()
  await keyboard.press(card.getByRole('button', { name: 'React' }))
  await expect(card.getByRole('button', { name: 'Thumbs up', exact: true })).toBeFocused()
  await keyboard.checkFocus()
  await audit(page)
  await keyboard.press(card.getByRole('button', { name: 'Eyes' }))
  await expect(card.getByRole('button', { name: 'Eyes: Ann' })).toHaveAttribute('aria-pressed', 'true')
  await keyboard.expectFocusKept()
  await keyboard.keys('r')
  await expect(card.getByLabel('Your answer')).toBeFocused()
  await keyboard.type('It has three now.')
  await keyboard.press(card.getByRole('button', { name: 'Discuss' }))
  await expect(card).toContainText('It has three now.')
  await keyboard.expectFocusKept()
  await audit(page)
}

async function resolve ({ page, keyboard }: Typist): Promise<void> {
  await openFromHome({ page, keyboard }, /asked you to review revision 2/)
  const text = page.getByRole('article', { name: 'Text', exact: true })
  await expect(text.locator('.diff')).toContainText('three replicas')
  await keyboard.keys('n')
  await expect(text.locator('#change-1')).toHaveClass(/current/)
  await keyboard.tabTo(bar(page).getByRole('switch', { name: 'Changes since your review' }), 'Shift+Tab')
  await keyboard.keys('Space')
  await expect(text.locator('.diff')).toHaveCount(0)
  await expect(text).toContainText('three replicas')
  await keyboard.expectFocusKept()
  const card = page.getByRole('article', { name: 'Blocking by Rita' })
  await expect(card).toContainText('It has three now.')
  await keyboard.keys('e')
  await expect(card).toHaveAttribute('data-active', 'true')
  await audit(page)
  await keyboard.press(card.getByRole('button', { name: 'Satisfied' }))
  await expect(card).toHaveAttribute('data-resolved', 'true')
  await keyboard.expectFocusKept()
}

async function merge ({ page, keyboard }: Typist): Promise<void> {
  await expect(bar(page).locator('.primary')).toHaveText('Merge')
  await keyboard.press(bar(page).getByRole('button', { name: 'Merge', exact: true }))
  const dialog = page.getByRole('dialog', { name: 'Merge' })
  await expect(dialog.getByRole('button', { name: 'Merge', exact: true })).toBeEnabled()
  await keyboard.tabTo(dialog.getByLabel('What was decided, and why?'))
  await keyboard.type('Three replicas survive the loss of one.')
  await audit(page)
  await keyboard.press(dialog.getByRole('button', { name: 'Merge', exact: true }))
  await page.waitForURL(/\/designs\/1$/)
  await expect(page.getByRole('main')).toContainText('It is written to three replicas.')
  await audit(page)
}

/** Goes to Home and opens the matching entry. */
async function openFromHome ({ page, keyboard }: Typist, what: RegExp): Promise<void> {
  if (await bar(page).isVisible()) await keyboard.press(bar(page).getByRole('button', { name: 'Menu' }))
  await keyboard.press(page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /^Home/ }))
  await page.waitForURL((at) => at.pathname === '/')
  const line = page.getByRole('link', { name: what })
  await expect(line).toBeVisible()
  for (let lines = 0; lines < 5 && !await keyboard.hasFocus(line); lines++) await keyboard.keys('j')
  await expect(line).toBeFocused()
  await keyboard.checkFocus()
  await audit(page)
  await keyboard.keys('Enter')
  await page.waitForURL(/\/designs\/\d+\//)
}
