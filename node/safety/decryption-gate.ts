/**
 * Asks `rules.ts` whether a trustee may decrypt (T22), and lists what waits for the operator.
 *
 * The gate asks only about a tally that this machine has checked against the valid ballots and shuffles
 * (`tally-checks.ts`), so that the operator sees the right number of voters. It records each decryption on
 * disk before the partial decryption is created.
 *
 * A marked home has no record of the counts that began before the mark. No later ballot changes that, so the
 * trustee asks at once. Such an early permission names the mark, and lapses if the disk is put back again.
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

import { assert } from '../../core/base/assert.ts'
import { concat, concatAll, toHex } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { present } from '../../core/base/present.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { shell } from '../../core/base/shell.ts'
import { reasonOf } from '../../core/base/text.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { payloadHash } from '../../core/election/archive/events.ts'
import { decodeTally, tallyJson } from '../../core/election/tally/encrypted-tally.ts'
import type { FlatRows } from '../../core/ledger/mixing/mixnet.ts'
import { draftedAt } from '../../core/ledger/protocol-version.ts'
import { lacksCompanion } from '../../core/ledger/record/companion.ts'
import { closingOf, maxCountDurationMs, provisionsOf } from '../../core/ledger/record/course.ts'
import { successionsOf } from '../../core/ledger/record/registrars.ts'
import { leastToDecrypt } from '../../core/ledger/record/secrecy.ts'
import { hasEnded, isDraft, statusOf } from '../../core/ledger/record/status.ts'
import { trusteePlace } from '../../core/ledger/record/trustees.ts'
import { revealsVotes } from '../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord, ElectionWithCeremony, Succession } from '../../core/ledger/types.ts'
import { MAX_CLOCK_STEP_MS } from '../system/limits.ts'
import type { Logger } from '../system/log/logger.ts'
import { retainKeys } from '../system/retain-keys.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import type { GateBoard, OpenBatch } from './gate-board.ts'
import { TRUSTEE_RETRY_MS } from './limits.ts'
import { type CountFacts, decide } from './rules.ts'
import type { Safety } from './safety.ts'
import { TallyChecks } from './tally-checks.ts'
import type {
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
  readonly decideCount?: Safety['decideCount']
  readonly decryptions: DecryptionRecords
  readonly logger: Logger
  /**
   * Called when something other than a new block may have made a decryption possible. It names an
   * administrator if only that one's elections are affected.
   */
  readonly onChange: (administrator?: string) => void
}

