/** The tasks before the vote, from the draft to the letters. */

import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import { missingNames } from '../../../../core/ledger/trustee/waiting-text.ts'
import { rollsLeft } from '../../../office/acts/roll/maker.ts'
import type { SignedRoll } from '../../../office/network/queries/selection.ts'
import { isSameKey } from '../../store/keys.ts'
import { hasOtherMaker, isOffered, makerOf, namesMaker } from '../voters/maker.ts'
import { ENROLMENT, logsIn, mayPublishRoll, onlyWithCodes } from './enrolment.ts'
import { hasDigits, isReturnKeyDue, printsDigits, withoutReturnKey } from './return-codes.ts'
import {
  awaiting,
  blocked,
  done,
  doneIf,
  type ElectionSnapshot,
  hasOwnKey,
  isOwnKey,
  isRegistrar,
  optional,
  passed,
  requestsIn,
  signing,
  type TaskRule,
  type TaskStatus,
  todo,
  waiting,
} from './task.ts'

const draft: TaskRule = ({ slowest, files }) =>
  slowest ? done('draft') : doneIf('draft', files.isDraftComplete)

const trial: TaskRule = ({ slowest, files }) => {
  if (slowest !== undefined || !files.hasDraft) return undefined
  if (!files.isDraftComplete) return optional(blocked('trial', 'draft-incomplete'))
  return files.isTried ? done('trial') : optional(todo('trial'))
}

/** Whether the publication was interrupted before all pictures and documents were final. */
export function lacksFiles({ members }: Pick<ElectionSnapshot, 'members'>): boolean {
  return members.some((member) => isDraft(member) && member.missingFiles > 0)
}

const publish: TaskRule = ({ members, files, administrator }) => {
  if (members.length > 0) return doneIf('publish', !lacksFiles({ members }))
  if (!files.isDraftComplete) return blocked('publish', 'draft-incomplete')
  return administrator === undefined ? blocked('publish', 'not-administrator') : todo('publish')
}

/**
 * Returns the rolls that other registrars have published in full and that this clerk has not signed yet. If
 * the clerk has already signed every such roll, returns the signed ones instead. Only one roll can be
 * accepted, so the clerk might have to give up this desk's own roll in favour of one of these.
 */
export function othersRolls(snapshot: ElectionSnapshot): readonly SignedRoll[] {
  // Return codes work only with the printer's own codes.
  if (snapshot.registrar === undefined || printsDigits(snapshot)) return []
  const rolls = snapshot.rolls.filter(
    (roll) => isOffered(snapshot, roll) && !isOwnKey(snapshot, roll.publisher),
  )
  const unsigned = rolls.filter(({ signers }) => !hasOwnKey(snapshot, signers))
  return unsigned.length > 0 ? unsigned : rolls
}

/** Whether this clerk has signed a roll that another registrar has published. */
export function hasSignedOthersRoll(snapshot: ElectionSnapshot): boolean {
  if (snapshot.acceptedRoll !== undefined) return false
  return snapshot.rolls.some(
    (roll) => !isOwnKey(snapshot, roll.publisher) && hasOwnKey(snapshot, roll.signers),
  )
}

/**
 * Whether another registrar has signed this clerk's roll, in which case the ledger does not let the clerk
 * replace that roll. It always lets a named maker.
 */
export function isCosigned(snapshot: ElectionSnapshot): boolean {
  if (namesMaker(snapshot)) return false
  return snapshot.members
    .flatMap(({ pendingRolls }) => pendingRolls)
    .some(
      ({ registrar, signers }) =>
        isOwnKey(snapshot, registrar) && signers.some((key) => !isOwnKey(snapshot, key)),
    )
}

/**
 * Returns the task of signing a roll. The task is optional if the clerk has already signed another
 * registrar's roll, because a new signature would withdraw the earlier signature.
 */
function toSign(id: 'codes' | 'compare', snapshot: ElectionSnapshot): TaskStatus {
  return hasSignedOthersRoll(snapshot)
    ? optional(todo(id))
    : { ...todo(id), request: requestsIn(snapshot, 'roll')[0] }
}

