import assert from 'node:assert/strict'
import { CANCELLED_LISTED_MS, onlyElection } from '../../../../apps/pages/vote/reading.ts'
import type { Visit, VotersClient } from '../../../../apps/pages/vote/visit.ts'
import type { ListedElection } from '../../../../client/api.ts'

const HOUR_MS = 3_600_000

/** Returns the ids that the page offers to a voter who comes without a link. */
async function offered(...listed: readonly Omit<ListedElection, 'name'>[]): Promise<readonly string[]> {
  const visit = {} as Visit
  const voter = {
    elections: async () => listed.map((one) => ({ ...one, name: one.uuid })),
    election: async (name: string) => ({ series: { name } }),
  }
  await onlyElection(visit, voter as unknown as VotersClient)
  return visit.elections.map(({ uuid }) => uuid)
}

describe("the list on the voters' page", () => {
  it('has one entry for a series, also for a meeting between two motions', async () => {
    const papers = ['mayor', 'ward'].map((uuid) => ({ uuid, phase: 'open', seriesId: 'day' }))
    const roster = { uuid: 'roster', phase: 'frozen', seriesId: 'meeting' }
    assert.deepEqual(await offered(...papers, roster, { uuid: 'later', phase: 'frozen' }), ['day', 'meeting'])
  })

  it('has a cancelled election for a limited time, unless it has a copy or another one is open', async () => {
    const limit = Date.now() - CANCELLED_LISTED_MS
    const cancelled = { uuid: 'cancelled', phase: 'abandoned', cancelledAt: limit + HOUR_MS }
    assert.deepEqual(await offered(cancelled), ['cancelled'])
    assert.deepEqual(await offered({ ...cancelled, cancelledAt: limit }), [])
    assert.deepEqual(await offered({ ...cancelled, successor: 'copy' }), [])
    assert.deepEqual(await offered(cancelled, { uuid: 'other', phase: 'open' }), ['other'])
  })
})
