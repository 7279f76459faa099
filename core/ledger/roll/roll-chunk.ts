/** Takes the chunks in which a registrar publishes a roll. */

import { equalBytes, toHex } from '../../base/bytes.ts'
import { addTo } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { ok, refuse } from '../../base/result.ts'
import { encodePoint, IDENTITY } from '../../crypto/group.ts'
import { findPointFaults } from '../../crypto/points.ts'
import { PASSED } from '../checks.ts'
import { CHUNK_ENTRIES, MAX_PENDING_CHUNKS, MAX_ROLL_REPLACEMENTS } from '../limits.ts'
import { maxMixedVoters } from '../mixing/mixnet.ts'
import { applies } from '../protocol-version.ts'
import { isInIncompletePoll } from '../record/electorate.ts'
import { INCOMPLETE_POLL } from '../record/group.ts'
import { isNamedCodeMaker } from '../record/maker.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import type { ElectionEntry, ElectionState } from '../state/election-state.ts'
import { encodeRollChunkDbKey } from '../state/image.ts'
import {
  addPendingChunk,
  checkChunkFits,
  checkRollChunkForm,
  findCompleteRoll,
  newPendingRoll,
} from '../state/pending-roll.ts'
import { packRollEntries } from '../state/roll.ts'
import type { State, StateInternals } from '../state/state.ts'
import { removeStoredRollChunks } from '../state/update.ts'
import type { ApplyContext, ApplyResult, KindRules } from '../transactions/kind.ts'
import {
  checkTransactionStepNumber,
  computeExpectedStepNumber,
  incrementRollStepNumber,
} from '../transactions/steps.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import { elementAt } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'
import { checkRollPublisher, WITHOUT_MAKER } from './maker.ts'

export const ROLL_CHUNK: KindRules<'rollChunk'> = {
  since: 1,
  phases: ['draft'],
  explainPhase: (_, election) => checkNoRollAccepted(election),
  check: (election, chunk, at) => {
    const checked = checkRollChunk(election, chunk)
    return checked.ok && applies('limits', at) ? checkChunkLimit(at.state, chunk.registrar) : checked
  },
  proofs: { verify: verifyRollChunk, isLasting: true },
  apply: applyRollChunk,
  cost: ({ entries }, { rollEntriesPerPoint }) => Math.ceil(entries.length / rollEntriesPerPoint),
}

const NEUTRAL = encodePoint(IDENTITY)

function checkNoRollAccepted({ record: { roll } }: ElectionEntry): Checked {
  return roll === undefined
    ? PASSED
    : refuse('roll-exists', 'the roll is accepted and cannot change any more')
}

function checkRollChunk(election: ElectionState, chunk: TransactionOf<'rollChunk'>): Checked {
  const noRoll = checkNoRollAccepted(election)
  if (!noRoll.ok) return noRoll
  if (applies('completePolls', election.record) && isInIncompletePoll(election.record))
    return refuse('roll-invalid', INCOMPLETE_POLL)
  const publisher = checkRollPublisher(election.record, chunk.registrar)
  if (!publisher.ok) return publisher

  const form = checkRollChunkForm(chunk)
  if (!form.ok) return form
  const mixed = checkRollFitsMixnet(election.record, chunk)
  if (!mixed.ok) return mixed

  if (findCompleteRoll(election.rolls, chunk.rollHash) !== undefined)
    return refuse('roll-exists', 'this roll is complete')

  const step = computeExpectedStepNumber({ ...election.record, rolls: election.rolls }, chunk)
  const stepped = checkTransactionStepNumber(chunk, step)
  if (!stepped.ok) return stepped
  if (step > MAX_ROLL_REPLACEMENTS)
    return refuse(
      'roll-invalid',
      `this registrar has replaced its roll ${MAX_ROLL_REPLACEMENTS} times; ` +
        (isNamedCodeMaker(election.record, chunk.registrar)
          ? WITHOUT_MAKER
          : 'another registrar must publish this one'),
    )

  const pending = election.rolls.find(
    ({ registrar, hash }) => equalBytes(registrar, chunk.registrar) && equalBytes(hash, chunk.rollHash),
  )
  return pending === undefined
    ? checkRollReplacement(election, chunk.registrar)
    : checkChunkFits(pending, chunk)
}

/**
 * Refuses to replace a roll that another registrar has signed, because that would drop the signature. A named
 * maker may do so, because no other registrar can publish the correction [M1].
 */
function checkRollReplacement({ record, rolls }: ElectionState, registrar: Uint8Array): Checked {
  const earlierRoll = rolls.find((roll) => equalBytes(roll.registrar, registrar))
  if (!applies('strictRolls', record) || earlierRoll === undefined || isNamedCodeMaker(record, registrar))
    return PASSED
  return earlierRoll.signers.every((signer) => equalBytes(signer, registrar))
    ? PASSED
    : refuse(
        'roll-invalid',
        "another registrar has signed this registrar's earlier roll; that registrar must publish the new one",
      )
}

