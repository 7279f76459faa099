import assert from 'node:assert/strict'
import { CANCELLED_LISTED_MS, findOnlyElection } from '../../../../apps/pages/vote/reading.ts'
import type { VoterSession, VotersClient } from '../../../../apps/pages/vote/session.ts'
import type { ListedElection } from '../../../../client/api.ts'

const HOUR_MS = 3_600_000

/** Returns the ids that the page offers to a voter who comes without a link. */
async function offered(
  ...listed: readonly Omit<ListedElection, 'name' | 'phase'>[]
): Promise<readonly string[]> {
  const session = {} as VoterSession
  const voter = {
    currentElections: async () => listed.map((one) => ({ ...one, name: one.uuid })),
    peek: async (name: string) => ({ series: { name } }),
  }
  await findOnlyElection(session, voter as unknown as VotersClient)
  return session.elections.map(({ uuid }) => uuid)
}

describe("the list on the voters' page", () => {
  it('has one entry for a series, also for a meeting between two motions', async () => {
    const papers = ['mayor', 'ward'].map((uuid) => ({ uuid, status: 'open', seriesId: 'day' }) as const)
    const roster = { uuid: 'roster', status: 'frozen', seriesId: 'meeting' } as const
    assert.deepEqual(await offered(...papers, roster, { uuid: 'later', status: 'frozen' }), [
      'day',
      'meeting',
    ])
  })

  it('has an election on hold beside an open one', async () => {
    const held = { uuid: 'held', status: 'on-hold' } as const
    assert.deepEqual(await offered(held, { uuid: 'other', status: 'open' }), ['held', 'other'])
  })

  it('has a cancelled election for a limited time, unless it has a copy or another one is open', async () => {
    const limit = Date.now() - CANCELLED_LISTED_MS
    const cancelled = { uuid: 'cancelled', status: 'cancelled', cancelledAt: limit + HOUR_MS } as const
    assert.deepEqual(await offered(cancelled), ['cancelled'])
    assert.deepEqual(await offered({ ...cancelled, cancelledAt: limit }), [])
    assert.deepEqual(await offered({ ...cancelled, successor: 'copy' }), [])
    assert.deepEqual(await offered(cancelled, { uuid: 'other', status: 'open' }), ['other'])
  })
})
