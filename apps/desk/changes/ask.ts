/** The page on which a clerk asks for a change: a form, then a preview with the signature. */

import { withdrawnName } from '../../../client/changes/index.ts'
import { utf8 } from '../../../core/base/index.ts'
import { isPlainLine } from '../../../core/election/rules/index.ts'
import {
  closingOf,
  type ElectionRecord,
  faultOfChange,
  MAX_CHANGE_REASON_BYTES,
  provisionsOf,
} from '../../../core/ledger/index.ts'
import { requestChanges, type Wish, withdrawDrafts } from '../../office/changes/requests.ts'
import { foreign, type Html } from '../../office/html.ts'
import { readTime } from '../../office/reading/times.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, paragraph, stack } from '../frame/components.ts'
import { button, choices, electionForm, field, hidden, passphraseField } from '../frame/fields.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { fieldTime, timeFields, timeFrom } from '../frame/time-fields.ts'
import { isPassphrase } from '../keys/offices.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { ACTS, type Act, candidatesOf, movesTo, type Scope, subjectsOf } from './acts.ts'
import { proposalHtml, zoneOf } from './parts.ts'
import { beginSigning, scopeOf } from './scope.ts'

export const askPage: Page = electionPage({
  path: 'change',
  show: answer,
  take: answer,
  readsAnew: true,
  waitsFor: ['changes'],
})

interface Asking {
  readonly visit: Visit
  readonly act: Act
  readonly scope: Scope
  readonly records: readonly ElectionRecord[]
}

/** The fields that the preview passes on. */
const TYPED = ['reason', 'end-date', 'end-time', 'candidate']

async function answer(visit: Visit, election: ElectionVisit, sent?: Form): Promise<Answer> {
  const { texts, query, now } = visit
  const { uuid } = election
  const t = texts.plans
  const back = [linkTo('changes', { election: uuid }), t.title] as const
  const act = ACTS.find((one) => one === (sent?.text('act') ?? query.act))
  const scope = await scopeOf(visit, election)
  const records = act === undefined ? [] : subjectsOf(act, scope, election.situation)
  if (act === undefined || records.length === 0) return { title: t.title, back, body: paragraph(t.refused) }
  const asking = { visit, act, scope, records }
  const screen = (content: Html, mistakes: Mistakes): Screen => ({
    title: t.acts[act].name,
    back,
    mistakes,
    body: electionForm('change', uuid, [hidden('act', act), content]),
  })
  const writing = (mistakes: Mistakes): Screen => screen(fieldsOf(asking, mistakes, sent), mistakes)
  if (sent === undefined || sent.text('does') === 'edit') return writing({})

  const reason = sent.text('reason')
  const wishes = wishesIn(asking, sent)
  const wrong = mistakesIn(asking, wishes, reason)
  if (Object.keys(wrong).length > 0) return writing(wrong)
  for (const { record, change } of wishes) {
    const fault = faultOfChange(record, change, now)
    if (fault !== undefined) return writing({ '': `${t.refused} (${record.draft.name}: ${fault})` })
  }

  const office = act === 'draft' ? 'administrator' : 'registrar'
  const seen = [reason, wishes.map(({ record, change }) => [record.draft.uuid, change])]
  const preview = async (mistakes: Mistakes): Promise<Screen> => {
    const content = stack([
      await proposalHtml(visit, scope, { act, wishes, reason }),
      TYPED.map((name) => hidden(name, sent.text(name))),
      seenField(seen),
      passphraseField(texts, office, mistakes, act === 'draft' ? 'now' : 'signed'),
      actions(button(t.sign, 'sign'), button(texts.back, 'edit', 'secondary')),
    ])
    return screen(content, mistakes)
  }
  if (sent.text('does') !== 'sign') return preview({})
  if (!wasSeen(sent, seen)) return preview({ '': t.outdated })
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(visit.folder, office, passphrase)))
    return preview({ passphrase: texts.errors['passphrase-wrong'] })
  return beginSigning(visit, { uuid, scope, office, passphrase }, (connection, key, timeoutS) =>
    act === 'draft'
      ? withdrawDrafts(connection, records, reason, key, timeoutS)
      : requestChanges(connection, wishes, reason, key, timeoutS),
  )
}

function fieldsOf(asking: Asking, mistakes: Mistakes, sent?: Form): Html {
  const { visit, act, records } = asking
  const { texts } = visit
  const t = texts.plans
  const end = sent ? timeFrom(sent, 'end') : fieldTime(closingOf(records[0]!), zoneOf(records[0]!))
  return stack([
    paragraph(t.acts[act].story),
    (act === 'move' || act === 'reopen') &&
      timeFields(texts, { name: 'end', label: t.newEnd, hint: rangeOf(asking).text, value: end }, mistakes),
    act === 'withdraw' &&
      choices(
        {
          name: 'candidate',
          legend: t.candidate,
          value: sent?.text('candidate') ?? '',
          options: withdrawals(asking),
        },
        mistakes,
      ),
    field(
      { name: 'reason', label: t.reason, hint: t.reasonHint, value: sent?.text('reason') ?? '' },
      mistakes,
    ),
    actions(button(texts.continue, 'check')),
  ])
}

/** Returns the times between which all the elections can close, and a sentence that names them. */
function rangeOf({ visit: { texts, now }, records }: Asking): { from: number; to: number; text: string } {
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
  readonly wishes: readonly Wish[]
}

/** Lists the candidates. A candidate withdraws from all groups of a poll, but from only one ballot paper. */
function withdrawals({ visit, scope, records }: Asking): readonly Candidate[] {
  const all = new Map<string, Candidate>()
  for (const record of records)
    for (const change of candidatesOf(record, visit.now)) {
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
        text: foreign(withdrawnName(change, draft)),
        hint: foreign(scope.own.length > 1 ? `${draft.name}: ${question}` : question),
        wishes: [...(all.get(value)?.wishes ?? []), { record, change }],
      })
    }
  return [...all.values()]
}

/** Reads the change from the form. Returns no wishes if the time or the candidate is wrong. */
function wishesIn(asking: Asking, sent: Form): readonly Wish[] {
  const { visit, act, records } = asking
  if (act === 'withdraw')
    return withdrawals(asking).find(({ value }) => value === sent.text('candidate'))?.wishes ?? []
  if (act === 'move' || act === 'reopen') {
    const end = readTime(timeFrom(sent, 'end'), visit.now, zoneOf(records[0]!))
    const { from, to } = rangeOf(asking)
    return end.ok && end.value >= from && end.value <= to ? movesTo(records, end.value) : []
  }
  const kind = act === 'close' || act === 'count' ? 'close' : 'cancel'
  return records.map((record) => ({ record, change: { kind } }))
}

function mistakesIn(asking: Asking, wishes: readonly Wish[], reason: string): Mistakes {
  const t = asking.visit.texts.plans
  const mistakes: Record<string, string> = {}
  if (wishes.length === 0 && asking.act === 'withdraw') mistakes.candidate = t.candidate
  else if (wishes.length === 0) mistakes['end-date'] = rangeOf(asking).text
  if (!isPlainLine(reason)) mistakes.reason = t.noReason
  if (utf8(reason).length > MAX_CHANGE_REASON_BYTES) mistakes.reason = t.longReason
  return mistakes
}
