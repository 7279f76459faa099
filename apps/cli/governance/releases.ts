/** Names the validators that an upgrade of the protocol would stop, before a validator signs for it. */

import { compact } from '../../../core/base/lists.ts'
import { quorum } from '../../../core/base/quorum.ts'
import { listText, reasonOf } from '../../../core/base/text.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { withNode } from '../operating/ask-node.ts'
import type { StatusReport } from '../operating/report.ts'
import { requireYes } from '../prompter.ts'

type Upgrade = Extract<Measure, { readonly kind: 'upgrade' }>

/**
 * Asks the operator's node which versions the validators know. If one may lack the measure's version, says
 * so, and at a terminal asks whether to go on. Does nothing for other measures than upgrades.
 */
export async function confirmUpgrade(
  measure: Measure,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  if (measure.kind !== 'upgrade') return

  const lines = await withNode(options, context, (ask) => ask()).then(
    (report) => stoppedLines(measure, report),
    (error: unknown) => [`The releases of the validators are unknown: ${oneLine(reasonOf(error))}`],
  )
  if (lines.length > 0)
    await requireYes(
      context,
      lines,
      'Approve the upgrade all the same?',
      'nothing was sent. psephos status shows the release of each node',
    )
}

/** Describes the validators that may lack the version of an upgrade. Returns no line if all know it. */
export function stoppedLines(
  { version, from }: Upgrade,
  { validators, protocol }: Pick<StatusReport, 'validators' | 'protocol'>,
): readonly string[] {
  const releases = validators.map(({ name, isSelf, knownTo }) => ({
    name: oneLine(name),
    knownTo: isSelf ? protocol.knownTo : knownTo,
  }))
  const stopped = releases.filter(({ knownTo }) => knownTo !== undefined && knownTo < version)
  const unknown = releases.filter(({ knownTo }) => knownTo === undefined).map(({ name }) => name)
  const left = releases.length - stopped.length - unknown.length
  const needed = quorum(releases.length)
  if (left === releases.length) return []

  const outcome = left >= needed ? 'go on' : 'stand still'
  const sum = `${left} of ${releases.length} would be left, and the quorum is ${needed}`
  return compact([
    stopped.length > 0 &&
      `These validators would stop at height ${from}, unless they install a newer release by then:`,
    ...stopped.map(({ name, knownTo }) => `  ${name} knows protocol versions up to ${knownTo}`),
    unknown.length > 0 && `Your node has not heard which release runs at ${listText(unknown)}.`,
    `Without these validators, ${sum}: the network would ${outcome}.`,
  ])
}
