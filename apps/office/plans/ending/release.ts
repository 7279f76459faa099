/** Plans the release of a count. `signChange` signs the plan. */
import { type Client, reconciliationOf } from '../../../../client/index.ts'
import {
  awaitsCount,
  type CountRelease,
  companionOf,
  type ElectionRecord,
  hasCountBegun,
  isRoster,
  provisionsOf,
  releaseFigures,
  tooFewBallots,
  uncertainBallots,
  undecidedStrikes,
  unfinishedStrikes,
  type WithCompanion,
} from '../../../../core/ledger/index.ts'
import { quotedList } from '../../diagnostics/message.ts'
import type { Problem } from '../../diagnostics/problem.ts'
import { oneLine } from '../../format/text.ts'
import { obstacleTo, waitingActs } from '../../reading/chain/request-status.ts'
import { type ChangePlan, changePlan } from '../changes/plan.ts'
import { planRequests, type RequestSigner } from '../changes/requests.ts'

export type ReleasePlan = ChangePlan<CountRelease>

export interface ReleaseOptions {
  /** Default: the reason of a waiting request, or else none. */
  readonly reason?: string | undefined
  /** From {@link readOriginals}. The plan then says whether a copy lacks strikes of its original. */
  readonly originals?: readonly ElectionRecord[]
  /** For each copy that was compared with its original by person, the voters who lack their strike. */
  readonly uncarried?: ReadonlyMap<string, number>
  readonly now?: number
}

/** Reads the elections that these ones correct, followed by the originals of those. */
export async function readOriginals(
  client: Pick<Client, 'election'>,
  records: readonly ElectionRecord[],
): Promise<readonly ElectionRecord[]> {
  const uuids = records.flatMap((record) => companionOf(record).corrects ?? [])
  const originals = await Promise.all(uuids.map(async (uuid) => (await client.election(uuid)).record))
  return originals.length === 0 ? [] : [...originals, ...(await readOriginals(client, originals))]
}

/**
 * Plans to release those of the elections that are closed, with the figures that they have now. The plan has no
 * requests if all counts are released or have begun. Fails if none can be released.
 */
export function planRelease(
  records: readonly ElectionRecord[],
  signer: RequestSigner,
  options: ReleaseOptions = {},
): ReleasePlan {
  const { reason, now = Date.now() } = options
  const members = records.filter((record) => records.length === 1 || !isRoster(record))
  const wishes = members
    .filter((record) => record.ending?.release === undefined && !hasCountBegun(record))
    .map((record) => ({ record, change: { kind: 'release', figures: releaseFigures(record) } as const }))
  const leftOut = wishes.flatMap(({ record, change }) => {
    const why = obstacleTo(record, change, now)
    return why === undefined ? [] : [{ record, why }]
  })
  const possible = wishes.filter(({ record }) => !leftOut.some((one) => one.record === record))
  const isHopeless = leftOut.length === members.length
  const requests = planRequests(isHopeless ? wishes : possible, reason, signer, now)
  const released = requests.map(({ record }) => record)
  return { ...changePlan(requests), leftOut, ...releaseProblems(released, options) }
}

/** Returns the most voters that one original of a copy has struck off; 0 if the copy takes no paper. */
export function earlierPaperVoters(copy: WithCompanion, originals: readonly ElectionRecord[]): number {
  const original = originals.find(({ draft }) => draft.uuid === companionOf(copy).corrects)
  if (original === undefined || provisionsOf(copy).paper === false) return 0
  return Math.max(reconciliationOf(original).struckOff, earlierPaperVoters(original, originals))
}

/** Lists the work that a release would cut off, and the figures that do not fit together. */
export function releaseProblems(
  records: readonly ElectionRecord[],
  options: ReleaseOptions,
): Required<Pick<ReleasePlan, 'problems' | 'warnings'>> {
  const { originals = [], uncarried } = options
  const unchecked = records.filter(
    (one) => !uncarried?.has(one.draft.uuid) && earlierPaperVoters(one, originals) > 0,
  )
  return {
    problems: records.flatMap((record) => [
      ...unfinishedWork(record, options),
      // Programs must accept each problem, so elections without this provision get no new one.
      ...(provisionsOf(record).reconcile ? differenceIn(record) : []),
    ]),
    warnings: unchecked.map(({ draft }) => ({
      code: 'copy-unchecked',
      message: (t) => t.ending.uncompared({ name: oneLine(draft.name) }),
    })),
  }
}

function unfinishedWork(
  record: ElectionRecord,
  { originals = [], uncarried, now = Date.now() }: ReleaseOptions,
): readonly Problem[] {
  const { uuid } = record.draft
  const name = oneLine(record.draft.name)
  const missing = uncarried?.get(uuid)
  const count =
    missing === undefined
      ? unfinishedStrikes(record, (other) => originals.find(({ draft }) => draft.uuid === other))
      : undecidedStrikes(record)
  const isCutOff = waitingActs([record], now).some(
    ({ request }) => !['release', 'totals', 'succeed'].includes(request.change.kind),
  )
  const problems: Problem[] = []
  if (count > 0)
    problems.push({
      code: 'strikes-unfinished',
      field: [uuid, count],
      message: (t) => t.ending.strikes({ name, count }),
    })
  if (missing)
    problems.push({
      code: 'strikes-uncarried',
      field: [uuid, missing],
      message: (t) => t.ending.uncarried({ name, count: missing }),
    })
  if (isCutOff)
    problems.push({ code: 'request-waits', field: [uuid], message: (t) => t.ending.request({ name }) })
  return problems
}

/** Returns a problem if an election's paper ballots and strikes differ in number or weight. */
export function differenceIn(record: ElectionRecord): readonly Problem[] {
  const { struckOff: voters, paperBallots: ballots = voters } = reconciliationOf(record)
  if (ballots === voters && !uncertainBallots(record).weightDifference) return []
  const name = oneLine(record.draft.name)
  const message: Problem['message'] = ({ ending: t }) =>
    ballots === voters ? t.weightDiffers({ name }) : t.differs({ name, ballots, voters })
  const problem = { code: 'paper-differs', field: [record.draft.uuid, ballots, voters], message }
  if (ballots === voters) return [problem]
  return [{ ...problem, shared: { name, message: (names) => (t) => t.ending.severalDiffer({ names }) } }]
}

/** Returns the closed elections of a family that have too few ballots, while a reopening can bring more. */
export function reopenableAmong(all: readonly ElectionRecord[], now: number): readonly ElectionRecord[] {
  const closed = all.filter(awaitsCount)
  if (closed.some(({ ending }) => ending?.totals ?? ending?.release)) return []
  return closed.filter((one) => tooFewBallots(one) && now < (provisionsOf(one).closing?.latest ?? 0))
}

/** Says which reopenings the first agreed paper totals of a family would rule out. */
export function reopeningProblems(all: readonly ElectionRecord[], now: number): readonly Problem[] {
  const names = reopenableAmong(all, now).map(({ draft }) => oneLine(draft.name))
  if (names.length === 0) return []
  return [{ code: 'last-reopening', message: (t) => t.ending.lastReopening({ names: quotedList(t, names) }) }]
}
