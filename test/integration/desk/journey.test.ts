/** Each kind of vote goes from its draft to the deletion of personal data, at two desks on one chain. */

import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { membershipOf, memberUuid } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { type SkipTo, withSkippingClock } from '../../support/basics/shifted-clock.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, dayIn, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { duePages } from '../../support/desk/ending.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList, SECOND } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows, linkToPage, shows } from '../../support/desk/shows.ts'
import { changeTexts, officeTexts, resultTexts, texts } from '../../support/desk/texts.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import {
  aDecryption,
  beleniosOf,
  cast,
  closeElection,
  extend,
  privateKeyOf,
  recordOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'
import { until } from '../../support/processes/processes.ts'

const LIST = 'Name,Number\nAda,11\nBen,12\nCy,13\nDora,14\n'
/** All votes have this name and the same closing. */
const NAME = 'Γέφυρα "A"/..\\ <b>'
const PAPERS = {
  lists: 'papers',
  'paper-1': 'Bridge',
  'paper-2': 'Mayor',
  'question-2': 'Who?',
  'answer-2-1': 'Eve',
  'answer-2-2': 'Fay',
  'max-2': '1',
}

/** A vote: the ids of its pages with a list of voters, and the uuids of its elections with ballots. */
interface Vote {
  readonly lists: readonly string[]
  readonly uuids: readonly string[]
}

type Desks = readonly [DeskScene, DeskScene]

const pathIn = ({ folder }: DeskScene, name: string): string => join(dirname(folder), name)
const shown = ({ text }: DeskReply): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

function offline(desk: DeskScene, ...args: readonly string[]): Promise<CommandRun> {
  return runCommand([...args, '--genesis', join(desk.folder, 'genesis.json')])
}

function asSecond(desk: DeskScene, ...args: readonly string[]): Promise<string> {
  return offline(desk, ...args, '--peer', desk.peer, '--key', pathIn(desk, 'second.key')).then(succeeded)
}

/** Publishes a draft, makes its keys, and has both registrars sign its lists of voters. */
async function prepare(desk: DeskScene, publish: (browser: DeskBrowser) => Promise<unknown>): Promise<Vote> {
  const { chain, folder } = desk
  const listed = (): string[] => elections(chain.state).map(({ draft }) => draft.uuid)
  const before = listed()
  await publish(await desk.restart())
  const uuids = listed().filter((uuid) => !before.includes(uuid))
  const member = membershipOf(recordOf(chain, uuids[0]!))
  const isPapers = member?.series.kind === 'papers'
  const lists = isPapers ? [member.id] : uuids

  for (const uuid of uuids) extend(chain, aCeremonyRun(chain.networkId, recordOf(chain, uuid).draft).all)
  const browser = await desk.restart()
  for (const election of lists) {
    await bringList(browser, election, LIST)
    await browser.send('codes', { election, passphrase })
    // The second registrar follows the first, whose desk demands the acceptance of a small ward.
    const isAccepted = uuids.some((uuid) => recordOf(chain, uuid).secrecy?.acceptingSeats.length)
    const accepting = isAccepted ? ['--accept-disclosure'] : []
    const made = (name: string): string => plainCodes(folder, election, name)
    const files = isPapers ? [made('registers.zip')] : [made('roll.json'), '--register', made('register.csv')]
    await asSecond(
      desk,
      'roll',
      'sign',
      election,
      ...files,
      '--voters',
      pathIn(desk, 'list.csv'),
      ...accepting,
    )
  }
  return { lists, uuids }
}

function castThree({ chain, folder }: DeskScene, list: string, uuid: string): void {
  const codes = readFileSync(plainCodes(folder, list, 'credentials.csv'), 'utf8').match(
    /\w{5}-\w{6}-\w{5}-\w{6}/g,
  )!
  const election = beleniosOf(chain, uuid)
  const [question] = recordOf(chain, uuid).draft.questions
  const first = [
    ...('blank' in question! && question.blank ? [0] : []),
    ...question!.answers.map((_, i) => Number(i === 0)),
  ]
  const ballots = codes
    .slice(0, 3)
    .map((code) => createBallot(election, credentialSecret(uuid, code), [first], seededRandom(code + uuid)))
  extend(
    chain,
    ballots.map((ballot) => cast(unwrap(ballot))),
  )
}

/** Signs the act of a page at both desks. */
async function signBoth(desks: Desks, page: string): Promise<void> {
  for (const desk of desks) {
    const browser = await desk.restart()
    await browser.sign(await browser.open(page))
  }
  extend(desks[0].chain, [])
}

/** Waits until the meeting's page has done its work. */
function settled(browser: DeskBrowser, roster: string): Promise<true> {
  const look = async () =>
    !shows(await browser.open(`meeting?election=${roster}`), texts.working) || undefined
  return until('the desk has signed', look)
}

