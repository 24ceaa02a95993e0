// Two review rounds on a long design: ten points are made, answered, and checked with one key each.
import { expect, test } from '../fixtures/quorum.ts'
import { open, openReview } from '../fixtures/setups/review.ts'
import { FULL_DESIGN, LONG_DESIGN, playTwoRounds } from '../fixtures/stories/rounds.ts'
import { KeyboardUser, MouseUser } from '../fixtures/pages/user.ts'

for (const [how, User, design] of [
  ['with a mouse', MouseUser, FULL_DESIGN],
  ['by keyboard alone', KeyboardUser, LONG_DESIGN],
] as const) {
  test(`two rounds without leaving the page, ${how}`, { tag: '@prove' }, async ({ team }) => {
    test.slow()
    const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
    await playTwoRounds(team, ann.email, new User(ann.page), new User(rita.page), design)
  })
}

test('steps through the text that are taken before the reader has loaded are not lost', async ({ team }) => {
  const { rita } = await openReview(team)
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await rita.route(/\/pkg\/.*\.js$/, async (route) => {
    const response = await route.fetch()
    if ((await response.text()).includes('data-cursor')) await released
    await route.fulfill({ response })
  })
  await open(rita, team, 'read')
  for (const key of 'jjjjk') await rita.keyboard.press(key)
  await expect(rita.locator('[data-cursor]')).toHaveCount(0)
  release()
  await expect(rita.locator('[data-cursor]:focus')).toHaveText('Storage')
  await rita.unrouteAll({ behavior: 'ignoreErrors' })
})
