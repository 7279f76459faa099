/**
 * Trustees without validators: the code of `psephos trustee run` as clients of whole nodes, over a network
 * and a clock in memory.
 */

import { strict as assert } from 'node:assert'
import { createRecount } from '../../../client/archive/recount.ts'
import { trusteeViews } from '../../../client/records/trustees.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Ceremony, Party } from '../../../core/ledger/types.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { sleep, type Timer } from '../../../node/system/time/clock.ts'
import { createShuffleVerifier } from '../../../node/trustee/shuffle-verifier.ts'
import { createClientBoard } from '../../../node/trustee/standalone/client-board.ts'
import { createClient } from '../../support/client/client.ts'
import { aDraft, aPreparation, aRoll, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { aRunningNetwork, castThrough, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'
import { createTrustee } from '../../support/trustees/create.ts'
import { createInlineMixer } from '../../support/trustees/inline-mixer.ts'

const POLL_MS = 1000
const VALIDATORS = 4

const seedOf = (name: string): Uint8Array => sha256(`trustee seed of ${name}`)
const partyOf = (name: string): Party => ({ name, publicKey: deriveTrusteePublicKey(seedOf(name)) })

/** A running trustee of a test. */
interface Alone {
  readonly failures: readonly unknown[]
  stop(): Promise<void>
}

let starts = 0

/** Starts a trustee that asks all validators, each time beginning with another one. */
async function startAlone(network: NodeNetwork, name: string): Promise<Alone> {
  const { clock, genesis, networkId } = network
  const transport = network.hub.transport(name)
  await transport.start()
  const random = seededRandom(`${name}, start ${starts++}`)
  const peers = Array.from({ length: VALIDATORS }, (_, index) => `/memory/${nameOf(index)}`)
  const client = createClient(
    { trust: { genesis, networkId }, peers, rotates: true, overlap: 'quorum' },
    { transport, random, now: () => clock.now(), sleep: (ms) => sleep(clock, ms) },
  )
  const failures: unknown[] = []
  const { publicKey } = partyOf(name)
  const startVerifier = () => createInlineVerifier({ clock })
  const mixer = createInlineMixer(`${name}, start ${starts}`)
  const checkShuffle = createShuffleVerifier(mixer)
  const checkTally = createRecount({
    networkId,
    transport,
    peers,
    client,
    clock,
    startVerifier,
    checkShuffle,
  })
  const board = createClientBoard(publicKey, { client, clock, onPeers: () => {}, checkTally })
  const trustee = createTrustee(
    { networkId, seed: seedOf(name) },
    {
      clock,
      random,
      board,
      decryptions: createMemoryDecryptionRecords(),
      mixer,
      logger: SILENT,
      onFailure: (error) => failures.push(error),
    },
  )
  let timer: Timer
  const wind = (): void => {
    timer = clock.setTimer(POLL_MS, () => {
      trustee.refreshDuties()
      wind()
    })
  }
  trustee.start()
  wind()
  return {
    failures,
    stop: async () => {
      timer.cancel()
      await trustee.stop()
      await transport.stop()
    },
  }
}

/** Drafts an election with these trustees, one of them mandatory, and publishes its roll. */
async function anElection(network: NodeNetwork, names: readonly string[]): Promise<string> {
  const now = network.clock.now()
  const [mandatory = '', ...others] = names
  const draft = aDraft({
    mandatoryTrustees: [partyOf(mandatory)],
    trustees: others.map(partyOf),
    trusteeThreshold: 2,
    opensAt: now + 80_000,
    closesAt: now + 110_000,
  })
  const { uuid } = draft
  const preparation = aPreparation(network.networkId, draft, aRoll(2))
  assert.equal(await network.submit(0, preparation.draft), 'accepted')
  await network.runUntil(() => network.record(0, uuid) !== undefined, 20_000, 'the draft')
  for (const chunk of preparation.chunks) assert.equal(await network.submit(0, chunk), 'accepted')
  await network.runUntil(() => network.record(0, uuid)?.rolls.length === 1, 20_000, 'the roll')
  for (const signature of preparation.signatures) assert.equal(await network.submit(0, signature), 'accepted')
  return uuid
}

describe('trustees that run alone', () => {
  it('T20 T23 go through a ceremony and decrypt, restarted, cut off from some peers, and without one of them', async () => {
    const network = await aRunningNetwork(VALIDATORS)
    const ceremony = (): Ceremony => {
      const state = network.running.get(0)?.node.chain.state()
      return (state && electionCeremony(state, uuid)) ?? assert.fail('no ceremony')
    }
    const names = ['Registry', 'City', 'Bar', 'Paper']
    const running = new Map<string, Alone>()
    for (const name of names) running.set(name, await startAlone(network, name))
    for (let index = 0; index < VALIDATORS; index++) network.hub.cut('Paper', nameOf(index))
    for (const index of [0, 1]) network.hub.cut('City', nameOf(index))
    const uuid = await anElection(network, names)

    await network.runUntil(
      () => ceremony().attempt === 2,
      60_000,
      'the ceremony without the one that is cut off',
    )
    assert.deepEqual(
      ceremony().faults.map(({ kind, place }) => [kind, place]),
      [['no-certificate', 3]],
    )
    await network.runUntil(() => ceremony().step === 'dealings', 60_000, 'the commitments')
    await running.get('Bar')?.stop()
    running.set('Bar', await startAlone(network, 'Bar'))
    const record = () => network.record(0, uuid)
    await network.runUntil(() => record()?.phase === 'frozen', 60_000, 'the key')
    assert.equal(ceremony().attempt, 2, 'a restart costs no attempt')

    for (let index = 0; index < VALIDATORS; index++) network.hub.heal('Paper', nameOf(index))
    await network.runUntil(() => record()?.phase === 'open', 90_000, 'the opening')
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await castThrough(network, 1, uuid, 1, [[0, 1]])
    await network.runUntil(() => record()?.phase === 'tallied', 90_000, 'the result')
    assert.deepEqual(record()?.result, [[1n, 1n]])
    const views = trusteeViews({ record: record() ?? assert.fail('no record'), ceremony: ceremony() })
    assert.deepEqual(
      views.map(({ name, role, hasDecrypted }) => [name, role, hasDecrypted]),
      [
        ['Registry', 'mandatory', true],
        ['City', 'member', true],
        ['Bar', 'member', true],
        ['Paper', 'left-out', false],
      ],
    )
    for (const one of running.values()) {
      await one.stop()
      assert.deepEqual(one.failures, [])
    }
    await network.stopAll()
  })
})
