import type { ElectionDraft } from '../../../../../core/ledger/types.ts'
import { keyOf } from '../../../../support/basics/parties.ts'
import { aSideDraft, signedDraft } from '../parties/administrator.ts'
import type { Play } from '../types.ts'
import { TRUSTEES } from '../world/cast.ts'
import type { Trick, TrickScene } from './trick.ts'

export const farFuture: Trick = {
  describe: 'drafts an election at a time that no calendar has',
  roles: ['administrator'],
  weight: 0.5,
  play: (scene) => drafting(scene, 100, { opensAt: 9e15, closesAt: 9e15 + 1 }),
}

export const falseName: Trick = {
  describe: "drafts an election in which its own key has an institution's name",
  roles: ['administrator'],
  weight: 0.5,
  play: (scene) =>
    drafting(scene, 101, {
      mandatoryTrustees: [{ name: scene.dice.pick(TRUSTEES), publicKey: keyOf(scene.party) }],
    }),
}

function drafting(
  { world, party, tried }: TrickScene,
  number: number,
  changes: Partial<ElectionDraft>,
): Play {
  let isSent = false
  return {
    step: async () => {
      if (isSent) return
      isSent = true
      tried()
      await world.deliver(party, signedDraft(world, aSideDraft(world, number, changes)))
    },
  }
}
