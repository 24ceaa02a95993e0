// Two review rounds on a long design: ten points are made, answered, and checked with one key each.
import { test } from '../fixtures/quorum.ts'
import { playTwoRounds } from '../fixtures/rounds.ts'
import { KeyboardUser, MouseUser } from '../fixtures/user.ts'

for (const [how, User] of [
  ['with a mouse', MouseUser],
  ['by keyboard alone', KeyboardUser],
] as const) {
  test(`two rounds without leaving the page, ${how}`, async ({ team }) => {
    test.slow()
    const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
    await playTwoRounds(team, ann.email, new User(ann.page), new User(rita.page))
  })
}
