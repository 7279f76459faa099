/** Names what has occurred in a run, for the report. */
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { isCancelledAfterCount, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { ElectionRunOutcome, ElectionRunPlan, SimulatedContest } from './types.ts'
import type { ElectionWorld } from './world/world.ts'

const FEATURES: Readonly<Record<string, keyof ElectionRunPlan>> = {
  'voters on paper': 'hasPaper',
  'log-in': 'hasLogIn',
  'groups and reserves': 'hasGroups',
  'trustee without a validator': 'hasOutsideTrustee',
  'corrected roll': 'correctsRoll',
  'leaving validator': 'losesValidator',
  upgrade: 'upgrades',
  rests: 'hasRests',
  'reviewed count': 'isReviewed',
  'changed plans': 'changesPlans',
  'return codes': 'hasReturnCodes',
}

type Occurs = (record: ElectionRecord, contest: SimulatedContest, world: ElectionWorld) => boolean

/** What can happen to an election of protocol version 5 or later, as its last record shows it. */
const ENDINGS: Readonly<Record<string, Occurs>> = {
  copies: ({ roll }, { original }) => original !== undefined && roll !== undefined,
  meetings: ({ board }, { part }) => part === 'motion' && board !== undefined,
  'paper with changes': (record) => (agreedTotals(record)?.ballots ?? 0) > 0 && changesIn(record).length > 0,
  releases: ({ ending }) => ending?.release !== undefined,
  declarations: ({ ending }) => ending?.declaration !== undefined,
  lots: ({ ending }) => (ending?.declaration?.lots.length ?? 0) > 0,
  'counts at the closing': (record) => record.ending?.count?.begunAt === closingOf(record),
  'strikes after the closing': ({ draft }, _, world) => world.lateStrikes.has(draft.uuid),
  'retracted strikes': ({ requests, unstrikes = [] }) =>
    requests?.strikeSteps.some((step) => step > unstrikes.length) ?? false,
  'strikes cut off by a deadline': ({ ending }) => ending?.unfinishedStrikes !== undefined,
  'strikes taken back': ({ unstrikes }) => unstrikes !== undefined,
  'sealed ballots': ({ reconciliation }) => reconciliation?.sealed !== undefined,
  'accepted differences': ({ reconciliation }) => reconciliation?.isAccepted === true,
  'voided results': isCancelledAfterCount,
  disposals: isDisposed,
  'stopped disposals': ({ disposal }) => disposal?.holds.some(({ stopped }) => stopped) ?? false,
}

/** The names under the heading `endings`. */
export const ENDING_NAMES: readonly string[] = Object.keys(ENDINGS)

/** Names the changes in a record. */
function changesIn({ changes }: ElectionRecord): readonly string[] {
  return (changes?.made ?? []).map(({ request: { change }, signers, time, hadBallot }) => {
    if (signers.length === 0) return 'withdrawn draft'
    if (change.kind === 'move' && change.from <= time) return 'reopening'
    return hadBallot ? `${change.kind} after a ballot` : change.kind
  })
}

export function occurredIn(world: ElectionWorld, tricks: readonly string[]): ElectionRunOutcome['occurred'] {
  const { plan, site, contests } = world
  const held = contests.flatMap((contest) => {
    const record = world.record(contest.draft.uuid)
    return record === undefined ? [] : [{ contest, record }]
  })
  return {
    kinds: [plan.kind],
    versions: [plan.upgrades ? `v${plan.version - 1} to v${plan.version}` : `v${plan.version}`],
    trustees: [plan.trustees],
    features: Object.keys(FEATURES).filter((name) => plan[FEATURES[name]!] === true),
    roles: [...plan.faulty.keys()],
    tricks,
    transactions: [...new Set([...site.final.values()].map(({ transaction }) => transaction.kind))],
    changes: [...new Set(held.flatMap(({ record }) => changesIn(record)))],
    endings: ENDING_NAMES.filter((name) =>
      held.some(({ record, contest }) => record.ending && ENDINGS[name]!(record, contest, world)),
    ),
    operators: [
      ...new Set(
        world.decisions.map(({ uuid, isAllowed }) => {
          const outcome = world.record(uuid)?.result === undefined ? 'not counted' : 'counted'
          return `${isAllowed ? 'allowed' : 'refused'} and ${outcome}`
        }),
      ),
    ],
    ends: [...new Set(held.map(({ record }) => statusOf(record)))],
  }
}
