/**
 * Gets the return codes of a final ballot from the trustees (docs/specification/return-codes.md). Pages load
 * this module only in elections that have return codes.
 *
 * Nothing that a trustee sees may depend on the voter's choices. So {@link gather} never gets the ballot's
 * opening: it asks all peers, verifies each answer as a whole, and has ended before an envelope is opened.
 *
 * Remaining risks (docs/security/risks.md):
 * - The printer can put a false web address and telephone number on the letters, or withhold the key of the
 *   return codes.
 * - Enough trustees can compute the codes, even without the mandatory trustees. A third of the validators can
 *   obtain the codes with trustees' help.
 * - A false page can vote on ballot papers that the voter skips, or show the numbers of a replaced letter. It
 *   guesses a number once in 10,000 tries. The numbers confirm only the untranslated names of answers.
 * - Until the codes arrive, the device keeps a proof of the vote, possibly on disk. The codes on the screen
 *   reveal how many answers were chosen, and a person who also sees the letter learns the vote.
 */

import { clamp } from '../../core/base/collections.ts'
import { sortNumbers } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result } from '../../core/base/result.ts'
import { isHomomorphic } from '../../core/election/question-types.ts'
import {
  MAX_ENVELOPES_BYTES,
  openEnvelopes,
  verifyEnvelopes,
} from '../../core/election/return-codes/envelopes.ts'
import { verifyShare } from '../../core/election/return-codes/key.ts'
import { electionOf } from '../../core/ledger/record/belenios-election.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { encodeEnvelopesRequest } from '../../network/messages/queries.ts'
import type { PeerName } from '../../network/types.ts'
import type { DigitsOrder, QuestionDigits } from '../api.ts'
import { PsephosError } from '../error.ts'
import {
  ADDRESSES_MAX,
  DIGITS_TIMEOUT_MS,
  ENVELOPES_PAUSE_MS,
  MEMBERS_TIMEOUT_MS,
  POLL_INTERVAL_MAX_MS,
} from '../limits.ts'
import { type ChainReader, electionWithoutVotes } from '../queries/certified-reads.ts'
import { formatPeerFailures, type PeerFailure, type PeerQuery } from '../rpc/peer-set.ts'
import type { CertifiedElection } from '../types.ts'
import { parseOpeningText } from './opening-text.ts'

/**
 * Returns the digits of each question, as soon as the threshold of trustees has answered. Pass the election
 * as `known` to save a read.
 */
export async function fetchReturnCodes(
  reader: ChainReader,
  { election: uuid, opening: text, timeoutMs = DIGITS_TIMEOUT_MS }: DigitsOrder,
  known?: CertifiedElection,
): Promise<readonly QuestionDigits[]> {
  const isKnown = known?.record.draft.uuid === uuid && known.record.electionHash !== undefined
  const { record } = isKnown ? known : await electionWithoutVotes(reader, uuid)
  const key = requireReturnKey(record)
  const election = electionOf(record)
  const opened = election && isHomomorphic(election) && parseOpeningText(election, text)
  if (!opened) throw new PsephosError('refused', `this is not the opening of a ballot in election ${uuid}`)

  const asked = { networkId: reader.trust.networkId, election, ballot: opened.ballot, key }
  const wanted = key.coefficients.length
  const { answers, faults } = await gather(reader, {
    request: encodeEnvelopesRequest({ uuid, credential: opened.ballot.credential }),
    verify: (bytes) => verifyEnvelopes(asked, bytes),
    wanted,
    timeoutMs,
  })

  if (answers.length < wanted)
    throw new PsephosError(
      'no-peer',
      `the return codes need ${wanted} trustees, and ${answers.length} answered for this ballot ` +
        `(${formatPeerFailures(faults) || 'no other peer is known'}). Call the number on your letter`,
    )
  return openEnvelopes(asked, answers, opened.opening).map((digits, question) => ({ question, digits }))
}

