/** Words the requests of registrars for an election's records. */
import {
  type ElectionDraft,
  type ElectionRecord,
  type Act as LedgerAct,
  madeChanges,
  provisionsOf,
} from '../../core/ledger/index.ts'
import { changeText, ENGLISH_CHANGES } from '../changes/index.ts'
import { answerNames } from '../rules/index.ts'

/** Names an act. The reason comes last, because it is the signer's own text. */
export function requestText(act: LedgerAct, reason: string, draft: ElectionDraft): string {
  const named = changeText(act, draft, { ...ENGLISH_CHANGES, timeZone: 'UTC' }) + detailsOf(act, draft)
  return reason === '' ? named : `${named}. ${reasonText(reason)}`
}

function detailsOf(act: LedgerAct, { questions }: ElectionDraft): string {
  if (act.kind === 'unstrike') return ` (voters: ${act.voters.length + act.tickets.length})`
  if (act.kind !== 'declare') return ''
  const lots = act.lots.map(({ question, order }) => {
    const names = answerNames(questions[question]!)
    return `, with a lot in question ${question + 1}: ${order.map((answer) => `“${names[answer]}”`).join(' before ')}`
  })
  return (act.acceptsDifference ? ', accepting its uncertain ballots' : '') + lots.join('')
}

export function reasonText(reason: string): string {
  return ENGLISH_CHANGES.changes.reason({ reason })
}

/** Whether the draft provides for changes, or the election was cancelled. */
export function isChangeable(record: ElectionRecord): boolean {
  const { closing, opensByHand, spares, withdrawals, returnCodes } = provisionsOf(record)
  const powers = [closing, opensByHand, spares, withdrawals, returnCodes]
  return powers.some((power) => power !== undefined) || madeChanges(record).length > 0
}
