import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { Command } from 'commander'
import * as fc from 'fast-check'
import { oneLine } from '../../../apps/office/base/format/text.ts'
import { lastArgument, optionArgs, shell } from '../../../core/base/shell.ts'
import { wrapLine } from '../../../node/system/terminal/wrap.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'

const PIECES = [
  ...' \'"\\$`!~#*?[]{}(),;&|=%^-7é\n\r\t\u001b\u00a0\u200b\u200c\u202e\u2028ی😀',
  ...['     ', '!!', '$(echo ran)', '`echo ran`', '$PATH', '{1,2}', '~/', '\\n', '%s', '--a='],
]
const WORDS = [
  ...PIECES,
  ...(await fc.sample(fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 6 }), {
    seed: 1,
    numRuns: 200,
  })),
]

/** Pastes commands with two of the words each into a shell, and checks the arguments that arrive. */
function assertArrive(words: readonly string[], name: string, ...options: readonly string[]): void {
  const pairs = words.map((word, i) => [word, words.at(i - 1)!])
  const input = pairs.map((pair) => shell`printf '%s\\0' ${pair}\n`).join('')
  const env = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8', HISTFILE: '' }
  // In its own session, an interactive shell cannot take the terminal of the tests.
  const { stdout } = spawnSync(name, options, { input, env, encoding: 'utf8', ...{ detached: true } })
  assert.deepEqual(stdout.split('\0').slice(0, -1), pairs.flat())
}

describe('a printed command', () => {
  it('passes each value unchanged through sh', function () {
    skipWithout(this, program('sh'))
    assertArrive(
      WORDS.filter((word) => !word.endsWith('\n')),
      'sh',
    )
  })

  it('passes each value unchanged through an interactive bash, which expands its history', function () {
    skipWithout(this, program('bash'))
    assertArrive(WORDS, 'bash', '--norc', '-i')
  })

  it('stays the same when it is cleaned for a terminal', () => {
    for (const command of WORDS.map((word) => shell`echo ${word}`)) assert.equal(oneLine(command), command)
  })

  it('stays on one line of a narrow terminal, also if it is only an option', () => {
    for (const [i, word] of WORDS.entries())
      for (const advice of [
        shell`psephos repair --home ${`./a ${word}`} --yes`,
        shell`--answers "${`- ${word}`}"`,
        ...['A b', '- none -'].map((last) => shell`"${optionArgs('--lot', [word, WORDS.at(i - 1)!, last])}"`),
      ])
        assert.ok(wrapLine(`you can give ${advice}`, 14).at(-1)!.endsWith(advice), advice)
  })

  it('keeps usual values readable', () => {
    assert.equal(
      shell`a ${'./b'} ${[]} ${[7, 'May vote', 'C:\\votes', 'علی\u200cرضا']}`,
      'a ./b 7 "May vote" "C:\\votes" "علی\u200cرضا"',
    )
  })

  it('chooses safe quotes for values that the template has in quotes', () => {
    assert.equal(shell`add "${['--lot', 'Ada', '$5']}".`, `add --lot "Ada" '$5'.`)
  })

  it('lets no value pass for an option', () => {
    const lot = optionArgs('--lot', ['Ada', '--yes'])
    const line = shell`run ${'-file'} --out ${'--json'} ${lot} ${lastArgument('-Bo')}`
    const root = new Command().exitOverride().option('--json')
    const run = root
      .command('run <file> <name>')
      .option('--out <dir>')
      .option('--lot <name...>')
      .option('--yes')
    root.parse(line.split(' '), { from: 'user' })
    assert.deepEqual(run.args, ['./-file', '-Bo'])
    assert.deepEqual(run.optsWithGlobals(), { out: '--json', lot: ['Ada', '--yes'] })
  })
})
