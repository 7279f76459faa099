/**
 * Three communes ask one question, as Verneuil-sur-Seine, Vernouillet and Chapet did in October 2020: people
 * vote at home first, and then at the polling stations, 4,097 in all. The counts are theirs; how many came by
 * which way is not known, so here it is half of each. Each commune has a registrar and a desk of its own.
 */
import { strict as assert } from 'node:assert'
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { asResult } from '../../../client/error.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { aSettledDesk } from '../../browser/desk/settled.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aClerk, type BrowserClerk } from '../../support/browser/clerk.ts'
import { type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { psephos, psephosJson } from '../../support/processes/processes.ts'
import { skipToOpening, skipToResult, untilFrozen } from '../../support/processes/town.ts'
import { NewspaperChecks } from './newspaper.ts'
import { bringList, countPaper, makeCodes, printLetters, say, strikeTicked, toTasks } from './steps.ts'
import { castAll, checkReceipts, random, saveReceipt, voteByTelephone } from './voters.ts'

/** For and against. */
const COMMUNES: readonly (readonly [string, readonly [number, number]])[] = [
  ['Verneuil-sur-Seine', [450, 2006]],
  ['Vernouillet', [234, 1044]],
  ['Chapet', [1, 362]],
]
/** In the order of the ballot. */
const CHOICES = ['Blank', 'For', 'Against'] as const
const BLANK = 0
/** Who votes at home first and on paper afterwards: one in so many of those on paper. */
const TWICE = 10
/** Voters of each commune who use the voters' page; all others cast their ballots with the client. */
const TELEPHONES = 2
/**
 * Receipts of each commune that are checked in the page, and as many of voters who came to the polling
 * station afterwards. All are verified.
 */
const CHECKED = 20

export interface VerneuilSize {
  /** A part of the voters. */
  readonly scale: number
  readonly validators?: number
  /** A directory for what people read. */
  readonly out?: string | undefined
}

/** A commune at work. Voters on paper come after the others on its list. */
interface Commune {
  readonly name: string
  readonly uuid: string
  readonly clerk: BrowserClerk
  /** Choices of those who vote at home only, and of those who vote on paper, as places in the question. */
  readonly atHome: readonly number[]
  readonly onPaper: readonly number[]
}

interface Scene {
  readonly size: VerneuilSize
  readonly directory: string
  readonly network: PagesTown
  readonly browser: Browser
  readonly checks: NewspaperChecks
  readonly skipTo: SkipPagesTo
}

export function verneuil(size: VerneuilSize): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const registrars = ['--registrars', `${COMMUNES.length}`]
    const place = join(directory, 'town')
    const network = await aTownWithPages(place, size.validators, undefined, undefined, registrars)
    const browser = await startChromium()
    const keyOf = (i: number): string => network.registrarKeys[0].replace('registrar-1', `registrar-${i + 1}`)
    const desks = await Promise.all(
      COMMUNES.map(([name], i) => aSettledDesk(network, join(directory, name), [keyOf(i)])),
    )
    try {
      const clerks = await Promise.all(desks.map(({ url }) => aClerk(browser, url, true)))
      await hold(
        {
          size,
          directory,
          network,
          browser,
          checks: new NewspaperChecks(),
          skipTo: skippingPages(browser, skipTo),
        },
        clerks,
      ).catch(async (error) => {
        for (const { page } of clerks) say(`${page.url()}\n${await page.locator('main').innerText()}`)
        throw error
      })
    } finally {
      await browser.close()
      for (const desk of desks) await desk.stop()
      await network.close()
    }
  })
}

async function hold(scene: Scene, clerks: readonly BrowserClerk[]): Promise<void> {
  const { network, checks } = scene
  const { poll, elections } = await draft(scene)
  const communes = COMMUNES.map(([name, counts], i): Commune => {
    const choices = choicesOf(counts, scene.size.scale)
    return { name, uuid: elections[i]!, clerk: clerks[i]!, ...choices }
  })
  const codes = await Promise.all(communes.map((commune) => prepare(scene, commune)))
  for (const uuid of elections) await untilFrozen(network, uuid)
  // All elections of a poll have the same times.
  await skipToOpening(network, elections[0]!, scene.skipTo)
  const receipts = await Promise.all(
    communes.map(async (commune, i) => {
      const own = await vote(scene, commune, codes[i]!)
      await strike(scene, commune, codes[i]!)
      return own
    }),
  )
  await skipToResult(network, elections[0]!, scene.skipTo)
  for (const { uuid } of communes)
    await network.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
  say('the trustees have opened the three sums')
  for (const { clerk, name, onPaper } of communes) {
    await toTasks(clerk, TITLE, name)
    const counts = countOf(onPaper)
    const fields = CHOICES.map((choice, i) => [choice, counts[i]!] as const)
    await countPaper(clerk, onPaper.length, Object.fromEntries(fields))
  }
  say('the paper ballots are counted')
  for (const [i, commune] of communes.entries()) await check(scene, commune, receipts[i]!)
  say('voters have checked their receipts')
  await judge(scene, poll, communes)
  const complaints = communes.flatMap(({ clerk }) => clerk.complaints)
  checks.equal('the pages of the desks have no mistakes', complaints, [])
  const voters = communes.reduce((sum, { atHome, onPaper }) => sum + atHome.length + onPaper.length, 0)
  const sum = added(communes.map(({ atHome, onPaper }) => countOf([...atHome, ...onPaper])))
  checks.print(TITLE, [
    ['voters', voters],
    ['at home', communes.reduce((all, { atHome }) => all + atHome.length, 0)],
    ['on paper', communes.reduce((all, { onPaper }) => all + onPaper.length, 0)],
    ...CHOICES.map((choice, i) => [choice, sum[i]!] as const),
    ...communes.map(
      ({ name, atHome, onPaper }) =>
        [
          name,
          countOf([...atHome, ...onPaper])
            .slice(1)
            .join(' to '),
        ] as const,
    ),
  ])
}

