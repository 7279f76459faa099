/** Says which drafts can name the maker of their codes. roll/maker.ts has the rules for their rolls. */
import { equalBytes } from '../../base/bytes.ts'
import { exchangeUuid } from '../../election/exchange/exchange.ts'
import type { WithCompanion } from '../record/companion.ts'
import { findNamedCodeMaker, isNamedCodeMaker } from '../record/maker.ts'
import { isMeetingMotion, membershipOf, memberUuids } from '../record/series.ts'
import type { ElectionEntry, FindElection } from '../state/election-state.ts'
import { isRemovedFromOffice } from '../state/offices.ts'
import type { CheckContext } from '../transactions/kind.ts'
import type { TransactionOf } from '../transactions/transaction.ts'

/** Describes why a draft cannot name its maker, or must name one; undefined if it fits. */
export function findCodeMakerError(
  drafted: TransactionOf<'draft'>,
  { find, state }: CheckContext,
): string | undefined {
  if (changesCodeMaker(drafted, find)) return 'all ballot papers of a series must name the same maker'

  const maker = findNamedCodeMaker(drafted)
  if (maker === undefined) return undefined
  // Each registrar computes a motion's roll itself, and the roll of exchanges has no register.
  if (isMeetingMotion(drafted)) return "a motion cannot name a maker; only its meeting's roster can"

  const exchange = find(exchangeUuid(drafted.draft.uuid, 0))?.record
  if (exchange !== undefined && equalBytes(exchange.administrator, drafted.administrator))
    return 'an election with exchanges cannot name a maker'

  return isRemovedFromOffice(state, 'registrar', maker)
    ? "the validators have removed the maker's key; name another registrar as the maker"
    : undefined
}

/** Compares the drafts' first holders. A corrected copy is no member, and can have another maker. */
function changesCodeMaker(drafted: TransactionOf<'draft'>, find: FindElection): boolean {
  const other = findDraftedPaper(drafted, find)
  if (other === undefined) return false

  const { requests: _, ...paper } = other.record
  const maker = findNamedCodeMaker(paper)
  return maker === undefined ? findNamedCodeMaker(drafted) !== undefined : !isNamedCodeMaker(drafted, maker)
}

/** Returns the first drafted ballot paper of the same series; undefined if there is none. */
export function findDraftedPaper(drafted: WithCompanion, find: FindElection): ElectionEntry | undefined {
  const member = membershipOf(drafted)
  if (member?.series.kind !== 'papers') return undefined
  return memberUuids(member.id, member.series).map(find).find(Boolean)
}
