/** The page on which a clerk asks for a change: a form, then a preview with the signature. */

import { withdrawnName } from '../../../../client/changes/index.ts'
import { utf8 } from '../../../../core/base/index.ts'
import { isPlainLine } from '../../../../core/election/rules/index.ts'
import {
  closingOf,
  type ElectionRecord,
  faultOfChange,
  MAX_CHANGE_REASON_BYTES,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { type ProposedChange, requestChanges, withdrawDrafts } from '../../../office/changes/requests.ts'
import { type Html, userText } from '../../../office/html.ts'
import { readTime } from '../../../office/reading/times.ts'
import { ACTS, type Act, candidatesOf, movesTo, type Scope, subjectsOf } from '../../model/changes/acts.ts'
import type { DeskElection } from '../../model/situation.ts'
import { isPassphrase } from '../../store/keys.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { actions, paragraph, stack } from '../frame/components.ts'
import { button, choices, electionForm, field, hidden, passphraseField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { fieldTime, timeFields, timeFrom } from '../frame/time-fields.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { proposalHtml, zoneOf } from './parts.ts'
import { beginSigning, scopeOf } from './scope.ts'

export const askPage: Page = electionPage({
  path: 'change',
  show: answer,
  submit: answer,
  readsAnew: true,
  waitsFor: ['changes'],
})

interface Asking {
  readonly request: PageRequest
  readonly act: Act
  readonly scope: Scope
  readonly records: readonly ElectionRecord[]
}

/** The fields that the preview passes on. */
const TYPED = ['reason', 'end-date', 'end-time', 'candidate']

async function answer(request: PageRequest, election: DeskElection, form?: Form): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid } = election
  const t = texts.plans
  const back = [linkTo('changes', { election: uuid }), t.title] as const
  const act = ACTS.find((one) => one === (form?.text('act') ?? query.act))
  const scope = await scopeOf(request, election)
  const records = act === undefined ? [] : subjectsOf(act, scope, election.situation)
  if (act === undefined || records.length === 0) return { title: t.title, back, body: paragraph(t.refused) }
  const asking = { request, act, scope, records }
  const screen = (content: Html, errors: FieldErrors): Screen => ({
    title: t.acts[act].name,
    back,
    errors,
    body: electionForm('change', uuid, [hidden('act', act), content]),
  })
  const writing = (errors: FieldErrors): Screen => screen(fieldsOf(asking, errors, form), errors)
  if (form === undefined || form.text('does') === 'edit') return writing({})

  const reason = form.text('reason')
  const wishes = wishesIn(asking, form)
  const wrong = mistakesIn(asking, wishes, reason)
  if (Object.keys(wrong).length > 0) return writing(wrong)
  for (const { record, change } of wishes) {
    const fault = faultOfChange(record, change, now)
    if (fault !== undefined) return writing({ '': `${t.refused} (${record.draft.name}: ${fault})` })
  }

  const office = act === 'draft' ? 'administrator' : 'registrar'
  const seen = [reason, wishes.map(({ record, change }) => [record.draft.uuid, change])]
  const preview = async (errors: FieldErrors): Promise<Screen> => {
    const content = stack([
      await proposalHtml(request, scope, { act, wishes, reason }),
      TYPED.map((name) => hidden(name, form.text(name))),
      seenField(seen),
      passphraseField(texts, office, errors, act === 'draft' ? 'now' : 'signed'),
      actions(button(t.sign, 'sign'), button(texts.back, 'edit', 'secondary')),
    ])
    return screen(content, errors)
  }
  if (form.text('does') !== 'sign') return preview({})
  if (!wasSeen(form, seen)) return preview({ '': t.outdated })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(request.folder, office, passphrase)))
    return preview({ passphrase: texts.errors['passphrase-wrong'] })
  return beginSigning(request, { uuid, scope, office, passphrase }, (connection, key, timeoutS) =>
    act === 'draft'
      ? withdrawDrafts(connection, records, reason, key, timeoutS)
      : requestChanges(connection, wishes, reason, key, timeoutS),
  )
}

