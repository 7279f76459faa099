/**
 * A city with its own network in the folder `city`, and what protocol version 7 adds. `gone` is disposed of and
 * erased, `due` has one day of its notice left, and `held` has a hold and a removed picture. `budget` is open.
 * `sealed` has sealed ballots, and paper totals that one of two registrars has signed. `copy` is the open copy of an
 * election with a paper voter, and has a respelt voter. The city also leaves the files that
 * `../stored-data.test.ts` reads.
 */
import { strict as assert } from 'node:assert'
import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { until } from '../../support/processes/processes.ts'
import { skipToClosingAt, statusOf } from '../../support/processes/town.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { PROJECTS, publish } from './declared.ts'
import { fetchResult } from './finished.ts'
import { ADMINISTRATOR, addressOf, HOME, PORTS, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf, fetchNextHeight, theDesk, untilReady } from './steps.ts'

const SECOND = SIGNED.replace('registrar-1', 'registrar-2')
const MEMBERS = Array.from({ length: 24 }, (_, i) => `Member ${String.fromCharCode(65 + i)}`)
/** The hours between two blocks while a notice runs. A gap of more than a day would not count. */
const STEP = 23
/** The hour at which the first disposal has taken effect. */
export const CITY_HOUR: number = 4 + 32 * STEP

type Ids = Readonly<Record<'gone' | 'due' | 'held' | 'budget' | 'sealed' | 'copy', string>>

/** Goes from hour 0 to a few hours after {@link CITY_HOUR}, and stops the node. */
export async function prepareCity(outer: ReleaseStage, setHour: SetHour): Promise<void> {
  const stage = outer.within('city')
  // The node gets the ports of the town's.
  const { network } = await stage.run<{ network: string }>(
    `testnet ./town --validators 1 --registrars 2 --pages --base-port ${PORTS.pages - 2}`,
  )
  await stage.start(`start ${HOME}`)
  await untilReady(stage)
  stage.write('members.csv', `name\n${MEMBERS.join('\n')}\n`)

  const ended = await disposeAndHold(stage, setHour, network)
  stage.write('ids.json', { ...ended, ...(await leaveUnfinished(stage, setHour)) } satisfies Ids)

  await stage.start(`start --observe --home ./observer --genesis ./town/genesis.json`)
  const { height } = await statusOf(stage.path('town/node-1'))
  await until('the observer has the chain', async () => {
    const status = await stage.run<{ height: number }>('status --home ./observer', 'observer')
    return status.height > height + 5 || undefined
  })
  await stage.run(`support ${HOME} --out ./support.zip`)
  await stage.stop()
  for (const hours of [3.5, 3.6]) {
    setHour(CITY_HOUR + hours)
    await stage.run(`backup ${HOME} --into ./backups`, 'into')
  }
}

async function disposeAndHold(
  stage: ReleaseStage,
  setHour: SetHour,
  network: string,
): Promise<Pick<Ids, 'gone' | 'due' | 'held'>> {
  copyFileSync(join(ROOT, 'test/fixtures/pictures/progressive.jpg'), stage.path('kim.jpg'))
  const answers = [{ name: 'Kim', picture: 'kim.jpg' }, 'Lee']
  const { id: gone } = await publish(stage, 'gone', {
    questions: [{ ...PROJECTS, ballot: 'points', max: 5, maxPerProject: 3 }],
  })
  const { id: due } = await publish(stage, 'due', { keepDays: 1 })
  const { id: held } = await publish(stage, 'held', {
    questions: [{ question: 'Who?', answers, min: 1, max: 1 }],
  })

  setHour(2)
  await stage.reach(HOME, 'open', gone, due, held)
  await stage.run(`${vote(stage, gone, 'gone', 0, '[[0,3,2,0]]')} --receipt ./gone.receipt`, 'receipt')
  await stage.run(vote(stage, due, 'due', 0, '[[1,0]]'))
  await stage.run(vote(stage, held, 'held', 0, '[[0,1]]'))
  await stage.run(
    `governance propose remove-file ${held} Kim --reason Order --at ${await fetchNextHeight(stage)} --yes ${HOME}`,
  )

  setHour(4)
  for (const uuid of [gone, due, held]) await count(stage, uuid)
  for (const uuid of [gone, due, held]) await stage.run(`election declare ${uuid} ${SIGNED}`, 'city')
  const browser = await theDesk(stage)
  await browser.send('network', { address: addressOf('pages'), id: network })
  await browser.send('result', { election: gone, does: 'recount' })
  writeFileSync(stage.path('gone.zip'), (await browser.open(`kept?election=${gone}&file=all`)).bytes)
  await stage.run(`backup ${HOME} --out ./early.backup`)

  await stage.run(`election hold ${held} --reason Appeal ${SIGNED}`)
  await stage.run(`election dispose ${gone} --dossier ./gone.zip --reason Final ${SIGNED}`)
  for (let hour = 4 + STEP; hour <= CITY_HOUR; hour += STEP) {
    await passTo(stage, setHour, hour)
    if (hour === 4 + 2 * STEP)
      await stage.run(`election dispose ${due} --keep-no-dossier --reason Final ${SIGNED}`)
  }
  await untilDisposed(stage, gone)
  return { gone, due, held }
}

