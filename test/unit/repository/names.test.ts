import { strict as assert } from 'node:assert'
import { parseSync, Visitor } from 'oxc-parser'
import { sourceFiles } from '../../support/source/source-files.ts'

const MAX_LONG_NAMES = 40
const WORD_START = /(?=[A-Z][a-z])|(?<=[a-z\d])(?=[A-Z])/

/** Returns the names of the functions and methods that have five or more words. */
function listLongNames(path: string, text: string): readonly string[] {
  const names: string[] = []
  const add = (id: { readonly type: string } | null, value: { readonly type: string } | null): void => {
    if (id !== null && 'name' in id && value?.type.includes('Function')) names.push(String(id.name))
  }
  new Visitor({
    FunctionDeclaration: (node) => add(node.id, node),
    VariableDeclarator: (node) => add(node.id, node.init),
    MethodDefinition: (node) => add(node.key, node.value),
    Property: (node) => add(node.key, node.value),
    PropertyDefinition: (node) => add(node.key, node.value),
    TSMethodSignature: (node) => add(node.key, { type: 'Function' }),
  }).visit(parseSync(path, text).program)
  return names.filter((name) => name.split(WORD_START).length >= 5)
}

describe('the names of functions', () => {
  it('are counted in words', () => {
    const text = `function readTheVeryLongName() {}
      const parseFourWordsOnly = () => {}
      class A { #dropTheOldestWALRecord() {} }
      const notAFunctionAtAll = 1`
    assert.deepEqual(listLongNames('a.ts', text), ['readTheVeryLongName', 'dropTheOldestWALRecord'])
  })

  it(`have five or more words at most ${MAX_LONG_NAMES} times in core/ and node/`, () => {
    const long = sourceFiles(['core', 'node']).flatMap(({ path, text }) => listLongNames(path, text))
    assert.ok(long.length <= MAX_LONG_NAMES, long.join(' '))
  })
})
