/** A trustee that needs longer than its turn keeps its work, as long as no other trustee has done it. */
import { strict as assert } from 'node:assert'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import type { Mixer } from '../../../../node/chain/verifier/verifier.ts'
import { TRUSTEE_RETRY_MS } from '../../../../node/safety/limits.ts'
import { createLocalTrusteeBoard } from '../../../../node/trustee/board.ts'
import { aGenesis, cast } from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../../support/ledger/mixing-builders.ts'
import { ELECTION } from '../../../support/ledger/ticket-builders.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'
import { heldBy } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  type TrusteeChanges,
} from '../../../support/trustees/on-chain.ts'
import { finaliseOne, openExchangedOn, strikeOn } from '../../../support/trustees/tickets.ts'

/** Work that lasts until the test ends it. It notes the signal of each beginning. */
function aDelay() {
  const signals: AbortSignal[] = []
  let end = (): void => {}
  const promise = new Promise<void>((resolve) => {
    end = resolve
  })
  const wait = (signal: AbortSignal): Promise<void> => {
    signals.push(signal)
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason))
      void promise.then(resolve)
    })
  }
  return { wait, end, aborted: () => signals.map(({ aborted }) => aborted) }
}

/** A has a slow recount and a slow shuffle. */
function aSlowTrustee() {
  const [recount, shuffle, mixer] = [aDelay(), aDelay(), createInlineMixer('A')]
  const changes: TrusteeChanges = {
    adversary: ({ board }) => ({
      ...board,
      checkTally: (election, options) =>
        recount.wait(options.signal).then(() => board.checkTally(election, options)),
    }),
    mixer: async (job, signal) => {
      if (job.kind === 'shuffle') await shuffle.wait(signal)
      return mixer(job, signal)
    },
  }
  return { recount, shuffle, changes }
}

/**
 * Closes an election with rankings that needs two of A, B and C. It is the turn of A, and the others are
 * silent.
 */
async function aClosedElection(changes: TrusteeChanges, protocolVersion: number = NEWEST_VERSION) {
  const on = await aNodeChain({ genesis: aGenesis({ protocolVersion }) })
  const a = startTrusteeOn(on, 'A', changes)
  const others = ['B', 'C'].map((name) => startTrusteeOn(on, name))
  const { draft, registrars } = await aDraftOn(on, { ...heldBy(2, ['A', 'B', 'C']), questions: ALL_TYPES })
  await finaliseWaiting(on, registrars)
  for (let step = 0; step < 4; step++) await finaliseWaiting(on)
  await passTo(on, draft.opensAt)
  const ledger = { state: on.chain.state() } as Parameters<typeof anAnyBallot>[0]
  await on.extend([0, 1].map((voter) => cast(anAnyBallot(ledger, draft.uuid, voter))))
  for (const other of others) await other.stop()
  await passTo(on, draft.closesAt)
  const mixing = () => recordOn(on, draft.uuid).mixing!
  /** Adds empty blocks until it is the turn of each of these owners, one after the other. */
  const passTurnsTo = async (...owners: readonly number[]): Promise<void> => {
    for (const owner of owners)
      for (let blocks = 0; mixing().turn !== owner; blocks++) {
        assert.ok(blocks < 50, 'the turn comes')
        await passTo(on, on.clock.now() + 3000)
      }
  }
  return {
    on,
    a,
    uuid: draft.uuid,
    mixing,
    passTurnsTo,
    shufflers: () => mixing().shuffles.map((s) => s.owner),
  }
}

async function finishWithB(on: NodeChain, uuid: string): Promise<void> {
  startTrusteeOn(on, 'B', { start: 'second' })
  for (let blocks = 0; blocks < 3; blocks++) await finaliseWaiting(on)
  assert.equal(recordOn(on, uuid).phase, 'tallied')
}

describe('a slow trustee among silent ones', () => {
  for (const version of [3, 4])
    it(`goes on with its recount and its shuffle after its turn, in protocol version ${version}`, async () => {
      const { recount, shuffle, changes } = aSlowTrustee()
      const { on, uuid, passTurnsTo, shufflers } = await aClosedElection(changes, version)
      await passTurnsTo(2)
      assert.deepEqual(recount.aborted(), [false])
      recount.end()
      await passTurnsTo(1, 2)
      assert.deepEqual([recount.aborted(), shuffle.aborted()], [[false], [false]])
      shuffle.end()
      await passTurnsTo(1)
      await finaliseWaiting(on)
      assert.deepEqual(shufflers(), [1])
      await finishWithB(on, uuid)
      assert.equal(shuffle.aborted().length, 1)
    })

  it('signs a shuffle again in its next turn, if no block took it in time', async () => {
    const { recount, shuffle, changes } = aSlowTrustee()
    for (const delay of [recount, shuffle]) delay.end()
    const { on, passTurnsTo, shufflers } = await aClosedElection(changes)
    await passTurnsTo(2, 1)
    await finaliseWaiting(on)
    assert.deepEqual([shufflers(), shuffle.aborted().length], [[1], 1])
  })

  it('stops its work when another trustee has shuffled', async () => {
    const { recount, shuffle, changes } = aSlowTrustee()
    recount.end()
    const { on, passTurnsTo, shufflers } = await aClosedElection(changes)
    await passTurnsTo(2)
    startTrusteeOn(on, 'B', { start: 'second' })
    await finaliseWaiting(on)
    assert.deepEqual([shufflers(), recount.aborted(), shuffle.aborted()], [[2], [true], [true]])
  })

  it('makes a new shuffle if its last one was false', async () => {
    const inline = createInlineMixer('A')
    let made = 0
    const mixer: Mixer = async (job, signal) => {
      const whole = await inline(job, signal)
      return made++ === 0 ? whole.with(0, whole[0]! ^ 1) : whole
    }
    const { on, mixing, passTurnsTo, shufflers } = await aClosedElection({ mixer })
    await finaliseWaiting(on)
    assert.deepEqual(mixing().faults, [{ owner: 1, kind: 'false-shuffle', times: 1 }])
    await passTurnsTo(1)
    await finaliseWaiting(on)
    assert.deepEqual(shufflers(), [1])
  })

  it('keeps its shuffle while its node verifies the proofs of blocks that it has caught up on', async () => {
    const { recount, shuffle, changes } = aSlowTrustee()
    recount.end()
    const { on, a } = await aClosedElection(changes)
    on.chain.proofsVerifiedTo = () => 0
    assert.deepEqual(await createLocalTrusteeBoard(on).elections(), [])
    a.refreshDuties()
    await on.clock.settle()
    assert.deepEqual(shuffle.aborted(), [false])
  })

  it('opens a batch of tickets although peers fail before it has read all of its transactions', async () => {
    const on = await aNodeChain()
    let isFailing = false
    let asked = 0
    startTrusteeOn(on, 'A', {
      adversary: ({ board }) => ({
        ...board,
        transaction: async (id) => (isFailing && ++asked % 2 === 0 ? undefined : board.transaction(id)),
      }),
    })
    const [, c] = ['B', 'C'].map((name) => startTrusteeOn(on, name))
    await openExchangedOn(on, 3)
    await c!.stop()
    isFailing = true
    await strikeOn(on, [0, 1])
    await passTo(on, recordOn(on, ELECTION).draft.closesAt)
    for (let blocks = 0; recordOn(on, ELECTION).tickets!.waiting > 0; blocks++) {
      assert.ok(blocks < 30, 'the tickets are opened')
      if ((await finaliseOne(on)) === undefined) await on.clock.advance(TRUSTEE_RETRY_MS)
    }
  })
})
