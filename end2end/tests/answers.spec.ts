// From a sequence diagram to sentences about failure, and the clicks that answer questions and accept findings.
import { cards } from '../fixtures/points.ts'
import { editor, exportedText, saved } from '../fixtures/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'

const SHOP = `# Buy

\`\`\`mermaid
sequenceDiagram
    actor app
    app->>shop: buy
    shop->>orders: store
    orders-->>shop: stored
\`\`\`
`
const STOCK = '```architecture\ndatabase stock backup none\nflow "Count" clerk -> stock\n```\n'

test('a sequence diagram is analysed, an author answers and accepts, and a reviewer suggests', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const { proposal } = await team.restClient(email).createDesign('Buy', `${SHOP}\n## Stock\n\n${STOCK}`)
  const address = `/teams/${team.slug}/designs/1/proposals/1`
  const liveText = async (): Promise<string> => await (await page.request.get(`${address}/export`)).text()
  const analyse = page.getByRole('button', { name: 'Analyse this' })

  await test.step('the editor writes the flow as one undo step', async () => {
    await page.goto(`${address}/write`)
    await analyse.click()
    await expect(page.getByText('Left out: 1 reply')).toBeVisible()
    await expect(editor(page)).toContainText('flow "Buy" app -> shop -> orders')
    await expect(analyse).toHaveCount(0)
    await page.keyboard.press('Control+z')
    await expect(analyse).toBeVisible()
    await saved(page)
  })

  await test.step('a quick fix in the editor asks for the reason', async () => {
    await editor(page)
      .getByRole('button', { name: /finding/ })
      .click()
    await page
      .locator('.cm-panel-lint')
      .getByRole('button', { name: /Accept/ })
      .first()
      .click()
    await page.getByLabel('Why is this risk acceptable?').fill('Only a draft.')
    await page.keyboard.press('Enter')
    await expect.poll(() => exportedText(page)).toContain('# accept F104: Only a draft.\ndatabase stock')
    await editor(page).press('Control+z')
    await expect.poll(() => exportedText(page)).not.toContain('# accept')
  })

  await test.step('a reader gets a sentence with one click, and the block with the second', async () => {
    await page.goto(`${address}/read?text=live`)
    await analyse.click()
    const analysis = page.getByRole('region', { name: 'Analysis of the diagram' })
    await expect(analysis).toContainText(/“Buy”.*“orders”|“orders”.*“Buy”/)
    await audit(page)
    await analysis.getByRole('button', { name: 'Add to the text' }).click()
    await expect(page.locator('details.drawn-from')).toHaveCount(2)
    await expect(analyse).toHaveCount(0)
  })

  await test.step('an author answers and accepts', async () => {
    await page.getByRole('link', { name: 'Rehearse a failure' }).click()
    await page.waitForURL(/architecture$/)
    const before = await liveText()
    const question = page.getByRole('region', { name: 'Questions' }).locator('.finding-actions').first()
    const asked = await question.getAttribute('aria-label')
    await question.getByRole('button').first().press('Enter')
    await expect(question).not.toHaveAttribute('aria-label', asked ?? '')
    await expect(question).toBeFocused()
    expect(await liveText()).not.toBe(before)

    await page.getByRole('button', { name: 'Accept', exact: true }).first().click()
    await expect(page.getByLabel('Why is this risk acceptable?')).toBeFocused()
    await page.keyboard.type('It is counted again every night.')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Accepted: It is counted again every night.')).toBeVisible()
  })

  await test.step('a reviewer’s answer to a revision is a suggestion', async () => {
    const { page: reviewer, email: ben } = await team.signInAs('Ben')
    await team.restClient(email).send(proposal, ben)
    const before = await liveText()
    await reviewer.goto(`${address}/architecture?text=1`)
    await reviewer.getByRole('region', { name: 'Questions' }).locator('.finding-actions button').first().click()
    await reviewer.getByRole('link', { name: 'See the suggestion' }).click()
    await expect(cards(reviewer)).toContainText('You suggested this')
    expect(await liveText()).toBe(before)
  })
})
