/** The programs that run the tests, and that measure their coverage. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { SLICES } from '../../support/basics/depth.ts'
import { aSourceFile, ROOT } from '../../support/source/source-files.ts'
import { findBranches, selectCovered } from '../../tools/coverage/branches.ts'
import { DEEP_ONLY } from '../../tools/run/deep-only.ts'
import { MAX_SLICED_SEARCH_S, planQueues, selectSlice } from '../../tools/run/queue.ts'
import { findReached } from '../../tools/run/reach.ts'
import { formatDearest } from '../../tools/run/times.ts'

describe('the queue of tests', () => {
  it('begins with the longest file of any suite, and runs each file at one depth', () => {
    const files = ['unit/a', 'unit/b', 'e2e/c', 'release/d', 'release/e', 'release/f']
    const seconds = { 'unit/b': 9, 'e2e/c': 80, 'release/d': 90 }
    assert.deepEqual(
      planQueues(files, new Set(['release/e']), new Set(['release/d', 'release/e']), seconds),
      {
        usual: ['e2e/c', 'unit/b', 'release/f', 'unit/a'],
        deep: ['release/e'],
      },
    )
  })

  it('has each file of the deep tier in exactly one slice, apart from the long searches', () => {
    const deepOnly = Array.from({ length: SLICES }, (_, i) => `test/release/${i}`)
    const [short, long] = ['test/simulation/property/short', 'test/simulation/property/long']
    const seconds = {
      ...Object.fromEntries(deepOnly.map((file) => [file, 100])),
      [short]: MAX_SLICED_SEARCH_S,
      [long]: MAX_SLICED_SEARCH_S + 1,
    }
    const tiers = {
      deepOnly: new Set(deepOnly),
      deeper: new Set([short, long, 'test/simulation/scenarios/a', 'test/unit/a', deepOnly[0]!]),
    }
    const slices = Array.from({ length: SLICES }, (_, slice) =>
      selectSlice(tiers, seconds, slice.toString(16)),
    )

    assert.deepEqual(slices.flat().sort(), [...deepOnly, short, 'test/unit/a'].sort())
    for (const slice of slices) assert.equal(slice.filter((file) => deepOnly.includes(file)).length, 1)
  })

  it('leaves a file to the deep tier only if a usual file has its behaviour', () => {
    for (const [file, usual] of Object.entries(DEEP_ONLY)) {
      assert.ok(existsSync(join(ROOT, file)), file)
      assert.ok(existsSync(join(ROOT, usual)) && !(usual in DEEP_ONLY), usual)
    }
  })

  it('names the 30 files with the most processor time', () => {
    const times = Array.from({ length: 31 }, (_, i) => ({ file: `test/e2e/${i}`, processorS: i, wallS: 2 }))
    const [, ...rows] = formatDearest(times).split('\n')
    assert.deepEqual(
      [rows[0], rows[29], rows[30]].map((row) => row?.trim().split(/ +/)),
      [
        ['30', 's', '2', 's', 'test/e2e/30'],
        ['1', 's', '2', 's', 'test/e2e/1'],
        ['465', 's', '62', 's', 'e2e'],
      ],
    )
  })
})

describe('the tests that a change can reach', () => {
  const files = Object.entries({
    'core/base/a.ts': '',
    'node/b.ts': "import '../core/base/a.ts'",
    'apps/desk/c.ts': "await import('../locales/compiled/desk/en.ts')",
    'test/support/processes/start.ts': "run('../../../dist/program/main.js')",
    'test/unit/b.test.ts': "import '../../node/b.ts'",
    'test/unit/c.test.ts': "import '../../apps/desk/c.ts'",
    'test/unit/guide.test.ts': "read('docs/guides/voters.md')",
    'test/unit/stored.test.ts': "join(ROOT, 'test/fixtures', name)",
    'test/support/setup.ts': "import './basics/seed.ts'",
    'test/unit/repository/rules.test.ts': '',
    'test/e2e/built.test.ts': "import '../support/processes/start.ts'",
  }).map(([path, text]) => aSourceFile(path, text))

  for (const [changed, expected] of [
    ['core/base/a.ts', 'b built rules'],
    ['apps/locales/de/desk/paper.json', 'built c rules'],
    ['docs/guides/voters.md', 'guide rules'],
    ['test/unit/b.test.ts', 'b rules'],
    ['test/fixtures/released.tar.gz', 'rules stored'],
    ['test/support/basics/seed.ts', 'b built c guide rules stored'],
    ['package-lock.json', 'b built c guide rules stored'],
  ] as const)
    it(`are ${expected} for ${changed}`, () => {
      const names = [...findReached(files, [changed])].flatMap(
        (path) => /(\w+)\.test\.ts$/.exec(path)?.[1] ?? [],
      )
      assert.equal(names.sort().join(' '), expected)
    })
})

describe('the branches of a module', () => {
  const code = 'function pick(a) { if (a) return 1; return a ?? 2 }'

  it('have the same names in a bundle', () => {
    const bundle = `// core/base/b.ts\nvar pick = () => 0\n// core/base/a.ts\n${code.replace('pick', 'pick2')}`
    const namesIn = (path: string, text: string) => findBranches(path, text).map(({ name }) => name)
    assert.deepEqual(
      namesIn('dist/node/main.js', bundle).slice(1),
      namesIn('core/base/a.ts', `export ${code}`),
    )
  })

  it('are covered unless they lie in a range that has not run', () => {
    const ranges = [
      { startOffset: 0, endOffset: code.length, count: 1 },
      { startOffset: code.indexOf('return a'), endOffset: code.length, count: 0 },
    ]
    const branches = findBranches('core/base/a.ts', code)
    const covered = selectCovered(branches, [{ functionName: 'pick', isBlockCoverage: true, ranges }])
    assert.equal(branches.length, 4)
    assert.deepEqual(
      covered.map(({ offset }) => offset),
      [code.indexOf('{'), code.indexOf('return 1')],
    )
  })
})
