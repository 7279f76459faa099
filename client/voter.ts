/** Implements `psephos/client` for all platforms. The entry points are `programs.ts` and `browsers.ts`. */

import { randomBytes } from '@noble/hashes/utils.js'
import { equalBytes, fromHex, toHex } from '../core/base/bytes.ts'
import { collect } from '../core/base/lists.ts'
import { present } from '../core/base/present.ts'
import { ignoreError } from '../core/base/unknown.ts'
import { exchangeIn } from '../core/election/exchange/exchange.ts'
import { checkedExchangesAmong } from '../core/election/exchange/find-exchanges.ts'
import { isNumbers } from '../core/election/question-types.ts'
import { isUuid } from '../core/election/setup/election.ts'
import { createCredential } from '../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../core/election/voters/enrolment.ts'
import { networkIdOf, parseGenesis } from '../core/ledger/genesis.ts'
import { provisionsOf } from '../core/ledger/record/course.ts'
import { isPollId } from '../core/ledger/record/poll.ts'
import { firstUuidOf } from '../core/ledger/record/series.ts'
import { hasEnded } from '../core/ledger/record/status.ts'
import type { ElectionRecord } from '../core/ledger/types.ts'
import { normaliseWebAddress } from '../network/http/requests.ts'
import { interleaveValidatorAddresses } from '../network/page-addresses.ts'
import type { Database } from '../storage/types.ts'
import type { Choice, Election, Head, LightClient, OpenOptions, PreparedBallot, Voter } from './api.ts'
import { type ConnectDependencies, connect } from './connection/connect.ts'
import { logInAddress } from './enrolment/address.ts'
import { awaitModule, orThrow, PsephosError } from './error.ts'
import { parseAndVerifyCheckpoint } from './light/checkpoint-file.ts'
import type { TrustedHead } from './light/light-block.ts'
import {
  fetchApiElection,
  listedElections,
  loadApiElection,
  loadProjectFields,
  recordBehind,
} from './queries/api-election.ts'
import { paperOf, votesOf } from './queries/api-votes.ts'
import { electionWithoutVotes, readElection, retryWhileAway, withVotes } from './queries/certified-reads.ts'
import type { CertifiedElectionList } from './queries/elections.ts'
import { lookUpElection } from './queries/look-up-election.ts'
import { checkpointOrGenesisValidators } from './rpc/validator-addresses.ts'
import type { CertifiedElection, TrustRoot } from './types.ts'
import type { VotingReader } from './voting/cast.ts'
import { verifyReceipt } from './voting/receipt.ts'
import { startStopwatch } from './voting/stopwatch.ts'

/** The parts that differ between Node.js and web pages. */
export interface ClientPlatform
  extends Pick<ConnectDependencies, 'createTransport' | 'now' | 'sleep' | 'setTimer' | 'wallClock'> {
  /** Opens the database of this name. */
  readonly openDatabase: (name: string) => Promise<Database>
  /** Whether this platform can dial an address. */
  readonly canDial: (address: string) => boolean
  /**
   * Loads the WebAssembly kernel that does the arithmetic on the voter's private credential. If `needsBoth`
   * is true, also loads the kernel that encrypts rankings or grades and verifies envelopes. Never rejects,
   * and takes a second at most.
   */
  readonly loadSecrets?: (needsBoth?: boolean) => Promise<unknown>
  /** The kinds of addresses that this platform can dial, for error messages. */
  readonly dials: string
  /** Sends the requests to enrolment servers. Default: `fetch`. */
  readonly fetchDesk?: OpenOptions['fetch']
}

/** The key of `await using`. If the platform lacks it, bundlers use the second symbol. */
const DISPOSE: typeof Symbol.asyncDispose = Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose')

/**
 * The methods that begin again if their node restarts. Casts and loops have their own ways to wait. `handIn` sends
 * its entry only after its last read.
 */
