// The command palette and the shortcut list, by keyboard, on desktop and phone, in light and dark.
import type { Locator, Page } from '@playwright/test'
import { audit, expect, delayRequests, EVERY_VARIANT, test, type TestTeam } from '../fixtures/quorum.ts'
import { bar, editor, exportedText, hydrated, saved } from '../fixtures/pages/proposal.ts'

/** Desktop and phone. */
const WIDTHS = [1280, 390]

const TEXT = `# Ledger

What it is.

## Double entry

\`\`\`sh
# not a heading
\`\`\`

${'Words about money.\n\n'.repeat(60)}## What fails

Everything, once.
`

test('the palette finds designs and people, works offline and forgets its choices on signing out', async ({ team }) => {
  const { page, palette } = await setUpDesign(team)

  await test.step('a design is found by number, title or text and opened', async () => {
    await page.goto('/settings')
    await hydrated(page)
    await page.keyboard.press('ControlOrMeta+k')
    await expect(palette.getByRole('combobox')).toBeFocused()
    await page.keyboard.type('D-1')
    await expect(selected(palette)).toHaveText(/^Ledger D-1/)
    await retype(page, 'ldgr')
    await expect(selected(palette)).toHaveText(/^Ledger D-1/)
    await expect(selected(palette).locator('mark')).toHaveText(['L', 'dg', 'r'])
    await retype(page, 'everything once')
    await expect(selected(palette)).toContainText('Everything, once.')
    await page.keyboard.press('Enter')
    await page.waitForURL(/\/designs\/1\/read\?text=live#found=/)
    await expect(page.locator('.prose p', { hasText: 'Everything, once.' })).toBeInViewport()
    expect(await page.evaluate(() => [...CSS.highlights.get('found-words')!].map(String))).toContain('Everything')
    await expect(palette).toBeHidden()

    // The most recent choice comes first, also after a reload.
    await page.reload()
    await hydrated(page)
    await page.keyboard.press('ControlOrMeta+k')
    await expect(palette.getByRole('group', { name: 'Recent' }).getByRole('option')).toHaveText([/^Ledger D-1/])
    await page.keyboard.type('zzzz')
    await expect(palette.getByRole('status').filter({ hasText: 'Nothing found for “zzzz”.' })).toBeVisible()
  })

  await test.step('Enter waits for the results of what was typed, also on the page that it leads to', async () => {
    await retype(page, 'everything')
    await expect(selected(palette)).toContainText('Everything, once.')
    const release = await delayRequests(page, '**/rpc/search/teams')
    await retype(page, 'words about money')
    await page.keyboard.press('Enter')
    await expect(palette).toHaveAttribute('aria-busy', 'true')
    release()
    await expect(page.locator('.prose p', { hasText: 'Words about money.' }).first()).toBeInViewport()
    await expect(page.locator('.prose p', { hasText: 'Words about money.' }).first()).toBeFocused()
  })

  await test.step('missing words are struck out, a correction can be undone, and the last row opens all results', async () => {
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('why is mnoey kept zzzz')
    await expect(selected(palette).locator('s')).toHaveText(['kept', 'zzzz'])
    await expect(palette.getByRole('option').first()).toHaveText('Showing results for money. Search for “mnoey”')
    await audit(page)
    await press(page, 'ArrowUp', 'Enter')
    await expect(palette.getByRole('status').filter({ hasText: 'Nothing found for “why is mnoey kept zzzz”.' })).toBeVisible()
    await retype(page, 'mnoey zzzz')
    await expect(palette.getByRole('option').last()).toHaveText(`1 result in Team ${team.slug}`)
    await press(page, 'ArrowDown', 'Enter')
    await expect(page.getByRole('list', { name: 'Results' }).getByRole('listitem')).toHaveText([/Ledger.*Words about money.*Missing: zzzz/])
    await page.getByRole('link', { name: 'Search for “mnoey”' }).click()
    await expect(page.getByRole('heading', { name: 'Nothing found for “mnoey zzzz”' })).toBeVisible()
  })

  await test.step('the palette finds people and opens them on the People page', async () => {
    team.addMember('Zoë Zimmer')
    await page.goto('/')
    await hydrated(page)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('@zoe')
    await expect(selected(palette)).toHaveText(/^Zoë Zimmer/)
    await page.keyboard.press('Enter')
    await page.waitForURL(`**/teams/${team.slug}/people`)
    await expect(page.getByRole('listitem').filter({ hasText: 'Zoë Zimmer' })).toBeFocused()
  })

  await test.step('offline, the palette offers the current page and says that designs are unavailable', async () => {
    await page.goto('/')
    await hydrated(page)
    // Once loaded, the palette opens offline.
    await page.keyboard.press('ControlOrMeta+k')
    await expect(palette.getByRole('option').first()).toBeVisible()
    await page.keyboard.press('Escape')
    await page.context().setOffline(true)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('set')
    await expect(palette.getByRole('status').filter({ hasText: 'You are offline' })).toBeVisible()
    await expect(selected(palette)).toHaveText('Settings')
    await page.context().setOffline(false)
  })

  await test.step('signing out clears recent choices', async () => {
    await page.goto('/')
    await hydrated(page)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('settings')
    await expect(selected(palette)).toHaveText('Settings')
    await page.keyboard.press('Enter')
    await page.waitForURL('**/settings')
    expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('recent ')))).toHaveLength(1)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('log out')
    await expect(selected(palette)).toHaveText('Sign out')
    await page.keyboard.press('Enter')
    await page.waitForURL('**/sign-in')
    expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('recent ')))).toEqual([])
  })
})

