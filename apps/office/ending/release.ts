/** Plans the release of a count. `signChange` signs the plan. */
import type { Client } from '../../../client/index.ts'
import {
  type CountRelease,
  companionOf,
  type ElectionRecord,
  hasCountBegun,
  isRoster,
  releaseFigures,
  unfinishedStrikes,
} from '../../../core/ledger/index.ts'
import { type ChangePlan, changePlan } from '../changes/plan.ts'
import { planRequests, type Signer } from '../changes/requests.ts'
import { obstacleTo, waitingActs } from '../changes/standing.ts'
import type { Problem } from '../problem.ts'
import { oneLine } from '../text.ts'

export type ReleasePlan = ChangePlan<CountRelease>

export interface ReleaseOptions {
  /** Default: the reason of a waiting request, or else none. */
  readonly reason?: string | undefined
  /** From {@link readOriginals}. The plan then says whether a copy lacks strikes of its original. */
  readonly originals?: readonly ElectionRecord[]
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
  signer: Signer,
  { reason, originals = [], now = Date.now() }: ReleaseOptions = {},
): ReleasePlan {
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
  return { ...changePlan(requests), leftOut, problems: releaseProblems(released, originals, now) }
}

/** Lists the work that a release would cut off. */
export function releaseProblems(
  records: readonly ElectionRecord[],
  originals: readonly ElectionRecord[],
  now: number,
): readonly Problem[] {
  const find = (uuid: string): ElectionRecord | undefined =>
    originals.find(({ draft }) => draft.uuid === uuid)
  return records.flatMap((record) => {
    const { uuid } = record.draft
    const name = oneLine(record.draft.name)
    const count = unfinishedStrikes(record, find)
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
    if (isCutOff)
      problems.push({ code: 'request-waits', field: [uuid], message: (t) => t.ending.request({ name }) })
    return problems
  })
}
