/** The status of an election in the answers of `psephos/client`. */
import assert from 'node:assert/strict'
import { ADA, aVoterOn, change, openWithCodes, SPARE } from '../../support/client/voters-with-codes.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aChain, extend } from '../../support/ledger/ledger-builders.ts'

describe('each answer of the library with a phase', () => {
  it('has the present status, although the election that was read last is older', async () => {
    const chain = aChain()
    const election = openWithCodes(chain, { provisions: { closing: RANGE } })
    const voter = await aVoterOn(chain)
    const { receipt, tracker } = await voter.cast({ election, credential: ADA, answers: [[1, 0]] })
    const said = async (): Promise<readonly string[]> => {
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
    assert.deepEqual(await said(), ['open open'])
    extend(chain, [], atSecond(100))
    assert.deepEqual(await said(), ['open on-hold'])
    change(chain, election, { kind: 'move', from: atSecond(20), to: atSecond(200) })
    assert.deepEqual(await said(), ['open open'])
    change(chain, election, { kind: 'move', from: atSecond(200), to: atSecond(110) })
    extend(chain, [], atSecond(190))
    assert.deepEqual(await said(), ['open on-hold'])
    change(chain, election, { kind: 'cancel' })
    assert.deepEqual(await said(), ['abandoned cancelled'])
    await voter.close()
  })
})
