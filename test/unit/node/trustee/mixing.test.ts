/**
 * Trustees that shuffle and decrypt the ballots of an election with rankings, with nobody at the keyboard.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { createAnyBallot } from '../../../../core/election/ballots/create-ballot.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { resultOf } from '../../../../core/ledger/record/result.ts'
import type { TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, ElectionWithCeremony, Mixing } from '../../../../core/ledger/types.ts'
import type { Mixer } from '../../../../node/chain/verifier/verifier.ts'
import { createMemoryDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { cast, secretOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, answersOf } from '../../../support/ledger/mixing-builders.ts'
import { aCollectedLog } from '../../../support/node/collected-log.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { showChain, startAloneOn } from '../../../support/trustees/alone.ts'
import { createInlineMixer } from '../../../support/trustees/inline-mixer.ts'
import { heldBy, trusteeNamed } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  finaliseWaiting,
  forgetWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  type TrusteeChanges,
  waitingOn,
  waitingParts,
} from '../../../support/trustees/on-chain.ts'

const NAMES = ['A', 'B', 'C'] as const
type Name = (typeof NAMES)[number]

interface Mixed {
  readonly on: NodeChain
  readonly draft: ElectionDraft
  readonly trustees: Readonly<Record<Name, ReturnType<typeof startTrusteeOn>>>
}

/** An election whose two voters have ranked, just after its closing, with three trustees. */
async function aClosedElection(changes: Partial<Record<Name, TrusteeChanges>> = {}): Promise<Mixed> {
  const on = await aNodeChain()
  const start = (name: Name) => startTrusteeOn(on, name, changes[name])
  const trustees = { A: start('A'), B: start('B'), C: start('C') }
  const { draft, registrars } = await aDraftOn(on, { questions: ALL_TYPES, ...heldBy(2, NAMES) })
  await on.extend(registrars)
  for (let step = 0; step < 4; step++) await finaliseWaiting(on)
  assert.equal(recordOn(on, draft.uuid).phase, 'frozen')
  await passTo(on, draft.opensAt)
  const election = electionOf(recordOn(on, draft.uuid))!
  await on.extend(
    [0, 1].map((voter) =>
      cast(createAnyBallot(election, secretOf(voter), answersOf(voter), seededRandom(`ballot ${voter}`))),
    ),
  )
  await passTo(on, draft.closesAt)
  return { on, draft, trustees }
}

async function finish({ on, draft }: Mixed): Promise<void> {
  for (let blocks = 0; recordOn(on, draft.uuid).phase === 'decrypting'; blocks++) {
    assert.ok(blocks < 10, 'the election ends')
    await finaliseWaiting(on)
  }
}

const rankingsOf = ({ on, draft }: Mixed): readonly string[] =>
  resultOf(recordOn(on, draft.uuid))![2]!.map(String).toSorted()
const BOTH = [0, 1].map((voter) => String(answersOf(voter)[2])).toSorted()

