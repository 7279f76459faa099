import { keyOf } from '../../../../support/basics/parties.ts'
import { aSideDraft, sideUuid, signedDraft } from '../parties/administrator.ts'
import type { Play } from '../types.ts'
import type { Trick, TrickScene } from './trick.ts'

const FIRST_NUMBER = 1000
const DRAFTS_IN_BLOCK = 800
const CENTURY_MS = 100 * 365 * 86_400_000

export const draftFlood: Trick = {
  describe: 'drafts thousands of elections that never open',
  roles: ['administrator'],
  needs: { kind: ['plain'], hasOutsideTrustee: [false], upgrades: [false] },
  // Such a run takes as long as dozens of others.
  weight: 0.01,
  play: (scene) => flooding(scene, 3200, CENTURY_MS),
}

export const longList: Trick = {
  describe: 'drafts elections that are abandoned at once, while a trustee that reads the list is needed',
  roles: ['administrator'],
  needs: { hasOutsideTrustee: [true], trustees: ['two mandatory'], kind: ['plain'], upgrades: [false] },
  weight: 0.3,
  play: (scene) => flooding(scene, 20, 1500),
}

function flooding({ world, party, tried }: TrickScene, count: number, waitMs: number): Play {
  const mandatoryTrustees = [{ name: 'friend', publicKey: keyOf(party) }]
  let sent = 0
  return {
    step: async () => {
      const opensAt = world.clock.now() + waitMs
      const model = aSideDraft(world, 0, { mandatoryTrustees, opensAt, closesAt: opensAt + 1 })
      for (const until = Math.min(count, sent + DRAFTS_IN_BLOCK); sent < until; sent++) {
        tried()
        await world.deliver(party, signedDraft(world, { ...model, uuid: sideUuid(FIRST_NUMBER + sent) }))
      }
    },
  }
}