/** Which members of an election's key ceremony can give return codes through a client's peers. */
export interface ReturnMembers {
  readonly threshold: number
  readonly members: number
  /** The indexes of the members that proved their share, counted from 1 in the ceremony's last attempt. */
  readonly answering: readonly number[]
}

/** Asks all peers to prove their share. A peer can repeat a member's proof, but counts for one at most. */
export async function fetchReturnMembers(
  reader: ChainReader,
  uuid: string,
  timeoutMs: number = MEMBERS_TIMEOUT_MS,
): Promise<ReturnMembers> {
  const key = requireReturnKey((await electionWithoutVotes(reader, uuid)).record)
  const { answers } = await gather(reader, {
    request: encodeEnvelopesRequest({ uuid }),
    verify: (bytes) => {
      const member = verifyShare(key, { networkId: reader.trust.networkId, uuid }, bytes)
      return member.ok ? ok({ index: member.value }) : member
    },
    wanted: key.shares.length,
    timeoutMs,
  })
  const answering = sortNumbers(answers.map(({ index }) => index))
  return { threshold: key.coefficients.length, members: key.shares.length, answering }
}

function requireReturnKey({ returnKey, draft }: ElectionRecord): NonNullable<ElectionRecord['returnKey']> {
  if (returnKey !== undefined) return returnKey
  throw new PsephosError('refused', `election ${draft.uuid} has no key for return codes`)
}

interface Gathering<T> {
  readonly request: Uint8Array
  readonly verify: (bytes: Uint8Array) => Result<T, CodedError>
  /** The number of different members whose answers are needed. */
  readonly wanted: number
  readonly timeoutMs: number
}

/**
 * Collects verified answers of different members. Each peer may answer once. The others are asked again after
 * a pause, because a node may lack the ballot's block or be busy. A silent peer does not delay that.
 */
async function gather<T extends { readonly index: number }>(
  { peers, now, sleep }: ChainReader,
  { request, verify, wanted, timeoutMs }: Gathering<T>,
): Promise<{ readonly answers: readonly T[]; readonly faults: readonly PeerFailure[] }> {
  const answers = new Map<number, T>()
  const answered = new Set<PeerName>()
  const wrong: PeerFailure[] = []
  let silent: readonly PeerFailure[] = []

  const end = new AbortController()
  const { signal } = end
  const ended = new Promise((resolve) => signal.addEventListener('abort', resolve))
  const question: PeerQuery<void> = {
    protocol: 'envelopes',
    request,
    chunksMax: 1,
    bytesMax: MAX_ENVELOPES_BYTES,
    signal,
    except: answered,
    settles: () => false,
    // A wrong answer does not prove a lie: an honest peer sends one if another ballot of the voter counts.
    check: ([chunk = new Uint8Array()], peer) => {
      if (signal.aborted || answered.has(peer)) return ok(undefined)
      answered.add(peer)
      const answer = verify(chunk)
      if (answer.ok) answers.set(answer.value.index, answer.value)
      else wrong.push({ peer, detail: answer.error.detail })
      if (answers.size >= wanted) end.abort()
      return ok(undefined)
    },
  }

  let underWay = 0
  const askAll = async (): Promise<void> => {
    underWay++
    const responses = await peers.query(question, ADDRESSES_MAX)
    underWay--
    if (signal.aborted) return
    silent = [...responses.lies, ...responses.silent]
    if (underWay === 0 && responses.silent.length === 0) end.abort()
  }

  const from = now()
  try {
    do {
      void askAll()
      const pause = clamp((now() - from) / 3, ENVELOPES_PAUSE_MS, POLL_INTERVAL_MAX_MS)
      await Promise.race([ended, sleep(pause)])
    } while (!signal.aborted && now() - from < timeoutMs)
  } finally {
    end.abort()
  }
  return { answers: [...answers.values()], faults: [...wrong, ...silent] }
}
