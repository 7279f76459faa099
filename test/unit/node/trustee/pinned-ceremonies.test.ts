/** T24: a trustee keeps to one draft and one ceremony, whatever else a quorum of validators certifies. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { ok, unwrap } from '../../../../core/base/result.ts'
import { decodePublicPolynomial } from '../../../../core/election/dkg/polynomial.ts'
import { encodeShuffle } from '../../../../core/election/mixnet/bytes.ts'
import { sharesRoot } from '../../../../core/ledger/dkg/ceremony.ts'
import { rowsToShuffle, splitMixing } from '../../../../core/ledger/mixing/mixing-work.ts'
import { flatRows } from '../../../../core/ledger/mixing/mixnet.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { updateRoots, withElectionRecordFields } from '../../../../core/ledger/state/election-state.ts'
import { requireElectionLists, withElection } from '../../../../core/ledger/state/state.ts'
import { signTransaction } from '../../../../core/ledger/transactions/sign.ts'
import { withStep } from '../../../../core/ledger/transactions/steps.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft, ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { deriveTrusteeSigningKey } from '../../../../node/keys/trustee-secrets.ts'
import { createMemoryDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { createLocalTrusteeBoard, type TrusteeBoard } from '../../../../node/trustee/board.ts'
import { createShuffle } from '../../../support/election/plain-mixing.ts'
import {
  aBallot,
  aGenesis,
  cast,
  extend,
  keyOf,
  privateKeyOf,
  recordOf,
  seededRandom,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../../support/ledger/mixing-builders.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { earlierPart } from '../../../support/trustees/earlier.ts'
import { heldBy, seedOf } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  ceremonyOn,
  electionWithCeremonyOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
} from '../../../support/trustees/on-chain.ts'
import { responsesTo } from '../../../support/trustees/shown.ts'

const NAMES = ['A', 'B', 'C']

interface Stage {
  readonly on: NodeChain
  readonly draft: ElectionDraft
  /** The election before each step that has ended, and now. */
  readonly views: readonly ElectionWithCeremony[]
}

/** Holds `steps` steps of a ceremony. An earlier release makes the first `earlier` of them. */
async function aCeremony(steps: number, changes: Partial<ElectionDraft> = {}, earlier = 0): Promise<Stage> {
  const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: earlier > 0 ? 3 : NEWEST_VERSION }) })
  const { draft, registrars } = await aDraftOn(on, { ...heldBy(2, NAMES), ...changes })
  await on.extend(registrars)
  const names = [...draft.mandatoryTrustees, ...draft.trustees].map(({ name }) => name)
  const views = [electionWithCeremonyOn(on, draft.uuid)]
  for (let step = 0; step < steps; step++) {
    const parts: Transaction[] = []
    for (const name of names)
      parts.push(
        ...(step < earlier
          ? earlierPart(on, draft.uuid, name)
          : await responsesTo(on, name, views.slice(-1))),
      )
    await on.extend(parts)
    views.push(electionWithCeremonyOn(on, draft.uuid))
  }
  return { on, draft, views }
}

const kinds = (sent: readonly Transaction[]): readonly string[] => sent.map(({ kind }) => kind)

function withMember(
  { record, ceremony }: ElectionWithCeremony,
  number: number,
  changes: Partial<ElectionWithCeremony['ceremony']['members'][number]>,
): ElectionWithCeremony {
  const members = ceremony.members.with(number, { ...ceremony.members[number]!, ...changes })
  return { record, ceremony: { ...ceremony, members } }
}

/** The same election, in which the quorum has the seat of C. */
function withSeatTaken({ record, ceremony }: ElectionWithCeremony): ElectionWithCeremony {
  const trustees = record.draft.trustees.with(2, { name: 'C', publicKey: keyOf('quorum') })
  return { record: { ...record, draft: { ...record.draft, trustees } }, ceremony }
}

/**
 * The last step, in which C has dealt A the share that B dealt to A. A complaint about it opens B's share.
 */
async function withCopiedShare({ on, views }: Stage, signer: 'C' | 'quorum') {
  const view = views[3]!
  const [ofB, ofC] = await Promise.all(
    [1, 2].map(async (i) => {
      const dealt = await createLocalTrusteeBoard(on).transaction(
        view.ceremony.members[i]!.dealing!.transaction,
      )
      return dealt?.kind === 'ceremonyDealing' ? dealt : assert.fail()
    }),
  )
  const { signature, ...body } = ofC!
  const shares = body.shares.with(0, ofB!.shares[0]!)
  const forged =
    signer === 'C'
      ? signTransaction(on.networkId, { ...body, shares }, deriveTrusteeSigningKey(seedOf('C')))
      : { ...body, shares, signature }
  const dealing = {
    polynomial: body.polynomial,
    sharesRoot: sharesRoot(shares),
    transaction: transactionId(forged),
  }
  return { view: withMember(view, 2, { dealing }), transactions: [forged] }
}

