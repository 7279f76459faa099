import assert from 'node:assert/strict'
import { fetchLeading } from '../../../../apps/pages/vote/series/guide.ts'
import type { Election, ElectionStatus } from '../../../../client/api.ts'

type Member = ElectionStatus | Partial<Election>

/** Returns the number of the leading member of a series, and the requests that found it. */
async function lead(members: readonly Member[], { kind = 'papers', isOld = false } = {}): Promise<string> {
  const [first, ...others] = members.map((member, number) => {
    const fields = typeof member === 'string' ? { status: member } : member
    return { uuid: String(number), seriesId: 'S', series: { kind }, ...fields } as Election
  })
  assert.ok(first)
  const all = [first, ...others, { ...first, uuid: 'foreign', seriesId: 'T', status: 'open' } as const]

  const requests: string[] = []
  const answer = async <T>(request: string, value: T): Promise<T> => {
    requests.push(request)
    return value
  }
  const voter = {
    currentElections: () => answer('current', isOld ? [] : all),
    elections: () => answer('all', all),
    election: (uuid: string) => answer('election', all[Number(uuid)] ?? assert.fail(uuid)),
  }
  return [(await fetchLeading(voter, 'S', first)).uuid, ...requests].join(' ')
}

describe('the election that speaks for a series on the start screen', () => {
  it('costs no request while the first paper is open, or the meeting goes on', async () => {
    assert.equal(await lead(['open', 'cancelled']), '0')
    assert.equal(await lead(['frozen', 'open'], { kind: 'meeting' }), '0')
  })

  it('is the first paper if all have the same status', async () => {
    for (const status of ['frozen', 'closed', 'declared'] as const)
      assert.equal(await lead([status, status]), '0 current')
    assert.equal(await lead(['cancelled', 'cancelled']), '0 current all')
  })

  it('is an open paper, so that no other paper keeps a voter out', async () => {
    for (const status of ['draft', 'frozen', 'cancelled', 'abandoned', 'closed', 'declared'] as const)
      assert.equal(await lead([status, 'frozen', 'open']), '2 current election')
  })

  it('is a paper with a result and not one that failed, also years later', async () => {
    assert.equal(await lead(['failed', 'declared', 'tallied']), '2 current election')
    assert.equal(await lead(['failed', 'declared'], { isOld: true }), '1 current all election')
  })

  it('is a paper with too few ballots only if all have too few', async () => {
    const short = { status: 'closed', awaits: 'ballots' } as const
    assert.equal(await lead([short, 'closed', short]), '1 current election')
    assert.equal(await lead([short, short]), '1 current election')
  })
})
