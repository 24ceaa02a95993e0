// The operator's pages: providers, passwords and accounts.
import type { Page } from '@playwright/test'
import { endSession } from '../fixtures/network/disruptions.ts'
import { arrive, hire, OPERATOR, REFUSED, test } from '../fixtures/servers/company.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, type TestTeam } from '../fixtures/quorum.ts'
import { startSession } from '../fixtures/clients/rpc.ts'

test('the operator tests a provider, and sees who is affected before turning passwords off', async ({ team, provider }) => {
  const ann = team.addMember('Ann')
  const page = await openAsOperator(team, '/operator/sign-in')
  const acme = page.getByRole('listitem').filter({ hasText: 'Acme' })
  await acme.getByRole('button', { name: 'Test' }).click()
  await expect(acme).toContainText(`Acme answers as ${provider.issuer} and has 1 key.`)
  await audit(page)

  const passwords = page.getByRole('region', { name: 'Passwords' })
  await expect(passwords).toContainText('They must use their company sign-in')
  await page.getByRole('button', { name: 'Allow passwords for linked accounts' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Allow passwords' }).click()
  await expect(passwords).toContainText('Their passwords still sign in')

  await page.getByRole('button', { name: 'Turn off passwords' }).click()
  await expect(page.getByRole('dialog')).toContainText(ann)
  await page.getByRole('dialog').getByRole('button', { name: 'Turn off passwords' }).click()
  await expect(passwords).toContainText('Passwords are off.')
  const visitor = await team.visit()
  await visitor.page.goto('/sign-in')
  await expect(visitor.page.getByRole('link', { name: 'Continue with Acme' })).toBeVisible()
  await expect(visitor.page.getByLabel('Password', { exact: true })).toHaveCount(0)
})

test('suspending an account signs its open page out, and is recorded', async ({ team }) => {
  team.allowErrors(/status of 403/)
  const sam = await team.signInAs('Sam Suspect')
  await sam.page.goto('/operator/accounts')
  await expect(sam.page.getByRole('alert')).toContainText('Only the operator of this Quorum can do this.')
  await hydrated(sam.page)

  const page = await openAsOperator(team, `/operator/accounts?q=${sam.email}`)
  await page.getByRole('button', { name: 'More about Sam Suspect' }).click()
  await page.getByRole('button', { name: 'Suspend account' }).click()
  await endSession(sam.context, () => page.getByRole('dialog').getByRole('button', { name: 'Suspend account' }).click())
  await expect(sam.page).toHaveURL(/\/sign-in/)
  await page.getByRole('link', { name: 'Security events' }).click()
  await expect(page.getByRole('list', { name: 'Security events' }).getByRole('listitem').first()).toContainText(/suspended.*Sam Suspect.*by Olive Operator/is)
})

for (const [answer, getsTeam] of [['Release the address', false], ['Same person', true]] as const) {
  test(`someone comes with a member’s address, and the operator answers “${answer}”`, { tag: getsTeam ? [] : ['@prove'] }, async ({ team, quorum, provider }) => {
    team.allowErrors(REFUSED)
    const email = hire(provider, team, 'Ann')
    await (await arrive(team, 'Ann')).page.close()
    quorum.command('team', 'add', '--team', team.slug, '--account', email, '--role', 'editor')
    provider.people.set('Nia', { name: 'Nia', email, email_verified: true })
    await expect((await arrive(team, 'Nia')).page.getByRole('alert')).toContainText('Ask the operator')

    const page = await openAsOperator(team, '/operator')
    await page.getByRole('link', { name: 'Decide whose it is' }).click()
    const dispute = page.getByRole('region', { name: `Who has ${email}?` })
    await expect(dispute).toContainText('Nia came from Acme with this address. The account of Ann has it already')
    await audit(page)
    await dispute.getByRole('button', { name: answer }).click()
    await page.getByRole('dialog').getByRole('button', { name: answer }).click()
    await expect(dispute).toHaveCount(0)

    const nia = await arrive(team, 'Nia')
    await expect(nia.page.getByRole('heading', { name: 'Home' })).toBeVisible()
    expect((await nia.context.request.get(`/teams/${team.slug}`)).ok()).toBe(getsTeam)
  })
}

test('the operator sees someone’s groups and who depends on a provider, and links another subject', async ({ team, provider }) => {
  team.allowErrors(REFUSED)
  const email = hire(provider, team, 'Ann', ['eng', '<b>staff</b>'])
  await (await arrive(team, 'Ann')).page.close()
  const page = await openAsOperator(team, '/operator/sign-in')
  const dialog = page.getByRole('dialog')
  await page.getByRole('listitem').filter({ hasText: 'Acme' }).getByRole('button', { name: 'Remove' }).click()
  await expect(dialog.getByRole('list', { name: 'People who will be locked out' })).toContainText(email)

  await page.goto(`/operator/accounts?q=${email}`)
  await hydrated(page)
  await page.getByRole('button', { name: 'More about Ann' }).click()
  await page.getByRole('button', { name: 'Company sign-in and groups' }).click()
  await expect(dialog.getByRole('list', { name: 'Groups at Acme' }).getByRole('listitem')).toHaveText(['<b>staff</b>', 'eng'])
  await audit(page)
  await dialog.getByLabel('Subject').fill('Annie')
  await dialog.getByRole('button', { name: 'Link sign-in' }).click()
  await expect(dialog).toBeHidden()
})

async function openAsOperator (team: TestTeam, path: string): Promise<Page> {
  const { page, context } = await team.visit()
  await startSession(context, team.url, OPERATOR)
  await page.goto(path)
  await hydrated(page)
  return page
}
