import assert from 'node:assert/strict'
import { createProgram } from '../../../apps/cli/program.ts'
import { unquotedValues } from '../../support/source/command-rules.ts'
import { aSourceFile, SOURCE_FOLDERS, sourceFiles } from '../../support/source/source-files.ts'

/** The help has only constants, and the layout of a declaration must never change. */
const EXEMPT = /^apps\/cli\/.*commands\.ts$|^apps\/office\/documents\/report\/layout-\d+\//

describe('printed commands', () => {
  it('get their values through the tag shell', () => {
    const commands = createProgram('1', () => assert.fail('no command runs')).commands.map((one) =>
      one.name(),
    )
    const files = sourceFiles(SOURCE_FOLDERS).filter(({ path }) => !EXEMPT.test(path))
    assert.deepEqual(unquotedValues(files, commands), [])
  })

  it('are told from prose, also in nested templates', () => {
    const cases = {
      '`Recount it: psephos audit ./@{file}`': 1,
      '`  psephos @{words}`': 1,
      '`such as --lot "@{name}"`': 1,
      'shell`@{f({ a: `chmod 600 @{path}` })}`': 1,
      '`@{name}: @{shell`psephos audit @{f({})} --out @{file}`}`': 0,
      '`psephos knows no @{rule}`': 0,
      '`see psephos audit. It has @{count}`': 0,
    }
    for (const [text, count] of Object.entries(cases))
      assert.equal(
        unquotedValues([aSourceFile('a.ts', text.replaceAll('@', '$'))], ['audit']).length,
        count,
        text,
      )
  })
})
