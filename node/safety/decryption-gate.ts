/**
 * Decides whether a trustee may decrypt a tally. All of these conditions must hold (T22):
 *
 * - The election is closed according to this machine's own clock. If the closing was moved, the new time
 *   and the earliest closing that the draft allows have both passed.
 * - This home has never decrypted a different tally for the election. Each decryption is recorded on disk
 *   before the partial decryption is created.
 * - The tally matches the valid ballots on the board. That is, the encrypted sum and the ciphertexts to be
 *   shuffled come from exactly the ballots that count. If trustees shuffle the ballots, each shuffle must be
 *   a valid shuffle of the previous one's output. The {@link GateBoard} checks all this on this machine.
 * - The number of voters who voted reaches the minimum in the operator's settings and the draft's
 *   `leastBallots`, or the operator has allowed this tally. After an early closing or an opening by hand,
 *   the draft's `leastVoters` applies too. No minimum applies to an empty tally.
 * - If the election can have closed before this home was marked as restored, the operator has allowed it.
 *   This is required because the home has no record of decryptions made after the backup. The question is
 *   whether a count began before the mark, which no later ballot changes. So the trustee asks it at once. An
 *   early permission names the mark, and so lapses if the disk is put back again.
 * - If this node is the only validator, its live copies have the blocks that fixed the tally, or the operator
 *   has allowed it. Otherwise an old disk could forget both the tally and the record of its decryption.
 *
 * All other questions come only after the tally has been checked, so that the number of voters shown to the
 * operator is correct. While the trustee waits for one of these conditions, it logs the reason once.
 *
 * Remaining risks (docs/security/risks.md):
 * - A quorum of validators can hide an extension or cancellation from a trustee, or trick it into decrypting
 *   which credential belongs to which ticket. With an invented roll, the quorum also defeats
 *   `trusteeMinVoters`.
 * - If half of the trustees suffice to decrypt, a quorum can give each half a different tally. The difference
 *   between the two results reveals a vote.
 * - If a trustee has lost its records before voting opens, a quorum and a second trustee can learn one key
 *   share that it received. This works even after a proper restore.
 */

import { type ElectionWithCeremony, leastToDecrypt, revealsVotes } from '../../client/index.ts'
import { assert, concat, concatAll, Mutex, reasonOf, shell, toHex } from '../../core/base/index.ts'
import { sha256 } from '../../core/crypto/index.ts'
import { decodeTally, payloadHash, tallyJson } from '../../core/election/index.ts'
import {
  closingOf,
  type ElectionRecord,
  type FlatRows,
  hasEnded,
  isDraft,
  lacksCompanion,
  provisionsOf,
  type Succession,
  statusOf,
  successionsOf,
  trusteePlace,
} from '../../core/ledger/index.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import type { GateBoard, OpenBatch } from './gate-board.ts'
import { TRUSTEE_RETRY_MS } from './limits.ts'
import { TallyChecks } from './tally-checks.ts'
import type {
  DecryptionOf,
  DecryptionRecords,
  RecordedDecryption,
  TrusteeMark,
  WaitingDecryption,
} from './trustee-decryptions.ts'

interface Options {
  readonly networkId: Uint8Array
  readonly publicKey: Uint8Array
  readonly minVoters: number
}

interface Dependencies {
  readonly clock: Clock
  readonly board: GateBoard
  readonly decryptions: DecryptionRecords
  readonly logger: Logger
  /**
   * Called when something other than a new block may have made a decryption possible. It names an
   * administrator if only that one's elections are affected.
   */
  readonly onChange: (administrator?: string) => void
}

/** A waiting decryption whose optional fields are still being filled in. */
type WaitingDraft = { -readonly [K in keyof WaitingDecryption]: WaitingDecryption[K] }

