/** `export`, `audit` and `verify` of an election with rules, against peers whose chain is the test's. */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_COMPANION_BYTES } from '../../../../core/election/rules/limits.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../../support/client/web-peers.ts'
import { aRuledElection, COMPANION } from '../../../support/ledger/companions.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

interface Exported {
  readonly archive: string
  readonly companion: string
  /** The election's uuid, and the options that name its network. */
  readonly online: readonly string[]
}

async function outputOf(...args: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommand(args)
  assert.equal(exitCode, 0, stderr)
  return stdout
}

function withExported(hasPaper: boolean, use: (exported: Exported) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const { chain, uuid } = aRuledElection(hasPaper)
    const [genesis, archive] = [join(directory, 'genesis.json'), join(directory, 'election.bel')]
    writeFileSync(genesis, genesisFile(chain.genesis))
    const view = viewOf(chain)
    const peers = await peersOfCommands(chain.networkId, () => view)
    const online = [uuid, '--genesis', genesis, ...peers.options]
    try {
      await outputOf('export', ...online, '--out', archive)
      await use({ archive, companion: join(directory, 'election.companion'), online })
    } finally {
      await peers.stop()
    }
  })
}

const VERDICT = /Winner|Elected|has failed/

describe('the companion beside an archive', () => {
  it('gives audit and verify the verdict by the rules of the draft', () =>
    withExported(false, async ({ archive, online }) => {
      for (const command of [
        ['audit', archive],
        ['verify', ...online],
      ]) {
        const text = await outputOf(...command)
        assert.match(text, /has failed.*Ada.*Winner: Blue/s)
        assert.equal(/paper/.test(text), command[0] === 'audit', 'only the network knows of paper ballots')
        const { companion, results, decision } = JSON.parse(await outputOf(...command, '--json'))
        assert.deepEqual([companion, results[2].winners], ['found', ['Blue']])
        for (const { sentences } of [...decision.questions, decision.turnout])
          assert.equal(sentences[0].startsWith('By the electronic ballots alone: '), command[0] === 'audit')
      }
    }))

  it('gives the report of an archive its verdict, and is needed to print rankings', () =>
    withExported(false, async ({ archive, companion }) => {
      await outputOf('audit', archive, '--html', `${archive}.html`)
      assert.match(readFileSync(`${archive}.html`, 'utf8'), /The motion has failed.*Winner: <bdi>Blue/s)
      await outputOf('print', archive, '--out', `${archive}.ballots.html`)
      rmSync(companion)
      await outputOf('audit', archive, '--html', `${archive}.alone.html`)
      assert.doesNotMatch(readFileSync(`${archive}.alone.html`, 'utf8'), VERDICT)
      await assert.rejects(outputOf('print', archive, '--out', `${archive}.other.html`), /NAME\.companion/)
    }))

  it('leaves the audit without a winner if it is changed, too large or missing', () =>
    withExported(false, async ({ archive, companion }) => {
      const changed = readFileSync(companion, 'utf8').replace('"invalid"', '"count-until"')
      for (const content of [changed, ' '.repeat(MAX_COMPANION_BYTES + 1), undefined]) {
        if (content === undefined) rmSync(companion)
        else writeFileSync(companion, content)
        const text = await outputOf('audit', archive)
        assert.match(text, /No winner is named.*NAME\.companion/)
        assert.doesNotMatch(text, VERDICT)
        const json = JSON.parse(await outputOf('audit', archive, '--json'))
        assert.deepEqual([json.companion, json.results[2].winners], [content ? 'wrong' : 'missing', []])
      }
    }))

  it('gives verify the verdict with the paper ballots, which export says that the archive lacks', () =>
    withExported(true, async ({ archive, companion, online }) => {
      assert.match(await outputOf('verify', ...online), /Winner: Green.*Turnout: 7 of 7/s)
      await outputOf('records', ...online, '--html', `${archive}.html`)
      assert.match(
        readFileSync(`${archive}.html`, 'utf8'),
        /audit counts only the electronic.*psephos verify/s,
      )
      const verified = JSON.parse(await outputOf('verify', ...online, '--json'))
      const { decision, counts } = JSON.parse(await outputOf('election', 'result', ...online, '--json'))
      assert.deepEqual(verified.decision, decision)
      assert.deepEqual([verified.results[2].winners, counts[0].winners], [['Green'], ['Green']])
      assert.match(await outputOf('export', ...online, '--out', archive), /People also voted on paper/)
      const exported = JSON.parse(await outputOf('export', ...online, '--out', archive, '--json'))
      assert.deepEqual([exported.companion, exported.lacksPaperBallots], [companion, true])
    }))

  it('has the rules that election show gives, and the verdict of records and of saved ballots', () =>
    withExported(true, async ({ archive, online }) => {
      const { rules, timeZone, description } = JSON.parse(
        await outputOf('election', 'show', ...online, '--json'),
      )
      assert.deepEqual([rules, timeZone], [COMPANION.rules, COMPANION.timeZone])
      assert.doesNotMatch(description, /Companion:/)
      assert.match(await outputOf('election', 'show', ...online), /2\/3.*Winner: Green.*at least 3/s)
      assert.match(await outputOf('records', ...online), /Winner: Green/)
      for (const [file, ...more] of [[`${archive}.blt`], [`${archive}.csv`, '--ballots']] as const) {
        await outputOf('election', 'result', ...online, '--save', file, ...more)
        assert.match(
          await outputOf('count', file, '--method', 'instant-runoff', '--mistakes', 'invalid'),
          /Winner: Green/,
        )
      }
    }))
})
