/** Reads the elections that are held and disposed of together, and says why they cannot be disposed of yet. */

import type { Client } from '../../../../client/connection/client.ts'
import { unlessUnknown } from '../../../../client/error.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { allRecords } from '../../../../client/queries/group.ts'
import { unreachable } from '../../../../core/base/assert.ts'
import { batchesOf } from '../../../../core/base/collections.ts'
import { compact, mapAsync, tabulate } from '../../../../core/base/lists.ts'
import { type DisposalError, findDisposalError } from '../../../../core/ledger/disposal/allowed.ts'
import { MAX_ELECTORATES } from '../../../../core/ledger/limits.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { listDisposalGroup, listDisposalMembers } from '../../../../core/ledger/record/disposal-group.ts'
import { electorateUuid } from '../../../../core/ledger/record/poll.ts'
import { hasEndedWithoutResult, isDraft } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { fieldTime } from '../../base/format/local-time.ts'
import { RECORDS_AT_ONCE } from '../../base/limits.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import { fetchWholeModel } from '../../network/queries/members.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import { versionIn } from '../../network/require-version.ts'
import type { ValidatorDecisions } from '../offer.ts'
import { rejectionError } from '../requests/faults.ts'
import { timeAfter } from '../requests/send.ts'
import { readDecisions } from '../succession.ts'
import { zoneOfElection } from '../view.ts'

export interface DisposalGroup {
  /** The id by which the officer has named it. */
  readonly id: string
  /** The elections that a request names. Empty once they are disposed of. */
  readonly members: readonly Member[]
  /** Also has the elections that they correct, and all exchanges. */
  readonly records: readonly ElectionRecord[]
  /** The same elections, for screens. */
  readonly reached: readonly Member[]
  /** Why the ledger would refuse a disposal now. */
  readonly refusal: Refusal | undefined
  /** Whether that is because enough registrars have signed it already. */
  readonly isDecided: boolean
  readonly decisions: ValidatorDecisions
}

/** Fails with `wrong-version` if the network has no disposals. */
export async function requireDisposals(client: Pick<Client, 'governance'>): Promise<void> {
  const version = versionIn(await client.governance())
  if (!applies('disposals', version))
    throw new Refusal('wrong-version', say.disposal.refused.version({ version }), 'upgrade-protocol')
}

/** Reads the group of an election, poll or series by the ledger's own rule. */
export async function fetchDisposalGroup(
  connection: Pick<NetworkConnection, 'client' | 'trust'>,
  id: string,
): Promise<DisposalGroup> {
  const { client } = connection
  await requireDisposals(client)
  const whole = await fetchWholeModel(client, id)
  const { record: named, time } = whole.selected[0]!

  const known = new Map<string, ElectionRecord | undefined>()
  // No later draft can join a complete poll, so its further uuids need no reads.
  if (whole.addsUp && named.ending?.electorates !== undefined)
    for (const uuid of tabulate(MAX_ELECTORATES, (n) => electorateUuid(whole.id, n)))
      known.set(uuid, undefined)
  for (const record of [...allRecords(whole), named]) known.set(record.draft.uuid, record)

  const unread = new Set<string>()
  const find = (uuid: string): ElectionRecord | undefined => {
    if (!known.has(uuid)) unread.add(uuid)
    return known.get(uuid)
  }
  let records = listDisposalGroup(named, find)
  while (unread.size > 0) {
    for (const [uuid, record] of await fetchRecords(client, [...unread])) known.set(uuid, record)
    unread.clear()
    records = listDisposalGroup(named, find)
  }

  // An election does not name a copy that still waits for its roll, so all drafts are read.
  const listed = records.some(hasEndedWithoutResult) ? (await client.currentElections(1)).elections : []
  const drafts = compact([...(await fetchRecords(client, uuidsOf(listed.filter(isDraft)))).values()])
  const obstacle = findDisposalError(named, find, timeAfter(time), drafts)
  const blocking = [...records, ...drafts].find(({ draft }) => draft.uuid === obstacle?.uuid) ?? named
  return {
    id,
    members: listDisposalMembers(named, find).map(memberFor),
    reached: records.map(memberFor),
    records,
    refusal: obstacle && disposalRefusal(id, obstacle, blocking, records[0]!),
    isDecided: obstacle?.code === 'disposed' || obstacle?.code === 'scheduled',
    decisions: await readDecisions(connection),
  }
}

/** Reads records by their uuids. That of an unknown election is undefined. */
export async function fetchRecords(
  client: Client,
  uuids: readonly string[],
): Promise<ReadonlyMap<string, ElectionRecord | undefined>> {
  const records = new Map<string, ElectionRecord | undefined>()
  for (const batch of batchesOf(uuids, RECORDS_AT_ONCE))
    await mapAsync(batch, async (uuid) =>
      records.set(uuid, (await unlessUnknown(client.election(uuid)))?.record),
    )
  return records
}

/** `blocking` is the election that is in the way, and `first` gives the time zone. */
function disposalRefusal(
  id: string,
  obstacle: DisposalError,
  blocking: ElectionRecord,
  first: ElectionRecord,
): Refusal {
  const t = say.disposal.refused
  const name = [blocking.draft.name]
  const values = { id, election: obstacle.uuid }

  switch (obstacle.code) {
    case 'disposed':
      return rejectionError(first, { code: 'disposed' })
    case 'scheduled':
      return rejectionError(first, { code: 'disposalScheduled' })
    case 'held':
      return new Refusal('disposal-held', t.held({ reason: [obstacle.hold.reason] }), 'show-election', values)
    case 'not-ended':
      return new Refusal('disposal-early', t.running({ name }), 'show-election', values)
    case 'live-copy':
      return new Refusal('disposal-early', t.copy({ name }), 'show-election', values)
    case 'undeclared':
      return new Refusal('disposal-early', t.undeclared({ name }), 'declare-first', values)
    case 'retained': {
      const zone = zoneOfElection(first)
      const time = `${fieldTime(obstacle.time, zone)} (${zone})`
      return new Refusal('disposal-retained', t.retained({ name, time }), undefined, { until: obstacle.time })
    }
    default:
      return unreachable(obstacle)
  }
}