const TITLE = 'The road'

/** The administrator drafts the poll: each commune has its own registrar. */
async function draft({ directory, network }: Scene): Promise<{ poll: string; elections: string[] }> {
  const answers = CHOICES.filter((choice) => choice !== 'Blank')
  const question = { question: 'Are you for the road?', answers, blank: true, min: 1, max: 1 }
  const electorates = COMMUNES.map(([name], i) => ({ name, registrars: [`registrar-${i + 1}`] }))
  const file = join(directory, 'poll.json')
  const times = { opensAt: '+1h', closesAt: '+3h' }
  // A small rehearsal has communes with fewer than three online ballots.
  writeFileSync(
    file,
    JSON.stringify({ name: TITLE, questions: [question], electorates, ...times, leastBallots: 1 }),
  )
  const args = ['election', 'draft', file, '--key', network.administratorKey, '--home', network.homes[0]!]
  const drafted = await psephosJson<{ poll: string; electorates: { election: string }[] }>(args)
  say('the poll is drafted')
  const elections = drafted.electorates.map(({ election }) => election)
  return { poll: drafted.poll, elections }
}

/**
 * The choices of a commune, half of each by either way. The counts of 2020 have expressed votes only; in a
 * rehearsal, somebody on paper leaves the question blank.
 */
function choicesOf(counts: readonly number[], scale: number): Pick<Commune, 'atHome' | 'onPaper'> {
  const all = counts.flatMap((count, choice) =>
    Array.from({ length: Math.ceil(count * scale) }, () => choice + 1),
  )
  const onPaper = all.filter((_, i) => i % 2 === 1)
  if (scale < 1) onPaper.splice(-1, 1, BLANK)
  return { atHome: all.filter((_, i) => i % 2 === 0), onPaper }
}

const countOf = (choices: readonly number[]): readonly number[] =>
  CHOICES.map((_, place) => choices.filter((choice) => choice === place).length)
const added = (counts: readonly (readonly number[])[]): readonly number[] =>
  CHOICES.map((_, place) => counts.reduce((sum, count) => sum + (count[place] ?? 0), 0))

/**
 * The commune brings its list from Excel, makes the codes and prints the letters. Returns the codes in the
 * order of the list.
 */
async function prepare(
  { directory }: Scene,
  { clerk, name, atHome, onPaper }: Commune,
): Promise<readonly string[]> {
  const voters = atHome.length + onPaper.length
  const rows = Array.from({ length: voters }, (_, i) => [voterName(i), `${1000 + i}`])
  const list = join(directory, `${name}.xlsx`)
  const content = [[`Liste électorale, ${name}`], ['Nom', 'Numéro'], ...rows]
  writeFileSync(list, anXlsx([{ name: 'Liste', rows: content }]))
  await toTasks(clerk, TITLE, name)
  await bringList(clerk, list, voters)
  await makeCodes(clerk)
  await toTasks(clerk, TITLE, name)
  const codes = await printLetters(clerk)
  assert.equal(codes.length, voters)
  say(`${name}: ${voters} letters`)
  return codes
}

const voterName = (i: number): string => `Voter ${i + 1}`

/**
 * People vote at home, also some who come to the polling station afterwards. Returns the receipts, those of
 * the latter at the end.
 */
async function vote(
  { network, browser, size }: Scene,
  { name, uuid, atHome, onPaper }: Commune,
  codes: readonly string[],
): Promise<readonly string[]> {
  const isOver = ({ phase }: ElectionRecord): boolean => phase !== 'draft' && phase !== 'frozen'
  const { record } = await network.client.waitFor(uuid, isOver, MAX_WAIT_MS)
  const election = choiceElectionOf(record)
  assert.ok(record.phase === 'open' && election !== undefined, `${name} was not ready at the opening`)
  const later = onPaper.flatMap((_, i) => (i % TWICE === 0 ? [atHome.length + i] : []))
  const places = [...atHome.keys(), ...later]
  const choiceAt = (place: number): number => atHome[place] ?? 1
  const receipts: string[] = []
  const telephones = Math.ceil(TELEPHONES * size.scale)
  for (const place of places.slice(0, telephones)) {
    const link = letterLink(network.pages[place % network.pages.length]!, uuid, codes[place]!)
    const page = await voteByTelephone(browser, link, CHOICES[choiceAt(place)]!)
    receipts.push(await saveReceipt(page))
    await page.context().close()
  }
  const ballots = places.slice(telephones).map((place) => {
    const answers = [CHOICES.map((_, i) => (i === choiceAt(place) ? 1 : 0))]
    return unwrap(createBallot(election, credentialSecret(uuid, codes[place]!), answers, random))
  })
  receipts.push(...(await castAll(network, ballots)))
  say(`${name}: ${receipts.length} people have voted at home`)
  return receipts
}

