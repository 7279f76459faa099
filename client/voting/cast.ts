/**
 * Casts a signed ballot. The client sends the ballot to several peers, and treats it as final only when a
 * quorum's certificate and Merkle proofs show that it is on the board.
 *
 * If the ballot is not final before the timeout, the client tells the voter which peers accepted it (T27).
 * The ballot stays stored on the device, and the client does not sign another ballot for this voter until the
 * stored one is final (`kept.ts`).
 *
 * One peer's word is never enough to make a cast fail (T26). The client believes a refusal that is about the
 * election's status or the voter's credential only if certified state proves it. It believes any other reason
 * if most peers give that reason, no peer is busy, and no peer has accepted the ballot.
 */
import { reasonOf } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import { type AnyBallot, ballotId, tracker } from '../../core/election/index.ts'
import {
  type BallotQuestion,
  closingOf,
  encodeTransaction,
  hasCountBegun,
  isUnderWay,
  isUpcoming,
  isVoid,
} from '../../core/ledger/index.ts'
import type { OfferedTransaction, PeerName, SubmitOutcome } from '../../network/index.ts'
import type { CastBallot, CastOptions, CastProgress } from '../api.ts'
import { PsephosError } from '../error.ts'
import {
  CAST_TIMEOUT_MS,
  DELIVERIES_MAX,
  HOPEFUL_LOOKS,
  POLL_INTERVAL_MAX_MS,
  POLL_INTERVAL_MS,
  RESUBMIT_AFTER_MS,
} from '../limits.ts'
import {
  electionWithoutVotes,
  type ProvedBallot,
  type Reader,
  readBallot,
  readFinal,
  readTransaction,
} from '../reads.ts'
import type { KeptBallots } from './kept.ts'
import { createLookout } from './lookout.ts'
import { createReceipt } from './receipt.ts'
import { notOpenText, voterRefusal } from './refusals.ts'
import { fateOf, isTaken, type PeerRefusal, submit } from './submit.ts'

/** A `Reader` plus the dependencies that voting needs. */
export interface VotingReader extends Reader {
  readonly random: Random
  readonly onWarning?: ((warning: string) => void) | undefined
  readonly kept: KeptBallots
}

/**
 * A signed ballot. `accelerator` is extra data that lets nodes verify the ballot faster. It is present only
 * if the election has no questions with lists, rankings or grades.
 */
export interface SignedBallot {
  readonly ballot: AnyBallot
  readonly accelerator?: Uint8Array
}

/** A ballot to cast. */
export interface CastOrder {
  /** The public credential. */
  readonly credential: Uint8Array
  /** The signed ballot, if an earlier attempt to cast it failed. Peers may already have this ballot. */
  readonly earlier: SignedBallot | undefined
  /** Signs the ballot. Returns the same signed ballot each time. */
  readonly sign: () => SignedBallot
  /** The election's latest possible closing, and the time of the block at which the election was read. */
  readonly closesAt: number
  readonly time: number
  readonly timeoutMs: number
  /** Whether the election allows one ballot only. */
  readonly isOnly?: boolean
}

/**
 * The deadline and progress callback for one attempt to cast a ballot. If the device has stored earlier
 * ballots of the same credential, they are sent first, under the same deadline.
 */
interface Attempt extends Pick<CastOrder, 'isOnly'> {
  readonly deadline: number
  readonly timeoutMs: number
  readonly onProgress: NonNullable<CastOptions['onProgress']>
}

/**
 * Signs and sends a ballot, and waits until it is final. If this device has stored earlier ballots of the
 * same credential, first resends them until they are final.
 */
export async function castBallot(
  reader: VotingReader,
  { credential, earlier, sign, closesAt, time, timeoutMs, isOnly = false }: CastOrder,
  { ignoreEarlier = false, onProgress = () => {} }: CastOptions,
): Promise<CastBallot> {
  let isOver = false
  const attempt: Attempt = {
    deadline: reader.now() + timeoutMs,
    timeoutMs,
    isOnly,
    // Ignore progress after the cast has ended: a slow peer may still answer then.
    onProgress: (progress) => {
      if (isOver) return
      isOver = progress.step === 'final'
      onProgress(progress)
    },
  }
  const keeping = keepingWith(reader)
  const finishOthers = async (own: AnyBallot | undefined): Promise<void> => {
    // With one ballot only, an earlier ballot cannot replace a final one.
    if (!ignoreEarlier && !isOnly) await finishEarlier(reader, credential, own, attempt, keeping)
  }
  try {
    await keeping((kept) => kept.removeClosed(time))
    await finishOthers(earlier?.ballot)
    const signed = sign()
    await keeping((kept) => kept.add(signed.ballot, closesAt))
    // Check again, because another browser tab might have stored a ballot in the meantime. In that case each
    // tab also resends the other's ballot until it is final. Otherwise a delayed ballot could replace one
    // that the voter casts later.
    await finishOthers(signed.ballot)
    const cast = await submitUntilFinal(reader, signed, attempt)
    await keeping((kept) => kept.remove(signed.ballot))
    return cast
  } finally {
    isOver = true
  }
}