export class DecryptionGate {
  /** The checks of the tallies. A shuffle needs them, too. */
  readonly checks: TallyChecks
  readonly #options: Options
  readonly #dependencies: Dependencies
  /** The last log message about each election, by uuid. The empty uuid stands for no election. */
  readonly #lastLogged = new Map<string, string>()
  /**
   * The decryptions that wait for the operator's permission, by administrator. `#waitingInPass` collects them
   * during a pass over an administrator's duties. `#waiting` holds the result of the last complete pass.
   */
  readonly #waitingInPass = new Map<string, WaitingDecryption[]>()
  readonly #waiting = new Map<string, readonly WaitingDecryption[]>()
  /** The early requests for permission, and when they were listed. */
  #earlyRequests: readonly WaitingDecryption[] = []
  #earlyListedAt = Number.NEGATIVE_INFINITY
  /** Makes reading and rewriting the list of waiting decryptions atomic. */
  readonly #waitingLock = new Mutex()
  #savedWaitingJson: string | undefined
  #isStopped = false
  /** A timer that fires when the closing time of an election may have passed on this machine's clock. */
  #closingTimer: Timer | undefined

  constructor(options: Options, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.checks = new TallyChecks(options.networkId, { ...dependencies, logOnce: this.#logOnce.bind(this) })
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#closingTimer?.cancel()
    await this.checks.stop()
  }

  /**
   * Starts a new list of the decryptions in this administrator's elections that need the operator's
   * permission.
   */
  beginWaitingList(administrator: string): void {
    this.#waitingInPass.set(administrator, [])
  }

  async finishAndSaveWaitingList(administrator: string): Promise<void> {
    this.#waiting.set(administrator, this.#waitingInPass.get(administrator) ?? [])
    this.#waitingInPass.delete(administrator)
    await this.#waitingLock.runExclusive(() => this.#saveWaitingList())
  }

  /**
   * Forgets the last log message of each election that is not in `uuids`, and the waiting decryptions of each
   * administrator that is not in `administrators`.
   */
  async retainOnly(uuids: ReadonlySet<string>, administrators: ReadonlySet<string>): Promise<void> {
    for (const uuid of this.#lastLogged.keys())
      if (uuid !== '' && !uuids.has(uuid)) this.#lastLogged.delete(uuid)
    for (const administrator of this.#waiting.keys())
      if (!administrators.has(administrator)) this.#waiting.delete(administrator)
    await this.#waitingLock.runExclusive(() => this.#saveWaitingList())
  }

  /** Lists the coming counts that this home's mark will hold up. Reads the mark only every few seconds. */
  async refreshEarlyApprovalRequests(): Promise<void> {
    const { board, clock, decryptions } = this.#dependencies
    if (clock.monotonic() - this.#earlyListedAt < TRUSTEE_RETRY_MS) return
    this.#earlyListedAt = clock.monotonic()

    const coming = (board.live?.() ?? []).filter(
      (record) =>
        hasUpcomingDecryption(record) && trusteePlace(record.draft, this.#options.publicKey) !== undefined,
    )
    // A count reports an unreadable record.
    const mark = await this.#loadRestoreMark().catch(() => undefined)

    const early: WaitingDecryption[] = []
    for (const record of coming) {
      if (mark === undefined || !(await this.#isHeldByRestoreMark(mark, record).catch(() => true))) continue
      const { uuid, name } = record.draft
      const request = { hash: hashRestoreMark(mark), voters: 0, name, closedAt: '', cause: mark.cause }
      early.push({
        ...this.#buildDecryptionSubject(uuid, 'tally'),
        ...request,
        reason: 'restored',
        isEarly: true,
      })
    }

    if (early.length > this.#earlyRequests.length) {
      const command = shell`psephos trustee allow --home ${decryptions.home}`
      this.#logOnce('', 'warn', EARLY_TEXT, { elections: early.length, cause: mark?.cause, command })
    }
    this.#earlyRequests = early
  }

  /** Only a node checks its clock, so a trustee that runs alone keeps the time of its restore. */
  #loadRestoreMark(): Promise<TrusteeMark | undefined> {
    const { decryptions, clock, board } = this.#dependencies
    if (!board.isExecuted) return decryptions.loadRestoreMark()
    return decryptions.dateAndLoadRestoreMark(Math.max(clock.wall?.() ?? 0, clock.now()))
  }

  /** Whether a count of the election may have begun before the mark, and the operator has not denied that. */
  async #isHeldByRestoreMark(mark: TrusteeMark, record: ElectionRecord): Promise<boolean> {
    // Without the companion, the earliest closing is unknown.
    if (!lacksCompanion(record) && earliestClosingTimeOf(record) > mark.at) return false
    return !(await this.#dependencies.decryptions.isAllowed(
      this.#buildDecryptionSubject(record.draft.uuid, 'tally'),
      hashRestoreMark(mark),
    ))
  }

  #buildDecryptionSubject(election: string, kind: DecryptionOf['kind']): DecryptionOf {
    const { networkId, publicKey } = this.#options
    return { network: toHex(networkId), election, trustee: toHex(publicKey), kind }
  }

  async #saveWaitingList(): Promise<void> {
    const due = [...this.#waiting.values()].flat()
    const asked = new Set(due.filter(({ kind }) => kind === 'tally').map(({ election }) => election))
    const waiting = [...due, ...this.#earlyRequests.filter(({ election }) => !asked.has(election))]
    const text = JSON.stringify(waiting)
    if (text === this.#savedWaitingJson) return

    try {
      await this.#dependencies.decryptions.saveAwaitingPermission(waiting)
      this.#savedWaitingJson = text
    } catch (error) {
      const reason = reasonOf(error)
      this.#logOnce('', 'warn', 'trustee: cannot write the list of decryptions that wait for the operator', {
        reason,
      })
    }
  }

  #addWaiting({ administrator }: ElectionRecord, waiting: WaitingDecryption): void {
    this.#waitingInPass.get(toHex(administrator))?.push(waiting)
  }

  /**
   * Records that the trustee is about to decrypt this election's tally. Returns the shuffled ballots that the
   * trustee must also decrypt, or an empty list if the election does not shuffle ballots. Returns undefined
   * if the trustee is not allowed to decrypt now.
   */
  async checkAndRecordDecryption(election: ElectionWithCeremony): Promise<FlatRows | undefined> {
    if (this.#isStopped) return undefined
    const { clock, board, decryptions, onChange } = this.#dependencies
    const { uuid } = election.record.draft

    const closesAt = Math.max(closingOf(election.record), earliestClosingTimeOf(election.record))
    const remainingMs = closesAt - clock.now()
    if (remainingMs > 0) {
      // Clocks may differ by a few seconds, so only a longer wait is logged as a warning.
      const level = remainingMs > TRUSTEE_RETRY_MS ? 'warn' : 'info'
      const fields = { closesAt: new Date(closesAt).toISOString() }
      this.#logOnce(
        uuid,
        level,
        'trustee: waits until the election is closed by the clock of this machine',
        fields,
      )
      this.#closingTimer?.cancel()
      this.#closingTimer = clock.setTimer(Math.min(remainingMs, TRUSTEE_RETRY_MS), onChange)
      return undefined
    }

    const shuffledRows =
      election.record.mixing === undefined ? [] : this.checks.pollVerifiedCiphertexts(election)
    if (shuffledRows === undefined) return undefined
    // A daemon's check is short, and ends while the record is read. So the task needs no second pass.
    if (board.isExecuted) this.checks.pollVerifiedCiphertexts(election)

    const decryption = this.#buildDecryptionRecord(election, shuffledRows)
    try {
      const known = await decryptions.loadDecryption(decryption)
      if (known !== undefined) return this.#checkSameTally(known, decryption) ? shuffledRows : undefined
      if (
        this.checks.pollVerifiedCiphertexts(election) === undefined ||
        !(await this.#mayDecryptTally(election, decryption))
      )
        return undefined
      await decryptions.recordDecryption(decryption)
      return shuffledRows
    } catch (error) {
      const fields = { reason: reasonOf(error) }
      this.#logOnce(
        uuid,
        'error',
        'trustee: cannot use the record of decryptions, so it decrypts nothing',
        fields,
      )
      return undefined
    }
  }

  /**
   * Whether the trustee may decrypt tickets from the batch's exchange. The trustee needs the operator's
   * permission if its home was restored from a backup after the exchange closed, and if it has only the
   * validators' word that a registrar has a successor, or if a live copy lacks the batch.
   */
  async mayDecryptTickets({ election, batch, exchange }: OpenBatch): Promise<boolean> {
    const { draft } = election
    const { decryptions, board } = this.#dependencies
    const { closesAt, uuid } = exchange.record.draft

    const mark = await this.#loadRestoreMark()
    const isRestored = mark !== undefined && closesAt <= mark.at
    const successors = (board.isExecuted ? [] : listRegistrarSuccessions(election)).map(
      ({ name, joining }) => ({
        name,
        publicKey: toHex(joining),
      }),
    )
    const copied = board.copied?.(toHex(sha256(concatAll(batch.tickets)))) ?? 'yes'
    if (!isRestored && successors.length === 0 && copied !== 'overdue') return copied === 'yes'

    const subject = this.#buildDecryptionSubject(draft.uuid, 'tickets')
    // The hash does not name the batch, so that one permission covers all batches until the next mark.
    const keys = successors.map(({ publicKey }) => publicKey)
    const markTimes = isRestored ? [mark.at] : []
    const hash = toHex(sha256([uuid, ...keys, ...markTimes].join(' ')))
    if (await decryptions.isAllowed(subject, hash)) return true

    const closedAt = new Date(closesAt).toISOString()
    const voters = batch.tickets.length
    const reason = isRestored ? 'restored' : copied === 'overdue' ? 'no-copy' : 'successors'
    const waiting: WaitingDraft = { ...subject, hash, voters, name: draft.name, closedAt, reason }
    if (successors.length > 0) waiting.successors = successors
    if (isRestored) waiting.cause = mark.cause
    this.#addWaiting(election, waiting)

    const fields: Record<string, unknown> = { voters }
    if (isRestored) fields.cause = mark.cause
    fields.command = shell`psephos trustee allow ${draft.uuid} --home ${decryptions.home}`
    this.#logOnce(draft.uuid, 'warn', TICKETS_TEXTS[reason], fields)
    return false
  }

  /**
   * Whether the operator allows the trustee to use secrets from an older release when it answers a step of a
   * key ceremony. `hash` is the hash of the step's data (`view-hashes.ts`).
   */
  async mayUseLegacySecrets(record: ElectionRecord, hash: string): Promise<boolean> {
    const { draft } = record
    const { decryptions } = this.#dependencies
    const subject = this.#buildDecryptionSubject(draft.uuid, 'ceremony')
    if (await decryptions.isAllowed(subject, hash)) return true

    this.#addWaiting(record, {
      ...subject,
      hash,
      voters: 0,
      name: draft.name,
      closedAt: '',
      reason: 'earlier-release',
    })
    const command = shell`psephos trustee allow ${draft.uuid} --home ${decryptions.home}`
    this.#logOnce(draft.uuid, 'warn', CEREMONY_TEXT, { command })
    return false
  }

  #buildDecryptionRecord({ record }: ElectionWithCeremony, shuffledRows: FlatRows): RecordedDecryption {
    const { draft, tally: encoded, voted } = record
    assert(encoded !== undefined, 'an election that is being decrypted has a tally')
    const tally = decodeTally(draft.questions, encoded)
    assert(tally.ok, 'a finalised tally is well-formed')

    const isMixed = record.mixing !== undefined
    return {
      ...this.#buildDecryptionSubject(draft.uuid, 'tally'),
      hash: toHex(isMixed ? sha256(concat(encoded, ...shuffledRows)) : payloadHash(tallyJson(tally.value))),
      voters: voted,
      at: new Date(this.#dependencies.clock.now()).toISOString(),
    }
  }

  #checkSameTally(known: RecordedDecryption, { election, hash }: RecordedDecryption): boolean {
    if (known.hash === hash) return true
    const fields = { decrypted: known.hash, decryptedAt: known.at, refused: hash }
    this.#logOnce(election, 'error', 'trustee: refuses to decrypt a second tally of an election', fields)
    return false
  }

