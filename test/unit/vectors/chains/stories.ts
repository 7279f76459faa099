/** What happens on the recorded chains. Only `record.ts` plays these stories; the test reads their blocks. */
import { unwrap } from '../../../../core/base/result.ts'
import { ORDER } from '../../../../core/crypto/group.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { encodePartialDecryption } from '../../../../core/election/formats/decryption-ssz.ts'
import { encodeLongDecryption } from '../../../../core/election/mixnet/bytes.ts'
import { decodeTally } from '../../../../core/election/tally/encrypted-tally.ts'
import { CHUNK_ENTRIES } from '../../../../core/ledger/limits.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { Measure } from '../../../../core/ledger/state/measure.ts'
import type { ElectionDraft, PlanChange } from '../../../../core/ledger/types.ts'
import { aFalseDecryption } from '../../../support/election/false-factors.ts'
import { aDraftWithFile } from '../../../support/ledger/appearance.ts'
import * as ceremony from '../../../support/ledger/ceremony-stage.ts'
import {
  agreed,
  aRequest,
  aSignature,
  atSecond,
  aVote,
  credentialOf,
  frozenWith,
  published,
  RANGE,
  replacing,
} from '../../../support/ledger/changes.ts'
import {
  aDraftWith,
  COMPANION,
  DETAILED_TOTALS,
  draftBy,
  RULED_QUESTIONS,
} from '../../../support/ledger/companions.ts'
import { evidenceAgainst } from '../../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotionFor,
  anAcceptance,
  anApproval,
  aPublication,
} from '../../../support/ledger/governance-builders.ts'
import {
  aDecryption,
  aDraft,
  aFrozenElection,
  anOpenElection,
  anyBeleniosOf,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  aTrustee,
  cast,
  closeElection,
  extend,
  keyOf,
  mandatoryCommitmentBy,
  mandatoryKeyBy,
  recordOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
  trusteeScalar,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import { aDraftWithReturnCodes, aReturnKey, returnKeyBy } from '../../../support/ledger/return-codes.ts'
import {
  aFinding,
  aWork,
  reviewOf,
  type TestCount,
  workInTurn,
} from '../../../support/ledger/review-builders.ts'
import { rollChunksBy, rollSignatureBy } from '../../../support/ledger/roll-builders.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { mixedTallyOf } from '../../../support/ledger/whole-state.ts'

export interface ChainStory {
  readonly name: string
  /** The first and the last protocol version in which the story can happen. */
  readonly from?: number
  readonly until?: number
  /** Whether the chain begins with the version before. */
  readonly isUpgraded?: true
  /** The version with which the chain begins, if that is always the same. */
  readonly begins?: number
  /** Whether validators review even a small count. */
  readonly isReviewed?: true
  /** Adds blocks to an empty chain of four validators. */
  readonly play: (chain: TestChain, version: number) => unknown
}

const { uuid } = aDraft()
const REGISTRARS = ['registrar 1', 'registrar 2']
/** The trustees of `aDraft`. */
const MANDATORY = ['validator 1', 'validator 2']

const opensAtSecond = (second: number): Partial<ElectionDraft> => ({
  opensAt: atSecond(second),
  closesAt: atSecond(second + 10),
})

function reachOpening(chain: TestChain): void {
  extend(chain, [], recordOf(chain, uuid).draft.opensAt)
}

function vote(chain: TestChain, ...voters: readonly number[]): void {
  extend(
    chain,
    voters.map((voter) => aVote(chain, uuid, voter)),
  )
}

function change(chain: TestChain, made: PlanChange): void {
  extend(chain, agreed(chain, uuid, made))
}

function decrypt(chain: TestChain, names = MANDATORY): void {
  for (const name of names) extend(chain, [aDecryption(chain, uuid, name)])
}

/** Lets a quorum decide on a measure in one block. */
export function decide(chain: TestChain, measure: Measure): void {
  const motion = aMotionFor(chain, 'validator 1', measure)
  extend(chain, [motion, anApproval(chain, 'validator 2', motion), anApproval(chain, 'validator 3', motion)])
}

function closedWithRankings(chain: TestChain, draft: Partial<ElectionDraft> = {}): TestCount {
  anOpenElection(chain, { voters: 7, draft: { questions: ALL_TYPES, ...draft } })
  extend(
    chain,
    [0, 1].map((voter) => cast(anAnyBallot(chain, uuid, voter))),
  )
  closeElection(chain, uuid)
  return { chain, uuid }
}

function sortingWithTickets(chain: TestChain): void {
  tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 4, without: [3] }))
  reachOpening(chain)
  vote(chain, ...[0, 2].map(tickets.credentialNumber))
  tickets.nameTickets(chain, [0, 1, 3])
  closeElection(chain, uuid)
}

