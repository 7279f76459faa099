/**
 * Trustees with real homes, which work on a chain in memory. Their commands read that chain from a peer on
 * this machine. The chain begins in January 2025.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unwrap } from '../../../core/base/result.ts'
import { decodeBlock } from '../../../core/ledger/blocks/block.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { hasEnded } from '../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Block, ElectionDraft } from '../../../core/ledger/types.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { createHome, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import type { KeyProtection } from '../../../node/keys/files/keystore.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import type { TrusteeKeys } from '../../../node/keys/trustee-months.ts'
import type { Trustee } from '../../../node/trustee/trustee.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { startPeer, viewOf } from '../client/certified-peers.ts'
import { aChain, aGenesis, privateKeyOf, type TestChain } from '../ledger/ledger-builders.ts'
import { loadStateFrom } from '../ledger/whole-state.ts'
import { aNodeChain, type NodeChain } from '../node/node-chain.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { seedOf } from './material.ts'
import { aDraftOn, finaliseWaiting, passTo, recordOn, startTrusteeOn, waitingOn } from './on-chain.ts'

/** The passphrase of all backups, and of encrypted homes. */
export const PROTECTION: KeyProtection = { passphrase: 'the passphrase of the safe', scryptN: MIN_SCRYPT_N }

export interface TrusteeHomesScene {
  readonly on: NodeChain
  /** Returns the path of a file. A trustee's home has the trustee's name. */
  at(name: string): string
  /** Copies the chain, and lets the peer serve that copy. */
  publish(): Promise<TestChain>
  /** Publishes, and runs `psephos trustee COMMAND` with a home and the passphrases. */
  run(command: string, home: string, ...more: readonly string[]): Promise<CommandRun>
  /** Starts or restarts a trustee with the keys that a home has now. */
  start(name: string, home?: string): Promise<void>
  stopPeer(): Promise<void>
}

interface SceneOptions {
  readonly protocolVersion?: number
  readonly isEncrypted?: boolean
}

/** Makes a home for each name, with only a seed, as earlier releases did. */
export function withHomes(
  names: readonly string[],
  use: (scene: TrusteeHomesScene) => Promise<void>,
  { isEncrypted = false, ...options }: SceneOptions = {},
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const at = (name: string): string => join(directory, name)
    const on = await aNodeChain({ genesis: aGenesis({ noticeBlocks: 2, ...options }) })
    await on.extend([])
    let chain = await copyOf(on, [])
    const listen = ['/ip4/127.0.0.1/tcp/0']
    const { networkId } = on
    const transport = await createLibp2pTransport({ networkId, listen, bootstrap: [], gossip: false })
    const { address: peer } = await startPeer(transport, () => viewOf(chain))
    writeFileSync(at('passphrase'), PROTECTION.passphrase, { mode: 0o600 })
    for (const name of names) {
      const settings = { name, listen: [], peers: [peer], logLevel: 'silent' } as const
      const keys = { network: privateKeyOf(`network ${name}`), trusteeSeed: seedOf(name) }
      const content = { genesisFile: genesisFile(on.genesis), settings, keys }
      await createHome(at(name), content, isEncrypted ? PROTECTION : undefined)
    }
    const running = new Map<string, Trustee>()
    const secrets = ['--backup-passphrase-file', ...(isEncrypted ? ['--passphrase-file'] : [])]
    const scene: TrusteeHomesScene = {
      on,
      at,
      publish: async () => {
        chain = await copyOf(on, chain.blocks)
        return chain
      },
      run: async (command, home, ...more) => {
        await scene.publish()
        const files = secrets.flatMap((option) => [option, at('passphrase')])
        return runCommand(['trustee', command, '--home', at(home), ...files, ...more])
      },
      start: async (name, home = name) => {
        await running.get(name)?.stop()
        const start = `at ${on.chain.height()}`
        running.set(name, startTrusteeOn(on, name, { keys: await keysIn(at(home)), start }))
      },
      stopPeer: () => transport.stop(),
    }
    await use(scene).finally(() => transport.stop())
  })
}

async function copyOf(on: NodeChain, known: readonly Block[]): Promise<TestChain> {
  const blocks = [...known]
  while (blocks.length < on.chain.height())
    blocks.push(unwrap(decodeBlock((await on.store.loadBlock(blocks.length + 1))!.block)))
  // The node's own state lacks the lists of ended elections.
  const state = unwrap(await loadStateFrom(on.genesis, on.networkId, on.store.stateEntries()))
  return { ...aChain(on.genesis), state, blocks }
}

export async function keysIn(home: string): Promise<TrusteeKeys> {
  const { keys } = await loadHomeWithKeys(home, async () => PROTECTION.passphrase)
  return { seed: keys.trusteeSeed!, months: keys.trusteeMonths }
}

export function keyFileOf(home: string): string {
  return readFileSync(join(home, 'keys', 'trustee.seed'), 'utf8')
}

export function succeeds({ exitCode, stdout, stderr }: CommandRun): string {
  assert.equal(exitCode, 0, stderr + stdout)
  return stdout
}

/** Gives each trustee month keys, with the backup `NAME.backup`, and starts it. */
export async function startWithMonthKeys(scene: TrusteeHomesScene, names: readonly string[]): Promise<void> {
  for (const name of names) {
    succeeds(await scene.run('month-keys', name, '--out', scene.at(`${name}.backup`)))
    await scene.start(name)
  }
}

/** Finalises blocks until the running trustees send nothing more. */
export async function letTrusteesWork(on: NodeChain, others: readonly Transaction[] = []): Promise<void> {
  await finaliseWaiting(on, others)
  while (waitingOn(on).length > 0) await finaliseWaiting(on)
}

/** Drafts an election with two voters, lets the running trustees make its key, and opens it. */
export async function openOn(on: NodeChain, changes: Partial<ElectionDraft>): Promise<ElectionDraft> {
  const { draft, registrars } = await aDraftOn(on, changes)
  await letTrusteesWork(on, registrars)
  await passTo(on, draft.opensAt)
  assert.equal(recordOn(on, draft.uuid).phase, 'open')
  return draft
}

/** Closes an election, and lets the running trustees count it. */
export async function countOn(on: NodeChain, { uuid, closesAt }: ElectionDraft): Promise<void> {
  await passTo(on, closesAt)
  await letTrusteesWork(on)
  assert.ok(hasEnded(recordOn(on, uuid)))
}

/** Adds a block at the first moment of a month, such as `2025-02`, or so many milliseconds later. */
export async function reachMonth(on: NodeChain, month: string, ms = 0): Promise<void> {
  on.clock.jump(Date.parse(`${month}-01T00:00:00Z`) + ms - on.clock.now())
  await on.extend([])
  await on.clock.settle()
}
