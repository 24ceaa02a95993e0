// Pasting, cutting and replacing in the editor.
import { expect, delayRequests, test } from '../fixtures/quorum.ts'
import { editor } from '../fixtures/pages/proposal.ts'
import { clear, openNewDesign, paste, savedText } from '../fixtures/pages/new-design.ts'

test('pasted text becomes Markdown', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('keys that follow the first formatted paste act after it, however slow the network is', async () => {
    const release = await delayRequests(page, '**/pkg/*.js')
    await page.keyboard.type('See ')
    for (const word of ['one', 'two'])
      await paste(page, { 'text/plain': word, 'text/html': word === 'one' ? '<b>one</b>' : '<code>two</code>' })
    await page.keyboard.type(' and')
    await paste(page, { 'text/plain': 'more', 'text/html': '<b>more</b>' })
    for (const key of ['Backspace', 'End', 'Enter', 'x']) await page.keyboard.press(key)
    release()
    expect(await savedText(page)).toBe('See **one**`two` and**mor**\n\nx')
  })

  await test.step('plain lines and signs are read as they were pasted, also after a cut', async () => {
    await clear(page)
    await paste(page, { 'text/plain': 'host a\n60*60*24', 'text/html': '<div>host a</div><div>60*60*24</div>' })
    const source = 'host a  \n60*60\\*24'
    expect(await savedText(page)).toBe(source)
    await page.context().grantPermissions(['clipboard-read'])
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+x', 'ControlOrMeta+v']) await page.keyboard.press(key)
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('host a\n60*60*24')
    expect(await savedText(page)).toBe(source)
    await clear(page)
    await page.keyboard.type('# ')
    await page.keyboard.press('ControlOrMeta+z')
    await page.keyboard.type('of 60*60*24')
    for (const key of ['ControlOrMeta+a', 'ControlOrMeta+x', 'ControlOrMeta+Shift+v']) await page.keyboard.press(key)
    expect(await savedText(page)).toBe('\\# of 60*60\\*24')
  })

  await test.step('text that could be Markdown keeps every sign, and one click chooses the other reading', async () => {
    await clear(page)
    await paste(page, { 'text/plain': '# limits\npool = 4*16*64\nwait = 30' })
    await expect(editor(page).locator('.cm-line')).toContainText(['# limits', 'pool = 4*16*64', 'wait = 30'])
    await page.getByRole('button', { name: 'Paste as Markdown' }).click()
    expect(await savedText(page)).toBe('# limits\npool = 4*16*64\nwait = 30')
  })

  await test.step('two numbered items that are cut and pasted stay items', async () => {
    await clear(page)
    await paste(page, { 'text/plain': '1. a\n2. b\n3. c' })
    for (const key of ['Shift+ArrowUp', 'Shift+ArrowLeft', 'ControlOrMeta+x', 'ControlOrMeta+v']) await page.keyboard.press(key)
    expect(await savedText(page)).toBe('1. a\n2. b\n3. c')
    for (const key of ['ControlOrMeta+Home', 'End', 'ControlOrMeta+v']) await page.keyboard.press(key)
    expect(await savedText(page)).toBe('1. a\n2. b\n3. c\n4. b\n5. c')
  })

  await test.step('Find matches what is seen, and Replace leaves addresses alone', async () => {
    await clear(page)
    await paste(page, { 'text/plain': '- **hot** path\n- [hot path](https://example.org/hot)\n- hot\n  path' })
    await page.keyboard.press('ControlOrMeta+f')
    await page.keyboard.type('hot path\n')
    await expect.poll(async () => (await page.locator('.cm-found-current').allTextContents()).join('')).toBe('hot path')
    await expect(editor(page)).not.toContainText('**')
    await expect(page.locator('.cm-search-count')).toHaveText('1 of 3 matches')
    await page.getByRole('textbox', { name: 'Replace' }).pressSequentially('core\n')
    await expect.poll(() => savedText(page)).toContain('- **core**\n- [hot path]')
    await page.getByRole('button', { name: 'replace all' }).click()
    await expect.poll(() => savedText(page)).toBe('- **core**\n- [core](https://example.org/hot)\n- core')
    await expect(page.locator('.cm-search-count')).toHaveText('Replaced 2 matches')
    await page.keyboard.press('Escape')
    await page.keyboard.press('ControlOrMeta+z')
    await expect.poll(() => savedText(page)).toBe('- **core**\n- [hot path](https://example.org/hot)\n- hot\n  path')
  })

  await test.step('pasted content is converted to Markdown', async () => {
    await clear(page)
    await page.keyboard.type('see the plan')
    await page.keyboard.press('Control+Shift+ArrowLeft')
    await paste(page, { 'text/plain': 'https://example.com/a_(b)' })
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type('\n\n')
    await paste(page, { 'text/plain': 'Zone\tNodes\neu-1\t3\n' })
    await page.keyboard.type('\n')
    await paste(page, {
      'text/plain': 'Why\nfast and safe\na\n1',
      'text/html':
        '<meta charset="utf-8"><b style="font-weight:normal"><h2>Why</h2><p>fast <em>and</em> <span style="font-weight:700">safe</span>, ' +
        '<a href="https://example.com">here</a><img src="file:///C:/x.png" alt="x"><script>alert(1)</script></p>' +
        '<ul><li>one</li></ul><table><tr><td>a|b</td><td>c</td></tr><tr><td>1</td><td>2</td></tr></table></b>',
    })
    await expect
      .poll(() => savedText(page))
      .toBe(
        'see the [plan](<https://example.com/a_(b)>)\n\n| Zone | Nodes |\n| --- | --- |\n| eu-1 | 3 |\n\n## Why\n\nfast *and* **safe**, ' +
          '[here](https://example.com)x\n\n- one\n\n| a\\|b | c |\n| --- | --- |\n| 1 | 2 |',
      )
  })

  await test.step('what styles raise, hide or draw in another font keeps its meaning', async () => {
    await clear(page)
    const html =
      '<style>.x{display:none}</style>10<span style="vertical-align:super">6</span><span class=x>0</span> <span style="font-family:Symbol">m</span>s'
    await paste(page, { 'text/plain': '1060 ms', 'text/html': html })
    await expect.poll(() => savedText(page)).toBe('10<sup>6</sup> μs')
  })

  await test.step('code and highlighted text from a code editor are pasted unchanged', async () => {
    await clear(page)
    await paste(page, {
      'text/plain': 'let a = 1;',
      'text/html': '<meta><div style="color:#d4d4d4"><span style="color:#569cd6">let</span> a = 1;</div>',
    })
    await page.keyboard.type('\n```\n')
    await paste(page, { 'text/plain': 'a\tb\nc\td', 'text/html': '<b>a</b>' })
    await page.keyboard.type('\n```\n')
    await paste(page, {
      'text/plain': 'let a;\nlet b;',
      'text/html': '<div>let a;</div>',
      'vscode-editor-data': '{"version":1,"mode":"rust"}',
    })
    await paste(page, { 'text/plain': '# A\n- b', 'text/html': '<div># A</div>', 'vscode-editor-data': '{"version":1,"mode":"markdown"}' })
    expect(await savedText(page)).toBe('let a = 1;\n\n```\na\tb\nc\td\n```\n```rust\nlet a;\nlet b;\n```\n# A\n- b')
  })

  await test.step('a picture in pasted text keeps its position', async () => {
    await clear(page)
    const dot = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=='
    await paste(page, {
      'text/plain': 'See and more',
      'text/html': `<p>See <img src="data:image/png;base64,${dot}" alt="a dot"> and <b>more</b></p>`,
    })
    await expect.poll(() => savedText(page)).toMatch(/^See !\[a dot\]\(\/pictures\/\w+-1x1\.png\) and \*\*more\*\*$/)
  })

  await test.step('a picture with a blob: address is uploaded', async () => {
    await clear(page)
    const address = await page.evaluate(async () => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 30, height: 20 })
      return URL.createObjectURL((await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve)))!)
    })
    await paste(page, { 'text/html': `<img src="${address}" alt="a chart">` })
    await expect.poll(() => savedText(page)).toMatch(/^!\[a chart\]\(\/pictures\/\w+-30x20\.png\)\s*$/)
  })
})
