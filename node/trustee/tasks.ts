/** Turns a trustee's duties into tasks, each of which creates one transaction. `trustee.ts` runs them. */

import type { ElectionWithCeremony } from '../../client/index.ts'
import { assert, ok, toHex } from '../../core/base/index.ts'
import { isDraft, isPaused, ownerOf, statusOf, withStep } from '../../core/ledger/index.ts'
import type { DecryptionGate } from '../safety/decryption-gate.ts'
import type { OpenBatch } from '../safety/gate-board.ts'
import {
  hashDutyInputs,
  hashValuesToHex,
  memoizeByElection,
  type TrusteeDuty,
} from '../safety/view-hashes.ts'
import type { Logger } from '../system/log/logger.ts'
import type { TrusteeBoard } from './board.ts'
import type { DkgGuard } from './dkg-guard.ts'
import {
  findDueTrusteeDuty,
  findNextDuty,
  isAwaitingValidatorReview,
  isDecryptionWithoutShuffles,
  isStandbyDecryption,
} from './duty.ts'
import { createMixJob, type MixnetPublications } from './publications.ts'
import { createTicketTransaction, findTicketDuty, type TicketDependencies } from './tickets.ts'
import {
  createDutyTransaction,
  type DutyResult,
  signAsTrustee,
  type TrusteeIdentity,
} from './transactions.ts'

/** A duty for which the trustee submits one transaction. */
export interface TrusteeTask {
  /** Identifies the task: a hash of all data that its transaction depends on. */
  readonly key: string
  readonly administrator: string
  /** In a backlog, the task comes after those with short deadlines, and its transaction joins a batch. */
  readonly canWait?: boolean
  /** In a backlog, other new tasks come first, because other trustees will probably make this one needless. */
  readonly isStandby?: boolean
  /** Fields for the log. */
  readonly fields: { readonly election: string; readonly [name: string]: unknown }
  readonly create: (actor: TrusteeIdentity, logger: Logger) => Promise<DutyResult | undefined>
}

interface Dependencies extends TicketDependencies {
  readonly board: TrusteeBoard
  readonly gate: DecryptionGate
  readonly dkgGuard: DkgGuard
  readonly publications: MixnetPublications
}

export class TrusteeTasks {
  readonly #actor: TrusteeIdentity
  readonly #publicKey: Uint8Array
  readonly #dependencies: Dependencies

  constructor(actor: TrusteeIdentity, publicKey: Uint8Array, dependencies: Dependencies) {
    this.#actor = actor
    this.#publicKey = publicKey
    this.#dependencies = dependencies
  }