function revealKeys(chain: TestChain, scalars: readonly [bigint, bigint]): void {
  const { draft, chunks, signatures } = aPreparation(chain.networkId, aDraft(), aRoll(2))
  extend(chain, [draft, ...chunks, ...signatures])
  for (const part of [mandatoryCommitmentBy, mandatoryKeyBy])
    extend(
      chain,
      scalars.map((scalar, i) => part(chain.networkId, aDraft(), MANDATORY[i]!, { scalar })),
    )
}

function falseFactors(chain: TestChain, name: string): ReturnType<typeof aFalseDecryption> {
  const { draft, tally } = recordOf(chain, uuid)
  const ciphertexts = mixedTallyOf(chain.state, uuid) ?? unwrap(decodeTally(draft.questions, tally!))
  return aFalseDecryption(
    anyBeleniosOf(chain, uuid),
    ciphertexts,
    trusteeScalar(uuid, name),
    seededRandom(name),
  )
}

function find(count: TestCount, outcome?: Parameters<typeof aFinding>[2]): void {
  for (const validator of [1, 2, 3]) extend(count.chain, [aFinding(count, validator, outcome)])
}

const NETWORKS: readonly ChainStory[] = [
  {
    name: 'a convicted validator is replaced',
    play: (chain) => {
      extend(chain, [evidenceAgainst(chain.networkId, 'validator 4')])
      const changes = [aChange('validator', { leaving: 'validator 4', joining: 'validator 5' })]
      decide(chain, { kind: 'offices', changes, from: 5 })
      extend(chain, [anAcceptance(chain, 'validator 5', 2)])
      extend(chain, [])
      decide(chain, { kind: 'offices', changes: [aChange('registrar', { joining: 'registrar 4' })], from: 7 })
      while (chain.state.head.height < 7) extend(chain, [])
    },
  },
  {
    name: 'a validator joins early, and moves twice',
    from: 5,
    play: (chain) => {
      const at = (port: number): string[] => [`/dns4/five.example/tcp/${port}/p2p/Five`]
      const joining = { name: 'validator 5', publicKey: keyOf('validator 5'), addresses: at(1) }
      decide(chain, {
        kind: 'offices',
        changes: [{ office: 'validator', joining }],
        from: 90,
        isLatest: true,
      })
      extend(chain, [anAcceptance(chain, 'validator 5', 1)])
      extend(chain, [])
      extend(chain, [aPublication(chain, 'validator 5', at(2))])
      while (chain.state.head.height < 33) extend(chain, [])
      extend(chain, [aPublication(chain, 'validator 5', at(3))])
    },
  },
  {
    name: 'the network upgrades during an election',
    from: 2,
    isUpgraded: true,
    play: (chain, version) => {
      anOpenElection(chain)
      decide(chain, { kind: 'upgrade', version, from: chain.state.head.height + 3 })
      for (const voter of [0, 1, 2]) vote(chain, voter)
      closeElection(chain, uuid)
      decrypt(chain)
    },
  },
]