/**
 * Resends a stored ballot until it is final, for example after a page was closed too early. Needs no
 * credential. Returns undefined if the device no longer has the ballot.
 */
export async function resumeBallot(
  reader: VotingReader,
  uuid: string,
  id: string,
  timeoutMs: number = CAST_TIMEOUT_MS,
  { onProgress = () => {} }: Pick<CastOptions, 'onProgress'> = {},
): Promise<CastBallot | undefined> {
  const keeping = keepingWith(reader)
  const ballots = (await keeping((kept) => kept.of())) ?? []
  const ballot = ballots.find((one) => one.uuid === uuid && tracker(ballotId(one)) === id)
  if (ballot === undefined) return undefined
  const deadline = reader.now() + timeoutMs
  const cast =
    (await finalised(reader, ballot).catch(unlessFault)) ??
    (await submitUntilFinal(reader, { ballot }, { deadline, timeoutMs, onProgress }))
  await keeping((kept) => kept.remove(ballot))
  return cast
}

/**
 * Resends the credential's stored ballots until they are final. Skips `own`, the ballot that is being cast.
 */
async function finishEarlier(
  reader: Reader,
  credential: Uint8Array,
  own: AnyBallot | undefined,
  attempt: Attempt,
  keeping: Keeping,
): Promise<void> {
  const ownId = own && tracker(ballotId(own))
  for (const ballot of (await keeping((kept) => kept.of(credential))) ?? []) {
    const id = tracker(ballotId(ballot))
    if (id === ownId) continue
    if ((await finalised(reader, ballot).catch(unlessFault)) === undefined) {
      attempt.onProgress({ step: 'earlier', tracker: id })
      try {
        const { height } = await submitUntilFinal(reader, { ballot }, { ...attempt, onProgress: () => {} })
        attempt.onProgress({ step: 'earlier-final', tracker: id, height })
      } catch (error) {
        throw earlierNotFinal(id, error)
      }
    }
    await keeping((kept) => kept.remove(ballot))
  }
}

/** Makes a new receipt for a final ballot, from its id alone. */
export async function fetchReceipt(reader: Reader, id: Uint8Array): Promise<CastBallot> {
  const found = await readTransaction(reader, id)
  const cast = found?.kind === 'ballot' ? await finalised(reader, found.ballot) : undefined
  if (cast?.tracker === tracker(id)) return cast
  throw new PsephosError('no-peer', `no peer proves that ballot ${tracker(id)} is on the board`)
}

/** Returns the receipt of a ballot; undefined if it is not on the board. */
async function finalised(reader: Reader, ballot: AnyBallot): Promise<CastBallot | undefined> {
  return provedCast(reader, ballot, await readBallot(reader, questionAbout(ballot)))
}

/**
 * Returns a function that works like {@link finalised}, but asks only one peer at a time, taking the peers in
 * turn.
 */
function finalityOf(reader: Reader, ballot: AnyBallot): () => Promise<CastBallot | undefined> {
  const askedLast = new Set<PeerName>()
  let looks = 0
  let isRepeated = false
  const onAsk = (peer: PeerName): void => {
    isRepeated = askedLast.size === 1 && askedLast.has(peer)
    if (askedLast.has(peer)) askedLast.clear()
    askedLast.add(peer)
    if (looks++ < HOPEFUL_LOOKS) reader.light.expect(peer)
  }
  return async () => {
    // The same peer was asked twice in a row. This happens because peers that answer late are skipped for a
    // while. Ask two peers now, so that the client does not depend on a single fast peer.
    if (isRepeated) {
      isRepeated = false
      return finalised(reader, ballot)
    }
    const proved = await readFinal(reader, questionAbout(ballot), { askedLast, onAsk })
    return proved && provedCast(reader, ballot, proved)
  }
}

function questionAbout(ballot: AnyBallot): Required<BallotQuestion> {
  return { uuid: ballot.uuid, ballotId: ballotId(ballot), credential: ballot.credential }
}

async function provedCast(
  reader: Reader,
  ballot: AnyBallot,
  proved: ProvedBallot,
): Promise<CastBallot | undefined> {
  if (proved.proof.onBoard === undefined) return undefined
  const way = await reader.light.verifiedWay(proved.head)
  const receipt = way.ok ? createReceipt(ballot.uuid, proved, way.value, reader.trust) : undefined
  if (receipt === undefined) return undefined
  return { tracker: tracker(ballotId(ballot)), receipt, height: proved.head.header.height }
}

