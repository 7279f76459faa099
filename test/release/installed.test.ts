/**
 * The examples and the demo in a project outside the checkout, with nodes of the installed package. The
 * project installs a tarball of the build. A deep run also installs the last commit from a git URL.
 */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Voter } from '../../client/programs.ts'
import { writeTarball } from '../../scripts/release/files.ts'
import { byDepth } from '../support/basics/depth.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { aMailServer, type ReceivedMail } from '../support/office/mail-server.ts'
import { psephosJson, until } from '../support/processes/processes.ts'
import {
  aStartedTown,
  type RunningTown,
  skipToClosing,
  skipToOpening,
  someOffices,
} from '../support/processes/town.ts'
import { compile, install, run } from '../support/releases/package.ts'
import { ROOT } from '../support/source/source-files.ts'

const EXAMPLES = ['light-client.mjs', 'live-result.mjs', 'members-election.mjs']
const OWN_LIST = 'name,number\nAda Okafor,17\nBen Larsen,23\nCleo Marin,31\n'

/** The files and folders at the top of the installed package. */
const CONTENT = [
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'SECURITY.md',
  'consensus',
  'dist',
  'docs',
  'ops',
  'package.json',
  'test',
]
/** What an installation may bring: psephos, and what has a binary for each platform. */
const PACKAGES_MAX = 15
const BYTES_MAX = 58_400_000

const PROGRAM = `
import { PsephosError, Voter } from 'psephos/client'
import { createBallot } from 'psephos/election'
import { genesisState, parseGenesis } from 'psephos/ledger'
import { quorum } from 'psephos/consensus'
import { readFileSync } from 'node:fs'

const [, , file = '', platform = ''] = process.argv
const genesis = new Uint8Array(readFileSync(file))
if (platform === 'node') await (await Voter.open({ genesis })).close()
const refusal: unknown = await Voter.open({ genesis: new Uint8Array(1) }).catch((error: unknown) => error)
const validators: number | undefined = parseGenesis(genesis).ok ? quorum(4) : undefined
console.log(refusal instanceof PsephosError, validators, typeof createBallot, typeof genesisState)
`

/** Makes enough codes to start worker threads, which the library must find in the package. */
const MANY_CODES = `
import { Administrator, Registrar } from 'psephos/office'
const [genesisFile, ...keys] = process.argv.slice(2)
const administrator = await Administrator.open({ genesisFile, keyFile: keys[0] })
const registrar = await Registrar.open({ genesisFile, keyFile: keys[1] })
const questions = [{ question: 'Who?', answers: ['Ada', 'Ben'], min: 1, max: 1 }]
const draft = await administrator.planDraft({ name: 'Chair', timeZone: 'UTC', opensAt: '+1h', closesAt: '+2h', questions })
await draft.sign({ accept: ['midnight'] })
const voters = Array.from({ length: 4000 }, (_, id) => ({ name: 'Member', id }))
const { codes } = await registrar.makeCodes(draft.id, { voters, out: 'many' })
console.log(new Set(codes.map((one) => one.credential)).size)
await Promise.all([administrator.close(), registrar.close()])
`

/** Each `@ts-expect-error` fails unless the compiler refuses the next line. */
const TYPED = `
import { type Election, type PsephosErrorCode, type QuestionDecision, Voter } from 'psephos/client'
import { type Administrator, type DraftFields, OfficeError, type OfficeErrorCode } from 'psephos/office'
declare const [administrator, { opensAt, closesAt }, loose, text]: [Administrator, Election, object, string]
const questions = [{ question: 'Who?', answers: ['Ada', 'Ben'], min: 1, max: 1 }]
const draft = { name: 'Chair', opensAt, closesAt, questions, exchange: { reserve: { opensAt: new Date() } } }
for (const one of [draft satisfies DraftFields, loose]) await administrator.planDraft(one)
await administrator.planDraft({ nmae: 1 })
// @ts-expect-error
export const misspelt: DraftFields = { nmae: 1 }
// @ts-expect-error
export const misspeltOption: DraftFields = { ...draft, relaese: true }
// @ts-expect-error
export const unknown: OfficeErrorCode = 'plan-chnaged'
export const known: readonly OfficeErrorCode[] = ['plan-changed', 'no-peer' satisfies PsephosErrorCode]
export const isOwn: boolean = new OfficeError(text, text).code === 'own-code'
// @ts-expect-error
await Voter.open({ genesisFile: text })
await using voter = await Voter.open({ genesis: new Uint8Array(1), signal: AbortSignal.abort() })
for await (const { decision } of voter.followDecision(text)) decision?.questions satisfies readonly QuestionDecision[] | undefined
`

