// Editing an architecture block: the live diagram, completion, findings and renaming.
import { audit, EVERY_VARIANT, expect, test } from '../fixtures/quorum.ts'
import { createDesign, editor, exportedText, hydrated, replaceWords, saved, typeForMenu } from '../fixtures/pages/proposal.ts'

test('an architecture block has a live diagram, completion, findings and renaming', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  await createDesign(page, team.slug, 'Shop')
  await page.locator('.cm-content[contenteditable="true"]').click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeVisible()
  await page.keyboard.type('```architecture\nsystem Shop\nservice web "Web shop"\n')
  const picture = editor(page).getByRole('group', { name: 'Architecture of Shop' })
  await expect(picture.locator('a[href="#web"]')).toBeVisible()

  await typeForMenu(page, 'external ledger\nweb -> led')
  await expect(page.getByRole('option', { name: 'ledger' })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(picture.locator('a[href="#ledger"]')).toBeVisible()

  await expect(editor(page).locator('.cm-lintRange-hint', { hasText: 'ledger' }).first()).toBeVisible()
  // The last marks come with the arrow, and new marks would close the tooltip that F8 opens.
  await expect(picture.locator('[data-arrow]')).toHaveCount(1)
  await expect(async () => {
    await page.keyboard.press('F8')
    await expect(page.locator('.cm-tooltip-lint')).toBeVisible({ timeout: 3000 })
  }).toPass()
  await audit(page)

  const drawing = await picture.boundingBox()
  await page.keyboard.press('F2')
  const form = page.getByRole('form', { name: 'Rename a component' })
  await expect(form).toBeInViewport({ ratio: 1 })
  expect(await picture.boundingBox(), 'the form moves nothing').toEqual(drawing)
  await form.getByLabel('Component').selectOption('ledger')
  await form.getByLabel('New name').fill('books')
  await page.keyboard.press('Enter')
  await expect(picture.locator('a[href="#books"]')).toBeVisible()
  await saved(page)
  expect(await exportedText(page)).toBe('```architecture\nsystem Shop\nservice web "Web shop"\nexternal books\nweb -> books\n```')

  const books = picture.locator('a[href="#books"]')
  await books.click()
  await expect(books).toHaveAttribute('aria-current')
  await editor(page).getByRole('button', { name: 'Connect two' }).click()
  const connect = page.getByRole('form', { name: 'Connect two components' })
  await expect(connect.getByLabel('From')).toHaveValue('books')
  const [box, opened] = [(await books.boundingBox())!, (await connect.boundingBox())!]
  expect(Math.max(opened.y - box.y - box.height, box.y - opened.y - opened.height, Math.abs(opened.x - box.x)), 'the form is at its box').toBeLessThan(12)
  await page.keyboard.press('Escape')
  await expect(connect).toHaveCount(0)
  await expect(editor(page)).toBeFocused()
})

test('a name completes however quickly its first letter follows the space', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Shop', '```architecture\nservice web\ndatabase ledger\n')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await expect(editor(page).locator('a[href="#ledger"]')).toBeVisible()
  await editor(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  for (let arrow = 0; arrow < (EVERY_VARIANT ? 20 : 5); arrow++) {
    await page.keyboard.type('web -> l')
    await expect(page.getByRole('option', { name: 'ledger' })).toBeVisible()
    await page.keyboard.press('Escape')
    await page.keyboard.type('edger\n')
  }
})

test('the architecture view’s diagram opens enlarged, and its components still work', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Shop', '```architecture\nservice web\ndatabase ledger\nweb -> ledger\n```\n')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/architecture`)
  await hydrated(page)
  await page.getByRole('group', { name: 'Diagram' }).focus()
  const enlarge = page.getByRole('button', { name: 'Enlarge' })
  await expect(enlarge).toBeVisible()
  await page.keyboard.press('Tab')
  await expect(enlarge).toBeFocused()
  await page.keyboard.press('Enter')
  const dialog = page.getByRole('dialog', { name: /^Architecture of/ })
  await audit(page)
  // Dragging by a component does not click it.
  const web = (await dialog.getByRole('link', { name: /^web/ }).boundingBox())!
  await page.mouse.move(web.x + 20, web.y + 20)
  await page.mouse.down()
  await page.mouse.move(web.x + 60, web.y + 40, { steps: 3 })
  await page.mouse.up()
  await expect(dialog).toBeVisible()
  // A component that gets keyboard focus scrolls into view at any zoom.
  for (let larger = 0; larger < 4; larger++) await page.keyboard.press('+')
  await dialog.getByRole('button', { name: 'Close' }).focus()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await expect(dialog.getByRole('link', { name: /^ledger/ })).toBeInViewport({ ratio: 0.5 })
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/\?component=ledger$/)
  await expect(dialog).toHaveCount(0)
  await expect(page.getByRole('heading', { name: 'ledger' })).toBeFocused()
  // The diagram was redrawn.
  await page.getByRole('group', { name: 'Diagram' }).hover()
  await expect(enlarge).toHaveCount(1)
})

test('a wide and tall diagram keeps its size in a text and is whole elsewhere, on a desk and on a phone', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const parts = Array.from({ length: 18 }, (_, part) => `service s${part} "Order handling ${part}"\nweb -> s${part}\n`).join('')
  const { proposal } = await api.createDesign('Shop', `\`\`\`architecture\nservice web\n${parts}flow "Buy" web -> s0\n\`\`\`\n`)
  await api.send(proposal)
  const at = `/teams/${team.slug}/designs/1/proposals/1`
  const expectShown = async (container: string, how: 'whole' | 'at full size'): Promise<void> => {
    const picture = page.locator(`${container}:has(> svg)`)
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 500 })
      await expect(picture).toBeVisible()
      const lost = () => picture.evaluate((box, how) => {
        const [svg, page] = [box.querySelector('svg')!, document.documentElement]
        const sideways = how === 'whole' ? box.scrollWidth - box.clientWidth : svg.viewBox.baseVal.width - svg.clientWidth
        return [sideways, page.scrollWidth - page.clientWidth, box.scrollHeight - box.clientHeight]
      }, how)
      await expect.poll(async () => Math.max(...await lost()), `${container} at ${width} px`).toBeLessThanOrEqual(0)
    }
  }
  await page.goto(`${at}/read`)
  await expectShown('.diagram', 'at full size')
  await page.goto(`${at}/architecture`)
  await expectShown('.diagram', 'whole')
  await page.goto(`${at}/write`)
  await replaceWords(page, 'service web', 'service web replicas 2')
  await expectShown('.cm-architecture-picture', 'whole')
  await saved(page)
  await page.goto(`${at}/review?from=1&to=live`)
  await expectShown('.model-picture', 'at full size')
})
