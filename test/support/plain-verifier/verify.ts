/**
 * A second verifier: from the bytes of a genesis file to the certified result of one election.
 *
 * It was written from docs/specification and the text of the Belenios specification 3.1, without
 * the product's source, and imports only `@noble/*`. It shows that the page is enough for another
 * implementation. Change it only after the page, and from the page. It is slow, and has no limits on the size
 * of its input. Its lines about the record's annex, changes of plans, return codes and versions 5 and 6 are
 * less independent: their authors knew the product's source.
 *
 * It refuses elections that were drafted before protocol version 4, and those with tickets. It does not
 * check:
 * - the execution of blocks: times, phases, deadlines, turns, limits on parties, evidence and governance. The
 *   certificates vouch for these, and for the changes of validators, however old the validators' keys are;
 * - that the head is recent, or that it got every block of the election. A missing block shows only if the
 *   record needs one of its transactions;
 * - that the administrator, registrars and trustees hold their offices in the network. So it counts a waiting
 *   signature of a removed key until its seat has a successor, and may then refuse a true record. In an
 *   election of version 6 it takes one signature for a registrar's succession, and in an older one no vacant
 *   seats;
 * - the other elections of a request that names several, that a lot belongs to a tie, and that a voided
 *   result has uncertain ballots;
 * - the encrypted shares and complaints of the ceremony, and that its transactions have the certified
 *   messages;
 * - the proofs of ballots that were left out, the record's counters, and its roots of ids, strikes and
 *   rankings;
 * - that paper totals fit the questions and the roll, and the content of the companion;
 * - that the draft provides for its changes of plans, and the effects of changes that are not about voters;
 * - the encrypted shares and the envelopes of return codes, and that the questions can have return codes;
 * - exchanges of credentials, polls, receipts, the file of factor proofs, and counting methods for rankings.
 */
import { checkDraftAndRoll, checkTotals, checkTrusteesActs } from './acts.ts'
import { openArchive } from './archive.ts'
import { checkBallot, type PlainBallot } from './ballots.ts'
import { ascends, demand, demandSame, type Hex, hash, ZEROS } from './basics.ts'
import { certifiedTransactions, followChain, provedElection } from './chain.ts'
import { checkEnding } from './ending.ts'
import { type CountedBallot, checkOutcome, type OutcomeInputs, type PlainResult } from './outcome.ts'
import { provisionsOf } from './provisions.ts'
import type { PlainDeclaration, PlainPaperTotals } from './record.ts'
import { followRequests } from './requests.ts'
import { checkReturnKey } from './return-key.ts'
import { checkSetup } from './setup.ts'
import { byteList, bytes, container, list, uint } from './ssz.ts'
import { ballotJson, signedActs } from './transactions.ts'
import { decidedInVersion4, type PlainVoters, votersAfter } from './voters.ts'

/** The genesis file, which the reader trusts, and what any peer has answered ("Requests"). */
export interface PlainEvidence {
  readonly genesis: Uint8Array
  readonly uuid: string
  /** The chunks of `light`, from the genesis on. */
  readonly light: readonly Uint8Array[]
  /** The first chunk of `archive`, and its other chunks joined. */
  readonly election: Uint8Array
  readonly archive: Uint8Array
  /** The chunks of `blocks` for the heights that `acts` names. */
  readonly blocks: readonly Uint8Array[]
  /** The chunks of `left-out`. */
  readonly leftOut: readonly Uint8Array[]
}

export interface VerifiedResult {
  readonly networkId: Hex
  readonly result: PlainResult
  readonly paper: PlainPaperTotals | undefined
  /** Undefined while the result is provisional, and before protocol version 5. */
  readonly declaration: PlainDeclaration | undefined
  /** The number of voters whose ballots stayed sealed, if there are any. */
  readonly sealed?: number
  readonly isVoided?: true
}

const TALLIED = 4
const STRUCK_OFF = 'ff'.repeat(32)
const LEFT_OUT = container({ position: uint(8), transaction: byteList(2 ** 18) })

/**
 * Checks that the board has every certified ballot except struck-off and sealed ones. Returns those that
 * count, and the ids of all in their order.
 */
