import assert from 'node:assert/strict'
import { type ActPlan, approve, hashOfPlan } from '../../../../apps/office/acts/plan.ts'

describe('a plan', () => {
  const content = {
    weight: 1n,
    key: Uint8Array.of(1),
    voters: new Set(['Ada']),
    votes: new Map([['Yes', 1]]),
  }
  const plan: ActPlan = { act: 'strike', office: 'registrar', elections: ['a'], content, problems: [] }

  it('is approved only with the hash of all that it says', () => {
    const shown = hashOfPlan(plan)
    assert.deepEqual(approve(structuredClone(plan), shown), plan)
    const contents = [
      { weight: 2n },
      { key: Uint8Array.of(2) },
      { voters: new Set(['Bo']) },
      { votes: new Map([['Yes', 2]]) },
    ]
    const changes: readonly Partial<ActPlan>[] = [
      { act: 'revoke' },
      { office: 'administrator' },
      { elections: ['a', 'b'] },
      { problems: [{ code: 'has-ballot', message: () => '' }] },
      ...contents.map((other) => ({ content: { ...content, ...other } })),
    ]
    for (const change of changes)
      assert.throws(() => approve({ ...plan, ...change }, shown), { code: 'plan-changed' })
  })
})
