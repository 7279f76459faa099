/** Adds to the town the files that `../stored-data.test.ts` reads without carrying the story on. */
import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withTpm } from '../../support/programs/tpm.ts'
import { restartNode } from './founding.ts'
import { HOME, PASSPHRASE as passphrase, SIGNED } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { theDesk } from './steps.ts'

/** Leaves a backup, and a copy of the home with the notes of that backup and of a clean stop. */
export async function stopCleanly(stage: ReleaseStage): Promise<void> {
  await stage.stop()
  await stage.run(`backup ${HOME} --out ./node.backup`)
  cpSync(stage.path('town/node-1'), stage.path('stopped'), { recursive: true })
  await restartNode(stage)
}

/** The desk recounts a declared election, and saves its archive. It also saves the files for commands. */
export async function saveZips(stage: ReleaseStage): Promise<void> {
  const { lot, plain } = JSON.parse(stage.read('ids.json'))
  const browser = await theDesk(stage)
  await browser.post('unlock', { passphrase })
  await browser.send('result', { election: lot, does: 'recount' })
  writeFileSync(stage.path('archive.zip'), (await browser.open(`kept?election=${lot}&file=all`)).bytes)
  writeFileSync(stage.path('codes.zip'), (await browser.open(`register?election=${plain}&plain=codes`)).bytes)
}

/** Only its own TPM decrypts a passphrase, so the TPM's state is kept, too. Setup would need a booted systemd. */
export async function encryptPassphrase(stage: ReleaseStage): Promise<void> {
  const { encryptWithTpm } = await import(join(stage.program, '../../../apps/cli/tpm.ts'))
  await withTpm(stage.path('tpm'), () => stage.write('node.passphrase.tpm', encryptWithTpm(passphrase)))
}

/** A copy of the stopped home adds paper ballots to the ranking. Its archive lacks them, and so gets a `.status` file. */
export async function exportWithPaper(stage: ReleaseStage): Promise<void> {
  const home = '--home ./town/copy'
  cpSync(stage.path('stopped'), stage.path('town/copy'), { recursive: true })
  await stage.start(`start ${home}`)
  const { election: uuid } = JSON.parse(stage.read('ranked-shown.json'))
  stage.write('ranked-count.json', { ballots: 3, result: [[]], rankings: { 1: 'ranks.csv' } })
  await stage.run(`election paper ${uuid} ./ranked-count.json ${SIGNED.replace(HOME, home)}`, 'ranked')
  await stage.run(`export ${uuid} --out ./with-paper.bel ${home}`, 'ranked')
  await stage.stop()
  rmSync(stage.path('town/copy'), { recursive: true })
}
