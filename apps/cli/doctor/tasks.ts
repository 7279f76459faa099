/** Shows the operator's tasks as results. */
import type { OperatorTask, OperatorTaskCode } from '../../../node/monitoring/index.ts'
import { oneLine } from '../../office/base/index.ts'
import { type CheckBasis, type DoctorResult, resultMakers } from './check-results.ts'

/** How the command knows of each task. The check `protocol` has its own results for `release`. */
const BASES: Readonly<Record<OperatorTaskCode, CheckBasis | undefined>> = {
  decryption: 'seen',
  damage: 'seen',
  restart: 'seen',
  certificate: 'seen',
  backup: 'seen',
  recovery: 'claimed',
  motion: 'claimed',
  copy: 'claimed',
  clock: 'claimed',
  port: 'claimed',
  limit: 'claimed',
  keys: 'claimed',
  retired: 'claimed',
  log: 'claimed',
  visitors: 'claimed',
  release: undefined,
  protocol: 'claimed',
}

export function taskResults(tasks: readonly OperatorTask[]): readonly DoctorResult[] {
  return tasks.flatMap(({ code, urgency, text, command }) => {
    const basis = BASES[code]
    if (basis === undefined) return []
    const instead =
      code === 'certificate'
        ? "the node's log has each attempt to get one"
        : 'psephos status shows if it lasts'
    const advice = command.startsWith('psephos doctor') ? instead : oneLine(command)
    return [resultMakers('health', basis)[urgency === 'now' ? 'fail' : 'warn'](text, advice)]
  })
}
