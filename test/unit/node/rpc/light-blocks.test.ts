import { strict as assert } from 'node:assert'
import { decodeSentLightBlock } from '../../../../client/light/light-block.ts'
import { memoryLightStore } from '../../../../client/light/trusted-store.ts'
import { verifyHeader } from '../../../../client/light/verify-header.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { blockId } from '../../../../core/ledger/blocks/block.ts'
import { decodeLightBlock, type LightRequest } from '../../../../network/messages/blocks.ts'
import { streamLightBlocks } from '../../../../node/rpc/light-blocks.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'

const LENGTH = 5

async function aLongChain(): Promise<NodeChain> {
  const on = await aNodeChain()
  for (let i = 0; i < LENGTH; i++) await on.extend([])
  return on
}

async function answered(on: NodeChain, request: LightRequest) {
  const blocks = []
  for await (const chunk of streamLightBlocks(request, on))
    blocks.push(unwrap(decodeSentLightBlock(unwrap(decodeLightBlock(chunk)))))
  return blocks
}

describe("a node's response to a light client", () => {
  it('is the newest block, or that of the height that was asked for, and leads there from the genesis', async () => {
    const on = await aLongChain()
    const { genesis, networkId } = on
    const trusted = memoryLightStore({ genesis, networkId }).newest()
    for (const to of [0, 1, 3, LENGTH]) {
      const blocks = await answered(on, { from: 0, to })
      assert.deepEqual(
        blocks.map(({ header }) => header.height),
        [to === 0 ? LENGTH : to],
      )
      unwrap(verifyHeader(trusted, blocks[0]!))
    }
    assert.deepEqual(blockId((await answered(on, { from: 4, to: 0 }))[0]!.header), on.chain.state().head.id)
  })

  it('reads one block of the store, and none for the newest', async () => {
    const on = await aLongChain()
    const read: number[] = []
    const blocks = {
      loadSignedHeader: (height: number) => {
        read.push(height)
        return on.blocks.loadSignedHeader(height)
      },
    }
    const count = async (request: LightRequest): Promise<void> => {
      for await (const _ of streamLightBlocks(request, { chain: on.chain, blocks }));
    }
    await count({ from: 0, to: 0 })
    assert.deepEqual(read, [])
    await count({ from: 0, to: 2 })
    assert.deepEqual(read, [2])
  })

  it('is a refusal before the first block, and above the newest', async () => {
    await assert.rejects(answered(await aNodeChain(), { from: 0, to: 0 }), /no block yet/)
    await assert.rejects(
      answered(await aLongChain(), { from: 0, to: LENGTH + 1 }),
      /no block 6 yet, the newest is 5/,
    )
  })
})
