/**
 * Governance, searched: whatever four validators move, approve and replay, one of them perhaps convicted,
 * nothing is decided without a quorum that approved this very measure since the last decision, and a version
 * holds from exactly the height that was decided last.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { executeBlock } from '../../../core/ledger/blocks/execute.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aMotion, anApproval, NEXT_RELEASE } from '../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, commit, inputsOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const NOTICE = 3
const RELEASE = { ...NEXT_RELEASE, versions: [0, 1, 2, 3].flatMap(() => NEXT_RELEASE.versions[0]!) }

type Step =
  | { readonly do: 'move'; readonly who: number; readonly ahead: number }
  | { readonly do: 'approve'; readonly who: number; readonly which: number }
  | { readonly do: 'replay'; readonly which: number }
  | { readonly do: 'convict'; readonly who: number }
  | { readonly do: 'end block' }

const WHO = fc.nat(3)
const WHICH = fc.nat(9)
const STEP: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      do: fc.constant('move' as const),
      who: WHO,
      ahead: fc.integer({ min: 2, max: 9 }),
    }),
  },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('approve' as const), who: WHO, which: WHICH }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('replay' as const), which: WHICH }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('convict' as const), who: fc.constant(3) }) },
  { weight: 5, arbitrary: fc.constant({ do: 'end block' as const }) },
)

const nameOf = (who: number): string => `validator ${who + 1}`
const lastOf = <T>(list: readonly T[], which: number): T | undefined =>
  list.at(-1 - (which % Math.max(1, list.length)))

/** A run, judged by what was taken into blocks and nothing else. */
class Run {
  readonly chain: TestChain = aChain(
    aGenesis({ validators: 4, protocolVersion: 1, noticeBlocks: NOTICE }),
    RELEASE,
  )
  readonly motions: TransactionOf<'motion'>[] = []
  readonly sent: Transaction[] = []
  decisions = 0
  #waiting: Transaction[] = []
  /** Who approved what since the last decision. */
  #approvals = new Map<string, Set<string>>()
  #version = 1
  #convicted: string | undefined
  #decided: Extract<Measure, { kind: 'upgrade' }> | undefined

  take(step: Step): void {
    const { chain } = this
    if (step.do === 'end block') this.#endBlock()
    else if (step.do === 'move') {
      const { version, upgrade } = governance(chain.state)
      const height = chain.state.head.height + 1
      const next = upgrade?.from === height ? upgrade.version + 1 : version + 1
      const motion = aMotion(chain, nameOf(step.who), { version: next, from: height + step.ahead })
      this.motions.push(motion)
      this.#offer(motion)
    } else if (step.do === 'convict') this.#offer(evidenceAgainst(chain.networkId, nameOf(step.who)))
    else if (step.do === 'replay') this.#offer(lastOf(this.sent, step.which))
    else {
      const motion = lastOf(this.motions, step.which)
      if (motion !== undefined) this.#offer(anApproval(chain, nameOf(step.who), motion))
    }
  }

  #offer(transaction: Transaction | undefined): void {
    if (transaction === undefined) return
    this.#waiting.push(transaction)
    this.sent.push(transaction)
  }

  #endBlock(): void {
    const { chain } = this
    const offered = this.#waiting
    this.#waiting = []
    const height = chain.state.head.height + 1
    if (this.#decided?.from === height) this.#version = this.#decided.version
    const inputs = inputsOf(chain, offered)
    const { block, rejected } = buildBlock(chain.state, offered, chain.state.head.time + 100, inputs)
    commit(chain, block, unwrap(executeBlock(chain.state, block, inputs)), offered)
    assert.equal(block.header.version ?? 1, this.#version)
    const refused = new Set(rejected.map(({ id }) => toHex(id)))
    const taken = new Map(offered.map((one) => [toHex(transactionId(one)), one]))
    for (const [id, one] of taken) if (!refused.has(id)) this.#judge(id, one, height)
    assert.equal(governance(chain.state).decisions, this.decisions)
    for (const who of [0, 1, 2, 3]) {
      const own = governance(chain.state).motions.filter(({ approvals }) => approvals[0] === who)
      assert.ok(own.length <= 2)
    }
  }

  /** What was taken counts; the third who has no conviction decides. */
  #judge(id: string, one: Transaction, height: number): void {
    if (one.kind === 'evidence') this.#convicted = toHex(one.validator)
    if (one.kind !== 'motion' && one.kind !== 'approval') return
    const motionId = one.kind === 'motion' ? id : toHex(one.motion)
    const approvals = this.#approvals.get(motionId) ?? new Set()
    assert.equal(one.kind === 'motion', approvals.size === 0, 'a motion comes first, and once')
    const author = toHex(one.validator)
    assert.ok(!approvals.has(author), 'nobody approves twice')
    this.#approvals.set(motionId, approvals.add(author))
    const { upgrade, decisions } = governance(this.chain.state)
    const counting = [...approvals].filter((key) => key !== this.#convicted)
    if (counting.length < 3 || decisions === this.decisions) return
    const motion = this.motions.find((other) => toHex(transactionId(other)) === motionId)!
    this.decisions += 1
    this.#approvals = new Map()
    assert.ok(motion.measure.kind === 'upgrade')
    this.#decided = motion.measure
    assert.ok(motion.measure.from >= height + NOTICE)
    if (decisions === this.decisions)
      assert.deepEqual([upgrade?.version, upgrade?.from], [motion.measure.version, motion.measure.from])
  }
}

describe('governance under whatever validators do', () => {
  it('decides only with a quorum, and changes the version at exactly the height that was decided last', async () => {
    let decisions = 0
    let upgrades = 0
    await fc.assert(
      fc.property(fc.array(STEP, { minLength: 20, maxLength: 70 }), (steps) => {
        const run = new Run()
        for (const step of [...steps, { do: 'end block' } as const]) run.take(step)
        const { chain } = run
        const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values(), RELEASE))
        assert.deepEqual(governance(loaded), governance(chain.state))
        decisions += run.decisions
        upgrades += governance(chain.state).version - 1
      }),
      { numRuns: 30 },
    )
    // The search gets somewhere.
    assert.ok(decisions > 10, `${decisions} decisions`)
    assert.ok(upgrades > 2, `${upgrades} upgrades`)
  })
})
