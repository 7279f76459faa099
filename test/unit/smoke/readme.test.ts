/**
 * Types every command of the README, in its order, in a checkout and on the real clock. The screens must equal
 * `readme-screens.txt`. After an intended change, write that file again with `PSEPHOS_WRITE_VECTORS=1`.
 */
import { strict as assert } from 'node:assert'
import { chmodSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Computer, withComputer } from '../../support/journeys/computer.ts'
import { copyBuild } from '../../support/journeys/installation.ts'
import { commandsIn } from '../../support/journeys/manual.ts'
import type { JourneyTerminal, PromptReply } from '../../support/journeys/terminal.ts'
import { until } from '../../support/journeys/until.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'
import { ROOT } from '../../support/source/source-files.ts'

const CHECKOUT = 'my checkout'
/** `.ci/run` runs these commands, and this test is a part of the second. */
const RUN_BY_CI = ['npm ci && npm run demo', 'npm ci && npm test']

const SCREENS = join(ROOT, 'test/unit/smoke/readme-screens.txt')
const VOTING: readonly PromptReply[] = [
  ['Numbers or names', 'Yes'],
  ['(yes/no)', 'y'],
]
const SCREEN_ROWS = 24
/** The values that differ between runs, and their placeholders. */
const VARYING: readonly (readonly [RegExp, string])[] = [
  [/(?<=127\.0\.0\.1(?::|\/tcp\/))\d+/g, 'PORT'],
  [/(?<=PORT\/ +)\d+$/gm, 'PID'],
  [/(?<=#MyFirstTownVote\/)\S+/g, 'CODE'],
  [/"[^"]*\/town"/g, 'town'],
  [/[\w+/]{43,}/g, 'HASH'],
  [/\w+day,?\s+\d+\s+\w+\s+\d{4},?\s+(?:at\s+)?\d\d:\d\d\s+(?:\([^)]+\)|[A-Z][\w+:-]*\w)/g, 'TIME'],
  [/\d{4}-\d\d-\d\d\s+\d\d:\d\d\s+UTC\S*/g, 'TIME'],
  [/(?<=(?:height|block)\s+)\d+/g, 'N'],
]

interface Reader {
  readonly computer: Computer
  readonly first: JourneyTerminal
  readonly second: JourneyTerminal
  /** Takes the README's next command, which must begin with these words. */
  next(start: string): string
  /** The commands and their screens, so far. */
  readonly screens: string[]
}

describe('the README', () => {
  it('leads from a checkout to a validator, a light client, metrics, a result and the desk', function () {
    skipWithout(this, program('curl'))
    return withComputer(this, followReadme, copyBuild)
  })

  it('has no comment after a command, which zsh would pass on as arguments', () => {
    for (const command of commandsIn('README.md')) assert.doesNotMatch(command, /\s#/)
  })
})

async function followReadme(computer: Computer): Promise<void> {
  // The fenced blocks are pictures and output.
  const shown =
    readFileSync(join(ROOT, 'README.md'), 'utf8')
      .match(/^```[\s\S]*?^```/gm)
      ?.join() ?? ''
  const commands = commandsIn('README.md').filter((one) => !RUN_BY_CI.includes(one) && !shown.includes(one))
  const next = (start: string): string => {
    assert.ok(commands[0]?.startsWith(start), `the journey expects "${start}", not "${commands[0]}"`)
    return commands.shift()!
  }
  makeCheckout(computer)
  const first = await computer.terminal(CHECKOUT, { npm_config_update_notifier: 'false' })
  const reader: Reader = { computer, first, second: await computer.terminal(CHECKOUT), next, screens: [] }
  await runOneValidator(reader)
  await startNetwork(reader)
  await query(reader)
  await watch(reader)
  await voteAndCount(reader)
  await stopNetwork(reader)
  await openDesk(reader)
  assert.deepEqual(commands, [], 'the journey must run these commands, too')
  compareScreens(reader.screens)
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

async function setPath({ computer, next }: Reader, terminal: JourneyTerminal): Promise<void> {
  await terminal.run(next('export PATH='))
  assert.equal(await terminal.run('command -v psephos'), join(computer.home, CHECKOUT, 'bin/psephos'))
}

async function runOneValidator(reader: Reader): Promise<void> {
  const { first, next, screens } = reader
  await first.run(next('npm run build'))
  await setPath(reader, first)
  await first.run(next('psephos testnet town'))
  screens.push(readScreen(first))

  first.type(next('psephos start --home town/node-1'))
  await first.sees('node-1 has started')
  // The node also measures the machine. No other check may make it "not ready".
  await first.sees(/waiting for other validators|event-loop/)
  assert.match(await first.interrupt(), /INFO.* stopped/)
  assert.doesNotMatch(first.text, /not ready(?!.*event-loop)|caught up/s)
}

async function startNetwork(reader: Reader): Promise<void> {
  const { first, second, next, screens } = reader
  first.type(next('psephos testnet town --start'))
  await first.sees('The network of 4 validators is running')
  screens.push(readScreen(first))
  await setPath(reader, second)
  await second.run(next('cd town'))
  await second.run(first.advice('cd "'))
}

async function query({ first, second, next, screens }: Reader): Promise<void> {
  await second.run(next('psephos election list'))
  screens.push(readScreen(second))
  second.type(next('psephos light watch'))
  await second.sees(/height \d+ .* by (?:one peer|\d peers)/)
  await second.interrupt()
  readScreen(second)
  const head = await second.run(next('curl').replace('PORT', new URL(addresses(first, 'pages')[0]!).port))
  assert.ok(second.rows.length <= SCREEN_ROWS)
  assert.match(head.replaceAll('\n', ''), /"height":[1-9].*"certificate":\{"header":/)
}

async function watch({ first, second, next }: Reader): Promise<void> {
  second.type(next('psephos top'))
  for (const name of ['node-2', 'node-3', 'node-4']) await second.sees(new RegExp(`${name} .{0,30}\\bup\\b`))
  assert.deepEqual(second.cutLines, [])
  await second.interrupt()
  for (const url of addresses(first, 'dashboard')) await served(url, /<title>Dashboard/)
  for (const url of addresses(first, 'pages')) await served(url, /<title>Vote/)
}

async function voteAndCount({ first, second, next, screens }: Reader): Promise<void> {
  const vote = next('psephos vote')
  assert.equal(first.advice('psephos vote'), vote)
  await second.run(vote, ...VOTING)
  screens.push(readScreen(second))
  await second.run(second.advice('psephos receipt check'))
  screens.push(readScreen(second))

  await second.run(next('psephos change closing'), ['(yes/no)', 'y'])
  screens.push(readScreen(second))
  // Ben has voted for the motion, and Cy against it.
  assert.match(await second.run(next('psephos election result')), /Yes +2 .*\n +No +1 /)
  screens.push(readScreen(second))
  for (const url of addresses(first, 'dashboard'))
    await served(`${url}metrics`, /^psephos_elections_ballots\{\S+ 3$/m)
}

async function stopNetwork({ computer, first }: Reader): Promise<void> {
  assert.doesNotMatch(await first.interrupt(), /warning|error/)
  for (const node of [1, 2, 3, 4])
    assert.match(computer.read(`${CHECKOUT}/town/node-${node}/log.jsonl`), /"msg":"stopped"/)
}

async function openDesk({ first, next }: Reader): Promise<void> {
  first.type(next('npm start'))
  await first.sees(/http:\/\/127\.0\.0\.1:\d+.* closes the desk/)
  first.press('\x03')
  await first.exitCode()
}

/** Returns the four printed addresses of a column. */
function addresses({ text }: JourneyTerminal, column: 'pages' | 'dashboard'): readonly string[] {
  const rows = [...text.matchAll(/node-\d +(?<pages>http:\S+) +(?<dashboard>http:\S+)/g)]
  const found = rows.flatMap(({ groups }) => groups?.[column] ?? [])
  assert.equal(found.length, 4, text)
  return found
}

/** Waits until an address serves the expected text. */
async function served(url: string, expected: RegExp): Promise<void> {
  await until(`${expected} at ${url}`, async () => expected.test(await (await fetch(url)).text()))
}

/** Returns the last command and its output. They must fit the screen, whose edge may cut only a command or a word. */
function readScreen({ cutLines, history, rows, text }: JourneyTerminal): string {
  assert.deepEqual(
    cutLines.filter((line) => !/^ *(?:psephos |cd |\S+$)/.test(line)),
    [],
  )
  assert.ok(rows.length <= SCREEN_ROWS, text)
  const screen = `$ ${history.at(-1)}\n${text.replace(/^\n+/, '')}\n`
  return VARYING.reduce((text, [value, placeholder]) => text.replace(value, placeholder), screen)
}

/** Compares the words of the screens with the stored ones. The length of a date or a path moves the line breaks. */
function compareScreens(screens: readonly string[]): void {
  if (process.env.PSEPHOS_WRITE_VECTORS === '1') writeFileSync(SCREENS, screens.join('\n'))
  const paragraphsOf = (text: string): readonly string[] =>
    text.split(/\n{2,}/).map((paragraph) => paragraph.replace(/[\s-]+/g, ' ').trim())
  const paragraphs = paragraphsOf(screens.join('\n'))
  assert.deepEqual(paragraphs, paragraphsOf(readFileSync(SCREENS, 'utf8')))
  assert.deepEqual([...new Set(paragraphs)], paragraphs, 'no paragraph may appear twice')
}
