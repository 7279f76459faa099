/**
 * Elections in a network of nodes. The trustees are the nodes' daemons, and others that use a node from
 * outside.
 */

import { strict as assert } from 'node:assert'
import { allTrustees } from '../../../core/ledger/record/trustees.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Ceremony, ElectionDraft, Phase } from '../../../core/ledger/types.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { createLocalTrusteeBoard } from '../../../node/trustee/board.ts'
import type { Trustee } from '../../../node/trustee/trustee.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { aDraft, aPreparation, aRoll, seededRandom } from '../ledger/ledger-builders.ts'
import type { NodeNetwork } from '../node/node-network.ts'
import { createTrustee } from './create.ts'
import { seedOf } from './material.ts'
import type { TrusteeAdversary } from './tampering.ts'

/**
 * How long before the opening a draft must come, so that its ceremony can leave a trustee out. The missed
 * step takes a third of this time, and the four steps of the next attempt need 10 s each.
 */
export const TWO_ATTEMPTS_MS = 66_000

/** Returns the index of a running node. */
export function anyNode({ running }: NodeNetwork): number {
  const [index] = running.keys()
  assert.ok(index !== undefined, 'a node runs')
  return index
}

/** Creates a draft of an election that opens after `opensAfterMs` and stays open for a second. */
export function aDraftFor(
  network: NodeNetwork,
  opensAfterMs: number,
  changes: Partial<ElectionDraft>,
): ElectionDraft {
  const opensAt = network.clock.now() + opensAfterMs
  return aDraft({ opensAt, closesAt: opensAt + 1000, ...changes })
}

/** Submits a draft. */
export async function submitDraft(network: NodeNetwork, draft: ElectionDraft): Promise<void> {
  const { draft: transaction } = aPreparation(network.networkId, draft, aRoll(2))
  assert.equal(await network.submit(anyNode(network), transaction), 'accepted')
}

/** Drafts an election that opens after `opensAfterMs`, and waits until the draft is finalised. */
export async function draftIn(
  network: NodeNetwork,
  opensAfterMs: number,
  changes: Partial<ElectionDraft>,
): Promise<ElectionDraft> {
  const draft = aDraftFor(network, opensAfterMs, changes)
  await submitDraft(network, draft)
  const isThere = (): boolean => network.record(anyNode(network), draft.uuid) !== undefined
  await network.runUntil(isThere, 10_000, 'the draft')
  return draft
}

/** Does the registrars' part: publishes and signs the roll of two voters. */
export async function signRollIn(network: NodeNetwork, draft: ElectionDraft): Promise<void> {
  const through = anyNode(network)
  const { chunks, signatures } = aPreparation(network.networkId, draft, aRoll(2))
  for (const chunk of chunks) assert.equal(await network.submit(through, chunk), 'accepted')
  await network.runUntil(() => network.record(through, draft.uuid)?.rolls.length === 1, 10_000, 'the roll')
  for (const signature of signatures) assert.equal(await network.submit(through, signature), 'accepted')
  const hasRoll = (): boolean => network.record(through, draft.uuid)?.roll !== undefined
  await network.runUntil(hasRoll, 10_000, 'the signatures')
}

/** Returns the ceremony from the state of a running node. */
export function ceremonyIn(
  network: NodeNetwork,
  uuid: string,
  index: number = anyNode(network),
): Ceremony | undefined {
  const node = network.running.get(index)
  return node === undefined ? undefined : electionCeremony(node.node.chain.state(), uuid)
}

/** The status of an election, in words that a test can compare. */
export interface NetworkOutcome {
  readonly phase: Phase | undefined
  readonly attempt: number | undefined
  /** Names of the members. */
  readonly members: readonly string[]
  /** `1: B no-key`; for a complaint `1: B bad-share of C`. */
  readonly faults: readonly string[]
}

export function outcomeIn(
  network: NodeNetwork,
  draft: ElectionDraft,
  index: number = anyNode(network),
): NetworkOutcome {
  const ceremony = ceremonyIn(network, draft.uuid, index)
  const nameAt = (place: number): string => allTrustees(draft)[place]?.name ?? ''
  return {
    phase: network.record(index, draft.uuid)?.phase,
    attempt: ceremony?.attempt,
    members: ceremony?.members.map(({ place }) => nameAt(place)) ?? [],
    faults:
      ceremony?.faults.map(({ attempt, place, kind, other }) => {
        const about = other === undefined ? '' : ` ${nameAt(other)}`
        return `${attempt}: ${nameAt(place)} ${kind}${about}`
      }) ?? [],
  }
}

/** Lets time pass until a running node has the election in a phase. */
export async function untilPhase(
  network: NodeNetwork,
  { uuid }: ElectionDraft,
  phase: Phase,
  limitMs = 60_000,
): Promise<void> {
  await network.runUntil(() => network.record(anyNode(network), uuid)?.phase === phase, limitMs, phase)
}

/**
 * Starts a trustee that is not a validator, with a node's chain and mempool. With an adversary, it is
 * dishonest.
 */
export function attachTrustee(
  network: NodeNetwork,
  index: number,
  name: string,
  { adversary, logger = SILENT }: { readonly adversary?: TrusteeAdversary; readonly logger?: Logger } = {},
): Trustee {
  const running = network.running.get(index)
  assert.ok(running, `validator ${index} runs`)
  const { chain, mempool } = running.node
  const { networkId, clock } = network
  // Open the store again, because a store reads its height only when it is opened.
  const open = async () =>
    createBallotArchive(await openChainStore(network.disks[index]!.database, networkId))
  const ballots = {
    loadTransaction: async (id: Uint8Array) => (await open()).loadTransaction(id),
    loadReleaseReason: async (uuid: string) => (await open()).loadReleaseReason(uuid),
    loadBallot: () => assert.fail('a trustee reads no ballots'),
  }
  const board = createLocalTrusteeBoard({ chain, mempool, ballots })
  const trustee = createTrustee(
    { networkId, seed: seedOf(name) },
    {
      clock,
      random: seededRandom(`${name} at ${index}`),
      board: adversary?.({ networkId, name, board }) ?? board,
      decryptions: createMemoryDecryptionRecords(),
      logger,
      onFailure: (error) => assert.fail(String(error)),
    },
  )
  chain.onCommit(() => trustee.refreshDuties())
  trustee.start()
  return trustee
}
