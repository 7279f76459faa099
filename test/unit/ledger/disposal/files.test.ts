/** Rules D10 and D11 of core/ledger/disposal/disposal.ts. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import {
  countDisposals,
  listDisposedPieces,
  listRemovedFiles,
} from '../../../../core/ledger/disposal/subjects.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { REMOVED_PIECE } from '../../../../core/ledger/record/removals.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aCouncilDraft, aDocument } from '../../../support/ledger/appearance.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import { aFileRemoval, disposeOf, enact, listDisposedKinds } from '../../../support/ledger/disposals.ts'
import { agreeOn, CANCEL, castVotes } from '../../../support/ledger/endings.ts'
import { aMotionFor, anApproval } from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDraft,
  aFrozenElection,
  anOpenElection,
  aPreparation,
  aRoll,
  extend,
  QUESTIONS,
  recordOf,
  restart,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'

const { uuid, opensAt } = aDraft()
const OTHER = 'Second1Bridge2'
const LATER = { uuid: OTHER, opensAt: opensAt + 90 * 86_400_000, closesAt: opensAt + 91 * 86_400_000 }

/** Returns a draft whose only file has two pieces. */
function aDraftWithPieces(changes: Partial<ElectionDraft> = {}, bytes = 66_000): AccompaniedDraft {
  const fields = { questions: [{ ...QUESTIONS[0], document: 'Notice.pdf' }] }
  return aCouncilDraft({ fields, files: new Map([['document Notice.pdf', aDocument(bytes)]]) }, changes)
}

const idsOf = (chain: TestChain, election: string) =>
  recordOf(chain, election).pieces!.ids.map((id) => id && toHex(id))
const goneIds = ({ state }: TestChain) => [...listDisposedPieces(state)]

describe('the removal of a file', () => {
  it('takes the named pieces from its height on, in all elections, and voters go on voting', () => {
    const chain = aChainOfVersion(7)
    anOpenElection(chain, { draft: aDraftWithPieces() })
    extend(chain, [draftBy(chain, aDraftWithPieces(LATER))])
    const motion = aMotionFor(chain, 'validator 1', aFileRemoval(chain, OTHER, 0, [1]))
    extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
    extend(chain, [])
    assert.deepEqual([goneIds(chain), countDisposals(chain.state)], [[], 0])

    castVotes(chain, uuid, 0)
    restart(chain)
    assert.deepEqual(listRemovedFiles(chain.state), [motion.measure])
    assert.deepEqual([goneIds(chain), listDisposedKinds(chain)], [[idsOf(chain, uuid)[1]], ['filePiece']])
  })

  it('lets a draft open without the piece, which can be neither published nor shared', () => {
    const chain = aChainOfVersion(7)
    const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, aDraftWithPieces(), aRoll(3))
    const [first, second, roll] = chunks
    extend(chain, [draft])
    enact(chain, aFileRemoval(chain, uuid, 0, [1]))
    assertRefused(chain, second!, 'piece-exists', 'check', /removed/)
    extend(chain, [...keys, first!, roll!, ...signatures])
    assert.equal(recordOf(chain, uuid).phase, 'frozen')

    enact(chain, aFileRemoval(chain, uuid, 0, [0]))
    extend(chain, [draftBy(chain, aDraftWithPieces(LATER))])
    assert.deepEqual(recordOf(chain, OTHER).pieces, {
      ids: [REMOVED_PIECE, REMOVED_PIECE],
      own: 0,
    })
    assert.deepEqual(goneIds(chain), [toHex(transactionId(first!))])
  })

  it('also takes a piece out of another file that has it', () => {
    const chain = aChainOfVersion(7)
    aFrozenElection(chain, { draft: aDraftWithPieces() })
    extend(chain, [draftBy(chain, aDraftWithPieces(LATER, 67_000))])
    const [shared, own] = idsOf(chain, OTHER)
    assert.deepEqual([shared, own], [idsOf(chain, uuid)[0], undefined])
    enact(chain, aFileRemoval(chain, uuid, 0, [0]))
    assert.deepEqual(goneIds(chain), [shared])
  })

  it('needs a file of the election, its pieces, a reason and protocol version 7', () => {
    const chain = aChainOfVersion(7)
    aFrozenElection(chain, { draft: aDraftWithPieces() })
    enact(chain, aFileRemoval(chain, uuid, 0, [0]))
    const faults = [
      { uuid: OTHER },
      { file: new Uint8Array(32) },
      { reason: '' },
      { pieces: [new Uint8Array(32)] },
      ...[[], [0], [1, 1]].map((pieces) => aFileRemoval(chain, uuid, 0, pieces)),
    ]
    for (const fault of faults)
      assertRefused(
        chain,
        aMotionFor(chain, 'validator 1', { ...aFileRemoval(chain, uuid), ...fault }),
        'measure-invalid',
        'check',
      )

    const older = aChainOfVersion(6)
    aFrozenElection(older, { draft: aDraftWithPieces() })
    assertRefused(
      older,
      aMotionFor(older, 'validator 1', aFileRemoval(older, uuid)),
      'wrong-version',
      'check',
    )
  })
})

describe('the pieces of a disposed election', () => {
  it('stay until the last election that shares them is disposed of', () => {
    const chain = aChainOfVersion(7)
    aFrozenElection(chain, { draft: aDraftWithPieces() })
    extend(chain, [draftBy(chain, aDraftWithPieces(LATER))])
    agreeOn(chain, uuid, CANCEL)
    disposeOf(chain, uuid)
    assert.deepEqual(listDisposedKinds(chain), ['rollChunk'])

    agreeOn(chain, OTHER, CANCEL)
    disposeOf(chain, OTHER)
    assert.deepEqual(
      [goneIds(chain), listDisposedKinds(chain)],
      [idsOf(chain, uuid), ['filePiece', 'rollChunk']],
    )
  })
})