const READS = [
  'election',
  'elections',
  'currentElections',
  'booklet',
  'logo',
  'document',
  'papers',
  'exchanges',
  'custody',
  'lookUp',
  'ballotOf',
  'isOnRoll',
  'check',
  'find',
  'result',
  'decision',
  'poll',
  'prepareLogIn',
  'prepareExchange',
  'handIn',
] as const

/** Opens a light client on a platform. */
export async function openLightClient(options: OpenOptions, platform: ClientPlatform): Promise<LightClient> {
  return lightClientOf(await openSession(options, platform))
}

/** Returns the light client of a session. */
export function lightClientOf({ network, reader, close }: Session): LightClient {
  return {
    network,
    head: () => headOf(reader().light.head()),
    sync: async (options) => {
      const { head, from, peers } = orThrow(
        await reader().light.sync(options?.signal && { signal: options.signal }),
      )
      return { head: headOf(head), from, peers: peers.map(({ peer }) => peer) }
    },
    blocks: async function* ({ from, signal } = {}) {
      for await (const head of (await awaitModule(import('./queries/follow-blocks.ts'))).followBlocks(
        reader,
        from,
        signal,
      ))
        yield headOf(head)
    },
    // `library/opener.ts` adds this method, so that our own pages are built without its code.
    events: () => {
      throw new TypeError('only psephos/client has events')
    },
    transactions: async (height) =>
      (await awaitModule(import('./queries/block-transactions.ts'))).readBlockTransactions(reader(), height),
    close,
    [DISPOSE]: close,
  }
}

/** Opens a voter's client on a platform, ready to vote. */
export async function openVoter(options: OpenOptions, platform: ClientPlatform): Promise<Voter> {
  await loadVoting()
  return voterOf(await openSession(options, platform))
}

