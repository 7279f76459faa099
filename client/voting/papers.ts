/**
 * Finds a voter's elections in a series. The client asks each roll for the voter's public credential, so the
 * peers that it asks can tell that these credentials belong to one voter.
 */

import { countWhere, mapAsync } from '../../core/base/lists.ts'
import { isSeriesId, membershipOf, memberUuid, memberUuids } from '../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, isDraft } from '../../core/ledger/record/status.ts'
import type { OwnPaper, OwnPapers, SeriesLetter } from '../api.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import { readVoter } from '../queries/ballots.ts'
import { type ChainReader, readElection } from '../queries/certified-reads.ts'
import { lookUpPaper } from '../queries/look-up.ts'
import type { ChangeHint } from '../rpc/query.ts'
import { credentialOf } from './prepare.ts'

/** Reads the ballot papers of a voting code, or the motions of its meeting. */
export async function findPapers(
  reader: ChainReader,
  { series, credential }: SeriesLetter,
): Promise<OwnPapers> {
  const { uuids, isMeeting } = await fetchMembers(reader, series)
  if (isMeeting) {
    const members = await fetchMeeting(reader, uuids, credential)
    const whyInvalid = members[0]?.status.whyInvalid
    return { papers: motionsAmong(members), unready: 0, ...(whyInvalid && { whyInvalid }) }
  }

  const lookUps = await mapAsync(uuids, (uuid) => findPaper(reader, uuid, credential))
  const listed = lookUps.filter((paper) => typeof paper !== 'string')
  // All spares are on every roll, but the registrars give one out only for the papers of its voter.
  const papers = listed.filter(({ status }) => status.whyInvalid !== 'spare')
  const isInvalid = papers.every(({ status }) => status.whyInvalid !== undefined)
  const whyInvalid = isInvalid ? (papers[0] ?? listed[0])?.status.whyInvalid : undefined
  return {
    papers,
    unready: countWhere(lookUps, (paper) => paper === 'unready'),
    ...(whyInvalid && { whyInvalid }),
  }
}

/** Reads the uuids that the members of a series can have. */
export async function fetchMembers(
  reader: ChainReader,
  id: string,
): Promise<{ readonly uuids: readonly string[]; readonly isMeeting: boolean }> {
  const member = isSeriesId(id) && membershipOf((await readElection(reader, memberUuid(id, 0))).record)
  if (!member) throw new PsephosError('unknown-election', `"${id.slice(0, 64)}" is not the id of a series`)
  return { uuids: memberUuids(id, member.series), isMeeting: member.series.kind === 'meeting' }
}

async function findPaper(
  reader: ChainReader,
  uuid: string,
  code: string,
): Promise<OwnPaper | 'unready' | 'other'> {
  const entry = await unlessUnknown(readVoter(reader, uuid, credentialOf(uuid, code).credential))
  if (entry === undefined) return 'unready'
  // Most papers are those of other wards. Do not load them.
  if (!entry.isOnRoll && !isDraft(entry) && !hasEndedWithoutResult(entry)) return 'other'

  let paper = await fetchPaper(reader, uuid, code)
  let wasListed = false
  while (paper.election.successor !== undefined) {
    wasListed ||= paper.status.isOnRoll
    paper = await fetchPaper(reader, paper.election.successor, code)
  }

  const { election, status } = paper
  if (wasListed || status.isOnRoll || status.whyInvalid !== undefined) return paper
  // A paper that ended without a roll may still get a corrected copy for this voter.
  return election.voters === 0 ? 'unready' : 'other'
}

/** Reads an election, and the status of a voting code in it. */
export async function fetchPaper(
  reader: ChainReader,
  uuid: string,
  code: string,
  news?: ChangeHint,
): Promise<OwnPaper> {
  return lookUpPaper(reader, uuid, credentialOf(uuid, code).credential, news)
}

/** Reads a member of a meeting, or its latest corrected copy; undefined if it is not drafted. */
export async function fetchMotion(
  reader: ChainReader,
  uuid: string,
  code: string,
  news: ChangeHint = {},
): Promise<OwnPaper | undefined> {
  const member = await unlessUnknown(fetchPaper(reader, uuid, code, news))
  const successor = member?.election.successor
  return successor === undefined
    ? member
    : fetchMotion(reader, successor, code, { ...news, received: undefined })
}

/** Reads a meeting's roster and its motions, up to the first number that is not drafted yet. */
export async function fetchMeeting(
  reader: ChainReader,
  uuids: readonly string[],
  code: string,
): Promise<OwnPaper[]> {
  const members: OwnPaper[] = []
  for (const uuid of uuids) {
    const member = await fetchMotion(reader, uuid, code)
    if (member === undefined) break
    members.push(member)
  }
  return members
}

/** Leaves out the roster, and motions whose wording the registrars have not accepted by signing the roll. */
export function motionsAmong(members: readonly OwnPaper[]): readonly OwnPaper[] {
  return members.slice(1).filter(({ election }) => election.voters > 0)
}
