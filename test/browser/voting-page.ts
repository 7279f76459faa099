/**
 * A voter's page as somebody might write it, without its looks: the test presses its buttons by calling these
 * functions.
 */
import { PsephosError, Voter } from '../../client/pages.ts'

let voter: Voter | undefined
const warnings: string[] = []

/** What the test may call; arguments and answers are plain data. */
export interface VotingPage {
  /**
   * Fetches the genesis file from the page's own site, and holds it against the network id that the voter has
   * read elsewhere.
   */
  open(network: string, peers: readonly string[]): Promise<string>
  head: () => ReturnType<Voter['light']['head']>
  sync: () => ReturnType<Voter['light']['sync']>
  election: (uuid: string) => ReturnType<Voter['election']>
  cast: (order: Parameters<Voter['cast']>[0]) => ReturnType<Voter['cast']>
  /** Encrypts a choice and opens it instead of casting it. */
  challenge(
    choice: Parameters<Voter['prepare']>[0],
  ): Promise<{ readonly commitment: string; readonly file: string }>
  verify: (receipt: string) => ReturnType<Voter['verify']>
  check: (receipt: string) => ReturnType<Voter['check']>
  warnings(): readonly string[]
  close(): Promise<void>
}

const page: VotingPage = {
  open: async (network, peers) => {
    const answer = await fetch('/genesis.json')
    const genesis = new Uint8Array(await answer.arrayBuffer())
    const onWarning = (warning: string): unknown => warnings.push(warning)
    voter = await Voter.open({ genesis, network, peers, store: 'trust', onWarning })
    return voter.network
  },
  head: () => opened().light.head(),
  sync: () => opened().light.sync(),
  election: (uuid) => opened().election(uuid),
  cast: (order) => opened().cast(order),
  challenge: async (choice) => {
    const prepared = await opened().prepare(choice)
    return { commitment: prepared.commitment, file: prepared.challenge() }
  },
  verify: (receipt) => opened().verify(receipt),
  check: (receipt) => opened().check(receipt),
  warnings: () => warnings,
  close: async () => {
    await opened().close()
    voter = undefined
  },
}

function opened(): Voter {
  if (voter === undefined) throw new PsephosError('closed', 'nothing is open')
  return voter
}

Object.assign(globalThis, { page })
