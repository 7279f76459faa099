/**
 * Operators who lose machines follow the printed advice and docs/guides/recovery.md, with real nodes and
 * sockets.
 */
import { strict as assert } from 'node:assert'
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataPaths } from '../../../node/home/home.ts'
import { DECRYPTED_PATH } from '../../../node/safety/trustee-decryptions.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { decide } from '../../support/processes/decide.ts'
import { lastBlockOf } from '../../support/processes/last-block.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import {
  HERE,
  type NodeProcess,
  psephos,
  psephosJson,
  startProcess,
  until,
} from '../../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aQuickTownHere,
  aTownHere,
  type OpenTownElection,
  type RunningTown,
  skipToResult,
  statusOf,
} from '../../support/processes/town.ts'
import { commandsOf } from '../../support/source/document-commands.ts'
import { ROOT } from '../../support/source/source-files.ts'

interface Printed {
  readonly ok: boolean
  readonly vote?: string
  readonly advice: string
  readonly next: readonly string[]
  readonly loss?: { readonly after: number; readonly elections: readonly { readonly ballots: number }[] }
  readonly error?: { readonly code: string }
}

const wordsOf = (line: string): readonly string[] => line.replace(/^psephos /, '').split(' ')

async function run(line: string): Promise<Printed> {
  return JSON.parse((await psephos([...wordsOf(line), '--json'], { program: HERE })).stdout) as Printed
}

/** Runs a daemon while `use` is at work. */
async function during<T>(line: string, use: (node: NodeProcess) => Promise<T>): Promise<T> {
  const node = await startProcess(line, wordsOf(line), HERE)
  return use(node).finally(node.stop)
}

async function untilHeight(home: string, height: number): Promise<void> {
  await until(`${home} has block ${height}`, async () => (await statusOf(home)).height >= height || undefined)
}

async function untilRestoreIsDated(home: string): Promise<void> {
  const isDated = (): boolean => !readFileSync(join(home, DECRYPTED_PATH), 'utf8').includes('isUndated')
  await until(`${home} has dated its restore`, async () => isDated() || undefined)
}

async function printedConsent(home: string): Promise<string | undefined> {
  const { stdout } = await psephos(['status', '--home', home], { program: HERE })
  return /psephos repair .* --confirm-block \S+/.exec(stdout)?.[0]
}

function edit(home: string, from: RegExp, to: string): void {
  const path = join(home, 'node.yaml')
  const settings = readFileSync(path, 'utf8')
  assert.match(settings, from)
  writeFileSync(path, settings.replace(from, to))
}

async function vote(town: RunningTown, { uuid, letters }: OpenTownElection, voter: number): Promise<string> {
  const receipt = join(town.directory, `${voter}.receipt`)
  const ballot = [
    '--credential',
    letters[voter] ?? '',
    '--answers',
    answersFile('[[1,0]]'),
    '--receipt',
    receipt,
  ]
  await psephosJson(['vote', uuid, ...ballot, '--home', town.homes[0] ?? ''])
  return receipt
}

