// Malicious or malformed input is shown as text or rejected with a reason, and never executed.
import type { Page } from '@playwright/test'
import { confirmed } from '../fixtures/pages/points.ts'
import { expect, test, type Visitor } from '../fixtures/quorum.ts'
import { chooseMode, chooseText, editor, exportedText, hydrated, saved, selectPassage, sendForReview, typeAtEnd } from '../fixtures/pages/proposal.ts'

/** Each payload calls `hacked`, which the tests listen for. */
const ATTACKS = [
  '<script>hacked("script")</script>',
  '<img src=x onerror=hacked("onerror")>',
  '<svg onload=hacked("onload")></svg>',
  '<details open ontoggle=hacked("ontoggle")>opened</details>',
  '<iframe srcdoc="<script>parent.hacked(1)</script>"></iframe>',
  '<form action="javascript:hacked(2)"><button>press me</button></form>',
  '<style>* { display: none }</style>',
  '<a href="javascript:hacked(3)">an HTML link</a>',
  '[a Markdown link](javascript:hacked(4))',
  '[a link with a tab](java&#x09;script:hacked(5))',
  '[a document](data:text/html;base64,PHNjcmlwdD5vcGVuZXIuaGFja2VkKDYpPC9zY3JpcHQ+)',
  '<javascript:hacked(7)>',
  '![a picture](x" onerror="hacked(8))',
  '[a reference]\n\n[a reference]: javascript:hacked(9) "a title"',
].join('\n\n')

/** Tries to lower Mermaid's security level first. */
const DIAGRAM = [
  '```mermaid',
  '%%{init: {"securityLevel": "loose", "flowchart": {"htmlLabels": true}}}%%',
  'graph TD',
  '  A["<img src=x onerror=parent.hacked(10)>"] --> B["<script>parent.hacked(11)</script>"]',
  '  click A href "javascript:hacked(12)"',
  '```',
].join('\n')

const TITLE = '<img src=x onerror=hacked("title")> “title”'
const NAME = 'Eve <b onmouseover=hacked("name")>B</b>'

/** Rejected requests show up as console errors. */
const REJECTED = /status of (413|422)/
/** Errors about what the diagram sandbox blocked. */
const SANDBOX_ERRORS = /mermaid-frame-/

test('no script in a text, title, name, comment or diagram runs on any page', async ({ team }) => {
  team.allowErrors(SANDBOX_ERRORS)
  const [eve, rita] = [await team.signInAs(NAME), await team.signInAs('Rita', 'commenter')]
  const ran: string[] = []
  for (const person of [eve, rita]) await recordExecutions(person, ran)
  const [api, reviewer] = [team.restClient(eve.email), team.restClient(rita.email)]
  const { proposal } = await api.createDesign(TITLE, `# Attacks\n\nA harmless sentence.\n\n${ATTACKS}\n\n${DIAGRAM}\n`)
  const revision = await api.send(proposal, rita.email)
  const [design, page] = [`/teams/${team.slug}/designs/1`, `/teams/${team.slug}/designs/1/proposals/1`]

  // The reviewer finds it, reads it and adds a malicious comment.
  await expectShownAsText(rita.page, '/', NAME)
  await expectShownAsText(rita.page, `/teams/${team.slug}`, TITLE)
  await expectShownAsText(rita.page, `/teams/${team.slug}?q=onerror`, TITLE)
  await expectShownAsText(rita.page, `/teams/${team.slug}/people`, NAME)
  await expectShownAsText(rita.page, `${page}/read`, '<img src=x onerror=hacked("onerror")>')
  await expect(rita.page.locator('.diagram img, .diagram-error').first()).toBeVisible()
  for (const words of ['a Markdown link', 'a document', 'a reference']) await rita.page.locator('.prose').getByText(words).first().click()
  await selectPassage(rita.page, 'harmless')
  await rita.page.getByRole('button', { name: 'Comment', exact: true }).click()
  await rita.page.getByLabel('Your comment').fill(ATTACKS)
  await rita.page.getByRole('form', { name: 'New comment' }).getByRole('button', { name: 'Post now' }).click()
  await confirmed(rita.page)
  await expect(rita.page.locator('.thread .comment').getByText('<script>hacked("script")</script>')).toBeVisible()
  await expectNoActiveContent(rita.page)
  await reviewer.review(proposal, revision, 'approve', ATTACKS)

  // The author sees everything in the editor, both comparison views and Home.
  await expectShownAsText(eve.page, `${page}/write`, '<script>hacked("script")</script>')
  await eve.page.locator('.cm-line').getByText('a Markdown link').click({ modifiers: ['ControlOrMeta'] })
  await typeAtEnd(eve.page, '\nNothing happened.\n')
  await saved(eve.page)
  await expect(eve.page.locator('.diagram img, .diagram-error').first()).toBeVisible()
  await expectShownAsText(eve.page, `${page}/read?text=1`, '<script>hacked("script")</script>')
  await expectShownAsText(eve.page, `${page}/review?from=1&to=accepted`, '<script>hacked("script")</script>')
  await expectShownAsText(eve.page, `${page}/review?from=accepted&to=live&view=source`, '<script>hacked("script")</script>')
  await expectShownAsText(eve.page, '/', 'approved revision 1')

  // Merge it and check the stored result.
  const last = await api.send(proposal)
  await reviewer.review(proposal, last, 'approve', ATTACKS)
  await api.merge(proposal, last)
  await expectShownAsText(eve.page, design, '<script>hacked("script")</script>')
  await expectShownAsText(eve.page, `${design}/history`, NAME)
  await expectShownAsText(eve.page, `${design}/decisions/1`, '<script>hacked("script")</script>')
  await expectShownAsText(eve.page, '/settings', NAME)
  expect(ran).toEqual([])
})

