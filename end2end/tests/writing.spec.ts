// Editor features: menus, tables, formatting, and the preview of maths and footnotes.
import { audit, expect, delayRequests, test } from '../fixtures/quorum.ts'
import { chooseMode, editor, exportedText, hydrated, saved, selectPassage, status, typeForMenu } from '../fixtures/pages/proposal.ts'
import { clear, leaveList, openNewDesign, paste, savedText } from '../fixtures/pages/new-design.ts'

test('the / menu is used by keyboard', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('an item in the / menu is found by name, inserted and ready for typing', async () => {
    await page.keyboard.type('/')
    const menu = page.getByRole('listbox')
    await expect(menu.getByRole('option', { name: 'Heading', exact: true })).toBeVisible()
    // The arrow keys scroll the list while the focus stays in the editor.
    await audit(page, ['scrollable-region-focusable'])
    await typeForMenu(page, 'todo')
    await expect(menu.getByRole('option')).toHaveText([/Task list/])
    await page.keyboard.press('Enter')
    await page.keyboard.type('first')
    await page.keyboard.press('Enter')
    await page.keyboard.type('second, at /r/ or 1/2')
    await expect(menu).toBeHidden()
    await leaveList(page)
    await typeForMenu(page, '/what fails')
    await expect(menu.getByRole('option')).toHaveText([/What fails, and what then/])
    await page.keyboard.press('Enter')
    await expect(page.locator('[data-hint^="Imagine each"]')).toBeVisible()
    await page.keyboard.type('Little.')
    expect(await savedText(page)).toBe('- [ ] first\n- [ ] second, at /r/ or 1/2\n\n## What fails, and what then\n\nLittle.\n')
  })

  await test.step('Tab picks a menu item, also in a table; Escape closes the menu; Escape then Tab leaves the editor', async () => {
    await clear(page)
    const menu = page.getByRole('listbox')
    const choose = async (typed: string): Promise<void> => {
      await typeForMenu(page, typed)
      await expect(menu).toBeVisible()
      await page.keyboard.press('Tab')
      await expect(menu).toBeHidden()
    }
    await choose('/table')
    await choose('/formula')
    expect(await savedText(page)).toMatch(/^\| \$x\$ /)
    await typeForMenu(page, ' /')
    await expect(menu).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(menu).toBeHidden()
    await page.keyboard.press('Escape')
    await page.keyboard.press('Tab')
    await expect(editor(page)).not.toBeFocused()
  })
})

test('the editor works while its code is loading', { tag: '@prove' }, async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('a menu requested before it has loaded opens afterwards', async () => {
    const release = await delayRequests(page, '**/pkg/plugins-*.js')
    await page.reload()
    await page.locator('.cm-content[contenteditable="true"]').click()
    await page.keyboard.type('/table')
    await expect(editor(page)).toHaveText('/table')
    release()
    await expect(page.getByRole('option', { name: /^Table/ })).toBeVisible()
  })

  await test.step('typing works before the application loads, and the application keeps the text', async () => {
    await page.keyboard.press('Escape')
    await clear(page)
    const release = await delayRequests(page, '**/*.wasm')
    const answer = await page.reload()
    expect(answer?.headers()['link']).toMatch(/editor-\w+\.js>; rel=modulepreload/)
    await page.locator('.cm-content[contenteditable="true"]').click()
    await page.keyboard.type('Early words.')
    await expect.poll(() => exportedText(page)).toBe('Early words.')
    await expect(status(page)).toBeHidden()
    await expect(page.locator('html[data-hydrated]')).toHaveCount(0)
    release()
    await hydrated(page)
    await saved(page)
    await page.keyboard.type(' And later ones.')
    await expect(editor(page)).toHaveText('Early words. And later ones.')
    await saved(page)
    // A change of mode shows that the application has taken over the editor.
    await chooseMode(page, 'Suggest')
    await expect(editor(page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
    await expect(page.locator('.cm-editor')).toHaveCount(1)
  })
})

test('a table is typed, changed and pasted into', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('a new table is three by three, and is filled with Tab and changed from its handles', async () => {
    await typeForMenu(page, '/table')
    await expect(page.getByRole('option', { name: 'Table', exact: true })).toBeVisible()
    await page.keyboard.press('Enter')
    for (const cell of ['Service', 'Owner', 'Zone', 'ledger', 'ann', 'eu']) {
      await page.keyboard.type(cell)
      await page.keyboard.press('Tab')
    }
    await page.keyboard.type('api')
    expect(await savedText(page)).toBe('| Service | Owner | Zone |\n| --- | --- | --- |\n| ledger | ann | eu |\n| api |  |  |\n')

    const handles = page.getByRole('toolbar', { name: 'Table' })
    for (const name of ['Row', 'Move up', 'Column', 'Align right']) await handles.getByRole('button', { name, exact: true }).click()
    expect(await savedText(page)).toBe('| Service | Owner | Zone |\n| --: | --- | --- |\n| api |  |  |\n| ledger | ann | eu |\n')

    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type('End.')
    expect(await savedText(page)).toMatch(/eu \|\n\nEnd\.$/)
    await expect(handles).toBeHidden()
  })

  await test.step('a table stays valid whatever is pasted into its cells', async () => {
    await clear(page)
    await paste(page, { 'text/plain': '| a | b |\n| --- | --- |\n| c: ' })
    await paste(page, { 'text/plain': 'one|two\nthree\n' })
    await page.keyboard.type(' ')
    await paste(page, { 'text/plain': 'Why\nfast', 'text/html': '<style>td { color: red }</style><h2>Why</h2><p><b>fast</b></p>' })
    await expect(editor(page)).toContainText('fast')
    await page.keyboard.press('Tab')
    await expect.poll(() => savedText(page)).toBe('| a | b |\n| --- | --- |\n| c: one\\|two<br>three Why<br>**fast**')
    await paste(page, { 'text/plain': 'd\te\nf\tg', 'text/html': '<table><tr><td>d</td><td><i>e</i></td></tr><tr><td>f</td><td>g</td></tr></table>' })
    await expect.poll(async () => (await savedText(page)).replaceAll(' ', '')).toBe(
      '|a|b||\n|---|---|---|\n|c:one\\|two<br>threeWhy<br>**fast**|d|*e*|\n||f|g|'
    )
  })
})

