/** The status of an election in the answers of `psephos/client`. */
import assert from 'node:assert/strict'
import type { PeerLies } from '../../support/client/certified-peers.ts'
import { declare, decrypt } from '../../support/client/ending-scenes.ts'
import { ADA, aVoterOn, change, openWithCodes, SPARE } from '../../support/client/voters-with-codes.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aChain, aChainOfVersion, closeElection, extend } from '../../support/ledger/ledger-builders.ts'

describe('each answer of the library with a phase', () => {
  it('needs no read of the election if it is about a ballot or a stranger', async () => {
    const chain = aChain()
    const election = openWithCodes(chain, { provisions: { closing: RANGE } })
    const first = await aVoterOn(chain)
    const { receipt, tracker } = await first.cast({ election, credential: ADA, answers: [[1, 0]] })
    let reads = 0
    const counting: PeerLies = {
      election: (answer) => {
        reads++
        return answer
      },
    }
    const voter = await aVoterOn(chain, [counting, counting])
    assert.ok((await voter.check(receipt)).counts)
    assert.ok((await voter.find({ election, tracker })).counts)
    assert.equal((await voter.ballotOf({ election, credential: ADA })).tracker, tracker)
    assert.equal(await voter.isOnRoll({ election, credential: SPARE }), false)
    assert.equal(reads, 0)
    await Promise.all([first.close(), voter.close()])
  })

  for (const [version, waiting] of [
    [4, 'on-hold'],
    [5, 'closed'],
  ] as const)
    it(`has the present status in version ${version}, or none if the last read is too old to show it`, async () => {
      const chain = aChainOfVersion(version)
      const election = openWithCodes(chain, { provisions: { closing: RANGE } })
      const voter = await aVoterOn(chain)
      const { receipt, tracker } = await voter.cast({ election, credential: ADA, answers: [[1, 0]] })
      const answered = async (): Promise<readonly string[]> => {
        const answers = [
          await voter.check(receipt),
          await voter.find({ election, tracker }),
          await voter.ballotOf({ election, credential: ADA }),
          await voter.ballotOf({ election, credential: SPARE }),
          ...(await voter.elections()),
          await voter.election(election),
        ]
        return [...new Set(answers.map(({ phase, status }) => `${phase} ${status}`))]
      }
      const said = async (): Promise<readonly string[]> => {
        const [before, after] = [await answered(), await answered()]
        assert.deepEqual(
          before.filter((one) => !one.endsWith('undefined')),
          after,
        )
        return after
      }
      assert.deepEqual(await said(), ['open open'])
      extend(chain, [], atSecond(100))
      assert.deepEqual(await said(), [`open ${waiting}`])
      change(chain, election, { kind: 'move', from: atSecond(20), to: atSecond(200) })
      assert.deepEqual(await said(), ['open open'])
      change(chain, election, { kind: 'move', from: atSecond(200), to: atSecond(110) })
      extend(chain, [], atSecond(190))
      assert.deepEqual(await said(), [`open ${waiting}`])
      change(chain, election, { kind: 'cancel' })
      assert.deepEqual(await said(), ['abandoned cancelled'])
      await voter.close()
    })

  it('tells a declared result from a provisional one, also after an older read', async () => {
    const chain = aChain()
    const uuid = openWithCodes(chain, { timeZone: 'UTC' })
    const voter = await aVoterOn(chain)
    const { receipt } = await voter.cast({ election: uuid, credential: ADA, answers: [[1, 0]] })
    const statuses = async (): Promise<readonly unknown[]> => [
      (await voter.check(receipt)).status,
      (await voter.ballotOf({ election: uuid, credential: ADA })).status,
      (await voter.election(uuid)).status,
    ]
    closeElection(chain, uuid)
    decrypt({ chain, uuid })
    assert.deepEqual(await statuses(), ['tallied', 'tallied', 'tallied'])
    declare({ chain, uuid })
    assert.deepEqual(await statuses(), ['declared', 'declared', 'declared'])
    await voter.close()
  })
})
