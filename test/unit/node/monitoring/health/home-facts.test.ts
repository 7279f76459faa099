import { strict as assert } from 'node:assert'
import { statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { genesisFile } from '../../../../../core/ledger/genesis.ts'
import { MAX_DAMAGED_BLOCKS } from '../../../../../node/chain/limits.ts'
import { homeKeyFiles, type PublicHome } from '../../../../../node/home/home.ts'
import {
  type DamageNote,
  NOTE_FILES,
  openDamageRecorder,
  saveHomeNote,
} from '../../../../../node/home/notes.ts'
import { createHome, type Home } from '../../../../../node/keys/files/home-keys.ts'
import { loadHomeFacts } from '../../../../../node/monitoring/health/home-facts.ts'
import { MAX_TASKS_OF_A_KIND } from '../../../../../node/monitoring/health/limits.ts'
import { listOperatorTasks } from '../../../../../node/monitoring/health/operator-tasks.ts'
import {
  openDecryptionRecords,
  type WaitingDecryption,
} from '../../../../../node/safety/trustee-decryptions.ts'
import { inTemporaryDirectory } from '../../../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf } from '../../../../support/ledger/ledger-builders.ts'

function withHome(isValidator: boolean, use: (home: Home) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const home = await createHome(join(directory, 'home'), {
      genesisFile: genesisFile(aGenesis({ validators: 1 })),
      settings: { name: 'city', listen: [], peers: [], logLevel: 'info' },
      keys: { network: privateKeyOf('network'), ...(isValidator && { validator: privateKeyOf('city') }) },
    })
    await use(home)
  })
}

async function codesOf(home: PublicHome): Promise<readonly string[]> {
  return listOperatorTasks(undefined, await loadHomeFacts(home), Date.now()).map(({ code }) => code)
}

function aWaitingTally(election: string): WaitingDecryption {
  const of = { network: '00', election, trustee: '01', kind: 'tally' } as const
  return { ...of, hash: '02', voters: 1, name: 'The bridge', closedAt: '', reason: 'few-voters' }
}

describe('the files of a home', () => {
  it('ask a validator for a backup, again after a key has changed, but not in a practice network', () =>
    withHome(true, async (home) => {
      const { directory, genesis } = home
      assert.deepEqual(await codesOf(home), ['backup'])
      assert.deepEqual(await codesOf({ ...home, genesis: { ...genesis, practice: true } }), [])
      // A shifted clock does not shift the times of files.
      const at = Math.max(Date.now(), statSync(directory).mtime.getTime()) + 60_000
      await saveHomeNote(directory, 'backup', { good: { at, height: 1, place: '/mnt/one' } })
      assert.deepEqual(await codesOf(home), [])
      const later = new Date(at + 5000)
      utimesSync(homeKeyFiles(directory).validator.path, later, later)
      assert.deepEqual(await codesOf(home), ['backup'])
    }))

  it('give a limited number of decryptions, none that is allowed, and nothing if they are damaged', () =>
    withHome(false, async (home) => {
      const decryptions = openDecryptionRecords(home.directory)
      const all = Array.from({ length: MAX_TASKS_OF_A_KIND + 2 }, (_, i) => aWaitingTally(`election${i}`))
      await decryptions.saveAwaitingPermission(all)
      await decryptions.allow(all[0]!, all[0]!.hash)
      assert.deepEqual((await loadHomeFacts(home)).waiting, all.slice(1, -1))
      for (const file of ['trustee/waiting.json', NOTE_FILES.backup])
        writeFileSync(join(home.directory, file), '{')
      assert.deepEqual(await codesOf(home), [])
    }))

  it('name damaged blocks and the last backup until the blocks are mended, and keep a damaged election', () =>
    withHome(false, async (home) => {
      const { directory } = home
      const tasksAfter = async (change: (note: DamageNote) => void): Promise<string> => {
        const note = await openDamageRecorder(directory, Date)
        change(note)
        await note.close()
        const tasks = listOperatorTasks(undefined, await loadHomeFacts(home), Date.now())
        return tasks.map(({ text, command }) => `${text} ${command}`).join()
      }
      await saveHomeNote(directory, 'backup', { good: { at: 0, height: 9, place: '/mnt/one' } })
      const most = Array.from({ length: MAX_DAMAGED_BLOCKS }, (_, i) => 1e12 + i)
      assert.match(await tasksAfter((note) => note.onDamagedBlocks(most)), /and 1023 more/)
      assert.match(
        await tasksAfter((note) => note.onDamagedBlocks([7])),
        /block 7\. .*repair --home \S+ --backup \/mnt\/one$/,
      )
      assert.deepEqual((await openDamageRecorder(directory, Date)).damagedBlocks, [7])
      assert.equal(await tasksAfter((note) => note.onDamagedBlocks([])), '')
      await tasksAfter((note) => note.onDamage({ uuid: 'TheBridgeVote27', name: 'The bridge' }))
      assert.match(await tasksAfter((note) => note.onDamagedBlocks([])), /The bridge.*repair --home \S+$/)
    }))

  it('tell of a certificate only while the pages have one', () =>
    withHome(false, async (home) => {
      await saveHomeNote(home.directory, 'certificate', { served: { beginsAt: 0, expiresAt: 1000 } })
      assert.deepEqual(await codesOf(home), [])
      const pages = { listen: '127.0.0.1:0', certificate: 'chain.pem', key: 'key.pem' }
      assert.deepEqual(await codesOf({ ...home, settings: { ...home.settings, pages } }), ['certificate'])
    }))
})
