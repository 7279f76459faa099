/** The checked reads of stored blocks, at their limits. */
import { strict as assert } from 'node:assert'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import type { CertifiedBlock } from '../../../../network/messages/blocks.ts'
import { createBallotArchive } from '../../../../node/chain/ballot-archive.ts'
import type { Chain } from '../../../../node/chain/chain.ts'
import { MAX_DAMAGED_BLOCKS } from '../../../../node/chain/limits.ts'
import { StoredBlocks } from '../../../../node/chain/stored-blocks.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { systemClock } from '../../../../node/system/time/clock.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { aChain, aGenesis, extend } from '../../../support/ledger/ledger-builders.ts'

describe('the checked reads of stored blocks', () => {
  it('lead through a run of more damaged blocks than can be noted', async () => {
    const made = aChain(aGenesis({ validators: 1 }))
    const height = MAX_DAMAGED_BLOCKS + 4
    for (let count = 0; count < height; count++) extend(made, [])
    const sound = viewOf(made).certified
    const disk = new Map<number, CertifiedBlock>([[height, sound[height - 1]!]])
    const store = {
      loadBlock: async (at: number) => disk.get(at),
      missingHistory: () => ({ gaps: [], lists: new Set<number>() }),
      installed: () => ({ height: 0, elections: 0 }),
      loadHeader: async () => undefined,
      scanBlocks: async function* () {},
      replaceBlock: async (at: number, block: CertifiedBlock) => void disk.set(at, block),
    }
    const chain = { state: () => made.state, height: () => height, onCommit: () => {} } as unknown as Chain
    const blocks = new StoredBlocks({ store, chain, logger: SILENT, clock: systemClock })

    await assert.rejects(blocks.loadBlock(1))
    for (let steps = 0; steps < 2 * height && blocks.listDamagedHeights().length > 0; steps++) {
      const top = blocks.listDamagedHeights().at(-1)!
      if ((await blocks.readExpectedBlockId(top)) !== undefined)
        await blocks.replaceDamagedBlock({ ...sound[top - 1]!, block: made.blocks[top - 1]! })
    }
    assert.equal(disk.size, height)
  })

  it('T32 check a block once, however many wrong ids point to it', async () => {
    const made = aChain()
    extend(made, [])
    let reads = 0
    const loadBlock = async (): Promise<CertifiedBlock> => {
      reads++
      return { block: encodeBlock(made.blocks[0]!), certificate: new Uint8Array() }
    }
    const archive = createBallotArchive(
      {
        loadBlock,
        findTransactionLocations: async () => [{ height: 1, index: 0 }],
        findHeightsBySubject: async () => [],
        missingHistory: () => ({ gaps: [], lists: new Set<number>() }),
      },
      { loadBlock },
    )
    for (let byte = 0; byte < 20; byte++) await archive.loadTransaction(new Uint8Array(32).fill(byte))
    assert.equal(reads, 2)
  })
})
