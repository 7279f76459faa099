/** How the client gets return codes from trustees that lag, lie or stay silent. */
import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import { type EnvelopeSubject, makeEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { openReturnShare, proveShare } from '../../../core/election/return-codes/key.ts'
import type { Election, Question } from '../../../core/election/types.ts'
import { returnKeyBody } from '../../../core/ledger/drafts/return-key.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { aHub, aPeer, aSleepClock, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import { ADA, aVoterOn, openWithCodes, publicIn } from '../../support/client/voters-with-codes.ts'
import { aQuestion, seeded } from '../../support/election/builders.ts'
import { aPlainAnswer, PRINTERS_SECRET } from '../../support/election/envelopes.ts'
import { memberKeys } from '../../support/ledger/ceremony-builders.ts'
import { playTo, presentAttempt, stageCeremony } from '../../support/ledger/ceremony-stage.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  aChain,
  aPreparation,
  beleniosOf,
  extend,
  recordOf,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'

const QUESTIONS: readonly Question[] = [aQuestion({ answers: ['Yes', 'No'], min: 1 })]
const [YES, NO] = [0, 1]

interface Scene {
  readonly chain: TestChain
  readonly uuid: string
  /** The digits of Yes and No on Ada's letter. */
  readonly letter: readonly string[]
  shareOf(index: number): bigint
  /** What a member knows about the ballot on the chain. */
  asked(): Omit<EnvelopeSubject, 'key'>
}

/** Opens an election in which two of three members give the digits. */
function aScene(): Scene {
  const chain = aChain()
  const { networkId } = chain
  const provisions = { oneBallot: true, returnCodes: true } as const
  const draft = aDraftWith({ provisions }, { ...thresholdTrustees(3, 2), questions: QUESTIONS })
  const { uuid, name } = draft
  const credential = publicIn(uuid, ADA)
  const steps = aPreparation(networkId, draft, [{ credential, weight: 1n }])
  extend(chain, [steps.draft, ...steps.chunks, ...steps.signatures])
  const stage = { chain, draft }
  playTo(stage, 'done')
  const ready = { record: recordOf(chain, uuid), ceremony: stageCeremony(stage) }
  const body = returnKeyBody(networkId, ready, PRINTERS_SECRET, seeded('dealing'))
  extend(chain, [signed(networkId, body, 'registrar 1')])
  extend(chain, [], draft.opensAt)
  return {
    chain,
    uuid,
    letter: computeDigits(PRINTERS_SECRET, { networkId, uuid, name, questions: QUESTIONS, credential }),
    shareOf: (index) => {
      const { decryption } = memberKeys(presentAttempt(stage), `trustee ${index}`)
      return unwrap(openReturnShare(body.key, { networkId, uuid, index }, decryption))
    },
    asked: () => {
      const ballot = [...chain.ballots.values()][0] as EnvelopeSubject['ballot']
      return { networkId, election: beleniosOf(chain, uuid) as Election, ballot }
    },
  }
}

/** How a peer answers its request number `count`, counted from 1. */
type Trustee = (scene: Scene, count: number) => Uint8Array | Promise<Uint8Array>

const honest =
  (index: number): Trustee =>
  ({ asked, shareOf }) =>
    makeEnvelopes(asked(), index, shareOf(index), seeded(`answer ${index}`))
const spoilsNo: Trustee = ({ asked, shareOf }) =>
  aPlainAnswer(asked(), 1, shareOf(1), seeded('spoiled'), { line: NO, of: 'E', by: GENERATOR })
const mute: Trustee = () => new Promise(() => {})
const refuses: Trustee = () => {
  throw new NetworkError('refused', 'no ballot of this credential counts')
}
const lagging =
  (index: number): Trustee =>
  (scene, count) =>
    (count < 3 ? refuses : honest(index))(scene, count)

async function castWithOpening(voter: Voter, election: string, choice: number): Promise<string | undefined> {
  let opening: string | undefined
  const answers = [[YES, NO].map((one) => Number(one === choice))]
  await voter.cast({
    election,
    credential: ADA,
    answers,
    onProgress: (progress) => {
      if (progress.step === 'sent') opening = progress.opening
    },
  })
  return opening
}

/** Votes, and returns whether the device shows the letter's digits, and which requests each peer saw. */
async function vote(choice: number, trustees: readonly Trustee[]) {
  const scene = aScene()
  const requests = trustees.map((): string[] => [])
  const peers = trustees.map(
    (answer, i): PeerLies => ({ envelopes: (request) => answer(scene, requests[i]!.push(toHex(request))) }),
  )
  const voter = await aVoterOn(scene.chain, peers, aSleepClock())
  const opening = (await castWithOpening(voter, scene.uuid, choice))!
  const shown = await voter.returnCodes({ election: scene.uuid, opening, timeoutMs: 3000 }).then(
    (digits) => {
      assert.deepEqual(digits, [{ question: 0, digits: [scene.letter[choice]] }])
      return 'the digits of the letter'
    },
    ({ code, message }) => `${code}: ${message}`,
  )
  await voter.close()
  return { shown, requests }
}

describe('a device that asks for return codes', () => {
  it('gets them, with the same requests for Yes and No, if a trustee spoils the envelope of No', async () => {
    const trustees = [spoilsNo, honest(2), mute, lagging(3)]
    const yes = await vote(YES, trustees)
    assert.equal(yes.shown, 'the digits of the letter')
    assert.deepEqual(
      yes.requests.map(({ length }) => length),
      [1, 1, 3, 3],
    )
    assert.deepEqual(await vote(NO, trustees), yes)
  })

  it('gets none for Yes and No alike, if that trustee is needed', async () => {
    const trustees = [spoilsNo, honest(2), refuses]
    const yes = await vote(YES, trustees)
    assert.match(yes.shown, /^no-peer: .* need 2 trustees, and 1 answered .*member 1 does not verify.* Call/)
    assert.deepEqual(await vote(NO, trustees), yes)
  })

  it("counts a member once if another peer repeats the member's answer, and then stops asking", async () => {
    const { shown, requests } = await vote(YES, [honest(2), honest(2)])
    assert.match(shown, /1 answered/)
    assert.equal(requests.flat().length, 2)
  })

  it('gets no opening in other elections, and refuses one that is damaged', async () => {
    const chain = aChain()
    const plain = await aVoterOn(chain)
    const election = openWithCodes(chain, { provisions: { oneBallot: true } })
    assert.equal(await castWithOpening(plain, election, YES), undefined)
    await assert.rejects(plain.returnCodes({ election, opening: '' }), /no key for return codes/)
    const scene = aScene()
    const voter = await aVoterOn(scene.chain)
    const opening = (await castWithOpening(voter, scene.uuid, YES))!
    for (const damaged of ['', opening.slice(4), opening.slice(0, -1), `${opening}.AA`])
      await assert.rejects(voter.returnCodes({ election: scene.uuid, opening: damaged }), { code: 'refused' })
    await Promise.all([plain.close(), voter.close()])
  })
})

describe('the test of the members', () => {
  it('names those that prove their share through the peers', async () => {
    const { chain, uuid, shareOf } = aScene()
    const { networkId, genesis } = chain
    const { hub, transport } = await aHub()
    const shares = [shareOf(1), 1n, shareOf(3)]
    const peers = await Promise.all(
      shares.map((share, i) =>
        aPeer(hub, `peer-${i}`, () => viewOf(chain), {
          envelopes: () => proveShare({ networkId, uuid, index: i + 1 }, share, seeded('proof')),
        }),
      ),
    )
    const options = { trust: { genesis, networkId }, peers: peers.map(({ address }) => address) }
    const client = createClient(options, { transport, ...aSleepClock() })
    assert.deepEqual(await client.returnMembers(uuid), {
      threshold: 2,
      members: 3,
      answering: [1, 3],
    })
  })
})
