/** One machine of a run. It starts a whole node as the daemon does, and loses its power at the planned steps. */
import type { Transport } from '../../../../network/types.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import type { Logger } from '../../../../node/system/log/logger.ts'
import { loadLastHeight } from '../../../../storage/chain-store.ts'
import { createMemoryLastSigned } from '../../../../storage/last-signed.ts'
import { createMemoryWal } from '../../../../storage/wal.ts'
import { privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { withFaults } from '../../../support/network/faulty-transport.ts'
import type { MemoryHub } from '../../../support/network/memory-hub.ts'
import { type Tampering, tamperWith } from '../../../support/node/gaps.ts'
import { nameOf, peerIdOf, trusteeSeedAt } from '../../../support/node/node-network.ts'
import { type StoppableNode, startStoppableNode } from '../../../support/node/start-node.ts'
import { openHomeGuards } from '../../../support/storage/guards.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'
import { VERIFIER } from '../elections/world/verifier.ts'
import type { Dice } from '../types.ts'
import { processClock, type VirtualClock } from '../world/clock.ts'
import { SHORT_RESTS } from '../world/ground.ts'
import { ProcessLife } from '../world/life.ts'
import type { WriteLine } from '../world/trace.ts'
import type { JoinCheckers } from './checkers.ts'
import { HOME, type JoinDisk } from './disk.ts'
import type { Start } from './history.ts'
import { describeCut, type Phase, type Step } from './steps.ts'

/** What the machines of a run share. */
export interface Surroundings {
  readonly start: Start
  readonly clock: VirtualClock
  readonly hub: MemoryHub
  readonly dice: Dice
  readonly checkers: JoinCheckers
  readonly notes: Set<string>
  readonly write: WriteLine | undefined
}

/** A power cut that waits for a step. It lets the step pass `skips` times first. */
export interface AimedCut {
  readonly step: Step
  readonly phase: Phase
  skips: number
}

export class JoinMachine {
  readonly name: string
  readonly peer: string
  readonly isValidator: boolean
  disk: JoinDisk
  node: StoppableNode | undefined
  cuts: AimedCut[] = []
  /** Maximum delay of its requests. On a slow link, a join lasts into the erasure. */
  maxDelayMs = 60
  /** The answers of an adversary. A correct machine has none. */
  tampering: Tampering | undefined
  /** Is called after each vote that the node has sent. */
  onVote: (() => void) | undefined
  readonly #world: Surroundings
  readonly #keyIndex: number | undefined
  #process: { readonly life: ProcessLife; readonly transport: Transport } | undefined
  #restart: { cancel(): void } | undefined
  #starts = 0

  /** A machine without the index of a validator's keys is an observer. */
  constructor(world: Surroundings, disk: JoinDisk, keyIndex?: number) {
    this.name = keyIndex === undefined ? 'observer' : nameOf(keyIndex)
    this.peer = peerIdOf(this.name)
    this.isValidator = keyIndex !== undefined
    this.disk = disk
    this.#world = world
    this.#keyIndex = keyIndex
  }

  get isOn(): boolean {
    return this.#process !== undefined
  }

  startAfter(ms: number): void {
    this.#restart?.cancel()
    this.#restart = this.#world.clock.after(ms, () => this.#start())
  }

  /** Cuts the power. The machine starts again after `offMs`, or never. */
  cutPower(offMs?: number): void {
    const { dice, notes } = this.#world
    this.#log('the power is cut')
    this.#process?.life.end()
    void this.#process?.transport.stop()
    this.#process = undefined
    this.node = undefined
    this.#restart?.cancel()
    if (offMs === undefined) return

    if (this.disk.cutPower(dice) > 0) notes.add('a power cut tore or lost a write')
    this.startAfter(offMs)
  }

  #start(): void {
    const { clock, dice, hub, checkers } = this.#world
    const life = new ProcessLife(
      () => new Promise((resolve) => clock.after(dice.between(1, 8), () => resolve())),
    )
    const transport = hub.transport(this.peer)
    this.#process = { life, transport }
    const fail = (error: unknown): void => {
      if (!life.isDead) checkers.convict('crash', `${this.name}: ${(error as Error).stack ?? error}`)
    }
    this.#boot(life, transport, fail).catch(fail)
  }

  async #boot(life: ProcessLife, transport: Transport, fail: (error: unknown) => void): Promise<void> {
    const { start, checkers, clock } = this.#world
    const [name, index] = [this.name, this.#keyIndex]
    const runStep = (step: Step | undefined, write: () => Promise<void>) => this.#runStep(life, step, write)
    const files = this.disk.openFiles(life)
    const database = this.disk.openDatabase(life, checkers, runStep)
    const { guards, lastSigned = createMemoryLastSigned() } =
      index === undefined ? {} : await openHomeGuards(HOME, await loadLastHeight(database), files)
    const wal = guards && { ...guards.wal, dropHistory: () => runStep('rewrite WAL', guards.wal.dropHistory) }

    const { genesis, networkId } = start.chain
    const keys =
      index === undefined ? {} : { validator: privateKeyOf(name), trusteeSeed: trusteeSeedAt(index) }
    const say: Logger['info'] = (message, fields = {}) => {
      if (this.#world.write && !life.isDead) this.#log(`${message} ${JSON.stringify(fields)}`)
    }
    const logger: Logger = { error: say, warn: say, info: say, debug: () => {}, child: () => logger }
    const onDamage = (damage: unknown): void =>
      checkers.convict('kept', `${name} reports damage: ${JSON.stringify(damage)}`)
    const node = await startStoppableNode(
      { name, genesis, networkId, release: SHORT_RESTS, keys },
      {
        clock: processClock(
          clock,
          () => 0,
          () => life.isDead,
        ),
        transport: this.#watchTransport(life, transport),
        database,
        wal: wal ?? createMemoryWal(),
        lastSigned,
        guards,
        decryptions: openDecryptionRecords(HOME, files),
        random: seededRandom(`${name}, start ${this.#starts++}`),
        verifier: VERIFIER,
        mixer: createInlineMixer(name),
        logger,
        onDamage,
        onDamagedBlocks: (heights) => void (heights.length > 0 && onDamage(heights)),
      },
      fail,
    )
    if (life.isDead) return
    this.node = node
    this.#watchCommits(node)
  }

  #watchCommits({ chain }: StoppableNode): void {
    const { checkers, notes } = this.#world
    let before = chain.height()
    chain.onCommit(({ height, block, isInstalled }) => {
      if (!isInstalled) checkers.seeBlock(this.name, block.bytes)
      else {
        const passes = (turn = Number.POSITIVE_INFINITY): string => (height >= turn ? 'after' : 'before')
        notes.add(`${before === 0 ? 'an empty' : 'an older'} chain installs a state`)
        notes.add(`a state is installed ${passes(checkers.disposalHeight)} the disposal`)
        notes.add(`a state is installed ${passes(checkers.removalHeight)} the removal`)
      }
      before = height
    })
  }

  #watchTransport(life: ProcessLife, plain: Transport): Transport {
    const { clock, dice, checkers } = this.#world
    const { maxDelayMs } = this
    const transport = this.tampering ? tamperWith(plain, this.tampering) : plain
    return {
      ...withFaults(transport, {
        onPublish: async (topic, payload) => {
          await life.whileAlive()
          if (topic !== 'consensus') return
          checkers.hearVote(payload)
          if (this.onVote) clock.after(1, () => life.isDead || this.onVote?.())
        },
      }),
      isPersistent: (peer) => peer !== peerIdOf('observer'),
      penalise: (peer, points, reason) => {
        if (!life.isDead) checkers.seePenalty(this.name, peer, reason)
        transport.penalise(peer, points, reason)
      },
      request: async function* (...request) {
        await new Promise<void>((resolve) => clock.after(dice.between(1, maxDelayMs), () => resolve()))
        await life.whileAlive()
        yield* transport.request(...request)
      },
    }
  }

  async #runStep(life: ProcessLife, step: Step | undefined, write: () => Promise<void>): Promise<void> {
    await life.whileAlive()
    if (step === undefined) return write()

    const { dice, notes, checkers } = this.#world
    const aimed = this.cuts.find((cut) => cut.step === step && cut.skips-- <= 0)
    const cutNow = (phase: Phase): void => {
      if (life.isDead) return
      this.#log(describeCut(step, phase))
      notes.add(describeCut(step, phase))
      this.cuts = this.cuts.filter((cut) => cut !== aimed)
      this.cutPower(dice.between(50, 2000))
    }
    if (aimed?.phase === 'before') cutNow('before')
    if (aimed?.phase === 'during') life.endAfter(dice.between(1, 7), () => cutNow('during'))
    await life.whileAlive()

    await write()
    if (step === 'note erasure') await checkers.seeErasureNote(this)
    if (aimed !== undefined) cutNow('after')
    await life.whileAlive()
  }

  #log(text: string): void {
    const { write, clock, start } = this.#world
    write?.(`${clock.now() - start.chain.state.head.time} ${this.name}: ${text}`)
  }
}
