/** Leads from the tasks of a meeting's elections to the meeting's page. */

import { isPastMeeting } from '../../../../client/changes/status.ts'
import { isMeetingMotion } from '../../../../core/ledger/record/series.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { goToPage } from '../frame/patterns.ts'
import type { RedirectResponse } from '../page.ts'

/** Leads from a motion or a past meeting to the meeting's page, because neither has tasks of its own. */
export function meetingDetour({ slowest, group }: DeskElection): RedirectResponse | undefined {
  const roster = group?.members[0]?.read.record
  if (!roster || !slowest || !(isMeetingMotion(slowest.record) || isPastMeeting(slowest.record)))
    return undefined
  return goToPage('meeting', roster.draft.uuid)
}
