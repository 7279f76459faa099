import assert from 'node:assert/strict'
import { SOURCE_FOLDERS } from '../../../support/source/source-files.ts'
import { CHECKERS } from '../../../tools/simulate/checkers/index.ts'
import { CHECKERS as ELECTION_CHECKERS } from '../../../tools/simulate/elections/checkers/index.ts'
import { PROFILES } from '../../../tools/simulate/elections/plan.ts'
import { PLANTED_IN_ELECTIONS } from '../../../tools/simulate/elections/planted/index.ts'
import { JOINS } from '../../../tools/simulate/joins/simulation.ts'
import { edited, editedFiles, readSource } from '../../../tools/simulate/planted/copy.ts'
import { PLANTED } from '../../../tools/simulate/planted/index.ts'
import { modulesWith } from '../../../tools/simulate/planted/modules.ts'
import { judge } from '../../../tools/simulate/planted/run.ts'
import { ROLLBACKS } from '../../../tools/simulate/rollbacks/simulation.ts'
import { TOLERANCE } from '../../../tools/simulate/tolerance/simulation.ts'

describe('the planted bugs', () => {
  for (const bug of [
    ...PLANTED,
    ...PLANTED_IN_ELECTIONS,
    ...ROLLBACKS.bugs,
    ...TOLERANCE.bugs,
    ...JOINS.bugs,
  ])
    it(`can be planted in today's sources: ${bug.name}`, () => {
      for (const [file, text] of editedFiles(bug)) {
        assert.ok(
          SOURCE_FOLDERS.some((folder) => file.startsWith(`${folder}/`)),
          `${file} is of the product`,
        )
        assert.notEqual(text, readSource(file))
      }
      assert.doesNotThrow(() => modulesWith(bug))
    })

  it('are at least 50, each with a name of its own, a rule, seeds, and checkers that there are', () => {
    assert.ok(PLANTED.length >= 50)
    assert.equal(new Set(PLANTED.map(({ name }) => name)).size, PLANTED.length)
    for (const { name, rule, convictedBy, seeds } of PLANTED) {
      assert.match(name, /^[a-z]+(?:-[a-z]+)*$/)
      assert.ok(rule.length > 0 && seeds.count > 0 && seeds.from > 0, name)
      for (const checker of convictedBy) assert.ok(Object.hasOwn(CHECKERS, checker), `${name}: ${checker}`)
    }
  })

  it('leave no checker without one that it can convict', () => {
    const needed = new Set(PLANTED.flatMap(({ convictedBy }) => convictedBy))
    assert.deepEqual(
      Object.keys(CHECKERS).filter((checker) => !needed.has(checker)),
      [],
    )
  })
})

describe('the planted bugs of elections', () => {
  it('each have a name of their own, and a trick that there is', () => {
    assert.equal(new Set(PLANTED_IN_ELECTIONS.map(({ name }) => name)).size, PLANTED_IN_ELECTIONS.length)
    for (const { name, profile = '' } of PLANTED_IN_ELECTIONS) assert.ok(PROFILES.includes(profile), name)
  })

  it('name every checker, and no other', () => {
    const named = new Set(PLANTED_IN_ELECTIONS.flatMap(({ convictedBy }) => convictedBy))
    assert.deepEqual([...named.add('crash')].sort(), [...Object.keys(ELECTION_CHECKERS), 'crash'].sort())
  })
})

describe('an edit', () => {
  const edit = { file: 'x.ts', find: 'b', replace: 'B' }

  it('replaces the one place', () => {
    assert.equal(edited('abc', edit), 'aBc')
    assert.equal(edited('abc', { ...edit, replace: '$&' }), 'a$&c')
  })

  it('fails loudly where the text is not there, is there twice, or stays as it is', () => {
    assert.throws(() => edited('ac', edit), /has no text/)
    assert.throws(() => edited('abcb', edit), /more than once/)
    assert.throws(() => edited('abc', { ...edit, replace: 'b' }), /by itself/)
  })
})

describe('the verdict on a trial', () => {
  const bug = { convictedBy: ['agreement', 'validity'] } as const

  it('is a conviction if an expected checker was first', () => {
    const outcome = { seed: 8, checker: 'validity', detail: 'no quorum' }
    assert.deepEqual(judge(bug, outcome), { convicted: true, ...outcome })
  })

  it('is none if another checker was first, or no checker noticed', () => {
    const other = judge(bug, { seed: 8, checker: 'bounds', detail: 'full' })
    assert.equal(other.convicted, false)
    assert.match(other.detail, /bounds noticed seed 8, not agreement or validity/)
    for (const detail of ['no violation in 3 seeds from 7', 'no end after 900 s', 'its process crashed'])
      assert.deepEqual(judge(bug, { detail }), { convicted: false, detail })
  })
})
