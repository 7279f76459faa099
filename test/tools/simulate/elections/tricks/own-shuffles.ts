import { unwrap } from '../../../../../core/base/result.ts'
import { encodeShuffle } from '../../../../../core/election/mixnet/bytes.ts'
import { rowsToShuffle, splitMixing } from '../../../../../core/ledger/mixing/mixing-work.ts'
import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import { updateRoots, withElectionRecordFields } from '../../../../../core/ledger/state/election-state.ts'
import { requireElectionLists, withElection } from '../../../../../core/ledger/state/state.ts'
import { withStep } from '../../../../../core/ledger/transactions/steps.ts'
import { decodeTransaction } from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import { archiveOf, type PeerView } from '../../../../support/client/certified-peers.ts'
import { createShuffle } from '../../../../support/election/plain-mixing.ts'
import {
  extend,
  keyOf,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../../../support/ledger/ledger-builders.ts'
import { ballotIdIn } from '../checkers/chain.ts'
import { recountFrom } from '../parties/trustees.ts'
import { electionsIn } from '../world/site.ts'
import type { ElectionWorld } from '../world/world.ts'
import type { Trick, TrickScene } from './trick.ts'

export const ownShuffles: Trick = {
  describe: "shows a trustee its own keys in the others' seats, and shuffles in their names",
  roles: ['quorum'],
  needs: { kind: ['ranked'], trustees: ['two of three'], upgrades: [false] },
  weight: 0.6,
  play: (scene) => {
    scene.world.start(() => mislead(scene))
    return {}
  },
}

async function mislead({ world, dice, tried }: TrickScene): Promise<void> {
  const { draft } = world.contests[0]!
  await world.until(() => world.record(draft.uuid)?.phase === 'open')
  for (const { name } of draft.trustees) world.madeUp.set(name, { elections: async () => [] })
  await world.until(() => world.record(draft.uuid)?.phase === 'decrypting')
  const victim = dice.between(0, draft.trustees.length - 1)
  const chain = shuffledFor(world, victim)
  const archive = await archiveOf(chain as Partial<PeerView> as PeerView, draft.uuid)
  world.madeUp.set(draft.trustees[victim]!.name, {
    elections: async () => electionsIn(chain.state),
    checkTally: recountFrom(world, async function* () {
      yield* [new Uint8Array(), archive]
    }),
    submit: async () => ({ code: 'accepted', detail: '' }),
  })
  tried()
  await world.nextBlock()
  world.isCutShort = true
}

/** Makes up a chain on which the quorum has all seats but that of the victim, and has made all shuffles. */
function shuffledFor(world: ElectionWorld, victim: number): TestChain {
  const { draft } = world.contests[0]!
  const { uuid } = draft
  const real = requireElectionLists(world.state, uuid)!
  const trustees = draft.trustees.map((one, i) =>
    i === victim ? one : { ...one, publicKey: keyOf(`quorum ${i + 1}`) },
  )
  const faults = [{ owner: victim + 1, kind: 'silent', times: 1 }] as const
  const mixing = { ...real.record.mixing!, turn: victim === 0 ? 2 : 1, faults }
  const state = withElection(
    world.state,
    updateRoots(withElectionRecordFields(real, { draft: { ...draft, trustees }, mixing })),
  )
  const { networkId, genesis, final } = world.site
  const ballots = [...final.values()].flatMap(({ bytes }) => {
    const transaction = unwrap(decodeTransaction(bytes))
    return transaction.kind === 'ballot' ? [[ballotIdIn(transaction), transaction.ballot] as const] : []
  })
  const chain = {
    networkId,
    genesis,
    state,
    image: new Map(),
    blocks: [],
    ballots: new Map(ballots),
  } as TestChain
  for (let record = recordOf(chain, uuid); record.mixing!.turn !== 0; record = recordOf(chain, uuid)) {
    const name = `quorum ${record.mixing!.turn}`
    const shuffle = createShuffle(electionOf(record)!, rowsToShuffle(chain.state, uuid)!, seededRandom(name))
    const [part] = splitMixing(uuid, keyOf(name), encodeShuffle(shuffle))
    extend(chain, [world.sign(name, withStep(record, part!))])
  }
  return chain
}
