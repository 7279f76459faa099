/** Trustees destroy old keys: with real daemons, and in processes that are killed at each step. */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { unwrap } from '../../core/base/index.ts'
import { auditArchive } from '../../core/election/index.ts'
import { decodeBackup, openBackup } from '../../node/keys/trustee-backup.ts'
import {
  keyOfMonth,
  monthOf,
  monthText,
  splitTrusteeKeys,
  type TrusteeKeys,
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

describe('four validators with month keys', () => {
  before(requireBuild)

  it('cannot open an election that two have forgotten, and hold the next one with a trustee from its backup', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const at = (name: string): string => join(directory, name)
      const offices = await someOffices(at('town'), 4)
      const { homes, client, trust, genesis } = offices
      writeFileSync(at('passphrase'), PROTECTION.passphrase, { mode: 0o600 })
      const safe = ['--backup-passphrase-file', at('passphrase')]
      for (const [i, home] of homes.entries())
        await psephosJson(['trustee', 'month-keys', '--home', home, '--out', at(`first-${i}`), ...safe])
      const town = await aStartedTown(offices, [HERE, HERE, HERE, HERE])
      const found = async (uuid: string, from = homes): Promise<[number, boolean]> => {
        const chain = { networkId: trust.networkId, transaction: client.transaction }
        const { places, key } = await recoverKey(from, chain, await client.election(uuid))
        return [places.length, key !== undefined]
      }
      try {
        const { uuid, closesAt } = await hold(town, skipTo)
        assert.deepEqual(await found(uuid), [4, true])
        const before = monthText(monthOf(closesAt) + 1)
        skipTo(Date.parse(`${before}-01T01:00:00Z`))
        for (const [i, home] of homes.slice(0, 2).entries()) {
          const forget = ['trustee', 'forget', '--home', home]
          const wish = [...forget, '--before', before, '--out', at(`second-${i}`), '--yes', ...safe]
          await until('the month is over for all nodes', async () => {
            const { latest, height } = await psephosJson<{ latest: string; height: number }>(forget)
            return (latest === before && (await statusOf(home)).height >= height) || undefined
          })
          await expectFailure(wish, 'home-in-use', /stop it first/)
          await town.kill(i)
          await psephosJson(wish)
          // The second trustee moves to another machine.
          if (i === 1) rmSync(join(home, 'keys', 'trustee.seed'))
          await town.start(i)
        }
        const place = ['--home', at('moved'), '--genesis', genesis, '--unencrypted', '--old-is-stopped']
        await psephosJson(['trustee', 'restore', at('second-1'), ...place, ...safe])
        town.nodes.set(4, await startTrustee(at('moved'), [], HERE))
        const all = [...homes, at('moved')]
        assert.deepEqual(await found(uuid, all), [2, false])
        assert.ok(auditArchive((await client.export(uuid)).archive).ok)

        const next = await hold(town, skipTo)
        assert.deepEqual(await found(next.uuid, all), [4, true])
        // Each of them has made its share with a month key.
        for (const home of all.filter((one) => one !== homes[1])) {
          const preview = ['trustee', 'forget', '--home', home]
          const { elections } = await psephosJson<{ elections: { fate: string }[] }>(preview)
          assert.equal(elections.at(-1)?.fate, 'later')
        }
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
      const wanted = { seed, months: { month, key: keyOfMonth(months!, month), isBackedUp: true } }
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
 * Runs a command on copies of the home A, and kills it one change later each time, until it ends by itself.
 * Repeats the command after each kill. Returns the states that the kills have left.
 */
async function killAtEachStep(
  scene: TrusteeHomesScene,
  [command, ...options]: readonly string[],
  { afterKill, afterRetry }: Checks,
): Promise<readonly string[]> {
  const states = new Set<string>()
  await scene.publish()
  for (let changes = 0, isKilled = true; isKilled; changes++) {
    const name = `copy-${changes}`
    const [home, out] = [scene.at(name), scene.at(`${name}.backup`)]
    cpSync(scene.at('A'), home, { recursive: true })
    const args = [
      'trustee',
      command!,
      '--home',
      home,
      '--out',
      out,
      '--backup-passphrase-file',
      '-',
      ...options,
    ]
    const child = spawn(process.execPath, ['--import', MORTAL, MAIN, ...args], {
      stdio: ['pipe', 'ignore', 'inherit', 'ipc'],
    })
    const ended = once(child, 'exit')
    // The command changes none of the trustee's files until it has the passphrase.
    child.send(changes)
    await Promise.race([once(child, 'message'), ended])
    child.stdin!.on('error', () => {}).end(PROTECTION.passphrase)
    const [code, signal] = await ended
    isKilled = signal === 'SIGKILL'
    assert.ok(isKilled || code === 0)
    states.add(await afterKill(home, out))
    await afterRetry(home, out, succeeds(await scene.run(command!, name, '--out', out, ...options)))
    assert.deepEqual(readdirSync(join(home, 'keys')).sort(), ['network.key', 'trustee.seed'])
  }
  return [...states]
}

async function keysOfBackup(path: string): Promise<TrusteeKeys> {
  return splitTrusteeKeys(
    unwrap(await openBackup(unwrap(decodeBackup(readFileSync(path))), PROTECTION.passphrase)),
  )
}
