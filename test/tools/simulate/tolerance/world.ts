/**
 * Arranges a network for one seed: 1 to 10 validators with an open election, changes of members, cut links and
 * stopped nodes. It remembers what it has done, so that the test need not ask the nodes.
 */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { releaseFigures } from '../../../../core/ledger/requests/figures.ts'
import type { OfficeChange } from '../../../../core/ledger/state/measure.ts'
import { governance, type State } from '../../../../core/ledger/state/state.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import type { Transport } from '../../../../network/types.ts'
import { aChange, aMotionFor, anApproval } from '../../../support/ledger/governance-builders.ts'
import { anAct, keyOf } from '../../../support/ledger/ledger-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  chainViewIn,
  minHeight,
  type NodeNetwork,
  nameOf,
  trusteeAt,
} from '../../../support/node/node-network.ts'
import { choose } from '../dice.ts'
import type { Dice } from '../types.ts'

const MAX_VALIDATORS = 10
const NOTICE_BLOCKS = 2
/** Few blocks make a run cheap. */
const HEARTBEAT_MS = 4000
const STEP_MS = 120_000
/** The election closes after all changes and trials, when the test moves the clocks. */
const OPEN_MS = 6 * 3_600_000

export class ToleranceWorld {
  readonly network: NodeNetwork
  /** The indexes of the nodes that are validators, and of those that have a share of the election's key. */
  seated: readonly number[]
  trustees: readonly number[] = []
  threshold = 0
  uuid = ''
  closesAt = 0
  readonly cuts: (readonly [number, number])[] = []
  readonly #disks = new Map<number, ReturnType<typeof aDisk>>()

  constructor(validators: number) {
    this.seated = Array.from({ length: validators }, (_, index) => index)
    const addresses = Object.fromEntries(this.seated.map((index) => [nameOf(index), [addressOf(index)]]))
    this.network = aNodeNetwork(validators, undefined, undefined, {
      noticeBlocks: NOTICE_BLOCKS,
      heartbeatMs: HEARTBEAT_MS,
      addresses,
    })
  }

  get running(): readonly number[] {
    return [...this.network.running.keys()].sort((a, b) => a - b)
  }

  async start(index: number, adapt?: (transport: Transport) => void): Promise<void> {
    const disk = this.#disks.get(index) ?? aDisk()
    this.#disks.set(index, disk)
    const transport = this.network.hub.transport(peerOf(index))
    adapt?.(transport)
    await this.network.start(index, { ...disk, transport })
  }

  cut(a: number, b: number): void {
    this.cuts.push([a, b])
    this.network.hub.cut(peerOf(a), peerOf(b))
  }

  /** Starts all nodes, and opens an election with one ballot. Its trustees are the first validators. */
  async openElection(trustees: number): Promise<void> {
    for (const index of this.seated) await this.start(index)
    const { uuid, draft } = await anOpenElection(this.network, 1, trustees, OPEN_MS)
    await castThrough(this.network, 0, uuid, 0, [[1, 0]])
    await this.network.runUntil(() => this.network.record(0, uuid)?.ballots === 1, STEP_MS, 'the ballot')

    this.trustees = this.seated.slice(0, trustees)
    this.threshold = draft.trusteeThreshold
    this.uuid = uuid
    this.closesAt = draft.closesAt
  }

  /** Skips the minutes in which ballots are expected, and waits until all nodes rest. */
  async rest(): Promise<void> {
    const { network } = this
    network.clock.jump(OPEN_MS / 2)
    await network.run(HEARTBEAT_MS)
    const isResting = (): boolean => [...network.running.values()].every(({ node }) => node.isResting())
    await network.runUntil(isResting, STEP_MS, 'a rest')
  }

