/**
 * Holds the secrets of one trustee in this process. Each request passes its guards here, in the order in which
 * they are written, before a transaction is signed:
 *
 * 1. The holder has found the duty on its own board (`duty.ts`).
 * 2. The trustee knows no other draft of the election, and no other answer to the step (`dkg-guard.ts`).
 * 3. Before a shuffle or decryption, this machine has checked the tally (`safety/tally-checks.ts`).
 * 4. Before a decryption, the rules allow it, and its record is on disk (`safety/decryption-gate.ts`).
 */

import { AssertionFailure, assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { ok, refuse } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { isPaused } from '../../../core/ledger/mixing/attempts.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { ownerOf } from '../../../core/ledger/record/trustees.ts'
import { withStep } from '../../../core/ledger/transactions/steps.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { Mixer } from '../../chain/verifier/verifier.ts'
import { DecryptionGate } from '../../safety/decryption-gate.ts'
import type { OpenBatch } from '../../safety/gate-board.ts'
import type { Safety } from '../../safety/safety.ts'
import type { DecryptionRecords } from '../../safety/trustee-decryptions.ts'
import {
  hashDutyInputs,
  hashValuesToHex,
  memoizeByElection,
  type TrusteeDuty,
} from '../../safety/view-hashes.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { TrusteeKeys } from '../trustee-months.ts'
import type { DueDuty, DutyResult, TrusteeKeyHolder } from '../trustee-port.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { DkgGuard } from './dkg-guard.ts'
import { DownloadCache } from './download-cache.ts'
import {
  type CurrentDuty,
  type DutyBoard,
  describeCurrentDuty,
  findNextDuty,
  isAwaitingValidatorReview,
} from './duty.ts'
import { runMixThread } from './mixer.ts'
import { createMixJob, MixnetPublications } from './publications.ts'
import { createTicketTransaction, findTicketDuty } from './tickets.ts'
import { createDutyTransaction, signAsTrustee, type TrusteeIdentity } from './transactions.ts'

export interface HolderOptions {
  readonly networkId: Uint8Array
  /** If a tally has fewer voters than this, the trustee asks the operator before it decrypts. Default: 0. */
  readonly minVoters?: number | undefined
}

export interface HolderDependencies {
  readonly clock: Clock
  readonly random: Random
  readonly board: DutyBoard
  readonly decryptions: DecryptionRecords
  readonly logger: Logger
  /** Adds a node's facts to those of a count. A trustee that runs alone has none. */
  readonly decideCount?: Safety['decideCount']
  /** Shuffles and decrypts ballots. By default, a worker thread does this work. */
  readonly mixer?: Mixer | undefined
}

/** A duty as callers see it, with the function that passes its guards and creates its transaction. */
interface Task {
  readonly due: DueDuty
  readonly create: (actor: TrusteeIdentity) => Promise<DutyResult | undefined>
}

export class LocalTrusteeHolder implements TrusteeKeyHolder {
  readonly publicKey: Uint8Array
  readonly #networkId: Uint8Array
  readonly #dependencies: HolderDependencies & { readonly mixer: Mixer }
  readonly #gate: DecryptionGate
  readonly #dkgGuard: DkgGuard
  readonly #publications: MixnetPublications
  readonly #downloads: DownloadCache
  readonly #stopping = new AbortController()
  /** The tasks that the latest read has found, by key. */
  #tasks: ReadonlyMap<string, Task> = new Map()
  #listener: ((administrator?: string) => void) | undefined

  constructor(options: HolderOptions & TrusteeKeys, dependencies: HolderDependencies) {
    const { networkId, seed, months, minVoters = 0 } = options
    const { random, clock, board, mixer = runMixThread } = dependencies
    const publicKey = deriveTrusteePublicKey(seed)
    this.publicKey = publicKey
    this.#networkId = networkId
    this.#dependencies = { ...dependencies, mixer }

    const transaction: TrusteeIdentity['transaction'] = (id) => board.transaction(id)
    const actor = { networkId, seed, months, random, transaction, pause: () => clock.pause() }
    const onChange = (administrator?: string): void => this.#listener?.(administrator)
    this.#downloads = new DownloadCache(actor)
    this.#gate = new DecryptionGate({ networkId, publicKey, minVoters }, { ...dependencies, onChange })
    this.#dkgGuard = new DkgGuard(actor, { ...dependencies, gate: this.#gate })
    this.#publications = new MixnetPublications(publicKey, { mixer, clock, onChange })
  }

  async readDuties(): Promise<readonly DueDuty[]> {
    const { board } = this.#dependencies
    const elections = await board.elections()
    for (const record of board.resting?.() ?? []) await this.#dkgGuard.recordDraft(record)

    const batches = await board.batches()
    this.#cancelNeedlessWork([...elections, ...(board.decrypting?.() ?? [])])

    const tasks = [
      ...elections.flatMap((election) => this.#listElectionTasks(election)),
      ...batches.flatMap((openBatch) => this.#createTicketTask(openBatch) ?? []),
    ]
    this.#tasks = new Map(tasks.map((task) => [task.due.key, task]))
    this.#downloads.retainOnly(new Set(this.#tasks.keys()))

    const duties = tasks.map(({ due }) => due)
    await this.#gate.refreshEarlyApprovalRequests()
    await this.#gate.retainOnly(
      new Set(duties.map(({ fields }) => fields.election)),
      new Set(duties.map(({ administrator }) => administrator)),
    )
    return duties
  }

  takeCeremonyStep(key: string): Promise<DutyResult | undefined> {
    return this.#runTask('takeCeremonyStep', key)
  }

  shuffleOrDecrypt(key: string): Promise<DutyResult | undefined> {
    return this.#runTask('shuffleOrDecrypt', key)
  }

  openTickets(key: string): Promise<DutyResult | undefined> {
    return this.#runTask('openTickets', key)
  }

  async beginPass(administrator: string): Promise<void> {
    this.#gate.beginWaitingList(administrator)
  }

  finishPass(administrator: string): Promise<void> {
    return this.#gate.finishWaitingList(administrator)
  }

  onChange(listener: (administrator?: string) => void): void {
    this.#listener = listener
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#gate.stop()
    await this.#publications.stop()
  }

  async #runTask(request: DueDuty['request'], key: string): Promise<DutyResult | undefined> {
    const task = this.#tasks.get(key)
    if (task?.due.request !== request || this.#stopping.signal.aborted) return undefined

    try {
      return await this.#downloads.runWithCachedTransactions(key, task.create)
    } catch (error) {
      // A faulty quorum can certify an impossible state for one election. The resulting error must not stop
      // the trustee's work in other elections.
      const isImpossible = error instanceof AssertionFailure || error instanceof TypeError
      if (!isImpossible || this.#dependencies.board.isExecuted?.(task.due.fields.election)) throw error
      return refuse('refused', `the certified election contradicts itself: ${error.message}`)
    }
  }

  // ---- the guards of each request -------------------------------------------------------------------------

  async #takeCeremonyStep(
    actor: TrusteeIdentity,
    duty: TrusteeDuty,
    election: ElectionWithCeremony,
  ): Promise<DutyResult | undefined> {
    const created = await createDutyTransaction(actor, duty, election)
    return created.ok
      ? await this.#dkgGuard.recordCeremonyTransaction(duty, election, created.value)
      : created
  }

  async #shuffleOrDecrypt(
    actor: TrusteeIdentity,
    { duty, work, due }: CurrentDuty,
    election: ElectionWithCeremony,
  ): Promise<DutyResult | undefined> {
    const publications = this.#publications
    const admitted = await this.#dkgGuard.admitDraft(duty.index, election)
    if (!admitted.ok) return admitted

    if (publications.isRunning(work)) return undefined

    const rows =
      duty.kind === 'shuffle'
        ? this.#gate.checks.pollVerifiedCiphertexts(election)
        : await this.#gate.checkAndRecordDecryption(election)
    if (rows === undefined) return undefined
    if (duty.mixing === undefined) return await createDutyTransaction(actor, duty, election)

    const isReviewed = election.record.review !== undefined
    if (!publications.hasJob(work)) {
      const job = await createMixJob(actor, duty, election, rows)
      if (!job.ok) return job
      if (this.#stopping.signal.aborted) return undefined
      const subject = { uuid: due.fields.election, administrator: due.administrator, isReviewed }
      publications.startJob(work, subject, job.value, this.#dependencies.logger.child(due.fields))
    }

    const part = isReviewed
      ? publications.buildOutputAnnouncement(work, election)
      : publications.findNextPart(work, duty.mixing.before)
    return part && ok(signAsTrustee(actor, withStep(election.record, part)))
  }

  /** `tickets.ts` has the guards of a batch. */
  #createTicketTask(openBatch: OpenBatch): Task | undefined {
    const duty = findTicketDuty(this.#networkId, this.publicKey, openBatch)
    if (duty === undefined) return undefined

    const { election, batch } = openBatch
    const guards = { gate: this.#gate, dkgGuard: this.#dkgGuard, stopping: this.#stopping.signal }
    return {
      due: {
        key: duty.key,
        request: 'openTickets',
        administrator: toHex(election.administrator),
        fields: { election: election.draft.uuid, duty: duty.kind, batch: batch.number },
      },
      create: (actor) =>
        createTicketTransaction(duty, { ...this.#dependencies, ...guards, ...openBatch, actor }),
    }
  }

  // ---- the tasks of an election ---------------------------------------------------------------------------

  #listElectionTasks(election: ElectionWithCeremony): readonly Task[] {
    const current = this.#currentDuty(election)
    if (!current) return []

    const { duty, work, due } = current
    const { record, ceremony } = election
    const pieces = this.#publications.findMissingAnnouncedPieces(work, record)
    if (pieces !== undefined)
      return pieces.map((piece) => ({
        due: { ...due, key: hashValuesToHex(due.key, piece.index) },
        create: async () => ok(piece),
      }))

    if (duty.mixing !== undefined) {
      // A pause forbids only a new announcement. The pieces of the latest one are still due.
      const owner = ownerOf(record.draft, ceremony, duty.index)
      assert(owner !== undefined, 'a trustee that shuffles or decrypts owns a key')
      if (isPaused(record, owner)) return []
    }

    const create: Task['create'] = (actor) =>
      due.request === 'takeCeremonyStep'
        ? this.#takeCeremonyStep(actor, duty, election)
        : this.#shuffleOrDecrypt(actor, current, election)
    return [{ due, create }]
  }

  readonly #currentDuty = memoizeByElection((election) =>
    describeCurrentDuty(this.#networkId, this.publicKey, election),
  )

  /**
   * Keeps only the tally checks, shuffles and decryptions that these elections may still need. A
   * shuffle continues even while it is not this trustee's turn, because a shuffle that takes longer than one
   * turn would otherwise never finish. Work whose pieces are all final is forgotten, to free its memory.
   */
  #cancelNeedlessWork(elections: readonly ElectionWithCeremony[]): void {
    const owed = elections.flatMap(this.#owedWork)
    this.#gate.checks.retainOnly(owed.map(({ election }) => election))
    this.#publications.retainOnly(new Set(owed.filter(({ isSent }) => !isSent).map(({ work }) => work)))
  }

  /** Lists the shuffle or decryption that the trustee owes, if any. */
  readonly #owedWork = memoizeByElection((election) => {
    const duty = statusOf(election.record) === 'decrypting' && findNextDuty(election, this.publicKey)
    if (!duty) return []

    const work = hashDutyInputs(this.#networkId, duty, election)
    return [{ election, work, isSent: isAwaitingValidatorReview(election, duty) }]
  })
}