function checkBoard(
  inputs: OutcomeInputs,
  { struck, struckWeight, validFrom }: PlainVoters,
  chunks: readonly Uint8Array[],
): { counted: CountedBallot[]; ids: Hex[] } {
  const { election, record, archive } = inputs
  const weights = new Map(election.roll.map(({ credential, weight }) => [credential, weight]))
  const board = archive.payloads('Ballot').map((id) => {
    const ballot = archive.read<PlainBallot>(id)
    return { id, credential: ballot.credential, ciphertexts: checkBallot(election, id, ballot) }
  })
  const counting = new Map<Hex, Hex>()
  const { oneBallot, closing, leastBallots = 0 } = provisionsOf(record)
  for (const { id, credential } of board) {
    demand(weights.has(credential), "a ballot's credential is not on the roll")
    demand(!struck.has(credential), 'the board has a ballot of a voter who is struck off')
    demand(!oneBallot || !counting.has(credential), 'a credential has two ballots, and may have only one')
    counting.set(credential, id)
  }
  const ids = board.map(({ id }) => id)
  const leftOut = chunks.map(LEFT_OUT.decode)
  demand(ascends(leftOut.map(({ position }) => position)), 'the ballots that were left out do not ascend')
  const sealed = record.reconciliation?.[0]?.sealed[0]
  for (const { position, transaction } of leftOut) {
    const json = ballotJson(transaction)
    const { credential } = JSON.parse(json)
    demand(sealed || struck.has(credential), 'a ballot was left out, but its voter is not struck off')
    if (!struck.has(credential)) counting.set(credential, hash(json))
    ids.splice(position, 0, hash(json))
  }
  demand(new Set(ids).size === ids.length, 'a ballot is on the board twice')
  demand(
    ids.length === record.ballots && list(bytes(32), 2 ** 30).root(ids) === record.ballotsRoot,
    'the ballots are not the certified ones',
  )
  for (const { id, credential } of board)
    demand(ids.indexOf(id) >= (validFrom.get(credential) ?? 0), 'a spare voted before it was given out')
  const places = election.roll.map(({ credential }) =>
    struck.has(credential) ? STRUCK_OFF : (counting.get(credential) ?? ZEROS),
  )
  demand(list(bytes(32), 2 ** 20).root(places) === record.countingRoot, 'the record counts other ballots')
  if (sealed) {
    const weight = [...counting.keys()].reduce((sum, one) => sum + weights.get(one)!, 0)
    demandSame(
      sealed,
      { ballots: counting.size, weight },
      'other ballots stayed sealed than the record states',
    )
    const ofWeight = Map.groupBy(counting.keys(), (credential) => weights.get(credential))
    const isSubtotal =
      record.secrecy && leastBallots > 0 && [...ofWeight.values()].some(({ length }) => length < 10)
    const isFew = counting.size < Math.max(leastBallots, record.secrecy ? (closing?.leastVoters ?? 0) : 0)
    demand(board.length === 0 && (isFew || isSubtotal), 'enough ballots for a count stayed sealed')
  }
  const stated = record.reconciliation?.[0]?.struckWeight ?? struckWeight
  demand(stated === struckWeight, 'the struck-off voters have another weight')
  const counted = board
    .filter(({ id, credential }) => counting.get(credential) === id)
    .map(({ credential, ciphertexts }) => ({ weight: weights.get(credential)!, ciphertexts }))
  return { counted, ids }
}

/**
 * Returns the result that the evidence proves. Throws a `VerificationError`, or any error for JSON of another
 * shape.
 */
export function verify(evidence: PlainEvidence): VerifiedResult {
  const chain = followChain(evidence.genesis, evidence.light)
  const { networkId } = chain
  const { record, ceremony } = provedElection(chain, evidence.election)
  demand(record.draft.uuid === evidence.uuid, 'the record is of another election')
  demand(record.safeguards[0]?.draftedAt, 'the election is older than protocol version 4')
  demand(record.result.length > 0, 'the election has no result')
  const archive = openArchive(evidence.archive, record.board[0])

  const signed = signedActs(networkId, record, certifiedTransactions(chain, evidence.blocks))
  const requested = followRequests(record, signed)
  const { acts } = requested
  const decided = record.ending?.[0] ? requested : decidedInVersion4(record, acts)
  const spares = checkDraftAndRoll(record, acts)
  checkReturnKey(record, ceremony, acts)
  checkTotals(record, decided.totals)
  const election = checkSetup({ networkId, record, ceremony }, archive)
  const inputs = { election, record, archive }
  const voters = votersAfter(record, election.roll, spares, decided)
  const { counted, ids } = checkBoard(inputs, voters, evidence.leftOut)
  const result = checkOutcome(inputs, counted)
  checkTrusteesActs(record, election, acts)
  const declaration = checkEnding(record, requested, archive.headAfter(ids))
  const { isVoided } = requested
  demand(isVoided === (record.phase !== TALLIED), 'the record and the registrars disagree on a voiding')
  const sealed = record.reconciliation?.[0]?.sealed[0]?.ballots
  return {
    networkId,
    result,
    paper: decided.totals,
    declaration,
    ...(sealed && { sealed }),
    ...(isVoided && { isVoided }),
  }
}
