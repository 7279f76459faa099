/** The tasks before the vote, from the draft to the letters. */

import { missingNames } from '../../../../client/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'
import {
  applies,
  awaitsCount,
  hasCountBegun,
  isDraft,
  isVoid,
  missingPieces,
} from '../../../../core/ledger/index.ts'
import { rollsLeft } from '../../../office/plans/rolls/maker.ts'
import type { SignedRoll } from '../members.ts'
import { recordsOf } from '../members.ts'
import { hasOtherMaker, isOffered, makerOf, namesMaker } from '../voters/maker.ts'
import { hasDigits, isReturnKeyDue, printsDigits, withoutReturnKey } from './return-codes.ts'
import { ENROLMENT, logsIn, mayPublishRoll, onlyWithCodes } from './enrolment.ts'
import {
  blocked,
  done,
  hasOwnKey,
  isOwnKey,
  isRegistrar,
  passed,
  type TaskRule,
  requestsIn,
  type ElectionSnapshot,
  signing,
  type TaskStatus,
  todo,
  waiting,
} from './task.ts'

const draft: TaskRule = ({ slowest, files }) => {
  if (slowest !== undefined) return done('draft')
  return files.isDraftComplete ? done('draft') : todo('draft')
}

const trial: TaskRule = ({ slowest, files }) => {
  if (slowest !== undefined || !files.hasDraft) return undefined
  if (!files.isDraftComplete) return { ...blocked('trial', 'draft-incomplete'), isOptional: true }
  return files.isTried ? done('trial') : { ...todo('trial'), isOptional: true }
}

/** Whether the publication was interrupted before all pictures and documents were final. */
export function lacksFiles({ members }: Pick<ElectionSnapshot, 'members'>): boolean {
  return members.some(({ record }) => isDraft(record) && missingPieces(record) > 0)
}

const publish: TaskRule = ({ members, files, administrator }) => {
  if (members.length > 0) return lacksFiles({ members }) ? todo('publish') : done('publish')
  if (!files.isDraftComplete) return blocked('publish', 'draft-incomplete')
  return administrator === undefined ? blocked('publish', 'not-administrator') : todo('publish')
}

/**
 * Returns the rolls that other registrars have published in full and that this clerk has not signed yet. If
 * the clerk has already signed every such roll, returns the signed ones instead. Only one roll can be
 * accepted, so the clerk might have to give up this desk's own roll in favour of one of these.
 */
export function othersRolls(situation: ElectionSnapshot): readonly SignedRoll[] {
  // Return codes work only with the printer's own codes.
  if (situation.registrar === undefined || printsDigits(situation)) return []
  const rolls = situation.rolls.filter(
    (roll) => isOffered(situation, roll) && !isOwnKey(situation, roll.publisher),
  )
  const unsigned = rolls.filter(({ signers }) => !hasOwnKey(situation, signers))
  return unsigned.length > 0 ? unsigned : rolls
}

/** Whether this clerk has signed a roll that another registrar has published. */
export function hasSignedOthersRoll(situation: ElectionSnapshot): boolean {
  if (situation.acceptedRoll !== undefined) return false
  return situation.rolls.some(
    (roll) => !isOwnKey(situation, roll.publisher) && hasOwnKey(situation, roll.signers),
  )
}

/**
 * Whether another registrar has signed this clerk's roll, in which case the ledger does not let the clerk
 * replace that roll. It always lets a named maker.
 */
export function isCosigned(situation: ElectionSnapshot): boolean {
  if (namesMaker(situation)) return false
  return recordsOf(situation)
    .flatMap((record) => (applies('strictRolls', record) ? record.rolls : []))
    .filter((roll) => isOwnKey(situation, roll.registrar))
    .some((roll) => roll.signers.some((key) => !isOwnKey(situation, key)))
}

/**
 * Returns the task of signing a roll. The task is optional if the clerk has already signed another
 * registrar's roll, because a new signature would withdraw the earlier signature.
 */
function toSign(id: 'codes' | 'compare', situation: ElectionSnapshot): TaskStatus {
  return hasSignedOthersRoll(situation)
    ? { ...todo(id), isOptional: true }
    : { ...todo(id), request: requestsIn(situation, 'roll')[0] }
}

