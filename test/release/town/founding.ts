/**
 * Founds the town. A validator has left, the other has month keys, and two registrars pass files between their
 * desks. It is left at hour 4 with declared and open elections.
 */
import { strict as assert } from 'node:assert'
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { openHandover } from '../../../apps/office/acts/handover.ts'
import { trustOf } from '../../../apps/office/network/connection.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import type { DeskBrowser } from '../../support/desk/desk.ts'
import { agreeToColumns } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { seenIn } from '../../support/desk/registrar.ts'
import { psephos, until } from '../../support/processes/processes.ts'
import { declareEachShape, publish } from './declared.ts'
import { addressOf, HOME, PORTS, PASSPHRASE as passphrase, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf, openTheDesk, queryTheNode, theDesk, untilReady, workAtTheDesk } from './steps.ts'

const SECOND = '--home ./town/node-2'
export const GENESIS = '--genesis ./town/genesis.json'
const BACKUP = '--backup-passphrase-file ./passphrase.txt'

type Ids = Readonly<Record<'network' | 'plain' | 'scaled' | 'lot' | 'poll' | 'meeting', string>>

/** Founds the town, and leaves its processes running. */
export async function foundTown(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const network = await found(stage)
  stage.write('voters.csv', 'name\nAda\nBen\nCy\n')
  stage.write('members.csv', 'name\nAda\nBen\nCy\nDee\n')
  stage.write('shares.csv', 'name;Share\nAda;1234,5\nBen;0,25\nCy;7\n')
  stage.write('ranks.csv', 'North,East\n1,2\n2,1\n2,1\n')
  await stage.run('count ./ranks.csv --method schulze --save-mapping ./ranks.mapping.json')
  const atTheDesk = await workAtTheDesk(stage, network)
  const plain = atTheDesk.plain
  const key = await loadKey(stage.path('town/registrar-1.key'), 'registrar', async () => passphrase)
  const roll = plainCodes(stage.path('desk'), plain, '', key)
  const compared = `${roll}/roll.json --register ${roll}/register.csv --voters ./voters.csv --accept-disclosure`
  await stage.run(`roll sign ${plain} ${compared} --key ./town/registrar-2.key --yes ${HOME}`)
  const { id: scaled } = await publish(stage, 'scaled', { weightScale: 100, closesAt: atHour(6) })
  stage.write('ids.json', {
    network,
    scaled,
    ...atTheDesk,
    ...(await declareEachShape(stage, setHour)),
  })
  await stage.run(`${vote(stage, scaled, 0, '[[1,0]]')} --receipt ./scaled.receipt`, 'receipt')
}

/** Stops the desks too, because a folder has only one desk at a time. */
export async function restartNode(stage: ReleaseStage): Promise<void> {
  await stage.stop()
  await stage.start(`start ${HOME}`)
  await untilReady(stage)
}

async function found(stage: ReleaseStage): Promise<string> {
  const options = `--validators 2 --registrars 2 --pages --base-port ${PORTS.pages - 4}`
  const { network } = await stage.run<{ network: string }>(`testnet ./town ${options}`)
  stage.write('passphrase.txt', passphrase)
  await Promise.all([HOME, SECOND].map((home) => stage.start(`start ${home}`)))
  await untilReady(stage)
  const { motion } = await stage.run<{ motion: string }>(`governance propose leave node-2 --at 35 ${HOME}`)
  await stage.run(`governance approve ${motion} ${SECOND}`)
  const file = 'town/node-1/checkpoint.json'
  await until('node 2 has left', async () =>
    existsSync(stage.path(file)) ? JSON.parse(stage.read(file)).changes[0] : undefined,
  )
  copyFileSync(stage.path(file), stage.path('checkpoint.json'))
  await stage.stop()
  // The story asks for health and metrics at the port that node 2 had.
  const settings = 'town/node-1/node.yaml'
  stage.write(settings, stage.read(settings).replace(`:${PORTS.http - 1}`, `:${PORTS.http}`))
  await stage.run(`trustee backup --out ./months.backup ${BACKUP} ${HOME}`)
  await stage.start(`start ${HOME}`)
  await untilReady(stage)
  return network
}

function vote(stage: ReleaseStage, uuid: string, voter: number, answers: string): string {
  return voting(uuid, codeOf(stage, 'scaled/credentials.csv', voter), answers)
}

/**
 * The first registrar strikes off Cy, and saves the files for the second one and copies of the keys. The desk
 * encrypts its files, and saves a backup of them.
 */
export async function saveAtTheDesk(stage: ReleaseStage): Promise<void> {
  const { plain: election }: Ids = JSON.parse(stage.read('ids.json'))
  await restartNode(stage)
  const browser = await theDesk(stage)
  await browser.post('unlock', { passphrase })
  const list = readFileSync(stage.path('on-paper.csv'))
  const { text } = await agreeToColumns(
    browser,
    await browser.send('paper', { election, does: 'bring', list }),
  )
  await browser.send('paper', { election, does: 'take', seen: seenIn(text) })
  await browser.send('strike', { election, passphrase })
  assert.match((await browser.open(`paper-file?election=${election}`)).text, /Cy/)
  writeFileSync(
    stage.path('backup.psephos'),
    (await browser.post('save-codes', { election, passphrase })).bytes,
  )
  for (const page of ['codes', 'paper']) {
    const { bytes } = await browser.send(page, { election, does: 'handover', passphrase })
    writeFileSync(stage.path(`${page}.psephos`), bytes)
  }
  for (const office of ['administrator', 'registrar']) {
    const { bytes: copy } = await browser.open(`key-file?office=${office}`)
    writeFileSync(stage.path(`${office}-copy.key`), copy)
    await browser.send('backup', { copy })
  }
}

