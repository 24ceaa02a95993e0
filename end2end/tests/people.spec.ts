// Team members and their roles.
import type { Locator, Page } from '@playwright/test'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { copyInvitation, peopleField, pick } from '../fixtures/pages/picker.ts'
import { delayRequests, expect, test } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'

/** Rejected requests show up as console errors. */
const REJECTED = /status of (403|404|409)/

test('an invitation is created, copied, listed without its link and revoked', async ({ team }) => {
  team.allowErrors(REJECTED)
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await openPeople(page, team.slug)
  // Each Enter ends an entry, even if all answers arrive after the last key.
  const release = await delayRequests(page, '**/rpc/sharing/people')
  await peopleField(page).pressSequentially('al@example.org, bo@example.org\ncy@example.org\n')
  release()
  const chosen = page.getByRole('list', { name: 'Chosen people' }).getByRole('listitem')
  await expect(chosen).toContainText(['al@example.org', 'bo@example.org', 'cy@example.org'])
  await expect(peopleField(page)).toBeEmpty()
  for (const name of ['al', 'bo', 'cy']) await page.getByRole('button', { name: `Remove ${name}@example.org` }).click()
  await pick(page, 'nia@example.org')
  const [open, role] = [page.getByRole('region', { name: 'Open invitations' }), page.getByLabel('Role of nia@example.org')]
  await expect(role).toHaveValue('editor')
  await role.selectOption('Viewer')
  await page.getByRole('button', { name: 'Invite', exact: true }).click()
  const first = await copyInvitation(open)
  await expect(open).toContainText(/nia@example.org.*Invited by Ada Admin/)
  // Only the page that made a link has it.
  await page.reload()
  await hydrated(page)
  await expect(role).toHaveValue('viewer')
  await open.getByRole('button', { name: 'New link' }).click()
  const link = await copyInvitation(open)
  expect(link).not.toBe(first)
  await open.getByRole('button', { name: 'Revoke' }).click()
  await expect(open).toHaveCount(0)
  const { page: late } = await team.visit()
  await late.goto(link)
  await expect(late.getByText('This invitation has been used, has expired or was revoked.')).toBeVisible()

  // The invitations of an admin end with their role.
  const { page: other } = await team.signInAs('Di')
  await openPeople(page, team.slug)
  await page.getByLabel('Role of Di').selectOption('Admin')
  await expect(row(page, 'Di').getByRole('status')).toHaveText('Saved')
  await openPeople(other, team.slug)
  await other.getByRole('button', { name: 'Create a link for anyone' }).click()
  await expect(other.getByRole('button', { name: 'Copy link' })).toBeVisible()
  await openPeople(page, team.slug)
  await expect(open).toContainText('Invited by Di')
  await page.getByLabel('Role of Di').focus()
  await page.getByLabel('Role of Di').selectOption('Editor')
  await expect(open).toHaveCount(0)
  await expect(page.getByLabel('Role of Di')).toBeFocused()
})

