/**
 * Validators that join, leave and rotate their keys while ballots flow: whole nodes on a virtual clock. No
 * fork, no ballot lost, and clients that know nothing but the genesis file follow across every change.
 */

import { strict as assert } from 'node:assert'
import { asResult } from '../../../client/error.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import { governance, isOnBoard, type State } from '../../../core/ledger/state/state.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { seededRandom } from '../../support/basics/parties.ts'
import { createClient } from '../../support/client/client.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  minHeight,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'
import { squatter } from '../../tools/simulate/adversaries/squatter.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import { startPuppet } from './puppets.ts'

const NOTICE = 4
const BLOCKS_MS = 90_000
const VOTERS = 30

const stateOf = (network: NodeNetwork, index: number): State => network.running.get(index)!.node.chain.state()

/** Indexes of the nodes that decide on the next block, in the order of the set. */
function seated(network: NodeNetwork): readonly number[] {
  const state = stateOf(network, [...network.running.keys()][0]!)
  const { validators } = genesisAt(state, state.head.height + 1)
  return validators.map(({ name }) => Number(name.split(' ')[1]) - 1)
}

/** Has the seated validators decide on a change, and waits until it is in force. */
async function decide(network: NodeNetwork, change: OfficeChange): Promise<void> {
  const movers = seated(network).filter((index) => network.running.has(index))
  const [first = 0, ...others] = movers
  const from = stateOf(network, first).head.height + byDepth(4, 8) * NOTICE
  const place = { networkId: network.networkId, state: stateOf(network, first) }
  const motion = aMotionFor(place, nameOf(first), { kind: 'offices', changes: [change], from })
  assert.equal(await network.submit(first, motion), 'accepted')
  const isOpen = (): boolean =>
    movers.every((index) => governance(stateOf(network, index)).motions.length === 1)
  await network.runUntil(isOpen, BLOCKS_MS, 'the motion')
  for (const index of others) {
    const code = await network.submit(index, anApproval(network, nameOf(index), motion))
    // The last ones come too late: it is decided without them.
    assert.ok(code === 'accepted' || code === 'unknown-motion', code)
  }
  await network.runUntil(() => minHeight(network) >= from, BLOCKS_MS, 'the height of the change')
}

describe('a network whose validators change', () => {
  it('grows from four to seven, rotates a key and shrinks to five while ballots flow', async () => {
    const lines: string[] = []
    const logger = createLogger('info', { write: (line: string) => void lines.push(line) })
    const network = aNodeNetwork(4, logger, undefined, { noticeBlocks: NOTICE })
    for (let index = 0; index < 4; index++) await network.start(index)
    const { uuid } = await anOpenElection(network, VOTERS, 4, 3_600_000)
    const cast: string[] = []
    const voteThrough = async (index: number): Promise<void> => {
      // Some vote again, once the node shows the ballot that they replace.
      const [voter, replaced] = [cast.length % VOTERS, fromHex(cast[cast.length - VOTERS] ?? '', 32)]
      if (replaced !== undefined)
        await network.runUntil(
          () => isOnBoard(stateOf(network, index), uuid, replaced),
          BLOCKS_MS,
          'a ballot',
        )
      cast.push(await castThrough(network, index, uuid, voter, [[1, 0]], `ballot ${cast.length}`))
    }

    const steps: readonly (readonly [string | undefined, string | undefined])[] = [
      [undefined, nameOf(4)],
      [undefined, nameOf(5)],
      [undefined, nameOf(6)],
      [nameOf(0), nameOf(7)],
      [nameOf(1), undefined],
      [nameOf(4), undefined],
    ]
    for (const [leaving, joining] of steps) {
      if (joining !== undefined) {
        const index = Number(joining.split(' ')[1]) - 1
        await network.start(index, aDisk())
        await network.runUntil(() => network.height(index) === network.height(2), BLOCKS_MS, 'the newcomer')
      }
      await voteThrough(2)
      const change = aChange('validator', {
        ...(leaving === undefined ? {} : { leaving }),
        ...(joining === undefined ? {} : { joining }),
      })
      await decide(network, change)
      for (const index of network.running.keys()) await voteThrough(index)
    }
    assert.deepEqual(seated(network), [7, 2, 3, 5, 6])
    const logged = lines.map((line) => JSON.parse(line)).filter(({ node }) => node === nameOf(2))
    const membersWho = (did: string): readonly string[] =>
      logged.filter(({ msg }) => msg === `a member has ${did}`).map(({ member }) => member)
    assert.deepEqual(
      [membersWho('joined'), membersWho('left')],
      [[4, 5, 6, 7].map(nameOf), [0, 1, 4].map(nameOf)],
    )
    assert.ok(!logged.some(({ msg, transactions }) => msg === 'finalised' && transactions === 0))

    const isFinal = (id: string): boolean => isOnBoard(stateOf(network, 2), uuid, fromHex(id)!)
    await network.runUntil(() => cast.every(isFinal), BLOCKS_MS, 'every ballot')
    // Who left follows on as an observer. Three of the five that are left are no quorum, four are.
    for (const index of [0, 1, 4, 7]) await network.stop(index)
    const height = minHeight(network)
    await network.runUntil(() => minHeight(network) >= height + 3, BLOCKS_MS, 'blocks without one of five')
    const areAtOne = (): boolean =>
      new Set([...network.running.keys()].map((index) => network.height(index))).size === 1
    await network.runUntil(areAtOne, BLOCKS_MS, 'one height')
    assert.equal(new Set([...network.running.keys()].map((index) => network.root(index))).size, 1)
    assert.ok([...network.running.values()].every(({ failures }) => failures.length === 0))

    const { hub, genesis, networkId, clock } = network
    const transport = hub.transport('client')
    await transport.start()
    const client = createClient(
      { trust: { genesis, networkId }, peers: [2, 3].map((index) => `/memory/${nameOf(index)}`) },
      {
        transport,
        random: seededRandom('client'),
        now: () => clock.now(),
        sleep: (ms) => sleep(clock, ms),
      },
    )
    let answered = false
    const answer = asResult(client.election(uuid)).finally(() => {
      answered = true
    })
    await network.runUntil(() => answered, BLOCKS_MS, 'the answer')
    const read = await answer
    assert.ok(read.ok, read.ok ? '' : read.error.code)
    assert.equal(read.value.record.ballots, cast.length)
    await transport.stop()
    await network.stopAll()
  })

  it('T30 does without one that was removed, and its votes, which go on, make no quorum', async () => {
    const network = aNodeNetwork(5, undefined, undefined, { noticeBlocks: NOTICE })
    for (let index = 0; index < 4; index++) await network.start(index)
    await startPuppet(network, { index: 4, adversary: squatter.conspire(createDice('squatter'))() })
    await network.runUntil(() => minHeight(network) > 0, BLOCKS_MS, 'the first block')
    await decide(network, aChange('validator', { leaving: nameOf(4) }))
    assert.deepEqual(seated(network), [0, 1, 2, 3])

    await network.stop(3)
    const height = network.height(0)
    await network.runUntil(() => network.height(0) >= height + 3, BLOCKS_MS, 'blocks of three of four')
    await network.stop(2)
    await network.run(5000)
    const last = network.height(0)
    await network.run(30_000)
    assert.equal(network.height(0), last)
    await network.start(2)
    await network.runUntil(() => network.height(0) > last, BLOCKS_MS, 'a block of three of four again')
    await network.stopAll()
  })
})
