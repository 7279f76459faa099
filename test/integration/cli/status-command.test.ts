import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { startDaemon } from '../../../node/daemon.ts'
import { createHome } from '../../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../../node/keys/unlocked-keys.ts'
import { type RootLogger, SILENT } from '../../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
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
        assertShows(stderr, '/tcp/0', '--peer')
      }
    }))

  it("reads the report from the node's HTTP server, but not that of another node at this address", () =>
    inTemporaryDirectory(async (directory) => {
      const httpListen = `127.0.0.1:${(await findFreePorts(1))[0]}`
      // The command cannot dial a random port, so only HTTP is left.
      const makeHome = (name: string) =>
        createHome(join(directory, name), {
          genesisFile: genesisFile(aGenesis({ validators: 4 })),
          settings: { name, listen: ['/ip4/127.0.0.1/tcp/0'], peers: [], logLevel: 'info', httpListen },
          keys: { network: privateKeyOf(name) },
        })
      const [running, stopped] = [await makeHome('running'), await makeHome('stopped')]

      const daemon = await startDaemon({ home: hideKeys(running), logger: SILENT as RootLogger })
      try {
        const { stdout } = await runCommand(['status', '--home', running.directory, '--json'])
        assert.equal(JSON.parse(stdout).peerId, running.peerId)

        for (const options of [[stopped.directory], [running.directory, '--can-stop']]) {
          const { exitCode, stderr } = await runCommand(['status', '--home', ...options])
          assert.equal(exitCode, 1)
          assertFails(stderr, 'no-peer')
        }
      } finally {
        await daemon.stop()
      }
    }))
})
