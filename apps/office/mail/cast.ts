/**
 * Finds the people who are told that an electronic ballot counts in their names. The registrar who made the
 * codes can vote for people who abstain, and only they can notice it. So another registrar tells them, at the
 * addresses of its own list: an address from the maker's register could lead to the maker.
 */

import type { Member } from '../../../client/group/member.ts'
import { anyRegistrarSeatOf, registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import {
  hasCountBegun,
  hasEndedWithoutResult,
  isUpcoming,
  takesBallots,
  type WithStatus,
} from '../../../core/ledger/record/status.ts'
import { someOf, warn } from '../base/diagnostics/message.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { labelOf } from '../register/codes/compare.ts'
import type { Participant } from '../register/turnout/participation.ts'
import type { MailRecipient } from './recipients.ts'
import { isInvitation, type Mailing } from './text.ts'

/** Whether a registrar has a seat in these elections, and not the one from which their roll was published. */
export function isOtherThanMaker(
  members: readonly Member[],
  registrar: Uint8Array,
  publisher: Uint8Array,
): boolean {
  return members.every(
    ({ record }) => ![-1, anyRegistrarSeatOf(record, publisher)].includes(registrarSeatOf(record, registrar)),
  )
}

/** Whether no reopening, strike or new code can change any more which ballots of these elections count. */
export function areBallotsFinal(members: readonly WithStatus[]): boolean {
  return (
    members.some(hasCountBegun) &&
    members.every((member) => hasCountBegun(member) || hasEndedWithoutResult(member))
  )
}

/** Returns the voters whose ballots count, with their ballot papers. Warns of voters without an address. */
export function selectCounted(
  recipients: readonly MailRecipient[],
  people: readonly Participant[],
  reporter: Pick<Reporter, 'warn'>,
): readonly MailRecipient[] {
  const counted = new Map(people.map((person) => [person.credential, person.counted]))
  const voted = recipients.flatMap((recipient) => {
    const papers = counted.get(recipient.voter) ?? []
    return papers.length === 0 ? [] : [{ ...recipient, papers }]
  })

  const missed = voted.filter(({ address }) => address === undefined)
  if (missed.length > 0)
    warn(reporter, (t) => t.cast.unaddressed({ count: missed.length, names: someOf(t, missed, labelOf) }))
  return voted
}

/** Whether a mailing may be sent now. Reminders need an open election, and `cast` must wait for the count. */
export function isMailingInTime(
  mailing: Mailing,
  slowest: Member | undefined,
  members: readonly Member[],
): boolean {
  if (mailing === 'cast') return areBallotsFinal(members)
  return takesBallots(slowest) || (isUpcoming(slowest) && isInvitation(mailing))
}
