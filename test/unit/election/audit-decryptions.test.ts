import { strict as assert } from 'node:assert'
import { bigEndian, fromUtf8, toBigEndian, utf8 } from '../../../core/base/bytes.ts'
import { encodePoint } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import {
  decodeProofsFile,
  encodeProofsFile,
  MAX_PROOFS_FILE_BYTES,
} from '../../../core/election/audit/proofs-file.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import { encodeNumbers, isEncodedNumbers } from '../../../core/election/numbers/encode-points.ts'
import { aDecryptedRanking, type DecryptedRanking, proofsOf } from '../../support/election/false-factors.ts'

const audit = (archive: Uint8Array, file?: Uint8Array): AuditReport =>
  auditArchive(archive, undefined, undefined, file)
const a16 = ({ checks }: AuditReport): string =>
  checks.flatMap(({ id, detail }) => (id === 'A16' ? (detail ?? []) : [])).join('\n')

describe('the audit of decryptions', () => {
  let honest: DecryptedRanking
  let forged: DecryptedRanking
  before(() => {
    honest = aDecryptedRanking()
    forged = aDecryptedRanking(2)
  })

  it('passes without a note if the file proves every decryption', () => {
    const report = audit(honest.archive, encodeProofsFile(proofsOf(honest)))
    assert.deepEqual(
      [report.ok, report.unproven, report.irregular, a16(report)],
      [true, undefined, undefined, ''],
    )
  })

  it('names the trustee whose factors are false', () => {
    for (const proofs of [proofsOf(forged), proofsOf(honest)]) {
      const report = audit(forged.archive, encodeProofsFile(proofs))
      assert.ok(!report.ok)
      assert.match(a16(report), /^trustee 2: the proof of its factors does not verify[^\n]*$/)
    }
  })

  it('says what the archive alone does not prove, and counts the rankings that no honest device writes', () => {
    const [right, wrong] = [audit(honest.archive), audit(forged.archive)]
    assert.match(a16(wrong), /would have written: 3\. They could change the verdict/)
    assert.match(a16(right), /does not prove that trustees 1 and 2 decrypted correctly/)
    assert.deepEqual([right.ok, right.unproven, right.irregular], [true, [1, 2], 0])
    assert.deepEqual([wrong.ok, wrong.unproven, wrong.irregular], [false, [1, 2], 3])
  })

  it('takes such rankings for uncertain ballots, and fails only if they could change the winner', () => {
    const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'Schulze' })
    const reports = [1, 2].map((count) =>
      audit(aDecryptedRanking(2, { voters: 4, forged: count, extra }).archive),
    )
    assert.deepEqual(
      reports.map(({ ok, irregular }) => [ok, irregular]),
      [
        [true, 1],
        [false, 2],
      ],
    )
    assert.ok(!audit(aDecryptedRanking(2, { voters: 4, forged: 1 }).archive).ok, 'the method is unknown')
  })

  it('notes a decryption whose proof was left out of the file', () => {
    const all = proofsOf(forged)
    const report = audit(forged.archive, encodeProofsFile({ ...all, proofs: all.proofs.slice(0, 1) }))
    assert.deepEqual([report.unproven, report.irregular], [[2], 3])
  })

  it('takes a newer file for a growing archive, but no further trustee beside a result', () => {
    const all = proofsOf(honest)
    assert.ok(audit(honest.earlier, encodeProofsFile(all)).ok)
    const proofs = [...all.proofs, { owner: 3, proof: new Uint8Array(64) }]
    assert.match(a16(audit(honest.archive, encodeProofsFile({ ...all, proofs }))), /names trustee 3/)
  })

  it('fails for a foreign, newer, damaged or oversized file, and blames no trustee', () => {
    const all = proofsOf(honest)
    const text = fromUtf8(encodeProofsFile(all))!
    const files: readonly (readonly [Uint8Array, RegExp])[] = [
      [encodeProofsFile({ ...all, uuid: 'AnotherVote123' }), /belongs to election AnotherVote123/],
      [
        encodeProofsFile({ ...all, electionHash: new Uint8Array(32) }),
        /another election with the same identifier/,
      ],
      [encodeProofsFile({ ...all, proofs: [all.proofs[0]!, all.proofs[0]!] }), /is damaged/],
      [utf8(text.replace('"version":1', '"version":2')), /use a newer release/],
      [utf8(text.replace('"proof":"0', '"proof":"f')), /is damaged/],
      [utf8(text.padEnd(MAX_PROOFS_FILE_BYTES + 1)), /is damaged/],
      [new Uint8Array(), /is damaged/],
    ]
    for (const [file, reason] of files) {
      const report = audit(honest.archive, file)
      assert.ok(!report.ok)
      assert.match(a16(report), reason)
      assert.doesNotMatch(a16(report), /trustee/)
    }
    assert.ok(decodeProofsFile(utf8(text.padEnd(MAX_PROOFS_FILE_BYTES))).ok)
  })

  it('refuses a file in which any one bit was flipped', () => {
    const file = encodeProofsFile(proofsOf(honest))
    for (let bit = 0; bit < 8 * file.length; bit++) {
      const damaged = file.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte))
      assert.ok(!decodeProofsFile(damaged).ok, `bit ${bit}`)
    }
  })

  it('knows the point of a device from one with the same numbers and a later filling', () => {
    const numbers = Array.from({ length: 30 }, (_, i) => i + 1)
    const first = encodePoint(encodeNumbers(numbers))
    let later = bigEndian(first) + 1n
    while (!decodePoint(toBigEndian(later, 32)).ok) later++
    assert.deepEqual(
      [isEncodedNumbers(first, 30), isEncodedNumbers(toBigEndian(later, 32), 30)],
      [true, false],
    )
  })
})
