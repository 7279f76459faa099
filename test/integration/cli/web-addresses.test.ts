/** Commands that ask nodes at their web addresses, against servers of the test. */

import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Web {
  /** Runs a command that asks the peers at these addresses. */
  readonly run: (words: readonly string[], ...peers: readonly string[]) => Promise<CommandRun>
  readonly address: string
  readonly path: (name: string) => string
}

function onTheWeb(use: (web: Web) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const chain = aVotersElection()
    const submit: PeerLies['submit'] = (batch) => {
      extend(chain, batch)
      return batch.map(() => ({ code: 'accepted', detail: '' }))
    }
    const peer = await aWebPeer(chain.networkId, () => viewOf(chain), { submit })
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    writeFileSync(path('credential'), CREDENTIALS[0]!)
    const run: Web['run'] = (words, ...peers) =>
      runCommand([...words, '--genesis', path('genesis.json'), '--peer', ...peers])
    try {
      await use({ run, address: peer.address, path })
    } finally {
      await peer.stop()
    }
  })
}

describe('a command at a web address', () => {
  it('casts a ballot, and finds it again by its name alone', () =>
    onTheWeb(async ({ run, address, path }) => {
      const order = ['--credential', path('credential'), '--answers', answersFile('[[1,0]]'), '--json']
      const voted = await run(['vote', VOTERS_UUID, ...order], address)
      assertShows(voted.stderr, address)
      const { ballot, tracker } = JSON.parse(voted.stdout) as Record<string, string>
      const checked = await run(['receipt', 'check', ballot!, '--json'], address)
      const standing = JSON.parse(checked.stdout) as Record<string, unknown>
      assert.deepEqual([standing.tracker, standing.counts], [tracker, true])
    }))

  it('names the address that is wrong, and what is wrong with it', () =>
    onTheWeb(async ({ run, address }) => {
      const show = ['election', 'show', VOTERS_UUID]
      const withoutScheme = address.replace('http://', '')
      for (const [peer, reason] of [
        [withoutScheme, 'not an address such as https://vote.example.org/ or /ip4/'],
        [`${address}town/`, 'this server answers no such question about this network'],
      ] as const) {
        const { exitCode, stderr } = await run(show, peer)
        assert.equal(exitCode, 1)
        assert.ok(
          stderr.includes(`no peer answers; check the connection and the addresses: ${peer}: ${reason}`),
          stderr,
        )
      }
    }))

  it('says where a node shows its status', () =>
    onTheWeb(async ({ run, address }) => {
      assertFails(await run(['status'], address), 'no-peer', '/p2p/')
    }))
})