/** Holds one motion, and ends the meeting at the desk and by command. */
async function holdMeeting([desk]: Desks, roster: string, skipTo: SkipTo): Promise<Vote> {
  const { chain } = desk
  const { id } = membershipOf(recordOf(chain, roster))!
  const uuid = memberUuid(id, 1)
  const record = (): ElectionRecord => recordOf(chain, uuid)
  const press = async (does: string): Promise<void> => {
    const browser = await desk.restart()
    const { text } = await browser.send('meeting', { election: roster, does: 'unlock', passphrase })
    const form = text.match(/<form .*?<\/form>/gs)!.find((one) => one.includes(`value="${does}"`))!
    await browser.send('meeting', { ...formFields(form), does })
    await settled(browser, roster)
  }

  let browser = await desk.restart()
  await browser.send('meeting', { election: roster, does: 'unlock', passphrase })
  writeFileSync(
    pathIn(desk, 'motions.json'),
    (await browser.open(`meeting?election=${roster}&file=yes`)).bytes,
  )
  const empty = formFields((await browser.open(`motion?election=${roster}`)).text)
  const majority = {
    'majority-1-1': 'typedMoreThan',
    'majority-1-1-amount': '1/2',
    'majority-1-1-base': 'of valid votes',
  }
  await browser.send('motion', { ...empty, ...majority, question: 'Raise the dues?' })
  await settled(browser, roster)
  extend(chain, aCeremonyRun(chain.networkId, record().draft).all)
  await asSecond(desk, 'meeting', 'open', id, '1', '--motions', pathIn(desk, 'motions.json'))
  await press('open')
  extend(chain, [])
  castThree(desk, roster, uuid)
  const early = { election: roster, act: 'end', reason: 'Done' }
  assert.match((await (await desk.restart()).post('change', early)).text, /has ballots. First/)
  await asSecond(desk, 'meeting', 'close', id, '1')
  await press('close')
  skipTo(closingOf(record()))
  extend(chain, [], closingOf(record()))
  extend(chain, [aDecryption(chain, uuid, 'trustee 1')])

  browser = await desk.restart()
  assertShows(await browser.open(`meeting?election=${roster}`), ['act=end">', officeTexts.request.acts.end])
  assertLacks(await browser.open(`changes?election=${roster}`), 'act=cancel')
  const preview = await browser.post(
    'change',
    formFields((await browser.open(`change?election=${roster}&act=end`)).text),
  )
  await browser.sign(preview)
  const told = [shown(preview), await asSecond(desk, 'meeting', 'end', id, '--yes')]
  for (const args of [
    ['meeting', 'show', id],
    ['election', 'show', id],
    ['election', 'show', roster],
    ['records', roster],
  ])
    told.push(succeeded(await offline(desk, ...args, '--peer', desk.peer)))
  browser = await desk.restart()
  for (const page of ['election', 'meeting', 'changes'])
    told.push(shown(await browser.open(`${page}?election=${roster}`)))
  assertLacks(
    shown(await browser.open('elections')),
    texts.elections.cancelled,
    changeTexts.states.cancelled,
    resultTexts.hall.stages.cancelled,
  )
  for (const text of told) {
    assert.match(text, /Counted motions stand/)
    assert.doesNotMatch(
      text,
      /No ballot|Tell the voters|Cancel(led|lation)|none counting|(:|phase) +cancelled/,
    )
  }
  return { lists: [roster], uuids: [uuid] }
}

/** Saves a download under its name, and returns the path. */
function save(desk: DeskScene, { headers, bytes }: DeskReply): string {
  const [, name = ''] = /filename="[\w.-]+"; filename\*=UTF-8''([\w.%-]+)$/.exec(
    headers['content-disposition']!,
  )!
  assert.match(decodeURIComponent(name), /^Γέφυρα-A-b-\w+(\.zip|-report\.html|-declaration\.html)$/)
  writeFileSync(pathIn(desk, decodeURIComponent(name)), bytes)
  return pathIn(desk, decodeURIComponent(name))
}

/** Presses a button of a download, and follows the link that the page then opens. */
async function download(
  desk: DeskScene,
  browser: DeskBrowser,
  election: string,
  does: string,
): Promise<string> {
  const { text } = await browser.send('put-away', { election, does })
  const address = /href="([^"]+)"[^>]* data-opens/.exec(text)![1]!
  return save(desk, await browser.open(address.replaceAll('&amp;', '&')))
}