  async #mayDecryptTally({ record }: ElectionWithCeremony, decryption: RecordedDecryption): Promise<boolean> {
    const { draft } = record
    const { decryptions } = this.#dependencies

    const minVoters = Math.max(this.#options.minVoters, leastToDecrypt(record))
    const { at: _, ...undated } = decryption
    const { election, hash, voters } = decryption

    const mark = await this.#loadRestoreMark()
    const isRestored = mark !== undefined && (await this.#isHeldByRestoreMark(mark, record))
    const copied = this.#dependencies.board.copied?.(`${election} ${hash}`) ?? 'yes'
    if (copied === 'soon') return false

    // The tally is checked by now.
    const isRevealing = revealsVotes(voters, minVoters)
    if (!isRevealing && !isRestored && copied === 'yes') return true
    if (await decryptions.isAllowed(decryption, hash)) return true

    // If several reasons apply, report the gravest, because the message shows the number of voters anyway.
    const reason = isRestored ? 'restored' : copied === 'overdue' ? 'no-copy' : 'few-voters'
    const closedAt = new Date(closingOf(record)).toISOString()
    const waiting: WaitingDraft = { ...undated, name: draft.name, closedAt, reason }
    if (isRestored) waiting.cause = mark.cause
    this.#addWaiting(record, waiting)

    const fields: Record<string, unknown> = { voters }
    if (isRestored) fields.cause = mark.cause
    if (isRevealing) fields.minVoters = minVoters
    fields.command = shell`psephos trustee allow ${election} --home ${decryptions.home}`
    this.#logOnce(election, 'warn', WAITING_TEXTS[reason], fields)
    return false
  }

  /** Logs a message unless it repeats the last message about this election. */
  #logOnce(
    election: string,
    level: 'info' | 'warn' | 'error',
    message: string,
    fields: Readonly<Record<string, unknown>>,
  ): void {
    const text = `${message} ${JSON.stringify(fields)}`
    if (this.#lastLogged.get(election) === text) return
    this.#lastLogged.set(election, text)
    this.#dependencies.logger[level](message, election === '' ? fields : { election, ...fields })
  }
}

/** Returns the successions in the registrars' seats of an election. */
export function listRegistrarSuccessions(record: ElectionRecord): readonly Succession[] {
  return successionsOf(record).filter(({ office }) => office === 'registrar')
}

/** Returns the earliest closing that the draft allows. No change in the record can affect it. */
function earliestClosingTimeOf(record: ElectionRecord): number {
  return provisionsOf(record).closing?.earliest ?? record.draft.closesAt
}

/** Whether the election has its key, and the data to be decrypted is not fixed yet. */
function hasUpcomingDecryption(record: ElectionRecord): boolean {
  if (isDraft(record) || hasEnded(record)) return false
  return statusOf(record) !== 'decrypting' || (record.mixing?.turn ?? 0) !== 0
}

function hashRestoreMark({ at }: TrusteeMark): string {
  return toHex(sha256(`mark ${at}`))
}

const EARLY_TEXT = 'trustee: coming counts will wait for the permission of the operator, who can give it now'
const CEREMONY_TEXT =
  'trustee: an earlier release began this key ceremony and may have finished it; ' +
  'waits until the operator allows it to go on'
const NO_COPY_TEXT =
  'trustee: decrypts nothing until the live copy has the latest blocks, or the operator allows it'
const TICKETS_TEXTS = {
  'no-copy': NO_COPY_TEXT,
  restored:
    'trustee: this home may have forgotten that it has opened other tickets; waits until ' +
    'the operator allows it to strike off voters who voted on paper',
  successors:
    'trustee: a registrar of the election has a successor; waits until the operator has checked that, and ' +
    'allows it to strike off voters who voted on paper',
} as const
const WAITING_TEXTS = {
  'no-copy': NO_COPY_TEXT,
  'few-voters': 'trustee: few voters have voted; waits until the operator allows it to decrypt the tally',
  restored:
    'trustee: this home may have forgotten that it has decrypted another tally of the election; ' +
    'waits until the operator allows this one',
} as const
