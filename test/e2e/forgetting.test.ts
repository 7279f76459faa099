/**
 * Trustees destroy old keys: with a real daemon, and with a death at each step.
 * `test/integration/cli/trustee/forget.test.ts` shows how many of four trustees must forget.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs, { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { asResult } from '../../client/error.ts'
import { unwrap } from '../../core/base/result.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import { decodeTrusteeBackup, decryptTrusteeBackup } from '../../node/keys/files/trustee-backup.ts'
import {
  decodeTrusteeRoots,
  deriveMonthKey,
  formatMonth,
  type TrusteeKeys,
  timeToMonthNumber,
} from '../../node/keys/trustee-months.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import {
  expectFailure,
  HERE,
  MAIN,
  psephosJson,
  requireBuild,
  startTrustee,
  until,
} from '../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aStartedTown,
  type RunningTown,
  skipToResult,
  someOffices,
  statusOf,
} from '../support/processes/town.ts'
import {
  countOn,
  keysIn,
  openOn,
  PROTECTION,
  reachMonth,
  startWithMonthKeys,
  succeeds,
  type TrusteeHomesScene,
  withHomes,
} from '../support/trustees/forgetting.ts'
import { heldBy } from '../support/trustees/material.ts'
import { recoverKey } from '../support/trustees/old-keys.ts'

const MORTAL = fileURLToPath(new URL('../support/desk/mortal-process.mjs', import.meta.url))

describe('a validator with month keys', () => {
  before(requireBuild)

  it('loses its share of an election that it forgets, and holds the next one with a trustee from its backup', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const at = (name: string): string => join(directory, name)
      const offices = await someOffices(at('town'), 1)
      const { homes, client, trust, genesis } = offices
      const home = homes[0]!
      writeFileSync(at('passphrase'), PROTECTION.passphrase, { mode: 0o600 })
      const safe = ['--backup-passphrase-file', at('passphrase')]
      await psephosJson(['trustee', 'backup', '--home', home, '--out', at('first'), ...safe])
      const town = await aStartedTown(offices, [HERE])
      const countShares = async (uuid: string, from: string): Promise<number> => {
        const chain = { networkId: trust.networkId, transaction: client.transaction }
        return (await recoverKey([from], chain, await client.election(uuid))).places.length
      }
      try {
        const { uuid, closesAt } = await hold(town, skipTo)
        assert.equal(await countShares(uuid, home), 1)
        const before = formatMonth(timeToMonthNumber(closesAt) + 1)
        skipTo(Date.parse(`${before}-01T01:00:00Z`))
        const forget = ['trustee', 'forget', '--home', home]
        const wish = [...forget, '--before', before, '--out', at('second'), '--yes', ...safe]
        await until('the month is over for the node', async () => {
          const { latest, height } = await psephosJson<{ latest: string; height: number }>(forget)
          return (latest === before && (await statusOf(home)).height >= height) || undefined
        })
        await expectFailure(wish, 'home-in-use', /stop it first/)
        await town.kill(0)
        await psephosJson(wish)

        // The trustee moves to another machine.
        cpSync(join(home, 'keys'), at('left/keys'), { recursive: true })
        rmSync(join(home, 'keys', 'trustee.seed'))
        await town.start(0)
        await until('the client is back', async () => (await asResult(client.governance())).ok || undefined)
        assert.equal(await countShares(uuid, at('left')), 0)
        const place = ['--home', at('moved'), '--genesis', genesis, '--unencrypted', '--old-is-stopped']
        await psephosJson(['trustee', 'restore', at('second'), ...place, ...safe])
        town.nodes.set(1, await startTrustee(at('moved'), [], HERE))
        assert.equal(await countShares(uuid, at('moved')), 0)
        assert.ok(auditArchive((await client.export(uuid)).archive).ok)

        const next = await hold(town, skipTo)
        assert.equal(await countShares(next.uuid, at('moved')), 1)
        // It has made its share with a month key.
        const { elections } = await psephosJson<{ elections: { fate: string }[] }>(
          forget.with(-1, at('moved')),
        )
        assert.equal(elections.at(-1)?.fate, 'later')
      } finally {
        await town.close()
      }
    }))
})

/** Holds an election with one Yes. */
async function hold(
  town: RunningTown,
  skipTo: (time: number) => void,
): Promise<{ uuid: string; closesAt: number }> {
  const election = await anElectionOpenAtOnce(town, 1, skipTo)
  await town.client.vote(election.uuid, election.credentials[0]!, [[1, 0]], MAX_WAIT_MS)
  assert.deepEqual((await skipToResult(town, election.uuid, skipTo)).result, [[1n, 0n]])
  return election
}

