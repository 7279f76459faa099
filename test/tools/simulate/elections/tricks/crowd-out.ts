import { modOrder } from '../../../../../core/crypto/group.ts'
import type { Trick } from './trick.ts'

/** More than the pool keeps of one voter. */
const FORGERIES = 4

export const crowdOut: Trick = {
  describe: "sends invalid ballots under a voter's public credential, just before each ballot of that voter",
  roles: ['stranger'],
  play: ({ world, party, dice, tried }) => {
    const victim = dice.pick(world.contests[0]!.people.slice(0, 2)).name
    let forged = 0n
    return {
      sees: (transaction, by) => {
        if (transaction.kind !== 'ballot' || by !== victim) return
        tried()
        const { signature } = transaction.ballot
        for (let i = 0; i < FORGERIES; i++) {
          const response = modOrder(signature.response + ++forged)
          const ballot = { ...transaction.ballot, signature: { ...signature, response } }
          world.start(() => world.deliver(party, { ...transaction, ballot }))
        }
      },
    }
  },
}
