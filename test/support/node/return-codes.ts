/** Builds elections with return codes in a network of nodes, whose daemons are the trustees. */
import { strict as assert } from 'node:assert'
import { quorum } from '../../../core/base/quorum.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { Question, RollEntry } from '../../../core/election/types.ts'
import { returnKeyBody } from '../../../core/ledger/drafts/return-key.ts'
import { draftBody } from '../../../core/ledger/record/companion.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aPreparation, aRoll, keyOf, seededRandom, signed } from '../ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, RETURN_SECRET } from '../ledger/return-codes.ts'
import { ceremonyIn } from '../trustees/on-network.ts'
import {
  aNodeNetwork,
  type GossipDelay,
  minHeight,
  type NodeElection,
  type NodeNetwork,
} from './node-network.ts'
import type { TestPorts } from './start-node.ts'

export { RETURN_SECRET }

/**
 * Starts `n` validators with the newest protocol version. `ports` replaces ports of the node with an index.
 */
export async function aNewestNetwork(
  n: number,
  ports: (index: number) => Partial<TestPorts> = () => ({}),
  travel?: GossipDelay,
): Promise<NodeNetwork> {
  const network = aNodeNetwork(n, undefined, travel)
  for (let index = 0; index < n; index++) await network.start(index, ports(index))
  await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
  return network
}

export interface ReturnCodesOptions {
  /** The number of test voters (default 3), or a function that returns the roll. */
  readonly voters?: number | ((uuid: string) => readonly RollEntry[])
  /**
   * By default, all validators are trustees, a quorum is their threshold, and the election is open for 60 s.
   */
  readonly draft?: Partial<ElectionDraft>
  readonly provisions?: Provisions
  readonly administrator?: string
}

export interface ElectionWithCodes extends NodeElection {
  /** Returns the digits on a voter's letter, one for each line of `linesOf`. */
  letterOf(credential: Uint8Array): readonly string[]
}

/** Drafts an election with return codes, and waits until it is open on all nodes. */
export async function anElectionWithReturnCodes(
  network: NodeNetwork,
  { voters = 3, draft: changes, provisions, administrator = 'administrator 1' }: ReturnCodesOptions = {},
): Promise<ElectionWithCodes> {
  const { networkId, genesis, clock } = network
  const opensAt = clock.now() + 15_000
  const draft = aDraftWithReturnCodes(
    {
      trustees: genesis.trustees,
      trusteeThreshold: quorum(genesis.trustees.length),
      opensAt,
      closesAt: opensAt + 60_000,
      ...changes,
    },
    provisions,
  )
  const { uuid, name } = draft
  const record = () => network.record(0, uuid)
  const send = async (all: readonly Transaction[], isDone: () => boolean, what: string): Promise<void> => {
    for (const transaction of all) assert.equal(await network.submit(0, transaction), 'accepted')
    await network.runUntil(isDone, 60_000, what)
  }
  const steps = aPreparation(networkId, draft, typeof voters === 'number' ? aRoll(voters) : voters(uuid))
  const drafted = signed(networkId, draftBody(draft, keyOf(administrator)), administrator)
  await send([drafted], () => record() !== undefined, 'the draft')
  await send(steps.chunks, () => record()?.rolls.length === 1, 'the roll')
  const isDue = (): boolean => record()?.roll !== undefined && ceremonyIn(network, uuid, 0)?.step === 'done'
  await send(steps.signatures, isDue, 'the trustees and registrars')
  const ready = { record: record()!, ceremony: ceremonyIn(network, uuid, 0)! }
  const key = returnKeyBody(networkId, ready, RETURN_SECRET, seededRandom(`return key of ${uuid}`))
  const isOpen = (): boolean =>
    [...network.running.keys()].every((index) => network.record(index, uuid)?.phase === 'open')
  await send([signed(networkId, key, 'registrar 1')], isOpen, 'the opening')
  const questions = draft.questions as readonly Question[]
  return {
    uuid,
    draft,
    letterOf: (credential) => computeDigits(RETURN_SECRET, { networkId, uuid, name, questions, credential }),
  }
}
