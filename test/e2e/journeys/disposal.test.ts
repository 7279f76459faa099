import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { Colleague } from '../../support/journeys/colleague.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing, type TerminalUser } from '../../support/journeys/person.ts'
import { JourneyTown } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import type { Traces } from '../../support/storage/traces.ts'

const GUIDE = 'disposal'
const HOME = 'town/node-1'
/** A longer gap between two blocks would not count towards the 30 days. */
const STEP_MS = 23 * 3_600_000

describe('the guide to disposals', () => {
  journey(
    'disposal',
    'leads to homes without ballots and portraits, in a network that a new validator joins',
    async (clerk, colleague) => {
      const port = await reservePorts(5)
      const town = await found(clerk, colleague, port)
      const founder = await clerk.starts('psephos start --home DIR', 'has started')
      await town.hasBlock()
      await holdElection(clerk, colleague, town)
      const { ada, others } = await collectTraces(clerk, colleague)
      const all = new Map([...ada, ...others])
      const search = (folder: string): Promise<readonly string[]> => colleague.searches(folder, all)
      const isErased = (folder: string, left: Traces = new Map()): Promise<void> =>
        until(`${folder} is erased`, async () => `${await search(folder)}` === `${[...left.keys()]}`)
      assert.deepEqual(await search(HOME), [...all.keys()])

      await clerk.follows(GUIDE, 'remove-file', AGREE)
      await isErased(HOME, others)
      await colleague.runs('psephos election files UUID --out without-ada --home DIR')
      await colleague.sees(/Ada.*removed.*Bo/)
      await town.closes()
      await town.reaches('tallied')
      await colleague.follows('ending', 'election declare')
      await saveDossier(clerk, colleague, town)
      await clerk.runs('psephos backup --home DIR --out backups/old')

      await dispose(clerk, colleague, town)
      await isErased(HOME)
      await clerk.runs('psephos backup --home DIR --out backups/new')
      assert.deepEqual([await search('backups/old'), await search('backups/new')], [[...others.keys()], []])
      await namesOldBackup(colleague)
      await clerk.runs('psephos receipt check receipt.json --genesis genesis.json')
      await clerk.sees(/The receipt is genuine.*disposed of.*Only a saved dossier/)

      await admitTheatre(clerk, port + 3)
      assert.deepEqual(await search('theatre'), [])

      // The founder's machine is lost. From here on, each block needs the votes of both validators.
      await founder.interrupt()
      await clerk.runs('mv DIR lost')
      await clerk.runs('psephos restore backups/old --home DIR')
      assert.deepEqual(await search(HOME), [...others.keys()])
      await clerk.starts('psephos start --home DIR', 'has started')
      await isErased(HOME)
      const { height } = await fetchStatus(clerk)
      await until('both validators sign', async () => (await fetchStatus(clerk)).height > height + 3)
      await namesOldBackup(colleague)

      await colleague.runs('psephos verify dossier.zip --genesis genesis.json')
      await colleague.runs('psephos receipt verify receipt.json --genesis genesis.json')
      await colleague.runs('psephos receipt check receipt.json --genesis genesis.json')
      await colleague.sees(/valid signatures.*validators have changed.*Only a saved dossier/)

      await town.drafts({}, colleague)
      await publishRoll(colleague, town, 'next')
      await colleague.runs(voting('next/voters/1-Cy.txt', 'next.json'), ...choosing('Yes'))
      await town.closes()
      await town.reaches('tallied')
      await colleague.runs('psephos election result UUID --home theatre')
      await colleague.sees(/Yes 1 /)
      assert.deepEqual([await search(HOME), await search('theatre')], [[], []])
    },
  )
})

async function found(clerk: TerminalUser, colleague: Colleague, port: number): Promise<JourneyTown> {
  const { computer } = clerk
  await colleague.runs(`psephos testnet town --validators 1 --registrars 1 --pages --base-port ${port}`)
  const genesis = JSON.parse(computer.read('town/genesis.json'))
  const parameters = { ...genesis.parameters, noticeBlocks: 2, heartbeatMs: 250 }
  for (const folder of ['.', 'town', HOME])
    computer.write(`${folder}/genesis.json`, JSON.stringify({ ...genesis, parameters }))
  await clerk.runs('cp -p town/*.key . && cp -p registrar-1.key registrar.key && mkdir backups')
  clerk.uses({ DIR: HOME, 'node-2': 'node-1' })
  return new JourneyTown(clerk, HOME)
}

const voting = (letter: string, receipt: string): string =>
  `psephos vote UUID --credential ${letter} --receipt ${receipt} --genesis genesis.json`

async function publishRoll(colleague: Colleague, town: JourneyTown, folder: string): Promise<void> {
  await colleague.runs(`psephos credentials generate --voters voters.csv --election UUID --out ${folder}`)
  await colleague.runs(`psephos roll publish UUID ${folder}/roll.json --key registrar.key --home DIR`)
  await town.opens()
}

