import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { MAX_ELECTORATES } from '../../../core/ledger/limits.ts'
import { electorateUuid, isPollId } from '../../../core/ledger/record/poll.ts'
import { pollDrafts, pollFault, verifyPoll } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft, ElectionRecord } from '../../../core/ledger/types.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import { COMMUNES } from '../../support/ledger/polls.ts'

const ADMINISTRATOR = 'administrator 1'

/** The records of drafts, as the ledger takes them; each by an administrator. */
function recordsOf(
  drafts: readonly ElectionDraft[],
  by: (number: number) => string,
): readonly ElectionRecord[] {
  const chain = aChain(aGenesis({ administrators: 2 }))
  extend(
    chain,
    drafts.map((draft, i) =>
      signed(chain.networkId, { kind: 'draft', draft, administrator: keyOf(by(i)) }, by(i)),
    ),
  )
  return drafts.map(({ uuid }) => recordOf(chain, uuid))
}

describe('a poll over several electorates', () => {
  const networkId = new Uint8Array(32).fill(7)
  const drafts = COMMUNES.electorates.map(() => aDraft())
  const poll = pollDrafts(networkId, keyOf(ADMINISTRATOR), COMMUNES, drafts)
  const records = recordsOf(poll.drafts, () => ADMINISTRATOR)
  const refusalOf = (some: readonly ElectionRecord[], network = networkId): string | undefined => {
    const verified = verifyPoll(network, poll.id, some)
    return verified.ok ? undefined : verified.error.code
  }

  it('is told by the records of its elections alone, with the names of all', () => {
    assert.equal(poll.id, 'x19R9eCvUSNJ6eX77Lof7cko3guX', 'another id is another protocol')
    assert.ok(isPollId(poll.id))
    assert.ok(!isPollId(poll.drafts[0]!.uuid))
    assert.deepEqual(
      poll.drafts.map(({ uuid, name }) => [uuid, name]),
      COMMUNES.electorates.map((name, i) => [electorateUuid(poll.id, i), `${COMMUNES.poll}: ${name}`]),
    )
    assert.deepEqual(unwrap(verifyPoll(networkId, poll.id, records)), COMMUNES)
  })

  it('is none without one of its electorates, in another order, or in another network', () => {
    assert.equal(refusalOf(records.slice(0, 2)), 'no-poll')
    assert.equal(refusalOf(records.slice(1)), 'no-poll')
    assert.equal(refusalOf([...records].reverse()), 'no-poll')
    assert.equal(refusalOf([]), 'no-poll')
    assert.equal(refusalOf(records, new Uint8Array(32)), 'no-poll')
  })

  it('is none where somebody else drafted one of its elections, or one has other questions or times', () => {
    const strange = recordsOf(poll.drafts, (i) => (i === 1 ? 'administrator 2' : ADMINISTRATOR))
    assert.equal(refusalOf(strange), 'no-poll')
    const changed: readonly Partial<ElectionDraft>[] = [
      { closesAt: drafts[0]!.closesAt + 1 },
      { questions: [{ ...drafts[0]!.questions[0]!, question: 'Shall it not be built?' }] },
      { name: `${COMMUNES.poll}: Sparta` },
    ]
    for (const change of changed) {
      const others = poll.drafts.map((draft, i) => (i === 2 ? { ...draft, ...change } : draft))
      assert.equal(refusalOf(recordsOf(others, () => ADMINISTRATOR)), 'no-poll')
    }
  })

  it('is not changed by an election that somebody put behind its last one', () => {
    const extra = { ...poll.drafts[0]!, uuid: electorateUuid(poll.id, 3), name: `${COMMUNES.poll}: Sparta` }
    const more = recordsOf([...poll.drafts, extra], () => ADMINISTRATOR)
    assert.deepEqual(unwrap(verifyPoll(networkId, poll.id, more)), COMMUNES)
  })

  it('has from 2 to MAX_ELECTORATES electorates, whose names can be told apart', () => {
    const of = (electorates: readonly string[]): string | undefined => pollFault({ poll: 'x', electorates })
    const most = Array.from({ length: MAX_ELECTORATES }, (_, i) => `commune ${i}`)
    assert.equal(of(most), undefined)
    assert.match(of([...most, 'one more']) ?? '', /257 electorates/)
    assert.match(of(['Athens']) ?? '', /from 2 to 256/)
    assert.match(of(['Athens', 'Athens']) ?? '', /two electorates are called "Athens"/)
    assert.match(of(['Athens', 'Port: Piraeus']) ?? '', /no name for an electorate/)
    assert.match(of(['Athens', '']) ?? '', /no name for an electorate/)
    const uuids = new Set(most.map((_, i) => electorateUuid(poll.id, i)))
    assert.equal(uuids.size, MAX_ELECTORATES)
  })
})