/** Whether another registrar has published a roll, but this desk has not published its own. */
function hasOthersCodes(situation: ElectionSnapshot): boolean {
  const { rolls, files } = situation
  return othersRolls(situation).length > 0 && !rolls.some(({ hash }) => hash === files.roll)
}

/**
 * Whether another desk has published a roll with this clerk's key. In that case, only the other desk has the
 * voting codes.
 */
export function hasCodesElsewhere({ kind, rolls, files, registrar }: ElectionSnapshot): boolean {
  // After an interrupted replacement, some ballot papers still have this desk's earlier rolls.
  if (kind === 'papers' && files.roll !== undefined) return false
  return (
    rolls.some(({ publisher }) => registrar !== undefined && equalBytes(publisher, registrar)) &&
    !rolls.some(({ hash }) => hash === files.roll || files.codeSets?.includes(hash))
  )
}

/**
 * Whether the clerk may make voting codes even though another registrar has made them, or is to make them.
 * Without this option, a single bogus roll or absent registrar would block all desks.
 */
export function mayMakeCodes(situation: ElectionSnapshot): boolean {
  if (!mayPublishRoll(situation) || situation.files.voters === undefined) return false
  return (
    (hasOthersCodes(situation) || awaitsMaker(situation)) &&
    !hasCodesElsewhere(situation) &&
    !hasOtherMaker(situation)
  )
}

/**
 * Whether the clerk has made or published voting codes, and can still replace them with codes for a newer
 * list of voters.
 */
export function mayReplaceRoll(situation: ElectionSnapshot): boolean {
  const { kind, members, files } = situation
  if (!mayPublishRoll(situation)) return false
  if (namesMaker(situation) && members.some(({ record }) => rollsLeft(record) === 0)) return false
  // All ballot papers need the same codes, so one paper's second signature fixes them.
  if (kind === 'papers' && (members.some(({ record }) => record.roll) || isCosigned(situation))) return false
  return files.roll !== undefined || hasCodesElsewhere(situation)
}

/** Whether another registrar is to make the codes, and this desk has not taken over. */
function awaitsMaker(situation: ElectionSnapshot): boolean {
  const maker = makerOf(situation)
  return maker !== undefined && situation.files.roll === undefined && !isOwnKey(situation, maker)
}

const voters: TaskRule = (situation) => {
  const { slowest, files } = situation
  if (!isRegistrar(situation)) return undefined
  if (slowest === undefined && files.isForGroups) return blocked('voters', 'not-published')
  if (files.voters !== undefined) return done('voters')
  return situation.acceptedRoll === undefined ? todo('voters') : passed('voters')
}

const codes: TaskRule = (situation) => {
  const { slowest, files } = situation
  if (slowest === undefined) return blocked('codes', 'not-published')
  if (!isRegistrar(situation)) return codesOfOthers(situation)
  if (hasOthersCodes(situation)) return undefined
  if (hasOtherMaker(situation)) return codesOfOthers(situation)
  if (hasCodesElsewhere(situation)) return codesElsewhere(situation)
  const own = situation.rolls.find(({ hash, isComplete }) => isComplete && hash === files.roll)
  if (hasOwnKey(situation, own?.signers)) return done('codes')
  if (situation.acceptedRoll !== undefined) return own ? done('codes') : blocked('codes', 'other-roll')
  if (awaitsMaker(situation)) return codesOfOthers(situation)
  return files.voters === undefined ? blocked('codes', 'no-voters') : toSign('codes', situation)
}

/** The other desk may be lost. The registrars then wait in vain for its file, until this desk replaces the roll. */
function codesElsewhere(situation: ElectionSnapshot): TaskStatus {
  const { files, acceptedRoll } = situation
  if (files.roll === undefined && acceptedRoll !== undefined) return done('codes')
  const isReplaceable = mayReplaceRoll(situation) && !isCosigned(situation)
  return isReplaceable && files.roll === undefined && files.voters !== undefined
    ? toSign('codes', situation)
    : blocked('codes', 'other-desk')
}

/**
 * Returns the task of making voting codes, as shown to a clerk who cannot make them. The task waits until at
 * least one registrar has published a roll.
 */