describe('a kill before each change of a file', () => {
  before(requireBuild)

  it('loses no key that is needed while a trustee forgets, and the same command finishes', () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await startWithMonthKeys(scene, ['A'])
      await countOn(on, await openOn(on, heldBy(1, ['A'])))
      await reachMonth(on, '2025-02')
      const { seed, months } = await keysIn(at('A'))
      const month = months!.month + 1
      const wanted = { seed, months: { month, key: deriveMonthKey(months!, month), isBackedUp: true } }
      const states = await killAtEachStep(scene, ['forget', '--before', '2025-02', '--yes'], {
        afterKill: async (home, out) => {
          const stored = await keysIn(home)
          const isForgotten = stored.months?.month === month
          assert.deepEqual(stored, isForgotten ? wanted : { seed, months })
          if (isForgotten) assert.deepEqual(await keysOfBackup(out), wanted)
          const hasRecord = existsSync(join(home, 'trustee/forgotten/2025-02.json'))
          assert.ok(isForgotten || !hasRecord, 'the record claims nothing too early')
          return `${isForgotten ? 'new' : 'old'} key, ${hasRecord ? 'a' : 'no'} record`
        },
        afterRetry: async (home, out, said) => {
          assert.deepEqual([await keysIn(home), await keysOfBackup(out)], [wanted, wanted])
          assert.deepEqual(readdirSync(join(home, 'trustee/forgotten')), ['2025-02.json'])
          assert.match(said, /has lost its share of:.*The bridge/s)
        },
      })
      assert.deepEqual(states, ['old key, no record', 'new key, no record', 'new key, a record'])
    }))

  it('leaves no backup of another key, and no key in use without a backup, while a trustee gets month keys', () =>
    withHomes(['A'], async (scene) => {
      const { seed } = await keysIn(scene.at('A'))
      const states = await killAtEachStep(scene, ['month-keys'], {
        afterKill: async (home, out) => {
          const { months, ...rest } = await keysIn(home)
          assert.deepEqual(rest, { seed })
          if (existsSync(out)) assert.deepEqual((await keysOfBackup(out)).months?.key, months!.key)
          const state = months === undefined ? 'none' : months.isBackedUp ? 'in use' : 'stored'
          return `${state}, ${existsSync(out) ? 'a' : 'no'} backup`
        },
        afterRetry: async (home, out) => assert.deepEqual(await keysOfBackup(out), await keysIn(home)),
      })
      assert.deepEqual(states, [
        'none, no backup',
        'stored, no backup',
        'stored, a backup',
        'in use, a backup',
      ])
    }))
})

interface Checks {
  /** Checks a home after the process has ended, and names its state. */
  readonly afterKill: (home: string, out: string) => Promise<string>
  readonly afterRetry: (home: string, out: string, said: string) => Promise<void>
}

/**
 * Checks the files that a command on the home A leaves if it dies before any one of its changes, or ends by
 * itself, and repeats the command on them. Returns their states. Copies stand for the deaths, and one process
 * gets SIGKILL half way.
 */
async function killAtEachStep(
  scene: TrusteeHomesScene,
  [command = '', ...options]: readonly string[],
  { afterKill, afterRetry }: Checks,
): Promise<readonly string[]> {
  // Each folder has a home, and the backup beside it.
  const filesIn = (folder: string) => [scene.at(`${folder}/home`), scene.at(`${folder}/backup`)] as const
  const runIn = async (folder: string): Promise<string> =>
    succeeds(await scene.run(command, `${folder}/home`, '--out', filesIn(folder)[1], ...options))
  const checkAndRetry = async (folder: string): Promise<string> => {
    const [home, out] = filesIn(folder)
    const state = await afterKill(home, out)
    await afterRetry(home, out, await runIn(folder))
    assert.deepEqual(readdirSync(join(home, 'keys')).sort(), ['network.key', 'trustee.seed'])
    return state
  }
  for (const folder of ['whole', 'killed']) {
    mkdirSync(scene.at(folder))
    cpSync(scene.at('A'), filesIn(folder)[0], { recursive: true })
  }

  const copies: string[] = []
  const copy = (): void => {
    copies.push(`copy-${copies.length}`)
    cpSync(scene.at('whole'), scene.at(copies.at(-1)!), { recursive: true })
  }
  await beforeEachChange(copy, () => runIn('whole'))
  const states = new Set<string>()
  for (const folder of [...copies, 'whole']) states.add(await checkAndRetry(folder))

  const [home, out] = filesIn('killed')
  await killAfter(copies.length >> 1, ['trustee', command, '--home', home, '--out', out, ...options])
  assert.ok(states.has(await checkAndRetry('killed')))
  return [...states]
}

/** Calls `notify` while `act` runs: when a new file is ready to be moved into place, and before a deletion. */
async function beforeEachChange(notify: () => void, act: () => Promise<unknown>): Promise<void> {
  const { open, unlink } = fs.promises
  const watched: Pick<typeof fs.promises, 'open' | 'unlink'> = {
    async open(path, flags, mode) {
      const file = await open(path, flags, mode)
      const { close } = file
      if (flags === 'wx') file.close = () => close.call(file).then(notify)
      return file
    },
    unlink(path) {
      notify()
      return unlink(path)
    },
  }
  Object.assign(fs.promises, watched)
  syncBuiltinESMExports()
  try {
    await act()
  } finally {
    Object.assign(fs.promises, { open, unlink })
    syncBuiltinESMExports()
  }
}

/** Runs a command in a process that gets SIGKILL after this number of changes. */
async function killAfter(changes: number, args: readonly string[]): Promise<void> {
  const child = spawn(
    process.execPath,
    ['--import', MORTAL, MAIN, ...args, '--backup-passphrase-file', '-'],
    {
      stdio: ['pipe', 'ignore', 'inherit', 'ipc'],
    },
  )
  const ended = once(child, 'exit')
  // The command changes none of the trustee's files until it has the passphrase.
  child.send(changes)
  await Promise.race([once(child, 'message'), ended])
  child.stdin!.on('error', () => {}).end(PROTECTION.passphrase)
  assert.deepEqual(await ended, [null, 'SIGKILL'])
}

async function keysOfBackup(path: string): Promise<TrusteeKeys> {
  return decodeTrusteeRoots(
    unwrap(
      await decryptTrusteeBackup(unwrap(decodeTrusteeBackup(readFileSync(path))), PROTECTION.passphrase),
    ),
  )
}
