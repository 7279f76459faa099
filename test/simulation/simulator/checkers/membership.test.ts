/** The checkers' recount of who the validators are, against chains of the ledger's making. */
import assert from 'node:assert/strict'
import { toHex } from '../../../../core/base/bytes.ts'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import type { OfficeChange } from '../../../../core/ledger/state/measure.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Block, BlockHeader } from '../../../../core/ledger/types.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, keyOf, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { CHECKERS } from '../../../tools/simulate/checkers/index.ts'
import { Sets } from '../../../tools/simulate/checkers/sets.ts'
import type { Happening, SimulationFacts } from '../../../tools/simulate/types.ts'
import { facts } from './honest-run.ts'

const NOTICE = 2
const NAMES = [1, 2, 3, 4, 5, 6].map((number) => `validator ${number}`)

function factsOf(chain: TestChain): SimulationFacts {
  return {
    ...facts,
    networkId: chain.networkId,
    validatorKeys: NAMES.map(keyOf),
    governance: { noticeBlocks: NOTICE, decisions: 0 },
    startHeight: 0,
    startId: toHex(chain.networkId),
  }
}

/** Decides on a change in one block, which is in force so many blocks later. */
function decide(chain: TestChain, change: OfficeChange, blocks: number, movers: readonly string[]): void {
  const from = chain.state.head.height + 1 + blocks
  const motion = aMotionFor(chain, movers[0]!, { kind: 'offices', changes: [change], from })
  extend(chain, [motion, ...movers.slice(1).map((name) => anApproval(chain, name, motion))])
}

/** Four validators; a fifth joins from height 5 on, and at 10 a sixth takes over the seat of the second. */
function aChangingChain(): TestChain {
  const chain = aChain(aGenesis({ validators: 4, protocolVersion: 1, noticeBlocks: NOTICE }))
  decide(chain, aChange('validator', { joining: NAMES[4]! }), 4, NAMES.slice(0, 3))
  extend(chain, [anAcceptance(chain, NAMES[4]!, 1)])
  while (chain.state.head.height < 5) extend(chain, [])
  const rotation = aChange('validator', { leaving: NAMES[1]!, joining: NAMES[5]! })
  decide(chain, rotation, 4, [NAMES[4]!, ...NAMES.slice(0, 3)])
  extend(chain, [anAcceptance(chain, NAMES[5]!, 6)])
  while (chain.state.head.height < 11) extend(chain, [])
  return chain
}

function committing({ header, transactions }: Block): Happening {
  return {
    type: 'committed',
    atMs: 0,
    seat: 'validator 1',
    height: header.height,
    block: encodeBlock({ header, transactions }),
    certificate: new Uint8Array(0),
    stateRoot: toHex(header.stateRoot),
    undurable: 0,
  }
}

/** What the checker says of a chain, one block of which is changed. */
function judge(chain: TestChain, height = 0, change: (block: Block) => Block = (block) => block): string {
  const details: string[] = []
  const checker = CHECKERS.membership!(factsOf(chain), (detail) => details.push(detail))
  for (const block of chain.blocks)
    checker.observe(committing(block.header.height === height ? change(block) : block))
  return details.join('\n')
}

const withHeader =
  (fields: Partial<BlockHeader>) =>
  (block: Block): Block => ({ ...block, header: { ...block.header, ...fields } })
const withTransactions =
  (change: (all: readonly Uint8Array[]) => readonly Uint8Array[]) =>
  (block: Block): Block => ({ ...block, transactions: change(block.transactions) })

describe('the recount of validators', () => {
  const chain = aChangingChain()

  it('has the set of each height as the ledger has it', () => {
    const sets = new Sets(factsOf(chain))
    for (const block of chain.blocks) assert.deepEqual(sets.observe(committing(block)), [])
    assert.deepEqual(
      [1, 4, 5, 9, 10, 99].map((height) => sets.at(height)),
      [
        [0, 1, 2, 3],
        [0, 1, 2, 3],
        [0, 1, 2, 3, 4],
        [0, 1, 2, 3, 4],
        [0, 5, 2, 3, 4],
        [0, 5, 2, 3, 4],
      ],
    )
    assert.equal(judge(chain), '')
  })

  it('knows what lapses', () => {
    const lapsing = aChain(aGenesis({ validators: 4, protocolVersion: 1, noticeBlocks: NOTICE }))
    decide(lapsing, aChange('validator', { joining: NAMES[4]! }), 4, NAMES.slice(0, 3))
    while (lapsing.state.head.height < 6) extend(lapsing, [])
    assert.equal(judge(lapsing), '')
    const late = encodeTransaction(anAcceptance(lapsing, NAMES[4]!, 1))
    const isLate = /acceptance of [0-9a-f]{16} is of a seat that does not wait for it/
    assert.match(
      judge(
        lapsing,
        4,
        withTransactions(() => [late]),
      ),
      isLate,
    )
    assert.doesNotMatch(
      judge(
        lapsing,
        3,
        withTransactions(() => [late]),
      ),
      isLate,
    )
  })

  it('convicts a header that names other validators than were decided', () => {
    const { validatorsRoot, nextValidatorsRoot } = chain.blocks[3]!.header
    assert.notDeepEqual(validatorsRoot, nextValidatorsRoot)
    const early = withHeader({ nextValidatorsRoot })
    const late = withHeader({ nextValidatorsRoot: validatorsRoot })
    assert.match(judge(chain, 3, early), /others for validators of height 4 than numbers 1, 2, 3, 4$/)
    assert.match(judge(chain, 4, late), /others for validators of height 5 than numbers 1, 2, 3, 4, 5$/)
  })

  it('convicts decisions that are nobody’s, under false signatures, repeated, or without a quorum', () => {
    const take = (...transactions: readonly Transaction[]): string =>
      judge(
        chain,
        11,
        withTransactions(() => transactions.map(encodeTransaction)),
      )
    const aMeasure = { kind: 'offices', changes: [aChange('validator', { leaving: NAMES[0]! })] } as const
    const motion = aMotionFor(chain, NAMES[0]!, { ...aMeasure, from: 14 })
    assert.equal(take(motion), '')
    assert.match(take(aMotionFor(chain, NAMES[1]!, { ...aMeasure, from: 14 })), /is of no validator/)
    assert.match(take(aMotionFor(chain, NAMES[0]!, { ...aMeasure, from: 12 })), /leaves too little time/)
    assert.match(
      take(aMotionFor(chain, NAMES[0]!, { ...aMeasure, from: 14 }, 1)),
      /for decision 2, the next is 3/,
    )
    assert.match(take(anApproval(chain, NAMES[0]!, motion)), /is of nothing that is open/)
    assert.match(take(motion, anApproval(chain, NAMES[0]!, motion)), /comes for the second time/)
    const forged = encodeTransaction(motion)
    forged[1]! ^= 1
    assert.match(
      judge(
        chain,
        11,
        withTransactions(() => [forged]),
      ),
      /false signature/,
    )
    // Three of five are no quorum: nothing follows from the third approval.
    const dropped = withTransactions((all) => all.slice(0, -1))
    assert.match(judge(chain, 6, dropped), /acceptance of [0-9a-f]{16} is of a seat that does not wait/)
  })
})
