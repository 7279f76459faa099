/**
 * Runs the cheap checks on a transaction: whether its author is registered, the election's phase, the roll,
 * and duplicates. These checks come first (T10). `verify.ts` then verifies the signatures and proofs.
 */

import { equalBytes, ok, refuse, toHex } from '../../base/index.ts'
import { type AnyBallot, ballotId, tracker } from '../../election/index.ts'
import { readyBy } from '../blocks/clock.ts'
import { type CeremonyTransaction, checkCeremonyStep } from '../ceremony/check-ceremony.ts'
import { faultOfCopy } from '../changes/copy.ts'
import { closingOf, isUnusedSpare, provisionsOf, revocationOf } from '../changes/course.ts'
import { checkChange, checkDraftWithdrawal } from '../changes/requests.ts'
import { checkSpares, hasSignedSpares } from '../changes/spares.ts'
import { checkNewDraft } from '../elections/new-draft.ts'
import { checkPiece, missingPieces } from '../elections/pieces.ts'
import { checkReturnKey } from '../elections/return-key.ts'
import { safeguarded } from '../elections/safeguards.ts'
import { phaseAfterOpen } from '../elections/sorting.ts'
import { neededOwners, ownerOf, trusteeName, trusteePlace } from '../elections/trustees.ts'
import { checkAcceptance } from '../governance/acceptance.ts'
import { checkEvidence } from '../governance/evidence.ts'
import { checkApproval, checkMotion, nextRules } from '../governance/governance.ts'
import { CHUNK_ENTRIES, MAX_BALLOTS, MAX_ROLL_REPLACEMENTS } from '../limits.ts'
import { checkMixingPart, NO_FACTOR_PROOF } from '../mixing/mixing.ts'
import { maxMixedVoters, mixedQuestions } from '../mixing/mixnet.ts'
import { checkFinding, checkMixingPiece } from '../mixing/review.ts'
import { checkRollStrike } from '../paper/paper.ts'
import { checkPaperTotals } from '../paper/paper-totals.ts'
import { checkChunk, checkNextChunk } from '../roll/pending-roll.ts'
import { hasPlace } from '../roll/place-set.ts'
import { voterOf } from '../roll/roll.ts'
import { checkRollShare } from '../roll/roll-share.ts'
import { boardPosition, type ElectionState, type Find, isStruckOff } from '../state/election-state.ts'
import { findElection, type State } from '../state/state.ts'
import { checkTicketWork } from '../tickets/ticket-batches.ts'
import { checkTicketStrike } from '../tickets/tickets.ts'
import type { ElectionRecord, Phase } from '../types.ts'
import { checkBallotRate, recentBallotsOf } from './ballot-rate.ts'
import { verifyAuthor } from './sign.ts'
import { checkStep, stepOf } from './steps.ts'
import type { Checked, Transaction, TransactionOf } from './transaction.ts'
import { isInLongerForm } from './transaction-ssz.ts'

/**
 * Checks whether a transaction may enter the pool: its form, the phase at `time`, its author, the roll, and
 * duplicates. Verifies no proofs.
 *
 * The pool always applies the limits of protocol version 4, even if the network runs an older version. Blocks
 * of an older version are allowed to exceed these limits.
 */
export function checkTransaction(state: State, transaction: Transaction, time: number): Checked {
  // Verify a `ticketStrike`'s signature first. Its other checks look up the election's exchanges, which can
  // take far longer than verifying the signature.
  const author = transaction.kind === 'ticketStrike' ? verifyAuthor(state.networkId, transaction) : undefined
  if (author?.ok === false) return author
  return checkIn(state, (uuid) => findElection(state, uuid), transaction, time, true)
}

/**
 * Checks a transaction for the next block. With `hasLimits`, it also enforces the limits that protocol
 * version 4 sets for each administrator, registrar and voter.
 */
