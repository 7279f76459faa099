/** The trustees run the product's `Trustee`: in a node, or as a client if they have no validator. */

import { fetchWeightFacts } from '../../../../../apps/office/acts/consequences/public-figures.ts'
import { createRecount } from '../../../../../client/archive/recount.ts'
import { toHex } from '../../../../../core/base/bytes.ts'
import { unwrap } from '../../../../../core/base/result.ts'
import type { TransactionOf } from '../../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../../../core/ledger/types.ts'
import type { HttpResponder } from '../../../../../network/http/responses.ts'
import { CountReviewer } from '../../../../../node/chain/count-reviewer.ts'
import { createLocalKeyHolder } from '../../../../../node/keys/local-key-holder.ts'
import type { TrusteeIdentity } from '../../../../../node/keys/trustee/transactions.ts'
import { createMemoryDecryptionRecords } from '../../../../../node/safety/trustee-decryptions.ts'
import { withMemoryScratch } from '../../../../../node/system/files/scratch.ts'
import { createLocalTrusteeBoard, type TrusteeBoard } from '../../../../../node/trustee/board.ts'
import { createShuffleVerifier } from '../../../../../node/trustee/shuffle-verifier.ts'
import { createClientBoard } from '../../../../../node/trustee/standalone/client-board.ts'
import type { Trustee } from '../../../../../node/trustee/trustee.ts'
import { createMemoryLastSigned } from '../../../../../storage/last-signed.ts'
import { privateKeyOf, seededRandom } from '../../../../support/basics/parties.ts'
import { createTrustee } from '../../../../support/trustees/create.ts'
import { createInlineMixer } from '../../../../support/trustees/inline-mixer.ts'
import { seedOf, trusteeNamed } from '../../../../support/trustees/material.ts'
import type { Dice } from '../../types.ts'
import type { PartyStep } from '../types.ts'
import { TRUSTEE_SETS, TRUSTEES, VALIDATORS } from '../world/cast.ts'
import { NODE, type SimulatedSite, transportTo } from '../world/site.ts'
import { VERIFIER } from '../world/verifier.ts'
import type { ElectionWorld } from '../world/world.ts'

export function startTrustees(world: ElectionWorld, dice: Dice): PartyStep {
  const { mandatory, members } = TRUSTEE_SETS[world.plan.trustees]
  const reviewers = world.plan.isReviewed ? VALIDATORS.map((name) => startReviewer(world, name)) : []
  const trustees = [...mandatory, ...members].map((name) => startTrustee(world, name, reviewers[0]))
  return () => {
    for (const reviewer of reviewers) reviewer.setMayAct(true)
    // The order decides whose decryptions are needed.
    const first = dice.between(0, trustees.length - 1)
    for (const trustee of [...trustees.slice(first), ...trustees.slice(0, first)]) trustee.refreshDuties()
  }
}

/** Runs the part of a validator's daemon that verifies the trustees' work and signs findings. */
function startReviewer(world: ElectionWorld, name: string): CountReviewer {
  const { node, final } = world.site
  const piece = async (id: Uint8Array): Promise<Uint8Array> =>
    (final.get(toHex(id))!.transaction as TransactionOf<'mixingPiece'>).content
  const keyHolder = createLocalKeyHolder(
    node.chain.state().networkId,
    [{ validator: privateKeyOf(name) }],
    createMemoryLastSigned(),
  )
  return new CountReviewer(() => keyHolder.listValidatorKeys()[0], {
    keyHolder,
    clock: { ...world.clock, setTimer: () => ({ cancel: () => undefined }) },
    chain: node.chain,
    mempool: { add: (bytes) => world.send(name, unwrap(decodeTransaction(bytes))) },
    ballots: { loadPiece: piece },
    scratch: withMemoryScratch,
    mixer: createInlineMixer(name),
    logger: world.loggerOf(name),
    onChange: () => undefined,
    onFailure: (error) => world.crash(error),
  })
}

function startTrustee(world: ElectionWorld, name: string, reviewer: CountReviewer | undefined): Trustee {
  const isOutside = world.plan.hasOutsideTrustee && name === TRUSTEES[0]
  const own = isOutside ? clientBoard(world, name) : boardOf(world.site, reviewer)
  const present = (): TrusteeBoard => ({ ...own, ...world.madeUp.get(name) })
  let shown: readonly ElectionWithCeremony[] = []
  const board: TrusteeBoard = {
    ...own,
    // A quorum can only mislead a trustee that does not execute the chain itself.
    isExecuted: (uuid) => own.isExecuted?.(uuid) === true && !world.plan.faulty.has('quorum'),
    elections: async () => {
      shown = await present().elections()
      return shown
    },
    checkTally: (election, options) => present().checkTally(election, options),
    transaction: (id) => present().transaction(id),
    submit: (bytes) => {
      const transaction = unwrap(decodeTransaction(bytes))
      const election = shown.find(
        ({ record }) => 'uuid' in transaction && record.draft.uuid === transaction.uuid,
      )
      if (!world.isFaulty(name))
        world.onAct({ trustee: name, transaction, shown: election, time: world.clock.now() })
      return world.madeUp.get(name)?.submit?.(bytes) ?? world.send(name, transaction)
    },
  }
  const decryptions = createMemoryDecryptionRecords()
  world.trusteeRecords.set(name, decryptions)
  return createTrustee(
    { networkId: world.site.networkId, seed: seedOf(name), minVoters: world.minVoters },
    {
      clock: world.clock,
      random: seededRandom(name),
      board,
      decryptions,
      mixer: createInlineMixer(name),
      logger: world.loggerOf(name),
      onFailure: (error) => world.crash(error),
    },
  )
}

/** Returns the board of a trustee in the daemon of this node. */
export function boardOf(
  { node: { chain, mempool }, final }: SimulatedSite,
  reviewer?: CountReviewer,
): TrusteeBoard {
  const ballots = {
    loadTransaction: async (id: Uint8Array) => final.get(Buffer.from(id).toString('hex'))?.bytes,
    loadBallot: () => Promise.reject(new Error('a trustee loads no ballot')),
    // The registrars of this simulation accept no disclosure.
    loadReleaseReason: async () => undefined,
  }
  return createLocalTrusteeBoard({ chain, mempool, ballots, ...(reviewer && { reviewer }) })
}

/** Returns what `node/keys/trustee/transactions.ts` needs to act for a trustee on this node. */
export function actorOn(site: SimulatedSite, name: string): TrusteeIdentity {
  const { transaction } = boardOf(site)
  const random = seededRandom(`trick of ${name}`)
  return { networkId: site.networkId, seed: seedOf(name), random, transaction, pause: async () => undefined }
}

function clientBoard(world: ElectionWorld, name: string): TrusteeBoard {
  const { client, clock } = world
  const checkTally = recountFrom(world, world.site.answer)
  return createClientBoard(trusteeNamed(name).publicKey, {
    client,
    clock,
    checkTally,
    loadWeightFacts: (record) => fetchWeightFacts(client, record),
    onPeers: () => undefined,
  })
}

/** Returns the check of a trustee without a validator, which recounts the archive that a peer sends. */
export function recountFrom(
  { site, client, clock }: ElectionWorld,
  answer: HttpResponder,
): TrusteeBoard['checkTally'] {
  return createRecount({
    networkId: site.networkId,
    transport: transportTo(answer),
    peers: [NODE],
    client,
    clock,
    startVerifier: () => VERIFIER,
    checkShuffle: createShuffleVerifier(createInlineMixer('recount')),
  })
}
