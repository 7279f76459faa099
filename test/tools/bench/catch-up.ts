/**
 * Measures how fast a new node reaches the head. Four daemons have a chain with many ballots. Another one
 * starts with only the genesis file and an address, and replays the chain. All are processes with real disks,
 * connected over loopback. The time starts with the new process.
 *
 * Reference: the rate at which the same four daemons finalise ballots under load. A block with a certificate
 * is executed without verifying the proofs of its ballots. Their later verification in the background is a
 * separate figure.
 */
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import type { NetworkConnection } from '../../../apps/office/network/connection.ts'
import { fromUtf8 } from '../../../core/base/bytes.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { type BenchDaemons, castAtOnce, withDaemons, withProcesses } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const VALIDATORS = 4
/** Ballots that the daemons finalise: enough that the first and last blocks do not distort the rate. */
const SAMPLE = 1000
/** The pause between two looks at the new node is this share of the wait so far, because each look delays it. */
const POLL_SHARE = 1 / 50
const MIN_POLL_MS = 100
const TIMEOUT_MS = 3_600_000

/** Prints `catch-up.finalise`, `catch-up.seconds`, `catch-up.rate` and `catch-up.verify`. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  await withNetwork({ validators: VALIDATORS, ballots, spare: SAMPLE }, (network) =>
    withDaemons(network, async (daemons) => {
      const { rate: finalised, perBlock } = await castAtOnce(daemons, network.spare)
      const note = `${SAMPLE} ballots, ${VALIDATORS} daemons, ${perBlock.toFixed(0)} ballots a block`
      report('catch-up.finalise', finalised, 'ballots/s', { note })

      await withNewNode(daemons, async ({ head, seconds, verifying }) => {
        const verifyMs = (1000 * (await verifying())) / (ballots + SAMPLE)
        const size = `${ballots + SAMPLE} ballots in ${head} blocks, from the start of the process`
        report('catch-up.seconds', seconds, 's', { note: size })
        const rate = (ballots + SAMPLE) / seconds
        report('catch-up.rate', rate, 'ballots/s', { against: ['finalising', finalised], note: size })
        report('catch-up.verify', verifyMs, 'ms', { note: 'a ballot, in the background afterwards' })
      })
    }),
  )
}

/** An observer that has just reached the height at which the others were when it started. */
export interface NewNode {
  readonly pid: number
  readonly address: string
  readonly head: number
  /** The time from the start of its process. */
  readonly seconds: number
  /**
   * Waits until it has verified the proofs of all ballots in the background, and returns the seconds that
   * this took.
   */
  readonly verifying: () => Promise<number>
}

/** Starts an observer with the genesis file, one address and `--replay`, and runs `use` when it has caught up. */
export async function withNewNode<T>(daemons: BenchDaemons, use: (node: NewNode) => Promise<T>): Promise<T> {
  const { directory, genesisPath, nodes } = daemons.network
  const peer = nodes[0]!.address
  const address = `/ip4/127.0.0.1/tcp/${(await findFreePorts(1))[0]}`
  const options = ['--observe', '--replay', '--genesis', genesisPath, '--peer', peer, '--listen', address]
  const fresh = { name: 'new', home: join(directory, 'new'), options, log: join(directory, 'new.log') }
  const head = (await diagnosticsOf(daemons, peer)).height
  const began = performance.now()
  return withProcesses([fresh], async ([pid = 0]) => {
    await reaches(daemons, address, ({ height }) => height >= head)
    const reached = performance.now()
    progress('the new node is at the head')
    const verifying = async (): Promise<number> => {
      await reaches(daemons, address, ({ proofsVerifiedTo }) => proofsVerifiedTo >= head)
      return (performance.now() - reached) / 1000
    }
    return use({ pid, address, head, seconds: (reached - began) / 1000, verifying })
  })
}

async function reaches(
  connection: NetworkConnection,
  address: string,
  isThere: (diagnostics: Diagnostics) => boolean,
): Promise<void> {
  const began = performance.now()
  for (;;) {
    // A busy node may not answer in time, so ask it again.
    const diagnostics = await diagnosticsOf(connection, address).catch(() => undefined)
    if (diagnostics !== undefined && isThere(diagnostics)) return
    const waitedMs = performance.now() - began
    if (waitedMs > TIMEOUT_MS) throw new Error('the new node did not get there in an hour')
    await wait(Math.max(MIN_POLL_MS, POLL_SHARE * waitedMs))
  }
}

export async function diagnosticsOf({ transport }: NetworkConnection, address: string): Promise<Diagnostics> {
  const peer = await transport.dial(address)
  let text = ''
  for await (const chunk of transport.request(peer, 'diagnostics', new Uint8Array(0)))
    text += fromUtf8(chunk) ?? ''
  return JSON.parse(text) as Diagnostics
}
