/** A quorum of people whose paper ballots differ from the strikes, in new declarations and in those of 0.7. */

import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { verifyDeclaration } from '../../../apps/office/documents/report/declaration.ts'
import { LAYOUT_2 } from '../../../apps/office/documents/report/layout-2/page.ts'
import { stateOf } from '../../../apps/office/documents/report/result-state.ts'
import { DECLARATION_PROOF, verifyDeclarationProof } from '../../../client/archive/declaration.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeJson } from '../../../core/election/formats/json.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { buildElectionDetailsJson } from '../../../node/web/api/views.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { MOTION } from '../../support/client/ending-scenes.ts'
import { aCountedTown, declareTown } from '../../support/client/town-night.ts'
import { aCountedMotion } from '../../support/client/uncertain-scenes.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { assertVerifies } from '../../support/desk/dossier.ts'
import { duePages, paperTotals, soon, voted } from '../../support/desk/ending.ts'
import { assertShows, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import { stageCeremony } from '../../support/ledger/ceremony-stage.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  ACCEPT,
  agreeOn,
  declaring,
  decryptBy,
  RELEASE,
  releaseAndCount,
  strikeOff,
} from '../../support/ledger/endings.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { inTown, type OfficeTown } from '../../support/office/town.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { ROOT } from '../../support/source/source-files.ts'

/** Declares a result, and returns its verified declaration without the marks around names. */
async function declared({ as, run, path }: OfficeTown, uuid: string): Promise<string> {
  const file = path(`${uuid}.html`)
  for (const seat of [1, 2] as const)
    await exits(as(seat, 'election', 'declare', uuid, '--accept-difference', '--reason', 'Checked'), 0)
  await run('records', uuid, '--declaration', file)
  await exits(run('verify', file), 0)
  return readFileSync(file, 'utf8').replace(/<\/?bdi>/g, '')
}

/**
 * Counts a poll with a quorum of eight. In each of two wards, one of seven voters votes Yes online, and one No.
 * `paper` has each ward's paper ballots for Yes, and as many say No. One voter is struck off in a ward with
 * more than two of them.
 */
function aCountedPoll(
  chain: TestChain,
  rule: QuestionRule,
  paper: readonly [number, number],
): readonly string[] {
  const rules = { questions: [rule], quorum: { counts: 'people', needs: 8 } } as const
  const draft = aDraftWith({ rules, provisions: { paper: true, release: true } }, soon(chain))
  const names = { poll: 'Bridge', electorates: ['North', 'South'] }
  const { drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [draft, draft])
  const uuids = voted(chain, drafts, 1, 1)
  for (const [i, uuid] of uuids.entries()) if (paper[i]! > 1) strikeOff(chain, uuid, 6)

  closeElection(chain, uuids[0]!)
  for (const [i, uuid] of uuids.entries())
    agreeOn(chain, uuid, { kind: 'totals', totals: paperTotals(paper[i]!, paper[i]!) })
  releaseAndCount(chain, ...uuids)
  return uuids
}

/** Draws a declaration of layout 3 again, as release 0.7 did. */
async function asPrintedByStrikes(file: string, trust: TrustRoot): Promise<string> {
  const comment = file.slice(file.lastIndexOf('<!--')).replace('"version":3', '"version":2')
  const { language, timeZone, proof } = JSON.parse(comment.slice('<!--'.length, comment.lastIndexOf('-->')))
  const decoded = unwrap(decodeJson(DECLARATION_PROOF, JSON.stringify(proof), file.length))
  const { genesis } = unwrap(verifyDeclarationProof(decoded, trust))
  const { results } = await verifyDeclaration(comment, trust)
  return LAYOUT_2.draw(results, { trust, genesis }, language, timeZone) + comment
}

describe('a quorum of five people', () => {
  for (const [name, paper, struck, status, page] of [
    [
      'is reached by paper ballots without strikes',
      3,
      0,
      'carried',
      ['5 of 7', VERDICT_TEXTS.carried, VERDICT_TEXTS.quorum.people({ needed: '5', reached: '5' })],
    ],
    [
      'is missed by strikes without paper ballots',
      1,
      4,
      'no-quorum',
      ['3 of 7', VERDICT_TEXTS.noQuorum, VERDICT_TEXTS.quorum.people({ needed: '5', reached: '3' })],
    ],
  ] as const)
    it(`${name}, once the registrars accept the difference`, () =>
      inTown(async (town) => {
        const uuid = aCountedMotion(town.chain, [2, 0], [paper, 0], struck, 5)
        await exits(town.run('election', 'result', uuid), 0, VERDICT_TEXTS.gaps.uncertain)

        const file = await declared(town, uuid)
        assertShows(file, page)
        assertShows(file, withFields({ psephos: 'declaration', version: 3 }))
        const { decision } = JSON.parse((await town.run('election', 'result', uuid, '--json')).stdout)
        assert.deepEqual(
          [decision.questions[0].status, decision.quorum.reached, decision.turnout.voted],
          [status, 2 + paper, 2 + paper],
        )
      }))
})

