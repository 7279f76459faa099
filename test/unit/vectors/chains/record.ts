/**
 * Records the chains of the newest protocol version: `node test/unit/vectors/chains/record.ts`. First add a
 * story for each new rule. Never record a released version again, because its chains exist in real networks.
 */
import { strict as assert } from 'node:assert'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { RELEASE } from '../../../../core/ledger/kinds/release.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import { aChain, aGenesis } from '../../../support/ledger/ledger-builders.ts'
import { ALWAYS_REVIEWING } from '../../../support/ledger/review-builders.ts'
import { RELEASED_VERSION } from '../../../support/releases/released.ts'
import { CITY_STORIES } from './city-stories.ts'
import { DISPOSAL_STORIES } from './disposal-stories.ts'
import { ENDING_STORIES } from './ending-stories.ts'
import { RECONCILING_STORIES } from './reconciling-stories.ts'
import { type RecordedChain, saveChains } from './recording.ts'
import { STORIES } from './stories.ts'

const version = NEWEST_VERSION
assert.ok(version > RELEASED_VERSION, `version ${version} is released: add a new one`)

const chains: RecordedChain[] = []
for (const { name, from = 1, until = version, isUpgraded, begins, isReviewed, play } of [
  ...STORIES,
  ...ENDING_STORIES,
  ...RECONCILING_STORIES,
  ...DISPOSAL_STORIES,
  ...CITY_STORIES,
]) {
  if (version < from || version > until) continue
  const protocolVersion = begins ?? (isUpgraded ? version - 1 : version)
  const genesis = aGenesis({ validators: 4, noticeBlocks: 2, protocolVersion })
  const chain = aChain(genesis, isReviewed ? ALWAYS_REVIEWING : RELEASE)
  await play(chain, version)
  chains.push({
    name: `version ${version}: ${name}`,
    genesis: Buffer.from(genesisFile(genesis)).toString(),
    ...(isReviewed && { maxBlockMixed: 0 }),
    blocks: chain.blocks.map((block) => ({
      block: Buffer.from(encodeBlock(block)).toString('base64'),
      facts: {},
    })),
  })
}
saveChains(`version-${version}`, chains)