test('the palette jumps to headings and shares its shortcut with the editor', async ({ team }) => {
  const { page, palette, proposal } = await setUpDesign(team)

  await test.step('the palette jumps to headings in the rendered text and in the editor', async () => {
    await page.goto(`${proposal}/read`)
    await hydrated(page)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('#')
    await expect(palette.getByRole('option')).toHaveText(['Ledger', 'Double entry', 'What fails'])
    await page.keyboard.type('fails')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { name: 'What fails' })).toBeFocused()
    await expect(page.getByRole('heading', { name: 'What fails' })).toBeInViewport()

    await page.goto(`${proposal}/write`)
    await page.locator('.cm-content[contenteditable="true"][aria-autocomplete]').focus()
    await press(page, 'ControlOrMeta+k', 'ControlOrMeta+k')
    await page.keyboard.type('#')
    await expect(palette.getByRole('option')).toHaveText(['Ledger', 'Double entry', 'What fails'])
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('Enter')
    await expect(editor(page)).toBeFocused()
    await page.keyboard.type(', and how')
    await saved(page)
    expect(await exportedText(page)).toContain('## What fails, and how\n')
  })

  await test.step('in the editor the shortcut adds a link, and pressed twice opens the palette and keeps the caret', async () => {
    await page.keyboard.press('ControlOrMeta+Home')
    await press(page, 'End', 'ControlOrMeta+k', 'ControlOrMeta+k')
    await expect(palette).toBeVisible()
    // Typing in the palette does not reach the text.
    await page.keyboard.type('nothing of this')
    // A busy machine: the editor hears late where the browser has put the caret.
    await page.evaluate(() => addEventListener('focusin', () => { for (const end = Date.now() + 250; Date.now() < end;); }, { once: true }))
    await page.keyboard.press('Escape')
    await expect(palette).toBeHidden()
    await expect(editor(page)).toBeFocused()
    await page.keyboard.type(' of money')
    await page.keyboard.press('Control+Shift+ArrowLeft')
    await page.keyboard.press('ControlOrMeta+k')
    await expect(palette).toBeHidden()
    await page.keyboard.type('example.com\n')
    await saved(page)
    expect(await exportedText(page)).toContain('# Ledger of [money](https://example.com)\n')
  })
})

