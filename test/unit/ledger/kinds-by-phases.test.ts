/**
 * Offers every kind of transaction in every phase, in a deep run under every protocol version. The table
 * follows docs/specification/life.md, and takes nothing from the ledger's own lists. ending/acts.test.ts has
 * the acts of a request.
 */
import { strict as assert } from 'node:assert'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { genesisState } from '../../../core/ledger/kinds/release.ts'
import { NEWEST_VERSION, OLDEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { Transaction, TransactionKind } from '../../../core/ledger/transactions/transaction.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { anAttempt, complaintBy, dealingBy } from '../../support/ledger/ceremony-builders.ts'
import { agreed, aRequest, aSignature, atSecond, aVote } from '../../support/ledger/changes.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import { aHold } from '../../support/ledger/disposals.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { FIRST_VERSIONS, LAST_VERSIONS } from '../../support/ledger/first-versions.ts'
import {
  aChange,
  aMotion,
  aMotionFor,
  anAcceptance,
  anApproval,
} from '../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDecryption,
  aDraft,
  aPaperCount,
  aStrike,
  extend,
  inputsOf,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aLifecycle, type Lifecycle, type LifecycleStation } from '../../support/ledger/lifecycles.ts'
import { aShuffle } from '../../support/ledger/mixing-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { pointsOf } from '../../support/ledger/points.ts'
import { aReturnKey, returnKeyBy } from '../../support/ledger/return-codes.ts'
import { aFinding, aWork, workInTurn } from '../../support/ledger/review-builders.ts'
import {
  aTicketDecryption,
  aTicketShuffle,
  aTicketStrike,
  ELECTION as uuid,
} from '../../support/ledger/ticket-builders.ts'

/**
 * A cell is `yes`, or a key of {@link CODES}. The points are those of the row's example in its last version.
 */
const TABLE = `
  kind                 points  draft  frozen  open   held   sorting  decrypting  tallied  abandoned
  draft                0       yes    yes     yes    yes    yes      yes         yes      yes
  evidence             0       yes    yes     yes    yes    yes      yes         yes      yes
  motion               0       yes    yes     yes    yes    yes      yes         yes      yes
  approval             0       yes    yes     yes    yes    yes      yes         yes      yes
  acceptance           0       yes    yes     yes    yes    yes      yes         yes      yes
  ceremonyCertificate  0       yes    -       -      -      -        -           -        -
  ceremonyCommitment   0       yes    -       -      -      -        -           -        -
  ceremonyDealing      10      yes    -       -      -      -        -           -        -
  trusteeKey           0       yes    -       -      -      -        -           -        -
  ceremonyKey          8       yes    -       -      -      -        -           -        -
  ceremonyComplaint    8       yes    -       -      -      -        -           -        -
  filePiece            0       yes    -       -      -      -        -           -        -
  rollChunk            1       yes    roll    roll   roll   roll     roll        roll     -
  rollSignature        0       yes    roll    roll   roll   roll     roll        roll     -
  returnKey            3       yes    -       -      -      -        -           -        -
  draftWithdrawal      0       yes    plan    plan   plan   plan     plan        plan     plan
  change               0       yes    yes     yes    plan   plan     plan        plan     plan
  change:move          0       yes    yes     yes    yes    plan     plan        plan     plan
  change:cancel        0       yes    yes     yes    yes    yes      plan        plan     plan
  request              4       yes    yes     yes    yes    plan     plan        plan     plan
  hold                 128     yes    yes     yes    yes    yes      yes         yes      yes
  ballot               0       shut   shut    yes    shut   shut     shut        shut     shut
  rollStrike           16      -      yes     yes    yes    -        -           -        -
  ticketStrike         1       -      yes     yes    yes    late     late        late     -
  ticketShuffle        157     step   yes     yes    yes    yes      step        step     step
  ticketDecryption     48      step   yes     yes    yes    yes      step        step     step
  paperTotals          0       -      -       -      -      yes      yes         yes      -
  partialDecryption    12      -      -       -      -      -        yes         -        -
  mixingPart           9       -      -       -      -      -        yes         -        -
  mixingPiece          0       step   step    step   step   step     yes         step     step
  finding              0       step   step    step   step   step     yes         step     step`

const CODES: Readonly<Record<string, string>> = {
  yes: 'accepted',
  '-': 'wrong-phase',
  roll: 'roll-exists',
  plan: 'change-invalid',
  shut: 'not-open',
  late: 'too-late',
  step: 'wrong-step',
}

