/** A copy of the genesis file with other line ends has another hash, and so names another network. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, aGenesis, anOpenElection } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

describe('a genesis file that was saved again with Windows line ends', () => {
  it('gets that cause named, and its original does not', () =>
    inTemporaryDirectory(async (directory) => {
      const chain = aChain(aGenesis({ validators: 4 }))
      anOpenElection(chain)
      const [original, copy] = [join(directory, 'genesis.json'), join(directory, 'copy.json')]
      const text = Buffer.from(genesisFile(chain.genesis)).toString()
      await writeFile(original, text)
      await writeFile(copy, text.replaceAll('\n', '\r\n'))

      const node = await aWebPeer(chain.networkId, () => viewOf(chain))
      try {
        const list = ['election', 'list', '--peer', node.address, '--genesis']
        for (const command of [list, ['genesis', 'show']]) {
          const { exitCode, stderr } = await runCommand([...command, original])
          assert.deepEqual([exitCode, /line ends/.test(stderr)], [0, false])
          assert.match((await runCommand([...command, copy])).stderr, /line ends/)
        }
      } finally {
        await node.stop()
      }
    }))
})