test('a new role and a removal take effect on open pages, and a refused change is not shown', async ({ team }) => {
  team.allowErrors(/status of 409/)
  const admin = await team.signInAs('Ada Admin', 'admin')
  const vera = await team.signInAs('Vera', 'viewer')
  await vera.page.goto(`/teams/${team.slug}`)
  await hydrated(vera.page)
  await expect(vera.page.getByRole('heading', { name: 'No designs yet' })).toBeVisible()
  await expect(vera.page.getByRole('main').getByText(/^(New design|Import)$/)).toHaveCount(0)
  await openPeople(admin.page, team.slug)
  await admin.page.getByLabel('Role of Vera').selectOption('Editor')
  await expect(row(admin.page, 'Vera').getByRole('status')).toHaveText('Saved')
  await expect(vera.page.getByRole('link', { name: 'New design' })).toBeVisible()
  await team.restClient(vera.email).createDesign('A design', '# A design\n')
  await openPeople(admin.page, team.slug)
  await expect(admin.page.getByLabel('Role of Vera')).toHaveValue('editor')

  await vera.page.goto('/')
  await hydrated(vera.page)
  await expect(vera.page.getByRole('navigation', { name: 'Main' })).toContainText(team.slug)
  await admin.page.getByRole('button', { name: 'More about Vera' }).click()
  await expect(admin.page.getByRole('group', { name: 'More about Vera' }).getByRole('button')).toHaveText(['Hand over their work', 'Remove from the team'])
  await admin.page.getByRole('button', { name: 'Remove from the team' }).click()
  const dialog = admin.page.getByRole('dialog', { name: 'Remove Vera?' })
  await expect(dialog).toContainText('What they wrote stays.')
  await dialog.getByLabel('Successor').selectOption('Nobody for now')
  await takeAccess(vera.context, () => dialog.getByRole('button', { name: 'Remove' }).click())
  await expect(row(admin.page, 'Vera')).toHaveCount(0)
  await expect(vera.page.getByRole('navigation', { name: 'Main' })).not.toContainText(team.slug)

  await expect(dialog).toBeHidden()
  await admin.page.getByLabel('Role of Ada Admin').selectOption('Viewer')
  await expect(admin.page.getByRole('alert').filter({ hasText: 'This is the team\'s last admin. Make someone else an admin first.' })).toBeVisible()
  await expect(admin.page.getByLabel('Role of Ada Admin')).toHaveValue('admin')
  await admin.page.goto(`/teams/${team.slug}`)
  await expect(admin.page.getByRole('main').getByRole('link', { name: 'A design' })).toBeVisible()
})

test('a viewer is offered no change, except to leave the team', async ({ team }) => {
  const editor = team.addMember('Ed')
  const api = team.restClient(editor)
  const { number, proposal } = await api.createDesign('A design', '# A design\n\nSome words.\n')
  await api.send(proposal)
  const { page, context } = await team.signInAs('Vera', 'viewer')
  const main = page.getByRole('main')
  const writes = /New design|Propose|Rename|Archive|Delete|Send|Merge|Close…|End…|Hold|Comment|Resolve$|Submit/
  for (const path of [`/designs/${number}`, ...['write', 'review'].map((view) => `/designs/${number}/proposals/1/${view}`)]) {
    await page.goto(`/teams/${team.slug}${path}`)
    await hydrated(page)
    await expect(page.getByText('A design').first()).toBeVisible()
    await expect(main.getByRole('button', { name: writes }).or(main.getByRole('link', { name: /New design/ })), path).toHaveCount(0)
  }

  await openPeople(page, team.slug)
  await expect(row(page, 'Ed')).toContainText('Editor')
  await expect(main.getByRole('combobox')).toHaveCount(0)
  await expect(main.getByText('Invite people')).toHaveCount(0)
  await expect(main.getByText('Open invitations')).toHaveCount(0)
  await expect(main.getByRole('button')).toHaveText(['']) // only her own menu, for leaving the team
  await page.getByRole('button', { name: 'More about Vera' }).click()
  await expect(page.getByRole('group', { name: 'More about Vera' }).getByRole('button')).toHaveText(['Leave the team'])
  await page.getByRole('button', { name: 'Leave the team' }).click()
  await takeAccess(context, () => page.getByRole('dialog', { name: 'Leave the team?' }).getByRole('button', { name: 'Leave' }).click())
  await page.waitForURL(`${team.url}/`)
  await expect(page.getByRole('navigation', { name: 'Main' })).not.toContainText(team.slug)
})

async function openPeople (page: Page, slug: string): Promise<void> {
  await page.goto(`/teams/${slug}/people`)
  await hydrated(page)
}

/** A person's row in the member list. */
const row = (page: Page, name: string): Locator => page.locator('ul.people > li').filter({ has: page.getByText(name, { exact: true }) })