describe('a poll with a quorum of people', () => {
  it("has the same turnout in its sum, its table, each ward's text, the CSV file and the HTTP API", () =>
    inTown(async ({ chain, run, path }) => {
      const [north] = aCountedPoll(chain, MOTION, [2, 1]) as [string]
      const id = pollIdIn(north)!
      await exits(run('election', 'show', id), 0, '7 6 South', '7 4')
      await exits(run('election', 'show', north), 0, '6 of 7')
      await exits(run('election', 'result', id, '--save', path('result.csv')), 0, '10 of 14')
      assertShows(
        readFileSync(path('result.csv'), 'utf8'),
        ',,voters,4,6,10',
        'North,,voters,2,4,6',
        'South,,voters,2,2,4',
      )
      const record = recordOf(chain, north)
      const ceremony = stageCeremony({ chain, draft: record.draft })
      const read = { value: { record, ceremony, height: 1, time: 0 }, answerTo: () => [] }
      assert.equal(buildElectionDetailsJson(read).votedOnPaper, 4)
    }))

  it('says that no lot can follow if the corrected verdict is a tie', () =>
    inTown(async ({ chain, run, path, write }) => {
      const uuids = aCountedPoll(chain, { kind: 'seats', seats: 1 }, [2, 1])
      agreeOn(chain, uuids, ACCEPT)
      await exits(run('records', pollIdIn(uuids[0]!)!, '--declaration', path('new.html')), 0)
      const former = await asPrintedByStrikes(readFileSync(path('new.html'), 'utf8'), chain)
      await exits(
        run('verify', write('former.html', former)),
        0,
        /verdict is wrong.*Printed: Nothing is decided.*Corrected: .* are tied.*takes no further lot/s,
      )
    }))
})

