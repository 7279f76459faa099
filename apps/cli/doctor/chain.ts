/** Checks the newest block and the protocol version, by a node's certified answers. */

import type { TrustRoot } from '../../../client/types.ts'
import { durationText, reasonOf } from '../../../core/base/text.ts'
import { longestRestMs, NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { amendedAt } from '../../../core/ledger/state/amendments.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { withClient } from '../../office/network/connection.ts'
import { canDraftIn, versionIn } from '../../office/network/require-version.ts'
import type { CommandContext } from '../context.ts'
import { type CheckBasis, type DoctorResult, resultMakers, type Verdicts } from './check-results.ts'
import { BLOCK_DELAY_MS } from './limits.ts'

/**
 * Asks the node at `addresses`. `basis` is `claimed` if the node itself has supplied the genesis file.
 * Returns the validators in office, or those of the genesis file if the node does not answer.
 */
export async function checkChain(
  trust: TrustRoot,
  addresses: readonly string[],
  basis: CheckBasis,
  { signal }: CommandContext,
): Promise<{ readonly findings: readonly DoctorResult[]; readonly validators: Genesis['validators'] }> {
  try {
    // The client would warn that it asks a single node, which is the purpose here.
    const quiet = { signal, warn: () => undefined }
    const answer = await withClient(trust, addresses, quiet, ({ client }) => client.governance())
    const { validators, parameters } = amendedAt(trust.genesis, answer.amendments, answer.height + 1)
    const version = versionIn(answer)
    const block = judgeBlock(
      answer,
      parameters.heartbeatMs,
      longestRestMs(version),
      resultMakers('blocks', basis),
    )
    return { findings: [block, judgeVersion(version, resultMakers('protocol', basis))], validators }
  } catch (error) {
    const failure = resultMakers('blocks').fail(
      `the node gives no certified answer: ${reasonOf(error)}`,
      'run psephos status on its machine; a new network needs more than two thirds of its validators',
    )
    return { findings: [failure], validators: trust.genesis.validators }
  }
}

function judgeBlock(
  { height, time }: { readonly height: number; readonly time: number },
  heartbeatMs: number,
  restMs: number,
  blocks: Verdicts,
): DoctorResult {
  const ageMs = Date.now() - time

  if (ageMs < -BLOCK_DELAY_MS)
    return blocks.warn(
      `block ${height} is dated ${durationText(-ageMs)} ahead of this machine's clock`,
      'set the clocks of this machine and of the validators by NTP',
    )

  const text = `its newest block, ${height}, is ${durationText(ageMs)} old`
  if (ageMs <= heartbeatMs + BLOCK_DELAY_MS) return blocks.ok(text)
  if (ageMs <= restMs + BLOCK_DELAY_MS)
    return blocks.ok(`${text}; a network that rests makes one every ${durationText(restMs)}`)
  return blocks.fail(text, 'check the clock of this machine; psephos status says what the node waits for')
}

function judgeVersion(version: number, protocol: Verdicts): DoctorResult {
  const text = `the network has protocol version ${version}`
  if (version > NEWEST_VERSION) return protocol.warn(text, 'install a newer psephos on this machine')
  if (canDraftIn(version)) return protocol.ok(text)
  return protocol.warn(
    `${text}, in which this release cannot draft elections`,
    `ask the validators to upgrade to version ${NEWEST_VERSION}: psephos governance --help`,
  )
}
