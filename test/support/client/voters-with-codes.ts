/** Elections and series whose voters have voting codes, and peers that put their ballots on the test's chain. */
import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { type ClientPlatform, openVoter } from '../../../client/voter.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import type { ElectionDraft, PlanChange } from '../../../core/ledger/types.ts'
import { agreed, atSecond, RANGE } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import {
  aDecryption,
  aDraft,
  aPreparation,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { aPeer, type PeerLies, viewOf } from './certified-peers.ts'

const codeOf = (name: string): string => createCredential(seededRandom(name))
export const ADA: string = codeOf('Ada')
export const BEN: string = codeOf('Ben')
export const CY: string = codeOf('Cy')
export const SPARE: string = codeOf('a spare')
export const COPY: string = createUuid(seededRandom('a copy'))

export function publicIn(uuid: string, code: string): Uint8Array {
  return publicCredential(credentialSecret(uuid, code))
}

/** Brings a draft to `frozen`, with {@link SPARE} on its roll if it allows spares. Returns its uuid. */
export function withCodes(
  chain: TestChain,
  companion: Companion,
  changes: Partial<ElectionDraft> = {},
  codes: readonly string[] = [ADA, BEN, CY],
): string {
  const draft = aDraftWith(companion, changes)
  const { uuid } = draft
  const all = companion.provisions?.spares === undefined ? codes : [...codes, SPARE]
  const sorted = all.map((code) => publicIn(uuid, code)).sort(compareCredentials)
  const spare = publicIn(uuid, SPARE)
  const spares = [...sorted.keys()].filter((place) => equalBytes(sorted[place]!, spare))
  const steps = aPreparation(
    chain.networkId,
    draft,
    sorted.map((credential) => ({ credential, weight: 1n })),
  )
  const { rollHash } = steps.chunks.find((chunk) => chunk.kind === 'rollChunk')!
  const signatures = ['registrar 1', 'registrar 2'].map((name) =>
    signed(
      chain.networkId,
      { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash, spares, step: 0 },
      name,
    ),
  )
  extend(chain, [steps.draft])
  extend(chain, [...steps.keys, ...steps.chunks, ...signatures])
  return uuid
}

/** Like {@link withCodes}, but also opens the election. */
export function openWithCodes(...all: Parameters<typeof withCodes>): string {
  const uuid = withCodes(...all)
  extend(all[0], [], recordOf(all[0], uuid).draft.opensAt)
  return uuid
}

export function change(chain: TestChain, uuid: string, made: PlanChange): void {
  extend(chain, agreed(chain, uuid, made))
}

export function replaceCode(chain: TestChain, uuid: string, code: string): void {
  change(chain, uuid, { kind: 'replace', credential: publicIn(uuid, code), spare: publicIn(uuid, SPARE) })
}

/** Opens {@link COPY} as the corrected copy of a cancelled election, for these codes. */
export function correct(chain: TestChain, uuid: string, codes: readonly string[]): void {
  openWithCodes(chain, { corrects: uuid }, { uuid: COPY, name: 'Corrected', opensAt: atSecond(14) }, codes)
}

const idOf = ({ networkId }: TestChain, series: ElectionSeries): string =>
  seriesId(networkId, keyOf('administrator 1'), aDraft(), series)

/** Opens four ballot papers. Ada lives in the north; Ben lives in the south and has no referendum. */
export function aVotingDay(chain: TestChain): string {
  const rolls = { Mayor: [ADA, BEN], North: [ADA, CY], South: [BEN], Referendum: [ADA, CY] }
  const series: ElectionSeries = {
    kind: 'papers',
    name: 'Voting day',
    nonce: COPY,
    papers: Object.keys(rolls),
  }
  const id = idOf(chain, series)
  const translations = { ar: { 'Voting day': 'يوم التصويت' } }
  for (const [number, [name, codes]] of Object.entries(rolls).entries())
    withCodes(
      chain,
      { series, provisions: { spares: 1 }, translations },
      { uuid: memberUuid(id, number), name },
      codes,
    )
  extend(chain, [], atSecond(10))
  return id
}

export interface MeetingWithCodes {
  readonly id: string
  /** Brings a motion to `frozen`, and returns its uuid. */
  word(number: number): string
  /** Closes and counts a motion that has three ballots. */
  count(uuid: string): void
}

export function aMeetingWithCodes(chain: TestChain, roster: Companion = {}): MeetingWithCodes {
  const series: ElectionSeries = { kind: 'meeting', name: 'General meeting', nonce: COPY, motions: 5 }
  const id = idOf(chain, series)
  const times = { opensAt: atSecond(100), closesAt: RANGE.latest }
  const closing = { ...RANGE, earliest: atSecond(0), reopenMs: 0 }
  const majorities = [{ comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' }] as const
  const rules = { questions: [{ kind: 'motion', yes: 0, no: 1, majorities }] } as const
  withCodes(
    chain,
    { ...roster, series, provisions: { opensByHand: true, spares: 1 } },
    { ...times, uuid: memberUuid(id, 0) },
  )
  return {
    id,
    word: (number) => {
      const draft = { ...times, uuid: memberUuid(id, number), name: `Motion ${number}` }
      return withCodes(chain, { series, rules, provisions: { opensByHand: true, closing } }, draft)
    },
    count: (uuid) => {
      change(chain, uuid, { kind: 'close' })
      extend(chain, [], closingOf(recordOf(chain, uuid)))
      for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, uuid, name)])
    },
  }
}

/** Makes a peer put each allowed transaction into a block, and refuse others as the ledger does. */
export function including(chain: TestChain): PeerLies {
  return {
    submit: (batch) =>
      batch.map((transaction) => {
        const checked = checkTransaction(chain.state, transaction, chain.state.head.time)
        if (!checked.ok) return checked.error
        extend(chain, [transaction])
        return { code: 'accepted', detail: '' }
      }),
  }
}

/** Opens a voter's client with two peers in memory. */
export async function aVoterOn(
  chain: TestChain,
  lies: readonly PeerLies[] = [{}, {}],
  platform: Partial<ClientPlatform> = {},
): Promise<Voter> {
  const hub = createMemoryHub()
  const peers = await Promise.all(
    lies.map((lie, i) => aPeer(hub, `peer-${i + 1}`, () => viewOf(chain), { ...including(chain), ...lie })),
  )
  return openVoter(
    { genesis: genesisFile(chain.genesis), peers: peers.map(({ address }) => address) },
    {
      createTransport: async () => hub.transport('voter'),
      openDatabase: () => assert.fail('no store was named'),
      canDial: () => true,
      dials: 'addresses in memory',
      ...platform,
    },
  )
}