function codesOfOthers(situation: ElectionSnapshot): TaskStatus {
  if (situation.rolls.some((roll) => isOffered(situation, roll))) return done('codes')
  const [request] = requestsIn(situation, 'roll')
  if (request === undefined) return passed('codes')
  return waiting('codes', { ...request, awaited: [makerOf(situation)!] }, situation)
}

const compare: TaskRule = (situation) => {
  const [roll] = othersRolls(situation)
  if (roll === undefined || !isRegistrar(situation)) return undefined
  if (hasOwnKey(situation, roll.signers)) return done('compare')
  return situation.acceptedRoll === undefined ? toSign('compare', situation) : passed('compare')
}

const signatures: TaskRule = (situation) => {
  const { slowest, rolls, acceptedRoll } = situation
  // If voters log in, a registrar's enrolment task already shows the missing signatures.
  if (slowest === undefined || (logsIn(situation) && isRegistrar(situation))) return undefined
  const requests = requestsIn(situation, 'roll')
  if (slowest.record.draft.registrarThreshold === 1 && !logsIn(situation)) return undefined
  if (acceptedRoll !== undefined) return done('signatures')
  const [request] = requests
  const isBegun = namesMaker(situation) ? rolls.some((roll) => isOffered(situation, roll)) : rolls.length > 0
  if (request === undefined || !isBegun) return blocked('signatures', 'no-codes')
  // The clerk's own signature comes first.
  const isOwnTurn = [codes(situation), compare(situation)].some((one) => one?.state === 'todo' && one.request)
  return isOwnTurn ? undefined : waiting('signatures', request, situation)
}

/**
 * The task of waiting for the trustees to make the encryption keys. It shows the keys for the exchanges
 * before the election key, because voters cannot log in until the exchanges have their keys.
 */
const key: TaskRule = ({ slowest, exchanges = [] }) => {
  if (slowest === undefined) return undefined
  const waiting = [...exchanges, slowest].find(
    ({ record, ceremony }) => isDraft(record) && ceremony.step !== 'done',
  )
  const { record, ceremony } = waiting ?? slowest
  if (ceremony.step === 'done') return done('key')
  const names = missingNames({ record, ceremony })
  const until = ceremony.deadline === 0 ? record.draft.opensAt : ceremony.deadline
  return { id: 'key', state: 'awaited', awaited: { names, needed: names.length, until } }
}

export const letters: TaskRule = onlyWithCodes((situation) => {
  const { slowest, files } = situation
  if (!isRegistrar(situation) || hasOthersCodes(situation) || hasOtherMaker(situation)) return undefined
  const isOver = slowest !== undefined && hasCountBegun(slowest.record)
  if (hasCodesElsewhere(situation)) return isOver ? passed('letters') : blocked('letters', 'other-desk')
  if (files.roll === undefined) return blocked('letters', 'no-codes')
  const isSent = files.isPrinted || files.mails?.hasReplacedLetters === true
  if (isOver) return isSent ? done('letters') : passed('letters')
  if (situation.acceptedRoll === undefined) return blocked('letters', 'roll-not-accepted')
  if (situation.acceptedRoll !== files.roll) return blocked('letters', 'other-roll')
  if (isSent) return done('letters')
  return awaitsCount(slowest?.record) ? passed('letters') : todo('letters')
})

/** The task of sending the key of the return codes. The letters do not wait for it. */
const returnKey: TaskRule = (situation) => {
  if (!hasDigits(situation) || isVoid(situation.slowest!.record)) return undefined
  if (withoutReturnKey(situation).length === 0) return done('return-key')
  if (!isReturnKeyDue(situation)) return blocked('return-key', 'not-ready')
  const obstacle = letters(situation)?.obstacle
  if (obstacle !== undefined) return blocked('return-key', obstacle)
  return signing('return-key', requestsIn(situation, 'return-key'), situation)
}

export const BEFORE: readonly TaskRule[] = [
  draft,
  trial,
  publish,
  voters,
  onlyWithCodes(codes),
  onlyWithCodes(compare),
  ...ENROLMENT,
  signatures,
  key,
  returnKey,
  letters,
]
