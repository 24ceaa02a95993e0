// Merging during further edits: later edits move to a new proposal, and other proposals show what arrived.
import { confirmMerge, mergeDialog } from '../fixtures/pages/merge.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { act, bar, editor, hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'

test('a merge leaves out later edits and arrives in another proposal that changed the same lines', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const [api, reviewer] = [team.restClient(ann.email), team.restClient(rita.email)]
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEach payment is written twice.\n')
  await api.send(proposal)
  await reviewer.review(proposal, 1, 'approve')
  const page = (number: number, view: string) => `/teams/${team.slug}/designs/1/proposals/${number}/${view}`

  await test.step('the dialog asks again when a co-author sends another revision', async () => {
    const dialog = mergeDialog(ann.page)
    await ann.page.goto(page(1, 'review'))
    await hydrated(ann.page)
    await act(ann.page, 'Merge')
    await dialog.getByLabel('What was decided, and why?').fill('Twice is enough.')
    const coAuthor = team.restClient(team.addMember('Cy'))
    await coAuthor.edit(proposal, 'Each', 'Every')
    await reviewer.review(proposal, await coAuthor.send(proposal), 'approve')
    const notice = dialog.getByRole('region', { name: 'A newer revision' })
    await expect(notice).toContainText('The text has changed: revision 2 was sent')
    await expect(dialog).toHaveAccessibleName('Merge revision 1')
    await expect(dialog.getByRole('button', { name: 'Merge', exact: true })).toBeDisabled()
    const isLeftToBrowser = (link: Element): boolean =>
      link.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true, cancelable: true }))
    expect(await notice.getByRole('link').evaluate(isLeftToBrowser), 'Ctrl Enter on a link opens a tab, and submits nothing').toBe(true)
    await ann.page.keyboard.press('ControlOrMeta+Enter')
    await expect(notice).toBeFocused()
    await notice.getByRole('button', { name: 'Continue with revision 2' }).click()
    await expect(dialog).toHaveAccessibleName('Merge revision 2')
    await expect(dialog.getByLabel('What was decided, and why?')).toHaveValue('Twice is enough.')
    await confirmMerge(ann.page)
  })

  const [other, merged] = [await api.propose(1, 'Three times'), await api.propose(1, 'Four times')]
  for (const [changed, words] of [[other, 'three times'], [merged, 'four times']] as const) {
    await api.edit(changed, 'twice', words)
    await api.send(changed)
    await reviewer.review(changed, 1, 'approve')
  }

  await ann.page.goto(page(merged.number, 'write'))
  await hydrated(ann.page)
  await typeAtEnd(ann.page, '\nAnd read once.\n')
  await saved(ann.page)
  // Once the typing rests, Merge moves from the bar into its menu.
  await expect(bar(ann.page).getByRole('button', { name: 'Send revision 2' })).toBeVisible()
  await rita.page.goto(page(merged.number, 'read'))
  await hydrated(rita.page)
  await expect(rita.page.getByText('And read once.')).toBeVisible()
  await api.reply(await reviewer.comment(merged, 'Ledger', 'Who reads it?'), '', 'done', ['And read once'])
  await act(ann.page, 'Merge')
  await expect(mergeDialog(ann.page).getByRole('list', { name: 'Comments that move' })).toHaveText('Rita: “Who reads it?”')
  await confirmMerge(ann.page, 'Merge revision 1 without it')
  await expect(ann.page.getByText('Later changes moved to a new proposal.')).toBeVisible()
  await expect(ann.page.getByRole('article', { name: 'Accepted text' })).not.toContainText('And read once.')
  await ann.page.goto(page(4, 'write'))
  await expect(editor(ann.page)).toContainText('Every payment is written four times.')
  await expect(editor(ann.page)).toContainText('And read once.')
  // Rita's page was open during the merge.
  await expect(rita.page.getByText('And read once.')).toBeHidden()
  await expect(rita.page.getByText('Every payment is written four times.')).toBeVisible()
  await expect(rita.page.getByRole('link', { name: 'See them in the new proposal' })).toHaveAttribute('href', page(4, 'write'))

  // The merged change arrives a moment later.
  await expect(async () => {
    await rita.page.goto(page(other.number, 'review'))
    await expect(rita.page.getByText(/Amendment v2 was merged and is now part of this text/)).toBeVisible({ timeout: 1000 })
  }).toPass()
  await expect(rita.page.getByText('One passage conflicts with the accepted text.').filter({ visible: true })).toBeVisible()
  await expect(rita.page.getByText('The approval from Rita does not cover the current text.')).toBeVisible()
  await hydrated(rita.page)
  await expect(rita.page).toHaveTitle(/Three times · D-1/)
})
