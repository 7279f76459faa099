import { strict as assert } from 'node:assert'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { encodeForkFile } from '../../../client/light/fork-file.ts'
import { openLightStore } from '../../../client/light/trusted-store.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { openWithCodes } from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, keyOf } from '../../support/ledger/ledger-builders.ts'
import { forkOf } from '../../support/light/adversaries/two-faced.ts'
import { aLightChain, type LightChain, validatorNames } from '../../support/light/chain.ts'
import { type CommandRun, runCommand, runCommandIn } from '../../support/processes/command-line.ts'

const chain = aLightChain({
  length: 20,
  sets: [
    { from: 1, names: validatorNames(4) },
    { from: 9, names: validatorNames(4, 3) },
  ],
})

/** A directory with the genesis file and a store of these heights, and of a fork where one is given. */
async function withStore(
  use: (directory: string, show: (...more: string[]) => Promise<CommandRun>) => Promise<void>,
  fork?: LightChain,
): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const genesis = join(directory, 'genesis.json')
    const store = join(directory, 'light')
    writeFileSync(genesis, genesisFile(chain.genesis))
    const database = await openLevelDatabase(store)
    const opened = unwrap(await openLightStore(chain.trust, database))
    await opened.add([8, 19].map((height) => chain.light(height)))
    if (fork !== undefined) await opened.addFork({ first: chain.light(20), second: fork.light(20) })
    await database.close()
    await use(directory, (...more) =>
      runCommand(['light', 'show', '--store', store, '--genesis', genesis, ...more]),
    )
  })
}

describe('psephos light show', () => {
  it('says what is trusted, for how long, and whom by, without a network', () =>
    withStore(async (_directory, show) => {
      const run = await show()
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /^height {6}19$/m)
      assert.match(run.stdout, /^time {8}.*Z, \d+ (?:h|days|min|s) ago$/m)
      assert.match(run.stdout, /^validators {2}4: validator 3, validator 4, [0-9a-f]{16}, [0-9a-f]{16}$/m)
      assert.match(run.stdout, /Kept headers: 8, 19\nNo fork was found\./)
      const json = JSON.parse((await show('--json')).stdout)
      assert.deepEqual(json.heights, [8, 19])
      assert.equal(json.head.block, chain.light(19).id)
    }))

  it('T29 fails where a fork was found, and names both blocks', () =>
    withStore(
      async (_directory, show) => {
        const run = await show('--json')
        assert.equal(run.exitCode, 1)
        assert.match(run.stderr, /^error: fork: a quorum signed two blocks at height 20: /m)
        const { ok, fork } = JSON.parse(run.stdout)
        assert.equal(ok, false)
        assert.deepEqual(fork, { height: 20, blocks: [chain.light(20).id, forkOf(chain, 12).light(20).id] })
      },
      forkOf(chain, 12),
    ))

  it('makes no store where there is none', () =>
    withStore(async (directory, show) => {
      const nowhere = join(directory, 'nowhere')
      const run = await show('--store', nowhere)
      assert.equal(run.exitCode, 1)
      assert.match(run.stderr, /^error: store-missing: .*psephos light sync/)
      assert.equal(existsSync(nowhere), false)
    }))

  it('refuses the store of another network and a damaged one, and says what to do', () =>
    withStore(async (directory, show) => {
      const other = aLightChain({
        length: 1,
        sets: [{ from: 1, names: validatorNames(4) }],
        network: 'other',
      })
      const genesis = join(directory, 'other.json')
      writeFileSync(genesis, genesisFile(other.genesis))
      assert.match((await show('--genesis', genesis)).stderr, /^error: wrong-network: /)
      const database = await openLevelDatabase(join(directory, 'light'))
      await database.write([
        { type: 'put', key: Uint8Array.of(1, 0, 0, 0, 0, 0, 0, 0, 8), value: new Uint8Array(9) },
      ])
      await database.close()
      assert.match((await show()).stderr, /^error: store-damaged: .*begins again from the genesis file/)
    }))
})

describe('psephos light events', () => {
  it('warns of a filter only if it matches nothing yet', () =>
    inTemporaryDirectory(async (directory) => {
      const town = aChain()
      const uuid = openWithCodes(town, {})
      const genesis = join(directory, 'genesis.json')
      writeFileSync(genesis, genesisFile(town.genesis))
      const peer = await aWebPeer(town.networkId, () => viewOf(town))
      const firstLine = async (...filter: string[]): Promise<string> => {
        const stop = new AbortController()
        const stream = { write: (text: string) => stop.abort(text) }
        const args = ['light', 'events', '--genesis', genesis, '--peer', peer.address, ...filter]
        await runCommandIn({ stdout: stream, stderr: stream, signal: () => stop.signal }, args)
        return stop.signal.reason
      }

      try {
        const organiser = toHex(keyOf('administrator 1'))
        assert.match(await firstLine('--election', uuid, '--organiser', organiser), /^\{"type":"drafted"/)
        assert.match(
          await firstLine('--election', `${uuid}x`, '--election', uuid),
          /^warning: found no election/,
        )
        assert.match(await firstLine('--organiser', 'a'.repeat(64)), /^warning: found no administrator/)
      } finally {
        await peer.stop()
      }
    }))
})

describe('psephos light check', () => {
  it('T29 names who signed both blocks of a fork, offline', () =>
    withStore(async (directory) => {
      const genesis = join(directory, 'genesis.json')
      const file = join(directory, 'fork.json')
      writeFileSync(file, encodeForkFile({ first: chain.light(8), second: forkOf(chain, 6).light(8) }))
      const run = await runCommand(['light', 'check', file, '--genesis', genesis])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.match(run.stdout, /at height 8\./)
      assert.match(run.stdout, /signed both: validator 1, validator 2, validator 3\./)
      writeFileSync(file, '{}')
      const broken = await runCommand(['light', 'check', file, '--genesis', genesis])
      assert.equal(broken.exitCode, 1)
      assert.match(broken.stderr, /^error: fork-malformed: /)
    }))
})
