/**
 * Links that fail or are odd: which blocks come meanwhile, what becomes of ballots, and what `psephos status`
 * says.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { type BenchReporter, progress } from '../report.ts'
import { blocksAt, psephos, type WanSite } from './site.ts'

/** Ballots a second: enough to see whether blocks come, and too few to delay them. */
const RATE = 3
/** The time before a change, and from its end to the last question. */
const SETTLED_S = 10
const SETTLE_S = 60
/** How long a changed link is watched. */
const WATCHED_S = 60
/** The first lines of `psephos status`, which are sentences. */
const LINES = 4

/**
 * Cuts the validators into groups for some seconds, while ballots come. Voters reach all validators all the
 * time.
 */
export async function measureCut(
  report: BenchReporter,
  site: WanSite,
  groups: readonly (readonly number[])[],
  { seconds, skip }: { readonly seconds: number; readonly skip: number },
): Promise<void> {
  progress(`the network is cut into ${groups.join(' | ')} for ${seconds} s`)
  const { hosts, network, voters } = site
  const casting = castFromAfar(site, seconds + 4 * SETTLED_S, skip)
  await wait(1000 * SETTLED_S)
  const cutAt = Date.now()
  hosts.partition(groups.map((group) => [...group, voters]))
  await wait(500 * seconds)
  await tellStatus(site, 'during the cut')
  await wait(Math.max(0, cutAt + 1000 * seconds - Date.now()))
  const healedAt = Date.now()
  hosts.partition([Array.from({ length: voters }, (_, i) => i + 1)])
  await wait(1000 * SETTLED_S)
  await tellStatus(site, `${SETTLED_S} s after the cut`)
  const { finalised, lost, offered } = await casting
  report('wan.cut.lost', lost, 'ballots', { note: `${finalised} of ${offered} became final` })
  for (const [i, { name }] of network.nodes.entries()) {
    const [first] = blocksAt(site, i + 1, healedAt)
    const during = blocksAt(site, i + 1, cutAt + 2000, healedAt).length
    report(`wan.cut.${i + 1}`, first === undefined ? Number.NaN : first.at - healedAt, 'ms', {
      note: `until ${name} had a block after the cut; ${during} during it`,
    })
  }
}

/** Changes a link, and reports the blocks of all validators from then on. */
export async function measureChange(
  report: BenchReporter,
  site: WanSite,
  name: 'dials-only' | 'new-address',
  host: number,
): Promise<void> {
  progress(`${name}: validator ${host}`)
  const changedAt = Date.now()
  if (name === 'new-address') site.hosts.readdress(host)
  await wait(1000 * WATCHED_S)
  await tellStatus(site, `${WATCHED_S} s with ${name}`)
  for (const i of site.network.nodes.keys()) {
    const times = [changedAt, ...blocksAt(site, i + 1, changedAt).map(({ at }) => at), Date.now()]
    const longest = Math.max(...times.slice(1).map((at, k) => at - times[k]!))
    report(`wan.${name}.${i + 1}`, longest, 'ms', {
      note: `longest without a block; ${times.length - 2} blocks`,
    })
  }
}

async function tellStatus(site: WanSite, when: string): Promise<void> {
  await Promise.all(
    site.network.nodes.map(async ({ name, home }, i) => {
      const { stdout, stderr } = await psephos(site, i + 1, 'status', '--home', home)
      progress([`${name}, ${when}:`, ...(stdout || stderr).split('\n').slice(0, LINES)].join('\n  '))
    }),
  )
}

/** Runs `psephos load run` on the voters' host. */
async function castFromAfar(
  site: WanSite,
  seconds: number,
  skip: number,
): Promise<{ readonly offered: number; readonly finalised: number; readonly lost: number }> {
  const { genesisPath, uuid } = site.network
  const how = Object.entries({ rate: RATE, seconds, 'warm-up': 0, settle: SETTLE_S, skip })
  const options = how.flatMap(([name, value]) => [`--${name}`, `${value}`])
  const files = ['--ballots', site.ballots, '--genesis', genesisPath]
  const { stdout, stderr } = await psephos(
    site,
    site.voters,
    'load',
    'run',
    uuid,
    ...files,
    ...options,
    '--json',
  )
  const outcome = JSON.parse(stdout)
  if (outcome.window === undefined) throw new Error(`${stdout}${stderr}`)
  return outcome
}

/** Ballots that a cut of this length needs. */
export function ballotsOfCut(seconds: number): number {
  return RATE * (seconds + 4 * SETTLED_S)
}