const PREPARATIONS: readonly ChainStory[] = [
  {
    name: 'nothing follows the draft',
    play: (chain) => {
      ceremony.aStage(6, 2, { chain, changes: opensAtSecond(10) })
      reachOpening(chain)
    },
  },
  {
    name: 'the roll lacks a chunk',
    play: (chain) => {
      extend(chain, [draftBy(chain, aDraft())])
      extend(chain, rollChunksBy(chain, uuid, 'registrar 1', CHUNK_ENTRIES + 1).slice(1))
      reachOpening(chain)
    },
  },
  {
    name: 'a corrected roll lacks a signature',
    play: (chain) => {
      extend(chain, [published(chain, aDraft())(1)])
      extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 2))
      extend(chain, [rollSignatureBy(chain, uuid, 'registrar 1', 2)])
      reachOpening(chain)
    },
  },
  ...(['dealings', 'keys'] as const).map(
    (step): ChainStory => ({
      name: `the second attempt stops at the ${step}`,
      play: (chain) => {
        const stage = ceremony.aStage(2, 1, { chain, hasRoll: true, changes: opensAtSecond(70) })
        ceremony.playStep(stage, ['trustee 2'])
        ceremony.passDeadline(stage)
        ceremony.playTo(stage, step)
        reachOpening(chain)
      },
    }),
  ),
  ...(['certificates', 'commitments', 'dealings', 'keys'] as const).map(
    (step): ChainStory => ({
      name: `a needed trustee is silent at the ${step}`,
      play: (chain) => {
        const stage = ceremony.aStage(2, 2, { chain, changes: opensAtSecond(45) })
        ceremony.playTo(stage, step)
        ceremony.playStep(stage, ['trustee 2'])
        ceremony.passDeadline(stage)
      },
    }),
  ),
  ...(['commitments', 'dealings'] as const).map(
    (step): ChainStory => ({
      name: `a mandatory trustee is late with the ${step}`,
      from: 2,
      play: (chain) => {
        const stage = ceremony.aStage(1, 1, { chain, mandatory: ['court'], changes: opensAtSecond(45) })
        ceremony.playTo(stage, step)
        ceremony.playStep(stage, ['court'])
        ceremony.passTime(stage, stage.draft.opensAt)
      },
    }),
  ),
  {
    name: 'a bad share and a false complaint leave too few trustees',
    play: (chain) => {
      const stage = ceremony.aStage(3, 2, { chain, changes: opensAtSecond(300) })
      for (const [dealer, deal] of [
        ['trustee 3', ceremony.badDealing],
        ['trustee 2', ceremony.honestDealing],
      ] as const) {
        ceremony.playTo(stage, 'dealings')
        const attempt = ceremony.presentAttempt(stage)
        const dealing = deal(attempt, dealer, 'trustee 1')
        extend(chain, [...ceremony.partsOfStep(stage, [dealer]), dealing])
        extend(chain, [ceremony.complaintOf(attempt, 'trustee 1', dealing, dealer)])
      }
    },
  },
  {
    name: 'the reason is too long',
    play: (chain) => {
      const trustees = Array.from({ length: 14 }, (_, i) => aTrustee(`${'ψ'.repeat(60)} ${10 + i}`))
      ceremony.passDeadline(ceremony.aStage(14, 2, { chain, changes: { trustees, ...opensAtSecond(45) } }))
    },
  },
  { name: 'two trustees have one key', play: (chain) => revealKeys(chain, [7n, 7n]) },
  { name: 'two keys cancel out', play: (chain) => revealKeys(chain, [7n, ORDER - 7n]) },
  {
    name: 'a file is missing',
    from: 4,
    play: (chain) => {
      published(chain, { ...aDraftWithFile(), files: [] })
      reachOpening(chain)
    },
  },
  {
    name: 'the registrars sign different spares',
    from: 4,
    play: (chain) => {
      const signature = published(chain, aDraftWith({ provisions: { spares: 1 } }))
      extend(chain, [signature(1, [0]), signature(2, [1])])
      reachOpening(chain)
    },
  },
  {
    name: 'the key of the return codes is missing',
    from: 4,
    play: (chain) => {
      frozenWith(chain, aDraftWithReturnCodes())
      reachOpening(chain)
    },
  },
]

const COUNTS: readonly ChainStory[] = [
  {
    name: 'an election has weights, a second ballot and paper',
    play: (chain) => {
      anOpenElection(chain, { draft: thresholdTrustees(3, 2, ['court']), weights: [1n, 2n, 5n] })
      vote(chain, 0, 1, 2)
      extend(chain, [aVote(chain, uuid, 1, 'No')])
      for (const name of REGISTRARS) extend(chain, [aStrike(chain, uuid, name, [0])])
      closeElection(chain, uuid)
      decrypt(chain, ['trustee 3', 'court', 'trustee 1'])
      for (const name of REGISTRARS)
        extend(chain, [aPaperCount(chain, uuid, name, { ballots: 1, counts: [[0n, 1n]] })])
    },
  },
  {
    name: 'one block opens and closes an election',
    play: (chain) => {
      closeElection(chain, aFrozenElection(chain, { draft: opensAtSecond(1) }))
      decrypt(chain)
    },
  },
  {
    name: 'a false factor spoils the sums',
    until: 3,
    play: (chain) => {
      anOpenElection(chain)
      vote(chain, 0, 1)
      closeElection(chain, uuid)
      const decryption = encodePartialDecryption(falseFactors(chain, 'validator 1'))
      const body = { kind: 'partialDecryption', uuid, trustee: keyOf('validator 1'), decryption } as const
      extend(chain, [signed(chain.networkId, body, 'validator 1')])
      decrypt(chain, ['validator 2'])
    },
  },
  {
    name: 'rankings are counted after a silence and a false shuffle',
    from: 2,
    play: (chain) => {
      closedWithRankings(chain)
      const { draft, mixing } = recordOf(chain, uuid)
      ceremony.passTime({ chain, draft }, mixing!.deadline)
      extend(chain, [], mixing!.deadline)
      extend(
        chain,
        aShuffle(chain, uuid, 'validator 2', (whole) => whole.toReversed()),
      )
      for (const publish of [aShuffle, aLongDecryption])
        for (const name of MANDATORY) extend(chain, publish(chain, uuid, name))
    },
  },
  {
    name: 'a trustee sends false factors of rankings',
    from: 2,
    play: (chain) => {
      closedWithRankings(chain)
      for (const name of MANDATORY) extend(chain, aShuffle(chain, uuid, name))
      const whole = encodeLongDecryption(falseFactors(chain, 'validator 1'))
      extend(
        chain,
        aLongDecryption(chain, uuid, 'validator 1', () => whole),
      )
      extend(chain, aLongDecryption(chain, uuid, 'validator 2'))
    },
  },
  {
    name: 'voters are struck off by their tickets',
    from: 3,
    play: (chain) => {
      sortingWithTickets(chain)
      tickets.openTickets(chain)
      decrypt(chain, ['trustee 1', 'trustee 2'])
    },
  },
  {
    name: 'paper totals have details',
    from: 4,
    play: (chain) => {
      closedWithRankings(chain, aDraftWith(COMPANION, { questions: RULED_QUESTIONS }))
      for (const name of REGISTRARS) extend(chain, [aPaperCount(chain, uuid, name, DETAILED_TOTALS)])
    },
  },
  {
    name: 'validators review a count',
    from: 4,
    isReviewed: true,
    play: (chain) => workInTurn(closedWithRankings(chain, tickets.TWO_OF_THREE), [1, 2, 1, 2]),
  },
  {
    name: 'validators find no tally',
    from: 4,
    isReviewed: true,
    play: (chain) => find(closedWithRankings(chain)),
  },
  {
    name: 'validators find no result',
    from: 4,
    isReviewed: true,
    play: async (chain) => {
      const count = await workInTurn(closedWithRankings(chain, thresholdTrustees(1, 1)), [1])
      extend(chain, await aWork(count, 1))
      find(count, (await reviewOf(count)).outcome)
      find(count)
    },
  },
]