async function leaveUnfinished(
  stage: ReleaseStage,
  setHour: SetHour,
): Promise<Pick<Ids, 'budget' | 'sealed' | 'copy'>> {
  const times = (opens: number, closes: number): object => ({
    opensAt: atHour(CITY_HOUR + opens),
    closesAt: atHour(CITY_HOUR + closes),
  })
  const { id: budget } = await publish(stage, 'budget', {
    ...times(1, 8),
    questions: [
      { ...PROJECTS, ballot: 'points', max: 5, maxPerProject: 3 },
      { ...PROJECTS, question: 'And then?', publicBallots: true, equalShares: { completion: 'none' } },
    ],
  })
  const { id: faulty } = await publish(stage, 'faulty', { ...times(1, 8), paper: true })
  const { id: sealed } = await publish(stage, 'sealed-box', {
    ...times(1, 2),
    paper: true,
    leastBallots: undefined,
    registrars: undefined,
  })
  const register = '--register ./sealed-box/register.csv'
  await stage.run(
    `roll sign ${sealed} ./sealed-box/roll.json --voters ./members.csv ${register} ${SECOND}`,
    'city',
  )

  setHour(CITY_HOUR + 1)
  await stage.reach(HOME, 'open', budget, faulty, sealed)
  await stage.run(vote(stage, budget, 'budget', 0, '[[3,2,0,0],[1,0,0,0]]'))
  await stage.run(vote(stage, budget, 'budget', 1, '[[0,3,0,2],[1,0,1,0]]'))
  for (const [voter, answers] of ['[[1,0]]', '[[1,0]]', '[[0,1]]'].entries())
    await stage.run(vote(stage, sealed, 'sealed-box', voter, answers))
  stage.write('on-paper.csv', `name\n${MEMBERS.slice(12).join('\n')}\n`)
  for (const signed of [SIGNED, SECOND])
    await stage.run(`roll strike ${sealed} ./on-paper.csv ${register} ${signed}`, 'city')
  const copy = await correct(stage, faulty, times(3, 8))

  setHour(CITY_HOUR + 3)
  await count(stage, sealed, [SIGNED, SECOND])
  stage.write('count.json', { ballots: 12, result: [[8, 4]] })
  await stage.run(`election paper ${sealed} ./count.json ${SIGNED}`, 'city')
  await stage.reach(HOME, 'open', copy)
  return { budget, sealed, copy }
}

/** Member A has voted on paper. The copy strikes her off, and calls Member B "Bea". */
async function correct(stage: ReleaseStage, faulty: string, times: object): Promise<string> {
  stage.write('a.csv', 'name\nMember A\n')
  await stage.run(`roll strike ${faulty} ./a.csv --register ./faulty/register.csv ${SIGNED}`, 'city')
  await stage.run(`change cancel ${faulty} --reason Misspelt ${SIGNED}`)
  await stage.run(`election copy ${faulty} --out ./copy.json ${HOME}`)
  stage.write('copy.json', { ...JSON.parse(stage.read('copy.json')), ...times })
  const { election } = await stage.run<{ election: string }>(
    `election draft ./copy.json ${ADMINISTRATOR}`,
    'copy',
  )
  await stage.reach(HOME, 'key', election)

  stage.write('respelt.csv', stage.read('members.csv').replace('Member B', 'Bea'))
  const list = `--voters ./respelt.csv --yes ${HOME}`
  await stage.run(
    `credentials copy ./faulty --election ${election} --same "Bea=Member B" --out ./copy ${list}`,
  )
  await stage.run(
    `roll publish ${election} ./copy/roll.json --register ./copy/register.csv --old-register ./faulty/register.csv ` +
      `--earlier-paper count --key ./town/registrar-1.key ${list}`,
    'copy',
  )
  return election
}