export function checkIn(
  state: State,
  find: Find,
  transaction: Transaction,
  time: number,
  hasLimits: boolean,
): Checked {
  const { kind } = transaction
  const rules = nextRules(state)
  if (rules?.takes(kind) !== true)
    return refuse('wrong-version', `the next block's protocol version knows no transaction of kind ${kind}`)
  if (kind !== 'ballot' && rules.hasSafeguards !== true && isInLongerForm(transaction))
    return refuse(
      'wrong-version',
      'companions, details of paper totals, steps and proofs of factors need protocol version 4',
    )
  if (kind === 'draft') return checkNewDraft(state, find, transaction, time, hasLimits)
  if (kind === 'evidence') return checkEvidence(state, transaction)
  if (kind === 'motion') return checkMotion(state, transaction)
  if (kind === 'approval') return checkApproval(state, transaction)
  if (kind === 'acceptance') return checkAcceptance(state, transaction)
  const uuid = kind === 'ballot' ? transaction.ballot.uuid : transaction.uuid
  const found = find(uuid)
  if (found === undefined) return refuse('unknown-election', `no election ${uuid.slice(0, 64)}`)
  const election = rules.hasSafeguards === true ? safeguarded(found) : found
  if ('registrar' in transaction) {
    const { registrar } = transaction
    if (!election.record.draft.registrars.some((key) => equalBytes(key, registrar)))
      return refuse('unknown-registrar', `the election has no registrar with the key ${toHex(registrar)}`)
  }
  if (kind === 'rollChunk') {
    const checked = checkRollChunk(election, transaction, time)
    return checked.ok && hasLimits ? checkRollShare(state, transaction.registrar) : checked
  }
  if (kind === 'rollSignature') return checkRollSignature(election, transaction, time, find)
  if (kind === 'returnKey') {
    const phase = checkPhase(election, time, 'draft')
    return phase.ok ? checkReturnKey(election, transaction) : phase
  }
  if (kind === 'change') return checkChange(election, transaction, time)
  if (kind === 'draftWithdrawal') return checkDraftWithdrawal(election, transaction, time)
  if (kind === 'filePiece') {
    const phase = checkPhase(election, time, 'draft')
    return phase.ok ? checkPiece(election, transaction) : phase
  }
  if (kind === 'rollStrike') return checkStrike(election, transaction, time)
  if (kind === 'ticketStrike') return checkTickets(election, transaction, time, find)
  if (kind === 'ticketShuffle' || kind === 'ticketDecryption')
    return checkTicketWork(election, transaction, find)
  if (kind === 'paperTotals') return checkTotals(election, transaction, time, hasLimits)
  if (kind === 'ballot') return checkBallot(election, transaction.ballot, time, hasLimits)
  if (kind === 'partialDecryption') return checkDecryption(election, transaction)
  if (kind === 'mixingPart') return checkMixingPart(election, transaction)
  if (kind === 'mixingPiece') return checkMixingPiece(election, transaction)
  if (kind === 'finding') return checkFinding(state, election, transaction)
  return checkCeremony(election, transaction, time)
}

/**
 * Returns an election's phase at `time`, even if no block has recorded the change of phase yet. An election
 * is open from its opening until just before its closing, and while its count is on hold.
 */
function phaseAt(election: ElectionState, time: number): Phase {
  const { record } = election
  const { phase, draft, course } = record
  const isOver = time >= closingOf(record) && course?.heldUntil === undefined
  if (phase === 'draft' && time >= readyBy(election)) return 'abandoned'
  if (phase === 'frozen' && course?.awaitsOpening) return isOver ? 'abandoned' : phase
  if (phase === 'frozen' && time >= draft.opensAt) return isOver ? 'decrypting' : 'open'
  return phase === 'open' && isOver ? phaseAfterOpen(record) : phase
}

function checkPhase(election: ElectionState, time: number, wanted: Phase): Checked {
  const phase = phaseAt(election, time)
  return phase === wanted
    ? ok(undefined)
    : refuse('wrong-phase', `the election is in phase ${phase}, this belongs to ${wanted}`)
}

function checkCeremony(election: ElectionState, transaction: CeremonyTransaction, time: number): Checked {
  const phase = checkPhase(election, time, 'draft')
  return phase.ok ? checkCeremonyStep(election, transaction) : phase
}

