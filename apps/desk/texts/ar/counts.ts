/**
 * Numbers of voters, letters and e-mails in Arabic, which has a form of the word for two, for a few and for
 * many.
 */
import { type Forms, pluralsOf } from '../../../pages/index.ts'

const plural = pluralsOf('ar')

/** Returns a number with its word. `forms` has the words alone for all but one and two. */
const counted = (forms: Forms) => (count: number) =>
  `${count === 1 || count === 2 ? '' : `${count} `}${plural(count, forms)}`

const VOTERS = { few: 'ناخبين', many: 'ناخبًا', other: 'ناخب' }

/** Returns voters as the subject of a sentence. */
export const voters: (count: number) => string = counted({ one: 'ناخب واحد', two: 'ناخبان', ...VOTERS })

/**
 * Returns voters as an object, or after a preposition. Without its numeral, the form for two is written like
 * that for many.
 */
export const votersObject: (count: number) => string = counted({
  one: 'ناخب واحد',
  two: 'ناخبين اثنين',
  ...VOTERS,
})

/** Returns letters as an object, or after a preposition. */
export const lettersObject: (count: number) => string = counted({
  one: 'رسالة واحدة',
  two: 'رسالتين',
  few: 'رسائل',
  many: 'رسالة',
  other: 'رسالة',
})

/** Returns e-mails as an object, or after a preposition. */
export const mailsObject: (count: number) => string = counted({
  one: 'رسالة إلكترونية واحدة',
  two: 'رسالتين إلكترونيتين',
  few: 'رسائل إلكترونية',
  many: 'رسالة إلكترونية',
  other: 'رسالة إلكترونية',
})
