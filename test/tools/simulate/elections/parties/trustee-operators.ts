/**
 * Each trustee's operator reads `waiting.json`, and allows or refuses each count once, with the functions behind
 * `psephos trustee allow`. A refusal writes no file. Operators refuse all that a faulty quorum shows.
 */
import type { Dice } from '../../types.ts'
import type { PartyStep } from '../types.ts'
import type { ElectionWorld } from '../world/world.ts'

/** With this chance, about one in three counts lacks two of its three trustees. */
const REFUSAL_CHANCE = 0.4

export function startTrusteeOperators(world: ElectionWorld, dice: Dice): PartyStep {
  const decided = new Set<string>()
  return async () => {
    for (const [trustee, records] of world.trusteeRecords) {
      for (const waiting of await records.loadAwaitingPermission()) {
        const { election: uuid, kind, hash, reason } = waiting
        const key = `${trustee} ${uuid} ${kind} ${hash}`
        if (decided.has(key)) continue
        decided.add(key)

        const isAllowed =
          !world.plan.faulty.has('quorum') && !dice.fork(`${trustee} ${uuid}`).chance(REFUSAL_CHANCE)
        world.decisions.push({ trustee, uuid, isAllowed })
        world.note(`operator of ${trustee}: ${isAllowed ? 'allows' : 'refuses'} ${kind} of ${uuid}`, reason)
        if (!isAllowed) continue
        await records.allow(waiting, hash)
        world.stayAwake()
      }
    }
  }
}
