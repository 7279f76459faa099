import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import { exchangeBallotOf } from '../parties/voters.ts'
import { DESKS } from '../world/cast.ts'
import { aPerson, GROUPS } from '../world/contests.ts'
import type { Trick } from './trick.ts'

/**
 * The other group has no voters. So its first exchange is abandoned, and its reserve is held if it has a
 * roll.
 */
export const twoGroups: Trick = {
  describe:
    'logs in with a ticket of its group, and one for another credential in the reserve of another group',
  roles: ['voter'],
  needs: { kind: ['exchanged'], hasLogIn: [true], hasGroups: [true], hasPaper: [false], upgrades: [false] },
  weight: 0.3,
  play: ({ world, party, tried }) => {
    const { draft, otherExchanges, people } = world.contests[0]!
    const place = people.findIndex(({ name }) => name === party)
    const second = aPerson(`double of ${party}`, draft.uuid, otherExchanges.length, GROUPS)
    const { uuid: reserve } = otherExchanges.at(-1)!
    world.start(async () => {
      await world.until(() => world.record(reserve)?.phase === 'open')
      const ballot = exchangeBallotOf(electionOf(world.record(reserve)!)!, second)
      await world.deliver(party, { kind: 'ballot', ballot })
    })
    return {
      enrols: async ({ books, entry }) => {
        tried()
        const both = await entry(party, people[place]!, {}, second)
        for (const desk of DESKS) books.set(desk, books.get(desk)!.with(place, both))
      },
    }
  },
}
