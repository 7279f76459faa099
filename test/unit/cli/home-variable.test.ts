import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { completeCommands, repeatOptions } from '../../../apps/cli/advice.ts'
import { omitHome } from '../../../node/home/advice.ts'
import { type CommandRun, runCommand, runCommandIn } from '../../support/processes/command-line.ts'

describe('PSEPHOS_HOME', () => {
  let town = ''
  const at = (name: string): string => join(town, name)
  const withHome = (name: string, ...args: readonly string[]): Promise<CommandRun> =>
    runCommandIn({ defaultHome: at(name) }, args)

  before(async () => {
    town = mkdtempSync(join(tmpdir(), 'psephos-home-variable-'))
    assert.equal((await runCommand(['testnet', town, '--validators', '1'])).exitCode, 0)
  })
  after(() => rmSync(town, { recursive: true, force: true }))

  it('stands in for a required and for an optional --home', async () => {
    for (const command of ['show', 'check']) {
      const typed = await runCommand(['config', command, '--home', at('node-1')])
      assert.equal(typed.exitCode, 0)
      assert.deepEqual(await withHome('node-1', 'config', command), typed)
    }
  })

  it('gives way to --home, to --genesis, and to another subject', async () => {
    for (const args of [
      ['config', 'show', '--home', at('node-1')],
      ['config', 'check', at('node-1/node.yaml')],
      ['light', 'show', '--store', at('store'), '--genesis', at('genesis.json')],
      ['roll', 'check', at('roll.json')],
    ])
      assert.deepEqual(await withHome('missing', ...args), await runCommand(args))
  })

  it('does not hinder the count of a budget', async () => {
    const parts =
      'META key;value budget;100 vote_type;approval rule;greedy PROJECTS project_id;cost 1;80 VOTES'
    writeFileSync(at('budget.pb'), `${parts} voter_id;vote 1;1`.replaceAll(' ', '\n'))
    const run = await withHome('node-1', 'count', at('budget.pb'), '--yes')
    assert.equal(run.exitCode, 0, run.stderr)
  })

  it('is named if it leads to no home', async () => {
    assert.match((await withHome('missing', 'status')).stderr, /: the home comes from PSEPHOS_HOME: /)
    assert.doesNotMatch((await withHome('node-1', 'status', '--home', at('missing'))).stderr, /PSEPHOS_HOME/)
  })

  it('never names a new home, or a home whose keys are destroyed', async () => {
    for (const args of [
      ['init', '--name', 'A', '--listen', '/ip4/127.0.0.1/tcp/7000', '--unencrypted'],
      ['start', '--observe', '--genesis', at('genesis.json')],
      ['trustee', 'forget'],
    ]) {
      const run = await withHome('new', ...args)
      assert.equal(run.exitCode, 2)
      assert.match(run.stderr, /'--home <dir>' not specified, and PSEPHOS_HOME does not apply here/)
    }
    assert.ok(!existsSync(at('new')))
  })

  it('is left out of the advised commands', async () => {
    const generate = [
      'credentials',
      'generate',
      '--voters',
      at('voters.csv'),
      '--election',
      'MyFirstTownVote',
    ]
    const { stdout } = await withHome('node-1', ...generate, '--out', at('letters'))
    assert.match(stdout, /psephos roll publish .* --key REGISTRAR\.key$/m)

    const given = repeatOptions({ home: 'town', usesHomeVariable: true })
    assert.equal(completeCommands('psephos election show E --home DIR', given), 'psephos election show E')
    assert.deepEqual(given.genesis, ['--genesis', 'town/genesis.json'])
  })

  it('stays in advice for another home, and for a command that needs it typed', () => {
    const kept = 'psephos start --home town-2; psephos setup --home town'
    assert.equal(omitHome(`${kept}; psephos start --home town`, 'town'), `${kept}; psephos start`)
    assert.equal(omitHome('psephos setup --home town\n', 'town'), 'psephos setup --home town\n')
    assert.equal(omitHome('psephos backup --home "a b" --out DIR', 'a b'), 'psephos backup --out DIR')
  })

  it('tells a person in one line how to start a stopped node, and keeps the text for pipes', async () => {
    let shown = ''
    const stderr = { isTTY: true, columns: 200, write: (text: string) => (shown += text) }
    const { stdout } = await runCommandIn({ defaultHome: at('node-1'), columns: 200, stderr }, ['status'])
    assert.match(shown, /^error: no-peer: the node of \S+ is not running\. To start it: psephos start\n$/)
    assert.match(stdout, /psephos backup --into FOLDER$/m)
    assert.match((await withHome('node-1', 'status')).stdout, /psephos backup --home \S+ --into FOLDER$/m)
  })

  it('does not advise starting a node that takes connections, but is frozen', async () => {
    const sockets: Socket[] = []
    const frozen = createServer((socket) => sockets.push(socket)).listen(0, '127.0.0.1')
    await once(frozen, 'listening')
    try {
      const { port } = frozen.address() as AddressInfo
      writeFileSync(at('node-1/node.yaml'), `name: node-1\nlisten: [/ip4/127.0.0.1/tcp/${port}]\n`)
      const { stderr } = await withHome('node-1', 'status')
      assert.match(stderr, /no-peer: the node of \S+ runs, but does not answer/)
      assert.doesNotMatch(stderr, /psephos start|why it stopped/)
    } finally {
      for (const socket of sockets) socket.destroy()
      frozen.close()
    }
  }).timeout(60_000)
})