  /** Reads the elections and batches of tickets, and returns a task for each current duty. */
  async readTasks(): Promise<TrusteeTask[]> {
    const { board, dkgGuard } = this.#dependencies
    const elections = await board.elections()
    for (const record of board.resting?.() ?? []) await dkgGuard.recordDraft(record)

    const batches = await board.batches()
    this.#cancelNeedlessWork([...elections, ...(board.decrypting?.() ?? [])])

    return [
      ...elections.flatMap((election) => this.#listElectionTasks(election)),
      ...batches.flatMap((openBatch) => this.#createTicketTask(openBatch) ?? []),
    ]
  }

  /**
   * Keeps only the tally checks, shuffles and decryptions that these elections may still need. A
   * shuffle continues even while it is not this trustee's turn, because a shuffle that takes longer than one
   * turn would otherwise never finish. Work whose pieces are all final is forgotten, to free its memory.
   */
  #cancelNeedlessWork(elections: readonly ElectionWithCeremony[]): void {
    const { gate, publications } = this.#dependencies
    const owed = elections.flatMap(this.#owedWork)
    gate.checks.retainOnly(owed.map(({ election }) => election))
    publications.retainOnly(new Set(owed.filter(({ isSent }) => !isSent).map(({ work }) => work)))
  }

  /** Lists the shuffle or decryption that the trustee owes, if any. */
  readonly #owedWork = memoizeByElection((election) => {
    const duty = statusOf(election.record) === 'decrypting' && findNextDuty(election, this.#publicKey)
    if (!duty) return []

    const work = hashDutyInputs(this.#actor.networkId, duty, election)
    return [{ election, work, isSent: isAwaitingValidatorReview(election, duty) }]
  })

  /** Returns the current duty with its task and the hash of its work, or false if there is none. */
  readonly #currentWork = memoizeByElection((election) => {
    const duty = findDueTrusteeDuty(election, this.#publicKey)
    if (duty === undefined) return false

    const { kind, mixing, index } = duty
    const work = hashDutyInputs(this.#actor.networkId, duty, election)
    // Each part of a shuffle or decryption is a separate transaction, whose signature covers the trustee's
    // step counter. So the key includes that counter, and the digest of the parts that are already final.
    const step = mixing && (election.record.safeguards?.mixingSteps[index] ?? 0)
    const { record, ceremony } = election
    const isCeremony = isDraft(record)
    const task: TrusteeTask = {
      key: hashValuesToHex(work, mixing?.before?.digest, step),
      administrator: toHex(record.administrator),
      canWait: isDecryptionWithoutShuffles(duty),
      isStandby: isStandbyDecryption(election, duty),
      fields: { election: record.draft.uuid, duty: kind, attempt: ceremony.attempt },
      create: (actor, logger) =>
        isCeremony
          ? this.#createCeremonyTransaction(actor, duty, election)
          : this.#shuffleOrDecrypt(actor, work, duty, election, logger),
    }
    return { duty, work, task }
  })

  #listElectionTasks(election: ElectionWithCeremony): readonly TrusteeTask[] {
    const current = this.#currentWork(election)
    if (!current) return []

    const { duty, work, task } = current
    const { record, ceremony } = election
    const { mixing } = duty

    const pieces = this.#dependencies.publications.findMissingAnnouncedPieces(work, record)
    if (pieces === undefined) {
      if (mixing === undefined) return [task]
      // A pause forbids only a new announcement. The pieces of the latest one are still due.
      const owner = ownerOf(record.draft, ceremony, duty.index)
      assert(owner !== undefined, 'a trustee that shuffles or decrypts owns a key')
      return isPaused(record, owner) ? [] : [task]
    }

    return pieces.map((piece) => ({
      ...task,
      key: hashValuesToHex(task.key, piece.index),
      create: async () => ok(piece),
    }))
  }

  #createTicketTask(openBatch: OpenBatch): TrusteeTask | undefined {
    const duty = findTicketDuty(this.#actor.networkId, this.#publicKey, openBatch)
    if (duty === undefined) return undefined
    return {
      key: duty.key,
      administrator: toHex(openBatch.election.administrator),
      fields: { election: openBatch.election.draft.uuid, duty: duty.kind, batch: openBatch.batch.number },
      create: (actor) => createTicketTransaction(duty, { ...this.#dependencies, ...openBatch, actor }),
    }
  }

  /** Creates the transaction for a step of a key ceremony. Returns undefined if the trustee has to wait. */
  async #createCeremonyTransaction(
    actor: TrusteeIdentity,
    duty: TrusteeDuty,
    election: ElectionWithCeremony,
  ): Promise<DutyResult | undefined> {
    const created = await createDutyTransaction(actor, duty, election)
    return created.ok
      ? await this.#dependencies.dkgGuard.recordCeremonyTransaction(duty, election, created.value)
      : created
  }

  /**
   * Creates the decryption of a tally, or the next part of a shuffle or decryption. Returns undefined if the
   * trustee has to wait.
   */
  async #shuffleOrDecrypt(
    actor: TrusteeIdentity,
    work: string,
    duty: TrusteeDuty,
    election: ElectionWithCeremony,
    logger: Logger,
  ): Promise<DutyResult | undefined> {
    const { dkgGuard, gate, publications } = this.#dependencies
    const admitted = await dkgGuard.admitDraft(duty.index, election)
    if (!admitted.ok) return admitted

    if (publications.isRunning(work)) return undefined

    const rows =
      duty.kind === 'shuffle'
        ? gate.checks.pollVerifiedCiphertexts(election)
        : await gate.checkAndRecordDecryption(election)
    if (rows === undefined) return undefined
    if (duty.mixing === undefined) return await createDutyTransaction(actor, duty, election)

    const isReviewed = election.record.review !== undefined
    if (!publications.hasJob(work)) {
      const job = await createMixJob(actor, duty, election, rows)
      if (!job.ok) return job
      const { draft, administrator } = election.record
      publications.startJob(
        work,
        { uuid: draft.uuid, administrator: toHex(administrator), isReviewed },
        job.value,
        logger,
      )
    }

    const part = isReviewed
      ? publications.buildOutputAnnouncement(work, election)
      : publications.findNextPart(work, duty.mixing.before)
    if (part === undefined) return undefined

    return ok(signAsTrustee(actor, withStep(election.record, part)))
  }
}
