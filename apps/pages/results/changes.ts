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
  isRoster,
  madeChanges,
  membershipOf,
} from '../../../core/ledger/index.ts'
import { type Child, element } from '../parts/element.ts'
import { bullets, linkTo, section, type Words } from './words.ts'

/** Names the phase in a few words. The ledger calls a cancelled election abandoned, and one on hold open. */
export function phaseText({ texts, plans }: Words, { phase, course }: ElectionRecord): string {
  if (course?.cancelledAt !== undefined) return plans.changes.states.cancelled
  return course?.heldUntil === undefined ? texts.phases[phase] : plans.changes.states.held
}

export function takesBallots({ phase, course }: ElectionRecord): boolean {
  return phase === 'open' && course?.heldUntil === undefined
}

/** Whether voting has begun, and its ballots can count. */
export function hasTurnout({ board, phase }: ElectionRecord): boolean {
  return board !== undefined && phase !== 'abandoned'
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
  const { phase, course, reason, draft, roll } = record
  if (course?.cancelledAt !== undefined || course?.heldUntil !== undefined) return [phaseText(words, record)]
  // A meeting's roster never opens, so the ledger abandons it when the meeting ends.
  if (isRoster(record) && roll !== undefined) return phase === 'abandoned' ? [texts.hall.over] : []
  if (phase === 'abandoned') return [texts.standing.abandoned, ...(reason ? [texts.reason({ reason })] : [])]
  if (exchangeIn(draft.questions) !== undefined) return [texts.exchange]
  if (phase === 'decrypting' && record.mixing !== undefined) return [texts.mixing]
  const figures = recordFigures(record)
  if (phase !== 'tallied' || !lacksPaperVotes(figures)) return [texts.standing[phase]]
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
