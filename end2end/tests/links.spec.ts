// Mentions and design links: completion, cards and backlinks.
import type { Locator, Page } from '@playwright/test'
import { cardsLoaded } from '../fixtures/setups/reading.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { createGroup } from '../fixtures/pages/groups.ts'
import { chooseMode, createDesign, editor, exportedText, hydrated, saved, sendForReview, typeAtEnd, MENU } from '../fixtures/pages/proposal.ts'
import { open } from '../fixtures/setups/review.ts'

test('@ completes a person, who appears as a mention and is notified when the text is sent', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const zoe = await team.signInAs('Zoë Zimmer', 'viewer')
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Mentions', 'Words.\n\n')
  await open(ann.page, team, 'write')
  await typeAtEnd(ann.page, 'Ask @zo')
  await expect(menuOptions(ann.page)).toHaveText([/Zoë Zimmer.*viewer/])
  await audit(ann.page)
  await ann.page.keyboard.press('Enter')
  await ann.page.keyboard.type('first, not `@zo')
  await expect(menuOptions(ann.page)).toHaveCount(0)
  await ann.page.keyboard.type('`.\n')
  await expect(editor(ann.page).locator('.cm-mention')).toHaveText('@Zoë Zimmer')
  await expect(editor(ann.page)).toContainText('Ask @Zoë Zimmer first, not @zo.')
  await saved(ann.page)
  expect(await exportedText(ann.page)).toMatch(new RegExp(`Ask \\[@Zoë Zimmer\\]\\(/teams/${team.slug}/people#person-[0-9a-f-]{36}\\) first, not \`@zo\`\\.\n`))

  await zoe.page.goto('/')
  await hydrated(zoe.page)
  await expect(zoe.page.getByText('mentioned you')).toHaveCount(0)
  await api.send(proposal, team.addMember('Ben', 'commenter'))
  await zoe.page.getByRole('link', { name: 'Ann mentioned you in revision 1' }).click()
  await zoe.page.waitForURL('**/designs/*/read')
  const mention = zoe.page.locator('.prose a.mention')
  await expect(mention).toHaveText('@Zoë Zimmer')
  await mention.click()
  await expect(zoe.page.getByRole('listitem').filter({ hasText: 'Zoë Zimmer' })).toBeInViewport()
})

test('mentioning a group notifies each member', { tag: '@prove' }, async ({ team }) => {
  const [ann, rita, ada] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter'), await team.signInAs('Ada', 'admin')]
  await createGroup(ada.page, team.slug, '@on-call', [rita])
  await createDesign(ann.page, team.slug, 'Mentions')
  await typeAtEnd(ann.page, 'Ask @on-')
  await expect(menuOptions(ann.page)).toHaveText([/on-call.*group of 1/])
  await audit(ann.page)
  await ann.page.keyboard.press('Enter')
  await ann.page.keyboard.type('first.\n')
  await expect(editor(ann.page).locator('.cm-mention')).toHaveText('@on-call')
  await sendForReview(ann.page, 'Ada')
  await rita.page.goto('/')
  await rita.page.getByRole('link', { name: 'Ann mentioned @on-call in revision 1' }).click()
  await rita.page.locator('.prose a.mention').click()
  await expect(rita.page.getByRole('listitem').filter({ hasText: '@on-call' })).toBeInViewport()
})

