/**
 * A made network that stays in `~/.cache/psephos-bench` with its spare ballots, because many ballots
 * take minutes to make. Each run gets a copy of the homes, with the ports that were
 * free when they were made. Each build has its own network, so that both can run at once.
 */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { type BallotList, decodeBallotFile, encodeBallotFile } from '../../../apps/cli/load/ballot-file.ts'
import { unwrap } from '../../../core/base/result.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { Build } from './builds.ts'
import { inCopyOf, type MadeNetwork, withNetwork } from './made-network.ts'
import { progress } from './report.ts'

/** A network is made anew after this time, well before its election closes. */
const KEPT_MS: number = 20 * 86_400_000
const BALLOTS_AT_ONCE = 4096

/** What `about.json` says. It is written last, so a network without it is incomplete. */
type About = Pick<MadeNetwork, 'nodes' | 'head' | 'code'> & {
  readonly ballots: number
  readonly madeAt: number
}

/** Runs `use` with a network of four validators and at least this many ballots that are not cast yet. */
export async function withCachedNetwork<T>(
  ballots: number,
  use: (network: MadeNetwork, ballots: BallotList) => Promise<T>,
  {
    build = 'own',
    protocolVersion = NEWEST_VERSION,
  }: { readonly build?: Build; readonly protocolVersion?: number } = {},
): Promise<T> {
  const kept = join(homedir(), '.cache', 'psephos-bench', `network-${protocolVersion}-${build}`)
  const { nodes, head, code } =
    (await loadAbout(kept, ballots)) ?? (await make(kept, ballots, protocolVersion))
  const {
    uuid,
    electionHash,
    ballots: spare,
  } = unwrap(decodeBallotFile(new Uint8Array(await readFile(join(kept, 'ballots')))))

  const directory = join(kept, 'homes')
  const genesisPath = join(directory, 'genesis.json')
  const file = new Uint8Array(await readFile(genesisPath))
  const trust = { genesis: unwrap(parseGenesis(file)), networkId: networkIdOf(file) }
  const network = { directory, trust, genesisPath, nodes, head, uuid, electionHash, code, spare: [] }
  return inCopyOf(network, (copy) => use(copy, spare))
}

async function loadAbout(kept: string, ballots: number): Promise<About | undefined> {
  const text = await readFile(join(kept, 'about.json'), 'utf8').catch(() => undefined)
  const about = text === undefined ? undefined : (JSON.parse(text) as About)
  return about !== undefined && about.ballots >= ballots && Date.now() - about.madeAt < KEPT_MS
    ? about
    : undefined
}

async function make(kept: string, count: number, protocolVersion: number): Promise<About> {
  progress(`making ${count} ballots, which takes some minutes; they stay in ${kept}`)
  await rm(kept, { recursive: true, force: true })
  await mkdir(kept, { recursive: true })
  const plan = { validators: 4, spare: count, areDistinct: true, directory: join(kept, 'homes') }
  return withNetwork(
    { ...plan, protocolVersion },
    async ({ trust, uuid, electionHash, spare, nodes, head, code }) => {
      const batches = Array.from({ length: Math.ceil(count / BALLOTS_AT_ONCE) }, (_, i) =>
        spare.slice(i * BALLOTS_AT_ONCE, (i + 1) * BALLOTS_AT_ONCE),
      )
      const purpose = { networkId: trust.networkId, uuid, electionHash }
      await writeFile(join(kept, 'ballots'), encodeBallotFile(purpose, count, batches))
      const named = nodes.map(({ name, home, address }) => ({ name, home, address }))
      const about: About = { nodes: named, head, code, ballots: count, madeAt: Date.now() }
      await writeFile(join(kept, 'about.json'), JSON.stringify(about))
      return about
    },
  )
}
