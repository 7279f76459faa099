import { choose } from '../../dice.ts'
import type { Trick } from './trick.ts'

/** The faulty validator proposes one of so many blocks. */
const TURN = 4
const MAX_SMUGGLED = 12

export const proposer: Trick = {
  describe: 'proposes in any order, leaves transactions out, and includes some that the pool refuses',
  roles: ['validator'],
  weight: 4,
  play: ({ world, dice, tried }) => {
    const own = dice.between(0, TURN - 1)
    return {
      proposes: (candidates) => {
        if (world.height % TURN !== own) return candidates
        tried()
        const kept = candidates.filter(() => dice.chance(0.6))
        if (kept.length < candidates.length) world.stayAwake()
        const all = [...world.seen.values()]
        const neverFinal = all.filter(
          ({ id }) => !world.site.final.has(id) && !world.site.node.mempool.findWaiting(id),
        )
        const smuggled = [...neverFinal.slice(-MAX_SMUGGLED), ...choose(dice, all, MAX_SMUGGLED)]
        return [...kept, ...smuggled]
          .map((one) => ({ one, place: dice.between(0, 1000) }))
          .sort((a, b) => a.place - b.place)
          .map(({ one }) => one)
      },
    }
  },
}