/** Each returns the argument of `npm install`. From a git URL, npm installs all tools and builds psephos. */
const SOURCES = {
  'a tarball': (folder: string): string => join(folder, writeTarball(folder)),
  'a git URL': (): string => `git+${pathToFileURL(ROOT)}`,
}

for (const name of byDepth<readonly (keyof typeof SOURCES)[]>(['a tarball'], ['a tarball', 'a git URL']))
  describe(`the package that npm installs from ${name}`, () => testInstallation(SOURCES[name]))

function testInstallation(makeSource: (folder: string) => string): void {
  let project = ''
  const children: ChildProcess[] = []
  const command = (): string => join(project, 'node_modules/.bin/psephos')

  before('npm installs it', async () => {
    project = await mkdtemp(join(tmpdir(), 'psephos-installed-'))
    await install(project, makeSource(project))
    await cp(join(project, 'node_modules/psephos/docs/examples'), project, { recursive: true })
    // Several restarts may not fit into the example's minutes. The test skips to both times.
    const example = join(project, 'members-election.mjs')
    await writeFile(example, (await readFile(example, 'utf8')).replace(/(At: '\+\d+)m'/g, "$1h'"))
  })
  after(async () => {
    for (const child of children) child.kill('SIGKILL')
    if (project !== '') await rm(project, { recursive: true, force: true })
  })

  function start(...args: readonly string[]) {
    const child = spawn(process.execPath, args, { cwd: project })
    children.push(child)
    let [output, hasEnded] = ['', false]
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
    void once(child, 'close').then(() => (hasEnded = true))
    return {
      interrupt: () => child.kill('SIGINT'),
      kill: async () => {
        child.kill('SIGKILL')
        await until(`${args[0]} is killed`, async () => hasEnded || undefined)
      },
      says: (text: RegExp) =>
        until(
          `${args[0]} says ${text}`,
          async () => text.exec(output) ?? (hasEnded ? assert.fail(output) : undefined),
        ),
      ends: async () => {
        await until(`${args[0]} ends`, async () => hasEnded || undefined)
        assert.equal(child.exitCode, 0, output)
        return output
      },
    }
  }

  async function vote(
    town: RunningTown,
    election: string,
    mail: ReceivedMail | undefined,
    answer: readonly number[],
  ): Promise<void> {
    const credential = /\w{5}-\w{6}-\w{5}-\w{6}/.exec(mail!.source)![0]
    const voter = await Voter.open({ genesis: await readFile(town.genesis) })
    await voter.cast({ election, credential, answers: [answer] }).finally(voter.close)
  }

  it('brings no more than it needs', async () => {
    assert.deepEqual((await readdir(join(project, 'node_modules/psephos'))).sort(), CONTENT)
    const { packages } = JSON.parse(await readFile(join(project, 'node_modules/.package-lock.json'), 'utf8'))
    assert.ok(Object.keys(packages).length <= PACKAGES_MAX, Object.keys(packages).join())
    const bytes = await bytesIn(join(project, 'node_modules'))
    assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`)
  })

  it('has entries that programs import with their types, for Node.js and for browsers', async () => {
    await writeFile(join(project, 'program.ts'), PROGRAM)
    await compile(project, 'program.ts')
    await run(project, command(), 'testnet', 'town', '--validators', '1')
    for (const condition of ['node', 'browser']) {
      const words = [`--conditions=${condition}`, 'program.js', 'town/genesis.json', condition]
      assert.equal(await run(project, process.execPath, ...words), 'true 3 function function\n')
    }
  })

  it('has types with which the examples compile under --strict', () =>
    compile(project, '--checkJs', '--noEmit', ...EXAMPLES))

  it("has types for the client and the office that need neither another package's nor those of Node.js", async () => {
    await writeFile(join(project, 'typed.ts'), TYPED)
    const options = ['--strict', '--target', 'es2023', '--module', 'nodenext', '--types', '', '--noEmit']
    const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
    const loaded = await run(
      project,
      process.execPath,
      compiler,
      ...options,
      '--listFiles',
      'typed.ts',
    ).catch((error) => assert.fail(`${error.stdout}`))
    assert.match(loaded, /client\/programs\.d\.ts/)
    assert.doesNotMatch(loaded, /types\/packages\/|@types\//)
  })

  it('runs the examples through a whole election, a kill after each step and a restart of all nodes', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(directory, 3)
      const town = await aStartedTown(offices, offices.homes.map(command))
      const { genesis, administratorKey, registrarKeys } = town
      const smtp = await aMailServer()
      const keys = [genesis, administratorKey, registrarKeys[0], `${smtp.settings.port}`]
      const cosign = (...args: readonly string[]) =>
        psephosJson([...args, '--yes', '--genesis', genesis, '--key', registrarKeys[1]])
      try {
        let club = start('members-election.mjs', ...keys)
        const killAfter = async (step: RegExp): Promise<RegExpExecArray> => {
          const said = await club.says(step)
          await club.kill()
          club = start('members-election.mjs', ...keys)
          return said
        }
        await killAfter(/^election: /m)
        await killAfter(/^codes: 3/m)
        const [, codes = '', id = ''] = await killAfter(/must sign (codes-(\w+))\//)
        await club.says(/must sign/)
        await writeFile(join(directory, 'own.csv'), OWN_LIST)
        const lists = [
          '--voters',
          join(directory, 'own.csv'),
          '--register',
          join(project, codes, 'register.csv'),
        ]
        await cosign('roll', 'sign', id, join(project, codes, 'roll.json'), ...lists)
        const light = start('light-client.mjs', genesis, '1')
        const paper = start('live-result.mjs', genesis, id)
        await skipToOpening(town, id, skipTo)
        await killAfter(/status: open/)
        await club.says(/status: open/)
        await vote(town, id, smtp.mails[0], [1, 0])
        await Promise.all([paper.says(/1 of 3/), light.says(/^3 /m)])

        await Promise.all(town.homes.map((_, place) => town.kill(place)))
        await Promise.all([light, paper].map(({ says }) => says(/goes on trying/)))
        await Promise.all(town.homes.map((_, place) => town.start(place)))
        await Promise.all([vote(town, id, smtp.mails[1], [1, 0]), vote(town, id, smtp.mails[2], [0, 1])])
        await paper.says(/\(open\): 3 of 3/)

        await skipToClosing(town, id, skipTo)
        await killAfter(/status: closed/)
        await club.says(/status: closed/)
        await cosign('election', 'release', id)
        await Promise.all([killAfter(/status: tallied/), paper.says(/PROVISIONAL/)])
        await club.says(/status: tallied/)
        await cosign('election', 'declare', id)
        assert.match(await club.ends(), /status: declared The motion is carried/)
        assert.match(await start('members-election.mjs', ...keys).ends(), /status: declared/)
        assert.equal((await town.client.elections()).elections.length, 1)
        const { acts } = await town.client.records(id)
        const [{ publicKey } = assert.fail()] = acts.flatMap(
          ({ kind, by }) => (kind === 'rollChunk' && by) || [],
        )
        assert.deepEqual(
          acts
            .filter(({ by }) => by?.publicKey === publicKey)
            .map(({ kind, request }) => request?.kind ?? kind),
          ['rollChunk', 'rollSignature', 'release', 'declare'],
        )
        assert.match(await paper.ends(), /FINAL: .*The motion is carried.*\n +Yes: 2\n +No: 1\n$/)

        await light.says(new RegExp(`^${(await town.client.election(id)).height} `, 'm'))
        light.interrupt()
        const heights = (await light.ends()).match(/^\d+/gm)!.map(Number)
        assert.deepEqual(
          heights,
          heights.map((_, i) => i + 1),
        )

        await writeFile(join(project, 'many.mjs'), MANY_CODES)
        assert.equal(await run(project, process.execPath, 'many.mjs', ...keys), '4000\n')
      } finally {
        await smtp.stop()
        await town.close()
      }
    }))

  it('runs the demo', async () => {
    const output = await run(project, command(), 'demo', '--validators', '1', '--voters', '3', '--json')
    assert.equal(JSON.parse(output).ok, true)
  })
}

async function bytesIn(directory: string): Promise<number> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true })
  const files = entries.filter((entry) => entry.isFile())
  const sizes = await Promise.all(
    files.map(async (entry) => (await stat(join(entry.parentPath, entry.name))).size),
  )
  return sizes.reduce((sum, size) => sum + size, 0)
}
