// Help: the ways to it, its outline and its pictures. server/tests/web/help.rs follows every link.
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'

test('Help opens from the menu, the palette and the shortcuts, and its links land on their headings', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const heading = page.getByRole('heading', { level: 1 })
  const outline = page.getByRole('navigation', { name: 'Outline' })

  await test.step('from the account menu to a section and its picture', async () => {
    await page.goto('/')
    await hydrated(page)
    await page.getByRole('button', { name: /^Account:/ }).click()
    const bo = team.restClient(team.addMember('Bo'))
    await bo.send((await bo.createDesign('Ledger', '# Ledger\n\nNews leaves the menu open.\n')).proposal, email)
    await expect(page).toHaveTitle(/\(1\)/)
    await page.getByRole('link', { name: 'Help', exact: true }).click()
    await expect(heading).toHaveText('Using Quorum')
    await outline.getByRole('link', { name: 'Merge', exact: true }).click()
    await expect(page.locator('#s-merge')).toBeInViewport()
    await expect(outline.locator('[aria-current]')).toHaveText('Merge')
    await expect(page.getByRole('img', { name: /^The Merge dialog/ })).not.toHaveJSProperty('naturalWidth', 0)
    await audit(page)
  })

  await test.step('a link lands on a heading of another page, and Back returns to the link', async () => {
    const link = page.getByRole('link', { name: 'choose which stays' })
    // As on a busy machine, the page draws no frame between scrolling to the link and leaving.
    await page.evaluate(() => void Object.assign(window, { requestAnimationFrame: () => 0 }))
    await link.click()
    await expect(heading).toHaveText('Rules')
    await hydrated(page)
    await expect(page.locator('#s-conflicts')).toBeInViewport()
    await page.goBack()
    await hydrated(page)
    await expect(link).toBeInViewport()
  })

  await test.step('the menu of pages, the palette and the shortcuts', async () => {
    const openLimits = async (): Promise<void> => {
      await page.getByRole('button', { name: 'All help pages' }).click()
      await page.getByRole('group', { name: 'Help pages' }).getByRole('link', { name: 'Known limits' }).click()
      await expect(heading).toHaveText('Known limits')
    }
    await openLimits()
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('combobox').fill('manual')
    await page.getByRole('option', { name: 'Help' }).click()
    await expect(heading).toHaveText('Using Quorum')
    await openLimits()
    await page.keyboard.press('?')
    const shortcuts = page.getByRole('dialog', { name: 'Keyboard shortcuts' })
    await shortcuts.getByRole('link', { name: 'Help' }).click()
    await expect(shortcuts).toBeHidden()
    await expect(heading).toHaveText('Using Quorum')
  })

  await test.step('on a phone the outline is a drawer', async () => {
    await page.setViewportSize({ width: 390, height: 800 })
    await page.getByRole('button', { name: 'Outline' }).click()
    await outline.getByRole('link', { name: 'Searching' }).click()
    await expect(outline).toBeHidden()
    await expect(page.locator('#s-searching')).toBeInViewport()
  })
})