/**
 * Checks the roll of an election with rankings or grades: it must have no weights, and no more voters than
 * the trustees can shuffle.
 */
function checkRollFitsMixnet(
  record: ElectionRecord,
  { isWeighted, index, count, entries }: TransactionOf<'rollChunk'>,
): Checked {
  if (countMixnetQuestions(record.draft) === 0) return PASSED
  if (isWeighted) return refuse('roll-invalid', 'with rankings or grades, every voter has one vote')

  const voters = (count - 1) * CHUNK_ENTRIES + (index === count - 1 ? entries.length : 1)
  const maxVoters = maxMixedVoters(record)
  return voters <= maxVoters
    ? PASSED
    : refuse('roll-invalid', `with rankings or grades, at most ${maxVoters} voters`)
}

/**
 * Counts the chunks in each registrar's pending rolls. The map's keys are the registrars' keys in
 * hexadecimal.
 */
const countPendingChunks = memoize(({ elections, live }: StateInternals): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>()
  for (const index of live)
    for (const { registrar, chunks } of elementAt(elections, index).rolls)
      addTo(counts, toHex(registrar), chunks.size)
  return counts
})

/**
 * Checks that a registrar's pending rolls have room for another chunk. Chunks in the present block are not
 * counted yet. The limit exists because every node keeps a pending roll in memory.
 */
function checkChunkLimit({ inside }: State, registrar: Uint8Array): Checked {
  if ((countPendingChunks(inside).get(toHex(registrar)) ?? 0) < MAX_PENDING_CHUNKS) return PASSED
  return refuse(
    'roll-invalid',
    `this registrar's rolls that wait for signatures take the room of ${MAX_PENDING_CHUNKS * CHUNK_ENTRIES} ` +
      'voters; publish this roll again when others are accepted',
  )
}

function verifyRollChunk(chunk: TransactionOf<'rollChunk'>): Checked {
  const { index, entries } = chunk
  const refusals = findPointFaults(entries.map(({ credential }) => credential))
  for (const [i, { credential }] of entries.entries()) {
    const error =
      refusals[i]?.detail ?? (equalBytes(credential, NEUTRAL) ? 'the neutral element is nobody' : undefined)
    if (error !== undefined)
      return refuse('roll-invalid', `entry ${i} of chunk ${index}: ${toHex(credential)}: ${error}`)
  }

  // If the roll has only one chunk, check the roll's hash here, before the chunk enters the mempool.
  // Otherwise each validator would keep an invalid roll in its mempool until it tried to put the roll into a
  // block.
  const wholeRoll =
    chunk.count === 1 ? addPendingChunk(newPendingRoll(chunk), index, packRollEntries(entries)) : undefined
  return wholeRoll?.ok === false ? wholeRoll : PASSED
}

/**
 * Adds a chunk to its roll. A chunk with a new roll hash starts a new roll, which replaces the registrar's
 * pending one.
 *
 * From protocol version 4 on, if a chunk completes a roll that turns out to be invalid, the transaction is
 * accepted and the roll is dropped. Finding the roll's fault can take seconds. If the transaction were
 * refused, the registrar could resend it and make every proposer repeat that work.
 */
function applyRollChunk(
  election: ElectionState,
  chunk: TransactionOf<'rollChunk'>,
  { log }: ApplyContext,
): ApplyResult {
  const earlierRoll = election.rolls.find(({ registrar }) => equalBytes(registrar, chunk.registrar))
  const isSameRoll = earlierRoll !== undefined && equalBytes(earlierRoll.hash, chunk.rollHash)
  const bytes = packRollEntries(chunk.entries)
  const next = addPendingChunk(isSameRoll ? earlierRoll : newPendingRoll(chunk), chunk.index, bytes)
  if (!next.ok) {
    if (!isSameRoll || !applies('strictRolls', election.record)) return next
    removeStoredRollChunks(election, earlierRoll, log)
    return ok({ ...election, rolls: election.rolls.filter((roll) => roll !== earlierRoll) })
  }

  if (earlierRoll !== undefined && !isSameRoll) removeStoredRollChunks(election, earlierRoll, log)
  log.put(encodeRollChunkDbKey(election.index, chunk.registrar, chunk.index), bytes)

  const rolls = isSameRoll
    ? election.rolls.map((roll) => (roll === earlierRoll ? next.value : roll))
    : [...election.rolls.filter((roll) => roll !== earlierRoll), next.value]
  const published = { ...election, rolls }
  return ok(
    isSameRoll ? published : incrementRollStepNumber(published, chunk.registrar, earlierRoll !== undefined),
  )
}
