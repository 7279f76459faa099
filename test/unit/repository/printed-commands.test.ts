import assert from 'node:assert/strict'
import { createProgram, describeProgram } from '../../../apps/cli/program.ts'
import { listStrings, unquotedValues } from '../../support/source/command-rules.ts'
import { findUnparsedCommands } from '../../support/source/printed-commands.ts'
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

  it('name only commands and options that the program has', () => {
    const files = sourceFiles(SOURCE_FOLDERS).filter(({ text }) => text.includes('psephos '))
    const program = describeProgram()
    const faults = files.flatMap(({ path, text }) =>
      listStrings(text).flatMap((string) =>
        findUnparsedCommands(string, program).map((fault) => `${path}: ${fault}`),
      ),
    )
    assert.deepEqual(faults, [])
  })

  it('are convicted if they are quoted as one word, or have a wrong name or option', () => {
    const cases = {
      '`psephos "governance propose parameter noticeBlocks 3600" --home a`': 1,
      '`psephos governance proposal --home @{home}`': 1,
      "'Run psephos setup ' + shell`--live @{address}`": 1,
      "`psephos @{isLone ? ['trustee', 'start'] : 'start'} --home a`": 1,
      "'psephos setup --tls acme. Then give --key'": 0,
      "'psephos knows no such rule'": 0,
    }
    for (const [source, count] of Object.entries(cases)) {
      const strings = listStrings(source.replaceAll('@', '$'))
      assert.equal(
        strings.flatMap((string) => findUnparsedCommands(string, describeProgram())).length,
        count,
        source,
      )
    }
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