async function verifyDownloads(
  desk: DeskScene,
  browser: DeskBrowser,
  { lists, uuids }: Vote,
): Promise<string> {
  const election = lists.at(-1)!
  assertShows(shown(await browser.open(`put-away?election=${election}`)), [
    texts.afterwards.result.openReport,
    texts.afterwards.putAway.saveAll,
  ])
  const dossier = await download(desk, browser, election, 'all')
  const report = save(desk, await browser.open(`kept?election=${election}&file=report.html`))
  const declaration = save(desk, await browser.open(`declaration-file?election=${election}`))

  for (const args of [[dossier], [declaration, '--archive', dossier]]) {
    const { archives, onlyFigures } = JSON.parse(succeeded(await offline(desk, 'verify', ...args, '--json')))
    assert.equal(onlyFigures, undefined)
    assert.deepEqual(archives.map((one: { election: string }) => one.election).sort(), uuids.toSorted())
  }
  const audited = succeeded(await runCommand(['audit', dossier]))
  assert.equal(audited.match(/All checks passed: 3 ballots/g)?.length, uuids.length)

  assert.match(
    succeeded(await offline(desk, 'verify', report)),
    /Checked against the certified record: .*report\.html/,
  )
  assertShows((await runCommand(['audit', declaration])).stderr, 'wrong-file', 'psephos verify')
  return dossier
}

async function deleteData({ folder }: DeskScene, browser: DeskBrowser, { lists }: Vote): Promise<void> {
  await browser.send('put-away', { election: lists[0]!, does: 'archived' })
  for (const election of lists) {
    for (const what of ['codes', 'register', 'lists']) await browser.send('destroy', { election, what })
    assertLacks(await browser.open(`all-voters?election=${election}`), linkToPage('attendance'))
    const left = readdirSync(join(folder, 'elections', election), { recursive: true, encoding: 'utf8' })
    assert.deepEqual(
      left.filter((name) => /voters|credentials\.|register/.test(name)),
      [],
    )
  }
}

/** Changes one digit or letter in the middle of a file's visible content. */
function alter(name: string, content: Uint8Array): Uint8Array {
  if (name.endsWith('.xlsx')) {
    const parts = unzipSync(content)
    return zipSync({ ...parts, 'xl/sharedStrings.xml': alter('', parts['xl/sharedStrings.xml']!) })
  }
  const text = Buffer.from(content).toString('latin1')
  const from = name.endsWith('.html') ? text.indexOf('<p class="verdict">') + 30 : text.length >> 1
  const rest = text.slice(from).replace(/[\da-z]/, (sign) => (sign === '1' ? '2' : '1'))
  return Buffer.from(text.slice(0, from) + rest, 'latin1')
}