describe('a trustee that has lost its record', () => {
  it('deals another polynomial in a second ceremony with the same id and threshold 1', async () => {
    const constants = []
    for (const held of [heldBy(2, NAMES), heldBy(1, [...NAMES, 'quorum'])]) {
      const { dealing } = (await aCeremony(3, held)).views[3]!.ceremony.members[0]!
      constants.push(unwrap(decodePublicPolynomial(dealing!.polynomial)).coefficients[0]!)
    }
    assert.ok(!constants[0]!.equals(constants[1]!))
  })

  it('has other keys under another administrator, and with other members in the same attempt', async () => {
    const { on, views } = await aCeremony(0)
    const { record, ceremony } = views[0]!
    const keys = new Set<string>()
    for (const view of [
      { record, ceremony },
      { record: { ...record, administrator: keyOf('quorum') }, ceremony },
      { record, ceremony: { ...ceremony, members: ceremony.members.slice(0, 2) } },
    ])
      for (const one of await responsesTo(on, 'A', [view]))
        if (one.kind === 'ceremonyCertificate') keys.add(toHex(one.certificate.subarray(0, 64)))
    assert.equal(keys.size, 3)
  })

  it('does not deal its polynomial to other certificates than those that it committed for', async () => {
    const { on, views } = await aCeremony(2)
    const { certificate } = (await aCeremony(1, heldBy(2, ['A', 'quorum', 'C']))).views[1]!.ceremony
      .members[1]!
    assert.deepEqual(
      await responsesTo(on, 'A', [withMember(views[2]!, 1, { certificate: certificate! })]),
      [],
    )
  })

  it('does not complain about a share that its dealer has not signed', async () => {
    const stage = await aCeremony(3)
    const { view, transactions } = await withCopiedShare(stage, 'quorum')
    assert.deepEqual(await responsesTo(stage.on, 'A', [view], { transactions }), [])
  })

  it('does not complain once the election has opened by its own clock', async () => {
    const stage = await aCeremony(4)
    const { view, transactions } = await withCopiedShare(stage, 'C')
    await passTo(stage.on, stage.draft.opensAt)
    assert.deepEqual(await responsesTo(stage.on, 'A', [view], { transactions }), [])
  })

  it('neither shuffles nor decrypts under a draft with other trustees', async () => {
    for (const [changes, kind] of [
      [{}, 'partialDecryption'],
      [{ questions: [ALL_TYPES[2]!] }, 'mixingPart'],
    ] as const) {
      const { on, draft } = await aCeremony(4, changes)
      await passTo(on, draft.opensAt)
      await passTo(on, draft.closesAt)
      const view = electionWithCeremonyOn(on, draft.uuid)
      assert.deepEqual(await responsesTo(on, 'A', [withSeatTaken(view)]), [])
      assert.deepEqual(kinds(await responsesTo(on, 'A', [view])), [kind])
    }
  })
})

describe('a trustee with its record', () => {
  it('answers a step again after a restart, but not under a second draft or with other members', async () => {
    const { on, views } = await aCeremony(0)
    const [view, decryptions] = [views[0]!, createMemoryDecryptionRecords()]
    const fewer = { ...view, ceremony: { ...view.ceremony, members: view.ceremony.members.slice(0, 2) } }
    const counts = []
    for (const shown of [view, withSeatTaken(view), fewer, view])
      counts.push((await responsesTo(on, 'A', [shown], { decryptions })).length)
    assert.deepEqual(counts, [1, 0, 0, 1])
  })

  it('either publishes its key share or complains, also if a dealer signs two dealings', async () => {
    const stage = await aCeremony(3)
    const { view: bad, transactions } = await withCopiedShare(stage, 'C')
    for (const [first, second, kind] of [
      [stage.views[3]!, bad, 'ceremonyKey'],
      [bad, stage.views[3]!, 'ceremonyComplaint'],
    ] as const) {
      const showing = { transactions, decryptions: createMemoryDecryptionRecords() }
      assert.deepEqual(kinds(await responsesTo(stage.on, 'A', [first], showing)), [kind])
      assert.deepEqual(await responsesTo(stage.on, 'A', [second], showing), [])
    }
  })
})