/** Whether another registrar has published a roll, but this desk has not published its own. */
function hasOthersCodes(snapshot: ElectionSnapshot): boolean {
  return othersRolls(snapshot).length > 0 && !snapshot.rolls.some(({ hash }) => hash === snapshot.files.roll)
}

/**
 * Whether another desk has published a roll with this clerk's key. In that case, only the other desk has the
 * voting codes.
 */
export function hasCodesElsewhere({ members, rolls, files, registrar }: ElectionSnapshot): boolean {
  // After an interrupted replacement, some ballot papers still have this desk's earlier rolls.
  if (members.length > 1 && files.roll !== undefined) return false
  return (
    rolls.some(({ publisher }) => isSameKey(publisher, registrar)) &&
    !rolls.some(({ hash }) => hash === files.roll || files.codeSets?.includes(hash))
  )
}

/**
 * Whether the clerk may make voting codes even though another registrar has made them, or is to make them.
 * Without this option, a single bogus roll or absent registrar would block all desks.
 */
export function mayMakeCodes(snapshot: ElectionSnapshot): boolean {
  if (!mayPublishRoll(snapshot) || snapshot.files.voters === undefined) return false
  return (
    (hasOthersCodes(snapshot) || awaitsMaker(snapshot)) &&
    !hasCodesElsewhere(snapshot) &&
    !hasOtherMaker(snapshot)
  )
}

/**
 * Whether the clerk has made or published voting codes, and can still replace them with codes for a newer
 * list of voters.
 */
export function mayReplaceRoll(snapshot: ElectionSnapshot): boolean {
  const { members, files } = snapshot
  if (!mayPublishRoll(snapshot)) return false
  if (namesMaker(snapshot) && members.some((member) => rollsLeft(member) === 0)) return false
  // All ballot papers need the same codes, so one paper's second signature fixes them.
  if (members.length > 1 && (members.some(({ roll }) => roll) || isCosigned(snapshot))) return false
  return files.roll !== undefined || hasCodesElsewhere(snapshot)
}

/** Whether another registrar is to make the codes, and this desk has not taken over. */
function awaitsMaker(snapshot: ElectionSnapshot): boolean {
  const maker = makerOf(snapshot)
  return maker !== undefined && snapshot.files.roll === undefined && !isOwnKey(snapshot, maker)
}

const voters: TaskRule = (snapshot) => {
  const { slowest, files } = snapshot
  if (!isRegistrar(snapshot)) return undefined
  if (slowest === undefined && files.isForGroups) return blocked('voters', 'not-published')
  if (files.voters !== undefined) return done('voters')
  return snapshot.acceptedRoll === undefined ? todo('voters') : passed('voters')
}

const codes: TaskRule = (snapshot) => {
  const { slowest, files } = snapshot
  if (slowest === undefined) return blocked('codes', 'not-published')
  if (!isRegistrar(snapshot)) return codesOfOthers(snapshot)
  if (hasOthersCodes(snapshot)) return undefined
  if (hasOtherMaker(snapshot)) return codesOfOthers(snapshot)
  if (hasCodesElsewhere(snapshot)) return codesElsewhere(snapshot)

  const ownRoll = snapshot.rolls.find(({ hash, isComplete }) => isComplete && hash === files.roll)
  if (hasOwnKey(snapshot, ownRoll?.signers)) return done('codes')
  if (snapshot.acceptedRoll !== undefined)
    return ownRoll || files.roll === undefined ? done('codes') : blocked('codes', 'other-roll')
  if (awaitsMaker(snapshot)) return codesOfOthers(snapshot)
  return files.voters === undefined ? blocked('codes', 'no-voters') : toSign('codes', snapshot)
}

/** The other desk may be lost. The registrars then wait in vain for its file, until this desk replaces the roll. */
function codesElsewhere(snapshot: ElectionSnapshot): TaskStatus {
  const { files, acceptedRoll } = snapshot
  if (files.roll === undefined && acceptedRoll !== undefined) return done('codes')
  const isReplaceable = mayReplaceRoll(snapshot) && !isCosigned(snapshot)
  if (!isReplaceable || files.roll !== undefined || files.voters === undefined)
    return blocked('codes', 'other-desk')
  // A colleague who has signed the roll has its file, and can pass it on.
  const isPassedOn = snapshot.rolls.some(({ signers }) => signers.length > 1)
  return isPassedOn ? optional(todo('codes')) : toSign('codes', snapshot)
}

