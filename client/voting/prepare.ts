/**
 * Prepares a ballot: reads the certified election and encrypts the voter's answers on this device. `cast.ts`
 * then gets the ballot onto the board.
 *
 * A prepared ballot is encrypted, but not signed yet. It is either cast or challenged (T39), never both. The
 * device must commit to the encrypted ballot before it learns whether the voter will cast or challenge it.
 */

import { assert } from '../../core/base/assert.ts'
import { toBase64 } from '../../core/base/bytes.ts'
import { recorded } from '../../core/election/ballots/opening.ts'
import { anyBallotCommitment } from '../../core/election/formats/ballot-json.ts'
import type { AnyElection } from '../../core/election/question-types.ts'
import {
  credentialSecret,
  parseCredential,
  publicCredential,
} from '../../core/election/voters/credentials.ts'
import { countedBallotIn } from '../../core/ledger/proofs/verify-proofs.ts'
import { electionOf } from '../../core/ledger/record/belenios-election.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { closingOf, provisionsOf } from '../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { CastBallot, CastOptions, PreparedBallot } from '../api.ts'
import { errorOf, PsephosError } from '../error.ts'
import { SUBMIT_PEERS_MAX } from '../limits.ts'
import { requireElection } from '../queries/certified-reads.ts'
import { noVoteText } from '../queries/exchanges.ts'
import { lookUp, recentLookUp } from '../queries/look-up.ts'
import { castBallot, type VotingReader } from './cast.ts'
import { certifiedPart } from './certified-part.ts'
import { createChallenge } from './challenge-file.ts'
import { encodeAnswers, encryptAnswers } from './encrypt.ts'
import { openingText } from './opening-text.ts'
import { fetchVoterRejection, notOpenText } from './rejections.ts'
import { prepareReplacement, timeLookUp } from './replacement.ts'

/**
 * Parses the private credential that a voter typed. Returns the secret key and the public credential that are
 * derived from it for this election.
 */
export function credentialOf(
  uuid: string,
  typed: string,
): { readonly secret: bigint; readonly credential: Uint8Array } {
  const parsed = parseCredential(typed)
  if (!parsed.ok) throw new PsephosError('unknown-credential', parsed.error.detail, undefined, true)
  const secret = credentialSecret(uuid, parsed.value)
  return { secret, credential: publicCredential(secret) }
}

/**
 * Encrypts a ballot, which the voter can then cast or challenge. `answers` has a list for each question, as
 * `Choice.answers` describes. Asks no peer if this credential was looked up lately. `waitedMs` is the
 * time since the voter gave the order (`replacement.ts`).
 */
export async function prepareBallot(
  reader: VotingReader,
  uuid: string,
  typed: string,
  answers: readonly (readonly number[])[],
  waitedMs = 0,
): Promise<PreparedBallot> {
  const { secret, credential } = credentialOf(uuid, typed)
  const isPrompt = timeLookUp(reader, waitedMs)
  // Connect early to the peers that may get the ballot.
  reader.peers.preconnect(SUBMIT_PEERS_MAX)
  const { read, voter } = recentLookUp(reader, uuid, credential) ?? (await lookUp(reader, uuid, credential))

  const { record } = read
  const noVote = noVoteText(record.draft)
  if (noVote !== undefined) throw new PsephosError('answers-invalid', noVote)
  const election = requireOpenElection(record)
  const { counting, time, height } = requireElection(uuid, voter)
  const lookedUp = { record, counting: counting && countedBallotIn(counting).ballotId, isPrompt: isPrompt() }
  const nameBallot = prepareReplacement(reader, lookedUp, secret, () => {
    const signed = signWith(secret, reader.random)
    return prove
      ? { ...signed, limitProof: prove({ ballot: signed.ballot, ...opening }, reader.random) }
      : signed
  })

  const { rules } = companionOf(record)
  const { numbers, prove } = await encodeAnswers(election, rules, answers)
  const recorder = recorded(reader.random)
  const { unsigned, sign: signWith } = encryptAnswers(election, credential, numbers, recorder.random)
  // Capture the randomness used so far. A challenge reveals these bytes, so they must not include the
  // signature's randomness, which is drawn later.
  const opening = { answers: numbers.map((answer) => [...answer]), randomness: recorder.drawn() }

  if (counting === undefined) throw notOnRoll(record)
  const rejection = await fetchVoterRejection(reader, read, counting, height)
  if (rejection !== undefined) throw rejection

  const headerProof = await reader.light.fetchCompleteHeaderProof(voter.head)
  let use: 'cast' | 'challenged' | undefined
  return {
    commitment: toBase64(anyBallotCommitment(unsigned)),
    cast: (timeoutMs, options: CastOptions = {}) => {
      assert(use !== 'challenged', 'a challenged ballot is never cast')
      use = 'cast'
      const closesAt = provisionsOf(record).closing?.latest ?? record.draft.closesAt
      const order = {
        ...nameBallot(options),
        credential,
        closesAt,
        closing: closingOf(record),
        time,
        timeoutMs,
      }
      const withOpening = <T>(ballot: T): T =>
        provisionsOf(record).returnCodes
          ? { ...ballot, opening: openingText(order.sign().ballot, opening) }
          : ballot
      return castBallot(reader, order, {
        ...options,
        onProgress: (progress) =>
          options.onProgress?.(progress.step === 'sent' ? withOpening(progress) : progress),
        beforeSending: async (ballot) => options.beforeSending?.(withOpening(ballot)),
      })
    },
    challenge: () => {
      assert(use !== 'cast', 'a ballot that was cast is never opened')
      // `headerProof` holds the validator set changes that are needed to verify this block offline. If it is
      // unavailable, only challenging fails. Casting still works, because the receipt is made from a later
      // block.
      if (!headerProof.ok) throw errorOf(headerProof.error)
      use = 'challenged'
      return createChallenge({
        networkId: reader.trust.networkId,
        certified: certifiedPart(voter, headerProof.value, reader.trust),
        election,
        companion: rules?.questions.some((rule) => 'ballot' in rule) ? record.companion : undefined,
        ballot: unsigned,
        opening,
      })
    },
  }
}

/** Returns the error for a credential that is not on an election's roll. */
export function notOnRoll(record: ElectionRecord): PsephosError {
  const isCopy = companionOf(record).corrects !== undefined
  const otherwise = isCopy ? 'wait for a new letter or ask the registrars' : 'it is for another election'
  return new PsephosError(
    'unknown-credential',
    `this credential is not on the roll of election ${record.draft.uuid}. Compare it with your letter again: ` +
      `capital and small letters differ. If it is the same, ${otherwise}`,
  )
}

/** Encrypts and casts a ballot in one step. */
export async function castVote(
  reader: VotingReader,
  uuid: string,
  credential: string,
  answers: readonly (readonly number[])[],
  timeoutMs?: number,
  options?: CastOptions,
): Promise<CastBallot> {
  const prepared = await prepareBallot(reader, uuid, credential, answers)
  return prepared.cast(timeoutMs, options)
}

/** Returns the Belenios election of a record. Throws if the election does not accept ballots now. */
function requireOpenElection(record: ElectionRecord): AnyElection {
  const closed = notOpenText(record)
  if (closed !== undefined) throw new PsephosError('not-open', closed)
  const election = electionOf(record)
  if (election !== undefined) return election
  throw new PsephosError('untrusted-answer', 'the record of an open election has no election')
}
