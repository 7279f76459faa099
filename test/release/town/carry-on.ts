/** Opens everything that `prepare.ts` left, and leads all elections of the town to their results. */
import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import type { SetHour } from '../../support/basics/shifted-clock.ts'
import type { DeskBrowser } from '../../support/desk/desk.ts'
import { until } from '../../support/processes/processes.ts'
import { ANSWERS, addressOf, HOME, letterOf, REGISTRAR, START_NOTARY, type TownIds, voting } from './plan.ts'
import { theDesk, theProvider, untilReady } from './prepare.ts'
import type { ReleaseStage } from './stage.ts'

/** The electronic results. Ada voted on paper in one election, and has five votes in another one. */
const RESULTS = {
  plain: [[2, 0]],
  ranked: [['East']],
  weighted: [[5, 2]],
  lists: [[1, 1, 0, 1, 1]],
  paper: [[0, 1]],
  letters: [[2, 0]],
  logIn: [[2, 0]],
}

/** Begins at hour 4, with all processes stopped. */
export async function carryOn(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const ids = JSON.parse(stage.read('ids.json')) as TownIds
  await readFiles(stage)
  const provider = await theProvider()
  try {
    await stage.start(`start ${HOME}`)
    await stage.start(START_NOTARY)
    await stage.start('enrolment run --config ./enrolment.yaml')
    const browser = await theDesk(stage)
    await openTheDesk(browser, ids)
    for (const [name, [, answers]] of Object.entries(ANSWERS))
      await stage.run(voting(ids[name as keyof TownIds], letterOf(name, 1), answers))
    await exchange(stage, ids, setHour)
    setHour(12)
    await count(stage, ids)
    assert.match((await browser.open(`result?election=${ids.plain}`)).text, /Yes/)
    await askEverything(stage, ids)
  } finally {
    await provider.stop()
  }
}

async function readFiles(stage: ReleaseStage): Promise<void> {
  await stage.run(`db check ${HOME}`)
  await stage.run(`db stat ${HOME}`)
  await stage.run('receipt verify ./ranked.receipt --genesis ./town/genesis.json')
  const audit = await stage.run<{ ballots: number }>('audit ./past.bel --hints ./past.hints')
  assert.equal(audit.ballots, 1)
  await stage.run('enrolment export --config ./enrolment.yaml --out ./again.evidence')
  for (const name of ['desk', 'again'])
    await stage.run(`enrolment roll ./${name}.evidence --voters ./voters.csv --out ./tickets-${name}`)
}

/** Checks that the desk still has its keys, draft, list and letters. */
export async function openTheDesk(browser: DeskBrowser, { plain, unpublished }: TownIds): Promise<void> {
  for (const [page, text] of [
    ['keys', /You hold this role/],
    [`draft?election=${unpublished}`, /value="unpublished"/],
    [`voters?election=${plain}`, /3 voters/],
    [`letters-file?election=${plain}&batch=1`, /Ada.*Town hall.*Ben/s],
  ] as const)
    assert.match((await browser.open(page)).text, text)
}

/** Ends both exchanges, and has Ada and Ben vote with the credentials that come out. */
async function exchange(stage: ReleaseStage, ids: TownIds, setHour: SetHour): Promise<void> {
  const letter = `--letter ./${letterOf('lettersExchange', 1)} --out ./letters-Ben.txt --keep ./kept`
  await stage.run(`credentials exchange ${ids.lettersExchange} ${letter} ${HOME}`)
  const made = await stage.run<{ rolls: { roll: string }[] }>(
    'enrolment roll ./desk.evidence --voters ./voters.csv --out ./tickets',
  )
  await stage.run(`roll publish ${ids.logInExchange} ${made.rolls[0]?.roll} ${REGISTRAR}`)
  setHour(7.9)
  const hasCast = async (): Promise<true | undefined> =>
    /state="on-board"\} 2/.test(await (await fetch(`${addressOf('metrics')}metrics`)).text()) || undefined
  await until('the enrolment server casts the ballots of the exchange', hasCast)
  setHour(8.5)
  await stage.reach(HOME, 'tallied', ids.lettersExchange, ids.logInExchange)
  const names = ['letters', 'logIn'] as const
  for (const name of names) {
    await stage.run(`roll exchange ${ids[name]} --out ./${name} ${HOME}`)
    await stage.run(`roll publish ${ids[name]} ./${name}/roll.json ${REGISTRAR}`)
  }
  setHour(10)
  await stage.reach(HOME, 'open', ids.letters, ids.logIn)
  for (const name of names)
    for (const voter of ['Ada', 'Ben']) await stage.run(voting(ids[name], `${name}-${voter}.txt`, '[[1,0]]'))
}

