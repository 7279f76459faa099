/** The form fields for a majority, a threshold or a quorum. The draft stores each of them as one phrase. */

import { BASE_PARTS } from '../../../../core/election/rules/keywords.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import {
  BASE_WORDS,
  PART_WORDS,
  QUORUM_WORDS,
  splitPhrase,
  wholeIn,
} from '../../../office/importing/drafts/shares.ts'
import { textIn } from '../../store/draft.ts'
import type { SubmittedForm } from '../forms.ts'
import { block } from '../frame/components.ts'
import { COUNT, checkbox, field, foldedFields, selectField } from '../frame/fields.ts'
import { toOptions } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'
import { SHORT_TEXT } from './rule-parts.ts'

/** The options of a share's list, each with the words that it puts into the draft. */
const OPTIONS = {
  none: '',
  overHalf: 'more than 1/2',
  half: 'at least 1/2',
  twoThirds: 'at least 2/3',
  threeQuarters: 'at least 3/4',
  typedAtLeast: 'at least',
  typedMoreThan: 'more than',
  typedNumber: 'at least',
} as const
type Option = keyof typeof OPTIONS

const MAJORITIES = ['overHalf', 'twoThirds', 'threeQuarters', 'typedAtLeast', 'typedMoreThan'] as const
/** The options that each kind of share offers. The first one is the default. */
const OFFERED: Readonly<Record<ShareField['kind'], readonly [Option, ...Option[]]>> = {
  majority: MAJORITIES,
  optionalMajority: ['none', ...MAJORITIES],
  threshold: ['none', 'typedAtLeast', 'typedMoreThan'],
  quorum: ['none', 'half', 'overHalf', 'typedAtLeast', 'typedMoreThan', 'typedNumber'],
}

export interface ShareField {
  readonly kind: 'majority' | 'optionalMajority' | 'threshold' | 'quorum'
  readonly name: string
  readonly label: string
  /** The phrase in the draft, such as "at least 2/3 of valid votes". */
  readonly written: unknown
  /** Whether the question has seats, so that the base can be the votes per seat. */
  readonly hasSeats?: boolean
}

/** Draws a list of common shares, a field for any other share, and a list of its possible bases. */
export function drawShareFields(texts: Texts, share: ShareField, errors: FieldErrors): Html {
  const t = texts.decision
  const { kind, name, label, written } = share
  const { option, amount } = findOption(share)
  const { ending, plus } = splitPhrase(written)
  const options = toOptions(OFFERED[kind], t.shares)
  const bases =
    kind === 'quorum'
      ? (['people', 'weights'] as const).map((unit) => ({
          value: QUORUM_WORDS.share[unit],
          text: t.counts[unit],
        }))
      : (['valid', 'perSeat', 'ballots', 'eligible'] as const)
          .filter((key) => key !== 'perSeat' || share.hasSeats)
          .map((key) => ({ value: BASE_WORDS[key], text: t.bases[key] }))
  const base = ending === QUORUM_WORDS.fixed.weights ? QUORUM_WORDS.share.weights : ending
  const typed = { name: `${name}-amount`, label: t.amount, hint: t.amountHint, value: amount, ...SHORT_TEXT }
  const parts = BASE_PARTS.map((part) => checkbox(`${name}-${part}`, t.plus[part], plus.includes(part)))

  return block({ class: 'optional' }, [
    selectField({ name, label, chosen: option, options }, errors),
    block({ class: 'if-typed' }, field(typed)),
    block({ class: 'if-any' }, [
      selectField({ name: `${name}-base`, label: t.base, chosen: base, options: bases }),
      kind !== 'quorum' && block({ class: 'if-valid' }, foldedFields(t.plus.title, parts, plus.length > 0)),
    ]),
  ])
}

/** Returns the option that stands for a draft's phrase, and the amount to show in the field below it. */
function findOption({ kind, written }: ShareField): { readonly option: Option; readonly amount: string } {
  if (written === undefined) return { option: OFFERED[kind][0], amount: '' }
  const { comparison, amount, ending } = splitPhrase(written)
  const isMore = comparison === OPTIONS.typedMoreThan
  if (Object.values(QUORUM_WORDS.fixed).includes(ending)) {
    const number = wholeIn(amount)
    return { option: 'typedNumber', amount: isMore && number !== undefined ? String(number + 1) : amount }
  }

  const common = OFFERED[kind].find((option) => OPTIONS[option] === `${comparison} ${amount}`)
  if (common) return { option: common, amount: '' }
  return { option: isMore ? 'typedMoreThan' : 'typedAtLeast', amount }
}

/** Draws the field for the parts of one vote. Only an administrator without the list of voters needs it. */
export function drawScaleField({ decision: t }: Texts, scale: unknown, errors: FieldErrors): Html {
  return field({ name: 'weightScale', ...t.weightScale, value: textIn(scale), ...COUNT }, errors)
}

/** Reads the fields of a share as the phrase for the draft. Returns undefined if the clerk wants none. */
export function takeShare(form: SubmittedForm, name: string): string | undefined {
  const option = form.text(name) as Option
  if (option === 'none' || !Object.hasOwn(OPTIONS, option)) return undefined

  const amount = option.startsWith('typed') ? form.text(`${name}-amount`) : ''
  const base = form.text(`${name}-base`)
  const unit = QUORUM_WORDS.fixed[base === QUORUM_WORDS.share.weights ? 'weights' : 'people']
  const plus = BASE_PARTS.filter((part) => form.isYes(`${name}-${part}`)).map((part) => PART_WORDS[part])
  return [OPTIONS[option], amount, option === 'typedNumber' ? unit : base, ...plus].filter(Boolean).join(' ')
}
