// A table's grid is editable text in a CSS grid, in which each engine places the caret in its own way.
import { By, Key } from 'selenium-webdriver'
import { expect } from '../fixtures/quorum.ts'
import { find, open, signInWithDesigns, test } from './drivers.ts'
import type { TestTeam } from '../fixtures/quorum.ts'
import type { WebDriver } from 'selenium-webdriver'

async function fillTable(driver: WebDriver, team: TestTeam): Promise<void> {
  const [proposal] = await signInWithDesigns(driver, team, '| a | b |\n|---|---|\n|  |  |\n|c|d|\n| e |\n\nEnd.\n')
  await open(driver, `${proposal}/write`)
  await find(driver, '.cm-content[contenteditable="true"]')
  await find(driver, '.cm-grid-tools')
  const click = async (cell: number): Promise<void> => {
    const cells = await driver.findElements(By.css('.cm-cell'))
    await driver.actions().move({ origin: cells[cell]!, duration: 0 }).click().perform()
  }
  const press = (...keys: string[]): Promise<void> =>
    driver
      .actions()
      .sendKeys(...keys)
      .perform()
  const stored = (): Promise<string> =>
    driver.executeScript('return fetch(arguments[0]).then((answer) => answer.text())', `${proposal}/export`)

  await click(2)
  await press(
    'one | two',
    Key.TAB,
    'x',
    Key.BACK_SPACE,
    Key.BACK_SPACE,
    'y z',
    Key.ARROW_DOWN,
    Key.HOME,
    '1',
    Key.ARROW_LEFT,
    Key.ARROW_LEFT,
    '2',
  )
  await click(7)
  await press('last', Key.ENTER, 'new')
  await (await find(driver, '.cm-grid-column')).click()
  await (await driver.findElement(By.xpath('//button[normalize-space() = "Move right"]'))).click()
  await press('er')
  await expect.poll(stored).toBe('| b | a |\n|---|---|\n| y z | one \\| two |\n|1d|c2|\n| last | e |\n|  | newer |\n\nEnd.\n')
}

test('a table is typed in its grid in Firefox', ({ firefox, team }) => fillTable(firefox, team))

test('a table is typed in its grid in WebKit', ({ webkit, team }) => fillTable(webkit, team))
