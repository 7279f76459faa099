/** A quorum of people whose paper ballots differ from the strikes, in new declarations and in those of 0.7. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stateOf } from '../../../apps/desk/store/afterwards.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aCountedMotion } from '../../support/client/uncertain-scenes.ts'
import { aChain, aChainOfVersion, recordOf } from '../../support/ledger/ledger-builders.ts'
import { inTown, type OfficeTown, says } from '../../support/office/town.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { ROOT } from '../../support/source/source-files.ts'

/** Declares a result, and returns its verified declaration without the marks around names. */
async function declared({ as, run, path }: OfficeTown, uuid: string): Promise<string> {
  const file = path(`${uuid}.html`)
  for (const seat of [1, 2] as const)
    await says(as(seat, 'election', 'declare', uuid, '--accept-difference', '--reason', 'Checked'), /./)
  await run('records', uuid, '--declaration', file)
  await says(run('verify', file), /Every word and figure/)
  return readFileSync(file, 'utf8').replace(/<\/?bdi>/g, '')
}

describe('a quorum of five people', () => {
  for (const [name, paper, struck, status, page] of [
    ['is reached by paper ballots without strikes', 3, 0, 'carried', /is carried.*5 of 7.*took part: 5\./s],
    ['is missed by strikes without paper ballots', 1, 4, 'no-quorum', /not reached.*part: 3\..*3 of 7/s],
  ] as const)
    it(`${name}, once the registrars accept the difference`, () =>
      inTown(async (town) => {
        const uuid = aCountedMotion(town.chain, [2, 0], [paper, 0], struck, 5)
        await says(town.run('election', 'result', uuid), /No decision: some ballots are uncertain/)

        const file = await declared(town, uuid)
        assert.match(file, page)
        assert.match(file, /"psephos":"declaration","version":3,/)
        const { decision } = JSON.parse((await town.run('election', 'result', uuid, '--json')).stdout)
        assert.deepEqual(
          [decision.questions[0].status, decision.quorum.reached, decision.turnout.voted],
          [status, 2 + paper, 2 + paper],
        )
      }))

  it('keeps a layout that older releases verify if ballots and strikes agree', () =>
    inTown(async (town) => {
      const file = await declared(town, aCountedMotion(town.chain, [2, 0], [3, 0], 3, 5))
      assert.match(file, /is carried.*"psephos":"declaration","version":2,/s)
    }))

  it('counts the ballots in protocol version 5, too', () =>
    inTown(async (town) => {
      const file = await declared(town, aCountedMotion(town.chain, [2, 0], [4, 0], 3, 5))
      assert.match(file, /is carried.*paper ballots \(4\) and of voters on paper \(3\).*took part: 6\./s)
    }, aChainOfVersion(5)))

  it('makes the desk write the reports of release 0.7 again, but only if they are wrong', () => {
    const states = [3, 0].map((struck) => {
      const chain = aChain()
      return stateOf(recordOf(chain, aCountedMotion(chain, [2, 0], [3, 0], struck, 5)))
    })
    const stored = /^tallied 3:3,0 3:0:[0-9a-f]{64}$/
    assert.deepEqual(
      states.map((state) => stored.test(state)),
      [true, false],
    )
  })
})

/**
 * Release 0.7 printed these with `records --declaration`. Each motion needs a turnout of 10 of 20 voters.
 *
 * | file | online | on paper | struck off |
 * |---|---|---|---|
 * | late-list | 3 | 12 | 0 |
 * | wrong-list, a poll of two wards | 6 | 2 | 7 |
 * | harmless | 3 | 11 | 10 |
 */
describe('a declaration of release 0.7 that counts strikes for its quorum', () => {
  const verify = (name: string, flags: readonly string[] = [], edit = (text: string) => text) =>
    inTemporaryDirectory((directory): Promise<CommandRun> => {
      execFileSync('tar', ['-C', directory, '-xzf', join(ROOT, 'test/fixtures/declared-by-strikes.tar.gz')])
      const file = join(directory, `${name}.html`)
      writeFileSync(file, edit(readFileSync(file, 'utf8')))
      return runCommand(['verify', file, '--genesis', join(directory, 'genesis.json'), ...flags])
    })

  for (const [name, printed, corrected, text] of [
    [
      'late-list',
      ['no-quorum', 3],
      ['carried', 15],
      /Printed: Nothing is.*Corrected: The motion is carried/s,
    ],
    [
      'wrong-list',
      ['carried', 13],
      ['no-quorum', 8],
      /Printed: The motion is carried.*Corrected: Nothing is/s,
    ],
    ['harmless', ['carried', 13], ['carried', 14], /13 voters.* are 14\. The verdict stays the same/],
  ] as const)
    it(`is genuine, and verify corrects it: ${name}`, async () => {
      const isWrong = printed[0] !== corrected[0]
      const said = await says(verify(name), text)
      assert.match(said, isWrong ? /is genuine, but its verdict is wrong/ : /is genuine, but its turnout/)
      assert.doesNotMatch(said, /Every word and figure/)

      const { ok, isVerdictCorrected, results } = JSON.parse(await says(verify(name, ['--json']), /./))
      const decisions = [results[0].printedDecision, results[0].decision]
      assert.deepEqual(
        [ok, isVerdictCorrected, ...decisions.map((one) => [one.questions[0].status, one.quorum.reached])],
        [true, isWrong, printed, corrected],
      )
    })

  it('cannot pass as one that counts the ballots', async () => {
    const relabelled = verify('wrong-list', [], (text) => text.replace('"version":2', '"version":3'))
    await says(relabelled, /it says "The motion is carried\.", but its proof gives "Nothing is decided/, 1)
  })
})
