/**
 * Says why an election has no result. From protocol version 5 on, the state stores a *cause*, which is a code
 * with values. Older elections store the cause's sentence, which the state root covers. So never reword
 * `SENTENCES`: existing blocks would become invalid. docs/specification/life.md lists them for other
 * implementations.
 */

import { utf8 } from '../base/bytes.ts'
import { MAX_CAUSE_PARTS, MAX_REASON_BYTES } from './limits.ts'

export const SENTENCES = {
  cancelled: 'cancelled: {reason}',
  notOpened: 'not opened before its closing',
  notReady: 'not ready at its opening: {parts}',
  tooFewTrustees: 'the key ceremony needs {threshold} of {trustees} trustees and {members} remain: {faults}',
  tooLittleTime:
    'the key ceremony cannot end before the opening, which is in {left} s, since each step needs {least} s: {faults}',
  sameKey: '{first} and {second} have the same key',
  neutralKey: "the trustees' keys cancel each other out",
  noCount: 'no result: question {question}, choice {choice}: no count up to {weight}',
  noMixedCount: 'no result: question {question}: no count up to {weight}',
  notComputed: 'the validators cannot compute the {work}',

  // The parts of `notReady`.
  ceremonyWaits: 'the key ceremony waits at {step} for {names}',
  step: 'step {number} of {steps} ({name})',
  laterAttempt: '{step}, attempt {attempt}',
  moreNames: '{names} and {count} more',
  filesMissing: 'the administrator has not published all files',
  sparesDiffer: 'the registrars have signed different spare codes',
  rollUnsigned: 'the roll is signed by {signatures} of {threshold} registrars',
  rollIncomplete: 'no roll is complete',
  noRoll: 'there is no roll',
  noReturnKey: 'the first registrar, which prints the letters, has not published the key of the return codes',

  // The faults of trustees, by their kind.
  'no-certificate': '{trustee} published no certificate',
  'no-commitment': '{trustee} published no commitment',
  'no-dealing': '{trustee} published no dealing that opens its commitment',
  'no-key': '{trustee} neither published its key share nor complained',
  'late-commitment': '{trustee} published no commitment in time for the steps after it',
  'late-key': '{trustee} revealed no key in time for the steps after it',
  'bad-share': '{trustee} dealt {other} a bad share',
  'false-complaint': '{trustee} complained falsely of {other}',
} as const

/** The causes that only elections of protocol version 5 can have. The state never has these words. */
const LATER_TEMPLATES = {
  tooFewBallots: 'not counted, because it has {ballots} of the {least} ballots that keep them secret',
  countTimedOut: 'the trustees did not finish the count in time',
  countGivenUp: 'the registrars gave up the count: {reason}',
  exchangeStalled: 'not decrypted, because the network stood still while the exchange was open',
} as const

const TEMPLATES: typeof SENTENCES & typeof LATER_TEMPLATES = { ...SENTENCES, ...LATER_TEMPLATES }
const BLANK = /\{\w+\}/g

export type CauseCode = keyof typeof TEMPLATES

export interface Cause {
  readonly code: CauseCode
  /**
   * One value for each blank of the code's sentence, in order: a text, a number in digits, or further causes.
   */
  readonly values: readonly (string | readonly Cause[])[]
}

type Blanks<Text> = Text extends `${string}{${infer Blank}}${infer Rest}` ? Blank | Blanks<Rest> : never
type Value = string | number | bigint | readonly Cause[]
type Values<C extends CauseCode> = Readonly<Record<Blanks<(typeof TEMPLATES)[C]>, Value>>

/** Returns the names of a code's values, in order; undefined if there is no such code. */
export function listCausePlaceholders(code: CauseCode): readonly string[]
export function listCausePlaceholders(code: string): readonly string[] | undefined
export function listCausePlaceholders(code: string): readonly string[] | undefined {
  if (!Object.hasOwn(TEMPLATES, code)) return undefined
  return [...TEMPLATES[code as CauseCode].matchAll(BLANK)].map(([blank]) => blank.slice(1, -1))
}

export function createFailureCause<C extends CauseCode>(code: C, values: Values<C>): Cause {
  const ordered = listCausePlaceholders(code).map((name): Value => values[name as keyof Values<C>])
  return { code, values: ordered.map((value) => (typeof value === 'object' ? value : String(value))) }
}

/** Fills the blanks of a cause's sentence. Braces in the values stay as they are. */
export function formatCauseInEnglish({ code, values }: Cause): string {
  const texts = values.map((value) =>
    typeof value === 'string' ? value : value.map(formatCauseInEnglish).join('; '),
  )
  return TEMPLATES[code].replace(BLANK, () => texts.shift() ?? '')
}

/** Keeps the first parts or faults of a cause, so that the summary of its election stays small. */
export function truncateCause({ code, values }: Cause): Cause {
  return {
    code,
    values: values.map((value) => (typeof value === 'string' ? value : value.slice(0, MAX_CAUSE_PARTS))),
  }
}

/** Maximum number of trustees that a sentence lists by name. */
const MAX_NAMES = 4

/** Lists the first names, and counts the others. */
export function abbreviateNames(names: readonly string[]): string | readonly Cause[] {
  const listed = names.slice(0, MAX_NAMES).join(', ')
  if (names.length <= MAX_NAMES) return listed
  return [createFailureCause('moreNames', { names: listed, count: names.length - MAX_NAMES })]
}

/** Shortens a reason to `MAX_REASON_BYTES` of UTF-8, with an ellipsis at the end if it was longer. */
export function truncateReason(text: string): string {
  if (utf8(text).length <= MAX_REASON_BYTES) return text

  const ellipsis = '\u2026'
  let kept = ''
  let bytes = utf8(ellipsis).length
  for (const character of text) {
    bytes += utf8(character).length
    if (bytes > MAX_REASON_BYTES) break
    kept += character
  }
  return kept + ellipsis
}
