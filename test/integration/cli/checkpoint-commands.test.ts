/** Commands in a network whose validators have changed. */

import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, renameSync } from 'node:fs'
import { encodeInvitation } from '../../../apps/office/founding/invitation.ts'
import { compareCheckpoints, verifyChanges } from '../../../apps/office/hosting/checkpoints.ts'
import { trustOf } from '../../../apps/office/network/connection.ts'
import { lastCheckpointChangeOf } from '../../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../../client/light/checkpoint-file.ts'
import { presentId } from '../../../client/light/present-id.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { aCopy, viewOf } from '../../support/client/certified-peers.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import { aWebPeer, peersOfCommands } from '../../support/client/web-peers.ts'
import { assertFails, assertShows, type Expected } from '../../support/doors/outcomes.ts'
import type { TestChain } from '../../support/ledger/ledger-builders.ts'
import { CREDENTIALS, YES } from '../../support/ledger/voters-election.ts'
import {
  aClientOf,
  aFalseChain,
  aPuppetChain,
  aTrueChain,
  checkpointOf,
  seat,
  UUID,
} from '../../support/light/old-keys.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { until } from '../../support/processes/processes.ts'

const fileOf = (chain: TestChain): Uint8Array => encodeCheckpointFile(chain.networkId, checkpointOf(chain))

function saveCheckpoint({ write }: ChainCommands, chain: TestChain, name = 'checkpoint.json'): string {
  return write(name, Buffer.from(fileOf(chain)).toString())
}

async function aReceipt({ write }: ChainCommands, chain: TestChain): Promise<string> {
  return write(
    'receipt.json',
    (await (await aClientOf(chain, [chain])).vote(UUID, CREDENTIALS[0]!, YES)).receipt,
  )
}