test('text is formatted by shortcuts, the toolbar and typed markers', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('a shortcut or a typed mark wraps the selection, and the formatting ends with it', async () => {
    await page.keyboard.press('ControlOrMeta+b')
    await page.keyboard.type('all of it')
    await page.keyboard.press('ControlOrMeta+b')
    await page.keyboard.type(' now and then')
    await page.keyboard.press('Control+Shift+ArrowLeft')
    await page.keyboard.type('_')
    expect(await savedText(page)).toBe('**all of it** now and _then_')
  })

  await test.step('a selection shows a toolbar', async () => {
    await clear(page)
    await page.keyboard.type('all of it')
    await page.keyboard.press('Shift+Home')
    const bar = page.getByRole('toolbar', { name: 'Selection' })
    await bar.getByRole('button', { name: 'Bold' }).click()
    await bar.getByRole('button', { name: 'Italic' }).click()
    expect(await savedText(page)).toBe('***all of it***')
    await expect(bar.getByRole('button', { name: 'Bold' })).toHaveAttribute('aria-pressed', 'true')
    await expect(editor(page)).toHaveText('all of it')
    await page.keyboard.press('End')
    await expect(bar).toBeHidden()
  })

  await test.step('by keyboard alone, a line becomes a heading, words become a link, and no marker shows', async () => {
    await clear(page)
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await page.keyboard.type('Fraud')
    await press('Shift+Home', 'Alt+F10', 'ArrowDown')
    await expect(page.getByRole('menuitemradio', { name: 'Text' })).toBeFocused()
    await audit(page)
    await press('ArrowDown', 'ArrowDown', 'Enter', 'End')
    await page.keyboard.type('\n\nSee the handbook')
    await press('Control+Shift+ArrowLeft', 'ControlOrMeta+k')
    const address = page.getByRole('form', { name: 'Link' }).getByLabel('Address')
    await expect(address).toBeFocused()
    await audit(page)
    await page.keyboard.type('wiki.example.com/risk\n now')
    expect(await savedText(page)).toBe('## Fraud\n\nSee the [handbook](https://wiki.example.com/risk) now')
    await press('Control+ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ControlOrMeta+k')
    await expect(address).toHaveValue('https://wiki.example.com/risk')
    await press('Escape')
    await expect(editor(page)).toBeFocused()
    await expect(editor(page)).toHaveText('FraudSee the handbook now')
    await press('ControlOrMeta+k', 'Backspace', 'Enter')
    expect(await savedText(page)).toBe('## Fraud\n\nSee the handbook now')
  })

  await test.step('the + beside a line opens the block menu below it', async () => {
    await editor(page).getByText('Fraud').hover()
    await page.getByRole('button', { name: 'Add a block' }).click()
    await typeForMenu(page, 'list')
    await page.keyboard.type('\nNew devices')
    expect(await savedText(page)).toBe('## Fraud\n\n- New devices\n\nSee the handbook now')
  })

  await test.step('the + beside an item adds an item below it, or a block that belongs to it', async () => {
    await clear(page)
    await page.keyboard.type('1. Stop\nStart')
    const addBelow = async (words: string): Promise<void> => {
      await editor(page).getByText(words).hover()
      await page.getByRole('button', { name: 'Add a block' }).click()
    }
    await addBelow('Stop')
    await page.keyboard.type('Back up')
    await addBelow('Back up')
    await typeForMenu(page, 'code')
    await page.keyboard.type('\ndump')
    expect(await savedText(page)).toBe('1. Stop\n2. Back up\n\n   ```\n   dump\n   ```\n\n3. Start')
  })

  await test.step('Enter starts a paragraph and Shift Enter a line, as Read shows them', async () => {
    await clear(page)
    await page.keyboard.type('One.\nTwo.\n\nThree.\n')
    for (const key of ['Backspace', 'Shift+Enter']) await page.keyboard.press(key)
    await page.keyboard.type('Four.')
    expect(await savedText(page)).toBe('One.\n\nTwo.\n\nThree.  \nFour.')
    await chooseMode(page, 'Read')
    await expect(page.locator('.prose p')).toHaveText(['One.', 'Two.', /^Three\.\s*Four\.$/])
    await expect(page.locator('.prose p br')).toHaveCount(1)
    await chooseMode(page, 'Edit')
    await expect(page.locator('.cm-content[aria-autocomplete][contenteditable="true"]')).toBeVisible()
  })

  await test.step('code, formulas and items keep their kind at their edges', async () => {
    await clear(page)
    await page.keyboard.type('```js\nlet a')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.type('After')
    for (const key of ['Home', 'Backspace', 'Backspace']) await page.keyboard.press(key)
    await page.keyboard.type('b')
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type('\n$$\nx\n')
    await expect(editor(page).locator('.cm-maths-source')).toHaveText(['$$', 'x', '', '$$'])
    await page.keyboard.type('= y\n$$\n- One\n')
    await page.keyboard.press('Tab')
    const blocks = '```js\nlet b\n```\n\nAfter\n\n$$\nx\n= y\n$$\n\n- One\n'
    expect(await savedText(page)).toBe(`${blocks}\n  - `)
    await expect(editor(page).locator('.cm-li')).toHaveCount(2)
    await page.keyboard.type('Two')
    expect(await savedText(page)).toBe(`${blocks}  - Two`)
  })

  await test.step('a suggestion on a plain sentence shows no Markdown, from Edit and from Read', async () => {
    await clear(page)
    await page.keyboard.type('- **Now** it is plain\nnext*2*3')
    await saved(page)
    const bar = page.getByRole('toolbar', { name: 'Selection' })
    const field = page.getByLabel('Replace with')
    await editor(page).getByText('next').click({ clickCount: 3 })
    await bar.getByRole('button', { name: 'More' }).click()
    await bar.getByRole('menuitem', { name: 'Suggest' }).click()
    await expect(field).toHaveValue('next*2*3')
    await page.keyboard.press('Escape')
    await chooseMode(page, 'Read')
    // A browser often starts a selection at the end of the word before, and ends it at the start of the next item.
    await page.locator('.prose ul').evaluate((list) => {
      const [bold, next] = [list.querySelector('strong')!, list.lastElementChild!].map((part) => document.createTreeWalker(part, NodeFilter.SHOW_TEXT).nextNode()!)
      getSelection()!.setBaseAndExtent(bold!, 3, next!, 0)
    })
    await bar.getByRole('button', { name: 'Suggest' }).click()
    await expect(field).toHaveValue(' it is plain')
    await page.keyboard.press('Escape')
    await chooseMode(page, 'Edit')
    await expect(page.locator('.cm-content[aria-autocomplete][contenteditable="true"]')).toBeVisible()
  })

  await test.step('a suggestion from the form is the edit that Suggest mode would make', async () => {
    await clear(page)
    await page.keyboard.type('A **bold end** and *one* more\n| Zone | Nodes |\n| --- | --- |\n| eu-1 | 3 |')
    await saved(page)
    const [bar, field] = [page.getByRole('toolbar', { name: 'Selection' }), page.getByLabel('Replace with')]
    const suggest = async (shown: string, typed: string): Promise<void> => {
      await expect(field).toBeFocused()
      await expect(field).toHaveValue(shown)
      await field.fill(typed)
      await page.keyboard.press('ControlOrMeta+Enter')
      const card = page.locator('article.thread:focus')
      await card.getByRole('button', { name: 'Accept', exact: true }).click()
      await expect(page.getByRole('button', { name: 'Accept', exact: true })).toHaveCount(0)
    }
    await editor(page).getByText('one', { exact: true }).dblclick()
    await bar.getByRole('button', { name: 'More' }).click()
    await bar.getByRole('menuitem', { name: 'Suggest' }).click()
    await suggest('one', '')
    await chooseMode(page, 'Read')
    await page.locator('.prose p', { hasText: 'bold end' }).evaluate((paragraph) => {
      const texts = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT)
      const [, bold, rest] = [texts.nextNode(), texts.nextNode(), texts.nextNode()]
      getSelection()!.setBaseAndExtent(bold!, 'bold '.length, rest!, ' and'.length)
    })
    await bar.getByRole('button', { name: 'Suggest' }).click()
    await suggest('end and', '')
    await expect(page.locator('.prose strong')).toHaveText('bold')
    await selectPassage(page, 'eu-1')
    await bar.getByRole('button', { name: 'Suggest' }).click()
    await suggest('eu-1', 'a | 60*60*24')
    await expect(page.locator('.prose td')).toHaveText(['a | 60*60*24', '3'])
    await expect(page.locator('.prose p').first()).toHaveText('A bold more')
    await chooseMode(page, 'Edit')
    await expect(page.locator('.cm-content[aria-autocomplete][contenteditable="true"]')).toBeVisible()
  })

  await test.step('lists and tables typed with their markers match Read, and undo loses no words', async () => {
    await clear(page)
    await page.keyboard.type('| Zone | Nodes |\n| --- | --- |\n| eu-1 | 3 |\n\n1. Stop the writer\n2. Take a backup')
    await page.keyboard.press('Tab')
    await page.keyboard.type('\nVerify it')
    for (const key of ['Control+Backspace', 'ControlOrMeta+z']) await page.keyboard.press(key)
    expect(await savedText(page)).toMatch(/\|\n\n1\. Stop the writer\n {3}1\. Take a backup\n {3}2\. Verify it$/)
    await chooseMode(page, 'Read')
    await expect(page.locator('.prose td')).toHaveText(['eu-1', '3'])
    await expect(page.locator('.prose ol ol > li')).toHaveText(['Take a backup', 'Verify it'])
  })
})

