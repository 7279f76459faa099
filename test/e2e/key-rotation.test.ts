/** Institutions change their keys in place. `test/simulation/scenarios/key-rotation.test.ts` kills their nodes. */
import { strict as assert } from 'node:assert'
import fs, { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { expectFailure, psephos, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aStartedTown,
  type RunningTown,
  skipToResult,
  someOffices,
  statusOf,
} from '../support/processes/town.ts'

const VOTERS = 40
const PARAMETERS = { noticeBlocks: 2, heartbeatMs: 300 }
const ONE_SET = ['network.key', 'trustee.seed', 'validator.key']

interface Outcome {
  readonly step: string
  readonly changed: boolean
  readonly motion: string
  readonly check: string
  readonly validator: string
}

const rotate = (home: string): readonly string[] => [
  'keys',
  'rotate',
  '--home',
  home,
  '--backup',
  `${home}-backups`,
]
const retire = (home: string): readonly string[] => ['keys', 'retire', '--home', home, '--yes']
const listKeys = (home: string): readonly string[] => readdirSync(join(home, 'keys')).sort()

async function untilStep(home: string, step: string | undefined): Promise<void> {
  await until(
    `${home} is at ${step}`,
    async () => {
      const { rotation, isCatchingUp } = await statusOf(home)
      return (!isCatchingUp && rotation?.step === step) || undefined
    },
    MAX_WAIT_MS,
    100,
  )
}

describe('institutions that change their keys in place', () => {
  before(requireBuild)

  it('do so one after the other while ballots are cast, and a light client follows', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const parameters = { ...PARAMETERS, noticeBlocks: 6 }
      const town = await aStartedTown(await someOffices(join(directory, 'town'), 4, [], { parameters }))
      const { homes, client } = town
      const sync = ['light', 'sync', '--genesis', town.genesis, '--store', join(directory, 'light')]
      try {
        const { uuid, credentials } = await anElectionOpenAtOnce(town, VOTERS, skipTo)
        await psephosJson(sync)
        // The first node has started without this passphrase.
        const passphrase = join(directory, 'passphrase')
        writeFileSync(passphrase, 'a later passphrase', { mode: 0o600 })
        await psephosJson(['keys', 'protect', '--home', homes[0]!, '--new-passphrase-file', passphrase])
        const opening = ['--passphrase-file', passphrase]

        let isRotating = true
        let cast = 0
        const vote = async (): Promise<void> => {
          while (isRotating || cast < VOTERS)
            await client.vote(uuid, credentials[cast++ % VOTERS]!, [[1, 0]], MAX_WAIT_MS)
        }
        const keys: string[] = []
        const rotateAll = async (): Promise<void> => {
          for (const [place, home] of homes.entries()) {
            const { motion, validator, check } = await psephosJson<Outcome>([
              ...rotate(home),
              ...opening,
              '--yes',
            ])
            const approve = (step: number, typed = check): readonly string[] => [
              'governance',
              'approve',
              motion,
              '--check',
              typed,
              '--home',
              homes[(place + step) % 4]!,
              ...opening,
            ]
            if (place === 0) {
              await expectFailure(approve(1, '0'.repeat(32)), 'number-differs', /--check/)
              await expectFailure([...rotate(homes[1]!), '--yes'], 'motion-exists', /one validator/)
            }
            for (const step of [1, 2]) await psephosJson(approve(step))
            await untilStep(home, 'done')
            await untilFullTolerance(town)
            assert.equal((await psephosJson<Outcome>([...retire(home), ...opening])).changed, false)
            keys.push(validator)
          }
        }
        const rotating = rotateAll().finally(() => {
          isRotating = false
        })
        await Promise.all([rotating, ...Array.from({ length: 3 }, vote)])
        const { head } = await psephosJson<{ head: { validators: readonly string[] } }>(sync)
        assert.deepEqual(head.validators, keys)

        // The others count without the last node. So each of them needs its old trustee and its new validator.
        await town.kill(3)
        const { voted } = await skipToResult(town, uuid, skipTo)
        assert.deepEqual([voted, (await client.election(uuid)).record.ballots], [VOTERS, cast])
        await psephosJson([...retire(homes[0]!), ...opening])
        assert.deepEqual(listKeys(homes[0]!), ONE_SET)
        assert.deepEqual((await client.validators()).convictions, [])
      } finally {
        await town.close()
      }
    }))

  it('do so alone, although the commands die at each step, and say if a restored backup is too old', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aStartedTown(
        await someOffices(join(directory, 'town'), 1, [], { parameters: PARAMETERS }),
      )
      const home = town.homes[0]!
      const backUp = (name: string): Promise<unknown> =>
        psephosJson(['backup', '--home', home, '--out', join(directory, name)])
      try {
        assert.deepEqual(
          [(await psephosJson<Outcome>(rotate(home))).step, listKeys(home)],
          ['preview', ONE_SET],
        )
        for (let changes = 0, hasDied = true; hasDied; changes++) {
          const old = readFileSync(join(home, 'keys', 'validator.key'), 'utf8')
          hasDied = await dieAfter(changes, [...rotate(home), '--yes'])
          await psephosJson([...rotate(home), '--yes'])
          await untilStep(home, 'done')
          assert.equal((await psephosJson<Outcome>([...rotate(home), '--yes'])).changed, false)
          assert.deepEqual(listKeys(home), ['1', ...ONE_SET])

          hasDied = (await dieAfter(changes, retire(home))) || hasDied
          await backUp(`after-${changes}`)
          await psephosJson(retire(home))
          await untilStep(home, undefined)
          assert.deepEqual(listKeys(home), ONE_SET)
          assert.notEqual(readFileSync(join(home, 'keys', 'validator.key'), 'utf8'), old)
        }

        await town.kill(0)
        await town.start(0)
        const { uuid, credentials } = await anElectionOpenAtOnce(town, 1, skipTo)
        await town.client.vote(uuid, credentials[0]!, [[1, 0]], MAX_WAIT_MS)
        await psephosJson([...rotate(home), '--yes'])
        await untilStep(home, 'done')
        await expectFailure(['trustee', 'forget', '--home', home], 'several-keys', /keys retire/)
        assert.equal((await skipToResult(town, uuid, skipTo)).voted, 1)

        // A home that has lost its new keys must not push the backups that have them out of their folder.
        renameSync(join(home, 'keys', '1'), join(directory, 'lost'))
        const keep = ['backup', '--home', home, '--into', `${home}-backups`, '--keep', '1']
        assert.deepEqual((await psephosJson<{ deleted: string[] }>(keep)).deleted, [])
      } finally {
        await town.close()
      }
    }))
})