/** Checks changed copies of a dossier with several archives. `other` is the dossier of another vote. */
async function verifyForgeries(desk: DeskScene, dossier: string, other: string): Promise<void> {
  const files = unzipSync(readFileSync(dossier))
  const changed = (name: string, from: string | RegExp, to: string): Buffer =>
    Buffer.from(Buffer.from(files[name]!).toString('latin1').replace(from, to), 'latin1')
  const codeOf = async (
    content: Record<string, Uint8Array>,
    ...more: readonly string[]
  ): Promise<string | undefined> => {
    writeFileSync(pathIn(desk, 'copy.zip'), zipSync(content))
    return /^error: ([\w-]+)/m.exec(
      (await offline(desk, 'verify', pathIn(desk, 'copy.zip'), ...more)).stderr,
    )?.[1]
  }
  const { '2/election.bel': _, ...lacking } = files
  const { 'declaration.html': declaration, ...undeclared } = files
  const page = changed('declaration.html', '>Yes<', '>No<')
  const archive = changed('2/election.bel', /"result":\[\[\d/, '"result":[[9')
  const stranger = unzipSync(readFileSync(other))['election.bel']!

  for (const [content, code] of [
    [files, undefined],
    [{ ...files, 'declaration.html': page }, 'declaration-differs'],
    [{ ...files, '1/declaration.html': page }, 'declaration-differs'],
    [{ ...files, '2/election.bel': archive }, 'other-board'],
    [{ ...files, '2/election.bel': stranger }, 'other-board'],
    [lacking, 'other-board'],
    [{ 'declaration.html': declaration! }, 'other-board'],
    [{ ...files, '2/election.proofs': files['1/election.proofs']! }, 'audit-failed'],
    [{ ...files, '2/election.companion': Buffer.from('{}') }, 'audit-failed'],
    [{ 'report.html': files['report.html']! }, 'file-malformed'],
    // Release 0.9 made such a dossier for each electorate of a poll.
    [{ 'declaration.html': declaration!, 'election.bel': files['2/election.bel']! }, undefined],
  ] as const)
    assert.equal(await codeOf(content), code)
  for (const [name, content] of Object.entries(files)) {
    assert.ok(await codeOf({ ...files, [name]: alter(name, content) }), `${name} is altered`)
    const twin = files[name.replace(/^1\//, '2/')]!
    if (Buffer.compare(twin, content) !== 0)
      assert.ok(await codeOf({ ...files, [name]: twin }), `${name} is swapped`)
  }
  assert.equal(await codeOf({ ...files, 'winner.txt': Buffer.from('No') }), 'dossier-differs')
  assert.equal(await codeOf({ ...files, '9/election.bel': stranger }), 'other-board')
  assert.equal(
    await codeOf({ ...files, 'report.html': unzipSync(readFileSync(other))['report.html']! }),
    'report-differs',
  )
  assert.equal(
    await codeOf({ ...files, 'report.html': changed('report.html', /<!--\{.*/, '') }),
    'report-differs',
  )
  assert.equal(
    await codeOf({ ...undeclared, '9/election.bel': stranger }, '--peer', desk.peer),
    'other-board',
  )
  assert.equal(await codeOf(undeclared, '--peer', desk.peer), undefined)
  assert.equal(await codeOf({ ...undeclared, '2/election.bel': archive }, '--peer', desk.peer), 'other-board')
  assertShows(
    (await runCommand(['audit', pathIn(desk, 'copy.zip')])).stderr,
    'audit-failed',
    '2/election.bel',
  )
  writeFileSync(pathIn(desk, 'one.bel'), stranger)
  succeeded(await offline(desk, 'verify', pathIn(desk, 'one.bel'), '--peer', desk.peer))
}

async function travel(desks: Desks, skipTo: SkipTo): Promise<void> {
  const [desk, second] = desks
  const { chain } = desk
  const office = { office: 'registrar', name: 'registrar 2' } as const
  await saveOfficeKey(pathIn(desk, 'second.key'), privateKeyOf(office.name), office, undefined)
  writeFileSync(pathIn(desk, 'list.csv'), LIST)
  extend(chain, [], Date.now())

  const votes: Vote[] = []
  for (const kind of [{}, { lists: 'several', groups: 'North\nSouth' }, PAPERS])
    votes.push(
      await prepare(desk, async (browser) => {
        const election = await aDraftAtTheDesk(browser, { ...kind, name: NAME })
        await browser.send('publish', { election, name: NAME, passphrase })
      }),
    )
  const {
    uuids: [roster],
  } = await prepare(desk, async (browser) => {
    const empty = formFields((await browser.open('new-meeting')).text)
    await browser.send('new-meeting', {
      ...empty,
      ...WRITTEN,
      'closes-date': dayIn(20),
      'closes-time': '23:00',
      motions: '2',
      name: NAME,
      passphrase,
    })
  })

  const { draft } = recordOf(chain, votes[0]!.uuids[0]!)
  skipTo(draft.opensAt)
  extend(chain, [], draft.opensAt)
  for (const { lists, uuids } of votes)
    for (const [i, uuid] of uuids.entries()) castThree(desk, lists[i] ?? lists[0]!, uuid)
  const meeting = await holdMeeting(desks, roster!, skipTo)
  skipTo(draft.closesAt)
  closeElection(chain, draft.uuid)
  for (const { lists, uuids } of votes) {
    if (statusOf(recordOf(chain, uuids[0]!)) === 'closed')
      await signBoth(desks, `release?election=${lists[0]}`)
    extend(
      chain,
      uuids.map((uuid) => aDecryption(chain, uuid, 'trustee 1')),
    )
  }

  const dossiers: string[] = []
  for (const [i, vote] of [...votes, meeting].entries()) {
    const election = vote.lists[0]!
    await (await desk.restart()).send('result', { election })
    await signBoth(desks, `declare?election=${election}`)
    const browser = await desk.restart()
    const steps = [
      async () => dossiers.push(await verifyDownloads(desk, browser, vote)),
      () => deleteData(desk, browser, vote),
      async () => {
        assert.ok((await duePages(browser, election)).includes('declaration'), 'opening is not printing')
        await browser.send('declaration', { election })
      },
    ]
    // Every other vote is printed first, and loses its personal data before its dossier is saved.
    for (const step of i % 2 === 0 ? steps : steps.toReversed()) await step()
    for (const list of vote.lists) assert.deepEqual(await duePages(browser, list), [], `vote ${i}`)
    await verifyDownloads(second, await second.restart(), vote)
  }
  assert.equal(new Set(dossiers).size, 4)
  await verifyForgeries(desk, dossiers[1]!, dossiers[0]!)
}

describe('the journey of an election, a poll, several ballot papers and a meeting', () => {
  it('ends with downloads that the commands take as they are, at both desks and in either order', () =>
    withSkippingClock((skipTo) =>
      atADesk((desk) => atADesk((second) => travel([desk, second], skipTo), { ...SECOND, beside: desk })),
    ))
})