test('a design completes by number or title, shows its state and is a link in the editor, also in a table', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  const ledger = await api.createDesign('Ledger of payments', 'Words.\n')
  await api.send(ledger.proposal)
  await api.createDesign('Cache', 'Words.\n')
  const { page } = ann
  await api.createDesign('Referring', `Words.\n\n| Of | Whom |\n|----|------|\n| D-1, D-9 | [@Ann](/teams/${team.slug}/people#person-018f2b6e-0000-7000-8000-000000000001) |\n\nMore.\n\n`)
  await page.goto(`/teams/${team.slug}/designs/3/proposals/1/write`)
  await hydrated(page)
  await expect(page.locator('.cm-grid .cm-design-name')).toHaveText(['D-1'])
  await expect(page.locator('.cm-grid .cm-mention')).toHaveText(['@Ann'])
  await typeAtEnd(page, 'After D-')
  await expect(menuOptions(page)).toHaveText([/^D-2 Cache/, /^D-1 Ledger/])
  await page.keyboard.type('1')
  await expect(menuOptions(page)).toHaveText([/^D-1 Ledger of payments.*In review/])
  await page.keyboard.press('Enter')
  await page.keyboard.type(' and D-cac')
  await expect(menuOptions(page)).toHaveText([/^D-2 Cache.*Draft/])
  await page.keyboard.press('Enter')
  await page.keyboard.type(', never D-77 or `D-1`.\n')
  await saved(page)
  expect(await exportedText(page)).toContain('After D-1 and D-2, never D-77 or `D-1`.\n')
  const names = editor(page).locator('.cm-design-name:not(.cm-grid *)')
  await expect(names).toHaveText(['D-1', 'D-2'])
  await names.first().hover()
  await expect(page.getByRole('tooltip')).toContainText('Ledger of payments')
  const opened = page.context().waitForEvent('page')
  await names.last().click({ modifiers: ['ControlOrMeta'] })
  expect(new URL((await opened).url()).pathname).toMatch(new RegExp(`^/teams/${team.slug}/designs/2\\b`))
})

test('a link leads to its heading in the editor, and one that leads nowhere says so', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const links = 'See [the risks](#risks--costs), [other](../0007-x.md), [gone](#gone) and [the web](https://example.com/).'
  await team.restClient(email).createDesign('Ledger', `<!--\n${'Advice.\n'.repeat(60)}-->\n# Ledger\n\n${links}\n\n${'Words.\n\n'.repeat(200)}## Risks & costs\n\nFew.\n`)
  await open(page, team, 'write')
  await expect(editor(page).getByRole('button', { name: /62 lines/ })).toBeVisible()
  await expect(editor(page).locator('.cm-broken-link')).toHaveText(['other', 'gone'])
  await editor(page).getByText('other').click({ modifiers: ['ControlOrMeta'] })
  await expect(page.locator('.toast')).toContainText('no such file was imported')
  await editor(page).getByText('the risks').click({ modifiers: ['ControlOrMeta'] })
  await expect(editor(page).getByText('Few.')).toBeInViewport()
  expect(page.context().pages()).toHaveLength(1)

  await chooseMode(page, 'Read')
  await expect(page.locator('.prose a[data-broken]')).toHaveText(['other', 'gone'])
  const address = page.url()
  await page.getByRole('link', { name: 'gone' }).click()
  await expect(page.locator('.toast').last()).toContainText('no such heading')
  await page.getByRole('link', { name: 'other', exact: true }).click()
  await expect(page.locator('.toast').last()).toContainText('no such file')
  expect(page.url()).toBe(address)

  await page.goto('about:blank')
  await open(page, team, 'write#s-risks--costs')
  await expect(editor(page).getByText('Few.')).toBeInViewport()
})

test('a design link shows its card on hover, on focus and in a comment, which completes a person by name', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  team.addMember('Zoë Zimmer', 'viewer')
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', 'Words.\n')
  await api.createDesign('Reading', 'As in D-1, not D-9.\n\nMore.\n')
  const { page } = ann
  await page.goto(`/teams/${team.slug}/designs/2/proposals/1/read`)
  await hydrated(page)
  const link = page.getByRole('article', { name: 'Text' }).getByRole('link', { name: 'D-1', exact: true })
  const card = page.getByRole('tooltip')
  await expect(page.getByRole('link', { name: 'D-9' })).toHaveCount(0)
  await link.hover()
  await expect(card).toContainText('Ledger')
  await expect(card).toContainText('Draft')
  await audit(page)
  await card.hover()
  await expect(card).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(card).toBeHidden()
  await page.mouse.move(0, 0)
  await page.getByRole('button', { name: 'More about this design' }).focus()
  await tabTo(page, link)
  await expect(card).toBeVisible()
  await expect(link).toHaveAccessibleDescription(/Ledger.*Owner: Ann/)
  await page.keyboard.press('Tab')
  await expect(card).toBeHidden()

  await page.getByRole('button', { name: 'Comment on the whole text' }).click()
  const words = page.getByRole('form', { name: 'New comment' }).getByLabel('Your comment')
  await words.fill('Why not D-1?')
  await words.pressSequentially(' Ask @zim')
  const people = page.getByRole('listbox', { name: 'People and groups' })
  await expect(people.getByRole('option')).toHaveText([/Zoë Zimmer.*viewer/])
  await audit(page)
  await page.keyboard.press('Enter')
  await expect(words).toHaveValue('Why not D-1? Ask @Zoë Zimmer ')
  await expect(people).toBeHidden()
  await page.keyboard.press('ControlOrMeta+Enter')
  await confirmed(page)
  await expect(page.getByRole('region', { name: 'Comments' }).locator('a.mention')).toHaveText('@Zoë Zimmer')
  await page.getByRole('region', { name: 'Comments' }).getByRole('link', { name: 'D-1' }).hover()
  await expect(card).toContainText('Ledger')
  await page.keyboard.press('Escape')
  await expect(card).toBeHidden()
})

