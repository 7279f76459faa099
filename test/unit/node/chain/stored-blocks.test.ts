/** Whole nodes in memory whose disk has a damaged block: the only validator, and an observer. */

import { strict as assert } from 'node:assert'
import { fromHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { encodeBlocksRequest, encodeLightRequest } from '../../../../network/messages/blocks.ts'
import { encodeIds } from '../../../../network/messages/transactions.ts'
import type { Protocol } from '../../../../network/types.ts'
import { openApiReader } from '../../../../node/web/api/chain-reader.ts'
import { type ApiResponse, createPublicApiHandler } from '../../../../node/web/api/routes.ts'
import { BUCKET, buildBucketKey, encodeUint64 } from '../../../../storage/buckets.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { buildLocationKey } from '../../../../storage/segments.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { memoize } from '../../../support/basics/memoize.ts'
import { aCertificate, certified } from '../../../support/ledger/forged-blocks.ts'
import { aMadeChain, aPeer } from '../../../support/ledger/made-chain.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  aRunningNetwork,
  castThrough,
  heedless,
  nameOf,
} from '../../../support/node/node-network.ts'
import { changeRecord, eraseRecord, flipCertificateBit } from '../../../support/storage/damaged-blocks.ts'
import { readChainContent, writeChainContent } from '../../../support/storage/memory-chain.ts'

const [VALIDATOR, OBSERVER] = [0, 1]

/** A chain with an open election. Block `height` has the first voter's ballot, and 20 blocks follow it. */
const model = memoize(
  () => '',
  async () => {
    const network = await aRunningNetwork(1)
    const { uuid } = await anOpenElection(network, 2, 1, 600_000)
    const ballot = fromHex(await castThrough(network, VALIDATOR, uuid, 0, [[1, 0]]), 32)!
    await network.runUntil(() => network.record(VALIDATOR, uuid)?.ballots === 1, 10_000, 'the ballot')
    const height = network.height(VALIDATOR)
    await network.runUntil(() => network.height(VALIDATOR) >= height + 20, 120_000, 'later blocks')
    const [head, now] = [network.height(VALIDATOR), network.clock.now()]
    await network.stopAll()
    return {
      uuid,
      ballot,
      height,
      head,
      now,
      networkId: network.networkId,
      content: await readChainContent(network.disks[0]!.database),
    }
  },
)

type Damage = (database: ChainDatabase, height: number) => Promise<void>

/** Changes a block's bytes. A flipped bit in its packed form would rarely change exactly that place. */
const inBlock =
  (at: number): Damage =>
  async (database, height) => {
    const store = await openChainStore(database, (await model()).networkId)
    const { block, certificate } = (await store.loadBlock(height))!
    await store.replaceBlock(height, { block: block.with(at, block.at(at)! ^ 1), certificate })
  }

const DAMAGES = {
  'a flipped bit in its header': inBlock(120),
  'a flipped bit in a ballot': inBlock(-20),
  'a flipped bit in a signature': flipCertificateBit,
  'no entry': (database, height) => database.write([{ type: 'remove', key: buildLocationKey(height) }]),
  'zeros in place of its record': eraseRecord,
  'a record that cannot be unpacked': (database, height) =>
    changeRecord(
      database,
      height,
      (record, { certificateLength }) => void record.fill(9, 20 + certificateLength),
    ),
  'the location of another height': async (database, height) =>
    database.write([
      { type: 'put', key: buildLocationKey(height), value: (await database.get(buildLocationKey(1)))! },
    ]),
} satisfies Record<string, Damage>

/** Gives both nodes a copy of the model's chain. None runs yet. */
async function aScene() {
  const made = await model()
  const network = aNodeNetwork(1)
  await network.run(made.now - network.clock.now())
  const disks = [aDisk(), aDisk()]
  for (const { database } of disks) await writeChainContent(made.content, database)
  const stranger = network.hub.transport('stranger')
  await stranger.start()
  /** The damaged heights that each node has told last. */
  const noted: (readonly number[])[] = [[], []]

  const start = (index: number, scrubsBlocks = false) => {
    const disk = disks[index]!
    const ports = {
      ...disk,
      lastSigned: heedless(disk.lastSigned),
      scrubsBlocks,
      damagedBlocks: noted[index]!,
      onDamagedBlocks: (heights: readonly number[]) => void noted.splice(index, 1, heights),
    }
    return network.start(index, ports, index === OBSERVER ? { keys: {} } : {})
  }
  const ask = async (index: number, protocol: Protocol, request: Uint8Array): Promise<Uint8Array[]> => {
    const chunks: Uint8Array[] = []
    for await (const chunk of stranger.request(nameOf(index), protocol, request)) chunks.push(chunk)
    return chunks
  }
  const blocks = (index: number, from: number, count = 1) =>
    ask(index, 'blocks', encodeBlocksRequest({ from, count }))
  const untilMended = (index: number) =>
    network.runUntil(() => noted[index]!.length === 0, 60_000, 'the mended block')
  const databases = disks.map(({ database }) => database)
  return { ...made, network, databases, stranger, noted, start, ask, blocks, untilMended }
}