async function count(stage: ReleaseStage, ids: TownIds): Promise<void> {
  for (const [name, expected] of Object.entries(RESULTS)) {
    const uuid = ids[name as keyof TownIds]
    await stage.reach(HOME, 'tallied', uuid)
    assert.deepEqual(await stage.outcome(HOME, uuid, name), expected, name)
  }
  stage.write('count.json', { ballots: 1, result: [[1, 0]] })
  await stage.run(`election paper ${ids.paper} ./count.json --yes ${REGISTRAR}`)
  for (const uuid of [ids.ranked, ids.paper, ids.logInExchange]) await stage.run(`verify ${uuid} ${HOME}`)
}

/** Runs the commands and requests the routes that only read, so that the observer sees their answers. */
async function askEverything(stage: ReleaseStage, ids: TownIds): Promise<void> {
  for (const line of [
    `election show ${ids.paper}`,
    `records ${ids.paper}`,
    `export ${ids.ranked} --out ./ranked.bel`,
    `roll voted ${ids.paper} --register ./paper/register.csv --out ./voted.csv`,
    `credentials check ${ids.logIn} --credential ./logIn-Ada.txt`,
  ])
    await stage.run(`${line} ${HOME}`)
  for (const line of [
    'count ./ranked.bel',
    'print ./ranked.bel --out ./ranked.html',
    'trustee allow --home ./notary',
    'enrolment status --config ./enrolment.yaml',
  ])
    await stage.run(line)

  await queryTheNode(stage)
  const [translations = ''] = readdirSync(stage.path('town/node-1/translations'))
  assert.match(
    await stage.get('pages /translations', `${addressOf('pages')}translations/${translations}`),
    /Nein/,
  )
  for (const route of PAGES) {
    const path = route.replace('UUID', ids.paper).replace('POLL', ids.poll)
    await stage.get(`pages /${route}`, addressOf('pages') + path)
  }
  await stage.get('enrolment /metrics', `${addressOf('metrics')}metrics`)
  const desk = addressOf('enrolment')
  for (const route of ['', 'enrolment.json']) await stage.get(`enrolment /${route}`, desk + route)
  await stage.get('enrolment /log-in', `${desk}log-in`, 400)
  await stage.get('enrolment /logged-in', `${desk}logged-in?state=none`, 401)
  for (const route of ['entries', 'standing'])
    await stage.get(`enrolment /${route}`, desk + route, 400, { method: 'POST', body: 'no JSON' })
}

/** Runs the commands and requests the routes that are about the node and its network. */
export async function queryTheNode(stage: ReleaseStage): Promise<void> {
  for (const line of [
    'status',
    'top --once',
    'config show',
    'governance show',
    'governance list',
    'election list',
  ])
    await stage.run(`${line} ${HOME}`)
  await stage.run('genesis show ./town/genesis.json')
  await stage.run(`pages check ${addressOf('pages')}`)
  // A busy machine can make a node unready for a moment.
  await untilReady(stage)
  for (const route of ['livez', 'status', 'consensus', 'metrics'])
    await stage.get(`node /${route}`, addressOf('http') + route)
}

const PAGES: readonly string[] = [
  '',
  'index.html',
  'results.html',
  'site.json',
  'genesis.json',
  'api/elections.json',
  'api/elections.csv',
  'api/polls/POLL.json',
  'api/polls/POLL.csv',
  'api/elections/UUID.json',
  'api/elections/UUID/result.json',
  'api/elections/UUID/result.csv',
]
