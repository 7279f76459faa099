/**
 * Checks that a batch of tickets was opened correctly, using only the transactions of registrars, voters and
 * trustees. So trustees and auditors rely on the signatures in these transactions, and need not trust the
 * validators.
 */

import { equalBytes, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { verifyAnyBallots } from '../../election/ballots/verify-ballot.ts'
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { flatRow, sortRow } from '../../election/mixnet/rows.ts'
import { type AnyBallot, type AnyElection, isNumbersAnswer } from '../../election/question-types.ts'
import { applies } from '../protocol-version.ts'
import { electionOf } from '../record/belenios-election.ts'
import { exchangeFault } from '../record/exchange.ts'
import { anyRegistrarSeatOf } from '../record/registrars.ts'
import { computeVerificationKey, findTrusteeOwnerNumber, neededOwners } from '../record/trustees.ts'
import { verifyAuthor } from '../transactions/sign.ts'
import type { TransactionOf } from '../transactions/transaction.ts'
import type { Ceremony, ElectionRecord, TicketBatch } from '../types.ts'
import { openedCredentials, verifyTicketDecryption, verifyTicketShuffle } from './ticket-proofs.ts'

/** The transactions and ballots that concern a batch. */
export interface BatchEvidence {
  readonly tickets: readonly Uint8Array[]
  /** The registrars' lists that name the tickets. */
  readonly lists: readonly TransactionOf<'ticketStrike' | 'request'>[]
  /** For each ticket, the ballot that was cast with it in the exchange. */
  readonly ballots: readonly AnyBallot[]
  readonly shuffles: readonly TransactionOf<'ticketShuffle'>[]
}

/** The election whose registrars named the tickets, and the exchange whose trustees open them. */
export interface BatchPlace {
  readonly networkId: Uint8Array
  readonly election: ElectionRecord
  readonly exchange: { readonly record: ElectionRecord; readonly ceremony: Ceremony }
}

type Proven<T> = Result<T, CodedError<'unproven'>>

const refuseUnproven = (detail: string): { readonly ok: false; readonly error: CodedError<'unproven'> } =>
  refuse('unproven', detail)

/**
 * Verifies a batch and returns its ciphertexts as they are after the last shuffle. Each ticket must be on the
 * signed lists of enough registrars, and enough trustees must have shuffled.
 */
export function provenCiphertexts(place: BatchPlace, evidence: BatchEvidence): Proven<Uint8Array> {
  const { election, exchange } = place
  const error = exchangeFault(exchange.record, election)
  const belenios = electionOf(exchange.record)
  if (error !== undefined || belenios === undefined)
    return refuseUnproven(`the exchange is wrong: ${error ?? 'it has no key'}`)

  const evidenceError =
    findRegistrarSignaturesError(place, evidence) ?? findTicketBallotsError(belenios, evidence)
  if (evidenceError !== undefined) return refuseUnproven(evidenceError)

  const row = evidence.ballots.flatMap(({ answers }) =>
    answers.flatMap((answer) => (isNumbersAnswer(answer) ? [answer.choices] : [])),
  )
  return verifyTicketShuffleChain(place, belenios, sortRow(flatRow(row)), evidence.shuffles)
}

function findRegistrarSignaturesError(
  { networkId, election }: BatchPlace,
  { tickets, lists }: BatchEvidence,
): string | undefined {
  const { draft } = election
  const signers = new Map<string, Set<number>>(tickets.map((ticket) => [toHex(ticket), new Set()]))
  if (signers.size !== tickets.length || tickets.length === 0)
    return 'it has no tickets, or one of them twice'

  for (const list of lists) {
    const seat = anyRegistrarSeatOf(election, list.registrar)
    const named = listStruckTickets(list, draft.uuid)
    if (named === undefined || seat < 0 || !verifyAuthor(networkId, list).ok)
      return 'a list of its tickets is not signed by a registrar of the election'
    for (const ticket of named) signers.get(toHex(ticket))?.add(seat)
  }

  const undersigned = [...signers].find(([, { size }]) => size < draft.registrarThreshold)
  return (
    undersigned &&
    `${undersigned[1].size} of ${draft.registrarThreshold} registrars have signed for the ticket ${undersigned[0]}`
  )
}

/**
 * Returns the tickets that a transaction strikes off in this election; undefined if it does something else.
 */
export function listStruckTickets(
  list: BatchEvidence['lists'][number],
  uuid: string,
): readonly Uint8Array[] | undefined {
  if (list.kind === 'ticketStrike') return list.uuid === uuid ? list.tickets : undefined
  const act = list.isRetraction ? undefined : list.request.parts.find((part) => part.uuid === uuid)?.act
  return act?.kind === 'ticketStrike' ? act.voters : undefined
}

function findTicketBallotsError(
  belenios: AnyElection,
  { tickets, ballots }: BatchEvidence,
): string | undefined {
  const belongsToTicket = (ballot: AnyBallot, i: number): boolean =>
    ballot.uuid === belenios.uuid &&
    equalBytes(ballot.electionHash, belenios.hash) &&
    equalBytes(ballot.credential, tickets[i]!)
  if (ballots.length !== tickets.length || !ballots.every(belongsToTicket))
    return 'a ballot belongs to another ticket'
  return verifyAnyBallots(belenios, ballots).every(({ ok }) => ok)
    ? undefined
    : 'a ballot is not signed with its ticket'
}

function verifyTicketShuffleChain(
  { networkId, exchange: { record, ceremony } }: BatchPlace,
  belenios: AnyElection,
  ciphertexts: Uint8Array,
  shuffles: BatchEvidence['shuffles'],
): Proven<Uint8Array> {
  const owners: { readonly owner: number }[] = []
  let latest = ciphertexts
  for (const shuffle of shuffles) {
    const owner = findTrusteeOwnerNumber(record, ceremony, shuffle.trustee)
    const next = verifyTicketShuffle(belenios, latest, shuffle.shuffle)
    if (owner === undefined || !next.ok || !verifyAuthor(networkId, shuffle).ok)
      return refuseUnproven(`shuffle ${owners.length + 1} is false`)
    owners.push({ owner })
    latest = next.value
  }

  return neededOwners({ draft: record.draft, decryptions: owners }, ceremony).length === 0
    ? ok(latest)
    : refuseUnproven('too few trustees have shuffled')
}

/**
 * Verifies the trustees' decryptions of a batch, and returns the credentials. `ciphertexts` is the result of
 * {@link provenCiphertexts}.
 */
export function provenCredentials(
  { networkId, exchange }: BatchPlace,
  ciphertexts: Uint8Array,
  decryptions: readonly TransactionOf<'ticketDecryption'>[],
): Proven<readonly Uint8Array[]> {
  const { record, ceremony } = exchange
  const belenios = electionOf(record)
  const given: TicketBatch['decryptions'][number][] = []
  for (const signed of decryptions) {
    const owner = findTrusteeOwnerNumber(record, ceremony, signed.trustee)
    const factors =
      owner === undefined || belenios === undefined || !verifyAuthor(networkId, signed).ok
        ? undefined
        : verifyTicketDecryption(
            belenios,
            computeVerificationKey(record.draft, ceremony, owner),
            ciphertexts,
            signed.decryption,
          )
    if (owner === undefined || factors?.ok !== true)
      return refuseUnproven(`decryption ${given.length + 1} is false`)
    given.push({ owner, factors: factors.value })
  }

  const credentials = openedCredentials(exchange, ciphertexts, given)
  return credentials === undefined ? refuseUnproven('too few trustees have decrypted') : ok(credentials)
}

/**
 * Whether a credential may be struck off when an opened ticket from this exchange reveals it. `weight` is the
 * credential's weight on the roll.
 *
 * For a reserve exchange, `weight` must equal the weight that the reserve gives its voters. The reason is
 * that a cheating voter can hand in somebody else's credential, which an earlier exchange has made public.
 * That credential keeps its real owner's weight, and the owner must not be struck off.
 *
 * Always returns true for an election that was drafted before protocol version 4. The rule depends on the
 * time of drafting so that clients do not need to know when a batch was opened.
 */
export function strikesWeight(election: ElectionRecord, exchange: ElectionRecord, weight: bigint): boolean {
  if (!applies('strictReserves', election)) return true
  const terms = exchangeIn(exchange.draft.questions)
  return terms?.isReserve !== true || terms.weight === weight
}
