/** The end of an election in `records`, `export` and `verify`: the declaration, the report, and failed counts. */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { zipSync } from 'fflate'
import { TEXTS as CHANGES_TEXTS } from '../../../apps/locales/compiled/changes.ts'
import { TEXTS as REPORT_TEXTS } from '../../../apps/locales/compiled/report.ts'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { DESK_LANGUAGES } from '../../../apps/locales/languages.ts'
import { compareResults } from '../../../apps/office/documents/report/result-facts.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import {
  aClosedMayor,
  aDeclaredMayor,
  countMayor,
  declareAll,
  declareMayor,
  decrypt,
} from '../../support/client/declared.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVoterOn,
  BEN,
  COPY,
  CY,
  change,
} from '../../support/client/voters-with-codes.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { ANY, assertShows, type Expected, failure } from '../../support/doors/outcomes.ts'
import { atSecond, aVote, frozenPoll, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aGenesis,
  anAct,
  anOpenElection,
  closeElection,
  extend,
  keyOf,
  recordOf,
  runUntil,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { aClosedCount, workInTurn } from '../../support/ledger/review-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

/** Returns the text that a reader of the file sees. */
function textOf(file: string): string {
  const page = readFileSync(file, 'utf8')
  return page
    .slice(page.indexOf('<body>'))
    .replace(/<\/?bdi>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
}

/** Writes a declaration, and returns its path. */
async function written({ run, path }: ChainCommands, id: string, language = 'en'): Promise<string> {
  const file = path(`${id}-${language}.html`)
  const { exitCode, stderr } = await run('records', id, '--declaration', file, '--language', language)
  assert.equal(exitCode, 0, stderr)
  return file
}

/** Verifies a file. The command gets no peer. */
function offline({ path }: ChainCommands, file: string, ...more: readonly string[]): Promise<CommandRun> {
  return runCommand(['verify', file, '--genesis', path('genesis.json'), ...more])
}

async function succeeds(running: Promise<CommandRun>): Promise<string> {
  const { exitCode, stdout, stderr } = await running
  assert.equal(exitCode, 0, stderr)
  return stdout
}

async function fails(running: Promise<CommandRun>, message: Expected): Promise<string> {
  const { exitCode, stdout, stderr } = await running
  assert.equal(exitCode, 1, stdout)
  assertShows(stderr, message)
  return stdout
}

/** Verifies a zip of these files. */
function verifyZip({ run, path }: ChainCommands, files: Record<string, string>): Promise<CommandRun> {
  const entries = Object.entries(files).map(([name, file]) => [name, readFileSync(file)])
  writeFileSync(path('dossier.zip'), zipSync(Object.fromEntries(entries)))
  return run('verify', path('dossier.zip'), '--threads', '1')
}

const PROOF = /<!--(.*)-->/

describe('the declaration of a result', () => {
  it('has verdict, figures, lot and signers, is verified offline, and cannot be changed', () => {
    const { chain, uuid } = aDeclaredMayor()
    return withChainCommands(chain, async (commands) => {
      const file = await written(commands, uuid)
      const text = textOf(file)
      for (const part of [
        ['Mayor', '2025-01-01 02:00 (Europe/Athens)'],
        'Ben, Ada',
        ['Ada 2 0 2', '1 1 2'],
        /Electronic ballots that count 3 Voters struck off 2 .*Paper ballots 2 /,
        ['One &lt;b&gt;voter', 'registrar 1, registrar 2'],
        new RegExp(
          `${uuid}.*${toHex(recordOf(chain, uuid).board!.hash)} Block ${chain.blocks.length},.*Annex`,
        ),
      ])
        assertShows(text, part)
      assertShows(await succeeds(offline(commands, file)), VERDICT_TEXTS.lotDecided({ names: 'Ben' }))
      const page = readFileSync(file, 'utf8')
      const forged = (from: string | RegExp, to: string): Promise<CommandRun> => {
        assert.notEqual(page.replace(from, to), page)
        return offline(commands, commands.write('forged.html', page.replace(from, to)))
      }
      const proved = await fails(
        forged('decides for <bdi>Ben', 'decides for <bdi>Ada'),
        failure('declaration-differs', 'Ada', 'Ben'),
      )
      assertShows(proved, VERDICT_TEXTS.lotDecided({ names: 'Ben' }))
      assert.doesNotMatch(proved, /Every word/)
      await fails(forged('<dd>2</dd>', '<dd>3</dd>'), failure('declaration-differs', '"3"', '"2"'))
      await fails(forged('.headline {', '.headline { display: none;'), failure('declaration-differs'))
      await fails(forged(/$/, '<p>Ada is mayor</p>'), failure('declaration-differs'))
      await fails(forged(PROOF, ''), failure('wrong-file'))
      await succeeds(forged(/\n/g, '\r\n'))
    })
  })

  it('is refused with a forged proof, or the genesis file of another network', () => {
    const { chain, uuid } = aDeclaredMayor()
    return withChainCommands(chain, async (commands) => {
      const file = await written(commands, uuid)
      const page = readFileSync(file, 'utf8')
      const flipped = (text: string, at: number): string =>
        text.slice(0, at) + (text[at] === 'A' ? 'B' : 'A') + text.slice(at + 1)
      for (const [part, field, message] of [
        ['election', 'certificate', failure('no-quorum', 'certificate')],
        ['election', 'proof', failure('bad-proof', 'record')],
        ['offices', 'certificate', failure('no-quorum', 'certificate')],
        ['offices', 'proof', failure('bad-proof', 'offices')],
      ] as const) {
        const stated = JSON.parse(PROOF.exec(page)![1]!)
        const certified = part === 'offices' ? stated.proof.offices : stated.proof.elections[0]
        certified[field] = flipped(certified[field], certified[field].length - 20)
        const forged = commands.write('forged.html', page.replace(PROOF, `<!--${JSON.stringify(stated)}-->`))
        assert.equal(await fails(offline(commands, forged), message), '')
      }
      writeFileSync(commands.path('genesis.json'), genesisFile(aGenesis({ validators: 4 })))
      await fails(offline(commands, file), failure('wrong-network'))
    })
  })

  it('is valid HTML in every language', () => {
    const { chain, uuid } = aDeclaredMayor()
    return withChainCommands(chain, async (commands) => {
      for (const language of DESK_LANGUAGES) {
        const file = await written(commands, uuid, language)
        assert.deepEqual(await htmlErrors(readFileSync(file, 'utf8')), [], language)
        assert.equal(/Declaration of|Voters struck off|It is final/.test(textOf(file)), language === 'en')
        assert.doesNotMatch(textOf(file), /\ufffd|undefined/)
        await succeeds(offline(commands, file))
      }
    })
  })

  it('drops the direction marks of names, and still verifies a layout that has U+FFFD for them', () => {
    const { chain, uuid } = aClosedMayor(aChain(), ['Ada\u200e Falk', 'דנה\u200f כהן'])
    countMayor(chain, uuid)
    declareMayor(chain, uuid)
    return withChainCommands(chain, async (commands) => {
      const file = await written(commands, uuid)
      assertShows(textOf(file), 'Ada Falk 2', 'דנה כהן')
      assert.doesNotMatch(await succeeds(offline(commands, file)), /\ufffd/)

      const earlier = readFileSync(file, 'utf8')
        .replace('"version":4', '"version":3')
        .replace(/(Ada|דנה) (?=Falk|כהן)/g, '$1\ufffd ')
      await succeeds(offline(commands, commands.write('earlier.html', earlier)))
    })
  })

  it('belongs to one archive, and follows a report that calls the result provisional', () => {
    const { chain, uuid } = aClosedMayor()
    return withChainCommands(chain, async (commands) => {
      const { run, path } = commands
      const report = async (name: string): Promise<string> => {
        await succeeds(run('records', uuid, '--html', path(name)))
        return textOf(path(name))
      }
      await fails(
        run('election', 'result', uuid),
        failure(
          'not-tallied',
          'election release',
          CHANGES_TEXTS.awaited.release,
          CHANGES_TEXTS.course.deadline({ time: ANY }),
        ),
      )
      assertShows(await report('closed.html'), CHANGES_TEXTS.course.closed)
      await fails(run('records', uuid, '--declaration', path('early.html')), failure('not-declared'))
      await succeeds(run('export', uuid, '--out', path('early.bel')))
      countMayor(chain, uuid)
      assertShows(await report('provisional.html'), VERDICT_TEXTS.provisional)
      await fails(
        run('records', uuid, '--declaration', path('early.html')),
        failure('not-declared', 'election declare'),
      )
      declareMayor(chain, uuid)
      const declared = await report('declared.html')
      assertShows(
        declared,
        'registrar 1',
        VERDICT_TEXTS.declared({ time: ANY }),
        CHANGES_TEXTS.kinds.release,
        CHANGES_TEXTS.kinds.declare,
      )
      assert.doesNotMatch(declared, /provisional|can still/)
      assert.match(await succeeds(run('verify', uuid)), /have signed the declaration/)
      await succeeds(run('export', uuid, '--out', path('all.bel')))
      const file = await written(commands, uuid)
      assertShows(await succeeds(offline(commands, file, '--archive', path('all.bel'))), 'all.bel')
      await fails(
        offline(commands, file, '--archive', path('early.bel')),
        failure('other-board', 'early.bel'),
      )
      const archive = readFileSync(path('all.bel'), 'latin1')
      writeFileSync(path('forged.bel'), archive.replace('"result":[[2,1]]', '"result":[[1,2]]'), 'latin1')
      await fails(offline(commands, file, '--archive', path('forged.bel')), failure('other-board'))
    })
  })

  it('does not exist before protocol version 5', () => {
    const chain = aChainOfVersion(4)
    const { id } = aTalliedPoll(chain)
    return withChainCommands(chain, async ({ run, path }) => {
      await fails(run('records', id, '--declaration', path('old.html')), failure('not-declared', 'version 5'))
    })
  })

  it('carries the votes of a large count', async () => {
    const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
    declareAll(chain, [uuid])
    await withChainCommands(chain, async (commands) => {
      const file = await written(commands, uuid)
      await succeeds(offline(commands, file))
      const page = readFileSync(file, 'utf8').replace(/"votes":\[[^\]]+\]/, '"votes":[]')
      await fails(offline(commands, commands.write('forged.html', page)), failure('bad-proof'))
    })
  })

  it('has the sum of a poll, with the copy of an electorate in its place', () => {
    const chain = aChain()
    const names = { poll: 'The bridge', electorates: ['North', 'South'] }
    const rules = { questions: [{ kind: 'seats', seats: 1 }] } as const
    const draft = aDraftWith({ rules })
    const { id, drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [draft, draft])
    const [north, south] = frozenPoll(chain, drafts) as [string, string]
    extend(chain, [], draft.opensAt)
    extend(chain, [aVote(chain, north, 0), aVote(chain, south, 0)])
    change(chain, south, { kind: 'cancel' })
    frozenWith(chain, aDraftWith({ rules, corrects: south }, { uuid: COPY, opensAt: atSecond(14) }))
    extend(chain, [], atSecond(14))
    extend(chain, [aVote(chain, COPY, 0, 'No'), aVote(chain, COPY, 1, 'No')])
    closeElection(chain, north)
    for (const uuid of [north, COPY]) decrypt(chain, uuid)
    declareAll(chain, [north, COPY])
    return withChainCommands(chain, async (commands) => {
      const { run, path } = commands
      for (const command of [['verify'], ['export', '--out', path('all')]]) {
        const { members, archives } = JSON.parse(await succeeds(run(...command, id, '--json')))
        const uuids = (members ?? archives).map(({ election }: { election: string }) => election)
        assert.deepEqual(uuids, [north, south, COPY])
      }
      await succeeds(run('records', id, '--html', path('report.html')))
      assertShows(textOf(path('report.html')), REPORT_TEXTS.poll.complete)
      const file = await written(commands, id)
      assert.match(textOf(file), /No elected 2 .*Yes 1 .*ballots that count 3 .*North: \w{64} South: \w{64}/)
      const { archives } = JSON.parse(
        await succeeds(offline(commands, file, '--archive', path('all'), '--json')),
      )
      assert.equal(archives.length, 2)

      await succeeds(run('records', north, '--html', path('north.html')))
      const ofNorth = {
        'declaration.html': await written(commands, north),
        'election.bel': archives[0].archive,
      }
      const ofPoll = { 'declaration.html': file, 'election.bel': archives[0].archive }
      await succeeds(verifyZip(commands, { ...ofPoll, '1/declaration.html': ofNorth['declaration.html'] }))
      await fails(
        verifyZip(commands, { ...ofPoll, 'report.html': path('north.html') }),
        failure('report-differs'),
      )
      await fails(
        verifyZip(commands, { ...ofNorth, '7/declaration.html': await written(commands, COPY) }),
        failure('dossier-differs', '7/declaration.html'),
      )

      rmSync(archives[1].archive)
      await fails(offline(commands, file, '--archive', path('all')), failure('other-board'))
      const page = readFileSync(file, 'utf8')
      const stated = JSON.parse(PROOF.exec(page)![1]!)
      stated.proof.elections.pop()
      const forged = commands.write('forged.html', page.replace(PROOF, `<!--${JSON.stringify(stated)}-->`))
      await fails(offline(commands, forged), failure('bad-proof'))
    })
  })

  it('has a page for each declared motion of a meeting, and names a successor who signed', async () => {
    const chain = aChain(aGenesis({ noticeBlocks: 2 }))
    const { id, word, count } = aMeetingWithCodes(chain)
    const motions = [1, 2, 3].map(word)
    const voter = await aVoterOn(chain)
    for (const election of motions) {
      change(chain, election, { kind: 'open' })
      for (const credential of [ADA, BEN, CY]) await voter.cast({ election, credential, answers: [[1, 0]] })
      count(election)
    }
    await voter.close()
    replaceRegistrar(chain, [memberUuid(id, 0), ...motions])
    declareAll(chain, motions.slice(0, 2), { signers: ['registrar 1', 'Zoe'] })
    return withChainCommands(chain, async (commands) => {
      const { run, path } = commands
      const { stderr } = await run('records', id, '--declaration', path('all.html'))
      assertShows(stderr, 'Motion 3')
      const sheets = textOf(path('all.html')).split('Declaration of the result').slice(1)
      assert.equal(sheets.length, 3)
      assertShows(sheets[2]!, 'General meeting Motion 2', 'registrar 1, Zoe')
      await succeeds(run('export', id, '--out', path('all')))
      await succeeds(offline(commands, path('all.html'), '--archive', path('all')))
      assertShows(await succeeds(run('verify', id)), '3 of 3')
      await succeeds(run('records', id, '--html', path('report.html')))
      assertShows(
        textOf(path('report.html')),
        'registrar 1, Zoe',
        'registrar 1, registrar 2',
        REPORT_TEXTS.series.shared.meeting,
        CHANGES_TEXTS.succeeds({ joining: ANY, leaving: ANY }),
      )
    })
  })
})

/** Lets the validators replace registrar 2 by Zoe, who then gets its seat in these elections. */
function replaceRegistrar(chain: TestChain, uuids: readonly string[]): void {
  const changes = [aChange('registrar', { leaving: 'registrar 2', joining: 'Zoe' })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', from: chain.blocks.length + 4, changes })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  for (let block = 0; block < 4; block++) extend(chain, [])
  const act = {
    kind: 'succeed',
    office: 'registrar',
    leaving: keyOf('registrar 2'),
    joining: keyOf('Zoe'),
  } as const
  for (const uuid of uuids)
    for (const name of ['registrar 1', 'registrar 3']) extend(chain, [anAct(chain, uuid, name, act)])
}

describe('a report', () => {
  it('is verified offline, and fails if a word, a winner or its proof is changed', () => {
    const { chain, uuid } = aDeclaredMayor()
    return withChainCommands(chain, async (commands) => {
      const file = commands.path('report.html')
      await succeeds(commands.run('records', uuid, '--html', file, '--language', 'de'))
      assertShows(await succeeds(offline(commands, file)), VERDICT_TEXTS.lotDecided({ names: 'Ben' }))

      const page = readFileSync(file, 'utf8')
      const swapped = page.replace(/>(Ada|Ben)</g, (_, name) => (name === 'Ada' ? '>Ben<' : '>Ada<'))
      for (const [forged, message] of [
        [swapped, failure('report-differs', 'Ada', 'Ben')],
        [page.replace('</main>', '<p>Ada</p></main>'), failure('report-differs')],
        [page.replace('"members":[', '"members":[7,'), failure('report-differs')],
        [page.replace(/"release":"[^"]*/, '"release":"99.0.0'), failure('upgrade-needed')],
        [swapped.replace(PROOF, ''), failure('wrong-file')],
        [
          page.replace('</main>', '<p>Ada</p></main>').replace(/\}-->\n$/, ',"release":"0.10.0"}-->\n'),
          failure('report-differs'),
        ],
        [
          page.replace('"days":', '"revoked":{"ballots":5,"weight":{"$bigint":"5"}},"days":'),
          failure('report-differs'),
        ],
      ] as const)
        await fails(offline(commands, commands.write('forged.html', forged)), message)
    })
  })

  it('is compared with the network while its result is provisional', () => {
    const { chain, uuid } = aClosedMayor()
    countMayor(chain, uuid)
    return withChainCommands(chain, async (commands) => {
      const { run, path, write } = commands
      await succeeds(run('records', uuid, '--html', path('report.html')))
      await succeeds(run('verify', path('report.html')))
      await succeeds(run('export', uuid, '--out', path('one.bel')))
      const stripped = write('stripped.html', readFileSync(path('report.html'), 'utf8').replace(PROOF, ''))
      await fails(
        verifyZip(commands, { 'election.bel': path('one.bel'), 'report.html': stripped }),
        failure('report-differs'),
      )
      declareMayor(chain, uuid)
      await fails(run('verify', path('report.html')), /report-differs: .*genuine, but superseded/)
    })
  })

  it('keeps its results for a later release with other words', () => {
    const { chain, uuid } = aDeclaredMayor()
    return withChainCommands(chain, async ({ run, path }) => {
      await succeeds(run('records', uuid, '--html', path('report.html')))
      const page = readFileSync(path('report.html'), 'utf8').replaceAll('elected', 'chosen')
      const results = [recordFigures(recordOf(chain, uuid))]
      assert.equal(await compareResults(page, results), undefined)
      for (const [from, to] of [
        [/(headline"><p><strong><bdi>)Ben/, '$1Ada'],
        [/(class="call"><strong><bdi>)Ben/, '$1Ada'],
        [/(class="number"[^>]*>)2/, '$13'],
        [' is-winner"', '"'],
        ['is chosen.', 'The motion has failed.'],
      ] as const)
        assert.match((await compareResults(page.replace(from, to), results))!, /^it says/, to)
    })
  })
})

describe('a failed count', () => {
  for (const [cause, provisions, said] of [
    ['too few ballots', { leastBallots: 2, releaseMs: 60_000 }, /too few ballots were cast/],
    ['silent trustees', { countMs: 3_600_000 }, /did not finish the count in time/],
  ] as const)
    it(`is exported, verified and reported after ${cause}`, () => {
      const chain = aChain()
      const uuid = anOpenElection(chain, { draft: aDraftWith({ provisions }) })
      extend(chain, [aVote(chain, uuid, 0)])
      closeElection(chain, uuid)
      while (statusOf(recordOf(chain, uuid)) !== 'failed') runUntil(chain, chain.state.head.time + 60_000)
      return withChainCommands(chain, async ({ run, path }) => {
        assertShows(await succeeds(run('export', uuid, '--out', path('one.bel'))), 'phase failed')
        const verified = await succeeds(run('verify', uuid))
        assertShows(verified, '1 ballot')
        assertShows(verified, said)
        await succeeds(run('records', uuid, '--html', path('report.html')))
        assertShows(textOf(path('report.html')), said)
        assertShows(await succeeds(run('election', 'show', uuid)), 'phase failed')
        await fails(run('election', 'result', uuid), failure('not-tallied'))
      })
    })
})
