/** Finds the vote to which the address of a ballot paper, or of a corrected election, leads. */
import { type Client, latestCopy, unlessUnknown } from '../../../client/index.ts'
import { companionOf, isDraft, isPollId, isSeriesId, membershipOf } from '../../../core/ledger/index.ts'

/**
 * Returns the id of a paper's series, or of an election's latest copy. A draft keeps its own page, on which
 * registrars read it, and so does a copy that never took its original's place.
 */
export async function voteIdOf(client: Client, id: string): Promise<string> {
  if (id === '' || isSeriesId(id) || isPollId(id)) return id
  const named = await unlessUnknown(client.election(id))
  if (named === undefined || isDraft(named.record)) return id
  let origin = named.record
  for (let before = companionOf(origin).corrects; before; before = companionOf(origin).corrects) {
    const { record } = await client.election(before)
    if (record.course?.successor !== origin.draft.uuid) return id
    origin = record
  }
  const member = membershipOf(origin)
  if (member?.series.kind === 'papers') return member.id
  return (await latestCopy(client.election, named)).read.record.draft.uuid
}