describe('an operator who has lost a machine', () => {
  it('T31 is led back to the network that has grown since the backup, and out of a second chain', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aQuickTownHere(join(directory, 'town'))
      const [founder, at] = [town.homes[0] ?? '', (name: string): string => join(directory, name)]
      const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
      await run(`init --home ${at('bar')} --name Bar --listen ${listen} --unencrypted`)
      await run(`genesis join --newcomer --home ${at('bar')} ${town.genesis}`)
      const peer = `--peer ${listen}/p2p/${readFileSync(at('bar/peer-id'), 'utf8').trim()}`
      const grow = async (): Promise<void> => {
        await run(`backup --home ${founder} --out ${at('first')}`)
        await untilHeight(at('bar'), await decide([founder], ['join', at('bar/card.json')]))
        await run(`backup --home ${at('bar')} --out ${at('night')}`)
        const member = await run(`restore ${at('night')} --home ${at('member')}`)
        assert.deepEqual([member.vote, member.next], ['waits', [`psephos start --home ${at('member')}`]])
        await run(`restore ${at('first')} --home ${at('rash')}`)
        const beside = await run(
          `repair --home ${at('rash')} --confirm-block ${await lastBlockOf(at('rash'))}`,
        )
        assert.equal(beside.error?.code, 'key-in-use')
        await town.kill(0)
      }
      const signAlone = async (): Promise<void> => {
        const { loss, advice } = await run(`repair --home ${at('rash')} --yes`)
        assert.match(advice, /If other institutions have joined since/)
        assert.ok(
          (await run(`repair --home ${at('rash')} --confirm-block ${await lastBlockOf(at('rash'))} --yes`))
            .ok,
        )
        edit(at('rash'), /\/tcp\/\d+/, '/tcp/0')
        await during(`start --home ${at('rash')}`, () => untilHeight(at('rash'), loss!.after + 1))
        const fork = await run(`repair --home ${at('rash')} ${peer}`)
        assert.deepEqual([fork.error?.code, fork.next], ['fork', []])
        await run(`repair --home ${at('rash')} ${peer} --fetch --yes`)
        assert.deepEqual(
          ['restored', 'chain'].map((name) => existsSync(at(`rash/data/${name}`))),
          [true, false],
        )
      }
      const comeBack = async (): Promise<void> => {
        rmSync(founder, { recursive: true })
        assert.equal((await run(`restore ${at('first')} --home ${founder}`)).vote, 'alone')
        assert.equal(
          (await run(`repair --home ${founder} ${peer} --confirm-block ${await lastBlockOf(founder)}`)).error
            ?.code,
          'not-alone',
        )
        const { next, advice } = await run(`repair --home ${founder} ${peer}`)
        assert.match(advice, /2 validators: node-1 and Bar\. No block is lost/)
        const { height } = await statusOf(at('bar'))
        await during(next[0]!, () => untilHeight(founder, height))
        const [start = ''] = (await run(next[1]!)).next
        await during(start, () => untilHeight(at('bar'), height + 2))
        assert.ok((await statusOf(at('bar'))).validators.every((one) => one.contradiction === undefined))
      }
      await during(`start --home ${at('bar')}`, () => grow().then(signAlone).then(comeBack)).finally(
        town.close,
      )
    }))

  it('loses no ballot of the only validator if it has a live copy, and is told the loss without one', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aQuickTownHere(join(directory, 'town'))
      const [home, copy, night] = [town.homes[0] ?? '', join(directory, 'copy'), join(directory, 'night')]
      try {
        const election = await anElectionOpenAtOnce(town, 3, skipTo)
        const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
        const observe = `start --observe --home ${copy}`
        const receipt = await during(`${observe} --genesis ${town.genesis} --listen ${listen}`, async () => {
          edit(
            home,
            /^peers: \[\]/m,
            `peers: [${listen}/p2p/${readFileSync(join(copy, 'peer-id'), 'utf8').trim()}]`,
          )
          await vote(town, election, 0)
          await run(`backup --home ${home} --out ${night}`)
          const later = await vote(town, election, 1)
          await untilHeight(copy, (await statusOf(home)).height)
          await town.kill(0)
          return later
        })
        rmSync(home, { recursive: true })
        const { loss, advice } = await run(`restore ${night} --home ${home}`)
        assert.match(advice, /does not answer.*"The bridge" \(\w+\) keeps 1 ballot\./s)
        assert.equal(loss?.elections[0]?.ballots, 1)
        assert.equal((await run(`repair --home ${home} --yes`)).error?.code, 'others-too-few')

        await during(observe, async () => {
          const { next, advice } = await run(`repair --home ${home}`)
          assert.match(advice, /takes the missing blocks from its live copy/)
          const { height } = await statusOf(copy)
          await during(next[0]!, async () => {
            await untilHeight(home, height + 1)
            await psephosJson(['receipt', 'check', receipt, '--home', home])
            await vote(town, election, 2)
            await untilHeight(copy, height + 1)
          })
        })
      } finally {
        await town.close()
      }
    }))

  it('rolls the only validator back, which takes its blocks from the live copy or waits for consent', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aQuickTownHere(join(directory, 'town'))
      const [home, copy, snapshot] = [
        town.homes[0] ?? '',
        join(directory, 'copy'),
        join(directory, 'snapshot'),
      ]
      const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
      const copyGrows = async (): Promise<void> => untilHeight(copy, (await statusOf(copy)).height + 3)
      try {
        await during(
          `start --observe --home ${copy} --genesis ${town.genesis} --listen ${listen}`,
          async () => {
            await town.kill(0)
            const peer = readFileSync(join(copy, 'peer-id'), 'utf8').trim()
            edit(home, /^peers: \[\]/m, `peers: [${listen}/p2p/${peer}]`)
            cpSync(home, snapshot, { recursive: true })
            await during(`start --home ${home}`, async () => {
              await untilHeight(copy, (await statusOf(home)).height + 3)
              // A clone finds the running original before it opens any port.
              const clone = join(directory, 'clone')
              cpSync(snapshot, clone, { recursive: true })
              const { error } = await run(`start --home ${clone}`)
              assert.equal(error?.code, 'key-in-use')
            })
            rmSync(home, { recursive: true })
            cpSync(snapshot, home, { recursive: true })
            assert.match((await run(`repair --home ${home}`)).advice, /has blocks up to.*from its live copy/s)
            await during(`start --home ${home}`, copyGrows)
          },
        )
        // The WAL can finish a block that the last run has signed, so only the running node knows its last block.
        const signed = readFileSync(dataPaths(home).lastSigned)
        await during(`start --home ${home}`, async () => {
          const consent = await until('it asks for the consent', () => printedConsent(home))
          assert.deepEqual(readFileSync(dataPaths(home).lastSigned), signed)
          const { height } = await statusOf(home)
          assert.ok((await run(`${consent.replace('psephos ', '')} --yes`)).ok)
          await untilHeight(home, height + 2)
        })
      } finally {
        await town.close()
      }
    }))

  it('T31 confirms the last block after three of four were lost, with backups from before the election', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 4)
      const [home, at] = [town.homes[0] ?? '', (name: string): string => join(directory, name)]
      try {
        for (const place of [2, 3]) await run(`backup --home ${town.homes[place]} --out ${at(`${place}`)}`)
        const election = await anElectionOpenAtOnce(town, 2, skipTo)
        const receipt = await vote(town, election, 0)
        const page = readFileSync(join(ROOT, 'docs', 'guides/recovery.md'), 'utf8')
        const [save = '', report = '', observe = ''] = commandsOf(page, 'The quorum is lost for good')
          .replace(/election\.bel|report\.html/g, at)
          .replaceAll('UUID', election.uuid)
          .replaceAll('DIR', home)
          .split('\n')

        for (const place of [1, 2, 3]) await town.kill(place)
        for (const place of [2, 3]) {
          rmSync(town.homes[place]!, { recursive: true })
          await run(`restore ${at(`${place}`)} --home ${town.homes[place]}`)
          await town.start(place)
        }
        for (const place of [2, 3]) {
          const command = await until('the status prints a command', () => printedConsent(town.homes[place]!))
          assert.equal(
            (await run(command.replace(/\d+-\w+$/, '1-00000000 --yes'))).error?.code,
            'other-block',
          )
          assert.ok((await run(`${command} --yes`)).ok)
          assert.equal((await run(`${command} --yes`)).error?.code, 'not-waiting')
        }
        await vote(town, election, 1)

        for (const line of [save, report]) await psephosJson(wordsOf(line))
        // A trustee dates its restore some seconds after the consent, and would not count after an earlier closing.
        for (const place of [2, 3]) await untilRestoreIsDated(town.homes[place]!)
        // Each block and the result need both restored homes.
        const { result } = await skipToResult(town, election.uuid, skipTo)
        assert.deepEqual(result, [[2n, 0n]])
        for (const place of [0, 2, 3]) await town.kill(place)
        await during(observe, () => psephosJson(['receipt', 'check', receipt, '--home', home]))
        assert.equal((await psephosJson<{ ballots: number }>(['audit', at('election.bel')])).ballots, 2)
      } finally {
        await town.close()
      }
    }))
})
