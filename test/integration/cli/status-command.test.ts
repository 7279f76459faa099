import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/index.ts'
import { createHome } from '../../../node/index.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

describe('psephos status', () => {
  it("says that it cannot find a home's own node on a port that nobody chose, and asks no other one", () =>
    inTemporaryDirectory(async (directory) => {
      const home = join(directory, 'home')
      await createHome(home, {
        genesisFile: genesisFile(aGenesis({ validators: 4 })),
        settings: { name: 'a', listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info' },
        keys: { network: privateKeyOf('network') },
      })
      for (const command of [['status'], ['top', '--once']]) {
        const { exitCode, stderr } = await runCommand([...command, '--home', home])
        assert.equal(exitCode, 1)
        assert.match(stderr, /listen: .*\/tcp\/0.*give the TCP address .* with --peer/)
      }
    }))
})
