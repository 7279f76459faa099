/**
 * Archives as other people's elections leave them, written by the official tool and audited by us: the
 * elections of its own demonstration scripts with homomorphic questions, and what the official server writes
 * beyond the specification.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { auditArchive } from '../../core/election/audit/audit.ts'
import { resultJson } from '../../core/election/tally/result.ts'
import { byDepth } from '../support/basics/depth.ts'
import { pack, rehashed, unpack } from '../support/election/archive-files.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import { runToolElection, type ToolElectionOptions } from '../support/election/tool-election.ts'
import {
  beleniosTool,
  inToolDirectory,
  isToolAtLeast,
  requireBeleniosTool,
} from '../support/programs/belenios-tool.ts'

const named = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `Answer ${index + 1}`)
const QUESTIONS = [
  { answers: named(2), min: 0, max: 1, question: 'One?' },
  { answers: named(2), blank: true, min: 1, max: 1, question: 'Two?' },
]
const ANSWERS = [
  [
    [1, 0],
    [1, 0, 0],
  ],
  [
    [1, 0],
    [0, 1, 0],
  ],
  [
    [0, 1],
    [0, 0, 1],
  ],
  [
    [1, 0],
    [1, 0, 0],
  ],
  [
    [0, 0],
    [0, 1, 0],
  ],
]
/** Five voters, the first three of whom vote again. */
const VOTES = [0, 1, 2, 3, 4, 0, 1, 2].map((voter) => ({ voter, answers: ANSWERS[voter]! }))
const unweighted = (voters: number): readonly undefined[] => Array.from({ length: voters }, () => undefined)
/** A single mark at the first of so many places. */
const first = (places: number): readonly number[] =>
  Array.from({ length: places }, (_, place) => (place === 0 ? 1 : 0))

/** Audits what the tool wrote; answers the notes of the audit and the result. */
function audited(options: ToolElectionOptions): {
  readonly archive: Uint8Array
  readonly notes: string
  readonly result: string
} {
  return inToolDirectory((directory) => {
    const { archives, result } = runToolElection(directory, options)
    const archive = archives.at(-1)!
    const report = auditArchive(archive)
    const lines = (isGood: boolean): readonly string[] =>
      report.checks.flatMap(({ id, ok, detail }) => (ok === isGood && detail ? [`${id} ${detail}`] : []))
    assert.deepEqual(lines(false), [])
    assert.equal(report.ok, true)
    assert.equal(resultJson(report.result!), result)
    // The tool makes no factor proofs.
    assert.notEqual(report.unproven, undefined)
    const notes = lines(true).map((line) => line.replace(/(^A16 |; )the archive alone .*/, ''))
    return { archive, notes: notes.filter((line) => line !== '').join('\n'), result }
  })
}

describe('a ballot with a false signature', () => {
  it("fails the audit, and that of the official tool from 3.4 on, as the auditors' guide says", function () {
    requireBeleniosTool(this)
    const files = unpack(
      readFileSync(join(import.meta.dirname, '../vectors/belenios/small-weights-blank.bel')),
    )
    const at = files.findLastIndex(({ text }) => text.startsWith('{"election_uuid"'))
    const forged = files[at]!.text.replace(/(?<="signature":.*"response":")\d+/, '12345')
    const archive = pack(rehashed(files, at, forged))

    assert.equal(auditArchive(archive).ok, false)
    const isRefused = refusedByTool(archive).some((complaint) => complaint.startsWith('verify:'))
    // Earlier versions accept this archive in some runs, and refuse it in others.
    assert.ok(isRefused || !isToolAtLeast(3, 4))
  })
})

describe('the audit accepts', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  // The demonstration's own unit of weight is 10^9, and takes the tool a minute: test/vectors has its archive.
  it('the election of the tool’s demonstration with weights', () => {
    const unit = byDepth(1000, 1_000_000)
    const weights = [1, 2, 3, 4, 90].map((units) => BigInt(units * unit))
    const { result } = audited({ questions: QUESTIONS, weights, votes: VOTES, singles: 3 })
    assert.equal(result, `{"result":[[${7 * unit},${3 * unit}],[${5 * unit},${92 * unit},${3 * unit}]]}`)
  })

  it('the one with 158 answers', () => {
    const sizes = [8, 131, 19]
    const questions = sizes.map((size, index) => {
      return { answers: named(size), min: 1, max: index === 0 ? 1 : 10, question: `Question ${index + 1}?` }
    })
    const votes = byDepth([0], [0, 1]).map((voter) => ({ voter, answers: sizes.map(first) }))
    audited({ questions, weights: unweighted(2), votes, singles: 1 })
  })

  it('names of trustees, a language, a certificate of the roll, and one wrong decryption among enough', () => {
    const options = {
      questions: QUESTIONS,
      weights: unweighted(5),
      votes: VOTES.slice(0, byDepth(2, VOTES.length)),
      singles: 1,
      threshold: { size: 3, threshold: 2 },
      asServer: true,
      wrongDecryption: true,
    }
    // Releases before 3.3.0 cannot compute a result from such decryptions.
    const isNew = isToolAtLeast(3, 3)
    const { archive, notes } = audited({ ...options, wrongDecryption: isNew })
    assert.match(notes, /^A08 the credential server's certificate/)
    if (!isNew) {
      process.stderr.write(`*** ${beleniosTool} is older than 3.3.0: no wrong decryption was tried.\n`)
      return
    }
    assert.match(notes, /A16 event \d+ \(PartialDecryption\): trustee 2 sent wrong proofs/)
    // From 3.4 on, the tool refuses every wrong decryption.
    assert.equal(refusedByTool(archive).length, isToolAtLeast(3, 4) ? 1 : 0)
  })

  it('a weight of 0, a maximum above the number of answers, and an election without a question', () => {
    const questions = [
      { answers: named(2), min: 0, max: 5, question: 'One?' },
      { answers: named(2), blank: true, min: 3, max: 4, question: 'Two?' },
    ]
    const votes = [0, 1, 2].map((voter) => ({
      voter,
      answers: [
        [1, 1],
        [1, 0, 0],
      ],
    }))
    const zero = audited({ questions, weights: [0n, 2n, 3n], votes, singles: 1 })
    assert.equal(zero.result, '{"result":[[5,5],[5,0,0]]}')
    const ballots = [0, 1].map((voter) => ({ voter, answers: [] }))
    const none = audited({ questions: [], weights: unweighted(2), votes: ballots, singles: 2 })
    assert.equal(none.result, '{"result":[]}')
  })
})
