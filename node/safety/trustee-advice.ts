/** Words the trustee's requests for permission, so that the tasks and `psephos trustee allow` agree. */
import type { MarkCause } from './trustee-decryptions.ts'

/** One trustee's decryption can already give the tally, so a missing result proves nothing. */
export const SECOND_COUNT_WARNING =
  'Do not allow it if a count of this election may have begun in blocks that are lost, even without a result.'

const CAUSES: Readonly<Record<MarkCause, string>> = {
  restored: 'this home was restored or repaired',
  'rolled-back': 'this machine has started with an old disk',
  'without-copy': 'the validator has gone on without the answer of its live copy',
  'copy-behind': 'the live copy lacked blocks at a start, and could not rule out an old disk',
}

/** Says why a home may have forgotten decryptions. Older releases recorded no cause. */
export function describeRestoreMarkCause(cause: MarkCause | undefined): string {
  return (cause && CAUSES[cause]) ?? 'this home was restored, or could not rule out an old disk'
}