test('a text is the same in Edit and Read', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('text copied from Read pastes as its Markdown source', async () => {
    const text =
      '## Why\n\nIt is **fast**, ~~not~~ `safe_now`, see [there](/teams/x/designs/9#a) and https://example.com/a.\n\n> [!NOTE]\n> Of $a^2$.\n\n$$\n\\frac{1}{2}\n$$\n\n' +
      '- [x] done\n- [ ] open\n  1. nested\n\n```rust\nlet a = 1;\n\nlet b;\n```\n\n| a | b |\n| --- | --- |\n| 1 | x<br>y |'
    await paste(page, { 'text/plain': text })
    await saved(page)
    await chooseMode(page, 'Read')
    await expect(page.locator('.prose .katex')).toHaveCount(2)
    await page.locator('.prose').first().evaluate((prose) => getSelection()!.selectAllChildren(prose))
    await page.keyboard.press('ControlOrMeta+c')
    await chooseMode(page, 'Edit')
    await page.locator('.cm-content[contenteditable="true"][aria-autocomplete]').click()
    await clear(page)
    await page.keyboard.press('ControlOrMeta+v')
    await expect.poll(() => savedText(page)).toBe(text)
  })

  await test.step('maths and footnotes render in Edit and Read, and a comment finds its formula', async () => {
    await clear(page)
    await page.keyboard.type('It is $a^2$ and costs $5 or $6[^1].\n\n$$\n\\frac{1}{2}\n$$\n\n[^1]: In *euro*, $\\broken$.\n\n')
    await page.keyboard.type('End')
    await saved(page)
    const drawn = editor(page).locator('.katex')
    await expect(drawn).toHaveCount(2)
    await expect(editor(page).locator('.cm-maths-block .katex-display')).toBeVisible()
    await expect(editor(page).locator('.maths-error')).toContainText('Undefined control sequence')
    await expect(editor(page)).toContainText('costs $5 or $61.')
    await editor(page).locator('.cm-maths-block').click()
    await expect(editor(page)).toContainText('\\frac{1}{2}')

    await chooseMode(page, 'Read')
    await expect(page.locator('.prose .katex')).toHaveCount(2)
    await expect(page.locator('.prose .maths.display .katex-display')).toBeVisible()
  })
})
