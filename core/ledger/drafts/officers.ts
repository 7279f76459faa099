/**
 * Checks the officers of a new draft. A corrected copy has those of its original, and from protocol version 5
 * on a motion has those of its roster. They are compared seat by seat, with each seat's present holder.
 * From version 6 on a copy may name other trustees, because a lost outside trustee gets no successor.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import { applies, type VersionedBlock } from '../protocol-version.ts'
import { findCorrectedElection } from '../record/group.ts'
import { electorateUuid } from '../record/poll.ts'
import { pollIdIn } from '../record/poll-id.ts'
import { administratorOf, buildCurrentDraft } from '../record/registrars.ts'
import { faultOfSeries, membershipOf, memberUuid, officersText } from '../record/series.ts'
import { hasEnded } from '../record/status.ts'
import { allTrustees, trusteePlace } from '../record/trustees.ts'
import { findInstitution, isRemovedFromOffice } from '../state/offices.ts'
import { isKeyAmongParties, nextGenesisOf, nextHeightOf } from '../state/state.ts'
import type { CheckContext } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord, Party } from '../types.ts'
import { findDraftedPaper } from './maker.ts'

type Drafted = TransactionOf<'draft'>
type Staffed = Pick<Drafted, 'administrator' | 'draft'>

/** Returns the roster of a motion, if the rules let motions follow their roster's successions. */
function findMeetingRoster(drafted: Drafted, at: CheckContext): ElectionRecord | undefined {
  const member = applies('successors', at) ? membershipOf(drafted) : undefined
  if (member?.series.kind !== 'meeting' || member.number === 0) return undefined
  const roster = at.find(memberUuid(member.id, 0))?.record
  return roster && membershipOf(roster) && roster
}

/** Returns the election whose seats a draft takes over, even if some of them are vacant. */
function findOfficerSourceElection(drafted: Drafted, at: CheckContext): ElectionRecord | undefined {
  return applies('successors', at)
    ? (findMeetingRoster(drafted, at) ?? findCorrectedElection(drafted, at.find)?.record)
    : undefined
}

/** Checks that the registrars hold their office. Inherited seats may be vacant if enough others are not. */
export function checkRegistrarsInOffice(drafted: Drafted, at: CheckContext): Checked {
  const { registrars, registrarThreshold } = drafted.draft
  const holders = nextGenesisOf(at.state).registrars
  const unregistered = registrars.filter((key) => !isKeyAmongParties(holders, key))
  if (unregistered[0] === undefined) return PASSED

  const areEnough = registrars.length - unregistered.length >= registrarThreshold
  return areEnough && findOfficerSourceElection(drafted, at) !== undefined
    ? PASSED
    : refuse('unknown-registrar', `no registrar has the key ${toHex(unregistered[0])}`)
}

/** Returns the trustees that the administrator has chosen, and not inherited under the same name. */
export function listNonInheritedTrustees(drafted: Drafted, at: CheckContext): readonly Party[] {
  const predecessor = findOfficerSourceElection(drafted, at)
  const inherited = predecessor === undefined ? [] : allTrustees(buildCurrentDraft(predecessor))
  return allTrustees(drafted.draft).filter(
    ({ name, publicKey }) =>
      !inherited.some((trustee) => trustee.name === name && equalBytes(trustee.publicKey, publicKey)),
  )
}

/** Describes why the trustees cannot make a key, because the validators have removed some of them. */
export function findRemovedTrusteeError(drafted: Drafted, at: CheckContext): string | undefined {
  const { mandatoryTrustees, trustees, trusteeThreshold } = drafted.draft
  const hasRemovedKey = ({ publicKey }: Party): boolean => isRemovedFromOffice(at.state, 'trustee', publicKey)
  const areEnough = trustees.filter((trustee) => !hasRemovedKey(trustee)).length >= trusteeThreshold

  const required = [...listNonInheritedTrustees(drafted, at), ...mandatoryTrustees]
  if (!areEnough) required.push(...trustees)
  const removed = required.find(hasRemovedKey)
  return (
    removed &&
    `the validators have removed the key of the trustee "${removed.name}"; its seat needs a successor`
  )
}

