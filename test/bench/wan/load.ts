/**
 * Casts ballots at a rate like `psephos load run`, to all validators, and reads blocks at the one on this
 * host alone.
 */
import { steadyClock } from '../../../apps/cli/load/load.ts'
import { ballotsNeeded, type LoadOutcome, type LoadSettings, runLoad } from '../../../apps/cli/load/run.ts'
import { reachTargets } from '../../../apps/cli/load/submit.ts'
import { progress } from '../report.ts'
import { atNode, type NodeLocation, TELLING } from './at-node.ts'
import { HTTP } from './site.ts'

export interface WanLoadOptions extends NodeLocation, Omit<LoadSettings, 'ballots'> {
  readonly skip: number
  /** The addresses of all validators. */
  readonly addresses: readonly string[]
}

export interface LoadFigures extends Pick<LoadOutcome, 'fates' | 'window' | 'shares'> {
  /** Bytes of gossip that the validator here had not seen before, by topic. */
  readonly gossip: Readonly<Record<string, number>>
}

await atNode<WanLoadOptions>(
  async (options, { client, transport, trust }, { ballots, uuid }): Promise<LoadFigures> => {
    const { skip, addresses } = options
    const { height } = await client.election(uuid)
    const takers = await reachTargets(transport, addresses, TELLING)
    const before = await gossipBytes()
    const { fates, window, shares } = await runLoad(
      { ...options, ballots: ballots.slice(skip, skip + ballotsNeeded(options)) },
      { client, takers, height, blockIntervalMs: trust.genesis.parameters.blockIntervalMs },
      { clock: steadyClock, signal: TELLING.signal() },
      (book, due) => progress(`${due} ballots due, ${book.settled()} final or refused`),
    )
    const gossip = Object.entries(await gossipBytes()).map(([topic, sum]) => [
      topic,
      sum - (before[topic] ?? 0),
    ])
    return { fates, window, shares, gossip: Object.fromEntries(gossip) }
  },
)

async function gossipBytes(): Promise<Record<string, number>> {
  const text = await (await fetch(`http://${HTTP}/metrics`)).text()
  const sums: Record<string, number> = {}
  for (const [, topic = '', bytes] of text.matchAll(
    /^psephos_gossip_received_bytes_total\{.*?topic="(\w+)".*?\} (\S+)$/gm,
  ))
    sums[topic] = (sums[topic] ?? 0) + Number(bytes)
  return sums
}
