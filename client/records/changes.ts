/** Describes the requests of registrars for an election's records. */

import { madeChanges, provisionsOf } from '../../core/ledger/record/course.ts'
import type { ElectionDraft, ElectionRecord } from '../../core/ledger/types.ts'
import type { MeantAct } from '../changes/lines.ts'
import { answerNames } from '../rules/lines.ts'
import { type PhraseValue, phrase } from './phrases.ts'

/** Names an act. The reason comes last, because it is the signer's own text. */
export function requestPhrase(act: MeantAct, reason: string, draft: ElectionDraft): PhraseValue {
  const request = describeRequest(act, draft)
  return reason === '' ? request : phrase('withReason', { request, reason: { statedReason: reason } })
}

function describeRequest(act: MeantAct, { questions }: ElectionDraft): PhraseValue {
  let request: PhraseValue = { change: act, questions }
  if (act.kind === 'unstrike')
    return phrase('withVoters', { request, voters: act.voters.length + act.tickets.length })
  if (act.kind !== 'declare') return request

  if (act.acceptsDifference) request = phrase('withDifference', { request })
  for (const { question, order } of act.lots) {
    const names = answerNames(questions[question]!)
    const items = order.map((answer) => phrase('quoted', { name: names[answer] ?? '' }))
    request = phrase('withLot', { request, question: question + 1, order: { items, joinedBy: 'before' } })
  }
  return request
}

/** Whether the draft provides for changes, or the election was cancelled. */
export function isChangeable(record: ElectionRecord): boolean {
  const { closing, opensByHand, spares, withdrawals, returnCodes } = provisionsOf(record)
  const powers = [closing, opensByHand, spares, withdrawals, returnCodes]
  return powers.some((power) => power !== undefined) || madeChanges(record).length > 0
}
