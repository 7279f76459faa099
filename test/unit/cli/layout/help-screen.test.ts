import assert from 'node:assert/strict'
import { fullName, withInner } from '../../../../apps/cli/command.ts'
import { describeProgram } from '../../../../apps/cli/program.ts'
import { runCommand, runCommandIn } from '../../../support/processes/command-line.ts'

const COMMANDS = withInner(describeProgram()).map((command) => ({
  command,
  words: fullName(command).split(' ').slice(1),
}))

/** Returns what a successful command shows at a terminal of 80 columns. */
async function screenOf(...args: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommandIn({ columns: 80 }, args)
  assert.deepEqual([exitCode, stderr], [0, ''], args.join(' '))
  return stdout
}

describe('help at a terminal', () => {
  it('fits 24 lines of 80 columns for each command, with the typed line and the next prompt', async () => {
    for (const { words } of COMMANDS) {
      const screen = await screenOf(...words, '--help')
      const lines = screen.trimEnd().split('\n')
      assert.ok(lines.length <= 22 && lines.every((line) => line.length <= 80), screen)
      assert.ok(lines.at(-1)!.includes(['psephos help', ...words].join(' ')), screen)
    }
  })

  it('begins with an example of the whole help, and has all commands and required options', async () => {
    for (const { command, words } of COMMANDS.slice(1)) {
      const screen = await screenOf(...words, '--help')
      const [, examples = '', rest = ''] = screen.split('\n\n')
      const example = examples
        .replace(/ \\\n +/g, ' ')
        .split('\n')
        .at(-1)!
        .trim()
      assert.ok(`${example} `.includes(`${fullName(command)} `), `add an example:\n${screen}`)
      assert.ok(
        withInner(command).some(({ exampleLines }) => exampleLines.includes(example)),
        screen,
      )

      const required = command.options.filter(({ mandatory }) => mandatory).map(({ long }) => long)
      for (const term of [...required, ...command.commands.map((one) => one.name())])
        assert.match(rest, new RegExp(`^  ${term} `, 'm'))
    }
  })

  it('is whole with `psephos help COMMAND`, at any depth, and in a pipe', async () => {
    for (const { command, words } of COMMANDS) {
      const whole = await screenOf('help', ...words)
      const piped = (await runCommand([...words, '--help'])).stdout
      for (const text of [whole, piped]) {
        assert.ok(text.startsWith(`Usage: ${fullName(command)} `), text)
        assert.match(text, new RegExp(`^ +\\$ .*${fullName(command)}\\b`, 'm'), `add an example:\n${text}`)
        for (const { flags, hidden } of command.options) assert.ok(hidden || text.includes(flags), flags)
      }
    }
    assert.equal(await screenOf('roll', 'help', 'publish'), await screenOf('help', 'roll', 'publish'))
  })

  it("leaves out the options for lists, and shows a command's own options first", async () => {
    const flags: readonly string[] =
      (await screenOf('roll', 'publish', '-h')).match(/(?<=^ {2})--\S+/gm) ?? []
    assert.deepEqual(flags.slice(0, 3), ['--key', '--voters', '--register'])
    assert.deepEqual(flags.slice(-3), ['--home', '--genesis', '--yes'])
    assert.ok(!flags.includes('--separator'))
  })

  it('shows six ways in without a command', async () => {
    const ways = (await screenOf()).match(/(?<=^ {2}psephos )\w+/gm)
    assert.deepEqual(ways, ['demo', 'desk', 'vote', 'verify', 'setup', 'status'])
  })
})