test('the palette runs the current page’s actions, even before it has loaded', async ({ team }) => {
  const { page, palette, proposal } = await setUpDesign(team)

  await test.step('the palette offers only the current page’s actions', async () => {
    await page.goto(`${proposal}/write`)
    await hydrated(page)
    await page.locator('.cm-content[contenteditable="true"]').waitFor()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('end…')
    await expect(selected(palette)).toHaveText(/^End…/)
    await retype(page, 'sfr')
    await expect(selected(palette)).toHaveText('Send for review')
    await page.keyboard.press('Enter')
    const dialog = page.getByRole('dialog', { name: 'Send for review' })
    await expect(dialog).toBeVisible()
    // An open dialog must be closed first.
    await page.keyboard.press('ControlOrMeta+k')
    await expect(palette).toBeHidden()
    await page.keyboard.press('Escape')
    await expect(dialog).toBeHidden()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('history')
    await expect(palette.getByRole('option', { name: 'History More about this design' })).toBeVisible()
    await retype(page, '>new des')
    await expect(selected(palette)).toHaveText(/^New design/)
    await page.keyboard.press('Enter')
    await page.waitForURL(`**/teams/${team.slug}/designs/new`)
    await expect(page.getByLabel('Title')).toBeFocused()
    await page.keyboard.press('Escape')
    await page.waitForURL(`**/teams/${team.slug}`)
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('>send for')
    await expect(palette.getByRole('option')).toHaveCount(0)
  })

  await test.step('a choice made before the palette has fully loaded still takes effect', async () => {
    await page.goto('/settings')
    await hydrated(page)
    const release = await delayRequests(page, '**/pkg/*.js')
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('>dark')
    await page.keyboard.press('Enter')
    await expect(palette).toBeVisible()
    release()
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await expect(palette).toBeHidden()
  })
})

