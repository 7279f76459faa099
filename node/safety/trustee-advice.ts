/** Words the trustee's requests for permission, so that the tasks and `psephos trustee allow` agree. */
import { durationText, listText } from '../../core/base/text.ts'
import type { MarkCause, WaitingDecryption } from './trustee-decryptions.ts'

/** One trustee's decryption can already give the tally, so a missing result proves nothing. */
export const SECOND_COUNT_WARNING =
  'Do not allow it if a count of this election may have begun in blocks that are lost, even without a result.'

/** Stands with each request for a tally that `isRevealing`. */
export const DISCLOSURE_WARNING =
  'The result would show how fewer than ten voters voted, and the registrars have not accepted that. ' +
  'Allow it only if they ask you to, and have published their reason.'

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

/** Ends a sentence about a decryption with the reason `missing-validator`. */
export function describeCountPatience(
  { missing = [], until }: Pick<WaitingDecryption, 'missing' | 'until'>,
  now: number,
): string {
  const why =
    until === undefined
      ? `waits because ${listText(missing)} may have another chain, and this disk may be an old one`
      : `waits another ${durationText(Math.max(0, until - now))} for ${listText(missing)}, which may have later ` +
        'blocks, because a run of this node ended uncleanly'
  return `${why}. Your permission ends the wait. ${SECOND_COUNT_WARNING}`
}
