/**
 * The programs in docs/guides/programmers.md and pages.md, as somebody would use them: a package, its types,
 * and a real network.
 */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aTownWithPages } from '../support/browser/town.ts'
import { psephos, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, skipToClosing } from '../support/processes/town.ts'
import { ROOT } from '../support/source/source-files.ts'

const run = promisify(execFile)
const LIMIT = { timeout: MAX_WAIT_MS }

/** The programs in a guide, in order. */
function examples(guide: string): readonly string[] {
  const text = readFileSync(join(ROOT, `docs/guides/${guide}.md`), 'utf8')
  return [...text.matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map((match) => match[1] ?? '')
}

/** A project of somebody's with the package and the programs in it. */
function aProject(directory: string): Readonly<Record<'hook' | 'voter' | 'page', string>> {
  const [hook = '', voter = '', page = ''] = examples('programmers')
  mkdirSync(join(directory, 'node_modules'), { recursive: true })
  symlinkSync(ROOT, join(directory, 'node_modules', 'psephos'))
  writeFileSync(join(directory, 'package.json'), '{ "type": "module" }')
  const options = {
    target: 'es2023',
    lib: ['es2023', 'dom'],
    module: 'nodenext',
    strict: true,
    noEmit: true,
    typeRoots: [join(ROOT, 'node_modules/@types')],
    types: ['node'],
  }
  writeFileSync(join(directory, 'tsconfig.json'), JSON.stringify({ compilerOptions: options }))
  const file = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text)
    return join(directory, name)
  }
  return {
    hook: file('hook.ts', hook),
    voter: file('voter.ts', voter),
    page: file('page.ts', page),
  }
}

/** What a program prints. */
async function outputOf(program: string, ...words: readonly string[]): Promise<string> {
  return (await run(process.execPath, [program, ...words], LIMIT)).stdout
}

/** Runs the guide's first program until its webhook refuses an event of this type. Returns what the webhook got. */
async function hookedUntil(
  type: string,
  program: string,
  genesis: string,
  cursor: string,
): Promise<string[]> {
  const events: string[] = []
  const server = createServer(async (request, response) => {
    events.push(await text(request))
    response.writeHead(JSON.parse(events.at(-1)!).type === type ? 500 : 204).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const webhook = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  await assert
    .rejects(outputOf(program, genesis, webhook, cursor), /has refused/)
    .finally(() => server.close())
  return events
}

describe('the programs in the guides', () => {
  before(requireBuild)

  it('agree with the types of the package', () =>
    inTemporaryDirectory(async (directory) => {
      aProject(directory)
      const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
      const compile = (condition: readonly string[]): Promise<unknown> =>
        run(process.execPath, [compiler, '-p', directory, ...condition], LIMIT).catch((error) =>
          assert.fail(`${error.stdout}`),
        )
      await compile([])
      await compile(['--customConditions', 'browser'])
    }))

  it('become a page by the browser entry of the package, without anything of Node', () =>
    inTemporaryDirectory(async (directory) => {
      const { page } = aProject(directory)
      const { metafile } = await build({
        entryPoints: [page],
        bundle: true,
        format: 'esm',
        write: false,
        metafile: true,
        logLevel: 'silent',
      })
      const inputs = Object.keys(metafile.inputs)
      assert.ok(inputs.some((path) => path.endsWith('dist/library/browser/client.js')))
      assert.ok(!inputs.some((path) => path.includes('dist/library/node/')))
    }))

  it('cast a ballot, write a receipt that the command verifies, verify the result, and pass on the events', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const { hook, voter } = aProject(join(directory, 'project'))
      const town = await aTownWithPages(join(directory, 'town'), 1)
      try {
        const { uuid, letters } = await anElectionOpenAtOnce(town, 1, skipTo)
        const receipt = join(directory, 'receipt.json')
        const cast = await outputOf(
          voter,
          town.genesis,
          uuid,
          letters[0] ?? '',
          receipt,
          join(directory, 'voter'),
        )
        assert.match(cast, /^[A-Za-z0-9+/]{43} is on the board\n$/)
        const verified = await psephosJson<{ ok: boolean; election: string }>([
          'receipt',
          'verify',
          receipt,
          '--genesis',
          town.genesis,
        ])
        assert.deepEqual([verified.ok, verified.election], [true, uuid])

        const [site = ''] = town.pages
        await skipToClosing(town, uuid, skipTo)
        const result = await until('the result', async () => {
          const answer = await fetch(`${site}api/elections/${uuid}/result.json`)
          return answer.ok ? ((await answer.json()) as { questions: unknown }) : undefined
        })
        const answers = [
          { answer: 'Yes', electronic: 1, sum: 1 },
          { answer: 'No', electronic: 0, sum: 0 },
        ]
        assert.deepEqual(result.questions, [{ question: 'Shall it be built?', answers }])
        const verifier = join(directory, 'project/verify.ts')
        writeFileSync(verifier, examples('pages')[0] ?? '')
        assert.equal(await outputOf(verifier, site, uuid, town.genesis), 'The bridge: 1,0\n')

        const cursor = join(directory, 'cursor')
        const runs = [await hookedUntil('closed', hook, town.genesis, cursor)]
        runs.push(await hookedUntil('counted', hook, town.genesis, cursor))
        const types = runs.map((events) => events.map((event) => JSON.parse(event).type).join())
        assert.deepEqual(types, ['drafted,opened,closed', 'closed,counted'])
        const events = [...new Set(runs.flat())]
        const { stdout } = await psephos(['light', 'events', '--genesis', town.genesis], {
          onStdout: (text, child) => text.includes('"counted"') && !child.killed && child.kill('SIGINT'),
        })
        assert.deepEqual(stdout.trimEnd().split('\n'), events)
        let stream = ''
        for await (const chunk of (await fetch(`${site}api/events`)).body!) {
          stream += Buffer.from(chunk)
          if (/"counted".*\n\n/.test(stream)) break
        }
        assert.deepEqual(stream.match(/(?<=^data: ).*/gm), events)
      } finally {
        await town.close()
      }
    }))
})