describe('commands with a checkpoint', () => {
  it("refuse the founder's chain, whether the file is named or lies beside the genesis file", () =>
    withChainCommands(aPuppetChain(), async (commands) => {
      const show = (...more: readonly string[]) => commands.run('election', 'show', UUID, ...more)
      assertShows((await show()).stdout, 'FALSE')
      const named = saveCheckpoint(commands, aTrueChain(), 'named.json')
      assertFails(await show('--checkpoint', named), 'untrusted-answer')
      renameSync(named, commands.path('checkpoint.json'))
      assertFails(await show(), 'untrusted-answer')
      assertFails(await show('--checkpoint', named), 'checkpoint-invalid', 'named.json')
      commands.write('checkpoint.json', '{}')
      assertFails(await show(), 'checkpoint-invalid', 'checkpoint.json')
    }))

  it('verify nothing after a change of validators that the checkpoint lacks', async () => {
    const chain = aTrueChain()
    await withChainCommands(chain, async (commands) => {
      const verify = () => commands.run('verify', UUID, '--json')
      const refused = await verify()
      assert.deepEqual([refused.exitCode, JSON.parse(refused.stdout).error.code], [1, 'checkpoint-needed'])
      saveCheckpoint(commands, chain)
      const { ok, validators } = JSON.parse((await verify()).stdout)
      assert.deepEqual([ok, validators.length], [true, 4])
    })
    await withChainCommands(aPuppetChain(), async (commands) => {
      saveCheckpoint(commands, aFalseChain(30))
      assertFails(await commands.run('verify', UUID), 'checkpoint-needed')
    })
  })

  it('verify a chain without changes from the genesis file alone, and name its validators', () =>
    withChainCommands(aFalseChain(30), async ({ run }) => {
      assertShows((await run('verify', UUID)).stdout, 'validator 1')
    }))

  it('say when a receipt needs a check against the network, which then finds the ballot', async () => {
    const chain = aTrueChain()
    await withChainCommands(chain, async (commands) => {
      const receipt = await aReceipt(commands, chain)
      const verify = ['receipt', 'verify', receipt, '--genesis', commands.path('genesis.json')]
      const verdict = async (words: Expected): Promise<readonly boolean[]> => {
        assertShows((await runCommand(verify)).stdout, words)
        const { ok, isOld, needsCheck } = JSON.parse((await runCommand([...verify, '--json'])).stdout)
        return [ok, isOld, needsCheck]
      }
      assert.deepEqual(await verdict('psephos receipt check'), [true, false, true])
      saveCheckpoint(commands, chain)
      assert.deepEqual(await verdict([]), [true, false, false])
      seat(chain, 5)
      saveCheckpoint(commands, chain)
      assert.deepEqual(await verdict('psephos receipt check'), [true, true, true])
      assert.equal((await commands.run('receipt', 'check', receipt)).exitCode, 0)
    })
  })

  it("accuse no validator because of the founder's forged receipt, even without the file", () =>
    withChainCommands(aTrueChain(), async (commands) => {
      for (const height of [3, 25]) {
        const { stderr } = await commands.run(
          'receipt',
          'check',
          await aReceipt(commands, aFalseChain(height)),
        )
        assertFails(stderr, 'ballot-missing')
      }
    }))

  it('give it to the home of a new trustee, and show its present id', async () => {
    const chain = aTrueChain()
    await withChainCommands(chain, async (commands) => {
      const { path } = commands
      const files = [
        '--genesis',
        path('genesis.json'),
        '--checkpoint',
        saveCheckpoint(commands, chain, 'named.json'),
      ]
      const init = ['trustee', 'init', '--home', path('notary'), '--name', 'Notary', '--unencrypted']
      const { stdout } = await runCommand([...init, ...files])
      assert.ok(
        stdout.replace(/\s/g, '').includes(toHex(presentId({ ...chain, checkpoint: checkpointOf(chain) }))),
      )
      assert.ok(existsSync(path('notary/checkpoint.json')))
    })
  })

  it('let a running trustee extend the file in its home', async () => {
    const chain = aTrueChain()
    const peers = await peersOfCommands(chain.networkId, () => viewOf(chain))
    await withChainCommands(chain, async ({ path }) => {
      const home = ['--home', path('notary')]
      await runCommand([
        'trustee',
        'init',
        ...home,
        '--name',
        'Notary',
        '--unencrypted',
        '--genesis',
        path('genesis.json'),
      ])
      const stop = new AbortController()
      const running = runCommand(
        ['trustee', 'run', '--log-level', 'error', ...home, ...peers.options],
        '',
        undefined,
        stop.signal,
      )
      const floor = await until('the checkpoint', async () =>
        lastCheckpointChangeOf(await trustOf({ home: path('notary') })),
      ).finally(() => stop.abort())
      assert.deepEqual([floor.id, (await running).exitCode], [checkpointOf(chain).changes.at(-1)!.id, 0])
    }).finally(() => peers.stop())
  })

  it('join a network by its present id only if a peer shows that checkpoint', async () => {
    const real = aTrueChain()
    const id = toHex(presentId({ ...real, checkpoint: checkpointOf(real) }))
    let shown = aPuppetChain()
    const peer = await aWebPeer(real.networkId, () => viewOf(shown))
    await withChainCommands(aCopy(real), async ({ write, path }) => {
      const invitation = encodeInvitation({
        genesis: genesisFile(real.genesis),
        page: peer.address,
        peers: [],
      })
      mkdirSync(path('bar'))
      const words = `--name bar --domain 127.0.0.1:1 --port ${await reservePorts(1)} --tls none --service none --backup none --yes`
      const file = write('invitation.json', Buffer.from(invitation).toString())
      const join = [
        'setup',
        'join',
        '--invitation',
        file,
        '--id',
        id,
        '--home',
        path('bar'),
        ...words.split(' '),
      ]
      assertFails(await runCommand(join), 'number-differs')
      shown = real
      for (const _ of ['joins', 'goes on']) assert.equal((await runCommand(join)).exitCode, 0)
      assert.ok(existsSync(path('bar/checkpoint.json')))
    }).finally(() => peer.stop())
  })
})

describe('the check of pages', () => {
  it('tells an outdated checkpoint from a false one and from a damaged one', () => {
    const real = aTrueChain()
    const later = aCopy(real)
    seat(later, 5)
    const verdicts = (...files: readonly (Uint8Array | undefined)[]): string =>
      compareCheckpoints(
        files.map((file, i) => ({ address: `${i}`, ...verifyChanges(genesisFile(real.genesis), file) })),
      )
        .map(({ differences }) => /outdated|false|refuse/.exec(differences[0]?.text ?? '')?.[0] ?? 'fine')
        .join()
    assert.equal(verdicts(fileOf(real), fileOf(real)), 'fine,fine')
    assert.equal(verdicts(undefined, fileOf(real), fileOf(later)), 'outdated,outdated,fine')
    assert.equal(verdicts(fileOf(real), fileOf(aPuppetChain())), 'false,false')
    assert.equal(verdicts(fileOf(real), fileOf(real).subarray(9)), 'fine,refuse')
  })
})