test('the palette finds every action of the bar', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Rita')
  const [ann, rita] = [team.restClient(team.addMember('Ann')), team.restClient(email)]
  const design = await ann.createDesign('Ledger', TEXT)
  await rita.review(design.proposal, await ann.send(design.proposal, email), 'approve')
  await ann.merge(design.proposal, 1)
  await ann.send(await ann.propose(design.number, 'Refunds'), email)
  await page.goto(`/teams/${team.slug}/designs/1/proposals/2`)
  await hydrated(page)
  const palette = page.getByRole('dialog', { name: 'Command palette' })
  const find = async (name: string): Promise<void> => {
    await retype(page, `>${name}`)
    await expect.soft(selected(palette), `the best result for “${name}”`).toHaveText(new RegExp(`^${name}`))
  }
  const run = async (name: string): Promise<void> => {
    await page.keyboard.press('ControlOrMeta+k')
    await find(name)
    await page.keyboard.press('Enter')
    await expect(palette).toBeHidden()
  }

  await page.keyboard.press('ControlOrMeta+k')
  const texts = ['Latest', 'Accepted text', 'Source', 'Architecture', 'History']
  for (const name of [...texts, 'Edit', 'Merge', 'Send again', 'Hold the text', 'Export as Markdown', 'Close…']) await find(name)
  await page.keyboard.press('Escape')

  await run('Changes from the accepted text')
  await expect(bar(page).getByRole('switch')).not.toBeChecked()
  await run('Status and reviewers')
  await expect(page.getByRole('region', { name: 'Things left' })).toBeVisible()
  await run('Finish review')
  await expect(page.getByRole('radio', { name: /^Approve/ })).toBeFocused()
  await page.keyboard.press('Escape')
  await run('Suggest')
  await expect(editor(page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
  await run('Read')
  await page.waitForURL(/\/read\?text=1$/)
  await run('Latest')
  await expect(bar(page).getByRole('button', { name: 'Text: Latest' })).toBeVisible()
})

test('shortcuts move between pages and through lists, are listed and can be turned off', async ({ team }) => {
  const { page, palette } = await setUpDesign(team)
  const api = team.restClient(team.addMember('Bo'))
  await api.createDesign('Second', 'Words.\n')
  await page.goto('/settings')
  await hydrated(page)
  await press(page, 'g', 'd')
  await page.waitForURL(`**/teams/${team.slug}`)
  await expect(page.getByRole('main').getByRole('link', { name: 'Second' })).toBeVisible()
  await press(page, 'j', 'j')
  await expect(page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeFocused()
  await press(page, 'k')
  await expect(page.getByRole('main').getByRole('link', { name: 'Second' })).toBeFocused()
  await press(page, 'j', 'Enter')
  await page.waitForURL('**/designs/1/write')
  await press(page, 'g', 'i')
  await page.waitForURL((at) => at.pathname === '/')

  await press(page, '?')
  const list = page.getByRole('dialog', { name: 'Keyboard shortcuts' })
  await expect(list.getByRole('heading')).toHaveText(['Keyboard shortcuts', 'Everywhere', 'In lists', 'In a design', 'While writing', 'In a table', 'In an architecture'])
  await expect(list.getByText('Go to Home').locator('..')).toHaveText(/G then I/)
  const single = list.getByRole('checkbox', { name: /^Single-key shortcuts/ })
  await expect(list).toBeFocused()
  await press(page, 'Tab', 'Tab', 'Tab')
  await expect(single).toBeFocused()
  await page.keyboard.press('Space')
  await page.keyboard.press('Escape')
  await expect(list).toBeHidden()
  await page.reload()
  await hydrated(page)
  await press(page, '?', 'g', 'd')
  await expect(list).toBeHidden()
  expect(new URL(page.url()).pathname).toBe('/')
  await page.keyboard.press('ControlOrMeta+k')
  await expect(palette.getByRole('combobox')).toBeFocused()
  await page.keyboard.type('shortcuts')
  await expect(selected(palette)).toContainText('shortcuts')
  await page.keyboard.press('Enter')
  await expect(single).not.toBeChecked()
})

test('page shortcuts are turned off with the others', { tag: '@prove' }, async ({ team }) => {
  const { page, palette, proposal } = await setUpDesign(team)
  await page.goto(`${proposal}/read`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Comment on the whole text' }).click()
  const composer = page.getByRole('form', { name: 'New comment' })
  await composer.getByLabel('Your comment').fill('Why?')
  await page.keyboard.press('ControlOrMeta+Enter')
  const thread = page.locator('.thread')
  await expect(thread).toContainText('Why?')
  await page.reload()
  await hydrated(page)
  await press(page, ']')
  await expect(thread).toBeFocused()
  await page.evaluate(() => localStorage.setItem('single-keys', 'off'))
  await page.reload()
  await hydrated(page)
  await press(page, ']')
  // Keys are handled in order, and closing the palette restores the focus.
  await page.keyboard.press('ControlOrMeta+k')
  await expect(palette.getByRole('combobox')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(palette).toBeHidden()
  await expect(thread).not.toBeFocused()
})

test('the palette works on desktop and phone', { tag: '@prove' }, async ({ team }) => {
  const { page, palette, proposal } = await setUpDesign(team)

  await test.step('the palette and the shortcut list are accessible and fit the screen', async () => {
    await page.goto(`${proposal}/read`)
    await hydrated(page)
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 })
      await page.keyboard.press('ControlOrMeta+k')
      for (const typed of ['', 'le', 'zzzz', '#', '@']) {
        await retype(page, typed)
        await expect(palette).not.toHaveAttribute('aria-busy', 'true')
        if (EVERY_VARIANT || (width === WIDTHS[0] && typed === 'le')) await audit(page)
      }
      await retype(page, 'e')
      await page.keyboard.press('ArrowUp')
      await expect(selected(palette)).toBeInViewport({ ratio: 0.9 })
      await page.keyboard.press('Escape')
      await press(page, '?')
      await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible()
      if (EVERY_VARIANT || width === WIDTHS[0]) await audit(page)
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
      await page.keyboard.press('Escape')
    }
  })

  await test.step('a button opens the palette on desktop and phone, and gets the focus back', async () => {
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 })
      await page.goto('/')
      await hydrated(page)
      const button = page.getByRole('button', { name: 'Search or run a command' })
      await button.focus()
      await page.keyboard.press('Enter')
      await expect(palette.getByRole('combobox')).toBeFocused()
      await page.keyboard.press('Escape')
      await expect(button).toBeFocused()
    }
  })
})

/** Creates a design and returns its author's page, the palette and the proposal's URL. */
async function setUpDesign (team: TestTeam): Promise<{ page: Page, palette: Locator, proposal: string }> {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', TEXT)
  return { page, palette: page.getByRole('dialog', { name: 'Command palette' }), proposal: `/teams/${team.slug}/designs/1/proposals/1` }
}

/** The item that Enter would choose. */
const selected = (palette: Locator): Locator => palette.getByRole('option', { selected: true })

/** Replaces the query. */
async function retype (page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Backspace')
  await page.keyboard.type(text)
}

/** Presses the keys in order, as a person would. */
async function press (page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}