describe('an election whose ceremony an earlier release began', () => {
  for (const steps of [1, 2, 3])
    it(`gets its result if the daemons are upgraded after step ${steps}`, async () => {
      const { on, draft } = await aCeremony(steps, heldBy(2, NAMES, ['M']), steps)
      for (const name of [...NAMES, 'M']) startTrusteeOn(on, name)
      for (let step = steps; step < 4; step++) await finaliseWaiting(on)
      assert.deepEqual(electionWithCeremonyOn(on, draft.uuid).ceremony.faults, [])
      await passTo(on, draft.opensAt)
      await on.extend([cast(aBallot(choiceElectionOf(recordOn(on, draft.uuid))!, 0))])
      await passTo(on, draft.closesAt)
      await finaliseWaiting(on)
      assert.equal(recordOn(on, draft.uuid).phase, 'tallied')
    })

  it('is dealt its earlier polynomial by a trustee without a validator only if the operator allows it', async () => {
    const { on, views } = await aCeremony(2, heldBy(1, [...NAMES, 'quorum']), 2)
    const decryptions = createMemoryDecryptionRecords()
    assert.deepEqual(await responsesTo(on, 'A', [views[2]!], { decryptions }), [])
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.equal(waiting?.reason, 'earlier-release')
    await decryptions.allow(waiting, waiting.hash)
    assert.deepEqual(kinds(await responsesTo(on, 'A', [views[2]!], { decryptions })), ['ceremonyDealing'])
  })

  it('keeps the draft that the trustee saw first, and its ceremony is not held again', async () => {
    const { on, draft, views } = await aCeremony(4, {}, 3)
    const decryptions = createMemoryDecryptionRecords()
    await responsesTo(on, 'A', [views[4]!], { decryptions, board: { resting: () => [views[4]!.record] } })
    await passTo(on, draft.opensAt)
    await passTo(on, draft.closesAt)
    const view = electionWithCeremonyOn(on, draft.uuid)
    assert.deepEqual(await responsesTo(on, 'A', [withSeatTaken(view), views[2]!], { decryptions }), [])
    assert.deepEqual(await decryptions.loadAwaitingPermission(), [])
    assert.deepEqual(kinds(await responsesTo(on, 'A', [view], { decryptions })), ['partialDecryption'])
  })
})

/** Returns a chain that goes on from the state of this one. */
function branchOf({ networkId, genesis, chain }: NodeChain): TestChain {
  return { networkId, genesis, state: chain.state(), image: new Map(), blocks: [], ballots: new Map() }
}

/** Holds a ranked election until its closing. Two of three trustees decrypt, and none has shuffled. */
async function aClosedRanking(): Promise<{ readonly on: NodeChain; readonly uuid: string }> {
  const { on, draft } = await aCeremony(4, { questions: [ALL_TYPES[2]!] })
  await passTo(on, draft.opensAt)
  await on.extend([0, 1].map((voter) => cast(anAnyBallot(branchOf(on), draft.uuid, voter, [[1, 2, 3]]))))
  await passTo(on, draft.closesAt)
  return { on, uuid: draft.uuid }
}

/** Returns a state in which A and B have shuffled. If `isTaken`, their seats have keys of the quorum. */
function shuffled(on: NodeChain, uuid: string, isTaken: boolean): TestChain {
  const chain = branchOf(on)
  const real = requireElectionLists(chain.state, uuid)!
  const { draft } = real.record
  const trustees = draft.trustees.map((seat, i) =>
    isTaken && i < 2 ? { ...seat, publicKey: keyOf(`quorum ${i}`) } : seat,
  )
  chain.state = withElection(
    chain.state,
    updateRoots(withElectionRecordFields(real, { draft: { ...draft, trustees } })),
  )
  for (const i of [0, 1]) {
    const key = isTaken ? privateKeyOf(`quorum ${i}`) : deriveTrusteeSigningKey(seedOf(NAMES[i]!))
    const shuffle = createShuffle(
      electionOf(real.record)!,
      rowsToShuffle(chain.state, uuid)!,
      seededRandom(`${i}`),
    )
    const parts = splitMixing(uuid, trustees[i]!.publicKey, encodeShuffle(shuffle))
    extend(
      chain,
      parts.map((part) => signTransaction(on.networkId, withStep(recordOf(chain, uuid), part), key)),
    )
  }
  return chain
}

describe('a trustee without a validator', () => {
  it('decrypts rankings that other trustees have shuffled, but not if a quorum has taken their seats', async () => {
    const { on, uuid } = await aClosedRanking()
    const sent: number[] = []
    for (const isTaken of [false, true]) {
      const chain = shuffled(on, uuid, isTaken)
      const record = recordOf(chain, uuid)
      assert.equal(record.mixing?.turn, 0)
      // A recount finds no fault, because the ballots and the shuffles are valid.
      const checkTally: TrusteeBoard['checkTally'] = async () =>
        ok(flatRows(rowsToShuffle(chain.state, uuid)!))
      const view = { record, ceremony: ceremonyOn(on, uuid) }
      sent.push((await responsesTo(on, 'C', [view], { board: { checkTally } })).length)
    }
    assert.deepEqual(sent, [1, 0])
  })
})
