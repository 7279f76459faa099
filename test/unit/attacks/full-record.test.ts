/** An administrator holds tiny elections until a trustee's record of decryptions is full. */
import { strict as assert } from 'node:assert'
import { fromJson, utf8 } from '../../../core/base/index.ts'
import { DECRYPTED_PATH, type Decryption, openDecryptions } from '../../../node/home/trustee-decryptions.ts'
import { type Files, memoryFiles } from '../../../storage/index.ts'

const PATH = `home/${DECRYPTED_PATH}`
const OLD: Decryption = {
  network: 'aa',
  election: 'xVDErXArD7asnG',
  trustee: 'bb',
  kind: 'tally',
  hash: 'cc',
  voters: 7,
  at: '2026-01-01T00:00:00.000Z',
}
const NEW: Decryption = { ...OLD, election: 'WnyhTPYF4WmyKH' }

/** Creates a record of a little more than this size. One long entry stands for many elections. */
async function aRecordOf(mebibytes: number, ...more: readonly object[]): Promise<Files> {
  const files = memoryFiles()
  const filler = { ...OLD, election: 'x'.repeat(mebibytes << 20) }
  await files.replace(PATH, utf8(JSON.stringify({ version: 1, decryptions: [OLD, filler, ...more] })))
  return files
}

describe('a trustee whose shared record of decryptions is full', () => {
  it('still decrypts one tally of each election, also after a restart @long', async () => {
    const files = await aRecordOf(32)
    await openDecryptions('home', files).record(NEW)
    const again = openDecryptions('home', files)
    for (const one of [OLD, NEW])
      await assert.rejects(again.record({ ...one, hash: 'dd' }), /tally cc was decrypted/)
  })

  it('opens no ticket twice, whichever file has its batch', async () => {
    const batch = (hash: string, ticket: string) => ({
      ...OLD,
      kind: 'tickets' as const,
      hash,
      tickets: [ticket],
    })
    const decryptions = openDecryptions('home', await aRecordOf(4, batch('01', 'a1')))
    await decryptions.recordTickets(batch('02', 'a2'))
    await decryptions.recordTickets(batch('03', 'a3'))
    for (const ticket of ['a1', 'a2', 'a3'])
      await assert.rejects(decryptions.recordTickets(batch('04', ticket)), /in another batch/)
  })

  it('adds nothing to it, and marks it so that earlier releases cannot overlook the other files', async () => {
    const files = await aRecordOf(4)
    await openDecryptions('home', files).record(NEW)
    const shared = fromJson((await files.read(PATH, 5 << 20))!) as { version: number; decryptions: [] }
    assert.deepEqual([shared.version, shared.decryptions.length], [2, 2])
  })
})
