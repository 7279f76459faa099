/**
 * Adds to the town of `founding.ts`: a strike that is taken back, one
 * file with the receipts of two ballot papers, a trustee's folder `decrypted/`, and a desk's encrypted files.
 */
import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_SHARED_RECORD_BYTES } from '../../../node/home/limits.ts'
import { DECRYPTED_PATH, openDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { atHour, type SetHour } from '../../support/basics/shifted-clock.ts'
import { publish } from './declared.ts'
import { GENESIS, restartNode } from './founding.ts'
import { HOME, letterOf, MOTION, PASSPHRASE as passphrase, SIGNED, voting } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { codeOf, theDesk } from './steps.ts'

const NODE = 'town/node-1'
const REGISTER = '--register ./reconciled/register.csv'

type Ids = Readonly<Record<'reconciled' | 'ballotPapers', string>>

/** Goes from hour 4 to hour 4.8. Ada and Ben have voted online, and are both struck off. */
export async function prepareStrikes(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const opensAt = atHour(4.4)
  const papers = ['Bridge', 'Wall'].map((name) => ({ name, questions: [MOTION] }))
  const [{ id: reconciled }, series] = await Promise.all([
    publish(stage, 'reconciled', { opensAt, closesAt: atHour(8), paper: true, reconcile: true }),
    publish(stage, 'two-papers', { opensAt, closesAt: atHour(4.7), questions: undefined, papers }),
  ])
  stage.write('ids-6.json', { reconciled, ballotPapers: series.id } satisfies Ids)
  const uuids = series.parts.map(({ election }) => election)

  setHour(4.4)
  await stage.reach(HOME, 'open', reconciled, ...uuids)
  for (const voter of [0, 1])
    await stage.run(voting(reconciled, codeOf(stage, 'reconciled/credentials.csv', voter), '[[1,0]]'))
  stage.write('struck.csv', 'name\nAda\nBen\n')
  await stage.run(`roll strike ${reconciled} ./struck.csv ${REGISTER} ${SIGNED}`, 'reconciled')
  await voteOnEachPaper(stage, uuids)

  fillSharedRecord(stage)
  setHour(4.8)
  await stage.reach(HOME, 'closed', ...uuids)
  await stage.run(`election release ${series.id} ${SIGNED}`)
  await stage.reach(HOME, 'tallied', ...uuids)
}

/** The release's library joins the receipts, because its command does so only at a terminal. */
async function voteOnEachPaper(stage: ReleaseStage, uuids: readonly string[]): Promise<void> {
  const code = codeOf(stage, 'two-papers/credentials.csv', 0)
  for (const uuid of uuids)
    await stage.run(`${voting(uuid, code, '[[1,0]]')} --receipt ./${uuid}.receipt`, 'receipt')
  const { joinReceipts } = await import(join(stage.program, '../../library/node/client.js'))
  stage.write('two-papers.receipt', joinReceipts(uuids.map((uuid) => stage.read(`${uuid}.receipt`))))
}

/** Adds made-up elections to `decrypted.json`, so that the trustee goes on in `decrypted/`. */
function fillSharedRecord(stage: ReleaseStage): void {
  const file = join(NODE, DECRYPTED_PATH)
  const { decryptions, ...rest } = JSON.parse(stage.read(file))
  while (JSON.stringify(decryptions).length < MAX_SHARED_RECORD_BYTES)
    decryptions.push({ ...decryptions[0], election: `Filler${decryptions.length}` })
  stage.write(file, { ...rest, decryptions })
}

/** Goes on from hour 7. */
export async function carryOnStrikes(stage: ReleaseStage, setHour: SetHour): Promise<void> {
  const { reconciled, ballotPapers }: Ids = JSON.parse(stage.read('ids-6.json'))
  await restartNode(stage)
  await stage.run(`receipt verify ./two-papers.receipt ${GENESIS} --checkpoint ./checkpoint.json`, 'papers')
  await stage.run(`receipt check ./two-papers.receipt ${HOME}`, 'papers')
  await stage.run(`election declare ${ballotPapers} ${SIGNED}`, 'papers')
  await assertNoSecondTally(stage)
  await openEncryptedFiles(stage)
  stage.write('wrong.csv', 'name\nAda\n')
  await stage.run(`roll unstrike ${reconciled} ./wrong.csv --reason Mistake ${REGISTER} ${SIGNED}`)

  setHour(9)
  await stage.reach(HOME, 'closed', reconciled)
  stage.write('reconciled-count.json', { ballots: 1, result: [[0, 1]] })
  await stage.run(`election paper ${reconciled} ./reconciled-count.json ${SIGNED}`, 'reconciled')
  await stage.run(`election release ${reconciled} ${SIGNED}`, 'reconciled')
  await stage.reach(HOME, 'tallied', reconciled)
  assert.deepEqual(await stage.outcome(HOME, reconciled, 'reconciled'), [[1, 0]])
  await stage.run(`election declare ${reconciled} ${SIGNED}`, 'reconciled')
  for (const command of ['election show', 'records', 'verify'])
    await stage.run(`${command} ${reconciled} ${HOME}`, 'reconciled')
}

/** The records in `decrypted/` still keep the trustee from decrypting another tally of their elections. */
async function assertNoSecondTally(stage: ReleaseStage): Promise<void> {
  const folder = join(NODE, 'trustee/decrypted')
  const recorded = readdirSync(stage.path(folder)).flatMap(
    (name) => JSON.parse(stage.read(join(folder, name))).decryptions,
  )
  assert.ok(recorded.length >= 2)
  for (const decryption of recorded)
    await assert.rejects(
      openDecryptionRecords(stage.path(NODE)).recordDecryption({ ...decryption, hash: 'ff' }),
      /was decrypted, so ff is refused/,
    )
}

/** The desk shows its encrypted codes and register, and gets both back from the backup. */
async function openEncryptedFiles(stage: ReleaseStage): Promise<void> {
  const { plain: election } = JSON.parse(stage.read('ids.json'))
  const folder = `desk/elections/${election}/credentials`
  assert.match(stage.read(`${folder}/credentials.csv`), /^psephos\/encrypted\/1 codes\n/)
  assert.match(stage.read(`${folder}/register.csv`), /^psephos\/encrypted\/1 register\n/)
  const browser = await theDesk(stage)
  await browser.post('unlock', { passphrase })
  const assertCodes = async (): Promise<void> => {
    const { text } = await browser.open(`register?election=${election}&plain=codes`)
    assert.ok(text.includes(stage.read(letterOf('plain', 0))), text)
  }
  await assertCodes()

  rmSync(stage.path(folder), { recursive: true })
  await browser.post('restore', { election, passphrase, file: readFileSync(stage.path('backup.psephos')) })
  await assertCodes()
}
