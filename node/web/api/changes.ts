/** The fields of the HTTP API about changes of plans. An election that goes as drafted has only its times. */
import { signingKeys } from '../../../client/changes/index.ts'
import { describeDisposal } from '../../../client/index.ts'
import { isoTime, present, toHex } from '../../../core/base/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  type ElectionSummary,
  isRoster,
  latestCountStartOf,
  type MadeAct,
  madeChanges,
  membershipOf,
  openingOf,
  type PlanChange,
  successionsOf,
} from '../../../core/ledger/index.ts'
import type { ApiAgreedAct, ChangeFields, CourseFields, EndingFields, PlanFields } from './types.ts'

/** Returns the times that now apply, and the fields that qualify the status. */
export function buildElectionTimesJson(
  election: Pick<ElectionSummary, 'opensAt' | 'closesAt' | 'course' | 'ending' | 'reconciliation'>,
): CourseFields {
  const { closesAt, cancelledAt, successor, awaitsOpening } = election.course ?? {}
  const heldUntil = latestCountStartOf(election)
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

/** Like {@link buildElectionTimesJson}, but with the series, provisions, standstills and the registrars' acts. */
export function buildPlansJson(record: ElectionRecord): PlanFields {
  const { provisions, corrects } = companionOf(record)
  const changes = madeChanges(record).map((made) => ({
    ...buildPlanChangeJson(made.request.change),
    ...buildSigningJson(record, made),
    reason: made.request.reason,
    ...present({ hadBallot: made.hadBallot || undefined }),
  }))
  const { standstills = [], unlistedStandstills } = record.changes ?? {}
  const periods = standstills.map(({ from, to }) => ({ from: isoTime(from), to: isoTime(to) }))

  return present({
    ...buildElectionTimesJson({ ...record.draft, ...record }),
    series: membershipOf(record)?.id,
    provisions,
    corrects,
    isRoster: isRoster(record) || undefined,
    changes: omitIfEmpty(changes),
    ...buildEndingActsJson(record),
    disposal: describeDisposal(record, isoTime),
    standstills: omitIfEmpty(periods),
    unlistedStandstills: unlistedStandstills || undefined,
  })
}

function buildSigningJson(record: ElectionRecord, act: MadeAct): ApiAgreedAct {
  return { time: isoTime(act.time), registrars: signingKeys(record, act).map(toHex) }
}

function buildEndingActsJson(record: ElectionRecord): EndingFields {
  const { release, declaration, unfinishedStrikes } = record.ending ?? {}
  const successions = successionsOf(record).map((succession) => {
    const { office, leaving, joining, name } = succession
    return {
      office,
      leaving: toHex(leaving),
      joining: toHex(joining),
      name,
      ...buildSigningJson(record, succession),
    }
  })

  return present({
    release: release && buildSigningJson(record, release),
    unfinishedStrikes,
    declaration: declaration && {
      ...buildSigningJson(record, declaration),
      lots: declaration.lots,
      remark: declaration.reason,
    },
    successions: omitIfEmpty(successions),
  })
}

function buildPlanChangeJson(change: PlanChange): ChangeFields {
  if (change.kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  return change.kind === 'withdraw' ? change : { kind: change.kind }
}

function omitIfEmpty<T>(items: readonly T[]): readonly T[] | undefined {
  return items.length > 0 ? items : undefined
}
