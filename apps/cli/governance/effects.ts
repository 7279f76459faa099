/** Checks what a measure does to other decisions and to elections, before a validator signs it. */

import { exchangeIn } from '../../../core/election/internal.ts'
import {
  applies,
  checkMaxOfficeChangeLead,
  type ElectionRecord,
  findVacantRegistrarSeatsAt,
  hasEnded,
  type Measure,
  statusOf,
} from '../../../core/ledger/index.ts'
import { electionName } from '../../office/acts/index.ts'
import { OfficeError, orFail, versionIn } from '../../office/base/index.ts'
import type { ConnectionOptions, NetworkConnection } from '../../office/network/index.ts'
import type { CommandContext } from '../context.ts'
import { type GovernanceState, noticeLines, overtakenLines } from './decisions.ts'
import { listNeededKeys, previewTolerance } from './tolerance.ts'

type Offices = Extract<Measure, { kind: 'offices' }>

/**
 * Shows the side effects of a measure, and at a terminal asks whether to go on. If a change of offices
 * `isPlanned` and admits no successor, it may block no election.
 */
export async function confirmEffects(
  connection: NetworkConnection,
  measure: Measure,
  state: GovernanceState,
  options: ConnectionOptions,
  context: CommandContext,
  isPlanned = false,
): Promise<void> {
  const lines = [...noticeLines(measure, state)]
  if (measure.kind === 'offices') {
    lines.push(...(await checkOfficeChange(connection, measure, state, isPlanned)))
    const preview = await previewTolerance(measure, state, options, context)
    const facts = [...preview.lines, ...(await listNeededKeys(connection, measure, state))]
    if (facts.length > 0) context.show(...facts)
    if (preview.mayHalt) {
      context.warn(`the network may stop at height ${measure.from}, and then it cannot undo this change`)
      lines.push('First make sure that the remaining validators run and reach each other.')
    }
  }
  if (lines.length > 0 && !(await context.confirms(lines, 'Sign this motion?')))
    throw new OfficeError('not-confirmed', 'nothing was signed')
}

/** Refuses a distant change. Names the decisions that a change drops and the elections that it blocks. */
async function checkOfficeChange(
  connection: NetworkConnection,
  measure: Offices,
  state: GovernanceState,
  isPlanned: boolean,
): Promise<readonly string[]> {
  orFail(checkMaxOfficeChangeLead(state.network, measure, state.read.height + 1))

  const lines = [...overtakenLines(measure, state)]
  const blocked = (await fetchBlockedElections(connection, measure, state)).map(electionName).join(', ')
  if (blocked !== '') {
    const fault = `too few registrars would remain to seat a successor in ${blocked}`
    if (isPlanned && measure.changes.every(({ joining }) => joining === undefined))
      throw new OfficeError(
        'measure-invalid',
        `${fault}. Wait for the declaration, or upgrade to protocol version 6 first. ` +
          'If the key must go all the same, give --at',
      )
    lines.push(
      `From height ${measure.from} on, ${fault}. Until then, the leaving registrar can hand over its seat ` +
        '(psephos change successor). Afterwards only protocol version 6 helps.',
    )
  }
  return lines
}

/**
 * Returns the unfinished elections that could no longer seat a successor. Only protocol version 5 has any.
 */
async function fetchBlockedElections(
  { client }: NetworkConnection,
  measure: Offices,
  { read, network }: GovernanceState,
): Promise<readonly ElectionRecord[]> {
  const version = versionIn(read)
  const removes = measure.changes.some(({ office, leaving }) => office === 'registrar' && leaving)
  if (!removes || !applies('successors', version) || applies('vacantSeats', version)) return []

  const amendments = [...read.amendments, { measure, decided: read.height, isAccepted: true }]
  const blocked: ElectionRecord[] = []
  for (const summary of (await client.currentElections(1)).elections) {
    if (hasEnded(summary) && !(summary.ending && statusOf(summary) === 'tallied')) continue
    const { record } = await client.election(summary.uuid)
    const { registrars, registrarThreshold, questions } = record.draft
    if (hasEnded(record) && exchangeIn(questions) !== undefined) continue
    const needed = Math.max(1, Math.min(registrarThreshold, registrars.length - 1))
    const areEnough = (decided: typeof network): boolean =>
      registrars.length - findVacantRegistrarSeatsAt(decided, record, Infinity).length >= needed
    if (areEnough(network) && !areEnough({ ...network, inside: { amendments } })) blocked.push(record)
  }
  return blocked
}
