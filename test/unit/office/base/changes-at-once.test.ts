/** Each file that the office or the desk reads, changes and replaces keeps all changes that are made at once. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { useAddresses } from '../../../../apps/desk/model/voters/newer-addresses.ts'
import { storeRegister } from '../../../../apps/desk/model/voters/stored-register.ts'
import { attendancePath, makeAttendance } from '../../../../apps/desk/store/attendance.ts'
import type { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { findMotions, saveMotions } from '../../../../apps/desk/store/motions.ts'
import { noteCarried } from '../../../../apps/office/acts/release/carried-notes.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import type { SigningKey, SigningSession } from '../../../../apps/office/network/session.ts'
import { ADDED_FILE, mergeNotes, notePerson } from '../../../../apps/office/register/codes/changes/added.ts'
import { tableOf } from '../../../../apps/office/register/codes/credentials.ts'
import { fixRegisters } from '../../../../apps/office/register/codes/fixed-registers.ts'
import { noteHolders, type TicketHolders } from '../../../../apps/office/register/rolls/exchange/groups.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

const WARDS = ['East', 'North', 'South']
const HASH = new Uint8Array(32)

const linesOf = (path: string): string[] => readFileSync(path, 'utf8').split('\n').filter(Boolean).sort()

/** Returns the code of each refusal, or `done`. */
async function outcomesOf(works: readonly Promise<unknown>[]): Promise<string[]> {
  const settled = await Promise.allSettled(works)
  return settled.map((one) => (one.status === 'fulfilled' ? 'done' : one.reason.code))
}

function aDraftedElection() {
  const [chain, draft] = [aChain(), aDraft()]
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(2)).draft])
  return recordOf(chain, draft.uuid)
}

describe('changes that are made at once', () => {
  it('keep the fingerprint of each roll’s register', () =>
    inTemporaryDirectory(async (directory) => {
      const [key, record] = [join(directory, 'key'), aDraftedElection()]
      await Promise.all(WARDS.map((ward) => fixRegisters(key, record, utf8(ward), [ward], aPrompter())))
      const expected = WARDS.map((ward) => `${record.draft.uuid} ${toHex(utf8(ward))} ${ward}`)
      assert.deepEqual(linesOf(`${key}.registers`), expected)
    }))

  it('fix only the first of two registers for one roll', () =>
    inTemporaryDirectory(async (directory) => {
      const [key, record] = [join(directory, 'key'), aDraftedElection()]
      const names = ['true', 'false']
      const outcomes = await outcomesOf(
        names.map((one) => fixRegisters(key, record, HASH, [one], aPrompter())),
      )
      assert.deepEqual([...outcomes].sort(), ['done', 'register-differs'])
      const first = names[outcomes.indexOf('done')]
      assert.deepEqual(linesOf(`${key}.registers`), [`${record.draft.uuid} ${toHex(HASH)} ${first}`])
    }))

  it('keep the decision about the paper voters of each copy', () =>
    inTemporaryDirectory(async (directory) => {
      const session = { keyFile: join(directory, 'key') } as SigningSession
      await Promise.all(
        WARDS.map((ward) =>
          noteCarried(session, ward, {
            original: { draft: {} } as ElectionRecord,
            voters: [{ credential: Uint8Array.of(7) }],
            settled: 1,
          }),
        ),
      )
      assert.deepEqual(linesOf(`${session.keyFile}.carried`), ['East 07 -', 'North 07 -', 'South 07 -'])
    }))

  it('keep each comparison of exchanges', () =>
    inTemporaryDirectory(async (directory) => {
      const signer = { key: join(directory, 'key'), signingKey: {} as SigningKey }
      const holders = (uuid: string) =>
        ({ uuid, hash: HASH, people: [], tickets: [] }) as unknown as TicketHolders
      await Promise.all(WARDS.map((ward) => noteHolders(signer, holders(ward), [ward, 'West'])))
      assert.deepEqual(linesOf(join(`${signer.key}.people`, 'compared')), [
        'East West',
        'North West',
        'South West',
      ])
    }))

  it('keep each added voter, whether typed or restored', () =>
    inTemporaryDirectory(async (directory) => {
      const registers = { all: join(directory, 'register.csv'), papers: [] }
      await Promise.all([
        notePerson(registers, { name: 'Ada' }),
        mergeNotes(directory, utf8('[{"name":"Ben","id":""}]')),
        notePerson(registers, { name: 'Cy' }),
      ])
      const notes: { name: string }[] = JSON.parse(readFileSync(join(directory, ADDED_FILE), 'utf8'))
      assert.deepEqual(notes.map(({ name }) => name).sort(), ['Ada', 'Ben', 'Cy'])
    }))

  it('keep each corrected address beside the codes', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'credentials.csv')
      const codes = ['AAAAA-BBBBBB-CCCCC-DDDDDD', 'EEEEE-FFFFFF-GGGGG-HHHHHH']
      writeFileSync(path, `name,credential,email\nAda,${codes[0]},\nBen,${codes[1]},\n`)
      const listOf = (name: string) =>
        tableOf(unwrap(readVoterList(utf8(`name,email\n${name},${name}@example.org\n`))))
      await Promise.all(['Ada', 'Ben'].map((name) => useAddresses(directory, listOf(name))))
      assert.deepEqual(linesOf(path).slice(0, 2), [
        `Ada,${codes[0]},Ada@example.org`,
        `Ben,${codes[1]},Ben@example.org`,
      ])
    }))

  it('leave one whole list of who has voted', () =>
    inTemporaryDirectory(async (path) => {
      const about = { reason: 'The law', until: '2030-01-01' }
      await Promise.all(WARDS.map((ward) => makeAttendance({ path }, about, async () => utf8(ward))))
      assert.equal(readFileSync(attendancePath({ path }), 'utf8'), 'South')
    }))

  it('store only the first of two registers at a desk', () =>
    inTemporaryDirectory(async (path) => {
      const credentials = aRoll(2).map(({ credential }) => toHex(credential))
      const store = (...names: string[]) =>
        storeRegister(
          { path } as ElectionFolder,
          HASH,
          names.map((name, i) => ({ name, credential: credentials[i]! })),
        )
      assert.deepEqual(await outcomesOf([store('Ada', 'Ben'), store('Ben', 'Ada')]), [
        'done',
        'register-unfit',
      ])
    }))

  it('store only the first of two files of motions at a desk', () =>
    inTemporaryDirectory(async (path) => {
      const folder = { path } as ElectionFolder
      const seen = await Promise.all(
        ['first', 'second '.repeat(500_000)].map(async (text) => {
          await saveMotions(folder, text)
          return readFileSync((await findMotions(folder, HASH))!, 'utf8').slice(0, 6)
        }),
      )
      assert.deepEqual(seen, ['first', 'first'])
    }))
})
