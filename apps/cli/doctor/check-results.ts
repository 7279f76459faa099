/** Defines the results of `psephos doctor`, and writes them for people. */

import { countWhere } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { shorten } from '../../../node/system/terminal/wrap.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../office/base/format/wording.ts'
import type { OutputPassage } from '../layout/layout.ts'
import { withoutPeerIds } from '../peer-names.ts'
import { TEXT_LENGTH_MAX } from './limits.ts'

/** The checks, in the order of the output. Each has at least one result. */
const CHECKS = [
  'name',
  'ports',
  'certificate',
  'pages',
  'network',
  'blocks',
  'protocol',
  'clock',
  'health',
  'backup',
] as const

type Check = (typeof CHECKS)[number]

/** How the command knows: it has `seen` it, a quorum has `certified` it, or the node has only `claimed` it. */
export type CheckBasis = 'seen' | 'certified' | 'claimed'

export interface DoctorResult {
  readonly check: Check
  readonly state: 'ok' | 'warn' | 'fail' | 'not-checked'
  /** Absent if it was not checked. */
  readonly basis?: CheckBasis
  readonly text: string
  /** What to do. Absent if the state is `ok`. */
  readonly advice?: string
}

export interface Verdicts {
  ok(text: string): DoctorResult
  warn(text: string, advice: string): DoctorResult
  fail(text: string, advice: string): DoctorResult
  notChecked(text: string, advice: string): DoctorResult
}

/** Returns the makers of a check's results. A text may quote a server, but advice must not. */
export function resultMakers(check: Check, basis: CheckBasis = 'seen'): Verdicts {
  const maker =
    (state: DoctorResult['state']) =>
    (text: string, advice?: string): DoctorResult =>
      present({
        check,
        state,
        basis: state === 'not-checked' ? undefined : basis,
        text: oneLine(shorten(text, TEXT_LENGTH_MAX)),
        advice,
      })
  return { ok: maker('ok'), warn: maker('warn'), fail: maker('fail'), notChecked: maker('not-checked') }
}

/** The makers of the checks that several files have. */
export const PORTS: Verdicts = resultMakers('ports')
export const PAGES: Verdicts = resultMakers('pages')

/** Whether one of the results is of this check, and has this state. */
export function hasFinding(
  findings: readonly DoctorResult[],
  check: Check,
  state: DoctorResult['state'],
): boolean {
  return findings.some((finding) => finding.check === check && finding.state === state)
}

const SEE_ABOVE = 'follow the advice for the earlier checks'

/** Sorts the results, and adds one for each check that the command did not reach. */
export function completeResults(findings: readonly DoctorResult[]): readonly DoctorResult[] {
  return CHECKS.flatMap((check) => {
    const results = findings.filter((finding) => finding.check === check)
    return results.length > 0
      ? results
      : [resultMakers(check).notChecked('an earlier check did not pass', SEE_ABOVE)]
  })
}

/** Writes a row for each result. For a person, advice starts further left, and addresses are short. */
export function resultsView(
  findings: readonly DoctorResult[],
  { isForPerson: isNarrow, stress }: Wording = FOR_SCRIPTS,
): readonly OutputPassage[] {
  const labels = { ok: 'ok', warn: stress('warning'), fail: stress('failed'), 'not-checked': 'not checked' }
  const width = labels['not-checked'].length
  const lines = findings.flatMap(({ check, state, basis, text, advice }) => {
    const label = labels[state]
    const head = `${label.padEnd(width)}  ${check.padEnd(width)}  `
    const source = basis === 'claimed' ? "the node's own word: " : ''
    const margin = ' '.repeat(isNarrow ? width + 2 : head.length)
    const marked = state === 'not-checked' ? label : { state, text: label }
    return [
      [marked, `${head.slice(label.length)}${source}${isNarrow ? withoutPeerIds(text) : text}`],
      advice !== undefined && advice !== SEE_ABOVE && `${margin}-> ${advice}`,
    ]
  })

  const countState = (state: DoctorResult['state']): number =>
    countWhere(findings, (finding) => finding.state === state)
  const problems = `${count(countState('warn'), 'warning')}, ${countState('fail')} failed`
  return [...lines, '', `${countState('ok')} ok, ${problems}, ${countState('not-checked')} not checked`]
}
