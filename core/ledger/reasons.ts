/**
 * Holds every sentence that the ledger writes into the state: the `reason` of an abandoned election, and its
 * parts. The state root covers them, so other words would make existing blocks invalid. Never reword them.
 * docs/protocol.md lists them for other implementations.
 */

import { utf8 } from '../base/index.ts'
import { MAX_REASON_BYTES } from './limits.ts'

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

type Name = keyof typeof SENTENCES
type Blanks<Text> = Text extends `${string}{${infer Blank}}${infer Rest}` ? Blank | Blanks<Rest> : never
type Values<N extends Name> = Readonly<Record<Blanks<(typeof SENTENCES)[N]>, string | number | bigint>>

/** Fills the blanks of a sentence. Braces in the values stay as they are. */
export function sentence<N extends Name>(name: N, values: Values<N>): string {
  return SENTENCES[name].replace(/\{(\w+)\}/g, (_, blank: keyof Values<N>) => String(values[blank]))
}

/** Joins the parts or faults that one sentence lists. */
export function joinedParts(parts: readonly string[]): string {
  return parts.join('; ')
}

/** Maximum number of trustees that a sentence lists by name. */
const MAX_NAMES = 4

/** Lists the first names, and counts the others. */
export function joinedNames(all: readonly string[]): string {
  const names = all.slice(0, MAX_NAMES).join(', ')
  return all.length > MAX_NAMES ? sentence('moreNames', { names, count: all.length - MAX_NAMES }) : names
}

/** Shortens a reason to `MAX_REASON_BYTES` of UTF-8, with an ellipsis at the end if it was longer. */
export function cutReason(text: string): string {
  if (utf8(text).length <= MAX_REASON_BYTES) return text
  let cut = ''
  let bytes = 3
  for (const character of text) {
    bytes += utf8(character).length
    if (bytes > MAX_REASON_BYTES) break
    cut += character
  }
  return `${cut}\u2026`
}
