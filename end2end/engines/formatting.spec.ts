// Hidden markers, the toolbar and the link field in Firefox and WebKit, which place the caret beside hidden text in their own ways.
import type { WebDriver } from 'selenium-webdriver'
import { expect, type TestTeam } from '../fixtures/quorum.ts'
import { find, open, signInWithDesigns, test } from './drivers.ts'
import { DriverUser } from './user.ts'

test('text is formatted by keyboard, in Firefox', ({ team, firefox }) => format(team, firefox))

test('text is formatted by keyboard, in WebKit', ({ team, webkit }) => format(team, webkit))

async function format(team: TestTeam, driver: WebDriver): Promise<void> {
  const [proposal] = await signInWithDesigns(driver, team, '# Ledger\n\nSo **bold** it is')
  await open(driver, `${proposal}/write`)
  await find(driver, '.cm-content[contenteditable="true"][aria-autocomplete]')
  const user = new DriverUser(driver, team.url)
  const source = (): Promise<string> =>
    driver.executeScript('return document.querySelector(".cm-content").cmTile.root.view.state.doc.toString()')
  await user.focus({ css: '.cm-content' })
  await user.press('ControlOrMeta+Home')
  await user.type('A ')
  await user.press('ControlOrMeta+End', 'Home', 'ControlOrMeta+ArrowRight', 'ControlOrMeta+ArrowRight')
  await user.type('er now')
  await user.press('ArrowRight', 'Backspace', 'Backspace', 'End', 'ControlOrMeta+i')
  await user.type(' or so')
  await expect.poll(source).toBe('# A Ledger\n\nSo **bolder no**it is *or so*')

  await user.press('Enter', 'Enter')
  await user.type('See docs')
  await user.press('ControlOrMeta+Shift+ArrowLeft', 'ControlOrMeta+k')
  await user.type('example.com')
  await user.press('Enter')
  await user.type(' too')
  await user.press('Shift+Home', 'Alt+F10', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter')
  await expect.poll(source).toBe('# A Ledger\n\nSo **bolder no**it is *or so*\n\n## See [docs](https://example.com) too')
  expect(await user.read({ css: '.cm-content' })).toEqual(['A LedgerSo bolder noit is or soSee docs too'])
}
