/** The fields of the HTTP API about changes of plans. An election that goes as drafted has only its times. */
import { signingKeys } from '../../../client/changes/index.ts'
import { isoTime, present, toHex } from '../../../core/base/index.ts'
import {
  closingOf,
  companionOf,
  countDeadlineOf,
  type ElectionRecord,
  type ElectionSummary,
  isRoster,
  type MadeAct,
  madeChanges,
  membershipOf,
  openingOf,
  type PlanChange,
  successionsOf,
} from '../../../core/ledger/index.ts'
import type { ApiAgreedAct, ChangeFields, CourseFields, EndingFields, PlanFields } from './types.ts'

/** Returns the times that now apply, and the fields that qualify the status. */
export function courseView(
  election: Pick<ElectionSummary, 'opensAt' | 'closesAt' | 'course' | 'ending' | 'reconciliation'>,
): CourseFields {
  const { closesAt, cancelledAt, successor, awaitsOpening } = election.course ?? {}
  const heldUntil = countDeadlineOf(election)
  const { ending } = election
  return present({
    opensAt: isoTime(openingOf(election)),
    closesAt: isoTime(closingOf(election)),
    draftedClosesAt: closesAt ? isoTime(election.closesAt) : undefined,
    awaitsOpening,
    heldUntil: heldUntil ? isoTime(heldUntil) : undefined,
    awaits: ending?.awaits,
    declaredAt: ending?.declaration && isoTime(ending.declaration.time),
    cause: ending?.cause?.code,
    cancelledAt: cancelledAt ? isoTime(cancelledAt) : undefined,
    successor,
  })
}

/** Like {@link courseView}, but also returns the series, provisions, standstills and the registrars' acts. */
export function plansView(record: ElectionRecord): PlanFields {
  const { draft } = record
  const { provisions, corrects } = companionOf(record)
  const { standstills = [], unlistedStandstills = 0 } = record.changes ?? {}
  const changes = madeChanges(record).map((made) => ({
    ...changeView(made.request.change),
    ...agreedView(record, made),
    reason: made.request.reason,
    ...(made.hadBallot && { hadBallot: true as const }),
  }))
  const periods = standstills.map(({ from, to }) => ({ from: isoTime(from), to: isoTime(to) }))
  return {
    ...courseView({ ...draft, ...record }),
    ...present({ series: membershipOf(record)?.id, provisions, corrects }),
    ...(isRoster(record) && { isRoster: true }),
    ...(changes.length > 0 && { changes }),
    ...endingView(record),
    ...(periods.length > 0 && { standstills: periods }),
    ...(unlistedStandstills > 0 && { unlistedStandstills }),
  }
}

function agreedView(record: ElectionRecord, act: MadeAct): ApiAgreedAct {
  return { time: isoTime(act.time), registrars: signingKeys(record, act).map(toHex) }
}

function endingView(record: ElectionRecord): EndingFields {
  const { release, declaration, unfinishedStrikes } = record.ending ?? {}
  const successions = successionsOf(record).map((one) => {
    const { office, leaving, joining, name } = one
    return { office, leaving: toHex(leaving), joining: toHex(joining), name, ...agreedView(record, one) }
  })
  return present({
    release: release && agreedView(record, release),
    unfinishedStrikes,
    declaration: declaration && {
      ...agreedView(record, declaration),
      lots: declaration.lots,
      remark: declaration.reason,
    },
    successions: successions.length > 0 ? successions : undefined,
  })
}

function changeView(change: PlanChange): ChangeFields {
  if (change.kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  return change.kind === 'withdraw' ? change : { kind: change.kind }
}