function unlessFault(error: unknown): undefined {
  if (!(error instanceof PsephosError)) throw error
}

function earlierNotFinal(id: string, error: unknown): unknown {
  if (!(error instanceof PsephosError)) return error
  if (error.code !== 'not-final-in-time' && error.code !== 'refused') return error
  const text =
    `an earlier ballot of this credential, ${id}, is still not final, and the new one was not cast: ` +
    'the earlier one could become final after it and count in its place. Vote again, through other ' +
    `peers if you can. (${error.message})`
  return new PsephosError('earlier-not-final', text)
}

/**
 * Runs an operation on the ballots that this device has stored. Returns undefined if the device's storage
 * fails.
 */
type Keeping = <T>(act: (kept: KeptBallots) => Promise<T>) => Promise<T | undefined>

/**
 * Wraps access to the stored ballots. If the device's storage fails, warns the voter once and lets the vote
 * go on.
 */
function keepingWith({ kept, onWarning }: VotingReader): Keeping {
  let isWarned = false
  return async (act) => {
    try {
      return await act(kept)
    } catch (error) {
      const reason = reasonOf(error)
      if (!isWarned)
        onWarning?.(
          `this device cannot keep ballots until they are final (${reason}). If this one is not ` +
            'final in time, check that it is on the board before you vote again',
        )
      isWarned = true
      return undefined
    }
  }
}

/**
 * Resubmits the ballot until a proof shows that it is on the board, or until the deadline passes. A slow peer
 * does not delay the requests to other peers.
 */
async function submitUntilFinal(
  reader: Reader,
  { ballot, accelerator }: SignedBallot,
  { deadline, timeoutMs, onProgress, isOnly = false }: Attempt,
): Promise<CastBallot> {
  const { now, sleep } = reader
  const id = tracker(ballotId(ballot))
  const offered = {
    bytes: encodeTransaction({ kind: 'ballot', ballot }),
    ...(accelerator && { accelerator }),
  }
  const delivery: Delivery = { takenBy: new Set(), underWay: 0, isClaimed: false, isChecking: false }
  const lookout = createLookout(finalityOf(reader, ballot), (text) => {
    delivery.trouble = text
  })
  const question = questionAbout(ballot)
  const from = now()
  let submitAgainAt = from
  for (let attempt = 1; ; ) {
    if (delivery.underWay < DELIVERIES_MAX && now() >= submitAgainAt) {
      submitAgainAt = now() + RESUBMIT_AFTER_MS
      onProgress({ step: 'sent', attempt: attempt++, tracker: id })
      void deliver(reader, offered, delivery, onProgress)
    }
    await Promise.race([lookout.isOver, sleep(pauseAfter(now() - from, deadline - now()))])
    void checkClaim(reader, question, delivery)
    const isLate = now() >= deadline
    const cast = await lookout.look(isLate || delivery.refusal !== undefined)
    if (cast !== undefined) {
      onProgress({ step: 'final', height: cast.height })
      return cast
    }
    if (delivery.refusal !== undefined) throw delivery.refusal
    if (isLate) throw notFinal(id, timeoutMs, delivery, isOnly)
  }
}

/**
 * Returns how long to pause before the next check. The pause grows with the time already waited, to reduce
 * the load on peers when many voters are waiting. `leftMs` is the time until the deadline.
 */
function pauseAfter(waitedMs: number, leftMs: number): number {
  const pause = Math.min(POLL_INTERVAL_MAX_MS, Math.max(POLL_INTERVAL_MS, waitedMs / 3))
  return Math.min(pause, Math.max(POLL_INTERVAL_MS, leftMs))
}

function notFinal(
  id: string,
  timeoutMs: number,
  { takenBy, trouble, claim }: Delivery,
  isOnly: boolean,
): PsephosError {
  const who = takenBy.size === 0 ? 'no peer accepted it' : `accepted by ${[...takenBy].join(', ')}`
  const said =
    claim === undefined ? '' : `; peer ${claim.peer} says without proof: ${claim.code}: ${claim.detail}`
  const last = trouble === undefined ? '' : `; last problem: ${trouble}`
  const advice = isOnly
    ? 'Try again, through other peers if you can: the first ballot that becomes final counts'
    : 'Vote again, through other peers if you can: this ballot is then finished first, so that the new one counts'
  const text = `ballot ${id} was not final after ${timeoutMs} ms (${who})${said}${last}`
  return new PsephosError('not-final-in-time', `${text}. It may still become final. ${advice}`)
}

