/** The section "If plans change" of a draft's form. Each option is off until the clerk ticks it. */
import { MAX_REOPEN_MS, MAX_SPARES, MIN_EARLY_VOTERS } from '../../../../core/election/rules/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { readTime } from '../../../office/reading/times.ts'
import { accessOf, type DraftContent, type ProvisionFields, storedNumber, textIn } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { block, type Content, heading, paragraph, remark, stack } from '../frame/components.ts'
import { checkbox, field, selectField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { fieldTime, timeFields, timeFrom } from '../frame/time-fields.ts'
import type { FieldErrors } from '../page.ts'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const REOPEN_HOURS = [1, 2, 6, 12, 24, 72, MAX_REOPEN_MS / HOUR_MS]
const SUGGESTED = { reopenWithin: '2h', leastVoters: 10, spares: 50 }

export function provisionFields(texts: Texts, draft: DraftContent, errors: FieldErrors): Html {
  const t = texts.provisions
  const option = (name: keyof typeof t.options, value: unknown, more?: Content): Html =>
    block({ class: 'option' }, [
      checkbox(`has-${name}`, t.options[name], value !== undefined && value !== false),
      more !== undefined && block({ class: 'if-ticked' }, more),
    ])
  const time = (name: 'latest' | 'earliest', value: unknown): Html =>
    timeFields(texts, { name, ...t[name], value: textIn(value) }, errors)
  const count = (name: 'leastVoters' | 'spares'): Html => {
    const value = textIn(draft[name] ?? SUGGESTED[name])
    return field({ name, ...t[name], value, type: 'number', more: { class: 'short' } }, errors)
  }
  return stack([
    heading(t.title),
    paragraph(t.story),
    option('latest', draft.latestClosing, [time('latest', draft.latestClosing), reopenField(texts, draft)]),
    option('earliest', draft.earliestClosing, [
      time('earliest', draft.earliestClosing),
      count('leastVoters'),
    ]),
    option('spares', draft.spares, count('spares')),
    option('withdrawals', draft.withdrawals),
    option('oneBallot', draft.oneBallot, remark(t.oneBallotHint)),
  ])
}

function reopenField(texts: Texts, { latestClosing, reopenWithin }: DraftContent): Html {
  const t = texts.provisions
  const chosen = latestClosing === undefined ? SUGGESTED.reopenWithin : textIn(reopenWithin)
  const options = [
    { value: '', text: t.noReopening },
    ...REOPEN_HOURS.map((hours) => ({ value: `${hours}h`, text: formatOf(texts).duration(hours * HOUR_MS) })),
  ]
  // The draft's file may state another duration.
  if (!options.some(({ value }) => value === chosen)) options.push({ value: chosen, text: chosen })
  return selectField({ name: 'reopenWithin', label: t.reopenWithin, chosen, options })
}

type Times = Pick<DraftContent, 'opensAt' | 'closesAt' | 'timeZone'>

/** Returns a local time of the draft in milliseconds; NaN if it is unfinished. */
function momentOf(value: unknown, { timeZone }: Times): number {
  const read = readTime(textIn(value), 0, timeZone)
  return read.ok ? read.value : Number.NaN
}

/** Reads the section. An option that is off is undefined, and an empty time gets its suggested value. */
export function provisionsFrom(form: Form, times: Times): ProvisionFields {
  const ifTicked = (name: string, value: unknown): unknown =>
    form.text(`has-${name}`) === 'yes' ? value : undefined
  const time = (name: string, suggested: number): string =>
    timeFrom(form, name) || (Number.isNaN(suggested) ? '' : fieldTime(suggested, times.timeZone))
  const [opens, closes] = [momentOf(times.opensAt, times), momentOf(times.closesAt, times)]
  return {
    latestClosing: ifTicked('latest', time('latest', closes + DAY_MS)),
    reopenWithin: ifTicked('latest', form.text('reopenWithin') || undefined),
    earliestClosing: ifTicked('earliest', time('earliest', (opens + closes) / 2)),
    leastVoters: ifTicked('earliest', storedNumber(form.text('leastVoters'))),
    spares: ifTicked('spares', storedNumber(form.text('spares'))),
    withdrawals: ifTicked('withdrawals', true),
    oneBallot: ifTicked('oneBallot', true),
  }
}

export function mistakesInProvisions(draft: DraftContent, texts: Texts): FieldErrors {
  const t = texts.provisions.mistakes
  const { opensAt, closesAt, earliestClosing, latestClosing, leastVoters, spares } = draft
  const isBefore = (one: unknown, other: unknown): boolean => momentOf(one, draft) < momentOf(other, draft)
  const isOutside = (value: unknown, least: number, most = Infinity): boolean =>
    value !== undefined && !(typeof value === 'number' && value >= least && value <= most)
  const errors: Record<string, string> = {}
  if (latestClosing !== undefined && !isBefore(closesAt, latestClosing)) errors['latest-date'] = t.latest
  if (
    earliestClosing !== undefined &&
    !(isBefore(opensAt, earliestClosing) && isBefore(earliestClosing, closesAt))
  )
    errors['earliest-date'] = t.earliest
  if (isOutside(leastVoters, MIN_EARLY_VOTERS))
    errors.leastVoters = t.leastVoters({ least: MIN_EARLY_VOTERS })
  if (isOutside(spares, 1, MAX_SPARES)) errors.spares = t.spares({ most: MAX_SPARES })
  if (spares !== undefined && accessOf(draft) !== 'letters') errors.spares = t.sparesNeedLetters
  return errors
}
