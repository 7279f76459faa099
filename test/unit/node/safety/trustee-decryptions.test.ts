import { strict as assert } from 'node:assert'
import { fromJson, utf8 } from '../../../../core/base/bytes.ts'
import {
  createMemoryDecryptionRecords,
  DECRYPTED_PATH,
  openDecryptionRecords,
  type RecordedDecryption,
  type WaitingDecryption,
} from '../../../../node/safety/trustee-decryptions.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import type { DurableFiles } from '../../../../storage/types.ts'

const ONE: RecordedDecryption = {
  network: 'aa',
  election: 'xVDErXArD7asnG',
  trustee: 'bb',
  kind: 'tally',
  hash: 'cc',
  voters: 7,
  at: '2026-01-01T00:00:00.000Z',
}

describe('the record of what a trustee has decrypted', () => {
  it('outlives the process, and is of one trustee, network and election', async () => {
    const files = createMemoryFiles()
    await openDecryptionRecords('home', files).recordDecryption(ONE)
    const again = openDecryptionRecords('home', files)
    assert.deepEqual(await again.loadDecryption(ONE), ONE)
    for (const other of [{ network: 'dd' }, { election: 'other' }, { trustee: 'dd' }])
      assert.equal(await again.loadDecryption({ ...ONE, ...other }), undefined)
  })

  it('T22 takes the same tally again, and never a second one', async () => {
    const decryptions = createMemoryDecryptionRecords()
    await decryptions.recordDecryption(ONE)
    await decryptions.recordDecryption({ ...ONE, at: '2026-01-02T00:00:00.000Z' })
    await assert.rejects(
      decryptions.recordDecryption({ ...ONE, hash: 'dd' }),
      /tally cc was decrypted, so dd is refused/,
    )
    assert.deepEqual(await decryptions.loadDecryption(ONE), ONE)
  })

  it('T22 takes only the first of two tallies that come at once', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const outcomes = await Promise.allSettled([
      decryptions.recordDecryption(ONE),
      decryptions.recordDecryption({ ...ONE, hash: 'dd' }),
    ])
    assert.deepEqual(
      outcomes.map(({ status }) => status),
      ['fulfilled', 'rejected'],
    )
    assert.deepEqual(await decryptions.loadDecryption(ONE), ONE)
  })

  it('T22 follows the disk after a failed write, the write of another process, and damage', async () => {
    const files = createMemoryFiles()
    const other = openDecryptionRecords('home', files)
    const own = openDecryptionRecords('home', { ...files, replace: () => Promise.reject(new Error('full')) })
    await other.recordDecryption({ ...ONE, election: 'earlier' })
    await assert.rejects(own.recordDecryption(ONE), /full/)
    assert.equal(await own.loadDecryption(ONE), undefined)
    await other.recordDecryption({ ...ONE, hash: 'dd' })
    await assert.rejects(own.recordDecryption(ONE), /tally dd was decrypted/)
    await files.replace(`home/${DECRYPTED_PATH}`, utf8('{'))
    await assert.rejects(own.loadDecryption(ONE), /damaged/)
  })

  it('keeps the kinds and fields of later releases', async () => {
    const files = createMemoryFiles()
    const later = { ...ONE, kind: 'shuffled', proof: 'ee' }
    const content = { version: 1, more: true, decryptions: [later] }
    const path = `home/${DECRYPTED_PATH}`
    await files.replace(path, utf8(JSON.stringify(content)))
    await openDecryptionRecords('home', files).recordDecryption(ONE)
    const written = JSON.parse(new TextDecoder().decode(await files.read(path, 10_000)))
    assert.deepEqual(written, { ...content, decryptions: [later, ONE] })
  })

  it('is not begun anew where it is damaged', async () => {
    const files = createMemoryFiles()
    await files.replace(`home/${DECRYPTED_PATH}`, utf8('{"version":1,"decr'))
    const decryptions = openDecryptionRecords('home', files)
    await assert.rejects(decryptions.loadDecryption(ONE), /decrypted\.json is damaged.*psephos repair/)
    await assert.rejects(decryptions.recordDecryption(ONE), /damaged/)
  })

  it('has beside it what waits for the operator, and what is allowed: one tally, not another', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const { at: _, ...rest } = ONE
    const waiting: WaitingDecryption = { ...rest, name: 'The bridge', closedAt: ONE.at, reason: 'few-voters' }
    await decryptions.saveAwaitingPermission([waiting])
    assert.deepEqual(await decryptions.loadAwaitingPermission(), [waiting])
    assert.equal(await decryptions.isAllowed(ONE, 'cc'), false)
    await decryptions.allow(waiting, waiting.hash)
    assert.deepEqual(
      [await decryptions.isAllowed(ONE, 'cc'), await decryptions.isAllowed(ONE, 'dd')],
      [true, false],
    )
  })
})

describe('a shared record of decryptions that is full', () => {
  const PATH = `home/${DECRYPTED_PATH}`
  const NEW: RecordedDecryption = { ...ONE, election: 'WnyhTPYF4WmyKH' }

  /** Creates a record of a little more than this size. One long entry stands for many elections. */
  async function aRecordOf(mebibytes: number, ...more: readonly object[]): Promise<DurableFiles> {
    const files = createMemoryFiles()
    const filler = { ...ONE, election: 'x'.repeat(mebibytes << 20) }
    await files.replace(PATH, utf8(JSON.stringify({ version: 1, decryptions: [ONE, filler, ...more] })))
    return files
  }

  it('still allows one tally of each election, also after a restart', async () => {
    const files = await aRecordOf(32)
    await openDecryptionRecords('home', files).recordDecryption(NEW)
    const again = openDecryptionRecords('home', files)
    for (const one of [ONE, NEW])
      await assert.rejects(again.recordDecryption({ ...one, hash: 'dd' }), /tally cc was decrypted/)
  })

  it('lets no ticket be opened twice, whichever file has its batch', async () => {
    const batch = (hash: string, ticket: string) => ({
      ...ONE,
      kind: 'tickets' as const,
      hash,
      tickets: [ticket],
    })
    const decryptions = openDecryptionRecords('home', await aRecordOf(4, batch('01', 'a1')))
    await decryptions.recordTicketBatchDecryption(batch('02', 'a2'))
    await decryptions.recordTicketBatchDecryption(batch('03', 'a3'))
    for (const ticket of ['a1', 'a2', 'a3'])
      await assert.rejects(decryptions.recordTicketBatchDecryption(batch('04', ticket)), /in another batch/)
  })

  it('does not grow, and is marked so that earlier releases cannot overlook the other files', async () => {
    const files = await aRecordOf(4)
    await openDecryptionRecords('home', files).recordDecryption(NEW)
    const shared = fromJson((await files.read(PATH, 5 << 20))!) as { version: number; decryptions: [] }
    assert.deepEqual([shared.version, shared.decryptions.length], [2, 2])
  })
})
