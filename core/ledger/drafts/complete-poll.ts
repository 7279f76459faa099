/**
 * Marks the electorates of a poll when the last of them is drafted, so that later rules can find them all.
 *
 * Remaining risks (docs/security/risks.md):
 * - An election with an electorate's form of id and name is taken for one. Its rules give a verdict only if it
 *   belongs to a poll whose electorates are all drafted.
 */
import { MAX_ELECTORATES } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { canSharePoll, electorateUuid, givesPollId } from '../record/poll.ts'
import { pollIdIn } from '../record/poll-id.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { withElectionEndingFields } from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'

/** If a new election completes a poll, returns all its electorates, marked. Otherwise returns none. */
export function markCompletePoll(
  newElection: ElectionEntry,
  { state, find }: ApplyContext,
): readonly ElectionEntry[] {
  const { uuid } = newElection.record.draft
  const id = pollIdIn(uuid)
  const electorates: ElectionEntry[] = []
  while (id !== undefined && electorates.length < MAX_ELECTORATES) {
    const next = electorateUuid(id, electorates.length)
    const member = next === uuid ? newElection : find(next)
    if (member === undefined || !applies('endings', member.record)) break
    electorates.push(member)

    // A shorter list was complete before this draft, and was hashed then.
    if (electorates.length < 2 || !electorates.includes(newElection)) continue
    const records = electorates.map(({ record }) => record)
    const isComplete =
      givesPollId(state.networkId, id, records) &&
      records.every((record) => canSharePoll(record, newElection.record))
    if (isComplete)
      return electorates.map((electorate) =>
        withElectionEndingFields(electorate, { electorates: electorates.length }),
      )
  }
  return []
}
