/**
 * Finds the elections that are held and disposed of together (rule D2 of disposal/disposal.ts). It reads only
 * records, so clients use it too. Every election of a group gives the same group.
 */
import { equalBytes } from '../../base/bytes.ts'
import { exchangeIn, exchangeUuidsWhile } from '../../election/exchange/exchange.ts'
import { MAX_ELECTORATES } from '../limits.ts'
import type { ElectionRecord } from '../types.ts'
import { memoizeByDraft } from './companion.ts'
import { isDisposed } from './disposal.ts'
import { hasElectorateIdentity } from './electorate.ts'
import { isDraftedAfter } from './exchange.ts'
import { findCorrectedElection } from './group.ts'
import { electorateUuid } from './poll.ts'
import { pollIdIn } from './poll-id.ts'
import { membershipOf, memberUuids } from './series.ts'

/** The fields that decide on a group. A draft that is being checked has them, too. */
export type Grouped = Pick<
  ElectionRecord,
  'draft' | 'administrator' | 'companion' | 'safeguards' | 'course' | 'ending' | 'disposal'
>
type Find<T> = (uuid: string) => T | undefined

const servedUuidOf = memoizeByDraft(({ draft }) => exchangeIn(draft.questions)?.election)

/** Returns the elections that a request to dispose of this one must name, ascending by uuid. */
export function listDisposalMembers<T extends Grouped>(record: T, find: Find<T>): readonly T[] {
  return listAllMembers(record, find).filter((member) => !isDisposed(member))
}

/** Returns all elections of a group, also those that are disposed of. */
export function listDisposalGroup<T extends Grouped>(record: T, find: Find<T>): readonly T[] {
  return listAllMembers(record, find).flatMap((member) => [member, ...listDependants(member, find)])
}

/** Returns a few elections that tell whether the group of a new draft is scheduled, without reading all of it. */
export function listNeighbours<T extends Grouped>(drafted: T, find: Find<T>): readonly T[] {
  const [first, second] = iterateSiblings(drafted, find)
  const linked = [first, second, findCorrectedElection(drafted, find), findServedElection(drafted, find)]
  return [...linked.filter((other) => other !== undefined), ...listExchanges(drafted, find)]
}

function listAllMembers<T extends Grouped>(record: T, find: Find<T>): readonly T[] {
  const election = findServedElection(record, find) ?? record
  const origin = listReplacedElections(election, find).at(-1) ?? election

  return [...iterateSiblings(origin, find)]
    .map((sibling) => findLatestCopy(sibling, find))
    .sort((a, b) => (a.draft.uuid < b.draft.uuid ? -1 : 1))
}

/** Returns the elections that go with a member: those that it corrects, and all their exchanges and its own. */
export function listDependants<T extends Grouped>(member: T, find: Find<T>): readonly T[] {
  const originals = listReplacedElections(member, find)
  return [...originals, ...[member, ...originals].flatMap((served) => listExchanges(served, find))]
}

/** Returns the election that an exchange serves. An exchange whose election was never drafted stands alone. */
function findServedElection<T extends Grouped>(record: T, find: Find<T>): T | undefined {
  const uuid = servedUuidOf(record)
  const election = uuid === undefined ? undefined : find(uuid)
  const isListed = ({ draft }: T): boolean => draft.uuid === record.draft.uuid
  return election && listExchanges(election, find).some(isListed) ? election : undefined
}

/** Includes each exchange that can count for an election in any protocol version. */
function listExchanges<T extends Grouped>(election: T, find: Find<T>): readonly T[] {
  const { draft, administrator } = election
  if (servedUuidOf(election) !== undefined) return []
  return [...exchangeUuidsWhile(draft.uuid, (uuid) => find(uuid) !== undefined)]
    .flatMap((uuid) => find(uuid) ?? [])
    .filter(
      (exchange) =>
        servedUuidOf(exchange) === draft.uuid &&
        equalBytes(exchange.administrator, administrator) &&
        !isDraftedAfter(exchange, election),
    )
}

/** Returns the elections whose place a copy has taken, the latest first. A copy without a roll has taken none. */
function listReplacedElections<T extends Grouped>(copy: T, find: Find<T>): readonly T[] {
  const originals: T[] = []
  for (let later = copy; ;) {
    const earlier = findCorrectedElection(later, find)
    if (earlier?.course?.successor !== later.draft.uuid) return originals
    originals.push(earlier)
    later = earlier
  }
}

function findLatestCopy<T extends Grouped>(record: T, find: Find<T>): T {
  const uuid = record.course?.successor
  const copy = uuid === undefined ? undefined : find(uuid)
  return copy === undefined ? record : findLatestCopy(copy, find)
}

/** Yields the drafted members of an election's series or poll, or the election alone. */
function* iterateSiblings<T extends Grouped>(origin: T, find: Find<T>): Generator<T> {
  const isOrigin = (record: T): boolean =>
    listReplacedElections(record, find).length === 0 && servedUuidOf(record) === undefined
  const isSibling = (other: T): boolean =>
    membershipOf(origin) === undefined
      ? hasElectorateIdentity(other.draft) &&
        equalBytes(other.administrator, origin.administrator) &&
        // A later draft with a uuid of a complete poll lacks this, so it cannot keep that poll from its end.
        other.ending?.electorates === origin.ending?.electorates
      : membershipOf(other) !== undefined

  const uuids = listSiblingUuids(origin)
  if (!uuids.includes(origin.draft.uuid) || !isOrigin(origin)) {
    yield origin
    return
  }
  for (const uuid of uuids) {
    const other = find(uuid)
    if (other !== undefined && isSibling(other) && isOrigin(other)) yield other
  }
}

const listSiblingUuids = memoizeByDraft((election): readonly string[] => {
  const member = membershipOf(election)
  if (member !== undefined) return memberUuids(member.id, member.series)
  const poll = hasElectorateIdentity(election.draft) ? pollIdIn(election.draft.uuid) : undefined
  return poll === undefined
    ? []
    : Array.from({ length: MAX_ELECTORATES }, (_, number) => electorateUuid(poll, number))
})
