/** A registrar gives the others files in which the numbers are right and the people are not. */
import { toHex } from '../../../../../core/base/bytes.ts'
import { signedStrike } from '../parties/requests.ts'
import { aPerson } from '../world/contests.ts'
import type { Trick } from './trick.ts'

export const falseRoll: Trick = {
  describe: 'asks the others to sign a roll with a friend in place of a voter',
  roles: ['registrar'],
  needs: { kind: ['plain', 'lists', 'ranked', 'paper'], hasLogIn: [false] },
  weight: 0.6,
  play: ({ world, dice, tried }) => {
    const { draft, people } = world.contests[0]!
    world.handedOver.roll = people.with(dice.between(0, people.length - 1), aPerson('friend', draft.uuid))
    tried()
    return {}
  },
}

export const falseStrike: Trick = {
  describe: "strikes off a voter, and hands over that voter's credential under the name of a voter on paper",
  roles: ['registrar'],
  needs: { kind: ['paper'] },
  play: ({ world, party, dice, tried }) => {
    const { draft, people } = world.contests[0]!
    const { credential } = dice.pick(people.slice(0, 2))
    const { name } = people.find(({ onPaper }) => onPaper !== undefined)!
    world.handedOver.strikes = [{ name, about: '', credential: toHex(credential) }]
    world.start(async () => {
      await world.until(() => world.record(draft.uuid)?.phase === 'open')
      tried()
      await world.deliver(party, signedStrike(world, party, draft.uuid, 'strike', [credential]))
    })
    return {}
  },
}
