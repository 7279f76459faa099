/** New private credentials, also for one of several exchanges. */
import { strict as assert } from 'node:assert'
import { inAdvance, issueOnThreads } from '../../../../apps/office/register/codes/issue.ts'
import { groupOf } from '../../../../core/election/exchange/exchange.ts'
import { credentialSecret, publicCredentials } from '../../../../core/election/voters/credentials.ts'

const [UUID, RESERVE] = ['ExchangeExchange', 'ReserveReserve11']
const GROUPS = 3

describe('new private credentials', () => {
  it('belong to one of several exchanges and to its reserve, whether few or many are drawn', async () => {
    const among = { group: 2, groups: GROUPS, reserve: RESERVE }
    for (const count of [5, 450]) {
      const told: number[] = []
      const task = { uuid: UUID, count, among }
      const made = await issueOnThreads(task, (done) => told.push(done), new AbortController().signal)
      assert.equal(new Set(made.credentials).size, count)
      assert.equal(told.at(-1), count)
      for (const uuid of [UUID, RESERVE]) {
        const tickets = publicCredentials(made.credentials.map((one) => credentialSecret(uuid, one)))
        if (uuid === UUID) assert.deepEqual(made.points, tickets)
        for (let i = 0; i < count; i++)
          assert.equal(groupOf(tickets.subarray(32 * i, 32 * (i + 1)), GROUPS), among.group)
      }
    }
  })

  it('take their random bytes from the system by the thousand, and use each once', () => {
    let calls = 0
    const random = inAdvance((length) => new Uint8Array(length).fill(++calls), 100)
    const bytes = Array.from({ length: 60 }, () => [...random(5)]).flat()
    assert.equal(calls, 3)
    assert.deepEqual(
      bytes,
      Array.from({ length: 300 }, (_, i) => 1 + Math.floor(i / 100)),
    )
    assert.equal(random(250).length, 250)
  })
})
