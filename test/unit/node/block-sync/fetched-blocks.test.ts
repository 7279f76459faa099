import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../../consensus/certificate.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import {
  commitNextBlocks,
  type ProvenBlock,
  verifyCertifiedBlock,
} from '../../../../node/chain/block-import.ts'
import { ValidatorSets } from '../../../../node/chain/validators/validator-sets.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import { aForgedBlock } from '../../../support/ledger/forged-blocks.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionOn } from '../../../support/node/node-chain.ts'

const proven = (
  { chain, networkId }: NodeChain,
  certified: Parameters<typeof verifyCertifiedBlock>[0],
): ProvenBlock =>
  unwrap(verifyCertifiedBlock(certified, { networkId, validatorSets: new ValidatorSets(chain) }))

/** Returns a new node, and three empty blocks of another node. */
async function aScene() {
  const [source, node] = [await aNodeChain(), await aNodeChain()]
  const blocks: ProvenBlock[] = []
  for (const height of [1, 2, 3]) {
    await source.extend([])
    blocks.push(proven(source, (await source.store.loadBlock(height))!))
  }
  return { source, node, blocks, parts: { chain: node.chain, logger: SILENT } }
}

describe('fetched blocks with ballots', () => {
  it('share one write until a ballot replaces another, and leave their proofs for later', async () => {
    const [source, node] = [await aNodeChain(), await aNodeChain()]
    const { uuid } = await openElectionOn(source, 3)
    const opened = source.chain.height()
    for (const [i, voter] of [0, 1, 2, 0].entries())
      await source.extend([ballotOn(source, uuid, voter, `${i}`).transaction])
    const blocks: ProvenBlock[] = []
    for (let height = 1; height <= source.chain.height(); height++)
      blocks.push(proven(source, (await source.store.loadBlock(height))!))

    const written = new Set<number>()
    node.chain.onCommit(({ height }) => height > opened && written.add(node.store.height() - opened))
    while (node.chain.height() < blocks.length)
      await commitNextBlocks(blocks.slice(node.chain.height()), { chain: node.chain, logger: SILENT })
    assert.deepEqual([...written], [3, 4])
    assert.equal(node.chain.proofsVerifiedTo(), opened)
    assert.deepEqual(node.chain.state().head, source.chain.state().head)
  })
})

describe('fetched empty blocks', () => {
  it('are all stored before the first becomes the head', async () => {
    const { node, blocks, parts } = await aScene()
    const seen: number[][] = []
    node.chain.onCommit(({ height }) => seen.push([height, node.chain.height(), node.store.height()]))
    await commitNextBlocks(blocks, parts)
    assert.deepEqual(seen, [
      [1, 1, 3],
      [2, 2, 3],
      [3, 3, 3],
    ])
    assert.equal(node.chain.proofsVerifiedTo(), 3)
  })

  it('are committed once if another commit is in progress', async () => {
    const { node, blocks, parts } = await aScene()
    const heights: number[] = []
    node.chain.onCommit(({ height }) => heights.push(height))
    await Promise.all([commitNextBlocks(blocks.slice(0, 2), parts), commitNextBlocks(blocks, parts)])
    assert.deepEqual(heights, [1, 2, 3])
  })

  it('stop the node if another block of their height was committed meanwhile', async () => {
    const { node, blocks, parts } = await aScene()
    const { block } = await node.chain.buildBlock([], node.clock.now() + 7)
    const other = node.chain.commit(block, aCertificate(node.networkId, block, [0, 1]))
    await assert.rejects(commitNextBlocks(blocks, parts), { code: 'fork' })
    await other
  })

  it('show a fork if they follow another block than the last one of this node', async () => {
    const { node, blocks, parts } = await aScene()
    const { block } = await node.chain.buildBlock([], node.clock.now() + 7)
    await node.chain.commit(block, aCertificate(node.networkId, block, [0, 1]))
    await assert.rejects(commitNextBlocks(blocks.slice(1), parts), {
      code: 'fork',
      message: /of height 1 /,
    })
  })

  it('are committed up to a block that does not execute, which stops the node', async () => {
    const { source, node, blocks, parts } = await aScene()
    const { header } = aForgedBlock(source.chain.state(), [], source.clock.now() + 1000)
    const wrong = { header: { ...header, stateRoot: new Uint8Array(32) }, transactions: [] }
    const certificate = encodeCertificate(aCertificate(source.networkId, wrong, [0, 1]))
    const last = proven(source, { block: encodeBlock(wrong), certificate })
    await commitNextBlocks([...blocks, last], parts)
    assert.equal(node.chain.height(), 3)
    await assert.rejects(commitNextBlocks([last], parts), { code: 'divergence' })
  })
})
