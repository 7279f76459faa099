/**
 * The town's elections with the options of protocol version 4. They are drafted at hour 0, left under way at
 * hour 5.6, and carried on from hour 6.
 */
import { strict as assert } from 'node:assert'
import { copyFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { rowsIn } from '../../support/office/check-numbers.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { openTheDesk, queryTheNode } from './carry-on.ts'
import { addressOf, HOME, letterOf, PORTS, REGISTRAR, voting } from './plan.ts'
import { theDesk, untilReady, workAtTheDesk } from './prepare.ts'
import type { ReleaseStage } from './stage.ts'

export const ADMINISTRATOR: string = `--key ./town/administrator.key --yes ${HOME}`
export const SIGNED: string = `--yes ${REGISTRAR}`
const CHANGE = `--reason Needed ${SIGNED}`
const REGISTER = '--register ./ruled/register.csv'
const MOTIONS = '--motions ./roster/motions.json'
const NOTICE = '%PDF-1.4\n%%EOF\n'

const ONE = { min: 1, max: 1 }
export const MOTION = {
  question: 'Build?',
  answers: ['Yes', 'No'],
  ...ONE,
  motion: { for: 'Yes', against: 'No' },
  majority: 'at least 2/3 of valid votes',
}
const TIMES = { opensAt: atHour(5), closesAt: atHour(20), timeZone: 'Europe/Athens' }
const PLAIN = { ...TIMES, questions: [MOTION] }

/** An election with each kind of rule, file and provision. The network stands still over its closing. */
const RULED = {
  ...TIMES,
  closesAt: atHour(5.5),
  latestClosing: atHour(30),
  earliestClosing: atHour(5.2),
  reopenWithin: '20h',
  leastVoters: 3,
  spares: 3,
  withdrawals: true,
  oneBallot: true,
  quorum: 'at least 1/2 of eligible voters',
  eligible: 5,
  organiser: { name: 'Town hall', colour: '#1d4f91', logo: 'picture.png' },
  translations: { de: { Yes: 'Ja', No: 'Nein' } },
  questions: [
    { ...MOTION, document: { file: 'notice.pdf', name: 'Notice' } },
    {
      question: 'Who?',
      answers: [{ name: 'Ida', picture: 'picture.png', statement: 'I **build**.' }, 'Jo', 'Kim'],
      ...ONE,
      seats: 1,
      tieOrder: ['Kim', 'Jo', 'Ida'],
      randomOrder: true,
    },
    {
      question: 'Which party?',
      answers: ['Red', 'Blue'],
      ...ONE,
      seats: 3,
      method: 'dhondt',
      threshold: 'at least 5%',
    },
    {
      question: 'What?',
      answers: ['Park', 'Pool'],
      ...ONE,
      budget: 100,
      currency: 'EUR',
      costs: { Park: 40, Pool: 75 },
      tooCostly: 'skip',
    },
    { question: 'Where?', answers: ['North', 'East'], method: 'instant-runoff', mistakes: 'skip-all' },
  ],
}
const FIRST_ANSWERS = '[[1,0],[1,0,0],[1,0],[1,0],[1,2]]'
const SECOND_ANSWERS = '[[0,1],[0,1,0],[0,1],[0,1],[2,1]]'

const DRAFTS = {
  ruled: RULED,
  decided: { ...PLAIN, closesAt: atHour(5.5) },
  cancelled: PLAIN,
  coded: { ...PLAIN, returnCodes: true, spares: 1 },
  // Its letters are printed, but the trustees do not have the secret of their check numbers yet.
  printed: { ...PLAIN, returnCodes: true, spares: 1, opensAt: atHour(14) },
}
const PAPERS = [
  { name: 'Bridge', questions: [MOTION] },
  { name: 'Wall', for: { Ward: [1] }, questions: [MOTION] },
]

type Ids = Readonly<Record<keyof typeof DRAFTS | 'papers' | 'bridge' | 'meeting' | 'roster', string>>

/** Founds the town, and leaves its processes running. */
export async function prepareVersion4(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  // Return codes need two validators. Their four ports come before those of the pages.
  const options = `--validators 2 --protocol 4 --pages --base-port ${PORTS.pages - 4}`
  const { network } = await stage.run<{ network: string }>(`testnet ./town ${options}`)
  await startNodes(stage)
  stage.write('voters.csv', 'name\nAda\nBen\nCy\n')
  const atTheDesk = await workAtTheDesk(stage, network)
  stage.write('ids.json', atTheDesk)
  stage.write('on-paper.csv', 'Ada\n')
  copyFileSync(join(ROOT, 'test/fixtures/pictures/transparent.png'), stage.path('picture.png'))
  stage.write('notice.pdf', NOTICE)
  stage.write('wards.csv', 'name,Ward\nAda,1\nBen,1\nCy,1\nDee,2\n')
  const drafted: Record<string, string> = {}
  const drafting = Object.entries(DRAFTS).map(async ([name, file]) => {
    const { election } = await draft(stage, name, file)
    drafted[name] = election
    await makeRoll(stage, name, election)
  })
  const [papers, meeting] = await Promise.all([draftPapers(stage), beginMeeting(stage), ...drafting])
  const mistake = await draft(stage, 'mistake', PLAIN)
  await stage.run(`election withdraw ${mistake.election} --reason Mistake ${ADMINISTRATOR}`)
  const ids = { ...drafted, ...papers, ...meeting } as Ids
  stage.write('ids-4.json', ids)
  await stage.reach(HOME, 'key', ...Object.values(drafted), ids.bridge, atTheDesk.plain!)
  for (const name of ['coded', 'printed']) await printLetters(stage, name)
  await stage.run(`roll return-key ./coded ${REGISTRAR}`)

  setHour(5)
  await stage.reach(HOME, 'open', ids.ruled, ids.decided)
  await stage.run(
    `${voting(ids.decided, letterOf('decided', 0), '[[1,0]]')} --receipt ./decided.receipt`,
    'receipt',
  )
  for (const voter of [0, 1] as const)
    await stage.run(voting(ids.ruled, letterOf('ruled', voter), SECOND_ANSWERS))
  for (const [change, voter] of [
    ['replace', 'Ada'],
    ['add', 'Eve'],
    ['remove', 'Dee'],
  ])
    await stage.run(`change ${change} ${ids.ruled} ${voter} ${REGISTER} ${CHANGE}`)
  await stage.run(`change withdraw ${ids.ruled} Kim ${CHANGE}`)
  await stage.run(`change cancel ${ids.cancelled} ${CHANGE}`)
  await stage.run(`election copy ${ids.cancelled} --out ./copy.yaml ${HOME}`)

  setHour(5.6)
  await stage.reach(HOME, 'tallied', ids.decided)
  await stage.run(`export ${ids.decided} --out ./decided.bel ${HOME}`, 'decided')
}

export async function startNodes(stage: ReleaseStage): Promise<void> {
  await Promise.all([1, 2].map((node) => stage.start(`start --home ./town/node-${node}`)))
  await untilReady(stage)
}

interface Drafted {
  readonly election: string
  readonly papers: readonly { readonly election: string }[]
}

function draft(stage: ReleaseStage, name: string, file: object): Promise<Drafted> {
  stage.write(`${name}.json`, { name, ...file })
  return stage.run(`election draft ./${name}.json ${ADMINISTRATOR}`, name)
}

async function makeRoll(stage: ReleaseStage, name: string, id: string, roll = 'roll.json'): Promise<void> {
  stage.write(`${name}-shown.json`, await stage.run<object>(`election show ${id} ${HOME}`, `new ${name}`))
  const spares = name === 'ruled' ? ` --spares ${RULED.spares}` : ''
  const from = `--voters ./wards.csv --election ${id} --draft ./${name}-shown.json`
  await stage.run(`credentials generate ${from}${spares} --out ./${name} --yes`, name)
  const checked = roll === 'roll.json' ? `--register ./${name}/register.csv ${SIGNED}` : SIGNED
  await stage.run(`roll publish ${id} ./${name}/${roll} --voters ./wards.csv ${checked}`, name)
}

function printLetters(stage: ReleaseStage, name: string): Promise<unknown> {
  const texts = `--draft ./${name}-shown.json --where Hall --contact 555-0100`
  return stage.run(`credentials letters ./${name} ${texts} --out ./${name}.html ${HOME}`)
}

async function draftPapers(stage: ReleaseStage): Promise<Partial<Ids>> {
  const { election: series, papers } = await draft(stage, 'papers', { ...TIMES, papers: PAPERS })
  await makeRoll(stage, 'papers', series, 'registers.zip')
  return { papers: series, bridge: papers[0]!.election }
}

async function beginMeeting(stage: ReleaseStage): Promise<Partial<Ids>> {
  stage.write('meeting.json', { name: 'meeting', ...TIMES, motions: 2, spares: 1 })
  const { meeting, roster } = await stage.run<Ids>(`meeting draft ./meeting.json ${ADMINISTRATOR}`)
  await makeRoll(stage, 'roster', roster)
  await stage.run(`meeting prepare ${meeting} ./roster ${HOME}`)
  return { meeting, roster }
}

/** Begins with all processes stopped. */
export async function carryOnVersion4(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const ids = JSON.parse(stage.read('ids-4.json')) as Ids
  await stage.run(`db check ${HOME}`)
  await startNodes(stage)
  await visitTheDesk(stage)
  await stage.run('receipt verify ./decided.receipt --genesis ./town/genesis.json')
  await stage.run('audit ./decided.bel --proofs ./decided.proofs', 'decided')
  await stage.run(`export ${ids.decided} --out ./again.bel ${HOME}`, 'decided')
  for (const ending of ['bel', 'companion', 'proofs'])
    assert.equal(stage.read(`again.${ending}`), stage.read(`decided.${ending}`))
  const [copy] = await Promise.all([correct(stage), reopen(stage, ids), holdMotion(stage, ids)])
  await stage.run(`roll return-key ./printed ${REGISTRAR}`)
  await stage.run(
    `roll strike ${ids.papers} ./on-paper.csv --register ./papers/registers.zip ${SIGNED}`,
    'papers',
  )
  await stage.run(voting(ids.bridge, codeOf(stage, 'papers/credentials.csv', 1), '[[0,1]]'))

  setHour(14)
  await stage.reach(HOME, 'open', ids.printed, copy)
  await stage.run(voting(copy, letterOf('cancelled', 0), '[[0,1]]'))
  for (const name of ['coded', 'printed'] as const) {
    const { returnCodes } = await stage.run<{ returnCodes: readonly { digits: readonly string[] }[] }>(
      voting(ids[name], codeOf(stage, `${name}.html`, 0), '[[0,1]]'),
      'coded',
    )
    assert.deepEqual(returnCodes[0]?.digits, [new Map(rowsIn(stage.read(`${name}.html`))[0]).get('No')])
  }

  setHour(20)
  for (const uuid of [ids.coded, ids.printed, ids.bridge, copy]) {
    await stage.reach(HOME, 'tallied', uuid)
    assert.deepEqual(await stage.outcome(HOME, uuid, 'motion'), [[0, 1]])
  }
  await askEverything(stage, ids)
}

async function visitTheDesk(stage: ReleaseStage): Promise<void> {
  const ids = JSON.parse(stage.read('ids.json'))
  await openTheDesk(await theDesk(stage), ids)
  await stage.run(voting(ids.plain, letterOf('plain', 0), '[[1,0]]'))
}

/** Saves one of the codes in a file, from 0, and returns the name of the new file. */
export function codeOf(stage: ReleaseStage, file: string, place: number): string {
  const name = `${file.replace('/', '-')}-${place}.txt`
  stage.write(name, codesIn(stage.path(file))[place] ?? '')
  return name
}

/** Ends the hold. Ben's ballot counts, and so do the spares of Ada, Eve and Cy's proxy. */
async function reopen(stage: ReleaseStage, { ruled }: Ids): Promise<void> {
  assert.ok('heldUntil' in (await stage.run<object>(`election show ${ruled} ${HOME}`, 'on hold')))
  await stage.run(`change closing ${ruled} --to ${atHour(18)} ${CHANGE}`)
  await stage.run(`change proxy ${ruled} Cy ${REGISTER} ${CHANGE}`)
  assert.match(
    JSON.stringify(await stage.run(`change voters ${ruled} ${REGISTER} ${HOME}`)),
    /Ada.*Eve.*Dee.*Cy/,
  )
  for (const spare of [0, 1, 2])
    await stage.run(voting(ruled, codeOf(stage, 'ruled/spare-codes.csv', spare), FIRST_ANSWERS))
  await stage.run(`change closing ${ruled} --now ${CHANGE}`)
  await stage.reach(HOME, 'tallied', ruled)
  assert.deepEqual(await stage.outcome(HOME, ruled, 'ruled'), [[3, 1], [3, 1, 0], [3, 1], [3, 1], ['North']])
}

export async function holdMotion(stage: ReleaseStage, { meeting }: Pick<Ids, 'meeting'>): Promise<void> {
  const { motions } = await stage.run<{ motions: readonly Drafted[] }>(
    `meeting word ${meeting} Adjourn? --majority "more than 1/2 of valid votes" ${ADMINISTRATOR}`,
  )
  const { election } = motions[0]!
  await stage.run(`meeting sign ${meeting} 1 ${MOTIONS} ${SIGNED}`)
  await stage.reach(HOME, 'key', election)
  await stage.run(`meeting open ${meeting} 1 ${MOTIONS} ${SIGNED}`)
  for (const member of [0, 1, 2])
    await stage.run(voting(election, codeOf(stage, 'roster/credentials.csv', member), '[[1,0,0]]'))
  await stage.run(`meeting close ${meeting} 1 ${SIGNED}`)
  await stage.reach(HOME, 'tallied', election)
  assert.deepEqual(await stage.outcome(HOME, election, 'motion'), [[3, 0, 0]])
}

/** Drafts the copy of the cancelled election, with the old codes. Returns its uuid. */
async function correct(stage: ReleaseStage): Promise<string> {
  stage.write('copy.yaml', stage.read('copy.yaml').replace(/^opensAt:.*/m, `opensAt: ${atHour(14)}`))
  const { election } = await stage.run<Drafted>(`election draft ./copy.yaml ${ADMINISTRATOR}`, 'copy')
  await stage.run(
    `credentials copy ./cancelled --voters ./wards.csv --election ${election} --out ./copy --yes ${HOME}`,
  )
  await stage.run(`roll publish ${election} ./copy/roll.json ${SIGNED}`, 'copy')
  await stage.reach(HOME, 'key', election)
  return election
}

async function askEverything(stage: ReleaseStage, ids: Ids): Promise<void> {
  for (const command of ['election show', 'change list', 'records', 'verify'])
    await stage.run(`${command} ${ids.ruled} ${HOME}`, 'ruled')
  await stage.run(`election show ${ids.cancelled} ${HOME}`, 'cancelled')
  await stage.run(`meeting show ${ids.meeting} ${HOME}`)
  await stage.run(`election files ${ids.ruled} --out ./files ${HOME}`)
  assert.ok(readdirSync(stage.path('files')).some((name) => stage.read(`files/${name}`) === NOTICE))
  await stage.run(`credentials forget ./coded --keep-register --yes ${HOME}`)
  await queryTheNode(stage)
  for (const route of ['site.json', 'api/elections.json', 'api/elections.csv'])
    await stage.get(`pages /${route}`, addressOf('pages') + route)
  for (const route of ['.json', '/result.json', '/result.csv', '/companion.json', '/proofs.json'])
    await stage.get(
      `pages /api/elections/UUID${route}: ruled`,
      `${addressOf('pages')}api/elections/${ids.ruled}${route}`,
    )
}