const REFUSAL = { code: 'refused', message: /block \d+ is damaged; ask another node/ }

describe('a damaged block', () => {
  for (const [what, damage] of Object.entries(DAMAGES))
    it(`with ${what} is refused, told, and fetched again when a peer has it`, async () => {
      const { network, databases, height, noted, start, ask, blocks, untilMended } = await aScene()
      await damage(databases[OBSERVER]!, height)
      const { failures } = await start(OBSERVER)

      assert.equal((await blocks(OBSERVER, height - 2, 5)).length, 2)
      assert.deepEqual(noted[OBSERVER], [height])
      await assert.rejects(blocks(OBSERVER, height), REFUSAL)
      await assert.rejects(ask(OBSERVER, 'light', encodeLightRequest({ from: 0, to: height })), REFUSAL)
      assert.equal((await blocks(OBSERVER, height + 1, 3)).length, 3)

      await start(VALIDATOR)
      await untilMended(OBSERVER)
      assert.deepEqual(await blocks(OBSERVER, height), await blocks(VALIDATOR, height))
      assert.deepEqual(failures, [])
      await network.stopAll()
    })

  it('leaves the rest of api/ and consensus working, and is still known after a restart', async () => {
    const { network, databases, stranger, uuid, height, head, noted, start } = await aScene()
    await DAMAGES['a flipped bit in a ballot'](databases[VALIDATOR]!, height)
    await start(VALIDATOR)
    const options = { genesis: genesisFile(network.genesis), networkId: network.networkId }
    const api = createPublicApiHandler(
      await openApiReader(options, (protocol, _, request, signal) =>
        stranger.request(nameOf(VALIDATOR), protocol, request, signal),
      ),
    )
    const statusOf = async (path: string) => ((await api(path, true)) as ApiResponse).status

    assert.equal(await statusOf(`blocks/${height}.json`), 503)
    for (const path of ['head.json', 'elections.json', `elections/${uuid}.json`, 'blocks/1.json'])
      assert.equal(await statusOf(path), 200, path)
    await network.runUntil(() => network.height(VALIDATOR) > head, 60_000, 'a further block')

    await network.stop(VALIDATOR)
    noted[VALIDATOR] = [1, height, head + 1000]
    await start(VALIDATOR)
    assert.deepEqual(noted[VALIDATOR], [height])
    await network.stopAll()
  })

  it('is found by the scrub, which notes the top of each run, and all below it are mended', async () => {
    const { network, databases, height, noted, start, blocks, untilMended } = await aScene()
    for (const at of [height, height + 1, height + 2]) await eraseRecord(databases[OBSERVER]!, at)
    await DAMAGES['no entry'](databases[OBSERVER]!, height + 5)
    await start(OBSERVER, true)
    await network.runUntil(() => noted[OBSERVER]!.length > 1, 60_000, 'the scrub')
    assert.deepEqual(noted[OBSERVER], [height + 2, height + 5])

    await start(VALIDATOR)
    await untilMended(OBSERVER)
    assert.deepEqual(await blocks(OBSERVER, height, 3), await blocks(VALIDATOR, height, 3))
    await network.stopAll()
  })

  it('is found although it has passed an earlier check', async () => {
    const { network, databases, height, start, blocks } = await aScene()
    await start(OBSERVER)
    await blocks(OBSERVER, height)
    await DAMAGES['a flipped bit in a signature'](databases[OBSERVER]!, height)
    await assert.rejects(blocks(OBSERVER, height), REFUSAL)
    await network.stopAll()
  })

  it('still gives its ballots that have their ids, and no other', async () => {
    for (const what of ['a flipped bit in a signature', 'a flipped bit in a ballot', 'no entry'] as const) {
      const { network, databases, height, ballot, start, ask } = await aScene()
      await DAMAGES[what](databases[OBSERVER]!, height)
      await start(OBSERVER)
      const asking = ask(OBSERVER, 'transactions', encodeIds([ballot]))
      if (what.includes('signature')) assert.equal((await asking).length, 1)
      else await assert.rejects(asking, REFUSAL)
      await network.stopAll()
    }
  })

  it('is mended with its damaged successors, also the last block, whose certificate is withheld', async () => {
    const { network, databases, head, noted, start, ask, untilMended } = await aScene()
    await DAMAGES['no entry'](databases[OBSERVER]!, head - 1)
    await DAMAGES['a flipped bit in a signature'](databases[OBSERVER]!, head)
    const { node } = await start(OBSERVER)
    assert.deepEqual([noted[OBSERVER], node.chain.head()], [[head - 1, head], undefined])
    await assert.rejects(ask(OBSERVER, 'light', encodeLightRequest({ from: 0, to: 0 })), REFUSAL)

    await network.start(2, { ...aDisk(), database: databases[VALIDATOR]! }, { keys: {} })
    await untilMended(OBSERVER)
    assert.deepEqual(node.chain.head(), network.running.get(2)!.node.chain.head())
    await network.stopAll()
  })

  it('is not replaced by another block that the validators of its height have signed', async () => {
    const { network, databases, height, head, noted, start, blocks } = await aScene()
    const stored = await (await openChainStore(databases[VALIDATOR]!, network.networkId)).loadBlock(height)
    const forged = { ...unwrap(decodeBlock(stored!.block)) }
    forged.header = { ...forged.header, time: forged.header.time + 1 }
    const chunk = certified(forged, aCertificate(network.networkId, forged, [0]))
    let asked = 0
    const serve = async function* () {
      asked++
      yield chunk
    }
    await aPeer(network.hub, 'forger', aMadeChain(network.genesis), serve, head - 1)
    await DAMAGES['no entry'](databases[OBSERVER]!, height)
    await start(OBSERVER)

    await assert.rejects(blocks(OBSERVER, height), REFUSAL)
    await network.run(60_000)
    await assert.rejects(blocks(OBSERVER, height), REFUSAL)
    assert.equal(asked, 1, 'the forger is asked once, and then dropped')
    assert.deepEqual(noted[OBSERVER], [height])
    await network.stopAll()
  })

  it('holds up only the ballot that replaces its ballot, and a follower fetches it to go on', async () => {
    for (const damaged of [VALIDATOR, OBSERVER]) {
      const { network, databases, uuid, height, start } = await aScene()
      const untilBallots = (index: number, count: number) =>
        network.runUntil(() => network.record(index, uuid)?.ballots === count, 60_000, `${count} ballots`)
      await DAMAGES['a flipped bit in a ballot'](databases[damaged]!, height)
      const nodes = [await start(VALIDATOR)]
      await castThrough(network, VALIDATOR, uuid, 0, [[0, 1]], 'again')
      await castThrough(network, VALIDATOR, uuid, 1, [[0, 1]])
      await untilBallots(VALIDATOR, damaged === VALIDATOR ? 2 : 3)

      nodes.push(await start(OBSERVER))
      await untilBallots(OBSERVER, 3)
      assert.deepEqual(
        nodes.flatMap(({ failures }) => failures),
        [],
      )
      await network.stopAll()
    }
  })

  it('holds up the check of its proofs until it is mended', async () => {
    const { network, databases, height, head, noted, start } = await aScene()
    const key = buildBucketKey(BUCKET.proofsVerified)
    await databases[OBSERVER]!.write([{ type: 'put', key, value: encodeUint64(height - 1) }])
    await DAMAGES['a flipped bit in a ballot'](databases[OBSERVER]!, height)
    const { node, failures } = await start(OBSERVER)
    await network.run(60_000)
    assert.deepEqual([noted[OBSERVER], node.chain.proofsVerifiedTo()], [[height], height - 1])

    await start(VALIDATOR)
    await network.runUntil(() => node.chain.proofsVerifiedTo() >= head, 60_000, 'the proofs')
    assert.deepEqual(failures, [])
    await network.stopAll()
  })
})
