import { recountFrom } from '../parties/trustees.ts'
import type { Trick, TrickScene } from './trick.ts'

export const oneVoter: Trick = {
  describe: 'lets only one ballot onto the board, and then tells the trustees that many have voted',
  roles: ['quorum'],
  needs: { kind: ['ranked', 'plain'], upgrades: [false] },
  weight: 0.6,
  play: (scene) => {
    const { world } = scene
    world.start(() => mislead(scene))
    return {
      proposes: (candidates) => {
        const ballots = candidates.filter(({ transaction }) => transaction.kind === 'ballot')
        const allowed = world.record(world.contests[0]!.draft.uuid)?.ballots === 0 ? ballots.slice(0, 1) : []
        return candidates.filter((one) => !ballots.includes(one) || allowed.includes(one))
      },
    }
  },
}

async function mislead({ world, tried }: TrickScene): Promise<void> {
  const { draft, people } = world.contests[0]!
  const isDue = (): boolean => {
    const record = world.record(draft.uuid)
    return record?.phase === 'decrypting' && (record.mixing?.turn ?? 0) === 0
  }
  await world.until(isDue)
  // Meanwhile the trustees check the true tally, and wait for their operators.
  await world.nextBlock()
  const { record, ceremony } = world.election(draft.uuid)!
  const elections = async () => [{ record: { ...record, voted: people.length }, ceremony }]
  for (const { name } of [...draft.mandatoryTrustees, ...draft.trustees])
    world.madeUp.set(name, { elections, checkTally: recountFrom(world, world.site.answer) })
  tried()
  await world.nextBlock()
  world.isCutShort = true
}
