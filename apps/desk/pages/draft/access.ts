/**
 * The parts of a draft's form and preview that say how voters get onto the roll, and when an exchange takes
 * place.
 */

import { ok, type Refusal, type Result } from '../../../../core/base/index.ts'
import type { ElectionDraft } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { withoutExchange } from '../../../office/drafts/exchange-field.ts'
import {
  type ExchangePlan,
  type ExchangeSurroundings,
  planExchanges,
} from '../../../office/drafts/exchange-plan.ts'
import { type Html, html } from '../../../office/html.ts'
import { EXCHANGE_VOTERS_MIN } from '../../../office/limits.ts'
import { ACCESSES, accessOf, type DraftContent } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { list, paragraph, stack } from '../frame/components.ts'
import { choices } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import type { FieldErrors } from '../page.ts'

export function accessField(texts: Texts, draft: DraftContent, errors: FieldErrors): Html {
  const t = texts.enrolment
  const options = ACCESSES.map((value) => ({ value, ...t.access[value] }))
  return choices({ name: 'access', legend: t.howToEnter, value: accessOf(draft), options }, errors)
}

/**
 * Reads the form field that says how voters get onto the roll. If the draft already has times for its
 * exchange, they are kept, because they can only be set in the draft's file.
 */
export function exchangeFrom(form: Form, { exchange }: DraftContent): DraftContent['exchange'] {
  const access = form.text('access')
  if (access === 'log-in') return false
  if (access !== 'hidden') return undefined
  return typeof exchange === 'object' ? exchange : true
}

/**
 * Plans a draft's exchange. For a poll, returns the plan for the first group of voters. Returns undefined if
 * the draft has no exchange. Returns a refusal if the exchange cannot be planned, for example because voting
 * opens too soon.
 */
export function planOf(
  content: DraftContent,
  draft: ElectionDraft,
  surroundings: Pick<ExchangeSurroundings, 'now' | 'parameters' | 'listed' | 'isLarge'>,
): Result<ExchangePlan | undefined, Refusal> {
  const read = withoutExchange(content)
  if (!read.ok) return read
  const { exchange, ofElectorates = [exchange] } = read.value
  const elections = ofElectorates.flatMap((one) => (one ? [{ election: draft, exchange: one }] : []))
  const plans = planExchanges(elections, { ...surroundings, timeZone: content.timeZone })
  return plans.ok ? ok(plans.value[0]) : plans
}

/**
 * Returns the steps that come before voting opens, with their deadlines, as rows for the `facts` component.
 */
export function accessFacts(
  texts: Texts,
  content: DraftContent,
  draft: ElectionDraft,
  plan: ExchangePlan | undefined,
): readonly (readonly [string, Html])[] {
  const t = texts.enrolment
  const access = accessOf(content)
  const isForGroups = content.electorates !== undefined
  const hint = isForGroups && access === 'hidden' ? t.oneVoteEach : t.access[access].hint
  const row = [t.howToEnter, html`${t.access[access].text}<br>${hint}`] as const
  if (access === 'letters') return []
  const at = (time: number): string => formatOf(texts).timeInZone(time, content.timeZone)
  if (plan === undefined) return [row, [t.schedule, html`${t.enrolBefore({ time: at(draft.opensAt) })}`]]
  const { first, reserve, sizes, safeOpensAt, safeExchangeAt, signingMs } = plan
  const few = sizes.flatMap(({ voters = EXCHANGE_VOTERS_MIN }) =>
    voters < EXCHANGE_VOTERS_MIN ? [voters] : [],
  )
  const steps = [
    t.enrolBefore({ time: at(first.opensAt) }),
    t.exchangeAt({ from: at(first.opensAt), to: at(first.closesAt) }),
    ...(reserve === undefined ? [] : [t.reserveAt({ time: at(reserve.opensAt) })]),
    t.listBefore({ time: at(draft.opensAt) }),
  ]
  const warned =
    few.length === 0 ? row[1] : html`${row[1]}<br><strong>${t.fewAlike({ sizes: few.join(', ') })}</strong>`
  const tight = [
    ...(safeOpensAt === undefined ? [] : [t.tightExchange({ time: at(safeOpensAt) })]),
    ...(safeExchangeAt === undefined ? [] : [t.earlyExchange({ time: at(safeExchangeAt) })]),
    ...(signingMs === undefined ? [] : [t.shortSigning]),
  ].map((text) => paragraph(html`<strong>${text}</strong>`))
  return [
    [row[0], warned],
    [t.schedule, stack([list(steps), tight])],
  ]
}
