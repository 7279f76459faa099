/** The tasks that arise when plans change. */
import { type ElectionRecord, statusOf } from '../../../../core/ledger/index.ts'
import { registrarIndex } from '../../../office/changes/requests.ts'
import { awaitedBy, waitingRequests } from '../../../office/changes/standing.ts'
import { isRegistrar, type Rule, todo } from './task.ts'

/** Whether a request in one of these elections waits for this registrar's signature. */
export function isAsked(records: readonly ElectionRecord[], publicKey: Uint8Array, now: number): boolean {
  return waitingRequests(records, now).some((one) =>
    awaitedBy(one).includes(registrarIndex(one.record, { publicKey })),
  )
}

const requests: Rule = ({ election, papers, registrar, now }) => {
  const records = (papers ?? (election ? [election] : [])).map(({ record }) => record)
  if (waitingRequests(records, now).length === 0) return undefined
  return registrar && isAsked(records, registrar, now)
    ? todo('requests')
    : { id: 'requests', state: 'awaited' }
}

const hold: Rule = (situation) => {
  const record = situation.election?.record
  if (record === undefined || statusOf(record) !== 'on-hold' || !isRegistrar(situation)) return undefined
  return situation.now < (record.course?.reopenUntil ?? 0) ? todo('hold') : undefined
}

export const CHANGES: readonly Rule[] = [requests, hold]
