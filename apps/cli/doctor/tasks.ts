/** Shows the operator's tasks as results. */
import { adviseOnConfinement, describeConfinement } from '../../../node/monitoring/health/confinement.ts'
import type { OperatorTask, OperatorTaskCode } from '../../../node/monitoring/health/operator-tasks.ts'
import type { Confinement } from '../../../node/system/sandbox/confinement.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { type DoctorResult, resultMakers } from './check-results.ts'

/** The tasks that the command sees in the home's files. It has only the node's word for the others. */
const SEEN: readonly OperatorTaskCode[] = ['decryption', 'damage', 'restart', 'certificate', 'backup']

export function taskResults(tasks: readonly OperatorTask[]): readonly DoctorResult[] {
  return tasks.flatMap(({ code, urgency, text, command }) => {
    // The check `protocol` has its own results for this one.
    if (code === 'release') return []
    const basis = SEEN.includes(code) ? 'seen' : 'claimed'
    const instead =
      code === 'certificate'
        ? "the node's log has each attempt to get one"
        : 'psephos status shows if it lasts'
    const advice = command.startsWith('psephos doctor') ? instead : oneLine(command)
    return [resultMakers('health', basis)[urgency === 'now' ? 'fail' : 'warn'](text, advice)]
  })
}

/** For a node that has no task `confinement`. So the result is no warning, even if the web server is not confined. */
export function confinementResult(confinement: Confinement, home: string): DoctorResult {
  const { ok, notChecked } = resultMakers('health', 'claimed')
  const text = `the web server is ${describeConfinement(confinement)}`
  return confinement.isConfined ? ok(text) : notChecked(text, adviseOnConfinement(confinement, home).advice)
}
