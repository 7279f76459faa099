/** Shows what a change of members leaves of the network's failure tolerance, before a validator signs it. */

import { equalBytes } from '../../../core/base/bytes.ts'
import { quorum } from '../../../core/base/quorum.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { hasEnded } from '../../../core/ledger/record/status.ts'
import { amendedAt } from '../../../core/ledger/state/amendments.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import {
  computeTolerance,
  reseatServers,
  type SurveyedServer,
} from '../../../node/monitoring/tolerance/tolerance.ts'
import {
  describeUnknowns,
  describeWeakPoints,
  summariseTolerance,
} from '../../../node/monitoring/tolerance/words.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { nameOf } from '../../office/network/party-names.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { withNode } from '../operating/ask-node.ts'
import { fetchCheckedReport } from '../operating/report.ts'
import type { ValidatorSession } from './decisions.ts'

type Offices = Extract<Measure, { kind: 'offices' }>

export interface TolerancePreview {
  readonly lines: readonly string[]
  /** Whether the change may leave too few validators for a block. */
  readonly mayHalt: boolean
}

/** Asks the operator's node for its survey, and describes the network after a change of validators. */
export async function previewTolerance(
  measure: Offices,
  { state: { network, read }, options, context }: ValidatorSession,
): Promise<TolerancePreview> {
  const changes = measure.changes.filter(({ office }) => office === 'validator')
  if (changes.length === 0) return { lines: [], mayHalt: false }

  let servers: readonly SurveyedServer[]
  try {
    servers = (await withNode(options, context, (ask) => ask(fetchCheckedReport))).tolerance.servers
  } catch (error) {
    // A validator that joins brings the vote by which the quorum may grow.
    return {
      lines: [`It is unknown how many failures the network survives afterwards: ${oneLine(reasonOf(error))}`],
      mayHalt: changes.some(({ leaving }) => leaving !== undefined),
    }
  }

  const before = read.amendments.filter((amendment) => amendment.measure.from <= measure.from)
  const amendments = [...before, { measure, decided: read.height, isAccepted: true }]
  return describeSeating(servers, amendedAt(network.genesis, amendments, measure.from))
}

/**
 * Describes the tolerance of the blocks with other validators. A new validator counts as running and
 * connected, because it gets no seat unless its node accepts.
 */
export function describeSeating(
  servers: readonly SurveyedServer[],
  { validators }: Pick<Genesis, 'validators'>,
): TolerancePreview {
  const after = reseatServers(servers, validators, 'yes')
  const tolerance = computeTolerance({ servers: after, elections: [] })
  const up = validators.length - tolerance.blocks.absent.length - tolerance.blocks.unknown.length
  const lines = [
    `After this change, blocks need ${quorum(validators.length)} of ${validators.length} validators, and ` +
      `${up} ${up === 1 ? 'is' : 'are'} up${after.length > servers.length ? ', the new one included' : ''}.`,
    summariseTolerance(tolerance),
    ...describeWeakPoints(tolerance),
    ...describeUnknowns(tolerance),
  ]
  return { lines: [oneLine(lines.join(' '))], mayHalt: tolerance.atLeast < 0 }
}

/** Names the unfinished elections that need the key of a leaving trustee. */
export async function listNeededKeys(
  measure: Offices,
  { connection: { client }, state: { genesis } }: ValidatorSession,
): Promise<readonly string[]> {
  const leaving = measure.changes.flatMap((change) => (change.office === 'trustee' && change.leaving) || [])
  if (leaving.length === 0) return []

  const lines: string[] = []
  for (const summary of (await client.currentElections(1)).elections) {
    if (hasEnded(summary)) continue
    const { uuid, title, trustees } = await fetchMember(client, summary.uuid)
    for (const key of leaving)
      if (trustees.some(({ publicKey }) => equalBytes(publicKey, key)))
        lines.push(
          `The election "${oneLine(title)}" (${uuid}) needs the key of ` +
            `${nameOf(genesis, 'trustee', key)}. That node must keep running until the count.`,
        )
  }
  return lines
}