function fieldsOf(asking: Asking, errors: FieldErrors, form?: Form): Html {
  const { request, act, records } = asking
  const { texts } = request
  const t = texts.plans
  const end = form ? timeFrom(form, 'end') : fieldTime(closingOf(records[0]!), zoneOf(records[0]!))
  return stack([
    paragraph(t.acts[act].story),
    (act === 'move' || act === 'reopen') &&
      timeFields(texts, { name: 'end', label: t.newEnd, hint: rangeOf(asking).text, value: end }, errors),
    act === 'withdraw' &&
      choices(
        {
          name: 'candidate',
          legend: t.candidate,
          value: form?.text('candidate') ?? '',
          options: withdrawals(asking),
        },
        errors,
      ),
    field({ name: 'reason', label: t.reason, hint: t.reasonHint, value: form?.text('reason') ?? '' }, errors),
    actions(button(texts.continue, 'check')),
  ])
}

/** Returns the times between which all the elections can close, and a sentence that names them. */
function rangeOf({ request: { texts, now }, records }: Asking): { from: number; to: number; text: string } {
  const ranges = records.flatMap((record) => provisionsOf(record).closing ?? [])
  const from = Math.max(now, ...ranges.map(({ earliest }) => earliest))
  const to = Math.min(...ranges.map(({ latest }) => latest))
  const at = (time: number): string => formatOf(texts).timeInZone(time, zoneOf(records[0]!))
  return { from, to, text: texts.plans.range({ from: at(from), to: at(to) }) }
}

interface Candidate {
  readonly value: string
  readonly text: Html
  readonly hint: Html
  readonly wishes: readonly ProposedChange[]
}

/** Lists the candidates. A candidate withdraws from all groups of a poll, but from only one ballot paper. */
function withdrawals({ request, scope, records }: Asking): readonly Candidate[] {
  const all = new Map<string, Candidate>()
  for (const record of records)
    for (const change of candidatesOf(record, request.now)) {
      const { draft } = record
      const value = [
        scope.isPoll ? 'all' : draft.uuid,
        change.question,
        change.answer,
        change.candidate,
      ].join()
      const { question } = draft.questions[change.question]!
      all.set(value, {
        value,
        text: userText(withdrawnName(change, draft)),
        hint: userText(scope.own.length > 1 ? `${draft.name}: ${question}` : question),
        wishes: [...(all.get(value)?.wishes ?? []), { record, change }],
      })
    }
  return [...all.values()]
}

/** Reads the change from the form. Returns no wishes if the time or the candidate is wrong. */
function wishesIn(asking: Asking, form: Form): readonly ProposedChange[] {
  const { request, act, records } = asking
  if (act === 'withdraw')
    return withdrawals(asking).find(({ value }) => value === form.text('candidate'))?.wishes ?? []
  if (act === 'move' || act === 'reopen') {
    const end = readTime(timeFrom(form, 'end'), request.now, zoneOf(records[0]!))
    const { from, to } = rangeOf(asking)
    return end.ok && end.value >= from && end.value <= to ? movesTo(records, end.value) : []
  }
  const kind = act === 'close' || act === 'count' ? 'close' : 'cancel'
  return records.map((record) => ({ record, change: { kind } }))
}

function mistakesIn(asking: Asking, wishes: readonly ProposedChange[], reason: string): FieldErrors {
  const t = asking.request.texts.plans
  const errors: Record<string, string> = {}
  if (wishes.length === 0 && asking.act === 'withdraw') errors.candidate = t.candidate
  else if (wishes.length === 0) errors['end-date'] = rangeOf(asking).text
  if (!isPlainLine(reason)) errors.reason = t.noReason
  if (utf8(reason).length > MAX_CHANGE_REASON_BYTES) errors.reason = t.longReason
  return errors
}
