/** The fields of the HTTP API about changes of plans. An election that goes as drafted has only its times. */
import { signingKeys } from '../../../client/changes/agreed-acts.ts'
import { describeDisposal } from '../../../client/queries/api-disposal.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import type { ElectionSummary } from '../../../core/ledger/proofs/outline.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { closingOf, latestCountStartOf, madeChanges, openingOf } from '../../../core/ledger/record/course.ts'
import { successionsOf } from '../../../core/ledger/record/registrars.ts'
import { isRoster, membershipOf } from '../../../core/ledger/record/series.ts'
import type { ElectionRecord, MadeAct, PlanChange } from '../../../core/ledger/types.ts'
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
