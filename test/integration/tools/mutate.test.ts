import { strict as assert } from 'node:assert'
import { readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { filesBelow, ROOT } from '../../support/source/source-files.ts'
import { AREAS } from '../../tools/mutate/areas.ts'
import { catchOf, FILE_LIMIT_MS, quickCatchOf, trialsOf } from '../../tools/mutate/judge.ts'
import { compiled, drawn, type Mutant, mutantsOf, withSwitches } from '../../tools/mutate/mutants.ts'
import { PLANTED } from '../../tools/mutate/planted.ts'
import { runAlone, Tester } from '../../tools/mutate/tester.ts'
import { edited } from '../../tools/simulate/planted/copy.ts'

const RULE = `const LEAST = 18
  export const mayVote = (age: number) => age >= LEAST && age < 200
  export function check(age: string) { BigInt(age) }`
const mutantsIn = (text: string): readonly Mutant[] => mutantsOf({ 'rule.ts': text })
const changes = (mutants: readonly Mutant[]): string[] => mutants.map(({ replacement }) => replacement)

describe('the mutation tool', () => {
  it('changes expressions, but no types, assertions or details of refusals', () => {
    const text = "// ψ\nlet a: 1\nassert(a > 0)\nexport const b = a ? refuse('code', 'detail') : !a"
    assert.deepEqual(changes(mutantsIn(text)), ['true', 'false', "'mutated'", 'a'])
  })

  it('draws the same mutants after an edit elsewhere, and others with another seed', () => {
    const ids = (text: string, seed: number): string[] =>
      drawn(mutantsIn(text), { 'rule.ts': text }, seed, 4).map(({ id }) => id)
    assert.deepEqual(ids(`let other\n${RULE}`, 1), ids(RULE, 1))
    assert.notDeepEqual(ids(RULE, 2), ids(RULE, 1))
  })

  it('draws no mutant that does not parse', () => {
    const text = '[a] = b'
    assert.deepEqual(changes(drawn(mutantsIn(text), { 'rule.ts': text }, 1, 9)), ['undefined'])
  })

  it('finds the text of each planted mistake', () => {
    for (const mistake of PLANTED)
      assert.doesNotThrow(() => edited(readFileSync(join(ROOT, mistake.file), 'utf8'), mistake))
  })

  it('finds the source of each area, and the tests of each round and of each planted mistake', () => {
    const [tests, source] = [filesBelow('test'), ['apps', 'client', 'core'].flatMap(filesBelow)]
    for (const { targets, rounds } of AREAS) {
      for (const target of targets)
        assert.ok(
          source.some((file) => file.startsWith(target)),
          target,
        )
      for (const round of rounds)
        assert.ok(
          tests.some((file) => round.test(file)),
          String(round),
        )
    }
    for (const { test } of PLANTED) assert.ok(tests.includes(test), test)
  })

  it('runs the tests at full depth', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'test.mjs')
      writeFileSync(file, "it('has depth ' + process.env.PSEPHOS_DEEP, () => {})")
      assert.equal((await runAlone({}, { file, limitMs: FILE_LIMIT_MS })).tests[0]?.title, 'has depth 1')
    }))

  it('counts a mutant as caught only if a test fails because of it', () =>
    inTemporaryDirectory(async (directory) => {
      const [rule, file] = [join(realpathSync(directory), 'rule.mjs'), join(directory, 'test.mjs')]
      const text = `import assert from 'node:assert'
        import { check, mayVote } from './rule.mjs'
        let isPrepared = false
        it('admits', () => assert(mayVote(18)))
        it('throws', () => assert.throws(() => check('old')))
        it('prepares', () => { isPrepared = true })
        it('fails alone', () => { mayVote(200); assert(isPrepared) })`
      writeFileSync(rule, '')
      writeFileSync(file, text)
      const mutants = mutantsIn(RULE).map((mutant) => ({ ...mutant, file: rule }))
      const shared = new Tester(compiled(withSwitches({ [rule]: RULE }, mutants)))
      try {
        const baseline = { ...(await shared.run({ file, limitMs: FILE_LIMIT_MS })), file, text }
        assert.equal(baseline.tests.length, 4)
        for (const [change, failure] of [
          ['(age) > (LEAST)', 'admits'],
          ['18 + 1', 'admits'],
          ['undefined', 'throws'],
          ['(age) <= (200)', undefined],
        ]) {
          const mutant = mutants.find(({ replacement }) => replacement === change)!
          const trials = trialsOf(mutant, [baseline])
          const caught =
            (await quickCatchOf(mutant.id, trials, shared)) ?? (await catchOf(mutant.id, trials, shared))
          assert.equal(caught?.failure, failure, change)
        }
      } finally {
        shared.stop()
      }
    }))

  for (const [name, body] of [
    ['loops', 'for (;;);'],
    ['waits', 'return new Promise(() => {})'],
  ])
    it(`ends a test that ${name} forever`, () =>
      inTemporaryDirectory(async (directory) => {
        const file = join(directory, 'test.mjs')
        writeFileSync(file, `it('hangs', () => { ${body} })`)
        assert.equal((await runAlone({}, { file, limitMs: 200 })).failure, 'the process hung or crashed')
      }))
})
