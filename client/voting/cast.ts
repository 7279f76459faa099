/**
 * Casts a signed ballot. The client sends the ballot to more and more peers (`delivery.ts`), and treats it as
 * final only when a quorum's certificate and Merkle proofs show that it is on the board.
 *
 * If the ballot is not final before the timeout, the client tells the voter which peers accepted it (T27).
 * The ballot stays stored on the device (`pending-ballots.ts`). From protocol version 5 on, it cannot
 * override a later ballot, because each ballot names the one that it replaces (`replacement.ts`). In older
 * elections the last ballot on the board counts, so the client does not sign another ballot for this voter
 * until the stored one is final.
 *
 * One peer's word is never enough to make a cast fail (T26). The client believes a refusal that is about the
 * election's status or the voter's credential only if certified state proves it. It believes any other reason
 * if most peers give that reason, no peer is busy, and no peer has accepted the ballot.
 */

import { reasonOf } from '../../core/base/text.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import type { Random } from '../../core/crypto/random.ts'
import { ballotId, tracker } from '../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import type { CastBallot, CastOptions } from '../api.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, retryWhileLoading } from '../queries/certified-reads.ts'
import { readTransaction } from '../queries/transactions.ts'
import type { BallotStore } from './ballot-store.ts'
import { type DeliveryTerms, deliverBallot, receiptIfFinal, startCastDeadline } from './delivery.ts'
import { type PendingBallots, pendingBallots } from './pending-ballots.ts'
import type { SignedBallot } from './signed-ballot.ts'

/** A `ChainReader` plus the dependencies that voting needs. */
export interface VotingReader extends ChainReader {
  readonly random: Random
  /** Unlike `now`, this clock goes on while the device sleeps. */
  readonly timeOfDay: () => number
  readonly onWarning?: ((warning: string) => void) | undefined
  readonly shelf: BallotStore
}

/** The options of programs, and a hook for the library. */
export interface OwnCastOptions extends CastOptions {
  /** Called at the signature. From then on the ballot may leave, because a stored ballot can be resent. */
  readonly onSigned?: (ballot: { readonly tracker: string; readonly stored: Promise<unknown> }) => void
}

/** A ballot to cast. */
export interface CastOrder extends Pick<DeliveryTerms, 'closing' | 'rule'> {
  /** The public credential. */
  readonly credential: Uint8Array
  /** The signed ballot, if an earlier attempt to cast it failed. Peers may already have this ballot. */
  readonly earlier: SignedBallot | undefined
  /** Signs the ballot. Returns the same Belenios ballot each time. */
  readonly sign: () => SignedBallot
  /** The election's latest possible closing, and the time of the block at which the election was read. */
  readonly closesAt: number
  readonly time: number
  readonly timeoutMs: number | undefined
}

/**
 * Signs and sends a ballot, and waits until it is final. If this device has stored earlier ballots of the
 * same credential that could override it, first resends them until they are final.
 */
export async function castBallot(
  shared: VotingReader,
  { credential, earlier, sign, closesAt, time, timeoutMs, closing, rule }: CastOrder,
  { ignoreEarlier = false, onProgress = () => {}, leaving, beforeSending, signal, onSigned }: OwnCastOptions,
): Promise<CastBallot> {
  const reader = { ...shared, signal }
  const terms: DeliveryTerms = {
    patience: startCastDeadline(reader, timeoutMs),
    closing,
    rule,
    onProgress,
    leaving,
  }
  const keeping = keepingWith(reader)
  const finishOthers = async (current: AnyBallot | undefined): Promise<void> => {
    if (rule === 'last' && !ignoreEarlier) await finishEarlier(reader, credential, current, terms, keeping)
  }

  await keeping((kept) => kept.removeClosed(time))
  await finishOthers(earlier?.ballot)
  signal?.throwIfAborted()
  const signed = sign()
  const id = tracker(ballotId(signed.ballot))
  const stored = keeping(async (kept) => {
    // The voter has given up the earlier ballots, so this device must not resume them.
    if (rule === 'named') for (const { ballot } of await kept.of(credential)) await kept.remove(ballot)
  }).then(() => keeping((kept) => kept.add(signed, closesAt)))
  onSigned?.({ tracker: id, stored })
  await stored

  // Check again, because another browser tab might have stored a ballot in the meantime. In that case each
  // tab also resends the other's ballot until it is final. Otherwise a delayed ballot could replace one
  // that the voter casts later.
  await finishOthers(signed.ballot)
  await beforeSending?.({ tracker: id })
  return whilePending(signed.ballot, deliverBallot(reader, signed, terms), keeping)
}

