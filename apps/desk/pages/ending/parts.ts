/** The parts that the pages of the release, the declaration and a succession share. */

import type { Member } from '../../../../client/group/member.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import type { WholeAct } from '../../../../core/ledger/types.ts'
import { canAnswer } from '../../../office/acts/requests/requests.ts'
import { type AnyStatus, idOf, waitingActs } from '../../../office/network/queries/request-status.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { requestHtml } from '../changes/request.ts'
import { heading, type PageContent, paragraph } from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'

/** The waiting requests for one kind of act, each with all its parts. */
export interface PendingRequests {
  /** The requests that have this clerk's signature. */
  readonly signed: readonly (readonly AnyStatus[])[]
  /** The requests that this clerk can sign. */
  readonly open: readonly (readonly AnyStatus[])[]
}

export function pendingRequestsFor(
  kind: WholeAct['kind'],
  members: readonly Member[],
  { snapshot: { registrar, now } }: DeskElection,
): PendingRequests {
  const parts = waitingActs(members, now).filter(({ request }) => request.change.kind === kind)
  const whole = [...groupBy(parts, idOf).values()].filter(
    (statuses) => statuses.length === statuses[0]!.whole?.elections,
  )
  const open = (does: 'sign' | 'retract'): PendingRequests['open'] =>
    whole.filter((statuses) => statuses.some((part) => canAnswer(part, does, registrar)))
  return { signed: open('retract'), open: open('sign') }
}

/** Says that the clerk has signed, who must follow, and how to take the signature back. */
export async function signedHtml(
  request: DeskPageRequest,
  election: DeskElection,
  { signed }: PendingRequests,
): Promise<PageContent> {
  const words = await loadChangeLocale(request.texts, signed[0]![0]!.member)
  return [
    heading(request.texts.meeting.waits),
    signed.map((parts) => requestHtml(request, election, words, parts)),
    paragraph(request.texts.successor.wayOut),
  ]
}