async function holdElection(clerk: TerminalUser, colleague: Colleague, town: JourneyTown): Promise<void> {
  const answers = ['Ada', 'Bo'].map((name) => ({
    name,
    picture: `${name}.png`,
    statement: `${name} will build the bridge.`,
  }))
  for (const [seed, { picture }] of answers.entries()) await colleague.drawsPortrait(picture, seed)
  clerk.computer.write('voters.csv', 'name\nCy\nDee\nEve\n')
  await town.drafts({ name: 'Mayor', questions: [{ question: 'Who?', answers, min: 1, max: 1 }] }, colleague)
  await publishRoll(colleague, town, 'letters')
  await colleague.runs(voting('letters/voters/1-Cy.txt', 'receipt.json'), ...choosing('Bo'))
  await colleague.runs(voting('letters/voters/2-Dee.txt', 'second.json'), ...choosing('Bo'))
}

/** Takes bytes from the published portraits and from the exported ballots. */
async function collectTraces(
  { computer }: TerminalUser,
  colleague: Colleague,
): Promise<Record<'ada' | 'others', Traces>> {
  const read = (path: string): Buffer => readFileSync(join(computer.home, path))
  await colleague.runs('psephos election files UUID --out published --home DIR')
  const [ada, bo] = (await colleague.sees(/certified files: (.*)/))
    .match(/[^\s,]+\.(?:jpg|webp|png)/g)!
    .map((name) => read(`published/${name}`).subarray(4000, 4032))
  await colleague.runs('psephos export UUID --out open.bel --genesis genesis.json')
  const ciphertexts = [...computer.read('open.bel').matchAll(/"beta":"([0-9a-f]{64})"/g)]
  assert.equal(ciphertexts.length, 4)

  const others = new Map([
    ["Bo's portrait", bo!],
    ["Bo's statement", Buffer.from('Bo will build the bridge.')],
    ...ciphertexts.map(([, hex], index) => [`ciphertext ${index}`, Buffer.from(hex!, 'hex')] as const),
  ])
  return { ada: new Map([["Ada's portrait", ada!]]), others }
}

async function saveDossier(clerk: TerminalUser, colleague: Colleague, town: JourneyTown): Promise<void> {
  const desk = await clerk.starts('psephos desk', 'secret:')
  const browser = await colleague.opensDesk((await desk.sees(/secret: (http\S+) \S/))[1]!)
  const election = clerk.fill('UUID')
  const id = (await clerk.runs('sha256sum genesis.json')).match(/[0-9a-f]{64}/)![0]
  await browser.send('network', { address: town.page, id })
  await browser.send('result', { election, does: 'recount' })
  const { bytes, text } = await browser.open(`kept?election=${election}&file=all`)
  assert.ok(text.startsWith('PK'), text)
  clerk.computer.write('dossier.zip', bytes)
  await desk.interrupt()
}

async function dispose(clerk: TerminalUser, colleague: Colleague, town: JourneyTown): Promise<void> {
  const hold = 'psephos election hold UUID --reason "An appeal" --key registrar.key --home DIR'
  await clerk.runs(hold, AGREE)
  await colleague.isRefused(clerk.looksUp(GUIDE, 'election dispose'), 'An appeal')
  await clerk.runs('psephos governance propose lift-hold UUID --reason "It has failed" --home DIR', AGREE)
  await takesEffect(clerk)
  await clerk.follows(GUIDE, 'election dispose', AGREE)

  const { computer } = clerk
  const isDisposed = async (): Promise<boolean> => {
    const answer = await fetch(`${town.page}api/elections/${clerk.fill('UUID')}.json`)
    return JSON.parse(await answer.text()).disposal.state === 'done'
  }
  const passStep = async (): Promise<void> => {
    const time = computer.now() + STEP_MS
    computer.skipTo(time)
    await until('the network has a new block', async () => (await fetchStatus(clerk)).blockTime >= time)
  }
  for (let step = 1; step <= 31; step++) await passStep()
  assert.equal(await isDisposed(), false)
  await passStep()
  await until('the disposal takes effect', isDisposed)
  await clerk.isRefused('psephos governance hold UUID --reason "Too late" --home DIR', 'disposed of')
}

function namesOldBackup(colleague: Colleague): Promise<void> {
  return until('the status names only the old backup', async () =>
    /hold disposed elections[^:]*: \S+backups\/old\. /.test(
      (await colleague.runs('psephos status --home DIR')).replace(/\s+/g, ' '),
    ),
  )
}

async function admitTheatre(clerk: TerminalUser, port: number): Promise<void> {
  await clerk.runs(
    `psephos init --home theatre --name Theatre --listen /ip4/127.0.0.1/tcp/${port} --unencrypted`,
  )
  await clerk.runs('psephos genesis join --newcomer --home theatre genesis.json')
  const theatre = await clerk.starts(clerk.terminal.advice('psephos start'), 'has started')
  await theatre.sees('state installed')
  await theatre.sees('history fetched')
  await clerk.runs('psephos governance propose join theatre/card.json --home DIR')
  await takesEffect(clerk)
}

async function fetchStatus({ computer }: TerminalUser): Promise<Record<'height' | 'blockTime', number>> {
  const { httpListen } = parse(computer.read(`${HOME}/node.yaml`))
  const status = await fetch(`http://${httpListen}/status`, { headers: { connection: 'close' } })
  return JSON.parse(await status.text())
}

/** Waits for a block after the height of the decision that the proposer sees. */
async function takesEffect(proposer: TerminalUser): Promise<void> {
  const height = Number(await proposer.sees(/from height (\d+) on/))
  await until('the decision takes effect', async () => (await fetchStatus(proposer)).height > height)
}