/** A node on a slow machine can fall silent for a while. The simulation checks the tolerance at each moment. */
async function untilFullTolerance({ homes }: RunningTown): Promise<void> {
  for (const home of homes)
    await until(`${home} survives a failure`, async () => {
      const { atLeast, counts } = (await statusOf(home)).tolerance
      return (atLeast === 1 && counts.length === 1) || undefined
    })
}

/** Runs a command in this process, which cannot change the keys after this number of changes. Returns whether it died. */
async function dieAfter(changes: number, args: readonly string[]): Promise<boolean> {
  const { rename, rm } = fs.promises
  let left = changes
  const mortal =
    (change: (...paths: never[]) => Promise<void>) =>
    (...paths: never[]): Promise<void> => {
      const isStep =
        change === rename && /keys|card|backups/.test(paths[1] ?? '') && !/\.new-\w+\//.test(paths[1] ?? '')
      if (isStep) left--
      return left < 0 ? Promise.reject(new Error('killed')) : change(...paths)
    }
  Object.assign(fs.promises, { rename: mortal(rename), rm: mortal(rm) })
  syncBuiltinESMExports()
  try {
    const { exitCode } = await psephos(args)
    assert.equal(exitCode === 0, left >= 0)
    return left < 0
  } finally {
    Object.assign(fs.promises, { rename, rm })
    syncBuiltinESMExports()
  }
}
