/** Audits with a file of hints: faster, and never with another outcome. */
import { strict as assert } from 'node:assert'
import { arithmetic, provideKernel } from '../../../core/crypto/points.ts'
import { sourceOf } from '../../../core/election/archive/read-tar.ts'
import { auditArchive, openAudit } from '../../../core/election/audit/audit.ts'
import { createExaminer } from '../../../core/election/audit/examine.ts'
import { createHintMaker } from '../../../core/election/audit/hints.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import { ballotCount } from '../../../core/election/audit/work.ts'
import { pack, rehashed, unpack } from '../../support/election/archive-files.ts'
import { aQuestion, seeded } from '../../support/election/builders.ts'
import { aWholeElection } from '../../support/election/whole-election.ts'

const electionOf = (seed: string): Uint8Array =>
  aWholeElection({
    seed,
    questions: [aQuestion({ answers: ['a', 'b'], min: 0, max: 1 })],
    weights: Array.from({ length: 20 }, (_, voter) => BigInt(1 + voter)),
  }).archive
const archive = electionOf('hints')
const hints = hintsOf(archive)

function hintsOf(of: Uint8Array): Uint8Array {
  const { work } = openAudit(of)
  const maker = createHintMaker(work)
  assert.ok(maker !== undefined)
  return Buffer.concat([maker.head, maker.make(0, 7), maker.make(7, ballotCount(work))])
}

function auditWithHints(of: Uint8Array, given: Uint8Array): AuditReport {
  const audit = openAudit(of)
  const examine = createExaminer(audit.work, undefined, {
    source: sourceOf(given),
    random: seeded('weights'),
  })
  audit.take(examine(0, ballotCount(audit.work)))
  return audit.report()
}

describe('an audit with hints', () => {
  it('verifies no good ballot the slow way, and reports the same', () => {
    const exact = arithmetic()
    const expected = auditArchive(archive)
    assert.ok(expected.ok)
    const unwanted = (): never => assert.fail('every ballot is proven by its hint')
    provideKernel(() => ({ ...exact, proveTexts: unwanted }))
    try {
      assert.deepEqual(auditWithHints(archive, hints), expected)
      assert.throws(() => auditWithHints(archive, hintsOf(electionOf('other'))), /proven by its hint/)
    } finally {
      provideKernel(() => exact)
    }
  })

  it('reports the same with wrong hints, whatever is wrong with them', () => {
    const expected = auditArchive(archive)
    const bytes = (hints.length - 48) / 20
    const changedAt = (at: number): Uint8Array => hints.map((byte, index) => (index === at ? byte ^ 1 : byte))
    const moved = Buffer.concat([
      hints.subarray(0, 48),
      hints.subarray(48 + bytes),
      hints.subarray(48, 48 + bytes),
    ])
    const wrong = {
      nothing: new Uint8Array(),
      'the head only': hints.subarray(0, 48),
      'cut off': hints.subarray(0, -1),
      'of another election': hintsOf(electionOf('other')),
      'of another election, under this head': Buffer.concat([
        hints.subarray(0, 48),
        hintsOf(electionOf('other')).subarray(48),
      ]),
      'of the ballots before': moved,
      'all zeros': new Uint8Array(hints.length),
      ...Object.fromEntries(
        [0, 20, 48, 48 + bytes - 1, hints.length - 1].map((at) => [`changed at ${at}`, changedAt(at)]),
      ),
    }
    for (const [what, given] of Object.entries(wrong))
      assert.deepEqual(auditWithHints(archive, given), expected, what)
  })

  it('names the faults of bad ballots, with the hints of the good ones and with their own', () => {
    const files = unpack(archive)
    const ballots = files.flatMap(({ text }, index) => (text.startsWith('{"election_uuid"') ? [index] : []))
    for (const [from, to] of [
      [/"response":"\d/, '"response":"1'],
      [/"credential":"../, '"credential":"00'],
      [/"choices"/, '"choice"'],
    ] as const) {
      const bad = [0, 9].reduce((some, ballot) => {
        const at = ballots[ballot]!
        return rehashed(some, at, some[at]!.text.replace(from, to))
      }, files)
      const changed = pack(bad)
      const expected = auditArchive(changed)
      assert.ok(!expected.ok)
      assert.deepEqual(auditWithHints(changed, hints), expected)
      assert.deepEqual(auditWithHints(changed, hintsOf(changed)), expected)
    }
  })
})