describe('trustees of an election with rankings', () => {
  it('shuffle in turns, then decrypt, and then the result is there', async () => {
    const mixed = await aClosedElection()
    const { on, draft } = mixed
    for (const parts of [
      ['mixingPart by A'],
      ['mixingPart by B'],
      ['mixingPart by A', 'mixingPart by B', 'mixingPart by C'],
    ]) {
      assert.deepEqual(waitingParts(on, draft).toSorted(), parts)
      await finaliseWaiting(on)
    }
    assert.equal(recordOn(on, draft.uuid).phase, 'tallied')
    assert.deepEqual(rankingsOf(mixed), BOTH)
    assert.deepEqual(waitingOn(on), [])
  })

  it('makes another shuffle after a restart', async () => {
    const mixed = await aClosedElection()
    const { on, trustees } = mixed
    const hashes: string[] = []
    for (const start of ['second', 'third']) {
      const [part] = waitingOn(on) as TransactionOf<'mixingPart'>[]
      hashes.push(String(part!.hash))
      await trustees.A.stop()
      forgetWaiting(on)
      startTrusteeOn(on, 'A', { start })
      await on.clock.settle()
    }
    assert.equal(new Set(hashes).size, 2)
    await finish(mixed)
    assert.deepEqual(rankingsOf(mixed), BOTH)
  })

  it('makes another decryption if the ledger finds its first one false', async () => {
    const honest = createInlineMixer('A')
    let decryptions = 0
    const failsOnce: Mixer = async (job, signal) => {
      const made = await honest(job, signal)
      return job.kind !== 'shuffle' && decryptions++ === 0 ? made.with(-1, made.at(-1)! ^ 1) : made
    }
    const mixed = await aClosedElection({ A: { mixer: failsOnce }, C: { minVoters: 3 } })
    await finish(mixed)
    const { mixing } = recordOn(mixed.on, mixed.draft.uuid)
    assert.deepEqual(mixing?.faults, [{ owner: 1, kind: 'false-decryption', times: 1 }])
    assert.deepEqual(rankingsOf(mixed), BOTH)
  })

  it('T22 decrypts the shuffled ballots of few voters only if its operator allows it', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const log = aCollectedLog()
    const mixed = await aClosedElection({ C: { minVoters: 3, decryptions, logger: log.logger } })
    const { on, draft } = mixed
    for (let shuffles = 0; shuffles < 2; shuffles++) await finaliseWaiting(on)
    assert.deepEqual(waitingParts(on, draft).toSorted(), ['mixingPart by A', 'mixingPart by B'])
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.deepEqual([waiting?.reason, waiting?.voters], ['few-voters', 2])
    await decryptions.allow(waiting!, waiting!.hash)
    await on.clock.advance(5000)
    assert.ok(waitingParts(on, draft).includes('mixingPart by C'))
    assert.equal((await decryptions.loadDecryption(waiting!))?.hash, waiting!.hash)
  })

  it('T22 names the restore of its home also if few voters have voted', async () => {
    const decryptions = createMemoryDecryptionRecords()
    const { on } = await aClosedElection({ C: { minVoters: 3, decryptions } })
    await decryptions.markRestored(on.clock.now())
    for (let shuffles = 0; shuffles < 2; shuffles++) await finaliseWaiting(on)
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.deepEqual([waiting?.reason, waiting?.voters], ['restored', 2])
  })

  const LIES: readonly (readonly [string, number, (mixing: Mixing) => Mixing, RegExp])[] = [
    [
      'too few trustees have shuffled',
      0,
      (mixing) => ({ ...mixing, turn: 0 }),
      /too few trustees have shuffled/,
    ],
    [
      'others have shuffled in the name of a trustee',
      2,
      (mixing) => ({
        ...mixing,
        shuffles: mixing.shuffles.map((one) => ({ ...one, signature: new Uint8Array(64) })),
      }),
      /trustee 1 has not signed its shuffle/,
    ],
  ]
  for (const [what, shuffles, change, reason] of LIES)
    it(`T22 do not decrypt ballots that ${what}, though a quorum of validators certifies it`, async () => {
      const { on, draft, trustees } = await aClosedElection()
      for (let i = 0; i < shuffles; i++) await finaliseWaiting(on)
      for (const trustee of Object.values(trustees)) await trustee.stop()
      const { genesis, networkId, clock } = on
      const [log, decryptions] = [aCollectedLog(), createMemoryDecryptionRecords()]
      const certified = ({ record, ceremony }: ElectionWithCeremony): ElectionWithCeremony => ({
        ceremony,
        record: { ...record, mixing: change(record.mixing!) },
      })
      const options = { genesis, networkId, clock, logger: log.logger, decryptions, certified }
      const alone = await startAloneOn(await showChain(on), 'C', options)
      for (let i = 0; i < 8; i++) await clock.advance(1000)
      await alone.stop()
      const refusal = log.lines.find((line) => line.includes('refuses to decrypt a certified tally'))
      assert.match(refusal ?? '', reason)
      const trustee = toHex(trusteeNamed('C').publicKey)
      const of = { network: toHex(networkId), election: draft.uuid, trustee, kind: 'tally' } as const
      assert.equal(await decryptions.loadDecryption(of), undefined)
    })

  it('are passed over by name while their shuffle does not come', async () => {
    const mixed = await aClosedElection({ A: { mixer: () => new Promise(() => {}) } })
    const { on, draft } = mixed
    for (let blocks = 0; recordOn(on, draft.uuid).mixing?.turn === 1; blocks++) {
      assert.ok(blocks < 20, 'the turn ends')
      await passTo(on, on.clock.now() + 3000)
    }
    await finish(mixed)
    const { mixing } = recordOn(on, draft.uuid)
    assert.deepEqual(mixing?.faults, [{ owner: 1, kind: 'silent', times: 1 }])
    assert.deepEqual(
      mixing.shuffles.map(({ owner }) => owner),
      [2, 3],
    )
    assert.deepEqual(rankingsOf(mixed), BOTH)
  })
})
