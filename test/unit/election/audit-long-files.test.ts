/** The audit reads tallies, shuffles and decryptions in pieces. */
import { strict as assert } from 'node:assert'
import { concatAll, fromUtf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR, ORDER } from '../../../core/crypto/group.ts'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { ownedDecryptionJson, payloadHash } from '../../../core/election/archive/events.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { MAX_ARCHIVE_FILE_BYTES, MAX_QUESTIONS } from '../../../core/election/limits.ts'
import { shuffleBytes } from '../../../core/election/mixnet/bytes.ts'
import { makeShuffle } from '../../../core/election/mixnet/create-shuffle.ts'
import { compactRows, parseLongShuffle } from '../../../core/election/mixnet/read-texts.ts'
import { joined, scalarWords, wholeOf } from '../../../core/election/mixnet/record-list.ts'
import { shuffleText } from '../../../core/election/mixnet/texts.ts'
import { aTalliedBoardOfAnyType } from '../../support/election/any-election.ts'
import { seeded } from '../../support/election/builders.ts'
import { aFlatRow } from '../../support/election/flat-rows.ts'

const jsonOf = (shuffle: Uint8Array, rows: number): string =>
  fromUtf8(concatAll([...shuffleText(shuffle, rows)]))!

describe('a long file of an archive', () => {
  it('gives the same bytes wherever its text is cut, and must end with its value', () => {
    const rows = [aFlatRow(12), aFlatRow(12)]
    const shuffle = makeShuffle({ fingerprint: 'phi', publicKey: GENERATOR }, rows, seeded('cut'))
    for (const length of [1, 4096, 5000, 100_000]) {
      const pieces = jsonOf(shuffle, 2).match(new RegExp(`.{1,${length}}`, 'g'))!
      assert.deepEqual(wholeOf(joined(unwrap(compactRows(unwrap(parseLongShuffle(pieces)), rows)))), shuffle)
      assert.equal(parseLongShuffle([...pieces, '', ' ']).ok, false)
      assert.equal(parseLongShuffle(pieces.slice(0, -1)).ok, false)
    }
  })

  it('has room for a shuffle of 2^22 ciphertexts', () => {
    const longest = (count: number): number =>
      jsonOf(scalarWords(Array(shuffleBytes(1, count) / 32).fill(ORDER - 1n)), 1).length
    assert.ok(MAX_QUESTIONS * longest(1) + 2 ** 22 * (longest(2) - longest(1)) <= MAX_ARCHIVE_FILE_BYTES)
  })

  it('is audited to its end, also beyond a megabyte', () => {
    const json = jsonOf(new Uint8Array(shuffleBytes(1, 3100)), 1)
    assert.ok(json.length > 2 ** 20)
    for (const [text, finding] of [
      [json, /3100 ciphertexts for 0$/],
      [json.replace(/0"]]]}$/, 'é"]]]}'), /proofs\[0]\[3]\[3099] is not 64 lower-case/],
    ] as const) {
      const questions = [{ type: 'NonHomomorphic', question: 'Order?', answers: ['a'] }] as const
      const { board } = aTalliedBoardOfAnyType({ questions, voters: 1, votes: [] })
      board.append('Shuffle', text, ownedDecryptionJson(1, payloadHash(text)))
      const { checks } = auditArchive(writeArchive(0, board.entries))
      assert.match(checks.find(({ ok }) => !ok)?.detail ?? '', finding)
    }
  })
})