/** What the operator is told about a decryption, whatever it waits for. */
type Request = Omit<WaitingDecryption, 'reason'>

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
  /** When this run has first read an undated mark, on the monotonic clock. */
  #datedAt = Number.NEGATIVE_INFINITY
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

  async finishWaitingList(administrator: string): Promise<void> {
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
    retainKeys(this.#waiting, administrators)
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
      if (mark === undefined || !(await this.#isHeldAfterRestore(mark, record).catch(() => true))) continue
      const request = this.#buildRequest(record, 'tally', hashRestoreMark(mark))
      early.push({ ...request, reason: 'restored', cause: mark.cause, isEarly: true })
    }

    if (early.length > this.#earlyRequests.length) {
      const command = shell`psephos trustee allow --home ${decryptions.home}`
      this.#logOnce('', 'warn', EARLY_TEXT, { elections: early.length, cause: mark?.cause, command })
    }
    this.#earlyRequests = early
  }

  /**
   * A mark is written by an unchecked clock, and a time that is too early would allow a second count. So its
   * first reading raises it to the clock's and the chain's time. Both may still be behind. So each later
   * block of this run can show that this reading was later. A small difference must not let permissions
   * lapse.
   */
  async #loadRestoreMark(): Promise<TrusteeMark | undefined> {
    const { decryptions, clock, board } = this.#dependencies
    const mark = await decryptions.loadRestoreMark()
    if (mark === undefined) return undefined
    if (mark.isUndated) this.#datedAt = clock.monotonic()

    const byChain = Math.round(board.chainTime() - (clock.monotonic() - this.#datedAt))
    if (mark.isUndated)
      return decryptions.dateRestoreMark(mark, Math.max(byChain, clock.wall?.() ?? 0, clock.now()))
    return byChain > mark.at + MAX_CLOCK_STEP_MS ? decryptions.dateRestoreMark(mark, byChain) : mark
  }

  /** Whether a count of the election may have begun before the mark, and the operator has not denied that. */
  async #isHeldAfterRestore(mark: TrusteeMark, record: ElectionRecord): Promise<boolean> {
    // Without the companion, the earliest closing is unknown.
    if (!lacksCompanion(record) && earliestClosingTimeOf(record) > mark.at) return false
    const request = this.#buildRequest(record, 'tally', hashRestoreMark(mark))
    return !(await this.#dependencies.decryptions.isAllowed(request, request.hash))
  }

  #buildRequest(
    { draft }: ElectionRecord,
    kind: Request['kind'],
    hash: string,
    voters = 0,
    closesAt?: number,
  ): Request {
    const [network, trustee] = [toHex(this.#options.networkId), toHex(this.#options.publicKey)]
    const closedAt = closesAt === undefined ? '' : new Date(closesAt).toISOString()
    return { network, election: draft.uuid, trustee, kind, hash, voters, name: draft.name, closedAt }
  }

  async #saveWaitingList(): Promise<void> {
    const due = [...this.#waiting.values()].flat()
    const asked = new Set(due.filter(({ kind }) => kind === 'tally').map(({ election }) => election))
    const waiting = [...due, ...this.#earlyRequests.filter(({ election }) => !asked.has(election))]
    const text = JSON.stringify(waiting)
    if (text === this.#savedWaitingJson) return

    try {
      await this.#dependencies.decryptions.saveAwaitingPermission(waiting, toHex(this.#options.publicKey))
      this.#savedWaitingJson = text
    } catch (error) {
      const reason = reasonOf(error)
      this.#logOnce('', 'warn', 'trustee: cannot write the list of decryptions that wait for the operator', {
        reason,
      })
    }
  }

  #addWaiting({ administrator }: ElectionRecord, waiting: WaitingDecryption, fields: object = {}): void {
    this.#waitingInPass.get(toHex(administrator))?.push(waiting)

    const { election, kind, reason, cause, missing } = waiting
    const text = kind === 'tickets' && reason === 'restored' ? RESTORED_TICKETS_TEXT : WAITING_TEXTS[reason]
    const command = shell`psephos trustee allow ${election} --home ${this.#dependencies.decryptions.home}`
    this.#logOnce(election, 'warn', text, present({ ...fields, cause, missing, command }))
  }

  /**
   * Records that the trustee is about to decrypt this election's tally. Returns the shuffled ballots that the
   * trustee must also decrypt, or an empty list if the election does not shuffle ballots. Returns undefined
   * if the trustee is not allowed to decrypt now.
   */
  async checkAndRecordDecryption(election: ElectionWithCeremony): Promise<FlatRows | undefined> {
    if (this.#isStopped) return undefined
    const { board, clock, decryptions } = this.#dependencies

    const shuffledRows =
      election.record.mixing === undefined ? [] : this.checks.pollVerifiedCiphertexts(election)
    if (shuffledRows === undefined) return undefined
    // A daemon's check is short, and ends while the record is read. So the task needs no second pass.
    if (board.isExecuted?.(election.record.draft.uuid)) this.checks.pollVerifiedCiphertexts(election)

    const { record } = election
    const request = this.#buildRequest(
      record,
      'tally',
      hashTally(record, shuffledRows),
      record.voted,
      closingOf(record),
    )
    try {
      const known = await decryptions.loadDecryption(request)
      if (known === undefined && this.checks.pollVerifiedCiphertexts(election) === undefined) return undefined
      if (!(await this.#mayDecryptTally(record, request, known))) return undefined

      const { name: _, closedAt: __, ...decryption } = request
      // An empty tally shows nothing, and the registrars may still open the ballots that it leaves out.
      const isProvisional = record.voted === 0 && record.secrecy?.sealedCount !== undefined
      if (!known && !isProvisional)
        await decryptions.recordDecryption({ ...decryption, at: isoTime(clock.now()) })
      return shuffledRows
    } catch (error) {
      this.#logOnce(request.election, 'error', UNUSABLE_TEXT, { reason: reasonOf(error) })
      return undefined
    }
  }

  async #mayDecryptTally(
    record: ElectionRecord,
    request: Request,
    known?: RecordedDecryption,
  ): Promise<boolean> {
    const { hash, voters } = request
    const mark = await this.#loadRestoreMark()
    const heldBy = mark && (await this.#isHeldAfterRestore(mark, record)) ? mark : undefined
    const isDisclosure = known === undefined && this.checks.isDisclosure(request.election)
    const least = isDisclosure ? leastToDecrypt(record) : 0
    const minVoters = Math.max(this.#options.minVoters, least)
    const [now, earliestAt] = [this.#dependencies.clock.now(), earliestClosingTimeOf(record)]

    const facts = {
      closesInMs: Math.max(closingOf(record), earliestAt) - now,
      closableMs: now - earliestAt,
      decrypted: known && (known.hash === hash ? 'this' : 'another'),
      isBeforeMark: heldBy !== undefined,
      hasFewVoters: revealsVotes(voters, minVoters),
      isDisclosure: isDisclosure && voters >= least,
    } as const
    const fields = known
      ? { decrypted: known.hash, decryptedAt: known.at, refused: hash }
      : { voters, minVoters: facts.hasFewVoters ? minVoters : undefined }
    return this.#ask(
      record,
      `${request.election} ${hash}`,
      { ...request, cause: heldBy?.cause, isRevealing: facts.isDisclosure || undefined },
      facts,
      fields,
    )
  }

  /** Whether the trustee may decrypt tickets from the batch's exchange. */
  async mayDecryptTickets({ election, batch, exchange }: OpenBatch): Promise<boolean> {
    const { board, clock } = this.#dependencies
    const { closesAt, uuid } = exchange.record.draft
    const mark = await this.#loadRestoreMark()
    const isBeforeMark = mark !== undefined && closesAt <= mark.at
    const isExecuted = board.isExecuted?.(election.draft.uuid) && board.isExecuted(uuid)
    const successions = isExecuted ? [] : listRegistrarSuccessions(election)
    const successors = successions.map(({ name, joining }) => ({ name, publicKey: toHex(joining) }))

    // The hash does not name the batch, so that one permission covers all batches until the next mark.
    const named = [uuid, ...successors.map(({ publicKey }) => publicKey), ...(isBeforeMark ? [mark.at] : [])]
    const voters = batch.tickets.length
    const request = {
      ...this.#buildRequest(election, 'tickets', sha256Hex(named.join(' ')), voters, closesAt),
      cause: isBeforeMark ? mark.cause : undefined,
      successors: successors.length > 0 ? successors : undefined,
    }
    const facts = { closableMs: clock.now() - closesAt, isBeforeMark, hasSuccessors: successors.length > 0 }
    return this.#ask(election, sha256Hex(concatAll(batch.tickets)), request, facts, { voters })
  }

  /**
   * Asks the rules about the data with this name. Logs the first wait, and lists it if the operator can end
   * it.
   */
  async #ask(
    record: ElectionRecord,
    name: string,
    request: Request,
    facts: Omit<CountFacts, 'isAllowed' | 'spareMs' | 'draftedAt'>,
    fields: object,
  ): Promise<boolean> {
    const { clock, decryptions, decideCount, onChange } = this.#dependencies
    const { election, hash } = request
    const isAllowed = await decryptions.isAllowed(request, hash)
    const failsAt = record.ending?.count?.failsAt ?? Number.POSITIVE_INFINITY
    const spareMs = failsAt - maxCountDurationMs(record) / 2 - clock.now()
    const count = { ...facts, isAllowed, spareMs, draftedAt: draftedAt(record) }
    const wait = (decideCount?.(name, count) ?? decide({ count })).waits.find((one) => !one.isVoteOnly)
    if (wait === undefined) return true

    const { rule, leftMs, missing } = wait
    if (rule === 'closing' && leftMs !== undefined) {
      // Clocks may differ by a few seconds, so only a longer wait is logged as a warning.
      this.#logOnce(election, leftMs > TRUSTEE_RETRY_MS ? 'warn' : 'info', CLOSING_TEXT, {
        closesAt: request.closedAt,
      })
      this.#closingTimer?.cancel()
      this.#closingTimer = clock.setTimer(Math.min(leftMs, TRUSTEE_RETRY_MS), onChange)
    } else if (rule === 'second-tally') this.#logOnce(election, 'error', SECOND_TALLY_TEXT, { ...fields })
    else if (wait.asks && rule in WAITING_TEXTS) {
      const reason = rule as WaitingDecryption['reason']
      const until = leftMs && Math.round((clock.now() + leftMs) / 1000) * 1000
      this.#addWaiting(record, present({ ...request, reason, missing, until }), fields)
    }
    return false
  }

  /**
   * Whether the operator allows the trustee to use secrets from an older release when it answers a step of a
   * key ceremony. `hash` is the hash of the step's data (`view-hashes.ts`).
   */
  async mayUseLegacySecrets(record: ElectionRecord, hash: string): Promise<boolean> {
    const request = this.#buildRequest(record, 'ceremony', hash)
    if (await this.#dependencies.decryptions.isAllowed(request, hash)) return true
    this.#addWaiting(record, { ...request, reason: 'earlier-release' })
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

function hashTally({ draft, tally: encoded, mixing }: ElectionRecord, shuffledRows: FlatRows): string {
  assert(encoded !== undefined, 'an election that is being decrypted has a tally')
  const tally = decodeTally(draft.questions, encoded)
  assert(tally.ok, 'a finalised tally is well-formed')
  return toHex(mixing ? sha256(concat(encoded, ...shuffledRows)) : payloadHash(tallyJson(tally.value)))
}

function hashRestoreMark({ at }: TrusteeMark): string {
  return sha256Hex(`mark ${at}`)
}

const EARLY_TEXT = 'trustee: coming counts will wait for the permission of the operator, who can give it now'
const UNUSABLE_TEXT = 'trustee: cannot use the record of decryptions, so it decrypts nothing'
const CLOSING_TEXT = 'trustee: waits until the election is closed by the clock of this machine'
const SECOND_TALLY_TEXT = 'trustee: refuses to decrypt a second tally of an election'
const RESTORED_TICKETS_TEXT =
  'trustee: this home may have forgotten that it has opened other tickets; waits until ' +
  'the operator allows it to strike off voters who voted on paper'
const WAITING_TEXTS = {
  'earlier-release':
    'trustee: an earlier release began this key ceremony and may have finished it; ' +
    'waits until the operator allows it to go on',
  restored:
    'trustee: this home may have forgotten that it has decrypted another tally of the election; ' +
    'waits until the operator allows this one',
  'no-copy': 'trustee: decrypts nothing until the live copy has the latest blocks, or the operator allows it',
  'missing-validator':
    'trustee: waits a while for a missing validator, unless the operator allows it to decrypt',
  'few-voters': 'trustee: few voters have voted; waits until the operator allows it to decrypt the tally',
  weights:
    'trustee: the count would disclose a small subtotal; waits until the operator allows it to decrypt the tally',
  successors:
    'trustee: a registrar of the election has a successor; waits until the operator has checked that, and ' +
    'allows it to strike off voters who voted on paper',
} as const
