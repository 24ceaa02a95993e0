// Diagrams in a review: comments on their parts, one drawing of what changed, and what happens when that cannot be trusted.
import { playDiagramRounds } from '../fixtures/stories/diagram-rounds.ts'
import { button } from '../fixtures/pages/points.ts'
import { hydrated, openSendDialog, saved, writable } from '../fixtures/pages/proposal.ts'
import { audit, collectErrors, expect, test } from '../fixtures/quorum.ts'
import { open } from '../fixtures/setups/review.ts'
import { MouseUser, TouchUser } from '../fixtures/pages/user.ts'

test('two rounds on diagrams, with a mouse and keys', async ({ team }) => {
  const rita = await team.signInAs('Rita', 'commenter')
  await playDiagramRounds(team, rita.email, new MouseUser(rita.page))
})

test('two rounds on diagrams, on a phone', { tag: '@prove' }, async ({ team, browser }) => {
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

test('a drawing shows or lists every label, and a wide one scrolls to the part that a card is about', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const ann = team.restClient(email)
  const wide = Array.from({ length: 12 }, (_, at) => `s${at}[Station ${at} on the way]`).join(' --> ')
  const sources = [
    `flowchart LR\n${wide}`,
    'flowchart LR\na{"load >= 80"} --> b[Set<Truck>] --> g\nsubgraph g[Depot]\nc[Skip the check]\nend\ng@{ view: collapsed }',
    'sequenceDiagram\nparticipant A as Client in F#\nA->>B: Load truck #9 twice',
  ]
  const { proposal } = await ann.createDesign('Routes', sources.map((source) => `\`\`\`mermaid\n${source}\n\`\`\`\n`).join('\n'))
  await ann.comment(proposal, 'Station 11 on the way', 'Is this the last?')
  await open(page, team, 'read?text=live')
  const frames = page.locator('.diagram-frame')
  await expect(frames.locator('img')).toHaveCount(3)
  const drawn = await frames.locator('img').evaluateAll((images) => {
    const svgs = images.map((image) => decodeURIComponent((image as HTMLImageElement).src.replace(/^[^,]*,/, '')))
    return svgs
      .join()
      .replace(/<[^>]*>/g, '')
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
  })
  for (const label of ['load >= 80', 'Set<Truck>', 'Client in F#', 'Load truck #9 twice']) expect(drawn).toContain(label)
  await expect(page.locator('.diagram-missing li')).toHaveText(['Skip the check'])
  await expect(frames.nth(2).locator('.diagram-parts')).toHaveCount(1)

  // Mermaid's labels have 16 px.
  const scale = await frames
    .locator('img')
    .first()
    .evaluate((image: HTMLImageElement) => image.clientWidth / image.naturalWidth)
  expect(16 * scale).toBeGreaterThanOrEqual(11)
  const marked = page.locator('.is-box[data-marked]')
  await expect(marked).not.toBeInViewport()
  await page.getByText('Is this the last?').click()
  await expect(marked).toBeInViewport({ ratio: 1 })
  await audit(page)
  await frames
    .first()
    .locator('.diagram')
    .evaluate((drawing) => drawing.scrollTo(0, 0))
  await page.getByRole('button', { name: /^Show in the text/ }).click()
  await expect(marked).toBeInViewport({ ratio: 1 })
  await page.emulateMedia({ media: 'print' })
  expect(await frames.first().evaluate((frame) => frame.querySelector('img')!.clientWidth <= frame.clientWidth)).toBe(true)

  await page.emulateMedia({ media: 'screen' })
  await open(page, team, 'write')
  await expect(page.locator('.cm-diagram .diagram-missing li')).toHaveText(['Skip the check'])
})

test('a formula, a tooltip and a moving arrow keep their parts, and what is folded away is listed', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const sources = [
    'sequenceDiagram\nA->>B: Pay $$\\frac{a}{b}$$ of Set<S>',
    'flowchart LR\na[Pay] e@--> b[Book]\ne@{ animate: true }\nclick a "https://example.org" "Pay"',
    'flowchart LR\nmermaid a {\nsequenceDiagram\nA->>B: Ask\n}\nmermaid b {\nsequenceDiagram\nA->>B: Pay twice\n}\nb@{ view: collapsed }',
    'yaml\nretries: 3 # Never stop',
  ]
  await team.restClient(email).createDesign('Payments', sources.map((source) => `\`\`\`mermaid\n${source}\n\`\`\`\n`).join('\n'))
  await open(page, team, 'read?text=live')
  const frames = page.locator('.diagram-frame')
  await expect(frames.locator('img')).toHaveCount(4)
  await expect(frames.first().locator('img')).toHaveAttribute('src', /mfrac/)
  for (const index of [0, 1]) await expect(frames.nth(index).locator('.diagram-parts')).toHaveCount(1)
  await expect(page.locator('.diagram-missing li')).toHaveText(['Pay twice', 'Never stop'])
})

test('the second round opens at the commented box of a wide drawing, whose long source gives way to it', async ({ team }) => {
  const [ann, { page, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita')]
  const [rita, steps] = [team.restClient(email), Array.from({ length: 30 }, (_, at) => `s${at} --> s${at + 1}[Station ${at + 1}]`)]
  const { proposal } = await ann.createDesign(
    'Routes',
    `\`\`\`mermaid\nflowchart LR\n${steps.join('\n')}\n\`\`\`\n\n${'Words.\n\n'.repeat(30)}`,
  )
  await ann.send(proposal, email)
  const thread = await rita.comment(proposal, 'Station 30', 'Is this the last?')
  await rita.review(proposal, 1, 'request_changes', 'See my point.')
  await ann.edit(proposal, 'Station 29', 'Depot')
  await ann.reply(thread, 'It is.', 'done')
  await ann.send(proposal)
  await open(page, team, '')
  await expect(page.locator('.is-box[data-marked]')).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Before', exact: true }).click()
  expect(await page.locator('.diagram-views > :not([inert])').evaluate((drawing) => drawing.scrollLeft)).toBeGreaterThan(1000)
})
