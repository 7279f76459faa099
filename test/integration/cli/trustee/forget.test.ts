import { strict as assert } from 'node:assert'
import { randomUUID } from 'node:crypto'
import { copyFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withStoppedHome } from '../../../../apps/office/trustee/forget.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { GENERATOR } from '../../../../core/crypto/group.ts'
import { decodePoint } from '../../../../core/crypto/points.ts'
import { multiplySecret } from '../../../../core/crypto/secrets.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import type { Ballot } from '../../../../core/election/types.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { saveKey } from '../../../../node/keys/files/key-files.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { createLocalTrusteeBoard } from '../../../../node/trustee/board.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../../storage/level-database.ts'
import { archiveOf, viewOf } from '../../../support/client/certified-peers.ts'
import { assertFails, assertShows, type Expected, failure } from '../../../support/doors/outcomes.ts'
import { anExchangeDraft, ENROLLED } from '../../../support/ledger/exchange-builders.ts'
import { privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { ballotOn } from '../../../support/node/node-chain.ts'
import { aPerson, type CommandRun, runCommand } from '../../../support/processes/command-line.ts'
import { storeBlocks } from '../../../support/storage/stored-chain.ts'
import {
  countOn,
  keyFileOf,
  keysIn,
  letTrusteesWork,
  openOn,
  PROTECTION,
  reachMonth,
  startWithMonthKeys,
  succeeds,
  type TrusteeHomesScene,
  withHomes,
} from '../../../support/trustees/forgetting.ts'
import { heldBy, trusteeNamed } from '../../../support/trustees/material.ts'
import { recoverKey } from '../../../support/trustees/old-keys.ts'
import { aDraftOn, electionWithCeremonyOn, passTo, recordOn } from '../../../support/trustees/on-chain.ts'

const FOUR = ['A', 'B', 'C', 'D']
const ALONE = heldBy(1, ['A'])
const named = (name: string): Partial<ElectionDraft> => ({ name, uuid: createUuid(seededRandom(name)) })

function forget(
  scene: TrusteeHomesScene,
  home: string,
  before: string,
  ...more: readonly string[]
): Promise<CommandRun> {
  return scene.run(
    'forget',
    home,
    '--before',
    before,
    '--out',
    scene.at(`${home}-${before}`),
    '--yes',
    ...more,
  )
}

/** Checks that A refuses to forget, and changes nothing. Returns what the command has printed. */
async function refuses(
  scene: TrusteeHomesScene,
  before: string,
  error: Expected,
  ...more: readonly string[]
): Promise<string> {
  const stored = keyFileOf(scene.at('A'))
  const { exitCode, stdout, stderr } = await forget(scene, 'A', before, ...more)
  assert.notEqual(exitCode, 0, stdout)
  assertShows(stderr, error)
  assert.equal(keyFileOf(scene.at('A')), stored)
  assert.ok(!existsSync(scene.at(`A-${before}`)))
  return stdout
}

/** Holds an election with one Yes, and returns that ballot. */
async function held({ on }: TrusteeHomesScene, changes: Partial<ElectionDraft>): Promise<Ballot> {
  const draft = await openOn(on, changes)
  const { transaction } = ballotOn(on, draft.uuid, 0)
  await on.extend([transaction])
  await countOn(on, draft)
  assert.deepEqual(recordOn(on, draft.uuid).result, [[1n, 0n]])
  return (transaction as TransactionOf<'ballot'>).ballot as Ballot
}

/** Returns how many shares the homes give, and whether they decrypt the ballot to its Yes. */
async function attempt(
  { on, at }: TrusteeHomesScene,
  homes: readonly string[],
  ballot: Ballot,
): Promise<[number, boolean]> {
  const chain = { networkId: on.networkId, transaction: createLocalTrusteeBoard(on).transaction }
  const { places, key } = await recoverKey(homes.map(at), chain, electionWithCeremonyOn(on, ballot.uuid))
  const { alpha, beta } = ballot.answers[0]!.choices[0]!
  if (key === undefined) return [places.length, false]
  const yes = multiplySecret(unwrap(decodePoint(alpha)), key).add(GENERATOR)
  return [places.length, yes.equals(unwrap(decodePoint(beta)))]
}

async function restore({ at }: TrusteeHomesScene, backup: string, home: string): Promise<string> {
  const place = ['--home', at(home), '--genesis', at('A/genesis.json'), '--unencrypted', '--old-is-stopped']
  const passphrase = ['--backup-passphrase-file', at('passphrase')]
  return succeeds(await runCommand(['trustee', 'restore', at(backup), ...place, ...passphrase]))
}

describe('psephos trustee forget', () => {
  it('leaves four homes unable to open a ballot once two have forgotten, and the next election works', () =>
    withHomes(FOUR, async (scene) => {
      const { on, at } = scene
      await startWithMonthKeys(scene, FOUR)
      const ballot = await held(scene, heldBy(3, FOUR))
      await reachMonth(on, '2025-02')
      assert.deepEqual(await attempt(scene, FOUR, ballot), [4, true])
      // A killed change of passphrase has left a copy of the key file.
      copyFileSync(at('A/keys/trustee.seed'), at(`A/keys/.${randomUUID()}`))
      const said = succeeds(await forget(scene, 'A', '2025-02'))
      assertShows(said, '2025-01 The bridge', '2 of the 4')
      assert.deepEqual(await attempt(scene, FOUR, ballot), [3, true])
      succeeds(await forget(scene, 'B', '2025-02'))
      assert.deepEqual(await attempt(scene, FOUR, ballot), [2, false])

      const view = { ...viewOf(await scene.publish()), ballots: new Map([[toHex(ballotId(ballot)), ballot]]) }
      assert.ok(auditArchive(await archiveOf(view, ballot.uuid)).ok)

      assertShows(await restore(scene, 'A-2025-02', 'new A'), '2025-02')
      await restore(scene, 'B.backup', 'old B')
      assert.deepEqual(await attempt(scene, [...FOUR, 'new A'], ballot), [2, false])
      assert.deepEqual(await attempt(scene, [...FOUR, 'old B'], ballot), [3, true], 'an older backup')

      await reachMonth(on, '2025-09')
      await scene.start('A', 'new A')
      await scene.start('B')
      await restore(scene, 'C.backup', 'new C')
      await scene.start('C', 'new C')
      const next = await held(scene, { ...heldBy(3, FOUR), ...named('The tunnel') })
      assert.deepEqual(await attempt(scene, ['A', 'B', 'C'], next), [3, true])
    }))

  it('writes a record that says what the seed still opens, which a backup of the home has too', () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await scene.start('A')
      const early = await held(scene, { ...ALONE, ...named('Early') })
      await startWithMonthKeys(scene, ['A'])
      const late = await held(scene, { ...ALONE, ...named('Late') })
      await reachMonth(on, '2025-03')
      await held(scene, { ...ALONE, ...named('March') })
      const preview = succeeds(await scene.run('forget', 'A'))
      assertShows(preview, 'Late', 'March', 'Early', '--before 2025-03')
      const oldKey = toHex((await keysIn(at('A'))).months!.key)
      const { record } = JSON.parse(succeeds(await forget(scene, 'A', '2025-03', '--json')))
      const entry = (name: string, { uuid }: Ballot) => [{ uuid, name, status: 'tallied', month: '2025-01' }]
      assert.deepEqual([record.from, record.before], ['2025-01', '2025-03'])
      assert.deepEqual([record.forgotten, record.keptBySeed], [entry('Late', late), entry('Early', early)])
      for (const file of readdirSync(at('A'), { recursive: true, withFileTypes: true }))
        if (file.isFile()) assert.ok(!readFileSync(join(file.parentPath, file.name), 'utf8').includes(oldKey))
      succeeds(await runCommand(['backup', '--home', at('A'), '--out', at('copy')]))
      assert.deepEqual(JSON.parse(readFileSync(at('copy/trustee/forgotten/2025-03.json'), 'utf8')), record)
      succeeds(await forget(scene, 'A', '2025-03'))
      succeeds(await forget(scene, 'A', '2025-02'))
    }))

  it('is refused in any month while only an older backup has a key that an election needs', () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      const seedOnly = keyFileOf(at('A'))
      await startWithMonthKeys(scene, ['A'])
      await reachMonth(on, '2025-02')
      const { draft, registrars } = await aDraftOn(on, ALONE)
      await letTrusteesWork(on)
      // The home comes back from a backup without month keys, and gets new ones.
      writeFileSync(at('A/keys/trustee.seed'), seedOnly)
      await refuses(scene, '2025-02', failure('no-month-keys'))
      succeeds(await scene.run('month-keys', 'A', '--out', at('second')))
      const error = failure('key-needed', draft.uuid)
      assert.equal(statusOf(recordOn(on, draft.uuid)), 'draft')
      await refuses(scene, '2025-02', error)
      await letTrusteesWork(on, registrars)
      await passTo(on, draft.opensAt)
      await refuses(scene, '2025-02', error)
      await countOn(on, draft)
      succeeds(await forget(scene, 'A', '2025-02'))
    }))

  it('forgets nothing without a yes, a new backup, or a month that is over', () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await refuses(scene, '2025-02', failure('no-month-keys'))
      await startWithMonthKeys(scene, ['A'])
      await reachMonth(on, '2025-02', -1)
      await refuses(scene, '2025-02', failure('chain-behind', '2025-01'))
      await reachMonth(on, '2025-02')
      await refuses(scene, '9999-01', failure('month-not-over', '9998-12'))
      await refuses(scene, '2025-2', failure('usage', '--before'))
      const stored = keyFileOf(at('A'))
      const wish = ['--before', '2025-02']
      assertFails(await scene.run('forget', 'A', ...wish, '--yes'), 'usage', '--out')
      succeeds(await scene.run('forget', 'A', ...wish, '--out', at('new')))
      const typed = ['trustee', 'forget', '--home', at('A'), ...wish, '--out', at('new')]
      succeeds(await runCommand(typed, '', aPerson('', 'n')))
      const backup = readFileSync(at('A.backup'))
      for (const out of ['A.backup', 'nowhere/new'])
        assert.equal((await scene.run('forget', 'A', ...wish, '--out', at(out), '--yes')).exitCode, 1)
      assert.deepEqual([keyFileOf(at('A')), readFileSync(at('A.backup'))], [stored, backup])
      assert.ok(!existsSync(at('A/trustee/forgotten')))
      // A command that was killed as it created the backup has left an empty file.
      writeFileSync(at('new'), '')
      succeeds(await runCommand(typed, '', aPerson('yes', PROTECTION.passphrase, PROTECTION.passphrase)))
      assertShows(readFileSync(at('new'), 'utf8'), '"firstMonth":"2025-02"')
    }))

  it('is refused while an election of these months is not counted, and names the month that works', () =>
    withHomes(['A'], async (scene) => {
      await startWithMonthKeys(scene, ['A'])
      await reachMonth(scene.on, '2025-02')
      const { uuid } = await openOn(scene.on, ALONE)
      await reachMonth(scene.on, '2025-04')
      assert.equal(statusOf(recordOn(scene.on, uuid)), 'closed')
      const error = failure('key-needed', uuid, 'closed')
      assertShows(await refuses(scene, '2025-03', error, '--give-up', uuid), '2025-02')
      succeeds(await forget(scene, 'A', '2025-02'))
    }))

  it("keeps an exchange's key until its election has ended, even if that is not drafted yet", () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await startWithMonthKeys(scene, ['A'])
      const { uuid, questions } = anExchangeDraft(0)
      // An exchange fails after a standstill, so this one is too short for that.
      const opensAt = on.clock.now() + 90_000
      await countOn(on, await openOn(on, { ...ALONE, uuid, questions, opensAt, closesAt: opensAt + 10_000 }))
      assert.equal(statusOf(recordOn(on, uuid)), 'tallied')
      await reachMonth(on, '2025-02')
      await refuses(scene, '2025-02', failure('key-needed', `--give-up ${ENROLLED.uuid}`))
      cpSync(at('A'), at('twin'), { recursive: true })
      const given = succeeds(await forget(scene, 'twin', '2025-02', '--json', '--give-up', ENROLLED.uuid))
      assert.deepEqual(JSON.parse(given).record.givenUp, [ENROLLED.uuid])
      const election = await openOn(on, { ...ALONE, uuid: ENROLLED.uuid })
      await refuses(scene, '2025-02', failure('key-needed'), '--give-up', ENROLLED.uuid)
      await countOn(on, election)
      succeeds(await forget(scene, 'A', '2025-02'))
    }))

  it('is refused if the network lacks an election that the trustee knows, or no peer answers', () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await startWithMonthKeys(scene, ['A'])
      await reachMonth(on, '2025-02')
      const { uuid: election } = ENROLLED
      const of = { network: toHex(on.networkId), trustee: toHex(trusteeNamed('A').publicKey), election }
      await openDecryptionRecords(at('A')).saveCeremonyRecord(255, {
        ...of,
        draft: '00',
        attempt: 1,
        steps: {},
      })
      await refuses(scene, '2025-02', failure('key-needed'))
      await scene.stopPeer()
      await refuses(scene, '2025-02', failure('no-peer'), '--give-up', election)
    }))

  it("reads a stopped validator's own chain, and is refused while its node or another command runs", () =>
    withHomes(['A'], async (scene) => {
      const { on, at } = scene
      await startWithMonthKeys(scene, ['A'])
      await held(scene, ALONE)
      await reachMonth(on, '2025-02')
      await saveKey(at('A/keys/validator.key'), privateKeyOf('validator 1'), 'validator')
      const store = await openChainStore(await openChainDatabase(dataPaths(at('A')).database), on.networkId)
      await storeBlocks(store, on.genesis, on.networkId, (await scene.publish()).blocks)
      await refuses(scene, '2025-02', failure('home-in-use'))
      assertFails(await scene.run('month-keys', 'A', '--out', at('new')), 'home-in-use')
      assertShows(succeeds(await scene.run('forget', 'A')), 'The bridge')
      const unprotect = () => runCommand(['keys', 'unprotect', '--home', at('A')])
      succeeds(await unprotect())
      await store.close()
      const ask = async (): Promise<string> => ''
      assertFails(await withStoppedHome(at('A'), ask, unprotect), 'home-in-use')
      await scene.stopPeer()
      assertShows(succeeds(await forget(scene, 'A', '2025-02')), 'The bridge')
    }))
})

