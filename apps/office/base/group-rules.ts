/** The rules that apply only to the drafts of polls and meetings. A draft has no group yet that could state them. */

import { companionOf, type WithCompanion } from '../../../core/ledger/record/companion.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { isRoster, isSeriesId, membershipOf } from '../../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'

/** Whether an election is part of a poll, or becomes one if its administrator drafts the other electorates. */
export function mayBeElectorate(uuid: string): boolean {
  return pollIdIn(uuid) !== undefined
}

/** Whether an id follows from a draft's content: that of an electorate, or of all ballot papers. */
export function isDerivedId(id: string): boolean {
  return isSeriesId(id) || mayBeElectorate(id)
}

/** Returns the maximum number of motions, if an election is the roster of a meeting. A roster asks no question. */
export function maxMotionsOf(election: WithCompanion): number | undefined {
  const { series } = companionOf(election)
  return series?.kind === 'meeting' && isRoster(election) ? series.motions : undefined
}

/** Whether other elections' numbers meet this one's weights: the sum of a poll, or the fixed quorum of a later motion. */
export function sharesWeights(election: ElectionRecord): boolean {
  return (
    [election.draft.uuid, companionOf(election).corrects ?? ''].some(mayBeElectorate) ||
    election.ending?.electorates !== undefined ||
    membershipOf(election)?.series.kind === 'meeting'
  )
}