function checkRollChunk(election: ElectionState, chunk: TransactionOf<'rollChunk'>, time: number): Checked {
  if (election.roll !== undefined)
    return refuse('roll-exists', 'the roll is accepted and cannot change any more')
  const phase = checkPhase(election, time, 'draft')
  if (!phase.ok) return phase
  const form = checkChunk(chunk)
  if (!form.ok) return form
  const mixed = checkMixedRoll(election.record, chunk)
  if (!mixed.ok) return mixed
  const complete = election.rolls.find(
    ({ roll, hash }) => roll !== undefined && equalBytes(hash, chunk.rollHash),
  )
  if (complete !== undefined) return refuse('roll-exists', 'this roll is complete')
  const pending = election.rolls.find(
    ({ registrar, hash }) => equalBytes(registrar, chunk.registrar) && equalBytes(hash, chunk.rollHash),
  )
  const step = stepOf({ ...election.record, rolls: election.rolls }, chunk)
  const stepped = checkStep(chunk, step)
  if (!stepped.ok) return stepped
  if (step > MAX_ROLL_REPLACEMENTS)
    return refuse(
      'roll-invalid',
      `this registrar has replaced its roll ${MAX_ROLL_REPLACEMENTS} times; another registrar must publish this one`,
    )
  return pending === undefined ? checkReplacement(election, chunk.registrar) : checkNextChunk(pending, chunk)
}

/** Refuses to replace a roll that another registrar has signed, because that would drop the signature. */
function checkReplacement({ record, rolls }: ElectionState, registrar: Uint8Array): Checked {
  const own = rolls.find((roll) => equalBytes(roll.registrar, registrar))
  if (record.safeguards === undefined || own === undefined) return ok(undefined)
  return own.signers.every((signer) => equalBytes(signer, registrar))
    ? ok(undefined)
    : refuse(
        'roll-invalid',
        "another registrar has signed this registrar's earlier roll; that registrar must publish the new one",
      )
}

/**
 * Checks the roll of an election with rankings or grades: it must have no weights, and no more voters than
 * the trustees can shuffle.
 */
function checkMixedRoll(
  record: ElectionRecord,
  { isWeighted, index, count, entries }: TransactionOf<'rollChunk'>,
): Checked {
  if (mixedQuestions(record.draft) === 0) return ok(undefined)
  if (isWeighted) return refuse('roll-invalid', 'with rankings or grades, every voter has one vote')
  const voters = (count - 1) * CHUNK_ENTRIES + (index === count - 1 ? entries.length : 1)
  const most = maxMixedVoters(record)
  return voters <= most
    ? ok(undefined)
    : refuse('roll-invalid', `with rankings or grades, at most ${most} voters`)
}

function checkRollSignature(
  election: ElectionState,
  signature: TransactionOf<'rollSignature'>,
  time: number,
  find: Find,
): Checked {
  const { registrar, rollHash, spares } = signature
  if (election.roll !== undefined) return refuse('roll-exists', 'the roll is accepted already')
  const phase = checkPhase(election, time, 'draft')
  if (!phase.ok) return phase
  const pending = election.rolls.find(({ roll, hash }) => roll !== undefined && equalBytes(hash, rollHash))
  if (pending?.roll === undefined)
    return refuse('roll-incomplete', `no complete roll has the hash ${toHex(rollHash)}`)
  if (missingPieces(election.record) > 0)
    return refuse('files-missing', "the administrator has not published all of the election's files")
  const aside = checkSpares(election.record, pending.roll, spares)
  if (!aside.ok) return aside
  const fault = faultOfCopy(election.record, find)
  if (fault !== undefined) return refuse('roll-invalid', fault)
  const isSigner = pending.signers.some((key) => equalBytes(key, registrar))
  return isSigner && hasSignedSpares(election.record, registrar, spares)
    ? refuse('already-signed', 'this registrar has signed this roll already')
    : checkStep(signature, stepOf(election.record, signature))
}

function checkStrike(election: ElectionState, strike: TransactionOf<'rollStrike'>, time: number): Checked {
  const phase = phaseAt(election, time)
  return phase === 'frozen' || phase === 'open'
    ? checkRollStrike(election, strike)
    : refuse('wrong-phase', `the election is in phase ${phase}: voters are struck off before it closes`)
}

function checkTickets(
  election: ElectionState,
  strike: TransactionOf<'ticketStrike'>,
  time: number,
  find: Find,
): Checked {
  const phase = phaseAt(election, time)
  if (phase === 'frozen' || phase === 'open') return checkTicketStrike(election, strike, find)
  return phase === 'draft' || phase === 'abandoned'
    ? refuse('wrong-phase', `the election is in phase ${phase}: voters are struck off once it has its roll`)
    : refuse(
        'too-late',
        'the election has closed: electronic ballots of voters who were not named in time count, so ' +
          'their paper ballots must not',
      )
}

