/**
 * Adds to the town of `strikes.ts`: layout 3 of declarations, a desk with a replaced key, and the
 * files of processes that were killed. The node has turnouts apart from their records, and another has a consent.
 */
import { strict as assert } from 'node:assert'
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs'
import { lockFileOf } from '../../../apps/desk/instance-lock.ts'
import { OperatorConsent } from '../../../node/home/consent.ts'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { allFields } from '../../support/desk/draft-editor.ts'
import { until } from '../../support/processes/processes.ts'
import { LANGUAGES, publish } from './declared.ts'
import { restartNode } from './founding.ts'
import { addressOf, HOME, letterOf, PORTS, PASSPHRASE as passphrase, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf, theDesk } from './steps.ts'

const PAIR = ['pair/node-1', 'pair/node-2'] as const
const CONSENT = 'pair/node-1/data/consent'

/** Both validators of another network are restored from backups, and are killed just after a consent. */
export async function killAfterConsent(stage: ReleaseStage): Promise<void> {
  const startBoth = (): Promise<unknown> =>
    Promise.all(PAIR.map((home) => stage.start(`start --home ./${home}`)))
  await stage.run(`testnet ./pair --validators 2 --base-port ${PORTS.village}`, 'pair')
  await startBoth()
  await until('the pair has a block', async () => {
    const { height } = await stage
      .run<{ height: number }>(`status --home ./${PAIR[0]}`, 'pair')
      .catch(() => ({ height: 0 }))
    return height > 1 || undefined
  })
  await stage.stop()

  for (const home of PAIR) {
    await stage.run(`backup --home ./${home} --out ./${home}.backup`)
    rmSync(stage.path(home), { recursive: true })
    await stage.run(`restore ./${home}.backup --home ./${home}`)
  }
  await startBoth()

  const { block } = await until('node 1 waits', () => new OperatorConsent(stage.path(PAIR[0])).loadRequest())
  const confirming = stage.run(`repair --home ./${PAIR[0]} --confirm-block ${block} --yes`, 'consent')
  await until('the consent is recorded', async () => existsSync(stage.path(CONSENT)) || undefined)
  await stage.kill()
  await confirming
}

/** The old command's consent is valid for the wait that it answered, and this release would write the same. */
export async function readConsent(stage: ReleaseStage): Promise<void> {
  const consent = new OperatorConsent(stage.path(PAIR[0]))
  const wait = (await consent.loadRequest()) ?? assert.fail('the wait cannot be read')
  assert.deepEqual(wait, JSON.parse(stage.read(`${PAIR[0]}/data/copy-wait`)))
  assert.equal(await consent.isLastBlockConfirmed(wait), true)

  const old = stage.read(CONSENT)
  await consent.confirmLastBlock(wait)
  assert.equal(stage.read(CONSENT), old)
}

/** In a copy of the desk's folder, the clerk puts the registrar's key aside, and with it the encrypted codes. */
export async function putKeyAside(stage: ReleaseStage): Promise<void> {
  await restartNode(stage)
  cpSync(stage.path('desk'), stage.path('keyless-desk'), { recursive: true })
  const browser = await theDesk(stage, 'keyless-desk')
  const { text } = await browser.open('replace-key?office=registrar')
  await browser.post('replace-key', { ...allFields(text), does: 'aside' })
}

export async function takeKeyBack(stage: ReleaseStage): Promise<void> {
  const { plain: election } = JSON.parse(stage.read('ids.json'))
  assert.match(readdirSync(stage.path(`keyless-desk/elections/${election}`)).join(), /old-key-/)

  const browser = await theDesk(stage, 'keyless-desk')
  await browser.post('replace-key', { does: 'reopen', old: passphrase })
  await browser.post('unlock', { passphrase })
  const { text } = await browser.open(`register?election=${election}&plain=codes`)
  assert.ok(text.includes(stage.read(letterOf('plain', 0))), text)
}

/**
 * Goes from hour 4.8 to hour 5.3. A paper ballot without a strike meets the quorum, which needs layout 3. A
 * ranking is counted, too.
 */
export async function declareByBallots(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const terms = { opensAt: atHour(5), closesAt: atHour(5.2), paper: true, quorum: 'at least 2 voters' }
  const { id } = await publish(stage, 'quorum', terms)
  const questions = [{ question: 'Where?', answers: ['North', 'East'], method: 'schulze' }]
  const { id: ranked } = await publish(stage, 'ranked', { ...terms, quorum: undefined, questions })
  setHour(5)
  await stage.reach(HOME, 'open', id, ranked)
  for (const voter of [0, 1, 2])
    await stage.run(voting(ranked, codeOf(stage, 'ranked/credentials.csv', voter), '[[2,1]]'))
  await stage.run(voting(id, codeOf(stage, 'quorum/credentials.csv', 0), '[[1,0]]'))

  setHour(5.3)
  await stage.reach(HOME, 'closed', id, ranked)
  for (const uuid of [id, ranked]) await stage.run(`election release ${uuid} ${SIGNED}`, 'quorum')
  await stage.reach(HOME, 'tallied', id, ranked)
  await stage.run(`export ${ranked} --out ./ranked.bel ${HOME}`, 'ranked')
  await stage.run(`election paper ${id} ./sealed-count.json ${SIGNED}`, 'quorum')
  await stage.run(`election declare ${id} --accept-difference --reason Unlisted ${SIGNED}`, 'quorum')
  for (const language of LANGUAGES) {
    const file = `./declarations/quorum-${language}.html`
    await stage.run(`records ${id} --declaration ${file} --language ${language} ${HOME}`, 'declaration')
  }
}

/** Goes from hour 5.3 to hour 5.5. The node and the desk get SIGKILL after the second ballot of an election. */
export async function killDuringVoting(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const { id } = await publish(stage, 'crash', { opensAt: atHour(5.5), closesAt: atHour(8) })
  stage.write('crash-id.txt', id)
  await stage.start(`desk ./desk --port ${PORTS.desk}`)

  setHour(5.5)
  await stage.reach(HOME, 'open', id)
  for (const voter of [0, 1])
    await stage.run(`${vote(stage, voter, '[[1,0]]')} --receipt ./crash-${voter}.receipt`, 'receipt')
  await stage.kill()
}

/** The node starts without a repair and has both ballots. Ben changes his vote, and Cy votes. */
export async function voteAfterCrash(stage: ReleaseStage): Promise<void> {
  assert.ok(existsSync(lockFileOf(stage.path('desk'))))

  await restartNode(stage)
  for (const voter of [0, 1]) await stage.run(`receipt check ./crash-${voter}.receipt ${HOME}`, 'crash')
  for (const voter of [1, 2]) await stage.run(vote(stage, voter, '[[0,1]]'))
  await stage.stop()
}

/** Goes on from hour 9. */
export async function countAfterCrash(stage: ReleaseStage): Promise<void> {
  const id = stage.read('crash-id.txt')
  await stage.reach(HOME, 'closed', id)
  await stage.run(`election release ${id} ${SIGNED}`)
  await stage.reach(HOME, 'tallied', id)
  assert.deepEqual(await stage.outcome(HOME, id, 'crash'), [[1, 2]])
  await stage.run(`verify ${id} ${HOME}`, 'crash')
  await stage.get('node /history', `${addressOf('http')}history`)
}

function vote(stage: ReleaseStage, voter: number, answers: string): string {
  return voting(stage.read('crash-id.txt'), codeOf(stage, 'crash/credentials.csv', voter), answers)
}
