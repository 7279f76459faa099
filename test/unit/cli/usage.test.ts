import { strict as assert } from 'node:assert'
import type { Command } from 'commander'
import { failureOf } from '../../../apps/cli/error.ts'
import { createProgram } from '../../../apps/cli/program.ts'
import { requirePlatform } from '../../../apps/cli/run.ts'
import { NodeError } from '../../../node/system/error.ts'
import { StorageError } from '../../../storage/errors.ts'
import { runCommand } from '../../support/processes/command-line.ts'

describe('the command line', () => {
  it('explains itself when it is called without a command, and with --help', async () => {
    for (const args of [[], ['--help']]) {
      const run = await runCommand(args)
      assert.equal(run.exitCode, 0)
      assert.match(run.stdout, /^Usage: psephos/)
      assert.equal(run.stderr, '')
    }
    assert.equal((await runCommand(['--version'])).stdout, '1.2.3\n')
  })

  it('every command has help with a description, and says --json', async () => {
    const program = createProgram('1.2.3', () => {
      throw new Error('not called')
    })
    const namesIn = (command: Command): readonly (readonly string[])[] =>
      command.commands.flatMap((inner) => [
        [inner.name()],
        ...namesIn(inner).map((name) => [inner.name(), ...name]),
      ])
    const names = namesIn(program)
    assert.ok(names.length >= 15)
    for (const name of names) {
      const run = await runCommand([...name, '--help'])
      assert.equal(run.exitCode, 0, name.join(' '))
      assert.match(run.stdout, new RegExp(`^Usage: psephos ${name.join(' ')}`))
      assert.match(run.stdout, /--json/)
      for (const line of run.stdout.split('\n'))
        assert.ok(line.length <= 80 || line.startsWith(' '), `prose fits a terminal: ${line}`)
    }
  })

  it('finds each command when only the wanted one is defined', () => {
    const unused = (): never => assert.fail('not called')
    const all = createProgram('1', unused).commands.map((command) => command.name())
    for (const name of all) {
      const some = createProgram('1', unused, name).commands.map((command) => command.name())
      assert.ok(some.includes(name), name)
      assert.ok(some.length <= 5, `${name} is in the table of program.ts`)
    }
    assert.deepEqual(
      createProgram('1', unused, 'waltz').commands.map((command) => command.name()),
      all,
    )
  })

  const wrong: readonly (readonly [readonly string[], RegExp])[] = [
    [['waltz'], /unknown command 'waltz'; see psephos --help/],
    [
      ['election'],
      /a command is missing: draft, withdraw, copy, list, show, files, result, paper, release, declare, dispose, hold; see psephos election --help/,
    ],
    [['result', 'UUID', '--wait'], /unknown command 'result'; type psephos election result$/m],
    [['help', 'result'], /unknown command 'result'; type psephos election result$/m],
    [['draft'], /type psephos election draft, or psephos meeting draft$/m],
    [['join'], /type psephos genesis join, or psephos governance propose join$/m],
    [['governance', 'leave'], /type psephos governance propose leave$/m],
    [['help', 'waltz'], /unknown command 'waltz'; see psephos --help/],
    [['version'], /type psephos --version$/m],
    [['stop'], /systemctl stop/],
    [['logs'], /journalctl/],
    [['election', 'close', 'UUID'], /psephos change closing --help$/m],
    [['vote', 'UUID', '--credentials', 'a'], /unknown option '--credentials'.*Did you mean --credential\?/],
    [['backup', '--home', 'a', '--into=~/backups'], /not replaced the ~ in "~\/backups"/],
    [['status', '--home=~'], /not replaced the ~/],
    [['audit', '~/a.bel'], /not replaced the ~/],
    [['governance', 'propose', 'parameter', 'colour', '1', '--yes'], /there is no parameter "colour"/],
    [['completion', 'csh'], /Allowed choices are bash, zsh, fish/],
    [['audit'], /missing required argument 'file'; see psephos audit --help/],
    [['audit', 'a.bel', 'b.bel'], /too many arguments/],
    [['vote', 'UUID'], /required option '--credential <file>' not specified; see psephos vote --help/],
    [['demo', '--validators', '0'], /from 1 to 32; see psephos demo --help/],
    [['demo', '--validators', '33'], /from 1 to 32/],
    [['demo', '--voters', 'many'], /whole number/],
    [['testnet', 'x', '--base-port', '80'], /from 1024 to 65535/],
    [['status', '--bogus'], /unknown option '--bogus'; see psephos status --help/],
    [['start', '--home', 'a', '--genesis', 'b'], /--genesis is for --observe/],
    [['start', '--home', 'a', '--peer', 'b'], /--peer is for --observe/],
    [['status'], /no network is named; give either --home DIR or --genesis FILE/],
    [['status', '--home', 'a', '--genesis', 'b'], /named twice/],
  ]
  for (const [args, message] of wrong) {
    it(`says in one line what is wrong with: psephos ${args.join(' ')}`, async () => {
      const run = await runCommand(args)
      assert.equal(run.exitCode, 2)
      assert.match(run.stderr, /^error: usage: .*\n$/)
      assert.match(run.stderr, message)
      assert.equal(run.stdout, '')
      const json = await runCommand([...args, '--json'])
      assert.equal(json.exitCode, 2)
      const value = JSON.parse(json.stdout) as { ok: boolean; error: { code: string; detail: string } }
      assert.equal(value.ok, false)
      assert.equal(value.error.code, 'usage')
      assert.match(value.error.detail, message)
    })
  }

  it('turns operating errors into their code and one line, and anything else into "internal"', () => {
    assert.deepEqual(failureOf(new NodeError('home-missing', 'there is none')), {
      code: 'home-missing',
      detail: 'there is none',
      exitCode: 1,
    })
    const unexpected = failureOf(new TypeError('first line\n  second line'))
    assert.equal(unexpected.code, 'internal')
    assert.match(unexpected.detail, /^first line second line; /)
  })

  it('of a daemon ends with 75 where starting it again may help, and with 1 where somebody has to act', () => {
    const exitCodeOf = (error: Error): number => failureOf(error, true).exitCode
    assert.equal(exitCodeOf(new NodeError('storage-failed', 'the disk is full')), 75)
    assert.equal(exitCodeOf(new StorageError('full', 'the disk is full')), 75)
    assert.equal(exitCodeOf(new TypeError('a defect')), 75)
    assert.equal(exitCodeOf(new NodeError('key-in-use', 'the key signs elsewhere')), 1)
    assert.equal(exitCodeOf(new NodeError('settings-invalid', 'a typing error')), 1)
    assert.equal(exitCodeOf(new NodeError('upgrade-needed', 'the release is too old')), 1)
  })

  it('refuses to run a node on Windows, and nothing that clerks, voters and auditors need', () => {
    for (const command of [
      'psephos start',
      'psephos trustee run',
      'psephos trustee forget',
      'psephos repair',
      'psephos db check',
    ]) {
      assert.throws(() => requirePlatform(command, 'win32'), /does not run on Windows.*WSL 2/)
      requirePlatform(command, 'linux')
      requirePlatform(command, 'darwin')
    }
    for (const command of ['psephos vote', 'psephos keys create', 'psephos election draft', 'psephos audit'])
      requirePlatform(command, 'win32')
  })

  it('shows a stack only with --debug', async () => {
    const args = ['audit', '/dev/null/nowhere']
    assert.doesNotMatch((await runCommand(args)).stderr, /\n\s+at /)
    assert.match((await runCommand([...args, '--debug'])).stderr, /\n\s+at /)
  })
})