/** Returns the voter's client of a session. */
export function voterOf(session: Session): Voter {
  const { network, trust, reader, close, last, loadSecrets, fetchDesk } = session
  const withSecrets = async <T>(part: Promise<T>): Promise<T> => (await Promise.all([part, loadSecrets()]))[0]
  const loadKernels = (): Promise<unknown> => {
    const { known, papers } = last
    const records = known === undefined ? papers : [known.record, ...papers]
    const hasDigits = records.some((record) => provisionsOf(record).returnCodes)
    // If the code for the digits fails to load now, `returnCodes` reports that.
    if (hasDigits) loadDigits().catch(ignoreError)
    return loadSecrets(hasDigits || records.some(({ draft }) => draft.questions.some(isNumbers)))
  }

  const prepare = async (
    { election, credential, answers }: Choice,
    inLineMs?: number,
  ): Promise<PreparedBallot> => {
    const waitedMs = startStopwatch(reader())
    const [{ prepareBallot }] = await Promise.all([loadVoting(), loadKernels()])
    return prepareBallot({ ...reader(), inLineMs }, election, credential, answers, waitedMs())
  }

  const ballotOf: Voter['ballotOf'] = async ({ election, credential }) => {
    const { readStatus, credentialOf } = await withSecrets(loadVoting())
    return readStatus(reader(), election, credentialOf(election, credential).credential, last.known)
  }

  const listed = async (list: CertifiedElectionList): ReturnType<Voter['elections']> => {
    const exchanges = await checkedExchangesAmong(list, async (uuid) => {
      const read = await electionWithoutVotes(reader(), uuid).catch(ignoreError)
      return read?.record.draft.questions
    })
    return listedElections(list.elections, exchanges)
  }
  const recordOf = async (election: Election): Promise<ElectionRecord> =>
    recordBehind(election) ?? (await readElection(reader(), election.uuid)).record

  const voter: Voter = {
    network,
    light: lightClientOf(session),
    elections: async () => listed(await (await loadLists()).listElections(reader())),
    currentElections: async (newest) =>
      listed(await (await loadLists()).listCurrentElections(reader(), newest)),
    election: async (uuid) => {
      const bare = await lookUpElection(reader(), firstUuidOf(uuid))
      // The votes of an exchange mean nothing. A device finds its credential on the election's roll.
      const read = exchangeIn(bare.record.draft.questions) ? bare : await withVotes(reader(), bare)
      last.known = read
      // Load the WebAssembly kernels now, because a voter who views a running election usually types a credential
      // next.
      if (!hasEnded(read.record)) void loadKernels()
      return fetchApiElection(reader(), read)
    },
    booklet: async (election) => (await loadFiles()).fetchBooklet(reader(), await recordOf(election)),
    logo: async (election) => (await loadFiles()).fetchLogo(reader(), await recordOf(election)),
    document: async (election, question) =>
      (await loadFiles()).fetchDocument(reader(), await recordOf(election), question),
    papers: async (letter) => {
      const { findPapers } = await withSecrets(awaitModule(import('./voting/papers.ts')))
      const found = await findPapers(reader(), letter)
      last.papers = collect(found.papers, ({ election }) => recordBehind(election))
      void loadKernels()
      return found
    },
    followMeeting: async (following) => {
      const part = await withSecrets(awaitModule(import('./voting/meeting.ts')))
      // `reader()` throws after `close`, which ends the following.
      const sleep = (ms: number): Promise<void> => reader().sleep(ms)
      return part.followMeeting({ ...reader(), sleep }, following)
    },
    exchanges: async (uuid) => {
      const { known } = last
      const election = known?.record.draft.uuid === uuid ? known : await readElection(reader(), uuid)
      const { readExchanges } = await loadVoting()
      return Promise.all((await readExchanges(reader(), election)).map(({ read }) => loadApiElection(read)))
    },
    custody: async (uuid) => (await awaitModule(import('./queries/custody.ts'))).fetchCustody(reader(), uuid),
    enrol: ({ election, name }) => {
      if (!isUuid(election))
        throw new PsephosError('unknown-election', `"${election}" is not the id of an election`)
      const credential = createCredential(randomBytes)
      const enrolment = createEnrolment(election, name.trim(), credential, randomBytes)
      return { credential, entry: JSON.stringify(enrolmentTexts(enrolment)) }
    },
    lookUp: async ({ election, credential }) => {
      const { lookUpPaper, credentialOf } = await withSecrets(loadVoting())
      return lookUpPaper(reader(), election, credentialOf(election, credential).credential)
    },
    isOnRoll: async (voter) => (await ballotOf(voter)).isOnRoll,
    cast: async (order) => (await prepare(order, order.timeoutMs)).cast(order.timeoutMs, order),
    prepare: (choice) => prepare(choice),
    resume: async ({ election, tracker, timeoutMs, ...options }) =>
      (await loadVoting()).resumeBallot(reader(), election, tracker, timeoutMs, options),
    returnCodes: async (order) => {
      const [{ fetchReturnCodes }] = await Promise.all([loadDigits(), loadSecrets(true)])
      // `reader()` throws after `close`, which ends the asking.
      return fetchReturnCodes({ ...reader(), sleep: (ms) => reader().sleep(ms) }, order, last.known)
    },
    check: async (receipt) => (await loadVoting()).readReceiptStatus(reader(), receipt, last.known),
    ballotOf,
    find: async ({ election, tracker }) => {
      const { readBallotStatus, ballotIdOf } = await loadVoting()
      return readBallotStatus(reader(), election, ballotIdOf(tracker), undefined, last.known)
    },
    result: async (id) => {
      // The code for groups of elections is not needed for one election.
      if (isPollId(id)) return (await loadResults()).readPollVotes(reader(), id)
      const { readResult } = await awaitModule(import('./queries/result.ts'))
      const { record, result } = await readResult(reader(), id)
      return (await loadProjectFields([record])).result ?? votesOf(result)
    },
    decision: async (id) => (await loadFollower()).readDecision(reader(), id),
    followDecision: async function* (id, options) {
      yield* (await loadFollower()).followDecision(reader, id, options?.signal)
    },
    follow: async function* (uuid, options) {
      yield* (await loadFollower()).followElection(reader, uuid, options?.signal)
    },
    poll: async (id) => {
      const { sum, paper, members, kind, missing, selected, ...poll } = await (
        await loadResults()
      ).readPollResult(reader(), id)
      return present({
        ...poll,
        electorates: await Promise.all(
          members.map(async ({ name, read }) => ({
            name,
            election: await loadApiElection(read),
          })),
        ),
        result: sum && votesOf(sum),
        paper: paper && paperOf(paper),
        ...(sum && (await loadProjectFields(members.map(({ read }) => read.record)))),
      })
    },
    prepareLogIn: async ({ election, earlierEntry, paper }) =>
      (await withSecrets(loadLogIns())).prepareLogIn(reader(), election, earlierEntry, paper),
    readDesk: async (address) => (await loadLogIns()).readDesk(address, network, fetchDesk),
    logInAddress,
    takeToken: async (logIn) => (await loadLogIns()).fetchToken(logIn, fetchDesk),
    handIn: async (entry) => (await loadLogIns()).handIn(reader(), entry, fetchDesk),
    askStanding: async (entry) => (await loadLogIns()).fetchEnrolmentStatus(entry, fetchDesk),
    prepareExchange: async ({ election, credential }) =>
      (await withSecrets(loadLogIns())).prepareExchange(reader(), election, credential),
    verify: (receipt) => {
      const { credential, weight, ...content } = orThrow(verifyReceipt(receipt, trust))
      return content
    },
    close,
    [DISPOSE]: close,
  }

  for (const name of READS) {
    const read = voter[name] as (...args: unknown[]) => Promise<unknown>
    Object.assign(voter, {
      [name]: async (...args: unknown[]) => retryWhileAway(reader(), () => read(...args)),
    })
  }
  return voter
}