  /** Lets an institution join, leave, or do both. Its node keeps running. All nodes must run. */
  async changeMembers(leaving: number | undefined, isJoining: boolean): Promise<void> {
    const { network } = this
    const joining = isJoining ? this.#disks.size : undefined
    const [mover = 0, ...others] = this.seated
    if (joining !== undefined) {
      await this.start(joining)
      await network.runUntil(() => network.height(joining) === network.height(mover), STEP_MS, 'the newcomer')
    }

    const changes = describeChange(leaving, joining)
    const from = network.height(mover) + 4 * NOTICE_BLOCKS
    const place = { networkId: network.networkId, state: this.#stateOf(mover) }
    const motion = aMotionFor(place, nameOf(mover), { kind: 'offices', changes, from })
    assert.equal(await network.submit(mover, motion), 'accepted')
    const isOpen = (): boolean =>
      others.every((index) => governance(this.#stateOf(index)).motions.length === 1)
    await network.runUntil(isOpen, STEP_MS, 'the motion')
    for (const index of others) await network.submit(index, anApproval(network, nameOf(index), motion))
    await network.runUntil(() => minHeight(network) >= from, STEP_MS, 'the height of the change')
    this.seated = [
      ...this.seated.filter((index) => index !== leaving),
      ...(joining === undefined ? [] : [joining]),
    ]
  }

  async happensWithin(condition: () => boolean, withinMs: number): Promise<boolean> {
    for (let passedMs = 0; passedMs < withinMs && !condition(); passedMs += 500) await this.network.run(500)
    return condition()
  }

  /** Waits for the result. If the count waits because the network has stood still, the registrars release it. */
  async isCountedWithin(withinMs: number): Promise<boolean> {
    const { network, uuid } = this
    const isTallied = (): boolean =>
      this.running.some((index) => network.record(index, uuid)?.phase === 'tallied')
    const findWaiting = (): number | undefined =>
      this.running.find((index) => network.record(index, uuid)?.ending?.awaits === 'standstill')

    await this.happensWithin(() => isTallied() || findWaiting() !== undefined, withinMs)
    const index = findWaiting()
    if (index === undefined) return isTallied()

    const release = { kind: 'release', figures: releaseFigures(network.record(index, uuid)!) } as const
    for (const name of ['registrar 1', 'registrar 2'])
      await network.submit(index, anAct(chainViewIn(network, index), uuid, name, release))
    return this.happensWithin(isTallied, withinMs)
  }

  #stateOf(index: number): State {
    return this.network.running.get(index)!.node.chain.state()
  }
}

export function peerOf(index: number): string {
  return derivePeerName(sha256(nameOf(index)))
}

function addressOf(index: number): string {
  return `/ip4/192.0.2.1/tcp/7000/p2p/${peerOf(index)}`
}

function describeChange(leaving: number | undefined, joining: number | undefined): readonly OfficeChange[] {
  const validator = {
    ...aChange('validator', leaving === undefined ? {} : { leaving: nameOf(leaving) }),
    ...(joining !== undefined && {
      joining: { name: nameOf(joining), publicKey: keyOf(nameOf(joining)), addresses: [addressOf(joining)] },
    }),
  }
  const trustee = {
    office: 'trustee' as const,
    ...(leaving !== undefined && { leaving: trusteeAt(leaving).publicKey }),
    ...(joining !== undefined && { joining: { ...trusteeAt(joining), addresses: [] } }),
  }
  return [validator, trustee]
}

export async function arrangeWorld(dice: Dice): Promise<ToleranceWorld> {
  const world = new ToleranceWorld(dice.between(1, MAX_VALIDATORS))
  const founders = world.seated.length
  await world.openElection(dice.chance(0.6) ? founders : dice.between(1, founders))

  for (let changes = dice.pick([0, 0, 1, 2]); changes > 0; changes--) {
    const { length } = world.seated
    const kind = dice.pick([
      'replace',
      length > 1 ? 'leave' : 'join',
      length < MAX_VALIDATORS ? 'join' : 'leave',
    ])
    await world.changeMembers(kind === 'join' ? undefined : dice.pick(world.seated), kind !== 'leave')
  }

  if (dice.chance(0.15)) await world.rest()

  // Some institutions only dial out, so they lack links to each other. Or links fail at random.
  const nodes = world.running
  const hidden = choose(dice, nodes, dice.chance(0.4) ? nodes.length - dice.between(1, 3) : 0)
  const loss = dice.pick([0, 0, 0.1, 0.3, 0.5])
  for (const a of nodes)
    for (const b of nodes)
      if (a < b && ((hidden.includes(a) && hidden.includes(b)) || dice.chance(loss))) world.cut(a, b)

  for (const index of choose(dice, nodes, Math.min(nodes.length - 1, dice.pick([0, 0, 0, 1, 1, 2]))))
    await world.network.stop(index)
  return world
}
