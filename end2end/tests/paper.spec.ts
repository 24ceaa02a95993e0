// Printing: the text without controls, including parts that were never scrolled into view.
import { expect, test } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { CODE_AND_DIAGRAM, openInRead } from '../fixtures/setups/reading.ts'

const TEXT = `# Ledger

It is $a^2 + b$ to the letter.

${CODE_AND_DIAGRAM}`

test('print shows the text and its URLs, without controls and notes', async ({ team }) => {
  const { page } = await openInRead(team, `${TEXT}\n<!-- for writers -->\n\nSee [the rules](https://example.org/rules) and https://example.org/bare.\n`)

  await test.step('print shows the text without controls', async () => {
    await expect(page.locator('.prose p .katex').first()).toBeVisible()
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')))
    await expect(page.locator('.prose .maths:not(.drawn)')).toHaveCount(0)
    await page.emulateMedia({ media: 'print' })
    await expect(page.locator('.prose')).toBeVisible()
    for (const hidden of ['.navigation', '#outline', '#threads', '.review-bar .segments']) await expect(page.locator(hidden)).toBeHidden()
    await expect(page.getByRole('button').filter({ visible: true })).toHaveCount(0)
  })

  await test.step('print shows URLs after links unless the link text is the URL, and hides notes for writers', async () => {
    const behind = (words: string) => page.getByRole('link', { name: words }).evaluate((link) => getComputedStyle(link, '::after').content)
    await expect(async () => {
      await page.emulateMedia({ media: 'print' })
      await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
      expect([await behind('the rules'), await behind('example.org/bare')]).toEqual(['" (https://example.org/rules)"', 'none'])
    }).toPass()
    await expect(page.getByText('for writers')).toBeHidden()
  })
})

test('off-screen content is rendered for print once the page is idle', { tag: '@prove' }, async ({ team }) => {
  const { page } = await openInRead(team, `${'Words to scroll past. '.repeat(1500)}\n\n${TEXT}`)
  const diagram = page.locator('.prose .diagram img')
  await expect(diagram).toHaveCount(1)
  await expect(page.locator('.prose .maths:not(.drawn)')).toHaveCount(0)
  await expect(page.locator('.prose .tok-keyword')).toHaveText('fn')
  expect(await page.evaluate(() => scrollY)).toBe(0)
  await page.emulateMedia({ media: 'print' })
  await expect(diagram).toBeVisible()
  await expect(page.getByText('Api --> Ledger')).toBeHidden()
})

test('print identifies the text and hides the side panels', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const [api, rita] = [team.restClient(email), team.restClient(team.addMember('Rita', 'commenter'))]
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal)
  await rita.review(proposal, 1, 'approve')
  await api.merge(proposal, 1)
  const design = `/teams/${team.slug}/designs/1`
  for (const [path, which] of [[design, /^Decided /], [`${design}/decisions/1`, /^Revision 1$/], [`${design}/proposals/1/read?text=1`, /^Text: Revision 1$/], [`${design}/proposals/1/history?at=1`, /^Revision 1$/]] as const) {
    await page.emulateMedia({ media: 'screen' })
    await page.goto(path)
    await hydrated(page)
    await page.emulateMedia({ media: 'print' })
    await expect(page.getByRole('main').getByText(which).filter({ visible: true }).first()).toBeVisible()
    await expect(page.locator(':is(button, .button, summary, form):not(.text-choice)').filter({ visible: true, hasNotText: 'All were met' })).toHaveCount(0)
  }
})