let voterPart: typeof import('./voting/voter-part.ts') | undefined

/** Loads the code that works with a voter's credential or ballot, once. */
async function loadVoting(): Promise<typeof import('./voting/voter-part.ts')> {
  voterPart ??= await awaitModule(import('./voting/voter-part.ts'))
  return voterPart
}

/** Loads the code for log-ins and exchanges, which most voters do not need. */
function loadLogIns(): Promise<typeof import('./enrolment/log-ins.ts')> {
  return awaitModule(import('./enrolment/log-ins.ts'))
}

/** Loads the code for lists of elections, which a voter with a link does not need. */
function loadLists(): Promise<typeof import('./queries/elections.ts')> {
  return awaitModule(import('./queries/elections.ts'))
}

function loadResults(): Promise<typeof import('./queries/results.ts')> {
  return awaitModule(import('./queries/results.ts'))
}

function loadFollower(): Promise<typeof import('./queries/follow.ts')> {
  return awaitModule(import('./queries/follow.ts'))
}

function loadDigits(): Promise<typeof import('./voting/return-codes.ts')> {
  return awaitModule(import('./voting/return-codes.ts'))
}

function loadFiles(): Promise<typeof import('./queries/files.ts')> {
  return awaitModule(import('./queries/files.ts'))
}

function headOf({ height, time, blockId, validators }: TrustedHead): Head {
  return { height, time, block: blockId, validators: validators.map(toHex) }
}

/** The connection on which `LightClient` and `Voter` are built. */
export interface Session
  extends Required<Pick<ClientPlatform, 'loadSecrets'>>,
    Pick<ClientPlatform, 'fetchDesk'> {
  readonly network: string
  readonly trust: TrustRoot
  /** Returns the reader; throws `closed` after `close`. */
  readonly reader: () => VotingReader
  readonly close: () => Promise<void>
  /** The election and the ballot papers that were read last, because the voter usually votes in them next. */
  readonly last: { known?: CertifiedElection; papers: readonly ElectionRecord[] }
}