/** The peers' answers about a ballot so far. */
interface Delivery {
  readonly takenBy: Set<string>
  /** Number of submissions of the ballot that are still waiting for a peer's answer. */
  underWay: number
  /**
   * `isClaimed` is true if a peer refused for a reason that can be checked against certified state.
   * `isChecking` is true while the client is reading that state.
   */
  isClaimed: boolean
  isChecking: boolean
  /** The most recent refusal by a peer, other than `busy`. */
  claim?: PeerRefusal
  /** The error that the cast must fail with. It is set once the client believes a refusal. */
  refusal?: PsephosError
  /**
   * The most recent error that did not end the cast. It is quoted in the error message if the cast times out.
   */
  trouble?: string
}

/** The refusal codes that certified state can prove. */
const PROVABLE: ReadonlySet<string> = new Set([
  'not-open',
  'wrong-phase',
  'struck-off',
  'unknown-credential',
  'revoked',
  'spare-unused',
  'already-voted',
])

/**
 * Sends the ballot to peers and records their answers. Peers that have already accepted it are asked last.
 * Never throws.
 */
async function deliver(
  reader: Reader,
  offered: OfferedTransaction,
  delivery: Delivery,
  onProgress: (progress: CastProgress) => void,
): Promise<void> {
  const { takenBy } = delivery
  const onAnswer = (peer: string, [outcome]: readonly SubmitOutcome[]): void => {
    if (outcome === undefined) return
    if (isTaken(outcome)) {
      if (!takenBy.has(peer)) onProgress({ step: 'accepted', peer, peers: takenBy.add(peer).size })
      return
    }
    if (outcome.code !== 'busy') delivery.claim = { ...outcome, peer }
    delivery.isClaimed ||= PROVABLE.has(outcome.code)
    onProgress({ step: 'refused', peer, ...outcome })
  }
  delivery.underWay++
  try {
    const { reason, isAgreed, isAnyBusy } = fateOf(await submit(reader, [offered], onAnswer, takenBy), 0)
    const isRefused = isAgreed && !isAnyBusy && takenBy.size === 0
    if (isRefused && reason !== undefined && !PROVABLE.has(reason.code))
      delivery.refusal ??= new PsephosError(
        'refused',
        `${reason.code}: ${reason.detail} (peer ${reason.peer})`,
      )
  } catch (error) {
    const isFinal = error instanceof PsephosError && error.code !== 'no-peer' && takenBy.size === 0
    if (isFinal) delivery.refusal ??= error
    else delivery.trouble = reasonOf(error)
  }
  delivery.underWay--
}

/** Checks a peer's reason for refusing against certified state, and records the outcome. Never throws. */
async function checkClaim(reader: Reader, question: BallotQuestion, delivery: Delivery): Promise<void> {
  if (!delivery.isClaimed || delivery.isChecking) return
  // Leave the flag set so that the check is repeated, unless a peer has accepted the ballot. A true refusal
  // might not be provable yet: peers go by their own clocks, so they start refusing ballots a moment before a
  // block closes the election.
  delivery.isClaimed = delivery.takenBy.size === 0
  delivery.isChecking = true
  try {
    const refusal = await provedRefusal(reader, question)
    if (refusal !== undefined) delivery.refusal = refusal
  } catch (error) {
    delivery.trouble = reasonOf(error)
  }
  delivery.isChecking = false
}

/**
 * Returns the error to throw if certified state proves that the network refuses the ballot. A state in
 * which the election has not yet opened proves nothing, because it might have opened since.
 */
async function provedRefusal(reader: Reader, question: BallotQuestion): Promise<PsephosError | undefined> {
  const { uuid } = question
  const { value, head } = await readBallot(reader, question)
  if (value === undefined || value.onBoard !== undefined) return undefined
  const { election, counting } = value
  if (isUpcoming(election)) return undefined
  if (hasCountBegun(election))
    return new PsephosError(
      'not-open',
      `election ${uuid} takes no more ballots: it is in phase ${election.phase}`,
    )
  if (counting === undefined)
    return new PsephosError('unknown-credential', `this credential is not on the roll of election ${uuid}`)
  const read = await electionWithoutVotes(reader, uuid)
  const { height, time } = head.header
  // A waiting count proves nothing if it began after the proof about the ballot, or may have ended before
  // that proof.
  const isHeld = read.height >= height && time >= closingOf(read.record)
  const closed = isHeld || isVoid(read.record) ? notOpenText(read.record) : undefined
  if (closed !== undefined) return new PsephosError('not-open', closed)
  return isUnderWay(election) ? voterRefusal(reader, read, counting, height) : undefined
}