describe('a desk with the files of release 0.7', () => {
  function markAsPrintedByStrikes(electionFolder: string): void {
    const file = join(electionFolder, 'afterwards.json')
    const { isPrintedByBallots: _, ...steps } = JSON.parse(readFileSync(file, 'utf8'))
    writeFileSync(file, JSON.stringify(steps))
  }

  it('asks for a recount only if they may be wrong', () => {
    const isKept = (chain: TestChain, uuid: string): boolean =>
      /^(tallied|declared) \d:\d,\d \d:0:[0-9a-f]{64}$/.test(stateOf(recordOf(chain, uuid)))
    const isMotionKept = (chain: TestChain, struck: number): boolean =>
      isKept(chain, aCountedMotion(chain, [2, 0], [3, 0], struck, 5))
    assert.deepEqual(
      [isMotionKept(aChain(), 3), isMotionKept(aChain(), 0), isMotionKept(aChainOfVersion(5), 0)],
      [true, false, true],
    )

    const isWardKept = (paper: readonly [number, number], act = declaring() as typeof ACCEPT): boolean => {
      const chain = aChain()
      const uuids = aCountedPoll(chain, MOTION, paper)
      agreeOn(chain, uuids, act)
      return isKept(chain, uuids[1]!)
    }
    assert.deepEqual([isWardKept([0, 0]), isWardKept([2, 0], ACCEPT)], [true, false])
  })

  it("asks for a recount in a ward without paper totals, because it keeps the whole poll's declaration", () => {
    const chain = aChain()
    const rules = { questions: [MOTION], quorum: { counts: 'people', needs: 8 } } as const
    const draft = aDraftWith({ rules, provisions: { release: true } }, soon(chain))
    const names = { poll: 'Bridge', electorates: ['North', 'South'] }
    const { drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [draft, draft])
    const [north, south] = voted(chain, drafts, 2, 0) as [string, string]
    strikeOff(chain, north, 6)
    closeElection(chain, north)
    agreeOn(chain, north, { kind: 'totals', totals: paperTotals(4, 0) })
    releaseAndCount(chain, north, south)
    agreeOn(chain, [north, south], ACCEPT)

    assert.equal(stateOf(recordOf(chain, south)), 'declared by ballots')
  })

  it('keeps the declaration and the report that it corrects, and has the new one printed', () =>
    atADesk(async ({ browser, chain, folder, peer }) => {
      const election = aCountedMotion(chain, [2, 0], [3, 0], 0, 5)
      agreeOn(chain, election, ACCEPT)
      await browser.send('declaration', { election })
      await browser.send('result', { election })
      const own = join(folder, 'elections', election)
      const read = (name: string): string => readFileSync(join(own, name), 'utf8')
      const corrected = read('declaration.html')
      assert.ok(!readdirSync(own).some((name) => name.startsWith('superseded')))
      assert.deepEqual(await duePages(browser, election), ['put-away'])
      assertShows((await browser.open(`election?election=${election}`)).text, '5 of 7')

      const former = await asPrintedByStrikes(corrected, chain)
      writeFileSync(join(own, 'declaration.html'), former)
      writeFileSync(join(own, 'report.html'), 'The former report')
      markAsPrintedByStrikes(own)
      for (const _ of ['corrects', 'repeats']) {
        await browser.send('result', { election })
        assert.deepEqual(
          ['declaration.html', 'superseded-declaration.html', 'superseded-report.html'].map(read),
          [corrected, former, 'The former report'],
        )
      }
      assert.deepEqual(await duePages(browser, election), ['declaration'])
      const { bytes } = await browser.open(`kept?election=${election}&file=all`)
      await assertVerifies({ folder, peer }, bytes)
      const zipped = unzipSync(bytes)
      assert.equal(Buffer.from(zipped['superseded-declaration.html']!).toString(), former)
    }))

  it('has the declaration of several ballot papers printed again', () =>
    atADesk(async ({ browser, chain, folder }) => {
      const terms = soon(chain)
      const series = { kind: 'papers', name: 'Town', nonce: 'GnV4KBVfcnFcae', papers: ['A', 'B'] } as const
      const election = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(terms), series)
      const rules = { questions: [MOTION], quorum: { counts: 'people', needs: 5 } } as const
      const companion = { series, rules, provisions: { paper: true, release: true } } as const
      const drafts = series.papers.map((name, i) =>
        aDraftWith(companion, { ...terms, uuid: memberUuid(election, i), name }),
      )
      const uuids = voted(chain, drafts, 2, 0)
      extend(chain, [], terms.closesAt)
      for (const uuid of uuids) agreeOn(chain, uuid, { kind: 'totals', totals: paperTotals(3, 0) })
      agreeOn(chain, uuids, RELEASE)
      extend(chain, [])
      for (const uuid of uuids) decryptBy(chain, uuid)
      agreeOn(chain, uuids, ACCEPT)
      const isDue = async (): Promise<boolean> => (await duePages(browser, election)).includes('declaration')

      await browser.send('declaration', { election })
      assert.equal(await isDue(), false)
      markAsPrintedByStrikes(join(folder, 'elections', election))
      assert.equal(await isDue(), true)
    }))

  it('keeps the joint report of several ballot papers that it corrects', () =>
    atADesk(async ({ browser, chain, folder }) => {
      const town = aCountedTown(chain)
      declareTown(chain, town)
      await browser.send('declaration', { election: town.id })
      const own = join(folder, 'elections', town.id)
      const steps = JSON.parse(readFileSync(join(own, 'afterwards.json'), 'utf8'))
      steps.statesInJointReport[town.uuids[3]!] = 'declared by another rule'
      writeFileSync(join(own, 'afterwards.json'), JSON.stringify(steps))
      writeFileSync(join(own, 'series-report.html'), 'The former report')

      await browser.send('result', { election: town.id })
      assert.equal(readFileSync(join(own, 'superseded-series-report.html'), 'utf8'), 'The former report')
    }))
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
    ['harmless', ['carried', 13], ['carried', 14], [13, 14]],
  ] as const)
    it(`is genuine, and verify corrects it: ${name}`, async () => {
      const isWrong = printed[0] !== corrected[0]
      const said = await exits(verify(name), 0, text)
      assertShows(said, isWrong ? /is genuine, but its verdict is wrong/ : /is genuine, but its turnout/)

      const { ok, isVerdictCorrected, results } = JSON.parse(await exits(verify(name, ['--json']), 0))
      const decisions = [results[0].printedDecision, results[0].decision]
      assert.deepEqual(
        [ok, isVerdictCorrected, ...decisions.map((one) => [one.questions[0].status, one.quorum.reached])],
        [true, isWrong, printed, corrected],
      )
    })

  it('cannot pass as one that counts the ballots', async () => {
    const relabelled = verify('wrong-list', [], (text) => text.replace('"version":2', '"version":3'))
    await exits(relabelled, 1, failure('declaration-differs', VERDICT_TEXTS.carried))
  })
})
