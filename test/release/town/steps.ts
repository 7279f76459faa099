/** The steps that several parts of the town's story take. */
import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync } from 'node:fs'
import { atHour } from '../../support/basics/shifted-clock.ts'
import { aBrowser, type DeskBrowser } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { until } from '../../support/processes/processes.ts'
import { statusOf } from '../../support/processes/town.ts'
import { addressOf, HOME, letterOf, PASSPHRASE } from './plan.ts'
import type { ReleaseStage } from './stage.ts'

/** The desk's open election, and its draft. */
export type DeskIds = Readonly<Record<'plain' | 'unpublished', string>>

/** Starts a clerk's desk, and opens it. */
export async function theDesk(stage: ReleaseStage, folder = 'desk'): Promise<DeskBrowser> {
  return aBrowser(JSON.parse((await stage.start(`desk ./${folder}`)).ready).url)
}

/** Waits until the node calls itself ready. */
export async function untilReady(stage: ReleaseStage): Promise<void> {
  const readiness = (): Promise<string | undefined> =>
    stage.get('node /readyz', `${addressOf('http')}readyz`).catch(() => undefined)
  await until('the node is ready', readiness)
}

/** Returns a height for a motion of the town. The notice of ten blocks must remain when the motion arrives. */
export async function fetchNextHeight(stage: ReleaseStage): Promise<number> {
  return (await statusOf(stage.path('town/node-1'))).height + 30
}

/** Saves one of the codes in a file, from 0, and returns the name of the new file. */
export function codeOf(stage: ReleaseStage, file: string, place: number): string {
  const name = `${file.replaceAll('/', '-')}-${place}.txt`
  stage.write(name, codesIn(stage.path(file))[place] ?? '')
  return name
}

/** The clerk holds the plain election, and begins to write another one. */
export async function workAtTheDesk(stage: ReleaseStage, network: string): Promise<DeskIds> {
  const browser = await theDesk(stage)
  const send = async (...form: Parameters<DeskBrowser['send']>): Promise<string> => {
    const { status, text } = await browser.send(...form)
    assert.equal(status, 200, text)
    return text
  }
  await send('network', { address: addressOf('pages'), id: network })
  for (const [office, key] of Object.entries({ administrator: 'administrator', registrar: 'registrar-1' })) {
    const file = readFileSync(stage.path(`town/${key}.key`))
    await send('key', { office, does: 'take', file, 'file-passphrase': PASSPHRASE })
  }
  const day = atHour(0).slice(0, 10)
  const times = {
    'opens-date': day,
    'opens-time': '02:00',
    'closes-date': day,
    'closes-time': '12:00',
    zone: 'UTC',
  }
  const election = await aDraftAtTheDesk(browser, {
    name: 'plain',
    ...times,
    paper: 'yes',
    paperPlace: 'Town hall',
  })
  await send('publish', { election, name: 'plain', passphrase: PASSPHRASE, proofreader: 'Ben' })
  const { text: offered } = await previewList(browser, {
    election,
    list: readFileSync(stage.path('voters.csv')),
  })
  await send('voters', { election, does: 'take', seen: /name="seen" value="(\w+)"/.exec(offered)?.[1] ?? '' })
  await send('codes', { election, passphrase: PASSPHRASE })
  await send('letters', {
    election,
    does: 'settings',
    language: 'en',
    page: addressOf('pages'),
    contact: 'Town hall',
  })
  const { text: letters } = await browser.open(`letters-file?election=${election}&batch=1`)
  const codes = [...new Set(letters.match(/\b\w{5}-\w{6}-\w{5}-\w{6}\b/g))]
  mkdirSync(stage.path('plain/voters'), { recursive: true })
  for (const voter of [0, 1] as const) stage.write(letterOf('plain', voter), codes[voter] ?? '')
  return { plain: election, unpublished: await aDraftAtTheDesk(browser, { name: 'unpublished' }) }
}

/** Checks that the desk still has its keys, draft, list and letters. */
export async function openTheDesk(browser: DeskBrowser, { plain, unpublished }: DeskIds): Promise<void> {
  for (const [page, text] of [
    ['keys', /You hold this role/],
    [`draft?election=${unpublished}`, /value="unpublished"/],
    [`voters?election=${plain}`, /3 voters/],
    [`letters-file?election=${plain}&batch=1`, /Ada.*Town hall.*Ben/s],
  ] as const)
    assert.match((await browser.open(page)).text, text)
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
