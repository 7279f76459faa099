/** The tasks while people vote. */
import {
  hasCountBegun,
  isDraft,
  isUnderWay,
  isVoid,
  statusOf,
  takesBallots,
} from '../../../../core/ledger/index.ts'
import { recordsOf } from '../members.ts'
import { mayLackStrikes } from '../paper/status.ts'
import { hasDigits, isReturnKeyDue } from './digits.ts'
import { blocked, done, isRegistrar, type Rule, requestsIn, todo, waiting } from './task.ts'

const voting: Rule = (situation) => {
  const { slowest } = situation
  if (slowest === undefined) return blocked('voting', 'not-published')
  if (hasCountBegun(slowest.record)) return done('voting')
  if (isDraft(slowest.record))
    return blocked('voting', isReturnKeyDue(situation) ? 'no-return-key' : 'not-ready')
  if (statusOf(slowest.record) === 'on-hold') return { id: 'voting', state: 'awaited', obstacle: 'held' }
  return { id: 'voting', state: takesBallots(slowest.record) ? 'running' : 'awaited' }
}

const hold: Rule = (situation) => {
  const record = situation.slowest?.record
  if (record === undefined || statusOf(record) !== 'on-hold' || !isRegistrar(situation)) return undefined
  return situation.now < (record.course?.reopenUntil ?? 0) ? todo('hold') : undefined
}

/** The task of striking off the people who vote on paper. It is optional while the desk knows of none. */
const paper: Rule = (situation) => {
  const { slowest, files } = situation
  const records = recordsOf(situation)
  if (records.every((one) => isDraft(one) || isVoid(one)) || !isRegistrar(situation)) return undefined
  const { step, waiting: unsent = 0, sent = 0, isChecked } = files.paper ?? {}
  if (hasCountBegun(slowest!.record)) {
    if (step !== undefined) return todo('paper')
    if (unsent + sent === 0) return undefined
    return isChecked || (unsent === 0 && !mayLackStrikes(records)) ? done('paper') : todo('paper')
  }
  if (step === undefined) {
    if (!files.allowsPaper) return { ...todo('paper'), isOptional: true }
    return records.some(isUnderWay) ? todo('paper') : { id: 'paper', state: 'awaited' }
  }
  const [request] = requestsIn(situation, 'strikes')
  return request && step === 'awaits-others'
    ? waiting('paper', request, situation)
    : { ...todo('paper'), request }
}

/** The task of helping voters with wrong check numbers. Voters can also call after the closing. */
const calls: Rule = (situation) =>
  hasDigits(situation) && situation.slowest!.record.board !== undefined
    ? { ...todo('calls'), isOptional: true }
    : undefined

export const DURING: readonly Rule[] = [hold, voting, calls, paper]