/** Begins with all processes stopped. */
export async function carryOnTown(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const ids = JSON.parse(stage.read('ids.json'))
  await stage.run(`db check ${HOME}`)
  await stage.start(`start ${HOME}`)
  await untilReady(stage)
  await readFiles(stage, ids)
  const browser = await theDesk(stage)
  await browser.post('unlock', { passphrase })
  await openTheDesk(browser, ids)
  assert.doesNotMatch((await browser.open('elections')).text, /href="backup"/)
  await openRollFile(stage, ids)
  await workAtASecondDesk(stage, ids)
  await stage.run(vote(stage, ids.scaled, 1, '[[0,1]]'))

  setHour(7)
  await stage.reach(HOME, 'closed', ids.scaled)
  await stage.run(`election release ${ids.scaled} ${SIGNED}`)
  await stage.reach(HOME, 'tallied', ids.scaled)
  await stage.run(`election declare ${ids.scaled} ${SIGNED}`)
  assert.deepEqual(await stage.outcome(HOME, ids.scaled, 'scaled'), [[123_450, 25]])
  await askEverything(stage, ids)
}

async function readFiles(stage: ReleaseStage, { scaled }: Ids): Promise<void> {
  await stage.run(`receipt verify ./scaled.receipt ${GENESIS} --checkpoint ./checkpoint.json`)
  await stage.run(
    `verify ./declarations/lot-en.html ${GENESIS} --checkpoint ./checkpoint.json`,
    'declaration',
  )
  const { winners } = await stage.run<{ winners: unknown }>(
    'count ./ranks.csv --method schulze --mapping ./ranks.mapping.json',
  )
  assert.deepEqual(winners, ['East'])
  const list = '--voters ./shares.csv --mapping ./scaled/mapping.json --register ./scaled/register.csv'
  await stage.run(`roll check ./scaled/roll.json --election ${scaled} ${list} ${HOME}`)
  await stage.run(
    `trustee restore ./months.backup --home ./restored ${GENESIS} ${BACKUP} --old-is-stopped --unencrypted`,
  )
}

/** A new desk takes the copy of a key, and the first desk's paper voters. Its signature completes the strike. */
async function workAtASecondDesk(stage: ReleaseStage, { network, plain: election }: Ids): Promise<void> {
  const browser = await theDesk(stage, 'second-desk')
  const read = (name: string): Buffer => readFileSync(stage.path(name))
  const send: DeskBrowser['send'] = async (page, fields) => {
    const reply = await browser.send(page, fields)
    assert.equal(reply.status, 200, reply.text)
    return reply
  }
  await send('network', { address: addressOf('pages'), id: network })
  const keys = { administrator: 'administrator-copy.key', registrar: 'town/registrar-2.key' }
  for (const [office, key] of Object.entries(keys))
    await send('key', { office, does: 'take', file: read(key), 'file-passphrase': passphrase })
  await send('paper', { election, does: 'take-over', file: read('paper.psephos'), passphrase })
  await send('strike', { election, trust: 'yes', passphrase })
  const { paper } = await stage.run<{ paper: { struck: number } }>(`records ${election} ${HOME}`, 'struck')
  assert.equal(paper.struck, 1)
}

/** Opens the file with the roll as a desk does. No page takes it while the election is open. */
async function openRollFile(stage: ReleaseStage, { plain: election }: Ids): Promise<void> {
  const { networkId, genesis } = await trustOf({ genesis: stage.path('town/genesis.json') })
  const registrars = genesis.registrars.map(({ publicKey }) => publicKey)
  const privateKey = await loadKey(stage.path('town/registrar-2.key'), 'registrar', async () => passphrase)
  const key = { publicKey: registrars[1]!, privateKey }
  const file = readFileSync(stage.path('codes.psephos'))
  const parts = openHandover(file, { networkId, election, step: 'roll', registrars }, key)
  assert.deepEqual(Object.keys(parts).sort(), [
    'desk.json',
    'genesis.json',
    'register.csv',
    'roll.json',
    'voting-on-paper',
  ])
  assert.match(Buffer.from(parts['register.csv']!).toString(), /Ada/)
}

async function askEverything(stage: ReleaseStage, { lot, poll, meeting }: Ids): Promise<void> {
  for (const command of ['election show', 'election result', 'change list', 'records', 'verify'])
    await stage.run(`${command} ${lot} ${HOME}`, 'declared')
  for (const command of ['election result', 'verify']) await stage.run(`${command} ${poll} ${HOME}`, 'poll')
  await stage.run(`records ${lot} --declaration ./again.html ${HOME}`, 'declaration')
  await stage.run(`meeting show ${meeting} ${HOME}`)
  await stage.run(`trustee forget ${HOME}`)
  await queryTheNode(stage)
  for (const route of ROUTES)
    await stage.get(`pages /${route}`, addressOf('pages') + route.replace('UUID', lot).replace('POLL', poll))
  stage.write('forged.html', stage.read('again.html').replace('Kim', 'Tim'))
  for (const [line, code] of [
    [`verify ./forged.html ${GENESIS}`, 1],
    ['election declare', 2],
  ] as const)
    assert.equal((await psephos(stage.words(line), { program: stage.program })).exitCode, code, line)
}

const ROUTES: readonly string[] = [
  'site.json',
  'checkpoint.json',
  'api/elections.json',
  'api/elections.csv',
  'api/polls/POLL.json',
  'api/polls/POLL.csv',
  'api/elections/UUID.json',
  'api/elections/UUID/result.json',
  'api/elections/UUID/result.csv',
]
