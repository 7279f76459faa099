/**
 * Says which entries of the stored state belong to the chain's history (`storage/history-digest.ts`): the
 * lists of all elections. A start checks the other entries against the state root.
 */
import { buildListRanges } from '../../core/ledger/state/image.ts'
import type { Change } from '../../core/ledger/types.ts'
import type { StateChange } from '../../storage/types.ts'

/** The keys of the lists of all elections. */
export const HISTORY_RANGES: ReturnType<typeof buildListRanges> = buildListRanges(0, 2 ** 32 - 1)

const LIST_KINDS = new Set(HISTORY_RANGES.map(({ from }) => from[0]))
/** A board and its ciphertexts only grow (`core/ledger/state/image.ts`), so ballots read nothing for the digest. */
const GROWING_KINDS = new Set<number | undefined>(['b', 'q'].map((kind) => kind.charCodeAt(0)))

/** Marks a change if it belongs to the history. */
export function markHistory(change: Change): StateChange {
  const { key, value } = change
  if (!LIST_KINDS.has(key[0])) return change
  return { key, value, history: GROWING_KINDS.has(key[0]) ? 'new' : 'replacing' }
}

/** Returns the change that removes a stored entry. */
export function markRemoval(key: Uint8Array): StateChange {
  return LIST_KINDS.has(key[0]) ? { key, value: undefined, history: 'replacing' } : { key, value: undefined }
}
