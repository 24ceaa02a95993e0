// Pictures: pasting, dropping and choosing them during remote edits, showing them, and rejected uploads.
import type { Locator, Page } from '@playwright/test'
import { button, card, compose, confirmed, openCard } from '../fixtures/pages/points.ts'
import { audit, expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { insertFiles, delayUploads, dropFile, giveFiles, naturalWidth } from '../fixtures/pages/picture.ts'
import { chooseMode, editor, exportedText, hydrated, saved, typeAtEnd, typeForMenu, writable } from '../fixtures/pages/proposal.ts'
import { open, openReview } from '../fixtures/setups/review.ts'

const ADDRESS = /\/pictures\/[0-9a-f]{64}-900x400\.png/

test('a pasted picture uploads while people keep typing, then appears for everyone', async ({ team }) => {
  const page = await openNewDesign(team)
  const ben = await team.signInAs('Ben')
  await page.keyboard.type('See this:\n\n')
  await saved(page)
  await ben.page.goto(page.url())
  const release = await delayUploads(page)
  await insertFiles(page, [{ name: 'a plan.png', width: 900, height: 400 }])
  await expect(editor(page).getByRole('progressbar', { name: 'Uploading a plan.png' })).toBeVisible()
  await audit(page)
  await (await writable(ben.page)).click()
  await ben.page.keyboard.press('ControlOrMeta+Home')
  await ben.page.keyboard.type('From Ben. ')
  await expect.poll(() => savedText(page)).toBe('From Ben. See this:\n\n')
  release()
  await expect(editor(page).locator('.cm-upload')).toHaveCount(0)
  await page.keyboard.type('Below.')
  await saved(page)
  expect(await savedText(page)).toMatch(new RegExp(`^From Ben\\. See this:\n\n!\\[a plan\\]\\(${ADDRESS.source}\\)\n\nBelow\\.$`))
  for (const seer of [page, ben.page]) await expect.poll(() => naturalWidth(editor(seer).locator('.cm-picture-block img'))).toBe(900)
})

test('pictures are pasted, dropped and chosen', async ({ team }) => {
  const page = await openNewDesign(team)

  await test.step('undo removes the picture and nothing else', async () => {
    await page.keyboard.type('Before ')
    const release = await delayUploads(page)
    await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
    await expect(editor(page).locator('.cm-upload')).toBeVisible()
    await page.keyboard.type('and after')
    release()
    await expect(editor(page).locator('.cm-upload')).toHaveCount(0)
    expect(await savedText(page)).toMatch(/^Before !\[a\]\(.*\)and after$/)
    await page.keyboard.press('ControlOrMeta+z')
    expect(await savedText(page)).toBe('Before and after')
  })

  await test.step('several dropped pictures are inserted at the drop point in order', async () => {
    await clear(page)
    await page.keyboard.type('First.\n\nLast.')
    const line = (await editor(page).locator('.cm-line').nth(1).boundingBox())!
    await insertFiles(page, [{ name: 'a.png', width: 90, height: 40 }, { name: 'b.png', width: 80, height: 30 }], { x: line.x + 1, y: line.y + line.height / 2 })
    await expect.poll(() => savedText(page)).toMatch(/^First\.\n\n!\[a\]\(.*-90x40\.png\)\n\n!\[b\]\(.*-80x30\.png\)\n\nLast\.$/)
  })

  await test.step('a photo with too many pixels is made smaller', async () => {
    await clear(page)
    await insertFiles(page, [{ name: 'a.png', width: 8000, height: 4000 }])
    await expect.poll(() => savedText(page)).toMatch(/^!\[a\]\(.*-5656x2828\.png\)/)
  })

  await test.step('the / menu opens a file chooser for a picture', async () => {
    await clear(page)
    // The listener must be registered before the key that opens the chooser.
    const asked = page.waitForEvent('filechooser')
    await typeForMenu(page, 'See /photo')
    await expect(page.getByRole('option', { name: /Picture…/ })).toBeVisible()
    await page.keyboard.press('Enter')
    const dot = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=='
    await (await asked).setFiles({ name: 'dot.png', mimeType: 'image/png', buffer: Buffer.from(dot, 'base64') })
    await expect.poll(() => savedText(page)).toMatch(/^See !\[dot\]\(.*-1x1\.png\)$/)
  })
})

test('a picture is read, commented on and removed', { tag: '@prove' }, async ({ team }) => {
  const page = await openNewDesign(team)
  await page.keyboard.type('Above.\n\n')
  await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
  await expect(editor(page).locator('.cm-picture-block img')).toBeVisible()
  const address = ADDRESS.exec(await savedText(page))![0]

  await test.step('in Read a picture can be enlarged and is printed', async () => {
    await chooseMode(page, 'Read')
    const picture = page.locator('.prose img')
    await expect.poll(() => naturalWidth(picture)).toBe(900)
    await expect(picture).toHaveAttribute('alt', 'a')
    await page.getByRole('button', { name: 'Enlarge' }).focus()
    await page.keyboard.press('Enter')
    const dialog = page.getByRole('dialog', { name: 'a' })
    await expect(dialog.getByRole('img')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(dialog).toHaveCount(0)
    await page.emulateMedia({ media: 'print' })
    await expect(picture).toBeVisible()
    await expect(page.getByRole('button').filter({ visible: true })).toHaveCount(0)
    await page.emulateMedia({ media: null })

    const cora = await team.signInAs('Cora', 'viewer')
    await cora.page.goto(page.url())
    await expect.poll(() => naturalWidth(cora.page.locator('.prose img'))).toBe(900)
  })

  await test.step('a comment on a picture stays on it', async () => {
    await expect(page.locator('.diagram-frame')).toBeVisible()
    await page.locator('.prose p:has(img)').evaluate((element) => getSelection()!.selectAllChildren(element))
    await page.getByRole('button', { name: 'Comment', exact: true }).click()
    const composer = page.getByRole('form', { name: 'New comment' })
    await composer.getByLabel('Your comment').fill('Is this up to date?')
    await composer.getByRole('button', { name: 'Comment' }).click()
    await confirmed(page)
    await expect(page.getByRole('region', { name: 'Comments' })).toContainText('Is this up to date?')
    await page.reload()
    await expect.poll(() => page.evaluate(() => [...(CSS.highlights.get('thread-open') ?? [])].length)).toBe(1)
  })

  await test.step('an admin removes a picture, and its text says so', async () => {
    const admin = await team.signInAs('Al', 'admin')
    await admin.page.goto(`/teams/${team.slug}/settings/general#pictures`)
    await hydrated(admin.page)
    await admin.page.getByText('Storage', { exact: true }).click()
    const list = admin.page.getByRole('list', { name: 'Pictures' })
    await expect(list.getByRole('link', { name: 'D-1' })).toBeVisible()
    await audit(admin.page)
    await list.getByRole('button', { name: 'Remove' }).click()
    await admin.page.getByRole('dialog').getByRole('button', { name: 'Remove picture' }).click()
    await expect(admin.page.getByText('Pictures use 0 KB')).toBeVisible()
    await page.reload()
    await expect.poll(() => naturalWidth(page.locator('.prose img'))).toBe(900)
    expect(await page.evaluate(async (url) => await (await fetch(url)).text(), address)).toContain('Picture removed')
  })
})

test('a failed upload is dismissed or retried', async ({ team }) => {
  team.allowErrors(/the server responded with a status of 422/)
  const page = await openNewDesign(team)

  await test.step('a rejected upload shows the reason and can be dismissed', async () => {
    await page.keyboard.type('Text.')
    const heard = await recordAnnouncements(page)
    await insertFiles(page, [{ name: 'large.png', bytes: 5 * 1024 * 1024 + 1 }, { name: 'drawing.bmp', bytes: 10, type: 'image/bmp' }])
    const [large, drawing] = ['large.png', 'drawing.bmp'].map((name) => editor(page).locator('.cm-upload', { hasText: name })) as [Locator, Locator]
    await expect(large).toContainText('This picture is larger than 5 MB. Make it smaller, or save it as a JPEG, and try again.')
    await expect(drawing).toContainText('This is not a PNG, JPEG, GIF, WebP or SVG. Save it in one of these formats and try again.')
    await expect.poll(heard).toContainEqual(expect.stringMatching(/drawing\.bmp: This is not a PNG/))
    await audit(page)
    await expect(large.getByRole('button')).toHaveText(['Dismiss'])
    await large.getByRole('button', { name: 'Dismiss' }).click()
    await drawing.getByRole('button', { name: 'Dismiss' }).click()
    await expect(editor(page).locator('.cm-upload')).toHaveCount(0)
    expect(await savedText(page)).toBe('Text.')
  })

  await test.step('an offline upload waits to be retried', async () => {
    await clear(page)
    await page.context().setOffline(true)
    await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
    const place = editor(page).locator('.cm-upload')
    await expect(place).toContainText('Pictures cannot be uploaded while you are offline.')
    await page.context().setOffline(false)
    await place.getByRole('button', { name: 'Try again' }).click()
    await expect(editor(page).locator('.cm-picture-block img')).toBeVisible()
    expect(await savedText(page)).toMatch(ADDRESS)
  })
})

test('a picture is not inserted if editing ended during its upload', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await typeAtEnd(page, 'Text.')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeVisible()
  await saved(page)
  const release = await delayUploads(page)
  await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
  await expect(editor(page).getByRole('progressbar')).toBeVisible()
  await api.close(proposal, 'Not now.')
  await expect(page.locator('.cm-content[contenteditable="false"]')).toBeVisible()
  release()
  await expect(editor(page).locator('.cm-upload')).toContainText('The picture was not added because this text became read-only.')
  expect(await exportedText(page)).toBe('# Ledger\nText.')
})

test('a picture added while suggesting is only a suggestion', async ({ team }) => {
  const ann = team.addMember('Ann', 'editor')
  await team.restClient(ann).createDesign('Ledger', '# Ledger\n')
  const { page } = await team.signInAs('Cora', 'commenter')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await expect(page.getByRole('textbox', { name: /Your edits become suggestions/ })).toBeEditable()
  await expect(page.locator('.cm-content[aria-autocomplete]')).toBeVisible()
  await typeAtEnd(page, 'See ')
  await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
  await page.keyboard.type(' there')
  await page.keyboard.press('ControlOrMeta+Home')
  await expect.poll(() => naturalWidth(editor(page).locator('img.cm-picture'))).toBe(900)
  await expect(page.getByRole('region', { name: 'Comments' })).toContainText('/pictures/')
  await dropFile(editor(page).locator('img.cm-picture'), 'b.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="30" height="20"/>')
  await expect(page.getByRole('region', { name: 'Comments' })).toContainText('-30x20.svg')
  expect(await exportedText(page)).toBe('# Ledger\n')
})

test('a comment, a summary and an answer take pictures', async ({ team }) => {
  const { ann, rita } = await openReview(team)
  const thumbnails = (page: Page): Locator => card(page, 'Too slow').locator('.prose.comment img')
  const form = await compose(rita, 'written twice')
  const field = form.getByLabel('Your comment')

  await test.step('a failure says why and keeps the words, and a chosen picture can be removed', async () => {
    await field.fill('Too slow')
    await giveFiles(field, [{ name: 'large.png', bytes: 5 * 1024 * 1024 + 1 }])
    await expect(form).toContainText('large.png was not added. This picture is larger than 5 MB.')
    const asked = rita.waitForEvent('filechooser')
    await button(form, 'Add a picture').click()
    const buffer = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="30" height="20"/>')
    await (await asked).setFiles({ name: 'b.svg', mimeType: 'image/svg+xml', buffer })
    await expect.poll(() => naturalWidth(form.getByAltText('Picture'))).toBe(30)
    await audit(rita)
    await button(form, 'Remove picture').click()
    await expect(form.getByAltText('Picture')).toHaveCount(0)
    await expect(field).toHaveValue('Too slow')
  })

  await test.step('posting waits for the upload, and only the writer gets the picture of a draft', async () => {
    const release = await delayUploads(rita)
    await giveFiles(field, [{ name: 'a.png', width: 900, height: 400 }])
    await button(form, 'Add to my review').click()
    await expect(form.getByText('Your comment follows.')).toBeVisible()
    release()
    await expect.poll(() => naturalWidth(thumbnails(rita))).toBe(900)
    await confirmed(rita)
    const address = new URL((await thumbnails(rita).getAttribute('src'))!, rita.url()).href
    expect((await ann.request.get(address)).status()).toBe(404)
  })

  await test.step('an edit keeps the picture and takes a dropped one', async () => {
    await card(rita, 'Too slow').hover()
    await button(card(rita, 'Too slow'), 'Edit').click()
    await expect(rita.getByLabel('Your comment')).toHaveValue('Too slow')
    await giveFiles(rita.getByLabel('Your comment'), [{ name: 'b.png', width: 90, height: 40 }], { x: 0, y: 0 })
    await button(rita, 'Save').click()
    await expect(thumbnails(rita)).toHaveCount(2)
  })

  await test.step('a picture alone is a summary or an answer, and a thumbnail opens the viewer', async () => {
    await rita.getByRole('button', { name: 'Finish review' }).click()
    await rita.getByRole('radio', { name: 'Request changes' }).check()
    await giveFiles(rita.getByRole('textbox', { name: 'Summary' }), [{ name: 'c.png', width: 70, height: 40 }])
    await button(rita, 'Request changes').click()
    await expect(rita.getByText('You requested changes')).not.toHaveCount(0)
    await open(ann, team, 'write')
    await expect(ann.locator('.thread img[src$="-70x40.png"]')).toBeVisible()
    const point = await openCard(ann, 'Too slow')
    await thumbnails(ann).first().click()
    await expect.poll(() => naturalWidth(ann.getByRole('dialog', { name: 'Picture' }).locator('img'))).toBe(900)
    await button(ann.getByRole('dialog'), 'Close').click()
    await giveFiles(point.getByLabel('Your answer'), [{ name: 'd.png', width: 60, height: 40 }])
    await button(point, 'Discuss').click()
    await expect(rita.locator('.thread img[src$="-60x40.png"]')).toBeAttached()
    await expect(ann.locator('#threads')).not.toContainText('/pictures/')
  })
})

test('a picture in Edit and Suggest is an object with a bar', async ({ team }) => {
  const page = await openNewDesign(team)
  await page.keyboard.type('Above.\n')
  await insertFiles(page, [{ name: 'a.png', width: 900, height: 400 }])
  const picture = editor(page).locator('img.cm-picture:not(del *)')
  const bar = page.getByRole('toolbar', { name: 'Picture' })
  await expect(picture).toBeVisible()
  await page.keyboard.type('Below.')

  await test.step('a click selects it, moves nothing, and the bar leaves it free', async () => {
    const boxes = async (): Promise<unknown> => [await picture.boundingBox(), await editor(page).getByText('Below.').boundingBox()]
    const before = await boxes()
    await picture.click()
    await expect(picture).toHaveAttribute('data-selected')
    await expect(bar).toBeInViewport()
    expect(await boxes()).toEqual(before)
    const { y, height } = (await bar.boundingBox())!
    expect(y + height).toBeLessThanOrEqual((await picture.boundingBox())!.y)
    await audit(page)
  })

  await test.step('arrow keys select it and leave it', async () => {
    for (const [away, back] of [['ArrowUp', 'ArrowDown'], ['ArrowDown', 'ArrowUp'], ['ArrowLeft', 'ArrowRight'], ['ArrowRight', 'ArrowLeft']] as const) {
      await page.keyboard.press(away)
      await expect(bar).toHaveCount(0)
      await expect(editor(page)).not.toContainText('/pictures/')
      await page.keyboard.press(back)
      await expect(picture).toHaveAttribute('data-selected')
    }
  })

  await test.step('the keyboard reaches the description and Comment', async () => {
    await page.keyboard.press('Tab')
    await page.keyboard.type(' plan [1]')
    await expect(bar.getByLabel('Description')).toHaveValue('a plan [1]')
    expect(await savedText(page)).toContain('![a plan \\[1\\]](/pictures/')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    const form = page.getByRole('form', { name: 'New comment' })
    await form.getByLabel('Your comment').fill('Current?')
    await button(form, 'Comment').click()
    await confirmed(page)
  })

  await test.step('Replace keeps the description, and the second Backspace deletes the picture whole', async () => {
    await picture.click()
    const asked = page.waitForEvent('filechooser')
    await button(bar, 'Replace').click()
    const buffer = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="300" height="200"/>')
    await (await asked).setFiles({ name: 'b.svg', mimeType: 'image/svg+xml', buffer })
    await expect.poll(() => savedText(page)).toMatch(/a plan.*-300x200\.svg/)
    for (const key of ['ArrowRight', 'Backspace']) await page.keyboard.press(key)
    await expect(picture).toHaveAttribute('data-selected')
    await page.keyboard.press('Backspace')
    expect(await savedText(page)).toMatch(/^Above\.\n+Below\.$/)
    await page.keyboard.press('ControlOrMeta+z')
    await expect(picture).toBeVisible()
  })

  await test.step('in Suggest the bar suggests, and no Markdown shows', async () => {
    const text = await savedText(page)
    await chooseMode(page, 'Suggest')
    await expect(page.getByRole('textbox', { name: /Your edits become suggestions/ })).toBeEditable()
    await picture.click()
    await bar.getByLabel('Description').click()
    await page.keyboard.type(' anew')
    await expect(picture).toHaveAttribute('data-suggested', 'added')
    await expect(card(page, 'anew').first()).toBeVisible()
    await button(bar, 'Delete').click()
    await expect(picture).toHaveCount(0)
    await expect(editor(page).locator('del img')).toBeVisible()
    await expect(editor(page)).not.toContainText('/pictures/')
    expect(await exportedText(page)).toBe(text)
  })
})

/** Creates a design and waits until its editor has loaded its plugins. */
async function openNewDesign (team: TestTeam): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Pictures', 'Words.\n')
  await open(page, team, 'write')
  await expect(page.locator('.cm-content[aria-autocomplete]')).toContainText('Words.')
  await clear(page)
  return page
}

/** Empties the text and leaves the caret in it. */
async function clear (page: Page): Promise<void> {
  await page.locator('.cm-content[contenteditable="true"]').focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await expect.poll(() => savedText(page)).toBe('')
}

/** Waits until everything is saved and returns the server's text. */
async function savedText (page: Page): Promise<string> {
  await saved(page)
  return await exportedText(page)
}

/** Records screen reader announcements from now on, because each disappears after a second. */
async function recordAnnouncements (page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.locator('.cm-announced').evaluateHandle((element) => {
    const heard: string[] = []
    new MutationObserver(() => heard.push(element.textContent ?? '')).observe(element, { childList: true })
    return heard
  })
  return async () => await heard.jsonValue()
}
