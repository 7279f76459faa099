/** What the clerk and the voters do, in a browser that verifies the hosts' certificates. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { type BrowserClerk, PASSPHRASE } from '../../../support/browser/clerk.ts'
import { until } from '../../../support/processes/processes.ts'
import { bringList, makeCodes, printLetters, publish, saved, say, toTasks } from '../steps.ts'
import { aTelephone, voteByTelephone } from '../voters.ts'
import type { NamespaceHost } from './internet.ts'
import { admit, type HostsSetup, PATIENCE_MS } from './operators.ts'

const ELECTION = { name: 'The old bridge', begins: 1, ends: 3 }

/** The clerk opens the invitation and replies. The validators admit the clerk, who then copies the keys. */
export async function inviteClerk(
  clerk: BrowserClerk,
  validators: readonly NamespaceHost[],
  { invitation, network }: HostsSetup,
): Promise<void> {
  const { page } = clerk
  await clerk.click('I have an invitation')
  await page.getByLabel('Invitation', { exact: true }).setInputFiles(invitation)
  await clerk.type('Network id or present id', network)
  await clerk.click('Connect')
  for (const [name, text] of Object.entries({
    name: 'Town clerk',
    passphrase: PASSPHRASE,
    again: PASSPHRASE,
  }))
    await page.locator(`input[name=${name}]`).fill(text)
  await clerk.click('Continue')
  await admit(validators, await saved(clerk, 'Save the reply'), await page.locator('main .id').innerText())
  const isAdmitted = async (): Promise<true | undefined> => {
    await page.reload()
    return (await page.getByText('You are admitted').isVisible()) || undefined
  }
  await until('the clerk is admitted', isAdmitted, PATIENCE_MS, 2000)
  await clerk.click('Continue')
  for (const office of ['administrator', 'registrar']) {
    const copy = await saved(clerk, `Save the ${office}'s key`)
    await page.getByLabel('The copy on the USB stick').setInputFiles(copy)
    await clerk.click('Check this copy')
  }
  say('the clerk has opened the invitation, and is admitted')
}

export interface HostsElection {
  readonly uuid: string
  readonly codes: readonly string[]
}

export async function prepareElection(
  clerk: BrowserClerk,
  directory: string,
  voters: number,
): Promise<HostsElection> {
  const list = join(directory, 'voters.csv')
  writeFileSync(list, ['Name', ...Array.from({ length: voters }, (_, i) => `Voter ${i + 1}`)].join('\n'))
  await publish(clerk, ELECTION)
  await bringList(clerk, list, voters)
  await makeCodes(clerk)
  await toTasks(clerk, ELECTION.name)
  const uuid = new URL(clerk.page.url()).searchParams.get('election') ?? ''
  const codes = await printLetters(clerk)
  say('the clerk has published an election, and printed its letters')
  return { uuid, codes }
}

/** One voter votes at each host: the first one No, the others Yes. */
export async function voteAndCount(
  clerk: BrowserClerk,
  hosts: readonly NamespaceHost[],
  { uuid, codes }: HostsElection,
): Promise<void> {
  const browser = clerk.page.context().browser()!
  const api = `https://${hosts.at(-1)!.domain}/api/elections/${uuid}`
  const observer = await aTelephone(browser, `${api}.json`)
  const untilPhase = (phase: string): Promise<unknown> => {
    const look = async (): Promise<true | undefined> =>
      (await (await observer.reload())!.json()).phase === phase || undefined
    return until(`the election is ${phase}`, look, PATIENCE_MS, 2000)
  }
  await untilPhase('open')
  for (const [i, { domain }] of hosts.entries()) {
    const link = letterLink(`https://${domain}/`, uuid, codes[i]!)
    const page = await voteByTelephone(browser, link, i === 0 ? 'No' : 'Yes')
    const site = await (await page.goto(`https://${domain}/site.json`))!.json()
    assert.equal(site.hosts.length, hosts.length, `the pages of ${domain} know all hosts`)
    await page.context().close()
    say(`a ballot is cast at https://${domain}/`)
  }
  await untilPhase('tallied')
  const { questions } = await (await observer.goto(`${api}/result.json`))!.json()
  const answers: readonly { answer: string; sum: number }[] = questions[0].answers
  const result = answers.filter(({ sum }) => sum > 0).map(({ answer, sum }) => `${answer} ${sum}`)
  assert.deepEqual(result, [`Yes ${hosts.length - 1}`, 'No 1'])
  say(`the result: ${result.join(', ')}`)
}
