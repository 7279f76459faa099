/** Whole nodes with their trustees on virtual time. They open their homes as the daemon does. */

import { strict as assert } from 'node:assert'
import { quorum } from '../../../../consensus/quorum.ts'
import { present } from '../../../../core/base/present.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/genesis.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord, Genesis } from '../../../../core/ledger/types.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import type { Transport } from '../../../../network/types.ts'
import type { KeySet } from '../../../../node/keys/key-set.ts'
import type { HomeGuards } from '../../../../node/safety/restored-home.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import type { Logger } from '../../../../node/system/log/logger.ts'
import type { NtpState } from '../../../../node/system/time/machine-time.ts'
import { loadLastHeight } from '../../../../storage/chain-store.ts'
import { createMemoryLastSigned } from '../../../../storage/last-signed.ts'
import type { DurableFiles } from '../../../../storage/types.ts'
import { createMemoryWal } from '../../../../storage/wal.ts'
import { memoizeByKey } from '../../../support/basics/memoized-arithmetic.ts'
import { memoizeSignatures } from '../../../support/consensus/memoized-signatures.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  GENESIS_TIME,
  privateKeyOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { withFaults } from '../../../support/network/faulty-transport.ts'
import { createMemoryHub, type MemoryHub } from '../../../support/network/memory-hub.ts'
import { nameOf, trusteeAt, trusteeSeedAt } from '../../../support/node/node-network.ts'
import { type StoppableNode, startStoppableNode } from '../../../support/node/start-node.ts'
import { openHomeGuards } from '../../../support/storage/guards.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'
import { createDice } from '../dice.ts'
import { VERIFIER } from '../elections/world/verifier.ts'
import type { Dice } from '../types.ts'
import { never, processClock, VirtualClock } from '../world/clock.ts'
import type { WriteLine } from '../world/trace.ts'
import { Checkers } from './checkers.ts'
import { openDisk, type Write } from './disk.ts'

export const HOME = 'home'
export const VOTERS = 4
/** How long the election stays open after a run has begun. */
export const OPEN_MS = 5000
const BEGINS_AT = GENESIS_TIME + 5000
const { uuid: UUID } = aDraft()

const peerOf = memoizeByKey((name: string) => derivePeerName(sha256(name)))

export interface RollbackWorldOptions {
  readonly dice: Dice
  /** Whether validators trust their disks and ignore their copies. The checkers must convict them. */
  readonly isTrusting?: boolean | undefined
  readonly write?: WriteLine | undefined
  /** A short notice, and more time for the election, let validators change while it is open. */
  readonly terms?: { readonly noticeBlocks: number; readonly openMs: number } | undefined
}

export class RollbackMachine {
  readonly peer: string
  writes: Write[] = []
  /** The peers of its settings. */
  peers: readonly string[] = []
  /** The key sets that rotations have added to its home. */
  later: readonly KeySet[] = []
  /** Whether its disk and its requests take time, so that it can die between two steps. */
  isSlow = false
  /** Whether it never starts again. */
  isLost = false
  /** The error of its wall clock, and what its system says about NTP. */
  wrongMs = 0
  ntp: NtpState = 'unknown'
  node: StoppableNode | undefined
  guards: HomeGuards | undefined
  files: DurableFiles | undefined
  /** Why the node has last stopped by itself. */
  failure: unknown
  readonly #world: RollbackWorld
  readonly #name: string
  readonly #seat: number | undefined
  #life: { isDead: boolean; readonly transport: Transport } | undefined
  #starts = 0

  /** A machine without a seat is an observer. */
  constructor(world: RollbackWorld, name: string, seat?: number) {
    this.peer = peerOf(name)
    this.#world = world
    this.#name = name
    this.#seat = seat
  }

  get height(): number {
    return this.node?.chain.height() ?? 0
  }

  get election(): ElectionRecord | undefined {
    return this.node && electionRecord(this.node.chain.state(), UUID)
  }

