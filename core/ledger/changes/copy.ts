/**
 * Links a cancelled election to its corrected copy. The copy's draft names the original, but the original
 * names the copy only once registrars have accepted the copy's roll. So the administrator alone cannot lead
 * voters anywhere, and an election has at most one successor.
 */
import { companionOf, type WithCompanion } from '../record/companion.ts'
import { hasFinalTally } from '../record/course.ts'
import { officersText } from '../record/series.ts'
import type { ElectionState, Find } from '../state/election-state.ts'
import { withCourse } from '../state/update.ts'

/** Describes why a draft cannot be the copy that it claims to be; undefined if it can, or claims nothing. */
export function faultOfCopy(
  copy: WithCompanion & { readonly administrator: Uint8Array },
  find: Find,
): string | undefined {
  const { corrects } = companionOf(copy)
  if (corrects === undefined) return undefined
  const original = find(corrects)?.record
  if (original?.phase !== 'abandoned' || hasFinalTally(original))
    return `election ${corrects} must be cancelled before a copy corrects it`
  const successor = original.course?.successor
  if (successor !== undefined) return `election ${successor} corrects election ${corrects} already`
  return officersText(copy.administrator, copy.draft) === officersText(original.administrator, original.draft)
    ? undefined
    : 'a corrected copy must have the same administrator, registrars and trustees as the original'
}

/** If an election is a copy with an accepted roll, returns its original with the copy as the successor. */
export function succeededBy({ record }: ElectionState, find: Find): ElectionState | undefined {
  const { corrects } = companionOf(record)
  const original = corrects === undefined || record.roll === undefined ? undefined : find(corrects)
  return original && withCourse(original, { successor: record.draft.uuid })
}
