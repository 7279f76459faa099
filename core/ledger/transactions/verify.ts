/**
 * The expensive checks of a transaction: signatures and zero-knowledge proofs (T09). The transaction must
 * already have passed the checks in `check.ts`.
 *
 * A node may cache the outcome, except for the kinds in {@link dependsOnState}. It will still agree with
 * nodes that verify the transaction again, because the outcome depends only on the transaction, the network
 * id and data that can no longer change. That data is the election that a ballot names by hash, or the
 * earlier steps of a key ceremony.
 */
import { equalBytes, ok, refuse, toHex } from '../../base/index.ts'
import { encodePoint, IDENTITY, pointRefusals } from '../../crypto/index.ts'
import {
  decodePartialDecryption,
  type Place,
  verifyAnyBallots,
  verifyCheckedFactors,
  verifyPartialDecryption,
} from '../../election/index.ts'
import { verifyCeremonyStep } from '../ceremony/verify-ceremony.ts'
import { verifyReturnKey } from '../elections/return-key.ts'
import { ownerOf, trusteeName, trusteePlace, verificationKeyOf } from '../elections/trustees.ts'
import { verifyEvidence } from '../governance/evidence.ts'
import { newPendingRoll, withChunk } from '../roll/pending-roll.ts'
import { flatEntries } from '../roll/roll.ts'
import type { Find } from '../state/election-state.ts'
import { findElection, type State } from '../state/state.ts'
import { verifyTicketWork } from '../tickets/ticket-batches.ts'
import { verifyAuthor } from './sign.ts'
import type { Checked, Transaction, TransactionKind, TransactionOf } from './transaction.ts'

const NEUTRAL = encodePoint(IDENTITY)

/**
 * Whether the proofs in this kind of transaction depend on the state: on the tally, or on other trustees'
 * shuffles. Block execution always verifies such proofs again.
 */
export function dependsOnState(kind: TransactionKind): boolean {
  return kind === 'partialDecryption' || kind === 'ticketShuffle' || kind === 'ticketDecryption'
}

export function verifyTransaction(state: State, transaction: Transaction): Checked {
  return verifyIn(state, (uuid) => findElection(state, uuid), transaction)
}

export function verifyIn(state: State, find: Find, transaction: Transaction): Checked {
  if (transaction.kind === 'ballot') return verifyVoter(find, transaction)
  if (transaction.kind === 'evidence') return verifyEvidence(state.networkId, transaction)
  // The cheap checks have compared the piece with its announced id.
  if (transaction.kind === 'mixingPiece') return ok(undefined)
  const author = verifyAuthor(state.networkId, transaction)
  if (!author.ok) return author
  switch (transaction.kind) {
    case 'draft':
    case 'rollSignature':
    case 'change':
    case 'draftWithdrawal':
    case 'filePiece':
    case 'rollStrike':
    case 'ticketStrike':
    case 'paperTotals':
    case 'motion':
    case 'approval':
    case 'acceptance':
    case 'mixingPart':
    case 'finding':
      return author
    case 'rollChunk':
      return verifyChunk(transaction)
    case 'returnKey': {
      const election = find(transaction.uuid)
      return election === undefined
        ? refuse('unknown-election', `no election ${transaction.uuid}`)
        : verifyReturnKey(election, transaction)
    }
    case 'partialDecryption':
      return verifyDecryption(find, transaction)
    case 'ticketShuffle':
    case 'ticketDecryption': {
      const election = find(transaction.uuid)
      return election === undefined
        ? refuse('unknown-election', `no election ${transaction.uuid}`)
        : verifyTicketWork(election, transaction, find)
    }
    default: {
      const election = find(transaction.uuid)
      return election === undefined
        ? refuse('unknown-election', `no election ${transaction.uuid}`)
        : verifyCeremonyStep(state.networkId, election, transaction)
    }
  }
}

function verifyVoter(find: Find, { ballot }: TransactionOf<'ballot'>): Checked {
  const election = find(ballot.uuid)?.election
  if (election === undefined) return refuse('not-open', 'the election has no key yet')
  const verified = verifyAnyBallots(election, [ballot])[0]!
  if (verified.ok) return ok(undefined)
  const { code, detail, place } = verified.error
  return refuse('ballot-invalid', `${code}: ${detail}${inWords(place)}`)
}

/** Describes a position in a ballot or decryption. Questions and choices are numbered from 1. */
function inWords({ question, choice, proof }: Place): string {
  const words = [
    question === undefined ? '' : `question ${question + 1}`,
    choice === undefined ? '' : `choice ${choice + 1}`,
    proof === undefined ? '' : `proof ${proof}`,
  ].filter((word) => word !== '')
  return words.length === 0 ? '' : ` (${words.join(', ')})`
}

function verifyChunk(chunk: TransactionOf<'rollChunk'>): Checked {
  const { index, entries } = chunk
  const refusals = pointRefusals(entries.map(({ credential }) => credential))
  for (const [i, { credential }] of entries.entries()) {
    const fault =
      refusals[i]?.detail ?? (equalBytes(credential, NEUTRAL) ? 'the neutral element is nobody' : undefined)
    if (fault !== undefined)
      return refuse('roll-invalid', `entry ${i} of chunk ${index}: ${toHex(credential)}: ${fault}`)
  }
  // If the roll has only one chunk, check the roll's hash here, before the chunk enters the pool. Otherwise
  // each validator would keep an invalid roll in its pool until it tried to put the roll into a block.
  const whole = chunk.count === 1 ? withChunk(newPendingRoll(chunk), index, flatEntries(entries)) : undefined
  return whole?.ok === false ? whole : ok(undefined)
}

function verifyDecryption(find: Find, transaction: TransactionOf<'partialDecryption'>): Checked {
  const found = find(transaction.uuid)
  if (found?.election === undefined || found.tally === undefined)
    return refuse('wrong-phase', 'the election has no tally yet')
  const { record, ceremony } = found
  const place = trusteePlace(record.draft, transaction.trustee)
  const owner = place === undefined ? undefined : ownerOf(record.draft, ceremony, place)
  if (place === undefined || owner === undefined)
    return refuse('unknown-trustee', `the election has no trustee ${toHex(transaction.trustee)}`)
  const author = trusteeName(record.draft, place)
  const decoded = decodePartialDecryption(transaction.decryption)
  if (!decoded.ok) return refuse('decryption-invalid', `of ${author}: ${decoded.error.detail}`)
  const key = verificationKeyOf(record.draft, ceremony, owner)
  const verified = verifyPartialDecryption(found.election, found.tally, key, decoded.value)
  if (!verified.ok) {
    const { code, detail, place: where } = verified.error
    return refuse('decryption-invalid', `of ${author}: ${code}: ${detail}${inWords(where)}`)
  }
  const { factorProof } = transaction
  return factorProof === undefined ||
    verifyCheckedFactors(found.election, found.tally, key, decoded.value.factors, factorProof)
    ? ok(undefined)
    : refuse('decryption-invalid', `of ${author}: the proof of its factors does not verify`)
}
