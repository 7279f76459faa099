import assert from 'node:assert/strict'
import { admit } from '../../../../pages/vote/screens/code.ts'
import { emptyMemory, type Visit } from '../../../../pages/vote/visit.ts'

describe("the voters' page, when the next voter starts with another code", () => {
  it('forgets the choices and the ballot of the voter before', async () => {
    const earlier = { ...emptyMemory(), typed: 'first', choices: [{}], prepared: Promise.resolve({}) }
    const visit = { memory: earlier, frame: { show: () => undefined } } as unknown as Visit
    await admit(visit, 'first')
    assert.equal(visit.memory, earlier)
    await admit(visit, 'second')
    assert.deepEqual(visit.memory, { ...emptyMemory(), typed: 'second' })
  })
})
