/** The pieces of an election's files: who may publish them, and what they cost. */
import { strict as assert } from 'node:assert'
import { referenceTo } from '../../../core/election/files/pieces.ts'
import type { FileReference } from '../../../core/election/rules/appearance.ts'
import { encodeCompanion } from '../../../core/election/rules/companion.ts'
import { MAX_DOCUMENT_BYTES, PIECE_BYTES } from '../../../core/election/rules/limits.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { missingPieces } from '../../../core/ledger/record/preconditions.ts'
import { measureElectionQuotaCost } from '../../../core/ledger/record/quota-usage.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { aDocument } from '../../support/ledger/appearance.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { pieceBodies } from '../../support/ledger/pieces.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

const { uuid } = aDraft()
const OTHER = 'SecondDraft1234'
const FILE = aDocument(PIECE_BYTES + 1)

function naming(file: FileReference, id = uuid): AccompaniedDraft {
  return aDraftWith({ appearance: { questions: [{ document: { name: 'Plan', file } }] } }, { uuid: id })
}

const DRAFT = naming(referenceTo(FILE))

function aPiece(
  { networkId }: TestChain,
  index: number,
  changes: object = {},
  by = 'administrator 1',
): Transaction {
  return signed(networkId, { ...pieceBodies({ ...DRAFT, files: [FILE] }, keyOf(by))[index]!, ...changes }, by)
}

function drafted(draft = DRAFT): TestChain {
  const chain = aChain()
  extend(chain, [draftBy(chain, draft)])
  return chain
}

function aReference(bytes: number): FileReference {
  return {
    bytes,
    pieces: Array.from({ length: Math.ceil(bytes / PIECE_BYTES) }, (_, i) => `${i}`.padStart(64, '0')),
  }
}

describe('the pieces of files', () => {
  it('must all be final before a roll is signed, and stay out of the record', () => {
    const chain = drafted()
    const { keys, chunks, signatures } = aPreparation(chain.networkId, DRAFT, aRoll(3))
    extend(chain, [...keys, ...chunks, aPiece(chain, 1)])
    restart(chain)
    assertRefused(chain, signatures[0]!, 'files-missing', 'check')
    extend(chain, [aPiece(chain, 0), ...signatures])
    assert.equal(recordOf(chain, uuid).phase, 'frozen')
    assert.ok(encodeRecord(recordOf(chain, uuid)).length < 4000)
  })

  it('are taken once, from the administrator, with the named content, until the election is abandoned', () => {
    const chain = drafted()
    for (const changes of [{ index: 0 }, { index: 2 }, { content: Uint8Array.of(0) }])
      assertRefused(chain, aPiece(chain, 1, changes), 'piece-invalid', 'check')
    assertRefused(chain, aPiece(chain, 1, {}, 'registrar 1'), 'unknown-administrator', 'check')
    extend(chain, [aPiece(chain, 1)])
    assertRefused(chain, aPiece(chain, 1), 'piece-exists', 'check')
    extend(chain, [], DRAFT.opensAt)
    assertRefused(chain, aPiece(chain, 0), 'wrong-phase', 'check')
  })

  it('are refused with another size than stated, without a companion, and before version 4', () => {
    for (const chain of [
      drafted(naming({ ...referenceTo(FILE), bytes: FILE.length + 1 })),
      drafted(aDraft()),
    ])
      assertRefused(chain, aPiece(chain, 1), 'piece-invalid', 'check')
    const older = aChainOfVersion(3)
    assertRefused(older, aPiece(older, 1), 'wrong-version', 'check')
  })

  it('are shared with a later election, which pays only for the others', () => {
    const chain = drafted()
    extend(chain, [aPiece(chain, 0), draftBy(chain, naming(referenceTo(FILE), OTHER))])
    restart(chain)
    assert.deepEqual(
      [uuid, OTHER].map((id) => measureElectionQuotaCost(recordOf(chain, id))),
      [3, 2],
    )
    assert.equal(missingPieces(recordOf(chain, OTHER)), 1)
  })

  it("count against the administrator's share of the network", () => {
    const chain = aChain()
    const drafts = Array.from({ length: 50 }, (_, i) =>
      draftBy(chain, naming(aReference(MAX_DOCUMENT_BYTES), 'a'.repeat(49 - i) + 'b'.repeat(i + 1))),
    )
    for (const draft of drafts)
      if (checkTransaction(chain.state, draft, chain.state.head.time).ok) extend(chain, [draft])
    assertRefused(chain, drafts.at(-1)!, 'draft-invalid', 'check', /its share/)
  })

  it('are limited for a document and for an election', () => {
    const isAllowed = (...sizes: readonly number[]): boolean => {
      const questions = sizes.map((bytes) => ({ document: { name: 'Plan', file: aReference(bytes) } }))
      return encodeCompanion(
        { appearance: { questions } },
        sizes.flatMap(() => QUESTIONS),
      ).ok
    }
    const most = MAX_DOCUMENT_BYTES
    assert.deepEqual(
      [isAllowed(most, most), isAllowed(most + 1), isAllowed(most, most, 1)],
      [true, false, false],
    )
  })
})
