import { createDice } from '../../dice.ts'
import { aBallotOf } from '../parties/voters.ts'
import { answersTo } from '../world/contests.ts'
import type { Trick } from './trick.ts'

const BALLOTS = 8
const FIRST_NUMBER = 100

export const ballotFlood: Trick = {
  describe: 'casts ballot after ballot',
  roles: ['voter'],
  play: ({ world, party, tried }) => {
    const { draft, people } = world.contests.find((one) => one.people.some(({ name }) => name === party))!
    const person = people.find(({ name }) => name === party)!
    // The same ballots in every run, so that a process makes them once.
    const dice = createDice('ballot flood')
    let cast = 0
    return {
      step: async () => {
        for (let i = 0; i < 3 && cast < BALLOTS && world.record(draft.uuid)?.phase === 'open'; i++) {
          tried()
          world.stayAwake()
          await world.deliver(
            party,
            aBallotOf(world, draft.uuid, person, answersTo(draft, dice), FIRST_NUMBER + cast++),
          )
        }
      },
    }
  },
}