describe('psephos trustee month-keys', () => {
  it('keeps the passphrase of the home, and a change of passphrase keeps the month key', () =>
    withHomes(
      ['A'],
      async (scene) => {
        const { at } = scene
        await startWithMonthKeys(scene, ['A'])
        await reachMonth(scene.on, '2025-02')
        succeeds(await forget(scene, 'A', '2025-02'))
        const keys = await keysIn(at('A'))
        assertShows(keyFileOf(at('A')), '{"version":1,"kdf"')
        succeeds(
          await runCommand(['keys', 'unprotect', '--home', at('A'), '--passphrase-file', at('passphrase')]),
        )
        assert.ok(keyFileOf(at('A')).includes(toHex(keys.months!.key)))
        assert.deepEqual(await keysIn(at('A')), keys)
      },
      { isEncrypted: true },
    ))

  it('uses no key whose backup has failed, and backs up the same key at the next try', () =>
    withHomes(['A'], async (scene) => {
      const { at } = scene
      assert.equal((await scene.run('month-keys', 'A', '--out', at('passphrase'))).exitCode, 1)
      assert.equal((await keysIn(at('A'))).months, undefined)
      assert.equal((await scene.run('month-keys', 'A', '--out', at('nowhere/first'))).exitCode, 1)
      const { months } = await keysIn(at('A'))
      assert.equal(months?.isBackedUp, false)
      await refuses(scene, '2025-02', failure('no-month-keys'))
      succeeds(await scene.run('month-keys', 'A', '--out', at('second')))
      assert.deepEqual((await keysIn(at('A'))).months, { ...months, isBackedUp: true })
      assertShows(succeeds(await scene.run('backup', 'A', '--out', at('third'))), '2025-01')
      const keys = await keysIn(at('A'))
      rmSync(at('A/keys/trustee.seed'))
      await restore(scene, 'third', 'A')
      assert.deepEqual(await keysIn(at('A')), keys)
    }))
})
