/** Connects to a node as other nodes do, and judges its report, which comes without proofs. */

import type { TrustRoot } from '../../../client/types.ts'
import { collect, compact } from '../../../core/base/lists.ts'
import { reasonOf } from '../../../core/base/text.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { listValidatorPageUrls } from '../../../network/page-addresses.ts'
import {
  omitWebSocketsIfPossible,
  requirePeerIdInAddress,
  selectDialableAddressesOfOnePeer,
} from '../../../network/peers/addresses.ts'
import { MAX_CLOCK_LEAD_MS } from '../../../node/consensus/limits.ts'
import { formatShortDuration } from '../../../node/monitoring/health/checks.ts'
import { HIGH_CLOCK_OFFSET_MS } from '../../../node/monitoring/health/limits.ts'
import { fetchNtpState, type NtpState } from '../../../node/system/time/machine-time.ts'
import { withClient } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { fetchReport, type StatusReport } from '../operating/report.ts'
import { type DoctorResult, PORTS, resultMakers } from './check-results.ts'
import { ADDRESSES_MAX, LISTED_ERRORS_MAX } from './limits.ts'

const CLOCK = resultMakers('clock', 'claimed')
const HEALTH = resultMakers('health', 'claimed')

/** A report, and this machine's times before the question and after the answer. */
interface TimedReport {
  readonly report: StatusReport
  readonly askedAt: number
  readonly answeredAt: number
}

/**
 * Finds the node's addresses among those of the validators, by its peer id or else by its host. So a server's
 * own genesis file cannot send the command to other hosts. Finds none if several validators fit.
 * Nodes can share a host, so a validator whose card names other pages than `page` does not fit by its host.
 */
export function findPublishedAddresses(
  validators: Genesis['validators'],
  peerId: string | undefined,
  hosts: readonly string[],
  page: string | undefined,
): readonly string[] {
  const fits = (address: string): boolean => {
    const [, host = ''] = /^\/(?:ip[46]|dns[46]?)\/([^/]+)\/tcp\/\d+\/p2p\/\w+$/.exec(address) ?? []
    return peerId === undefined ? hosts.includes(host) : requirePeerIdInAddress(address) === peerId
  }

  const [first = [], ...others] = validators
    .filter(
      (validator) => peerId !== undefined || listValidatorPageUrls([validator]).every((url) => url === page),
    )
    .map(({ addresses }) =>
      omitWebSocketsIfPossible(selectDialableAddressesOfOnePeer(addresses)).filter(fits),
    )
    .filter((addresses) => addresses.length > 0)
  return others.length === 0 ? first.slice(0, ADDRESSES_MAX) : []
}

/** Tries each address. `isHere` says that the node runs on this machine, and so has the same clock. */
export async function checkPeer(
  trust: TrustRoot,
  addresses: readonly string[],
  isHere: boolean,
  context: CommandContext,
): Promise<{ readonly findings: readonly DoctorResult[]; readonly report?: StatusReport }> {
  const ports: DoctorResult[] = []
  let timed: TimedReport | undefined
  for (const address of addresses)
    try {
      timed = await withClient(trust, [address], context, async ({ transport }) => {
        const peer = await transport.dial(address)
        const askedAt = Date.now()
        return { askedAt, report: await fetchReport(transport, peer), answeredAt: Date.now() }
      })
      ports.push(PORTS.ok(`the node answers at ${address}`))
    } catch (error) {
      const advice =
        'start the node; check the setting listen, and open this port in the firewall. ' +
        'If the node has moved: psephos governance propose address --help'
      const reason = reasonOf(error).replace(`${address}: `, '')
      ports.push(PORTS.fail(`no report from ${address}: ${reason}`, advice))
    }
  if (timed === undefined) return { findings: ports }

  const { report, askedAt, answeredAt } = timed
  const clock = isHere ? checkNtp(await fetchNtpState()) : checkClock(report.now, askedAt, answeredAt)
  const { upgrade } = report.protocol
  const stop =
    upgrade &&
    !upgrade.isKnown &&
    resultMakers('protocol', 'claimed').fail(
      `it stops before block ${upgrade.from}, because it lacks protocol version ${upgrade.version}`,
      'install a newer release on the node before then',
    )
  const problems = collect(report.checks, ({ name, state, advice = '' }) =>
    state === 'ok'
      ? undefined
      : HEALTH[state](`${name}: ${advice}`, 'psephos status on its machine says more'),
  )
  if (problems.length === 0) problems.push(HEALTH.ok('the running process reports no fault'))
  return { findings: compact([...ports, clock, stop, ...problems.slice(0, LISTED_ERRORS_MAX)]), report }
}

/** Judges this machine's clock by the system's word, because the node shares that clock. */
export function checkNtp(state: NtpState): DoctorResult {
  const { ok, warn, notChecked } = resultMakers('clock')
  if (state === 'synchronised') return ok('NTP has set the clock of this machine')
  if (state === 'pending')
    return warn('NTP is on, but has not set the clock', 'check that this machine reaches its time servers')
  return notChecked(
    'the node shares the clock of this machine, which reports no NTP',
    'run timedatectl set-ntp true, or repeat this on another machine',
  )
}

/** Judges the time that a node read from its clock at some moment between `askedAt` and `answeredAt`. */
export function checkClock(nodeTime: number, askedAt: number, answeredAt: number): DoctorResult {
  const leastMs = Math.max(nodeTime - answeredAt, askedAt - nodeTime)
  const mostMs = Math.max(nodeTime - askedAt, answeredAt - nodeTime)
  const text = `its clock differs from this machine's by at least ${formatShortDuration(leastMs)}`
  const advice = 'set both clocks by NTP: timedatectl set-ntp true'
  if (leastMs > MAX_CLOCK_LEAD_MS) return CLOCK.fail(text, advice)
  if (leastMs > HIGH_CLOCK_OFFSET_MS) return CLOCK.warn(text, advice)
  if (mostMs > MAX_CLOCK_LEAD_MS) return CLOCK.notChecked('the answer took too long to tell', 'try again')
  return CLOCK.ok(`its clock is within ${formatShortDuration(mostMs)} of this machine's`)
}
