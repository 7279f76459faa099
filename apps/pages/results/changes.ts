/** Says where an election stands after all changes of plans, and who made them. */
import {
  courseLines,
  madeText,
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
  hasResult,
  isRoster,
  isVoid,
  madeChanges,
  membershipOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { type Child, element } from '../parts/element.ts'
import { bullets, linkTo, section, type Words } from './words.ts'

/** Names the status in a few words. */
export function statusText({ texts, plans }: Words, record: ElectionRecord): string {
  const { cancelled, held } = plans.changes.states
  return { ...texts.phases, cancelled, 'on-hold': held }[statusOf(record)]
}

/** Whether voting has begun, and its ballots can count. */
export function hasTurnout(record: ElectionRecord): boolean {
  return record.board !== undefined && !isVoid(record)
}

/** Describes the state of an election, with the changes that a reader of its result must know. */
export function standingParts(words: Words, record: ElectionRecord): readonly Child[] {
  const { texts, plans } = words
  const [standing, ...reasons] = standingLines(words, record)
  const lines = [...reasons, ...courseLines(record, plans), ...withdrawalLines(record, plans)]
  const successor = record.course?.successor
  return [
    standing !== undefined && element('p', {}, element('strong', {}, standing)),
    ...lines.map((line) => element('p', {}, line)),
    successor !== undefined && element('p', {}, linkTo(successor, texts.toCopy)),
  ]
}

function standingLines(words: Words, record: ElectionRecord): readonly string[] {
  const { texts } = words
  const { reason, draft, roll } = record
  const status = statusOf(record)
  if (status === 'cancelled' || status === 'on-hold') return [statusText(words, record)]
  // A meeting's roster never opens, so the ledger abandons it when the meeting ends.
  if (isRoster(record) && roll !== undefined) return isVoid(record) ? [texts.hall.over] : []
  if (isVoid(record)) return [texts.standing.abandoned, ...(reason ? [texts.reason({ reason })] : [])]
  if (exchangeIn(draft.questions) !== undefined) return [texts.exchange]
  if (status === 'decrypting' && record.mixing !== undefined) return [texts.mixing]
  const figures = recordFigures(record)
  if (!hasResult(record)) return [texts.standing[status]]
  if (!lacksPaperVotes(figures)) return [figures.paper?.totals ? texts.withPaper : texts.standing.tallied]
  return [figures.paper?.totals === undefined ? texts.withoutPaper : texts.withoutPaperRankings]
}

/** Links to an election's series, and to the election that it corrects. */
export function originParts({ plans }: Words, record: ElectionRecord): readonly Child[] {
  const ids = [membershipOf(record)?.id, companionOf(record).corrects].filter((id) => id !== undefined)
  return originLines(record, plans).map((line, i) => element('p', {}, linkTo(ids[i]!, line)))
}

/**
 * Lists the provisions, changes and standstills. Requests that lack signatures are left out, so that one
 * registrar cannot put a notice on the page.
 */
export function changeSections(
  { texts, plans, format }: Words,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): readonly Child[] {
  const { headings } = plans.changes
  const { draft } = record
  const history = madeChanges(record).map((made) => {
    const names = made.signers.map((i) => plans.name(genesis.nameOf('registrar', draft.registrars[i]!) ?? ''))
    const signed = texts.signedBy({ names: format.all(names) })
    return element(
      'li',
      {},
      madeText(made, draft, plans),
      names.length > 0 && element('span', { class: 'quiet' }, signed),
    )
  })
  return [
    section(headings.provisions, bullets(provisionLines(record, plans))),
    section(headings.history, history.length > 0 && element('ol', { class: 'rows' }, ...history)),
    section(headings.standstills, bullets(standstillLines(record, plans))),
  ]
}
