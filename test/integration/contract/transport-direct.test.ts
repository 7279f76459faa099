import assert from 'node:assert/strict'
import { tcp } from '@libp2p/tcp'
import { quorum } from '../../../consensus/quorum.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { createGossip, createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pHost } from '../../../network/hosts/libp2p-host.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { topicName } from '../../../network/protocol-ids.ts'
import type { GossipValidators, Transport } from '../../../network/types.ts'
import { eventually } from '../../support/contract/transport-suite.ts'

const networkId = new Uint8Array(32).fill(5)
const VOTES = topicName(networkId, 'consensus')
const MARK = topicName(networkId, 'direct')
const started: Transport[] = []

interface Rpc {
  readonly subscriptions: readonly unknown[]
  readonly messages: readonly { readonly topic: string; readonly data: Uint8Array }[]
  readonly control?: unknown
}

interface Pubsub {
  readonly mesh: Map<string, Set<string>>
  readonly opts: { floodPublish: boolean; D: number }
  publish(topic: string, data: Uint8Array): Promise<{ recipients: unknown[] }>
  getSubscribers(topic: string): unknown[]
  sendRpc(peer: string, rpc: Rpc): boolean
}

const textOf = (payload: Uint8Array): string => Buffer.from(payload).toString()
const keyOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)

/** A host that notes the messages that it has accepted, and those that it has forwarded without a request. */
async function aHost(index: number, validators: GossipValidators | undefined) {
  let pubsub!: Pubsub
  const accepted: string[] = []
  const forwardedTo: string[] = []
  const over: typeof createGossip = (service, ...rest) => {
    pubsub = service as unknown as Pubsub
    const send = pubsub.sendRpc.bind(pubsub)
    pubsub.sendRpc = (peer, rpc) => {
      if (rpc.messages.length > 0 && rpc.control === undefined) forwardedTo.push(peer)
      return send(peer, rpc)
    }
    return createGossip(service, ...rest)
  }
  const options = { networkId, privateKey: keyOf(index), listen: ['/ip4/127.0.0.1/tcp/0'], bootstrap: [] }
  const host = await createLibp2pHost(
    { ...options, gossip: true, ...(validators && { validators: () => validators }) },
    { transports: [tcp()], gossip: { createService: createGossipService, createGossip: over } },
  )
  for (const topic of ['consensus', 'transactions'] as const) {
    host.subscribe(topic, async (_, payload) => {
      accepted.push(textOf(payload))
      return 'accept'
    })
  }
  await host.start()
  started.push(host)
  return { host, pubsub, accepted, forwardedTo }
}

/**
 * Starts hosts with these links, such as `01` between the first two. Hosts 0 to 3 are validators. Waits until
 * the hosts in `direct` have said that they are direct. The host `older` does not know about validators.
 */
async function aNetwork(links: string, direct: readonly number[], older?: number) {
  const pairs = links.split(' ').map((pair) => [...pair].map(Number))
  const validators: GossipValidators = {
    peers: new Set([0, 1, 2, 3].map((index) => derivePeerName(keyOf(index)))),
    quorum: quorum(4),
    isProposal: (payload) => textOf(payload) === 'proposal',
  }
  const length = Math.max(...pairs.flat()) + 1
  const all = await Promise.all(
    Array.from({ length }, (_, i) => aHost(i, i === older ? undefined : validators)),
  )
  for (const [a, b] of pairs) await all[a!]!.host.dial(all[b!]!.host.addresses()[0]!)
  await eventually('the hosts know their peers', () =>
    all.every(({ pubsub }, i) => {
      const peers = pairs.flatMap((pair) => (pair.includes(i) ? pair.filter((other) => other !== i) : []))
      const marked = peers.filter((peer) => direct.includes(peer))
      const areMeshed = [...pubsub.mesh.values()].every(({ size }) => size === peers.length)
      return areMeshed && pubsub.getSubscribers(MARK).length === marked.length
    }),
  )
  const reaches = (text: string, ...hosts: number[]): Promise<void> =>
    eventually(`${text} arrives`, () => hosts.every((i) => all[i]!.accepted.includes(text)))
  /** Lists the copies that were forwarded, as links. */
  const copies = (): string[] =>
    all.flatMap(({ forwardedTo }, from) =>
      forwardedTo.map((peer) => `${from}${all.findIndex(({ host }) => host.self === peer)}`),
    )
  return { all, first: all[0]!, reaches, copies }
}

const ALL_LINKS = '01 02 03 12 13 23'
const WITHOUT_03 = '01 02 12 13 23'

describe('gossip between validators', () => {
  afterEach(() => Promise.all(started.splice(0).map((host) => host.stop())))

  it('votes and small batches are not forwarded, and still cross a missing link; proposals are forwarded', async () => {
    const { first, reaches, copies } = await aNetwork(WITHOUT_03, [0, 1, 2, 3])
    await first.host.publish('consensus', utf8('vote'))
    await first.host.publish('transactions', utf8('ballot'))
    await reaches('vote', 1, 2, 3)
    await reaches('ballot', 1, 2, 3)
    // The author's own batch leaves through the outboxes, like a forwarded one.
    assert.deepEqual(copies().sort(), ['01', '02'])
    await first.host.publish('consensus', utf8('proposal'))
    await reaches('proposal', 1, 2, 3)
    assert.ok(copies().some((link) => link.endsWith('3')))
  })

  it('all validators get two votes that their author sent to one validator each', async () => {
    const { all, first, reaches } = await aNetwork(ALL_LINKS, [0, 1, 2, 3])
    for (const to of [1, 2]) {
      const messages = [{ topic: VOTES, data: utf8(`vote ${to}`) }]
      first.pubsub.sendRpc(all[to]!.host.self, { subscriptions: [], messages })
    }
    await reaches('vote 1', 1, 2, 3)
    await reaches('vote 2', 1, 2, 3)
  })

  it('votes are forwarded at once to and from a validator behind an observer', async () => {
    const { all, first, reaches, copies } = await aNetwork('01 02 12 24 34', [0, 1, 2])
    await first.host.publish('consensus', utf8('inwards'))
    await reaches('inwards', 1, 2, 3)
    await all[3]!.host.publish('consensus', utf8('outwards'))
    await reaches('outwards', 0, 1, 2)
    assert.deepEqual(copies().sort(), ['20', '21', '24', '42', '43'])
  })

  it('votes are forwarded at once to a validator that does not say that it is direct', async () => {
    const { first, reaches, copies } = await aNetwork(WITHOUT_03, [0, 1, 2], 3)
    await first.host.publish('consensus', utf8('vote'))
    await reaches('vote', 1, 2, 3)
    assert.ok(copies().some((link) => link.endsWith('3')))
  })

  it('a validator that loses its links to a quorum gets votes at once again', async () => {
    const { all, first, reaches, copies } = await aNetwork(WITHOUT_03, [0, 1, 2, 3])
    await all[2]!.host.stop()
    await eventually('its peer knows it', () => all[1]!.pubsub.getSubscribers(MARK).length === 0)
    await first.host.publish('consensus', utf8('vote'))
    await reaches('vote', 3)
    assert.deepEqual(copies(), ['13'])
  })

  it('a validator sends its votes to the validators outside its mesh, too', async () => {
    const { pubsub } = (await aNetwork(`${ALL_LINKS} 04`, [0, 1, 2, 3])).first
    Object.assign(pubsub.opts, { floodPublish: false, D: 1 })
    pubsub.mesh.set(VOTES, new Set([derivePeerName(keyOf(4))]))
    assert.equal((await pubsub.publish(VOTES, utf8('vote'))).recipients.length, 4)
  })
})
