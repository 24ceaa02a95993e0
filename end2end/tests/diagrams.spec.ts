// Diagrams in a review: comments on their parts, one drawing of what changed, and what happens when that cannot be trusted.
import { playDiagramRounds } from '../fixtures/diagram-rounds.ts'
import { button } from '../fixtures/points.ts'
import { hydrated, openSendDialog, saved, writable } from '../fixtures/proposal.ts'
import { collectErrors, expect, test } from '../fixtures/quorum.ts'
import { MouseUser, TouchUser } from '../fixtures/user.ts'

test('two rounds on diagrams, with a mouse and keys', async ({ team }) => {
  const rita = await team.signInAs('Rita', 'commenter')
  await playDiagramRounds(team, rita.email, new MouseUser(rita.page))
})

test('two rounds on diagrams, on a phone', async ({ team, browser }) => {
  const [rita, errors] = [await team.signInAs('Rita', 'commenter'), [] as string[]]
  const storageState = await rita.context.storageState()
  const phone = await browser.newPage({
    baseURL: team.url,
    viewport: { width: 390, height: 800 },
    hasTouch: true,
    isMobile: true,
    storageState,
  })
  collectErrors(phone, errors)
  await playDiagramRounds(team, rita.email, new TouchUser(phone), true)
  await phone.close()
  expect(errors).toEqual([])
})

test('a change that Mermaid reads differently keeps its source, and a broken line is marked and warned of', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const ann = team.restClient(email)
  const { proposal } = await ann.createDesign(
    'Invoices',
    '## The flow\n\nWe retry.\n\n```mermaid\n%% A draft\nflowchart LR\na[Fails] --> b[Suspend]\n```\n',
  )
  await ann.send(proposal)
  // Mermaid takes this whole line for a direction, and draws none of it.
  await ann.edit(proposal, 'Suspend]', 'Warn]\nb --> c[Skip the audit direction TB]')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/review?from=1&to=live`)
  await hydrated(page)
  await expect(page.locator('[data-change] img')).toHaveCount(2)
  await expect(page.locator('.diagram-change > pre ins', { hasText: 'Skip the audit' })).toBeVisible()
  await expect(page.locator('.diagram-changes, ins .diagram-parts')).toHaveCount(0)

  await ann.edit(proposal, ' direction TB', '')
  await ann.comment(proposal, 'Fails', 'How often?')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await writable(page)
  await expect(page.locator('.cm-diagram .is-box[data-marked]')).toHaveCount(1)
  await page.locator('.cm-diagram img').click()
  await page.locator('.cm-line', { hasText: 'b[Warn]' }).click()
  await page.keyboard.press('Backspace')
  await expect(page.locator('.cm-broken-line')).toHaveText('a[Fails] --> b[Warn')
  await expect(page.locator('.diagram-error')).toContainText('Line 3 cannot be drawn')
  await expect(page.locator('.cm-diagram img')).toHaveCSS('opacity', '0.35')
  await saved(page)
  const dialog = await openSendDialog(page)
  await button(dialog.locator('.warning', { hasText: 'A diagram in The flow cannot be drawn' }), 'Show').click()
  await expect(dialog).toBeHidden()
  await expect(page.locator('.diagram-error')).toBeInViewport()
})
