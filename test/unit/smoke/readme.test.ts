/** Types every command of the README, in its order, in a checkout. */
import { strict as assert } from 'node:assert'
import { chmodSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { type Computer, withComputer } from '../../support/journeys/computer.ts'
import { copyBuild } from '../../support/journeys/installation.ts'
import { commandsIn } from '../../support/journeys/manual.ts'
import type { JourneyTerminal } from '../../support/journeys/terminal.ts'
import { until } from '../../support/journeys/until.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { ROOT } from '../../support/source/source-files.ts'

const CHECKOUT = 'my checkout'
/** `.ci/run` runs these commands, and this test is a part of the second. */
const RUN_BY_CI = ['npm ci && npm run demo', 'npm ci && npm test']

interface Reader {
  readonly computer: Computer
  readonly first: JourneyTerminal
  readonly second: JourneyTerminal
  /** Takes the README's next command, which must begin with these words. */
  next(start: string): string
}

describe('the README', () => {
  it('leads from a checkout to a result, a light client, metrics and a single validator', function () {
    skipWithout(this, program('curl'))
    return withComputer(this, followReadme, copyBuild)
  })

  it('has no comment after a command, which zsh would pass on as arguments', () => {
    for (const command of commandsIn('README.md')) assert.doesNotMatch(command, /\s#/)
  })
})

async function followReadme(computer: Computer): Promise<void> {
  const commands = commandsIn('README.md').filter((command) => !RUN_BY_CI.includes(command))
  const next = (start: string): string => {
    assert.ok(commands[0]?.startsWith(start), `the journey expects "${start}", not "${commands[0]}"`)
    return commands.shift()!
  }
  makeCheckout(computer)
  const first = await computer.terminal(CHECKOUT, { npm_config_update_notifier: 'false' })
  const reader = { computer, first, second: await computer.terminal(CHECKOUT), next }
  await openDesk(reader)
  await startNetwork(reader)
  await openElection(reader)
  await voteAndCount(reader)
  await watch(reader)
  await runOneValidator(reader)
  assert.deepEqual(commands, [], 'the journey must run these commands, too')
  assert.match(await first.run('echo *'), /^bin dist package.json town$/)
  assert.match(readFileSync(join(ROOT, '.gitignore'), 'utf8'), /^\/town\/$/m)
}

/** Lays out a checkout whose build does nothing, because `npm test` has just built the program. */
function makeCheckout({ home, installation, write }: Computer): void {
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  write(
    `${CHECKOUT}/package.json`,
    JSON.stringify({ ...manifest, scripts: { ...manifest.scripts, build: 'true' } }),
  )
  write(`${CHECKOUT}/bin/psephos`, readFileSync(join(ROOT, 'bin/psephos')))
  chmodSync(join(home, CHECKOUT, 'bin/psephos'), statSync(join(ROOT, 'bin/psephos')).mode)
  symlinkSync(join(installation, 'dist'), join(home, CHECKOUT, 'dist'))
}

async function openDesk({ first, next }: Reader): Promise<void> {
  first.type(next('npm start'))
  await first.sees(/http:\/\/127\.0\.0\.1:\d+.* closes the desk/)
  first.press('\x03')
  await first.exitCode()
}

async function startNetwork({ computer, first, second, next }: Reader): Promise<void> {
  await first.run(next('npm run build'))
  const setPath = async (terminal: JourneyTerminal): Promise<void> => {
    await terminal.run(next('export PATH='))
    assert.equal(await terminal.run('command -v psephos'), join(computer.home, CHECKOUT, 'bin/psephos'))
  }
  await setPath(first)
  first.type(next('psephos testnet'))
  await first.sees('The network of 4 validators is running')
  assertFits(first)
  await setPath(second)
  await second.run(next('cd town'))
  await second.run(first.advice('cd "'))
}

/** Publishes the sample, and leaves the first voter at the question. */
async function openElection({ computer, first, second, next }: Reader): Promise<void> {
  const advised = (start: string): string => {
    const command = next(start)
    assert.equal(first.advice(start).replace(/\s+/g, ' '), command.replace(/\s+/g, ' '))
    return command
  }
  await second.run(advised('psephos credentials generate'), ['(yes/no)', 'y'])
  assertFits(second)
  // The reader takes a break. Then the clock stands still, so that a slow machine does not miss the opening.
  const now = computer.now() + 7 * 86_400_000
  computer.skipTo(now)
  const hold = setInterval(() => computer.skipTo(Math.min(computer.now(), now + 5000)), 500)
  try {
    assert.doesNotMatch(await second.run(advised('psephos election draft')), /credentials generate/)
    await second.sees('is accepted: 3 voters')
    assertFits(second)
    second.type(advised('psephos vote'))
    await second.sees('waiting for the election to open')
    await served(`${addresses(first, '/')[0]}api/elections.json`, /"status": ?"frozen"/)
  } finally {
    clearInterval(hold)
  }
  computer.skipTo(computer.now() + 32_000)
}

async function voteAndCount({ second, next }: Reader): Promise<void> {
  for (const [index, answer] of ['Yes', 'No', '1'].entries()) {
    if (index > 0) second.type(next('psephos vote'))
    await second.answer('(choose 1):', answer)
    await second.answer('(yes/no)', 'y')
    assert.match(await second.ends(), /Your ballot is final/)
    assertFits(second)
  }
  await second.run(next('psephos change closing'), ['(yes/no)', 'y'])
  assertFits(second)
  assert.match(await second.run(next('psephos election result')), /Yes +2 .*\n +No +1 /)
  assertFits(second)
}

async function watch({ first, second, next }: Reader): Promise<void> {
  await second.run(next('psephos election list'))
  await second.sees('The town pool')
  assertFits(second)
  second.type(next('psephos light watch'))
  await second.sees(/height \d+ .* by (?:one peer|\d peers)/)
  await second.interrupt()
  assertFits(second)
  const head = await second.run(next('curl').replace('PORT', new URL(addresses(first, '/')[0]!).port))
  assert.match(head.replaceAll('\n', ''), /"height":[1-9].*"certificate":\{"header":/)
  second.type(next('psephos top'))
  for (const name of ['node-2', 'node-3', 'node-4']) await second.sees(new RegExp(`${name} .{0,30}\\bup\\b`))
  assert.deepEqual(second.cutLines, [])
  await second.interrupt()
  for (const url of addresses(first, '/metrics')) await served(url, /^psephos_elections_ballots 3$/m)
  for (const url of addresses(first, '/')) await served(url, /<title>Vote/)
}

async function runOneValidator({ computer, first, next }: Reader): Promise<void> {
  assert.doesNotMatch(await first.interrupt(), /warning|error/)
  for (const node of [1, 2, 3, 4])
    assert.match(computer.read(`${CHECKOUT}/town/node-${node}/log.jsonl`), /"msg":"stopped"/)
  first.type(next('psephos start --home town/node-1'))
  await first.sees('node-1 is ready')
  // The node also measures the machine. No other check may make it "not ready".
  await first.sees(/waiting for other validators|event-loop/)
  assert.match(await first.interrupt(), /INFO.* stopped/)
  assert.doesNotMatch(first.text, /not ready(?!.*event-loop)|caught up/s)
}

/** Returns the four printed addresses with this path. */
function addresses({ text }: JourneyTerminal, path: string): readonly string[] {
  const found = text.match(/http:\S+/g)?.filter((url) => new URL(url).pathname === path) ?? []
  assert.equal(found.length, 4, text)
  return found
}

/** Waits until an address serves the expected text. */
async function served(url: string, expected: RegExp): Promise<void> {
  await until(`${expected} at ${url}`, async () => expected.test(await (await fetch(url)).text()))
}

/** The terminal's edge may only cut a command, or a single long word. */
function assertFits({ cutLines }: JourneyTerminal): void {
  assert.deepEqual(
    cutLines.filter((line) => !/^ *(?:psephos |cd |\S+$)/.test(line)),
    [],
  )
}
