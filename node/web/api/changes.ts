/** The fields of the HTTP API about changes of plans. An election that goes as drafted has only its times. */
import { isoTime, present, toHex } from '../../../core/base/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  type ElectionSummary,
  isRoster,
  madeChanges,
  membershipOf,
  openingOf,
  type PlanChange,
} from '../../../core/ledger/index.ts'

/** Returns the times that now apply, and the fields that qualify the status. */
export function courseView(election: Pick<ElectionSummary, 'opensAt' | 'closesAt' | 'course'>): object {
  const { closesAt, cancelledAt, heldUntil, successor, awaitsOpening } = election.course ?? {}
  return present({
    opensAt: isoTime(openingOf(election)),
    closesAt: isoTime(closingOf(election)),
    draftedClosesAt: closesAt && isoTime(election.closesAt),
    awaitsOpening,
    heldUntil: heldUntil && isoTime(heldUntil),
    cancelledAt: cancelledAt && isoTime(cancelledAt),
    successor,
  })
}

/** Like {@link courseView}, but also returns the series, provisions, changes and standstills. */
export function plansView(record: ElectionRecord): object {
  const { draft } = record
  const { provisions, corrects } = companionOf(record)
  const { standstills = [], unlistedStandstills = 0 } = record.changes ?? {}
  const changes = madeChanges(record).map(({ request, signers, time, hadBallot }) => ({
    ...changeView(request.change),
    time: isoTime(time),
    reason: request.reason,
    registrars: signers.map((index) => toHex(draft.registrars[index]!)),
    ...(hadBallot && { hadBallot }),
  }))
  const periods = standstills.map(({ from, to }) => ({ from: isoTime(from), to: isoTime(to) }))
  return {
    ...courseView({ ...draft, ...record }),
    ...present({ series: membershipOf(record)?.id, provisions, corrects }),
    ...(isRoster(record) && { isRoster: true }),
    ...(changes.length > 0 && { changes }),
    ...(periods.length > 0 && { standstills: periods }),
    ...(unlistedStandstills > 0 && { unlistedStandstills }),
  }
}

function changeView(change: PlanChange): object {
  if (change.kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  return change.kind === 'withdraw' ? change : { kind: change.kind }
}
