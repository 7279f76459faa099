/** A neighbouring village begins alone with `psephos setup`, and invites a clerk and a school. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { until } from '../../support/processes/processes.ts'
import { PASSPHRASE, PORTS } from './plan.ts'
import type { ReleaseStage } from './stage.ts'
import { theDesk } from './steps.ts'

const START = 'start --home ./village --passphrase-file ./village.passphrase'

const optionsOf = (name: 'village' | 'school'): string =>
  `--home ./${name} --name ${name} --port ${PORTS[name]} --domain 127.0.0.1:${PORTS[`${name}Pages`]} ` +
  '--tls none --service none --yes'

/** Leaves an invitation, and a clerk's reply that is not admitted yet. */
export async function prepareVillage(stage: ReleaseStage): Promise<void> {
  const { network } = await stage.run<{ network: string }>(
    `setup alone --network Votes --notice 2 --backup none ${optionsOf('village')}`,
  )
  await stage.start(START)
  await until('the village invites', () =>
    stage.run('invite --home ./village --out ./invitation.json').catch(() => undefined),
  )
  const browser = await theDesk(stage, 'village-desk')
  const form = { invitation: readFileSync(stage.path('invitation.json')), id: network }
  await until(
    'the village has a block',
    async () => (await browser.send('invitation', form)).page === 'reply' || undefined,
  )
  const keys = { offices: 'both', name: 'Clerk', passphrase: PASSPHRASE, again: PASSPHRASE }
  const [check] = /(?:[0-9a-f]{4} ){7}[0-9a-f]{4}/.exec((await browser.send('reply', keys)).text)!
  writeFileSync(stage.path('reply.json'), (await browser.open('reply-file')).bytes)
  stage.write('village.json', { network, check: check.replaceAll(' ', '') })
}

/** Goes on with the stored passphrase and choices, the reply and the invitation. */
export async function carryOnVillage(stage: ReleaseStage): Promise<void> {
  const { network, check } = JSON.parse(stage.read('village.json'))
  await stage.start(START)
  assert.equal((await stage.run<{ waitsFor: string }>('setup --home ./village')).waitsFor, 'clerk')
  await stage.run(`admit ./reply.json --check ${check} --home ./village --yes`)
  const browser = await theDesk(stage, 'village-desk')
  await until(
    'the clerk is admitted',
    async () => /You are admitted/.test((await browser.open('reply')).text) || undefined,
  )
  await stage.run(
    `setup join --invitation ./invitation.json --id ${network} --backup none ${optionsOf('school')}`,
  )
  assert.equal(stage.read('school/genesis.json'), stage.read('village/genesis.json'))
}
