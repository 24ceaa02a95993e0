// From a sequence diagram to a model, and the clicks that answer questions and accept findings.
import { cards } from '../fixtures/pages/points.ts'
import { editor, exportedText, saved } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'

const SHOP = `# Shop

\`\`\`mermaid
sequenceDiagram
    actor app
    app->>shop: buy
    shop->>basket: save
    basket->>orders: store
    orders-->>basket: stored
\`\`\`
`
const STOCK = '```architecture\ndatabase stock backup none\nqueue jobs\nflow "Count" clerk -> stock, clerk ~> jobs ~> packer\n```\n'

test('a sequence diagram starts a model, an author answers and accepts, and a reviewer suggests', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const { proposal } = await team.restClient(email).createDesign('Buy', `${SHOP}\n## Stock\n\n${STOCK}`)
  const address = `/teams/${team.slug}/designs/1/proposals/1`
  const liveText = async (): Promise<string> => await (await page.request.get(`${address}/export`)).text()
  const start = page.getByRole('button', { name: 'Start a model from this' })
  const form = page.getByRole('form', { name: 'Start the model' })

  await test.step('the author names the flow and ticks what can fail, which is one undo step', async () => {
    await page.goto(`${address}/write`)
    await start.click()
    await expect(form.getByLabel('Name of the flow')).toBeFocused()
    await expect(form.getByLabel('Name of the flow')).toHaveValue('')
    await page.keyboard.type('Buy\n')
    await expect(form.getByRole('alert')).toHaveText('Tick at least one participant.')
    for (const name of ['shop', 'orders']) await form.getByRole('checkbox', { name }).check()
    await audit(page)
    await form.getByRole('button', { name: 'Start the model' }).click()
    await expect(page.getByText(/Left out: .*“basket”.*1 reply/)).toBeVisible()
    await expect(editor(page)).toContainText('flow "Buy" app -> shop -> orders')
    await expect(start).toHaveCount(0)
    await page.keyboard.press('ControlOrMeta+z')
    await expect(start).toBeVisible()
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
    await editor(page).press('ControlOrMeta+z')
    await expect.poll(() => exportedText(page)).not.toContain('# accept')
  })

  await test.step('an author answers and accepts', async () => {
    await page.goto(`${address}/read?text=live`)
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