/** Connects to the network that `options` describes. */
export async function openSession(
  options: OpenOptions,
  { canDial, openDatabase, dials, fetchDesk, loadSecrets = async () => {}, ...platform }: ClientPlatform,
): Promise<Session> {
  const { peers, ownNode, store, trustingPeriodMs, onWarning, onBusy, onAway, fetch: send } = options
  const trust = parseTrustRoot(options)
  const named = peers ?? interleaveValidatorAddresses(checkpointOrGenesisValidators(trust))
  const dialled = named.filter(canDial)
  if (dialled.length === 0)
    throw new PsephosError(
      'no-peer',
      `none of the peers' addresses can be dialled from here: ${named.join(', ') || 'there are none'}. Possible are ${dials}`,
    )

  const connection = await connect(
    // If the caller names peers, the client asks only those peers, and looks for no others.
    {
      trust,
      peers: dialled,
      canDial: peers === undefined ? canDial : undefined,
      trustingPeriodMs,
      ownNode: ownNode && (normaliseWebAddress(ownNode) ?? ownNode),
    },
    {
      wallClock: () => Date.now(),
      ...platform,
      openDatabase: store === undefined ? undefined : () => openDatabase(store),
      onWarning,
      onBusy,
      onAway,
      send,
    },
  ).catch(rethrowStoreError)

  let isOpen = true
  return {
    network: toHex(trust.networkId),
    trust,
    loadSecrets,
    fetchDesk,
    last: { papers: [] },
    reader: () => {
      if (!isOpen) throw new PsephosError('closed', 'this client was closed; open another one')
      return connection.reader
    },
    close: () => {
      isOpen = false
      return connection.close()
    },
  }
}

/**
 * Parses the genesis file and the checkpoint, which are the client's root of trust. Throws if one is invalid,
 * or the network id does not match `network`.
 */
function parseTrustRoot({ genesis, network, checkpoint }: OpenOptions): TrustRoot {
  const networkId = networkIdOf(genesis)
  const named = network === undefined ? networkId : parseNetworkId(network)
  if (named === undefined)
    throw new PsephosError(
      'wrong-network',
      `"${network?.slice(0, 100)}" is not a network id: it has 64 digits, 0 to 9 and a to f, and all of them are needed`,
    )
  if (!equalBytes(named, networkId))
    throw new PsephosError(
      'wrong-network',
      `this is the genesis file of network ${toHex(networkId)}, not of ${toHex(named)}: believe nothing that comes with it`,
    )

  const parsed = parseGenesis(genesis)
  if (!parsed.ok) throw new PsephosError('genesis-invalid', `the genesis file: ${parsed.error.detail}`)
  const trust = { genesis: parsed.value, networkId }
  return checkpoint === undefined
    ? trust
    : { ...trust, checkpoint: orThrow(parseAndVerifyCheckpoint(checkpoint, trust)) }
}

/**
 * Parses a network id. Ignores case, and any whitespace or punctuation picked up when the id was copied.
 * Returns undefined for a shortened id, because an attacker could create another network whose id begins with
 * the same digits.
 */
export function parseNetworkId(text: string): Uint8Array | undefined {
  const digits = text
    .normalize('NFKC')
    .replace(/[\p{Z}\p{C}\p{P}]/gu, '')
    .toLowerCase()
  return fromHex(digits.startsWith('0x') ? digits.slice(2) : digits, 32)
}

/**
 * Rethrows an error. A database error is converted to a `PsephosError`; any other error is left unchanged.
 */
function rethrowStoreError(error: unknown): never {
  if (!(error instanceof Error) || error.name !== 'StorageError' || !('code' in error)) throw error
  const codes = { locked: 'store-in-use', damaged: 'store-damaged' } as const
  const code = codes[error.code as keyof typeof codes] ?? 'store-failed'
  throw new PsephosError(code, error.message, error)
}