/**
 * Returns the task of making voting codes, as shown to a clerk who cannot make them. The task waits until at
 * least one registrar has published a roll.
 */
function codesOfOthers(snapshot: ElectionSnapshot): TaskStatus {
  if (snapshot.rolls.some((roll) => isOffered(snapshot, roll))) return done('codes')
  const [request] = requestsIn(snapshot, 'roll')
  if (request === undefined) return passed('codes')
  return waiting('codes', { ...request, awaited: [makerOf(snapshot)!] }, snapshot)
}

const compare: TaskRule = (snapshot) => {
  const [roll] = othersRolls(snapshot)
  if (roll === undefined || !isRegistrar(snapshot)) return undefined
  if (hasOwnKey(snapshot, roll.signers)) return done('compare')
  return snapshot.acceptedRoll === undefined ? toSign('compare', snapshot) : passed('compare')
}

const signatures: TaskRule = (snapshot) => {
  const { slowest, rolls, acceptedRoll } = snapshot
  // If voters log in, a registrar's enrolment task already shows the missing signatures.
  if (slowest === undefined || (logsIn(snapshot) && isRegistrar(snapshot))) return undefined

  if (slowest.registrarThreshold === 1 && !logsIn(snapshot)) return undefined
  if (acceptedRoll !== undefined) return done('signatures')

  const [request] = requestsIn(snapshot, 'roll')
  const isBegun = namesMaker(snapshot) ? rolls.some((roll) => isOffered(snapshot, roll)) : rolls.length > 0
  if (request === undefined || !isBegun) return blocked('signatures', 'no-codes')
  // The clerk's own signature comes first.
  const isOwnTurn = [codes(snapshot), compare(snapshot)].some(
    (task) => task?.state === 'todo' && task.request,
  )
  return isOwnTurn ? undefined : waiting('signatures', request, snapshot)
}

/**
 * The task of waiting for the trustees to make the encryption keys. It shows the keys for the exchanges
 * before the election key, because voters cannot log in until the exchanges have their keys.
 */
const key: TaskRule = ({ slowest, exchanges = [] }) => {
  if (slowest === undefined) return undefined
  const waiting =
    [...exchanges, slowest].find((one) => isDraft(one) && one.ceremony.step !== 'done') ?? slowest
  const { ceremony, planned } = waiting
  if (ceremony.step === 'done') return done('key')
  const names = missingNames(waiting)
  const until = ceremony.deadline === 0 ? planned.opensAt : ceremony.deadline
  return awaiting('key', names, names.length, until)
}

export const letters: TaskRule = onlyWithCodes((snapshot) => {
  const { slowest, files, acceptedRoll } = snapshot
  if (!isRegistrar(snapshot) || hasOthersCodes(snapshot) || hasOtherMaker(snapshot)) return undefined

  const isOver = hasCountBegun(slowest)
  if (hasCodesElsewhere(snapshot)) return isOver ? passed('letters') : blocked('letters', 'other-desk')
  // A successor has the maker's seat, but not the codes.
  if (files.roll === undefined) return acceptedRoll ? undefined : blocked('letters', 'no-codes')

  const isSent = files.isPrinted || files.mails?.hasReplacedLetters === true
  if (!isOver && acceptedRoll !== files.roll)
    return blocked('letters', acceptedRoll ? 'other-roll' : 'roll-not-accepted')
  if (isSent) return done('letters')
  return isOver || awaitsCount(slowest) ? passed('letters') : todo('letters')
})

/** The task of sending the key of the return codes. The letters do not wait for it. */
const returnKey: TaskRule = (snapshot) => {
  if (!hasDigits(snapshot) || hasEndedWithoutResult(snapshot.slowest)) return undefined
  if (withoutReturnKey(snapshot).length === 0) return done('return-key')
  if (!isReturnKeyDue(snapshot)) return blocked('return-key', 'not-ready')
  const obstacle = letters(snapshot)?.obstacle
  if (obstacle !== undefined) return blocked('return-key', obstacle)
  return signing('return-key', requestsIn(snapshot, 'return-key'), snapshot)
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