/**
 * Describes why a draft cannot name a key that a rotation has replaced. It can only continue a meeting, series or
 * poll that names the key and has not ended, because the trustee destroys the key after that.
 */
export function findRotatedTrusteeError(drafted: Drafted, at: CheckContext): string | undefined {
  const poll = pollIdIn(drafted.draft.uuid)
  const first =
    findMeetingRoster(drafted, at) ??
    (poll === undefined ? findDraftedPaper(drafted, at.find) : at.find(electorateUuid(poll, 0)))?.record
  const begun = first && !hasEnded(first) ? buildCurrentDraft(first) : undefined

  const rotated = allTrustees(drafted.draft).find(({ publicKey }) => {
    const institution = findInstitution(at.state, publicKey, nextHeightOf(at.state))
    if (institution?.isRevoked !== false || equalBytes(institution.holder.publicKey, publicKey)) return false
    return begun === undefined || trusteePlace(begun, publicKey) === undefined
  })
  return rotated && `the trustee "${rotated.name}" has a new key; name that one`
}

/** Returns the name of the institution whose earlier, present or decided key a trustee has, from version 7 on. */
export function findInstitutionName({ publicKey }: Party, at: CheckContext): string | undefined {
  if (!applies('rotations', at)) return undefined
  const { state } = at
  return (findInstitution(state, publicKey, nextHeightOf(state)) ?? findInstitution(state, publicKey))?.holder
    .name
}

/** Refuses two keys of one institution, because it would count twice towards the threshold. */
export function findRepeatedInstitutionError({ draft }: Drafted, at: CheckContext): string | undefined {
  const names = allTrustees(draft).flatMap((trustee) => findInstitutionName(trustee, at) ?? [])
  const repeated = names.find((name, i) => names.indexOf(name) !== i)
  return repeated && `the trustee "${repeated}" is named with two of its keys; name it once`
}

/** Describes why a draft does not fit the series in its uuid or companion; undefined if it does. */
export function findSeriesMembershipError(drafted: Drafted, at: CheckContext): string | undefined {
  const roster = findMeetingRoster(drafted, at)
  if (roster === undefined) return faultOfSeries(at.state.networkId, drafted.administrator, drafted)
  // The series' id covers the officers of the roster's draft.
  return (
    faultOfSeries(at.state.networkId, roster.administrator, drafted, roster.draft) ??
    (hasSameOfficers(drafted, roster)
      ? undefined
      : "a motion must have its meeting's present administrator, registrars and trustees")
  )
}

/** Describes why a copy has not the officers of its original; undefined if it has, or is no copy. */
export function findCopyOfficersError(drafted: Drafted, at: CheckContext): string | undefined {
  const original = findCorrectedElection(drafted, at.find)?.record
  if (original === undefined || doesCopyKeepOfficers(drafted, original, at)) return undefined
  const officers = applies('pollCopies', at) ? ' and registrars' : ', registrars and trustees'
  return `a corrected copy must have the same administrator${officers} as the original`
}

/** Whether a copy has those officers of its original that this protocol version or block demands. */
export function doesCopyKeepOfficers(
  copy: Staffed,
  original: ElectionRecord,
  where: number | VersionedBlock,
): boolean {
  if (!applies('pollCopies', where)) return hasSameOfficers(copy, original)

  const { registrars, registrarThreshold } = copy.draft
  return hasSameOfficers(
    { ...copy, draft: { ...buildCurrentDraft(original), registrars, registrarThreshold } },
    original,
  )
}

function hasSameOfficers({ administrator, draft }: Staffed, earlier: ElectionRecord): boolean {
  return (
    officersText(administrator, draft) === officersText(administratorOf(earlier), buildCurrentDraft(earlier))
  )
}
