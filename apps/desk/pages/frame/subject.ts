/** Ties a page to its election: the frame names the election, and all times are in its zone. */

import { machineTimeZone } from '../../../office/base/format/local-time.ts'
import { REQUESTS_READ_MAX } from '../../limits.ts'
import { electionZone } from '../../model/load-election.ts'
import type { DeskPageRequest, PageResponse, PageSubject } from '../page.ts'

/** Draws a page about `subject`. `draw` gets a request whose texts have the subject's zone. */
export async function about<T extends PageResponse>(
  request: DeskPageRequest,
  { name, timeZone }: PageSubject,
  draw: (request: DeskPageRequest) => T | Promise<T>,
): Promise<T> {
  const answer = await draw(inZone(request, timeZone))
  return 'body' in answer ? { ...answer, subject: { name, timeZone } } : answer
}

export function inZone(request: DeskPageRequest, timeZone: string | undefined): DeskPageRequest {
  return { ...request, texts: { ...request.texts, timeZone } }
}

/** Like {@link electionZone}, but reads the election. */
export async function fetchZone(request: DeskPageRequest, uuid: string): Promise<string> {
  return electionZone(request, uuid, await request.network!.member(uuid))
}

/** Finds the zones for a list of elections. Reads only the newest elections, because each takes a request. */
export async function loadZones(
  request: DeskPageRequest,
  uuids: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const zones = uuids.map(async (uuid, i) => {
    const find = i < uuids.length - REQUESTS_READ_MAX ? electionZone : fetchZone
    // An election whose folder cannot be read must not hide the others. Its own page reports the fault.
    return [uuid, await find(request, uuid).catch(machineTimeZone)] as const
  })
  return new Map(await Promise.all(zones))
}
