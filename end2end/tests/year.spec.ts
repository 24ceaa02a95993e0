// A team's first year: a new name, a leaver with an heir, a new hire with her address, a moved design and an erased person.
import type { Locator, Page } from '@playwright/test'
import { RestClient } from '../fixtures/clients/program.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, signIn, test } from '../fixtures/quorum.ts'
import { restrictToListed } from '../fixtures/pages/share.ts'

const OPERATOR = 'operator@example.org'
const LEAVER = 'Lea Quaxley'

async function go(page: Page, path: string): Promise<void> {
  await page.goto(path)
  await hydrated(page)
}

/** Chooses an item of a menu, and returns the dialog that it opens. */
async function choose(page: Page, menu: string, item: string): Promise<Locator> {
  await page.getByRole('button', { name: menu }).click()
  await page.getByRole('button', { name: item }).click()
  return page.getByRole('dialog')
}

async function confirm(dialog: Locator, button: string): Promise<void> {
  await dialog.getByRole('button', { name: button, exact: true }).click()
  await expect(dialog).toBeHidden()
}

test('a team lives through a year', { tag: '@prove' }, async ({ team, quorum }) => {
  team.allowErrors(/status of 404/)
  // The commands also write to the logs, from which her name must be erased.
  const lea = `lea.quaxley@${team.slug}.example.org`
  quorum.insertAccount(lea, LEAVER)
  quorum.command('team', 'add', '--team', team.slug, '--account', lea, '--role', 'editor')
  const token = quorum.command('token', 'create', '--account', lea, '--team', team.slug, '--scope', 'write')
  const [{ page: heir }, { page: admin, email }] = [await team.signInAs('Hal'), await team.signInAs('Ada', 'admin')]
  const [old, slug, other] = [`/teams/${team.slug}`, `${team.slug}-new`, `${team.slug}-core`]
  const [byLea, byAda] = [new RestClient(team.url, team.slug, token), team.restClient(email)]
  for (const [title, author, reviewer, asked] of [
    ['Ledger', byLea, byAda, email],
    ['Queues', byAda, byLea, lea],
  ] as const) {
    const { proposal } = await author.createDesign(title, `# ${title}\n\nEvery payment is written twice. See D-1 and D-3.\n`)
    await reviewer.review(proposal, await author.send(proposal, asked), 'approve', 'Good.')
    await author.merge(proposal, 1)
  }
  await byAda.createDesign('Cache', '# Cache\n')
  const { page: operator } = await team.visit()
  await operator.goto('/operator/accounts')
  await signIn(operator, OPERATOR)

  await test.step('the team is renamed, and an open page follows', async () => {
    await go(heir, `${old}/designs/1`)
    await go(admin, `${old}/settings/general`)
    await admin.getByRole('textbox', { name: 'Name', exact: true }).fill('Money')
    await admin.keyboard.press('Enter')
    await expect(admin.getByRole('heading', { level: 1 })).toHaveText('Money')
    await admin.getByRole('button', { name: 'Change the address' }).click()
    await admin.getByLabel('Name in URLs').fill(slug)
    await confirm(admin.getByRole('dialog'), 'Change')
    await expect(admin).toHaveURL(`/teams/${slug}/settings/general`)
    await expect(heir).toHaveURL(`/teams/${slug}/designs/1`)
  })

  await test.step('Lea leaves, and Hal takes over', async () => {
    await go(admin, `${old}/people`)
    const dialog = await choose(admin, `More about ${LEAVER}`, 'Remove from the team')
    await expect(dialog).toContainText('Owns D-1 “Ledger”.')
    await dialog.getByLabel('Successor in Money').selectOption('Hal')
    await audit(admin)
    await confirm(dialog, 'Remove')
    await go(heir, `${old}/designs/1`)
    await expect(heir.getByRole('main')).toContainText('Owned by Hal')
  })

  await test.step('a new hire gets her address, and nothing else of hers', async () => {
    quorum.command('account', 'release', '--email', lea)
    quorum.createAccount(lea, 'Nia')
    quorum.command('team', 'add', '--team', team.slug, '--account', lea, '--role', 'editor')
    await go(admin, `${old}/designs/2`)
    await restrictToListed(admin)
    const { page: nia } = await team.visit()
    await nia.goto(`${old}/designs/2`)
    await signIn(nia, lea)
    await hydrated(nia)
    await nia.getByRole('button', { name: 'Ask for access' }).click()
    await expect(nia.getByRole('main')).toContainText('its readers or the team’s admins have been asked')
    await go(admin, '/')
    await expect(admin.getByRole('main')).toContainText('Nia asked for access')
    await go(admin, `${old}/designs/2`)
    await admin.getByRole('button', { name: 'Let them read' }).click()
    await expect(admin.getByRole('group', { name: 'Request of Nia' })).toBeHidden()
    await go(nia, `${old}/designs/2`)
    await expect(nia.getByRole('main')).toContainText(`Approved by ${LEAVER}`)
  })

  await test.step('a design moves to another team', async () => {
    quorum.command('team', 'create', '--slug', other, '--name', 'Core', '--admin', email)
    await go(admin, `${old}/designs/1`)
    const dialog = await choose(admin, 'More about this design', 'Move to another team…')
    await expect(dialog.getByRole('region', { name: 'What depends on it' })).toContainText('D-2 refers to it')
    await dialog.getByLabel('Its new team').selectOption('Core')
    await dialog.getByRole('button', { name: 'Move the design' }).click()
    await expect(admin).toHaveURL(`/teams/${other}/designs/1`)
    await expect(admin.getByRole('main')).toContainText(new RegExp(`Moved from ${slug}/D-1.*written twice`, 's'))
    await admin.locator('.prose').getByRole('link', { name: 'D-3' }).hover()
    await expect(admin.getByRole('tooltip')).toContainText(new RegExp(`${slug}/D-3.*Cache`))
  })

  await test.step('Lea is erased', async () => {
    await go(operator, '/operator/accounts?q=Quaxley')
    const dialog = await choose(operator, `More about ${LEAVER}`, 'Erase this person')
    await dialog.getByRole('textbox').fill(quorum.sql(`select email from accounts where name = '${LEAVER}'`))
    await confirm(dialog, 'Erase for good')
  })

  await test.step('old links work, the record holds, and only decisions have her name', async () => {
    await go(admin, `${old}/designs/1#s-ledger`)
    await expect(admin).toHaveURL(`/teams/${slug}/designs/1#s-ledger`)
    await expect(admin.getByRole('link', { name: `${other}/D-1` })).toBeVisible()
    const gate = await fetch(`${team.url}/api/v1${old}/designs/2/gate`, {
      headers: { authorization: `Bearer ${byAda.token}` },
      redirect: 'error',
    })
    expect(await gate.json()).toMatchObject({ passes: true })
    expect(quorum.command('audit', 'verify', '--team', team.slug)).toContain(slug)

    for (const path of ['1/decisions/1', '1/history', '1/proposals/1', '2', '2/decisions/1', '2/proposals/1/history']) {
      const html = await (await admin.request.get(`${old}/designs/${path}`)).text()
      expect([path, html.includes('former member'), /quaxley/i.test(html)]).toEqual([path, true, false])
    }
    const tables = quorum.sql(`select tablename from pg_tables where schemaname = 'public' and
      query_to_xml(format('select 1 from %I as row where row::text like %L', tablename, '%Quaxley%'), true, true, '')::text <> ''`)
    expect(tables).toBe('decisions')
    expect(quorum.sql(`select name from accounts where email = '${lea}'`)).toBe('Nia')
  })
})