/**
 * Awaits a ballot's delivery. Stops keeping the ballot once it is final, or another one has taken its place.
 */
async function whilePending(
  ballot: AnyBallot,
  delivery: Promise<CastBallot>,
  keeping: Keeping,
): Promise<CastBallot> {
  const remove = (): Promise<unknown> => keeping((kept) => kept.remove(ballot))
  const cast = await delivery.catch(async (error: unknown) => {
    if (hasErrorCode(error, 'other-ballot')) await remove()
    throw error
  })
  await remove()
  return cast
}

/**
 * Resends a stored ballot until it is final, for example after a page was closed too early. Needs no
 * credential. Returns undefined if the device no longer has the ballot.
 */
export async function resumeBallot(
  reader: VotingReader,
  uuid: string,
  id: string,
  timeoutMs?: number,
  { onProgress = () => {} }: Pick<CastOptions, 'onProgress'> = {},
): Promise<CastBallot | undefined> {
  const keeping = keepingWith(reader)
  const ballots = (await keeping((kept) => kept.of())) ?? []
  const signed = ballots.find(({ ballot }) => ballot.uuid === uuid && tracker(ballotId(ballot)) === id)
  if (signed === undefined) return undefined

  const patience = startCastDeadline(reader, timeoutMs)
  const resent = async (): Promise<CastBallot> => {
    const cast = await receiptIfFinal(reader, signed.ballot).catch(unlessFault)
    if (cast === undefined) return deliverBallot(reader, signed, { patience, onProgress })
    onProgress({ step: 'final', height: cast.height })
    return cast
  }
  return whilePending(signed.ballot, resent(), keeping)
}

/**
 * Resends the credential's stored ballots until they are final. Skips `current`, the ballot that is being cast.
 */
async function finishEarlier(
  reader: ChainReader,
  credential: Uint8Array,
  current: AnyBallot | undefined,
  terms: DeliveryTerms,
  keeping: Keeping,
): Promise<void> {
  const onProgress: DeliveryTerms['onProgress'] = (progress) =>
    progress.step === 'in-line' && terms.onProgress(progress)
  const currentId = current && tracker(ballotId(current))

  for (const { ballot } of (await keeping((kept) => kept.of(credential))) ?? []) {
    const id = tracker(ballotId(ballot))
    if (id === currentId) continue
    if ((await receiptIfFinal(reader, ballot).catch(unlessFault)) === undefined) {
      terms.onProgress({ step: 'earlier', tracker: id })
      try {
        const { height } = await deliverBallot(reader, { ballot }, { ...terms, onProgress })
        terms.onProgress({ step: 'earlier-final', tracker: id, height })
      } catch (error) {
        throw earlierNotFinal(id, error)
      }
    }
    await keeping((kept) => kept.remove(ballot))
  }
}

/** Makes a new receipt for a final ballot, from its id alone. */
export async function fetchReceipt(reader: ChainReader, id: Uint8Array): Promise<CastBallot> {
  const found = await readTransaction(reader, id)
  const cast =
    found?.kind === 'ballot'
      ? await retryWhileLoading(reader, () => receiptIfFinal(reader, found.ballot))
      : undefined
  if (cast?.tracker === tracker(id)) return cast
  throw new PsephosError('no-peer', `no peer proves that ballot ${tracker(id)} is on the board`)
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
type Keeping = <T>(act: (kept: PendingBallots) => Promise<T>) => Promise<T | undefined>

/**
 * Wraps access to the stored ballots. If the device's storage fails, warns the voter once and lets the vote
 * go on.
 */
function keepingWith({ shelf, trust, onWarning }: VotingReader): Keeping {
  const kept = pendingBallots(shelf, trust.networkId)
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