function checkTotals(
  election: ElectionState,
  stated: TransactionOf<'paperTotals'>,
  time: number,
  hasLimits: boolean,
): Checked {
  const phase = phaseAt(election, time)
  return phase === 'sorting' || phase === 'decrypting' || phase === 'tallied'
    ? checkPaperTotals(election, stated, hasLimits)
    : refuse(
        'wrong-phase',
        `the election is in phase ${phase}: paper ballots are counted after it has closed`,
      )
}

function checkBallot(election: ElectionState, ballot: AnyBallot, time: number, hasLimits: boolean): Checked {
  const { record, roll } = election
  const phase = phaseAt(election, time)
  if (phase !== 'open')
    return refuse('not-open', `the election is in phase ${phase}: ballots are taken while it is open`)
  if (record.course?.heldUntil !== undefined)
    return refuse('not-open', 'the voting has ended, unless the registrars reopen it')
  if (record.electionHash === undefined || !equalBytes(record.electionHash, ballot.electionHash))
    return refuse('wrong-election', 'the ballot was made for another election')
  const place = roll && voterOf(roll, ballot)
  if (place === undefined)
    return refuse('unknown-credential', `the credential ${toHex(ballot.credential)} is not on the roll`)
  if (isStruckOff(election, place))
    return revocationOf(record, ballot.credential) === undefined
      ? refuse('struck-off', `the voter ${toHex(ballot.credential)} is struck off: voted on paper`)
      : refuse('revoked', `the registrars have revoked the credential ${toHex(ballot.credential)}`)
  if (isUnusedSpare(record, place))
    return refuse('spare-unused', 'this is a spare code that the registrars have not given out')
  // A ballot's id is a hash that includes the credential. So the ballot can be a duplicate only if this voter
  // has voted before.
  if (hasPlace(election.voted, place)) {
    const id = ballotId(ballot)
    if (boardPosition(election, id) !== undefined)
      return refuse('ballot-exists', `the ballot ${tracker(id)} has been on the board before`)
    const rate = checkFurtherBallot(record, hasLimits ? recentBallotsOf(election.recent, place, time) : 0)
    if (!rate.ok) return rate
  }
  return checkRoom(election.ballots.length)
}

/** Checks that a voter who has voted may vote again, after `recent` ballots in this minute. */
export function checkFurtherBallot(record: ElectionRecord, recent: number): Checked {
  return provisionsOf(record).oneBallot
    ? refuse('already-voted', 'this credential has a ballot, and the election allows only one')
    : checkBallotRate(recent)
}

export function checkRoom(ballots: number): Checked {
  return ballots < MAX_BALLOTS
    ? ok(undefined)
    : refuse('board-full', `the board has ${MAX_BALLOTS} ballots and takes no more`)
}

function checkDecryption(
  { record, ceremony }: ElectionState,
  { trustee, factorProof }: TransactionOf<'partialDecryption'>,
): Checked {
  const { draft, phase, decryptions, mixing } = record
  const place = trusteePlace(draft, trustee)
  if (place === undefined)
    return refuse('unknown-trustee', `the election has no trustee with the key ${toHex(trustee)}`)
  if (phase !== 'decrypting')
    return refuse('wrong-phase', `the election is in phase ${phase}, this belongs to decrypting`)
  if (mixing !== undefined)
    return refuse('decryption-invalid', 'decryptions of mixed ballots are published in parts')
  const owner = ownerOf(draft, ceremony, place)
  if (owner === undefined)
    return refuse(
      'trustee-excluded',
      `${trusteeName(draft, place)} was left out of the ceremony and has no share`,
    )
  if (decryptions.some((given) => given.owner === owner))
    return refuse('decryption-exists', `${trusteeName(draft, place)} has published its decryption already`)
  if (record.safeguards !== undefined && factorProof === undefined)
    return refuse('decryption-invalid', `of ${trusteeName(draft, place)}: ${NO_FACTOR_PROOF}`)
  return neededOwners(record, ceremony).includes(owner)
    ? ok(undefined)
    : refuse(
        'decryption-exists',
        `${draft.trusteeThreshold} partial decryptions are there; no more are needed`,
      )
}