const CANCELLABLE: Readonly<Record<string, (chain: TestChain) => unknown>> = {
  draft: (chain) => published(chain, aDraftWithFile()),
  frozen: (chain) => {
    frozenWith(chain, aDraftWithReturnCodes())
    extend(chain, [returnKeyBy(chain, uuid, aReturnKey(chain, uuid))])
  },
  open: anOpenElection,
  sorting: sortingWithTickets,
}

const CHANGES: readonly ChainStory[] = [
  ...Object.entries(CANCELLABLE).map(
    ([phase, reach]): ChainStory => ({
      name: `an election is cancelled in phase ${phase}`,
      from: 4,
      ...(phase === 'sorting' && { until: 4 }),
      play: (chain) => {
        reach(chain)
        change(chain, { kind: 'cancel' })
        extend(chain, [], atSecond(1000))
      },
    }),
  ),
  {
    name: 'a draft is withdrawn',
    from: 4,
    play: (chain) => {
      published(chain, aDraft())
      const body = {
        kind: 'draftWithdrawal',
        uuid,
        administrator: keyOf('administrator 1'),
        reason: 'A wrong date',
      } as const
      extend(chain, [signed(chain.networkId, body, 'administrator 1')])
    },
  },
  {
    name: 'the registrars never open an election',
    from: 4,
    play: (chain) => {
      frozenWith(chain, aDraftWith({ provisions: { opensByHand: true } }))
      reachOpening(chain)
      closeElection(chain, uuid)
    },
  },
  {
    name: 'the registrars make every change, and reopen after a standstill',
    from: 4,
    play: (chain) => {
      const provisions = { closing: RANGE, opensByHand: true, spares: 3, withdrawals: true } as const
      frozenWith(chain, aDraftWith({ provisions }), [4, 5, 6])
      change(chain, { kind: 'open' })
      vote(chain, 0, 1, 2)
      change(chain, replacing(0, 4))
      change(chain, { kind: 'proxy', credential: credentialOf(1), spare: credentialOf(5) })
      change(chain, { kind: 'add', spare: credentialOf(6), person: sha256('Ada') })
      change(chain, { kind: 'remove', credential: credentialOf(2) })
      change(chain, { kind: 'withdraw', question: 0, answer: 1 })
      for (const isRetraction of [false, true])
        extend(chain, [aSignature(chain, uuid, 1, aRequest({ kind: 'cancel' }), isRetraction)])
      extend(chain, [], atSecond(60))
      change(chain, { kind: 'move', from: atSecond(20), to: atSecond(90) })
      vote(chain, 4, 5, 6)
      change(chain, { kind: 'close' })
      extend(chain, [], closingOf(recordOf(chain, uuid)))
      decrypt(chain)
    },
  },
  {
    name: 'the time to reopen runs out',
    from: 4,
    play: (chain) => {
      frozenWith(chain, aDraftWith({ provisions: { closing: RANGE } }))
      for (const ms of [0, RANGE.reopenMs - 1, RANGE.reopenMs]) extend(chain, [], atSecond(60) + ms)
    },
  },
]

export const STORIES: readonly ChainStory[] = [...NETWORKS, ...PREPARATIONS, ...COUNTS, ...CHANGES]
