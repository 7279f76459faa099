/** Only the ledger decides by an election's phase. Other code asks for its status. */
import assert from 'node:assert/strict'
import {
  aSourceFile,
  SOURCE_FOLDERS,
  type SourceFile,
  sourceFiles,
} from '../../support/source/source-files.ts'
import { lineAt } from '../../support/source/source-text.ts'

const EXCEPTIONS: readonly string[] = [
  // It may not import the ledger, and compares phases only on networks that know no hold.
  'core/election/exchange/find-exchanges.ts',
  // The metric of elections has the phase as its label.
  'node/monitoring/health/diagnostics.ts',
  // This phase is a step of the agreement.
  'node/monitoring/health/conditions.ts',
]

const PHASE = String.raw`(?:[\w!?.]+\.)?\bphase\b`
const DECISION = new RegExp(
  [
    String.raw`\bphase\s*[!=]==`,
    String.raw`[!=]==\s*${PHASE}`,
    String.raw`[\w)\]] ?\(\s*${PHASE}`,
    String.raw`[\w)\]]\[${PHASE}\]`,
  ].join('|'),
  'g',
)

/** Finds the places that compare a phase, switch on it, look it up or pass it to a function. */
function decisionsIn({ path, code }: SourceFile): readonly string[] {
  return [...code.matchAll(DECISION)].map(({ index }) => `${path}:${lineAt(code, index)}`)
}

describe("an election's phase", () => {
  const outside = sourceFiles(SOURCE_FOLDERS.filter((folder) => folder !== 'core/ledger'))

  it('decides nothing outside the ledger', () => {
    assert.deepEqual(outside.filter(({ path }) => !EXCEPTIONS.includes(path)).flatMap(decisionsIn), [])
  })

  it('is used by each file that has an exception', () => {
    const deciding = outside.filter((file) => decisionsIn(file).length > 0).map(({ path }) => path)
    assert.deepEqual(
      EXCEPTIONS.filter((path) => !deciding.includes(path)),
      [],
    )
  })

  for (const [code, count] of [
    ["read().record.phase === 'open'", 1],
    ['wanted !== record?.phase', 1],
    ['CLOSED.includes(record.phase)', 1],
    ['switch (phase) {}', 1],
    ['GROUPS[phase]', 1],
    ['end({ phase: record.phase, status: statusOf(record) })', 0],
  ] as const)
    it(`${count === 0 ? 'is only passed on' : 'decides'} in ${code}`, () => {
      assert.equal(decisionsIn(aSourceFile('node/a.ts', code)).length, count)
    })
})