/**
 * Voters check their receipts after the vote: all offline, and some in the voters' page. Those who came to
 * the polling station are told that their ballot does not count.
 */
async function check(
  { network, browser, checks, size }: Scene,
  { name, uuid, atHome }: Commune,
  receipts: readonly string[],
): Promise<void> {
  const genuine = receipts.filter((receipt) => {
    const verified = verifyReceipt(receipt, network.trust)
    return verified.ok && verified.value.election === uuid && verified.value.counts
  })
  checks.equal(
    `each voter at home has a receipt that proves the vote: ${name}`,
    genuine.length,
    receipts.length,
  )
  const checked = Math.ceil(CHECKED * size.scale)
  const counting = receipts.slice(0, Math.min(checked, atHome.length))
  const struck = receipts.slice(atHome.length).slice(0, checked)
  const address = `${network.pages[0]}#${uuid}`
  const answers = await checkReceipts(browser, address, [...counting, ...struck])
  checks.equal(`the voters' page says which of their ballots count: ${name}`, answers, {
    'Your ballot counts': counting.length,
    'This ballot does not count, because you voted on paper': struck.length,
  })
}

/**
 * On Sunday, the polling station lists who votes on paper, and the registrar strikes them off. One of them
 * tries to vote at home afterwards.
 */
async function strike(
  { network, checks }: Scene,
  { clerk, name, uuid, atHome, onPaper }: Commune,
  codes: readonly string[],
): Promise<void> {
  const names = onPaper.map((_, i) => voterName(atHome.length + i))
  await toTasks(clerk, TITLE, name)
  await clerk.click(/^(?:Next: )?Strike off voters who vote on paper/)
  await clerk.page.getByText('Import a whole list').click()
  await clerk.type('Or paste the list here', names.join('\n'))
  await clerk.click('Continue')
  await clerk.click(`Add ${names.length} voters`)
  await strikeTicked(clerk, names.length)
  say(`${name}: ${names.length} voters on paper are struck off`)
  const late = await asResult(network.client.vote(uuid, codes[atHome.length]!, [[0, 0, 1]]))
  checks.equal(
    `nobody votes at home after voting on paper: ${name}`,
    late.ok || late.error.code,
    'struck-off',
  )
}

/**
 * Compares the sum that everybody can read with the votes, and has the official tool verify the record of
 * each commune.
 */
async function judge(
  { directory, network, checks, size }: Scene,
  poll: string,
  communes: readonly Commune[],
): Promise<void> {
  const home = ['--home', network.homes.at(-1)!]
  const said = await psephosJson<{
    readonly sum: readonly (readonly number[])[]
    readonly electorates: readonly { readonly sum: readonly (readonly number[])[] }[]
  }>(['election', 'result', poll, ...home])
  const each = communes.map(({ atHome, onPaper }) => countOf([...atHome, ...onPaper]))
  checks.equal('the sum of all votes is right', said.sum, [added(each)])
  checks.equal(
    'the sum of each commune is right',
    said.electorates.map(({ sum }) => sum),
    each.map((counts) => [counts]),
  )
  const { uuid, atHome, onPaper } = communes.at(-1)!
  const gone = Math.ceil(onPaper.length / TWICE)
  const { stdout } = await psephos(['verify', uuid, ...home])
  const urn =
    `${atHome.length + gone} electronic ballots were cast, including any that were replaced. ` +
    `${gone} of them are not in the record`
  checks.equal('psephos verify says why ballots are missing in the record', stdout.includes(urn), true)
  const report = join(directory, 'report.html')
  await psephosJson(['records', poll, '--html', report, ...home])
  const page = readFileSync(report, 'utf8')
  const missing = communes.filter(({ name }) => !page.includes(name))
  checks.equal('one report has all communes', missing.length, 0)
  if (size.out !== undefined) copyFileSync(report, join(size.out, 'verneuil-report.html'))
  const archives = join(directory, 'archives')
  await psephosJson(['export', poll, '--out', archives, ...home])
  for (const [i, file] of readdirSync(archives)
    .filter((name) => name.endsWith('.bel'))
    .sort()
    .entries())
    checks.official(communes[i]!.name, new Uint8Array(readFileSync(join(archives, file))), communes[i]!.uuid)
}
