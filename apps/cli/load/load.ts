/** `psephos load run UUID`: casts prepared ballots at a fixed rate and reports what happened to them. */

import { setFlagsFromString } from 'node:v8'
import type { Member } from '../../../client/group/member.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { type Clock, systemClock } from '../../../node/system/time/clock.ts'
import { OfficeError, ofFile } from '../../office/base/error.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { pairs, table } from '../../office/base/format/text.ts'
import { type ConnectionOptions, genesisPeers, withClient } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { loadLibp2pNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { PREPARED_BYTES_MAX } from '../limits.ts'
import { type BallotTarget, decodeBallotFile, type PreparedBallots } from './ballot-file.ts'
import { requireBallotTarget } from './prepare.ts'
import type { Percentiles } from './recorder.ts'
import { ballotsNeeded, type LoadOutcome, type LoadSettings, runLoad } from './run.ts'
import { reachTargets } from './submit.ts'

export interface LoadRunOptions extends ConnectionOptions, Omit<LoadSettings, 'ballots'> {
  readonly ballots: string
  /** The number of ballots to skip at the start of the file. */
  readonly skip: number
}

/** The system's clock with a resolution finer than a millisecond; it never goes back. */
export const steadyClock: Clock = { ...systemClock, now: () => performance.timeOrigin + performance.now() }

/** Casts the ballots; fails with `ballots-lost` if an accepted ballot did not become final in time. */
export async function runLoadRun(
  uuid: string,
  options: LoadRunOptions,
  context: CommandContext,
): Promise<void> {
  const signal = context.signal()
  await spareProcessors()
  const { ballots, ...purpose } = await loadBallots(uuid, options)
  const { trust, peers, canDial } = await loadLibp2pNetwork(options, context)

  const outcome = await withClient(
    trust,
    peers,
    context,
    async ({ client, transport }) => {
      const member = await fetchMember(client, uuid)
      const { next } = await client.genesis()
      const { blockIntervalMs } = next.parameters
      requirePurpose(purpose, member, trust.networkId, options)
      const published = canDial ? genesisPeers(next).filter(canDial) : []
      const takers = await reachTargets(transport, [...peers, ...published], context)
      context.show(`load: ${ballots.length} ballots, ${options.rate} a second, over ${takers.length} peers`)
      return runLoad(
        { ...options, ballots },
        { client, takers, height: member.height, blockIntervalMs },
        { clock: steadyClock, signal },
        (book, due) => context.progress(`load: ${due} due, ${book.settled()} final or refused`),
      )
    },
    { canDial },
  )

  if (signal.aborted)
    throw new OfficeError('interrupted', 'stopped on request; accepted ballots still become final')
  printOutcome(uuid, options, outcome, context)
}

/** Reads as many prepared ballots as the load needs. */
export async function loadBallots(uuid: string, options: LoadRunOptions): Promise<PreparedBallots> {
  const { ballots: path, skip, rate } = options
  const { ballots, ...purpose } = ofFile(path, decodeBallotFile(await readInput(path, PREPARED_BYTES_MAX)))
  if (purpose.uuid !== uuid)
    throw new OfficeError('wrong-election', `the ballots in ${path} are for election ${purpose.uuid}`)

  const needed = ballotsNeeded(options)
  if (ballots.length < skip + needed)
    throw new OfficeError(
      'too-few-ballots',
      `${path} has ${ballots.length} ballots, but ${rate} a second need ` +
        `${needed}${skip > 0 ? ` after the first ${skip}` : ''} in ${options.warmUp} + ${options.seconds} s; ` +
        'prepare more, or lower --rate, --warm-up or --seconds',
    )
  return { ...purpose, ballots: ballots.slice(skip, skip + needed) }
}

/** Fails unless the ballots fit the election, and the election stays open during the load. */
export function requirePurpose(
  purpose: BallotTarget,
  member: Member,
  networkId: Uint8Array,
  { ballots: path, warmUp, seconds }: LoadRunOptions,
): void {
  const expected = requireBallotTarget(member, networkId)
  if (!equalBytes(purpose.networkId, networkId))
    throw new OfficeError('wrong-network', `${path} is for network ${toHex(purpose.networkId)}`)
  if (!equalBytes(purpose.electionHash, expected.electionHash))
    throw new OfficeError(
      'wrong-election',
      `the ballots in ${path} do not fit the questions or the key of this election; prepare them again`,
    )

  const { uuid, status, opensAt, closesAt } = member
  if (status === 'frozen' && !member.awaitsOpening)
    throw new OfficeError('not-open', `election ${uuid} opens on ${localTime(opensAt)}`)
  if (!takesBallots(member)) throw new OfficeError('not-open', `election ${uuid} has the status ${status}`)
  if (Date.now() + 1000 * (warmUp + seconds) >= closesAt)
    throw new OfficeError('closes-too-soon', `election ${uuid} already closes on ${localTime(closesAt)}`)
}

/** Lists how often each code has occurred. */
export function countsText(counts: Readonly<Record<string, number>>): string {
  return (
    Object.entries(counts)
      .map(([code, count]) => `${count} ${code}`)
      .join(', ') || '0'
  )
}

function printOutcome(
  uuid: string,
  { seconds, rate, warmUp, settle }: LoadRunOptions,
  { fates, window, shares }: LoadOutcome,
  context: CommandContext,
): void {
  const busy = sumOf(shares, (share) => share.busy)
  const unanswered = sumOf(shares, (share) => share.unanswered)
  const row = (name: string, { p50, p95, p99, max }: Percentiles): readonly (string | number)[] => [
    name,
    ...[p50, p95, p99, max].map((ms) => (ms === null ? '-' : Math.round(ms))),
  ]
  context.say(
    pairs([
      ['offered', `${fates.offered} ballots, ${rate} a second`],
      ['accepted', `${fates.accepted}`],
      ['refused', countsText(fates.refused)],
      ['busy', `${busy} times a peer was too busy for a ballot, ${unanswered} times it did not answer`],
      ['finalised', `${fates.finalised}`],
      ['lost', `${fates.lost} accepted and not final ${settle} s after the last was due`],
      ['untaken', `${fates.untaken}`],
      [
        'in the window',
        `${window.finalisedPerSecond.toFixed(1)} finalised a second over ${seconds} s, ` +
          `${window.ballotsPerBlock.toFixed(1)} ballots a block, ${window.behind} due and not final at ` +
          'its end',
      ],
    ]),
    '',
    table([
      ['milliseconds to finality', 'p50', 'p95', 'p99', 'max'],
      row('from when it was due', window.fromDue),
      row('from handing it in', window.fromHandingIn),
    ]),

    '',
    table([
      ['peer', 'handed in', 'taken', 'refused', 'busy', 'unanswered'],
      ...shares.map((share) => [
        share.peer,
        share.handedIn,
        share.taken,
        share.refused,
        share.busy,
        share.unanswered,
      ]),
    ]),
  )

  const isOk = fates.lost === 0 && fates.finalised > 0
  context.end({
    ok: isOk,
    election: uuid,
    rate,
    ...fates,
    busy,
    unanswered,
    window: { seconds, warmUp, ...window },
    peers: shares,
  })
  if (fates.lost > 0)
    throw new OfficeError('ballots-lost', `${fates.lost} of ${fates.accepted} ballots taken were not final`)
  if (!isOk) throw new OfficeError('nothing-finalised', 'no ballot became final; the codes above say why')
}

/** Leaves as much processor time as possible to daemons on this machine. Call it once, before the load. */
export async function spareProcessors(): Promise<void> {
  // The client checks the roots of all blocks.
  await tryEnableNativeHasher()
  // V8 counts sent buffers as growth of the small heap, and would collect all of it twice a second. At 2,000
  // ballots a second, that is about a third of the client's work.
  setFlagsFromString('--heap-growing-percent=400')
}