/** Begins with all processes stopped, and stops the node. */
export async function carryOnCity(outer: ReleaseStage, setHour: SetHour): Promise<void> {
  const stage = outer.within('city')
  const ids: Ids = JSON.parse(stage.read('ids.json'))
  const { gone, due, held, budget, copy } = ids
  setHour(CITY_HOUR + 4)
  await stage.start(`start ${HOME}`)
  await untilReady(stage)

  const states = await Promise.all([gone, due].map((uuid) => fetchDisposalState(stage, uuid)))
  assert.deepEqual(states, ['done', 'scheduled'])
  assert.deepEqual(await fetchWinners(stage, gone), [['Pool', 'Path']])
  await assert.rejects(stage.run(`export ${gone} --out ./gone.bel ${HOME}`), /disposed/)
  await assert.rejects(
    stage.run(`election dispose ${held} --keep-no-dossier --reason Final ${SIGNED}`),
    /Appeal/,
  )
  const { files } = await stage.run<{ files: unknown }>(`election files ${held} --out ./files ${HOME}`)
  assert.deepEqual(files, [])
  await stage.run(`election hold ${held} --lift --reason Failed ${SIGNED}`, 'lift')

  await openSealed(stage, ids)
  await stage.run(vote(stage, budget, 'budget', 2, '[[1,0,3,0],[0,0,0,1]]'))
  await stage.run(vote(stage, copy, 'faulty', 2, '[[0,1]]'))
  stage.write('b.csv', 'name\nBea\n')
  await stage.run(`roll strike ${copy} ./b.csv --register ./copy/register.csv ${SIGNED}`, 'city')
  const { paper } = await stage.run<{ paper: { struck: number } }>(`records ${copy} ${HOME}`, 'struck')
  assert.equal(paper.struck, 2)

  await skipToClosingAt(
    Date.parse(atHour(CITY_HOUR + 8)),
    async () => (await statusOf(stage.path('town/node-1'))).blockTime,
    (time) => setHour((time - Date.parse(atHour(0))) / 3_600_000),
  )
  // The copy's release needs the file beside the registrar's key, which says that Member A was carried over.
  await Promise.all([budget, copy].map((uuid) => count(stage, uuid)))
  assert.deepEqual(await stage.outcome(HOME, copy, 'city'), [[0, 1]])
  assert.deepEqual(await fetchWinners(stage, budget), [
    ['Pool', 'Path'],
    ['Park', 'Path', 'Kim Hall'],
  ])
  await stage.run(`verify ${budget} ${HOME}`, 'budget')

  for (const steps of [1, 2]) await passTo(stage, setHour, CITY_HOUR + 8 + steps * STEP)
  await untilDisposed(stage, due)
  await stage.stop()
}

/** The second signature publishes the paper totals. The sealed ballots could decide, so the registrars open them. */
async function openSealed(stage: ReleaseStage, { sealed }: Ids): Promise<void> {
  const fetchTotals = (): Promise<{ result: unknown; paper: { result?: unknown } }> =>
    stage.run(`election result ${sealed} ${HOME}`, 'sealed')
  const before = await fetchTotals()
  assert.deepEqual([before.result, before.paper?.result], [[[0, 0]], undefined])

  await stage.run(`election paper ${sealed} ./count.json ${SECOND}`, 'city')
  await stage.run(`election release ${sealed} --accept-disclosure --reason Close ${SIGNED}`, 'city')
  await stage.run(`election release ${sealed} --accept-disclosure ${SECOND}`, 'city')
  await stage.reach(HOME, 'tallied', sealed)
  const after = await fetchTotals()
  assert.deepEqual([after.result, after.paper.result], [[[2, 1]], [[8, 4]]])
}

function vote(stage: ReleaseStage, uuid: string, folder: string, voter: number, answers: string): string {
  return voting(uuid, codeOf(stage, `${folder}/credentials.csv`, voter), answers)
}

async function count(
  stage: ReleaseStage,
  uuid: string,
  signers: readonly string[] = [SIGNED],
): Promise<void> {
  await stage.reach(HOME, 'closed', uuid)
  for (const signed of signers) await stage.run(`election release ${uuid} ${signed}`, 'city')
  await stage.reach(HOME, 'tallied', uuid)
}

/** Sets the clock, and waits for a block of that time. */
async function passTo(stage: ReleaseStage, setHour: SetHour, hour: number): Promise<void> {
  setHour(hour)
  await until(
    `a block at hour ${hour}`,
    async () =>
      (await statusOf(stage.path('town/node-1'))).blockTime >= Date.parse(atHour(hour)) || undefined,
  )
}

async function fetchDisposalState(stage: ReleaseStage, uuid: string): Promise<string> {
  const text = await stage.get(
    'pages /api/elections/DISPOSED.json',
    `${addressOf('pages')}api/elections/${uuid}.json`,
  )
  return JSON.parse(text).disposal.state
}

function untilDisposed(stage: ReleaseStage, uuid: string): Promise<true> {
  return until(
    'the disposal takes effect',
    async () => (await fetchDisposalState(stage, uuid)) === 'done' || undefined,
  )
}

async function fetchWinners(stage: ReleaseStage, uuid: string): Promise<unknown> {
  const { verdicts } = (await fetchResult(stage, uuid, 'budget')) as {
    verdicts: readonly { winners: readonly { name: string }[] }[]
  }
  return verdicts.map(({ winners }) => winners.map(({ name }) => name))
}
