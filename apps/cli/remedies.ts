/** Says how a user of commands takes each remedy of the office. */
import { lastArgument, optionArgs, shell } from '../../core/base/index.ts'
import type { OfficeError, Remedy } from '../office/base/index.ts'

const SIGNER = ['--key', 'REGISTRAR.key', '--home', 'DIR']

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
  'vote-anew': 'To vote anew: psephos election copy',
  'list-requests': 'psephos change list shows the requests with their whole ids',
  'give-group': ({ id }) => (id ? `Give the id of all, ${id}` : 'Give the id of their poll or series'),
  'sign-by-voter': ({ kind }) => shell`Sign it with psephos change ${`${kind}`}`,
  'sign-unstrike': 'Sign it with psephos roll unstrike',
  'sign-opening': ({ id, number }) =>
    shell`Sign it with psephos meeting open ${`${id}`} ${`${number}`} --motions FILE ${SIGNER}`,
  'sign-request': ({ id, request }) =>
    shell`Sign it first: psephos change sign ${`${id}`} ${`${request}`} ${SIGNER}`,
  'cancel-instead': 'Use psephos change cancel',
  'release-instead': ({ id }) => shell`To do that, run psephos election release ${`${id}`} ${SIGNER}`,
  'choose-candidate': ({ id, choices }) => {
    const given = (choices as readonly { id: string; question: number; name: string }[]).map(
      (one) => shell`${one.id} --question ${one.question} "${lastArgument(one.name)}"`,
    )
    if (given.length > 0) return `Give one of these: ${[...new Set(given)].join(' or ')}`
    return shell`For the names, run psephos election show ${`${id}`} --home DIR`
  },
  'choose-holder': ({ role, choices }) => {
    const given = (choices as readonly string[][]).map(
      ([name, key]) => shell`--${`${role}`} "${name!}" (key ${key!})`,
    )
    return `Give the name or key of one of these: ${given.join(', ')}`
  },
  'choose-papers': ({ names }) => shell`For all of them, add "${optionArgs('--paper', names as string[])}"`,
  'accept-difference': ({ lacking, voidable }) =>
    (lacking
      ? shell`To sign new totals: psephos election paper ${`${lacking}`} FILE --accept-disclosure --reason TEXT ${SIGNER}` +
        '. '
      : '') +
    'To declare the result as it was counted, add --accept-difference and a public --reason' +
    (voidable
      ? shell`. To void it and vote again: psephos change cancel ${`${voidable}`} --reason TEXT ${SIGNER}`
      : ''),
  'give-lot': ({ ties }) => {
    const lots = (ties as readonly string[][]).map((names) => shell`"${optionArgs('--lot', names)}"`)
    return `To leave a tie open, add --leave-tie. Otherwise draw a lot, and give all its names in the order in which they win, such as ${lots.join(' or ')}`
  },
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