type Name = TransactionKind | `change:${'move' | 'cancel'}`

/** Makes a valid transaction. It first adds to the chain what that needs, without leaving the phase. */
type Example = (chain: TestChain, life: Lifecycle) => Transaction | Promise<Transaction>

function prepared(kind: TransactionKind): Example {
  return (chain, { preparation: { keys, chunks, signatures } }) => {
    const all = [...keys, ...chunks, ...signatures]
    const place = all.findIndex((one) => one.kind === kind)
    extend(chain, all.slice(0, place), undefined, () => true)
    return all[place]!
  }
}

const announced = async (chain: TestChain) => aWork(await workInTurn({ chain, uuid }, []), 1)

const EXAMPLES: Readonly<Record<Name, Example>> = {
  draft: (chain) =>
    draftBy(chain, aDraft({ uuid: 'Second1Bridge2', opensAt: atSecond(800), closesAt: atSecond(900) })),
  evidence: ({ networkId }) => evidenceAgainst(networkId, 'validator 4'),
  motion: (chain) => aMotion(chain, 'validator 1'),
  approval: (chain) => {
    const motion = aMotion(chain, 'validator 1')
    extend(chain, [motion])
    return anApproval(chain, 'validator 2', motion)
  },
  acceptance: (chain) => {
    const changes = [aChange('validator', { joining: 'validator 5' })]
    const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: 5000 })
    extend(chain, [motion, ...['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion))])
    return anAcceptance(chain, 'validator 5', chain.state.head.height)
  },
  ceremonyCertificate: prepared('ceremonyCertificate'),
  ceremonyCommitment: prepared('ceremonyCommitment'),
  ceremonyDealing: prepared('ceremonyDealing'),
  trusteeKey: prepared('trusteeKey'),
  ceremonyKey: prepared('ceremonyKey'),
  ceremonyComplaint: (chain, { draft, preparation }) => {
    extend(chain, preparation.keys.slice(0, -1))
    const attempt = anAttempt(chain.networkId, draft)
    return complaintBy(attempt, 'trustee 2', dealingBy(attempt, 'trustee 1'), 'trustee 1')
  },
  filePiece: prepared('filePiece'),
  rollChunk: prepared('rollChunk'),
  rollSignature: prepared('rollSignature'),
  returnKey: (chain, { preparation: { keys, chunks, signatures } }) => {
    extend(chain, [...keys, ...chunks, ...signatures])
    return returnKeyBy(chain, uuid, aReturnKey(chain, uuid))
  },
  draftWithdrawal: ({ networkId }) => {
    const name = 'administrator 1'
    return signed(
      networkId,
      { kind: 'draftWithdrawal', uuid, administrator: keyOf(name), reason: 'No' },
      name,
    )
  },
  change: (chain) => aSignature(chain, uuid, 3, aRequest({ kind: 'withdraw', question: 0, answer: 1 })),
  'change:move': (chain, { draft }) =>
    aSignature(chain, uuid, 3, aRequest({ kind: 'move', from: draft.closesAt, to: atSecond(800) })),
  'change:cancel': (chain) => aSignature(chain, uuid, 3, aRequest({ kind: 'cancel' }, { reason: 'A storm' })),
  request: (chain) => aSignature(chain, uuid, 3, aRequest({ kind: 'cancel' }, { reason: 'A storm' })),
  hold: (chain) => aHold(chain, uuid, 'validator 1'),
  ballot: (chain) => aVote(chain, uuid, 1),
  rollStrike: (chain) => aStrike(chain, uuid, 'registrar 1', [1, 2]),
  ticketStrike: (chain) => aTicketStrike(chain, 'registrar 1', [0]),
  ticketShuffle: (chain) => aTicketShuffle(chain, 'court'),
  ticketDecryption: (chain) => {
    for (const name of ['court', 'trustee 1', 'trustee 2']) extend(chain, [aTicketShuffle(chain, name)])
    return aTicketDecryption(chain, 'court')
  },
  paperTotals: (chain) => aPaperCount(chain, uuid, 'registrar 1', { ballots: 1, counts: [[1n, 0n]] }),
  partialDecryption: (chain) => aDecryption(chain, uuid, 'court'),
  mixingPart: async (chain) =>
    (recordOf(chain, uuid).review ? await announced(chain) : aShuffle(chain, uuid, 'trustee 1'))[0]!,
  mixingPiece: async (chain) => {
    const [announcement, piece] = await announced(chain)
    extend(chain, [announcement])
    return piece!
  },
  finding: (chain) => aFinding({ chain, uuid }, 1),
}

const RANKED: readonly TransactionKind[] = ['mixingPart', 'mixingPiece', 'finding']

const [HEADINGS, ...ROWS] = TABLE.trim()
  .split('\n')
  .map((line) => line.trim().split(/ +/))

function cellOf(name: Name, column: LifecycleStation | 'points'): string {
  return ROWS.find(([first]) => first === name)?.[HEADINGS!.indexOf(column)] ?? assert.fail(`no row ${name}`)
}

/** Returns an empty chain of another version. It keeps the network id, so that signatures stay valid. */
function foundedWith({ networkId }: TestChain, version: number): TestChain {
  const chain = aChainOfVersion(version)
  return { ...chain, networkId, state: genesisState(chain.genesis, networkId) }
}

/** Asserts that the mempool and a proposer both give this answer. */
function assertAnswer(
  chain: TestChain,
  transaction: Transaction,
  code: string | undefined,
  when: string,
): void {
  const time = chain.state.head.time + 1
  const checked = checkTransaction(chain.state, transaction, time)
  const { block, rejected } = buildBlock(chain.state, [transaction], time, inputsOf(chain, [transaction]))
  const pool = checked.ok ? 'accepted' : checked.error.code
  const proposer = block.transactions.length === 1 ? 'accepted' : rejected[0]?.rejection.code
  assert.deepEqual({ when, pool, proposer }, { when, pool: code, proposer: code })
}

/** Asserts the cells of a row. Returns the example that was accepted last, with its chain. */
async function assertRow(
  name: Name,
  life: Lifecycle,
  version: number,
): Promise<readonly [TestChain, Transaction]> {
  let last: readonly [TestChain, Transaction] | undefined
  for (const [station, kept] of life.stations) {
    if (cellOf(name, station) !== 'yes') continue
    const chain = aCopy(kept)
    const transaction = await EXAMPLES[name](chain, life)
    assert.equal(recordOf(chain, uuid).phase, recordOf(kept, uuid).phase)
    assertAnswer(chain, transaction, 'accepted', station)
    last = [aCopy(chain), transaction]
    const cancellation = version < FIRST_VERSIONS.request ? 'change:cancel' : 'request'
    if (version < FIRST_VERSIONS.change || cellOf(cancellation, station) !== 'yes') continue
    extend(chain, agreed(chain, uuid, { kind: 'cancel' }))
    assertAnswer(chain, transaction, CODES[cellOf(name, 'abandoned')], `cancelled when ${station}`)
  }
  assert.ok(last, 'no phase accepts the transaction')
  for (const [station, chain] of life.stations)
    if (cellOf(name, station) !== 'yes') assertAnswer(chain, last[1], CODES[cellOf(name, station)], station)
  return last
}

const ALL_VERSIONS = Array.from({ length: NEWEST_VERSION - OLDEST_VERSION + 1 }, (_, i) => OLDEST_VERSION + i)
/** The usual run has the oldest version, and each that is the last one of a kind. */
const USUAL_VERSIONS = [...new Set([OLDEST_VERSION, ...Object.values(LAST_VERSIONS), NEWEST_VERSION])]

for (const version of byDepth(USUAL_VERSIONS, ALL_VERSIONS))
  describe(`a transaction of version ${version}`, () => {
    let plain: Lifecycle
    let ranked: Lifecycle | undefined
    before(async () => {
      plain = await aLifecycle(version, false)
    })

    for (const name of Object.keys(EXAMPLES) as Name[]) {
      const kind = name.split(':')[0] as TransactionKind
      const last = LAST_VERSIONS[kind] ?? NEWEST_VERSION
      if (version < FIRST_VERSIONS[kind] || version > last) continue
      it(`of kind ${name} is valid only in its phases, and from version ${FIRST_VERSIONS[kind]} on`, async () => {
        if (RANKED.includes(kind)) ranked ??= await aLifecycle(version, true)
        const [chain, transaction] = await assertRow(name, RANKED.includes(kind) ? ranked! : plain, version)
        assert.equal(transaction.kind, kind)
        for (let older = OLDEST_VERSION; older < FIRST_VERSIONS[kind]; older++)
          assertAnswer(foundedWith(chain, older), transaction, 'wrong-version', `version ${older}`)
        if (version === last)
          assert.deepEqual(
            { points: pointsOf(chain.state, transaction) },
            { points: Number(cellOf(name, 'points')) },
          )
      })
    }
  })
