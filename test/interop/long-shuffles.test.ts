/** The official tool and the audit agree about rows that are long enough for the kernels' bulk operations. */
import { strict as assert } from 'node:assert'
import { concatAll, fromUtf8 } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { MIN_SUBSET_PAIRS } from '../../core/crypto/kernel/limits.ts'
import { writeArchive } from '../../core/election/archive/archive.ts'
import { ownedDecryptionJson, payloadHash } from '../../core/election/archive/events.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import { makeShuffle } from '../../core/election/mixnet/create-shuffle.ts'
import { compactDecryption } from '../../core/election/mixnet/decryption-form.ts'
import { shuffledRows } from '../../core/election/mixnet/layout.ts'
import { computeFlatResult } from '../../core/election/mixnet/plaintexts.ts'
import { findDecryptionError, makeDecryption } from '../../core/election/mixnet/proved-decryption.ts'
import { flatRow } from '../../core/election/mixnet/rows.ts'
import { decryptionText, resultText, shuffleText } from '../../core/election/mixnet/texts.ts'
import { encodeRow } from '../../core/election/numbers/tally.ts'
import { aTalliedBoardOfAnyType } from '../support/election/any-election.ts'
import { seeded } from '../support/election/builders.ts'
import { inToolDirectory, requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const questions = [{ type: 'NonHomomorphic', question: 'Order?', answers: ['a', 'b'] }] as const
const textOf = (pieces: Iterable<Uint8Array>): string => fromUtf8(concatAll([...pieces]))!

function aClosedRanking(voters: number) {
  const votes = Array.from({ length: voters }, (_, voter) => ({
    voter,
    answers: [[voter >> 8, voter & 255]],
  }))
  const tallied = aTalliedBoardOfAnyType({ questions, voters, votes, trustees: 1 })
  const { board, election, tally } = tallied
  return {
    ...tallied,
    row: flatRow(encodeRow(tally.ciphertexts[0]!)),
    publish: (type: 'Shuffle' | 'PartialDecryption', json: string) =>
      board.append(type, json, ownedDecryptionJson(1, payloadHash(json))),
    verdicts: () =>
      inToolDirectory((directory) => {
        const archive = writeArchive(1_800_000_000, board.entries)
        directory.write(`${election.uuid}.bel`, archive)
        return {
          tool: directory.run(['election', 'verify', '--skip-ballot-check']).ok,
          audit: auditArchive(archive).ok,
        }
      }),
  }
}

describe('the official tool', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('accepts a long shuffle, its decryption and its result', () => {
    const voters = MIN_SUBSET_PAIRS + 1
    const { board, election, trustees, keys, row, publish, verdicts } = aClosedRanking(voters)
    const shuffle = makeShuffle(election, [row], seeded('shuffle'))
    publish('Shuffle', textOf(shuffleText(shuffle, 1)))
    board.append('EndShuffles')
    const tally = shuffledRows(shuffle, 1)
    const decryption = makeDecryption(election, tally, keys[0]!, seeded('decryption'))
    assert.equal(findDecryptionError(election, tally, election.publicKey, decryption), undefined)
    const compact = compactDecryption(election, election.publicKey, decryption)
    publish('PartialDecryption', textOf(decryptionText(questions, tally, compact)))
    const result = unwrap(
      computeFlatResult(questions, trustees, tally, [{ owner: 1, decryption }], BigInt(voters)),
    )
    board.append('Result', textOf(resultText(questions, result)))
    assert.deepEqual(verdicts(), { tool: true, audit: true })
  })
})