test('the first tap shows the card and the second follows the link', async ({ team, browser }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', 'Words.\n')
  await api.createDesign('Reading', 'As in D-1.\n')
  const phone = await browser.newContext({ baseURL: team.url, viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true, storageState: await ann.context.storageState() })
  const page = await phone.newPage()
  await page.goto(`/teams/${team.slug}/designs/2/proposals/1/read`)
  await hydrated(page)
  await cardsLoaded(page)
  const link = page.locator('.prose').getByRole('link', { name: 'D-1' })
  await link.tap()
  await expect(page.getByRole('tooltip')).toContainText('Tap again to go there.')
  expect(new URL(page.url()).pathname).toMatch(/\/read$/)
  await link.tap()
  await page.waitForURL(/\/designs\/1\b/)
  await phone.close()
})

test('a link reveals nothing about a design that you cannot read', async ({ team, quorum }) => {
  const ann = await team.signInAs('Ann')
  quorum.command('team', 'create', '--slug', `${team.slug}-b`, '--name', 'Others', '--admin', 'operator@example.org')
  const theirs = quorum.command('token', 'create', '--account', 'operator@example.org', '--team', `${team.slug}-b`, '--scope', 'write')
  await fetch(`${team.url}/api/v1/teams/${team.slug}-b/designs`, {
    method: 'POST',
    headers: { authorization: `Bearer ${theirs}`, 'content-type': 'application/json' },
    body: JSON.stringify({ title: 'Secret', markdown: 'Words.\n' }),
  })
  await team.restClient(ann.email).createDesign('Reading', `See [it](/teams/${team.slug}-b/designs/1), and D-1.\n`)
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
  await hydrated(ann.page)
  const asked: string[] = []
  ann.page.on('request', (request) => { if (request.url().includes('/rpc/designs/cards')) asked.push(request.postData() ?? '') })
  await ann.page.getByRole('link', { name: 'it', exact: true }).hover()
  await ann.page.locator('.prose').getByRole('link', { name: 'D-1', exact: true }).hover()
  await expect(ann.page.getByRole('tooltip')).toContainText('Reading')
  expect(asked).toEqual([JSON.stringify({ team: team.slug, numbers: [1] })])
  const answer = await ann.page.request.post('/rpc/designs/cards', { headers: { origin: team.url }, data: { team: `${team.slug}-b`, numbers: [1] } })
  expect(answer.status()).toBe(404)
  expect(await answer.text()).not.toContain('Secret')
})

test('a design lists the designs that mention it', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', 'Words, of D-1.\n')
  await api.createDesign('Cache', 'Beside D-1 and D-1.\n')
  await api.createDesign('Queue', '`D-1`\n')
  const { page } = ann
  await page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await hydrated(page)
  const list = page.getByRole('region', { name: 'Linked from' })
  await expect(list.getByRole('listitem')).toHaveText([/D-2.*Cache.*not accepted yet/])
  await list.getByRole('link', { name: 'Cache' }).click()
  await page.waitForURL('**/designs/2/write')
  await expect(page.getByRole('heading', { name: 'Cache', level: 1 })).toBeVisible()
  await expect(page.getByText('Linked from')).toHaveCount(0)
})

/** The options of the completion menu. */
function menuOptions (page: Page): Locator {
  return page.locator(MENU).getByRole('option')
}

/** Presses Tab until the target has the focus. */
async function tabTo (page: Page, target: Locator): Promise<void> {
  for (let step = 0; step < 20; step++) {
    await page.keyboard.press('Tab')
    if (await target.evaluate((element) => element === document.activeElement)) return
  }
  throw new Error('Tab does not reach it')
}