  /** Opens the disk of a machine that is off. */
  atRest(): ReturnType<typeof openDisk> {
    return openDisk(this.writes, async () => {})
  }

  async heightOnDisk(): Promise<number> {
    return loadLastHeight((await this.atRest()).database)
  }

  /** Begins to start the node. It runs once the world's clock does. */
  start(): void {
    this.kill()
    const life = { isDead: false, transport: this.#world.hub.transport(this.peer) }
    this.#life = life
    this.failure = undefined
    const fail = (error: unknown): void => {
      if (life.isDead) return
      this.#logger().error(String(error))
      const end = (): void => {
        this.kill()
        this.failure = error
      }
      void Promise.resolve(this.node?.stop()).then(end, end)
    }
    this.#boot(life, fail).catch(fail)
  }

  kill(): void {
    if (this.#life === undefined) return
    this.#logger().info('the machine is off')
    this.#life.isDead = true
    void this.#life.transport.stop()
    this.#life = undefined
    this.node = undefined
  }

  submit(transaction: Transaction): void {
    void this.node?.mempool.add(encodeTransaction(transaction), undefined, true)
  }

  async #boot(
    life: { isDead: boolean; readonly transport: Transport },
    fail: (error: unknown) => void,
  ): Promise<void> {
    const { genesis, networkId, checkers, options } = this.#world
    const [name, seat] = [this.#name, this.#seat]
    const clock = processClock(
      this.#world.clock,
      () => this.wrongMs,
      () => life.isDead,
    )
    const wait = async (maxMs: number): Promise<void> => {
      if (this.isSlow)
        await new Promise<void>((resolve) => clock.setTimer(options.dice.between(1, maxMs), resolve))
      if (life.isDead) await never()
    }
    const { files, database } = await openDisk(this.writes, () => wait(8))
    this.files = files
    const { guards, lastSigned = createMemoryLastSigned() } =
      seat === undefined ? {} : await openHomeGuards(HOME, await loadLastHeight(database), files)
    this.guards = guards
    const transport: Transport = {
      ...withFaults(life.transport, {
        onPublish: async (topic, payload) => {
          if (topic === 'consensus' && !life.isDead) checkers.hearVote(payload)
        },
      }),
      isPersistent: (peer) => this.peers.some((address) => address.endsWith(peer)),
      request: async function* (...request) {
        await wait(60)
        yield* life.transport.request(...request)
      },
    }
    const keys =
      seat === undefined ? {} : { validator: privateKeyOf(nameOf(seat)), trusteeSeed: trusteeSeedAt(seat) }
    const node = await startStoppableNode(
      { name, genesis, networkId, keys: { ...keys, later: new Map(this.later.entries()) } },
      {
        clock,
        machineTime: { fetchNtpState: async () => this.ntp, loadConfirmation: async () => undefined },
        transport,
        database,
        wal: guards?.wal ?? createMemoryWal(),
        lastSigned,
        ...(guards && !options.isTrusting && { guards, peers: () => this.peers }),
        decryptions: openDecryptionRecords(HOME, files),
        random: seededRandom(`${name}, start ${this.#starts++}`),
        verifier: VERIFIER,
        mixer: createInlineMixer(name),
        logger: this.#logger(),
      },
      fail,
    )
    if (life.isDead) return
    checkers.watch(node, UUID, () => this.#world.clock.now())
    this.node = node
  }

  #logger(): Logger {
    const { options, clock } = this.#world
    const say: Logger['info'] = (message, fields = {}) =>
      options.write?.(`${clock.now() - BEGINS_AT} ${this.#name}: ${message} ${JSON.stringify(fields)}`)
    const logger: Logger = { error: say, warn: say, info: say, debug: () => {}, child: () => logger }
    return logger
  }
}

export class RollbackWorld {
  readonly options: RollbackWorldOptions
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly clock: VirtualClock
  readonly hub: MemoryHub
  readonly checkers: Checkers = new Checkers()
  /** The validators. The only validator is followed by its live copy. */
  readonly machines: readonly RollbackMachine[]

  constructor(n: number, now: number, options: RollbackWorldOptions) {
    memoizeSignatures()
    const seats = Array.from({ length: n }, (_, seat) => seat)
    const clock = new VirtualClock(now)
    this.options = options
    const addresses = seats.map(nameOf).map((name) => [name, [addressOf({ peer: peerOf(name) })]])
    this.genesis = aGenesis({
      validators: n,
      trustees: seats.map(trusteeAt),
      addresses: Object.fromEntries(addresses),
      ...present({ noticeBlocks: options.terms?.noticeBlocks }),
    })
    this.networkId = networkIdOf(genesisFile(this.genesis))
    this.clock = clock
    this.hub = createMemoryHub(
      { now: () => clock.now(), setTimer: (ms, callback) => clock.after(ms, callback) },
      (_, arrive) => void clock.after(options.dice.between(1, 30), arrive),
    )
    const machines = seats.map((seat) => new RollbackMachine(this, nameOf(seat), seat))
    if (n === 1) {
      machines.push(new RollbackMachine(this, 'copy'))
      machines[0]!.peers = [addressOf(machines[1]!)]
    }
    this.machines = machines
  }

  run(ms: number): Promise<void> {
    return this.clock.run(this.clock.now() + ms)
  }

  /** Lets time pass until the condition holds, and fails after two minutes. */
  async until(holds: () => boolean): Promise<void> {
    await this.clock.run(this.clock.now() + 120_000, holds)
    assert.ok(holds(), `in time: ${holds}`)
  }
}

export function addressOf({ peer }: Pick<RollbackMachine, 'peer'>): string {
  return `/ip4/192.0.2.1/tcp/7000/p2p/${peer}`
}

/** Holds the key ceremony of an election, once in a process, and returns the writes of all disks. */
const prepared = memoizeByKey(async (key: string): Promise<readonly (readonly Write[])[]> => {
  const { n, terms } = JSON.parse(key) as { n: number } & Pick<RollbackWorldOptions, 'terms'>
  const world = new RollbackWorld(n, GENESIS_TIME + 1, { dice: createDice('preparation'), terms })
  const [first] = world.machines as [RollbackMachine]
  const trustees = { mandatoryTrustees: [], trustees: world.genesis.trustees, trusteeThreshold: quorum(n) }
  const times = { opensAt: BEGINS_AT, closesAt: BEGINS_AT + (terms?.openMs ?? OPEN_MS) }
  const { draft, chunks, signatures } = aPreparation(
    world.networkId,
    aDraft({ ...trustees, ...times }),
    aRoll(VOTERS),
  )
  for (const machine of world.machines) machine.start()
  await world.until(() => first.height > 0)
  first.submit(draft)
  await world.until(() => first.election !== undefined)
  for (const chunk of chunks) first.submit(chunk)
  await world.until(() => first.election?.rolls.length === 1)
  for (const signature of signatures) first.submit(signature)
  await world.clock.run(BEGINS_AT - 1)
  assert.equal(first.election?.phase, 'frozen')
  for (const machine of world.machines) machine.kill()
  return world.machines.map(({ writes }) => writes)
})

/** Starts a network of `n` validators, and returns when its election is open. */
export async function aWorld(n: number, options: RollbackWorldOptions): Promise<RollbackWorld> {
  const disks = await prepared(JSON.stringify({ n, terms: options.terms }))
  const world = new RollbackWorld(n, BEGINS_AT, options)
  for (const [index, machine] of world.machines.entries()) {
    machine.writes = [...disks[index]!]
    machine.start()
  }
  await world.until(() => world.machines.every(({ election }) => election?.phase === 'open'))
  return world
}