test('an invalid file is rejected with a reason, and the form keeps its input', async ({ team }) => {
  team.allowErrors(REJECTED)
  const { page } = await team.signInAs('Ann')
  await page.goto(`/teams/${team.slug}/designs/new?from=file`)
  await hydrated(page)
  await page.getByLabel('Or paste the text').fill('# Pasted before\n')
  await page.getByLabel(/^Title/).fill('My title')
  const alert = page.getByRole('alert')
  const choose = async (name: string, bytes: Buffer): Promise<void> => {
    await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/markdown', buffer: bytes })
  }
  await choose('large.md', Buffer.alloc(5 * 1024 * 1024 + 1, 'a'))
  await expect(alert).toHaveText('large.md is larger than 5 MB. Split it into several designs.')
  await choose('latin.md', Buffer.from('# Caf\xe9\n', 'latin1'))
  await expect(alert).toContainText('latin.md: The file is not UTF-8 text: byte 5 is not valid. It may be in Windows-1252.')
  await expect(page.getByLabel('Or paste the text')).toHaveValue('# Pasted before\n')

  // The server reports what only it can detect, and the file stays selected.
  await choose('zero.md', Buffer.from('# Zero\n\nA \0 in it.\n'))
  await page.getByRole('button', { name: 'Import' }).click()
  await expect(alert).toContainText('Line 3, column 3')
  await expect(page.getByText('zero.md')).toBeVisible()
  await expect(page.getByLabel(/^Title/)).toHaveValue('My title')
  await page.getByRole('button', { name: 'Remove file' }).click()
  await expect(page.getByLabel('Or paste the text')).toHaveValue('# Pasted before\n')
  await page.getByRole('button', { name: 'Import' }).click()
  await page.waitForURL(/\/designs\/1\/write$/)
  await expect(page.getByRole('heading', { level: 1, name: 'My title' })).toBeVisible()
  await expect(editor(page)).toContainText('Pasted before')
})

test('a hundred thousand nested quotes can be imported, edited, read and compared', { tag: '@prove' }, async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  const text = `# Deep\n\n${'>'.repeat(100_000)} bottom\n\nThe end.\n`
  const api = team.restClient(`ann@${team.slug}.example.org`)
  await api.send((await api.createDesign('Deep', text)).proposal)
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await expect(editor(page)).toContainText('Deep')
  await typeAtEnd(page, '\nStill here.')
  await saved(page)
  expect(await exportedText(page)).toBe(`${text}\nStill here.`)
  await chooseMode(page, 'Read')
  await expect(page.locator('.prose')).toContainText('Still here.')
  await sendForReview(page)
  await chooseText(page, 'Revision 2')
  await page.getByRole('switch', { name: 'Changes since revision 1' }).click()
  await expect(page.locator('.diff')).toContainText('Still here.')
})

/** Records every payload that ran, made a request or was blocked by the content security policy. */
async function recordExecutions ({ page, context }: Visitor, ran: string[]): Promise<void> {
  await context.exposeFunction('hacked', (what: unknown) => { ran.push(`${page.url()}: ${String(what)}`) })
  await context.exposeFunction('violated', (what: string) => { ran.push(`${page.url()}: violation of ${what}`) })
  await context.addInitScript(() => {
    addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => {
      if (window === top) (window as unknown as { violated: (what: string) => void }).violated(`${violatedDirective} by ${blockedURI}`)
    })
  })
  context.on('dialog', (dialog) => { ran.push(`${page.url()}: dialog ${dialog.message()}`); void dialog.dismiss() })
  context.on('page', (opened) => ran.push(`${page.url()}: opened ${opened.url()}`))
}

/** Opens a page, waits until it shows the words as text, and checks for active content. */
async function expectShownAsText (page: Page, path: string, words: string): Promise<void> {
  await page.goto(path)
  await hydrated(page)
  await expect(page.locator('main, nav').filter({ hasText: words }).first(), path).toBeVisible()
  await expectNoActiveContent(page)
}

/** Asserts that no element from user text can run a script, navigate to one or restyle the page. */
async function expectNoActiveContent (page: Page): Promise<void> {
  const found = await page.evaluate(() => {
    const handlers = [...document.querySelectorAll('body *')].filter((element) => [...element.attributes].some(({ name }) => name.startsWith('on')))
    const links = [...document.querySelectorAll<HTMLElement>('[href], [src], [action], [formaction]')].filter((element) =>
      ['href', 'src', 'action', 'formaction'].some((name) => /^\s*(javascript|vbscript):|^\s*data:(?!image\/)/i.test(element.getAttribute(name) ?? '')))
    const elements = [...document.querySelectorAll('main :is(script, style, object, embed, base, link, meta, svg:not(.icon)), iframe[srcdoc], img[src=x]')]
    return [...handlers, ...links, ...elements].map((element) => element.outerHTML.slice(0, 200))
  })
  expect(found, page.url()).toEqual([])
}
