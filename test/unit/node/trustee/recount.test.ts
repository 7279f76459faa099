import { strict as assert } from 'node:assert'
import { addToTally, emptyTally, encodeTally } from '../../../../core/election/tally/encrypted-tally.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { electionCeremony, electionRecord } from '../../../../core/ledger/state/state.ts'
import { createLocalTrusteeBoard } from '../../../../node/trustee/board.ts'
import { createLocalRecount } from '../../../../node/trustee/recount.ts'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'

/** Closes an election with three voters and a replaced ballot in a block that the chain installs. */
async function anInstalledElection() {
  const on = await aNodeChain()
  const { chain, networkId } = on
  const { uuid, questions } = await openElectionOn(on, 3)
  const { transaction: first } = ballotOn(on, uuid, 0)
  await on.extend([first, ...[1, 2].map((voter) => ballotOn(on, uuid, voter).transaction)])
  await on.extend([ballotOn(on, uuid, 1, 'again').transaction])
  const closesAt = closingOf(electionRecord(chain.state(), uuid)!)
  await on.extend([], closesAt - 1)
  await on.extend([], closesAt)

  const board = createLocalTrusteeBoard({
    ...on,
    recount: createLocalRecount({ ...on, mixer: createInlineMixer('recount') }),
  })
  const wasExecuted = board.isExecuted?.(uuid)
  const { block } = await chain.buildBlock([], closesAt + 1)
  await chain.installState(block.execution.state, [], {
    ...block,
    certificate: aCertificate(networkId, block, [0, 1]),
  })

  const record = electionRecord(chain.state(), uuid)!
  const check = async (tally = record.tally!) => {
    const election = { record: { ...record, tally }, ceremony: electionCeremony(chain.state(), uuid)! }
    const checking = board.checkTally(election, {
      signal: new AbortController().signal,
      onProgress: () => {},
    })
    await on.clock.advance(1000)
    return checking
  }
  assert.ok(first.kind === 'ballot')
  const loneTally = encodeTally(addToTally(emptyTally(questions), first.ballot, 1n))
  return { check, loneTally, executed: [wasExecuted, board.isExecuted?.(uuid)] }
}

describe("a daemon's trustee, in an election that came with a fetched state", () => {
  it('accepts the tally that its own recount gives', async () => {
    const { check, executed } = await anInstalledElection()
    assert.deepEqual(executed, [true, false])
    assert.deepEqual(await check(), { ok: true, value: [] })
  })

  it("refuses a certified tally that is one voter's ballot", async () => {
    const { check, loneTally } = await anInstalledElection()
    const checked = await check(loneTally)
    assert.equal(checked.ok || checked.error.code, 'wrong-tally')
  })
})
