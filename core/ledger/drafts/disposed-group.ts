/** Keeps new drafts out of a group whose disposal is scheduled or done (rule D8 of disposal/disposal.ts). */
import { present } from '../../base/present.ts'
import { findDisposedError } from '../record/disposal.ts'
import { type Grouped, listNeighbours } from '../record/disposal-group.ts'
import type { CheckContext } from '../transactions/kind.ts'
import type { TransactionOf } from '../transactions/transaction.ts'
import { createNewDraftSafeguards } from './safeguards.ts'

/** Describes why a draft cannot join its group or correct its original; undefined if it can. */
export function findDisposedGroupError(
  { draft, companion, administrator }: TransactionOf<'draft'>,
  at: CheckContext,
): string | undefined {
  const safeguards = createNewDraftSafeguards(draft, at.time)
  const drafted: Grouped = { draft, administrator, safeguards, ...present({ companion }) }
  const find = (uuid: string): Grouped | undefined => (uuid === draft.uuid ? drafted : at.find(uuid)?.record)
  for (const record of listNeighbours(drafted, find)) {
    const error = findDisposedError(record)
    if (error !== undefined) return `the draft belongs to election ${record.draft.uuid}, but ${error}`
  }
  return undefined
}
