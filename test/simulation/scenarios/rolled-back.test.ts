/** Machines that start with an old disk, beside a twin, or behind a sentry. */
import { strict as assert } from 'node:assert'
import { OperatorConsent } from '../../../node/home/consent.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import type { OperatorTask } from '../../../node/monitoring/health/operator-tasks.ts'
import { formatConsentWarning } from '../../../node/offline/advice.ts'
import { BLOCK_PATIENCE_MS } from '../../../node/safety/limits.ts'
import { openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { saveLastSigned } from '../../../storage/last-signed.ts'
import { saveWal } from '../../../storage/wal.ts'
import { withMemoized } from '../../support/basics/memoized-arithmetic.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import { blockToConfirm, releaseCount, tasksAt } from '../../tools/simulate/rollbacks/operators.ts'
import { PROFILES, runRollback } from '../../tools/simulate/rollbacks/run.ts'
import {
  addressOf,
  aWorld,
  HOME,
  OPEN_MS,
  RollbackMachine,
  type RollbackWorld,
} from '../../tools/simulate/rollbacks/world.ts'

/** Runs a test in a network with an open election. `second` is the live copy if `n` is 1. */
function inWorld(
  n: number,
  test: (world: RollbackWorld, first: RollbackMachine, second: RollbackMachine) => Promise<void>,
) {
  return () =>
    withMemoized(async () => {
      const world = await aWorld(n, { dice: createDice('scenario') })
      await test(world, world.machines[0]!, world.machines[1]!)
      assert.deepEqual(world.checkers.violations, [])
    })
}

const waitingOf = ({ node }: RollbackMachine): string => node?.diagnostics().waiting ?? ''

async function reasonsOf({ files }: RollbackMachine): Promise<readonly string[]> {
  return (await openDecryptionRecords(HOME, files).loadAwaitingPermission()).map(({ reason }) => reason)
}

async function shutDown(world: RollbackWorld, machine: RollbackMachine): Promise<void> {
  let isStopped = false
  void machine.node!.stop().then(() => {
    isStopped = true
  })
  await world.until(() => isStopped)
  machine.kill()
}

describe('T31 a node whose disk was put back', () => {
  for (const [seed, profile] of PROFILES.entries())
    it(`returns with one chain and one tally: ${profile}`, async () => {
      const { violations } = await runRollback({ seed })
      assert.deepEqual(violations, [], `npm run simulate -- --rollbacks --seed ${seed}`)
    })

  for (const [checker, profile] of [
    ['one-chain', 'copy-late'],
    ['one-tally', 'copy-lost'],
    ['return', 'four'],
  ])
    it(`would fail the check ${checker} if it trusted its disk`, async () => {
      for (let seed = 1; seed <= 30; seed++) {
        const { violations } = await runRollback({ seed, profile, isTrusting: true })
        if (violations.some((one) => one.checker === checker)) return
      }
      assert.fail('no seed convicts it')
    })

  for (const n of [1, 2, 4])
    it(
      `stops for good, without a vote, beside a running twin: ${n} validators`,
      inWorld(n, async (world, original) => {
        const twin = new RollbackMachine(world, 'twin', 0)
        twin.writes = [...original.writes]
        twin.peers = original.peers
        await world.run(2000)
        twin.start()
        await world.until(() => twin.failure !== undefined)
        assert.match(`${twin.failure}`, /keep only one of them/)
        assert.deepEqual([original.failure, world.checkers.votes.contradictions], [undefined, []])
        original.kill()
        twin.start()
        await world.until(() => twin.failure !== undefined)
        assert.match(`${twin.failure}`, /an earlier run/)
      }),
    )

  it(
    'returns through its sentry, although another validator is behind a sentry, too',
    inWorld(4, async (world, first, second) => {
      const snapshot = [...first.writes]
      const sentries = ['first sentry', 'second sentry'].map((name) => new RollbackMachine(world, name))
      for (const [index, hidden] of [first, second].entries()) {
        const sentry = sentries[index]!
        for (const other of [...world.machines, ...sentries])
          if (other !== sentry) world.hub.cut(hidden.peer, other.peer)
        sentry.peers = [addressOf(sentries[1 - index]!)]
        sentry.start()
      }
      await world.run(4000)
      first.kill()
      first.writes = snapshot
      first.start()
      const { highest } = world.checkers
      await world.until(() => (second.node!.vitals().validators[0]!.lastHeard?.height ?? 0) > highest + 1)
    }),
  )
})

describe('T31 three of four validators', () => {
  /** Restarts three validators while the fourth is off. Returns them, and their height. */
  const restartThree = async (world: RollbackWorld, stop: (machine: RollbackMachine) => void) => {
    const three = world.machines.slice(0, 3)
    for (const machine of world.machines) stop(machine)
    await world.run(OPEN_MS)
    const height = Math.max(...(await Promise.all(three.map((machine) => machine.heightOnDisk()))))
    for (const machine of three) machine.start()
    return { three, height }
  }

  it(
    'with snapshots wait for the fourth, which has the later blocks',
    inWorld(4, async (world, first) => {
      const snapshots = world.machines.slice(0, 3).map(({ writes }) => [...writes])
      await world.until(() => world.machines.every(({ election }) => election?.phase === 'tallied'))
      const { height } = await restartThree(world, (machine) => {
        machine.kill()
        machine.writes = snapshots[world.machines.indexOf(machine)] ?? machine.writes
      })
      await world.run(BLOCK_PATIENCE_MS - 10_000)
      assert.equal(first.height, height)
      const [{ urgency, text, command }] = tasksAt(first).filter(({ code }) => code === 'recovery') as [
        OperatorTask,
      ]
      assert.equal(urgency, 'soon')
      assert.match(`${text} ${command}`, /goes on by itself after block \S+ in 1\d s.* --confirm-block/)

      world.machines[3]!.start()
      await world.until(() => first.election?.phase === 'tallied')
    }),
  )

  it(
    'T22 with snapshots set no end to the wait of their count, once the fourth has come too late and stopped',
    inWorld(4, async (world, first) => {
      const snapshots = world.machines.slice(0, 3).map(({ writes }) => [...writes])
      await world.until(() => world.machines.every(({ election }) => election?.phase === 'tallied'))
      const { three, height } = await restartThree(world, (machine) => {
        machine.kill()
        machine.writes = snapshots[world.machines.indexOf(machine)] ?? machine.writes
      })
      await world.run(BLOCK_PATIENCE_MS)
      await world.until(() => first.height > height + 1)
      releaseCount(world, first)
      const fourth = world.machines[3]!
      const lastHeight = await fourth.heightOnDisk()
      await world.until(() => first.election?.phase === 'decrypting' && first.height > lastHeight + 1)

      fourth.start()
      await world.until(() => fourth.failure !== undefined)
      assert.match(`${fourth.failure}`, /two different blocks/)
      await world.run(6000)
      for (const { files } of three) {
        const [waiting] = await openDecryptionRecords(HOME, files).loadAwaitingPermission()
        assert.deepEqual([waiting?.reason, waiting?.until], ['missing-validator', undefined])
      }

      // Three old disks are beyond the fault model, so the fork is expected.
      const violations = world.checkers.violations.splice(0)
      assert.deepEqual(new Set(violations.map(({ checker }) => checker)), new Set(['one-chain']))
    }),
  )

  it(
    'T22 make blocks two minutes after a power cut, but count only when the fourth is back, also after restarts',
    inWorld(4, async (world, first, second) => {
      const { height } = await restartThree(world, (machine) => machine.kill())
      await world.run(BLOCK_PATIENCE_MS)
      await world.until(() => first.height > height + 1)
      releaseCount(world, first)
      await world.until(() => first.election?.phase === 'decrypting')

      await shutDown(world, first)
      for (const machine of [first, second]) machine.start()
      const restartedAt = world.machines[2]!.height
      await world.run(20_000)
      assert.ok(first.height > restartedAt)
      for (const machine of [first, second]) assert.deepEqual(await reasonsOf(machine), ['missing-validator'])

      world.machines[3]!.start()
      await world.until(() => first.election?.phase === 'tallied')
    }),
  )

  it(
    'go on at once after a power cut if their operators confirm the block, and keep their trustees unmarked',
    inWorld(4, async (world, first) => {
      const { three, height } = await restartThree(world, (machine) => machine.kill())
      await world.until(() => three.every(blockToConfirm))
      for (const { files } of three) {
        const consent = new OperatorConsent(HOME, files)
        await consent.confirmLastBlock((await consent.loadRequest())!)
      }
      await world.run(20_000)
      assert.ok(first.height > height)
      assert.deepEqual(await reasonsOf(first), ['missing-validator'])
    }),
  )

  it(
    'count at once after clean stops, and go on at once after the crash of one of them',
    inWorld(4, async (world, first, second) => {
      await restartThree(world, (machine) => void machine.node!.stop().then(() => machine.kill()))
      await world.run(15_000)
      assert.equal(first.election?.phase, 'tallied')

      const { height } = first
      second.start()
      await world.run(30_000)
      assert.ok(first.height > height + 1)
      assert.equal(second.node?.diagnostics().isUnchecked, false)
    }),
  )
})

describe('T31 validators that may not vote at the next height', () => {
  const bar = async (machine: RollbackMachine, height: number): Promise<void> => {
    machine.kill()
    const [{ files }, paths] = [await machine.atRest(), dataPaths(HOME)]
    await saveLastSigned(
      paths.lastSigned,
      { slot: { height, round: 0, step: 2 }, hash: new Uint8Array(32) },
      files,
    )
    await saveWal(paths.journal, height, [], files)
    machine.start()
  }

  for (const [n, barred] of [
    [1, 1],
    [4, 2],
  ] as const)
    it(
      `say which blocks are lost, and go on after a consent: ${barred} of ${n}`,
      inWorld(n, async (world, first) => {
        const { height } = first
        for (const machine of world.machines.slice(0, barred)) await bar(machine, height + 9)
        await world.until(() => blockToConfirm(first) !== undefined)
        const consent = new OperatorConsent(HOME, first.files)
        const wait = (await consent.loadRequest())!
        assert.match(
          formatConsentWarning(wait),
          new RegExp(`Blocks ${wait.height + 1} to ${height + 8} were final`),
        )
        await consent.confirmLastBlock(wait)
        await world.until(() => first.height > wait.height + 1)
      }),
    )

  it(
    'go on after a consent, although a validator with a wrong clock tells its height',
    inWorld(3, async (world, first, second) => {
      const third = world.machines[2]!
      third.kill()
      await markHomeRestored(dataPaths(HOME), 'Restored.', (await third.atRest()).files)
      second.wrongMs = 7_200_000
      for (const machine of [second, third]) machine.start()
      await world.until(() => blockToConfirm(third) !== undefined)
      const { height } = first
      const consent = new OperatorConsent(HOME, third.files)
      await consent.confirmLastBlock((await consent.loadRequest())!)
      await world.until(() => first.height > height)
    }),
  )
})

describe('the only validator, whose clock is wrong at the start', () => {
  const HOUR_MS = 3_600_000
  const correct = (machine: RollbackMachine): void =>
    void Object.assign(machine, { wrongMs: 0, ntp: 'synchronised' })

  it(
    'T22 dates the mark of an old disk by the corrected clock',
    inWorld(1, async (world, validator, copy) => {
      const { closesAt } = validator.election!.draft
      for (const machine of [validator, copy]) machine.kill()
      await world.run(60_000)
      copy.writes = []
      Object.assign(validator, { wrongMs: -HOUR_MS, ntp: 'pending' })
      for (const machine of [copy, validator]) machine.start()
      await world.run(10_000)
      const markedAt = async (): Promise<number> =>
        (await openDecryptionRecords(HOME, validator.files).loadRestoredAt())!
      assert.ok((await markedAt()) < closesAt)

      correct(validator)
      await world.run(10_000)
      const dated = await markedAt()
      assert.ok(dated > closesAt)
      validator.start()
      await world.run(10_000)
      assert.equal(await markedAt(), dated)
    }),
  )

  it(
    'keeps waiting for NTP after a failed query, and refuses no ballot by that clock',
    inWorld(1, async (world, validator) => {
      const { height } = validator
      Object.assign(validator, { peers: [], wrongMs: 9 * HOUR_MS, ntp: 'pending' })
      validator.start()
      await world.run(1000)
      validator.ntp = 'unknown'
      await world.run(1000)
      validator.submit(cast(aBallot(choiceElectionOf(validator.election!)!, 0)))
      await world.run(2000)
      assert.deepEqual([validator.height, validator.node!.mempool.size], [height, 1])
      correct(validator)
      await world.until(() => validator.height > height)
    }),
  )
})

describe('T22 the only validator, whose live copy is off', () => {
  it(
    'makes blocks, but decrypts only once the copy has them',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      await world.run(25_000)
      assert.deepEqual(await reasonsOf(validator), ['no-copy'])
      copy.start()
      await world.until(() => validator.election?.phase === 'tallied')
    }),
  )

  for (const order of ['copy', 'validator'])
    it(
      `counts by itself after both were shut down, the ${order} first`,
      inWorld(1, async (world, validator, copy) => {
        for (const machine of order === 'copy' ? [copy, validator] : [validator, copy]) {
          await shutDown(world, machine)
          await world.run(6000)
        }
        // The validator boots twice before its copy does.
        validator.start()
        await world.run(1000)
        await shutDown(world, validator)
        for (const machine of [validator, copy]) machine.start()
        await world.until(() => validator.election?.phase === 'tallied')
        assert.equal(await openDecryptionRecords(HOME, validator.files).loadRestoredAt(), undefined)
      }),
    )

  it(
    'names the one of two copies that is off, and goes on by itself when that is back',
    inWorld(1, async (world, validator) => {
      const second = new RollbackMachine(world, 'second copy')
      validator.peers = [...validator.peers, addressOf(second)]
      await shutDown(world, validator)
      validator.start()
      await world.until(() => waitingOf(validator).includes(`${second.peer} does not answer`))
      const { height } = validator
      second.start()
      await world.until(() => validator.height > height)
      assert.equal(await openDecryptionRecords(HOME, validator.files).loadRestoredAt(), undefined)
    }),
  )

  it(
    'does not trust the record of a shutdown in a snapshot, if the copy has later blocks',
    inWorld(1, async (world, validator, copy) => {
      await shutDown(world, copy)
      await world.run(4000)
      await shutDown(world, validator)
      const snapshot = [...validator.writes]
      for (const machine of [validator, copy]) machine.start()
      await world.until(() => copy.election?.phase === 'tallied')
      const { height } = copy
      validator.kill()
      validator.writes = snapshot
      validator.start()
      await world.until(() => validator.height > height + 2)
      assert.ok(await openDecryptionRecords(HOME, validator.files).loadRestoredAt())
    }),
  )

  it(
    'asks before it decrypts after a crash, if the copy is behind',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      await world.run(7000)
      for (const machine of [validator, copy]) machine.start()
      await world.run(8000)
      assert.deepEqual(await reasonsOf(validator), ['restored'])
    }),
  )

  it(
    'asks before it decrypts, if the copy comes back without its blocks',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      await world.run(7000)
      await shutDown(world, validator)
      validator.start()
      await world.run(500)
      copy.writes = []
      copy.start()
      await world.run(8000)
      assert.deepEqual(await reasonsOf(validator), ['restored'])
    }),
  )

  it(
    'needs consent after a restore if the copy is older than the backup, also once the copy has caught up',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      await world.run(4000)
      await markHomeRestored(dataPaths(HOME), 'Restored.', validator.files)
      const { height } = validator
      for (let starts = 0; starts < 2; starts++) {
        for (const machine of [validator, copy]) machine.start()
        await world.run(15_000)
        assert.deepEqual([validator.height, copy.height], [height, height])
        assert.match(waitingOf(validator), /may have signed blocks that its live copy lacks/)
      }
      const consent = new OperatorConsent(HOME, validator.files)
      await consent.confirmLastBlock((await consent.loadRequest())!)
      await world.until(() => copy.height > height)
    }),
  )

  it(
    'needs a new consent at each start, also if its disk has an old one',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      const { height } = validator
      validator.start()
      await world.until(() => blockToConfirm(validator) !== undefined)
      const consent = new OperatorConsent(HOME, validator.files)
      await consent.confirmLastBlock((await consent.loadRequest())!)
      const snapshot = [...validator.writes]
      await world.until(() => validator.height > height)
      assert.ok(await openDecryptionRecords(HOME, validator.files).loadRestoredAt())
      validator.kill()
      validator.writes = snapshot
      validator.start()
      await world.run(60_000)
      assert.equal(validator.height, height)
    }),
  )

  it(
    'asks before it decrypts, if the operator has taken the awaited copy out of the settings',
    inWorld(1, async (world, validator, copy) => {
      copy.kill()
      await world.run(7000)
      validator.start()
      await world.run(1000)
      validator.kill()
      validator.peers = []
      validator.start()
      await world.run(6000)
      assert.deepEqual(await reasonsOf(validator), ['restored'])
    }),
  )
})
