/** Elections with lists, rankings and grades that the ledger ran, before the official tool. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../core/base/bytes.ts'
import { type ArchiveEntry, writeArchive } from '../../core/election/archive/archive.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import type { AnyQuestion } from '../../core/election/question-types.ts'
import { archiveTimestamp } from '../../core/ledger/count/board.ts'
import { resultOf } from '../../core/ledger/record/result.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import { IS_DEEP } from '../support/basics/depth.ts'
import { isContinuationByTool, refusedByTool } from '../support/election/oracle.ts'
import {
  aChain,
  anOpenElection,
  aStrike,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from '../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  answersOf,
  aShuffle,
} from '../support/ledger/mixing-builders.ts'
import { aClosedCount, pieceLoader, workInTurn } from '../support/ledger/review-builders.ts'
import { boardEntries } from '../support/ledger/whole-state.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const GRADES: AnyQuestion = {
  type: 'NonHomomorphic',
  question: 'How good is « each »?',
  answers: ['Tea', 'Milk'],
  extra: '{"type":"ScoreVoting","blank":false,"method":"MajorityJudgment","mentions":["Good","Bad"]}',
}
const QUESTIONS: readonly AnyQuestion[] = [...ALL_TYPES, GRADES]

async function archiveOf(chain: TestChain, uuid: string): Promise<Uint8Array> {
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(
    chain.state,
    uuid,
    async (id) => chain.ballots.get(toHex(id))!,
    pieceLoader(chain),
  ))
    entries.push(entry)
  return writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries)
}

/** The archives of an election in which these voters vote, from the opening to the result. */
async function archives(
  voters: readonly number[],
  onPaper: readonly number[],
): Promise<readonly Uint8Array[]> {
  const chain = aChain()
  const draft = { questions: QUESTIONS, ...thresholdTrustees(3, 2) }
  const uuid = anOpenElection(chain, { voters: 4, draft })
  const all = [await archiveOf(chain, uuid)]
  const publish = async (parts: readonly Transaction[]): Promise<void> => {
    for (const part of parts) extend(chain, [part])
    all.push(await archiveOf(chain, uuid))
  }
  for (const [i, voter] of voters.entries())
    await publish([cast(anAnyBallot(chain, uuid, voter, [...answersOf(i), [1 + (i % 2), 2]], `ballot ${i}`))])
  if (onPaper.length > 0)
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((registrar) => aStrike(chain, uuid, registrar, onPaper)),
    )
  closeElection(chain, uuid)
  await publish([])
  for (const name of ['trustee 1', 'trustee 2']) await publish(aShuffle(chain, uuid, name))
  for (const name of ['trustee 3', 'trustee 1']) await publish(aLongDecryption(chain, uuid, name))
  const counted = new Set(voters.filter((voter) => !onPaper.includes(voter))).size
  assert.equal(resultOf(recordOf(chain, uuid))?.[2]?.length, counted)
  return all
}

describe('an election with rankings and grades that the ledger ran, before the official tool', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('is accepted if validators reviewed the count', async () => {
    const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
    assert.equal(recordOf(chain, uuid).phase, 'tallied')
    assert.deepEqual(refusedByTool(await archiveOf(chain, uuid)), [])
  })

  for (const [what, voters, onPaper, hasAllSteps] of [
    ['at every step when a voter has voted twice', [0, 1, 0], [], true],
    ['when a voter was struck off', [0, 1, 2], [1], IS_DEEP],
    ['with a single ballot', [2], [], IS_DEEP],
    ['without ballots', [], [], IS_DEEP],
  ] as const)
    it(`is accepted ${what}`, async () => {
      // From the last ballot on, because each step verifies all ballots again.
      const [open, ...later] = (await archives(voters, onPaper)).slice(voters.length)
      const steps = hasAllSteps ? later : [later[0]!, later.at(-1)!]
      for (const [i, archive] of [open!, ...steps].entries())
        assert.deepEqual(refusedByTool(archive), [], `archive ${i} after the last ballot`)
      for (const [i, archive] of steps.slice(1).entries())
        assert.ok(isContinuationByTool(steps[i]!, archive), `archive ${i + 2} continues the one before`)
      assert.ok(auditArchive(steps.at(-1)!).ok)
    })
})
