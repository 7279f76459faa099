/** Says how a user of commands takes each remedy of the office. */
import type { OfficeError, Remedy } from '../office/base/index.ts'

const REMEDIES: Readonly<Record<Remedy, string | ((values: OfficeError['values']) => string)>> = {
  'accept-disclosure':
    'If the law or the verdict needs these figures, add --accept-disclosure and a public --reason',
  'join-disclosure': 'To accept that, too, add --accept-disclosure',
  'give-reason': 'Give a --reason',
  // The message names the change.
  'change-plans': '',
  // Paper
  'despite-register': 'If you know why this one differs, add --despite-register',
  'give-register': 'Give it with --register FILE',
  'give-own-list': 'Check them with your own list: --voters FILE',
  'add-rankings': 'Add "rankings" to the file: psephos election paper --help',
  'remove-voter': "To revoke a member's code, use psephos change remove",
  unstrike: 'For a strike that is made, use psephos roll unstrike',
  // Requests
  // Drafts and rolls
}

export function withRemedy(
  message: string,
  remedy: string | undefined,
  values: OfficeError['values'] = {},
): string {
  const entry = REMEDIES[remedy as Remedy]
  const words = typeof entry === 'function' ? entry(values) : entry
  return words ? `${message.replace(/(?<=[^.])$/, '.')} ${words}`.trim() : message
}
