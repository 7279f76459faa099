/** Says where an election stands after all changes of plans, and who made them. */

import { storedCause, storedCauseText } from '../../../client/causes/index.ts'
import {
  agreedActs,
  agreedHeading,
  courseLines,
  originLines,
  provisionLines,
  standstillLines,
  withdrawalLines,
} from '../../../client/changes/index.ts'
import { type CertifiedGenesis, lacksPaperVotes, recordFigures } from '../../../client/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import {
  companionOf,
  type ElectionRecord,
  isRoster,
  isVoid,
  membershipOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { type ElementChild, element } from '../parts/element.ts'
import { bullets, linkTo, type ObserverLocale, section } from './parts.ts'

/** Names the status in a few words. */
export function statusText({ texts, plans }: ObserverLocale, record: ElectionRecord): string {
  const { states } = plans.changes
  const tallied = record.ending === undefined ? texts.phases.tallied : states.provisional
  return { ...texts.phases, ...states, 'on-hold': states.held, tallied }[statusOf(record)]
}

/** Describes the state of an election, with the changes that a reader of its result must know. */
export function statusParts(locale: ObserverLocale, record: ElectionRecord): readonly ElementChild[] {
  const { texts, plans } = locale
  const [standing, ...reasons] = standingLines(locale, record)
  const lines = [...reasons, ...courseLines(record, plans), ...withdrawalLines(record, plans)]
  const successor = record.course?.successor
  return [
    standing !== undefined && element('p', {}, element('strong', {}, standing)),
    ...lines.map((line) => element('p', {}, line)),
    successor !== undefined && element('p', {}, linkTo(successor, texts.toCopy)),
  ]
}

function standingLines(locale: ObserverLocale, record: ElectionRecord): readonly string[] {
  const { texts } = locale
  const { draft, roll } = record
  const status = statusOf(record)
  if (status === 'cancelled' || status === 'failed' || status === 'on-hold' || status === 'closed')
    return [statusText(locale, record)]
  // A meeting's roster never opens, so the ledger abandons it when the meeting ends.
  if (isRoster(record) && roll !== undefined) return isVoid(record) ? [texts.hall.over] : []
  if (isVoid(record))
    return [
      texts.standing.abandoned,
      texts.reason({ reason: storedCauseText(storedCause(record), locale.plans) }),
    ]
  if (exchangeIn(draft.questions) !== undefined) return [texts.exchange]
  if (status === 'decrypting' && record.mixing !== undefined) return [texts.mixing]
  const figures = recordFigures(record)
  if (status !== 'tallied' && status !== 'declared') return [texts.standing[status]]
  const hasTotals = figures.paper?.totals !== undefined
  if (lacksPaperVotes(figures)) return [hasTotals ? texts.withoutPaperRankings : texts.withoutPaper]
  if (hasTotals) return [texts.withPaper]
  // Only an older election can get paper totals for ever. A newer result says itself whether it is final.
  return [record.ending === undefined ? texts.standing.tallied : statusText(locale, record)]
}

/** Links to an election's series, and to the election that it corrects. */
export function originParts(
  { texts, plans }: ObserverLocale,
  record: ElectionRecord,
): readonly ElementChild[] {
  const member = membershipOf(record)
  const { corrects } = companionOf(record)
  return [
    member && element('p', {}, linkTo(member.id, originLines(record, plans)[0])),
    corrects && element('p', {}, linkTo(`${corrects}/details`, texts.corrected)),
  ]
}

/**
 * Lists the provisions, the registrars' acts and the standstills. Requests that lack signatures are left out, so that one
 * registrar cannot put a notice on the page.
 */
export function changeSections(
  { texts, plans, format }: ObserverLocale,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { headings } = plans.changes
  const history = agreedActs(record, genesis, plans).map(({ text, signers }) => {
    const names = signers.map(plans.name)
    const signed = texts.signedBy({ names: format.all(names) })
    return element('li', {}, text, names.length > 0 && element('span', { class: 'quiet' }, signed))
  })
  return [
    section(headings.provisions, bullets(provisionLines(record, plans))),
    section(
      agreedHeading(record, history.length, plans),
      history.length > 0 && element('ol', { class: 'rows' }, ...history),
    ),
    section(headings.standstills, bullets(standstillLines(record, plans))),
  ]
}
