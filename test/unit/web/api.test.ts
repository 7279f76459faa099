/** The addresses for software, over a chain in memory: what they say, what proves it, and their errors. */
import { strict as assert } from 'node:assert'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import { decodeCertificate, verifyCertificate } from '../../../consensus/certificate.ts'
import { fromBase64, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { blockId, decodeHeader } from '../../../core/ledger/blocks/block.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { decodeElectionProof, decodeSummaryProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { verifyElection, verifyListed } from '../../../core/ledger/proofs/verify-queries.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { ApiError, openApiReader } from '../../../node/web/api/chain-reader.ts'
import { type Api, type ApiResponse, createPublicApiHandler } from '../../../node/web/api/routes.ts'
import { aPeer, viewOf } from '../../support/client/certified-peers.ts'
import { aClosedMayor, aFailedCount, countMayor, declareMayor } from '../../support/client/declared.ts'
import {
  ADA,
  aMeetingWithCodes,
  COPY,
  change,
  correct,
  openWithCodes,
  replaceCode,
} from '../../support/client/voters-with-codes.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aRuledElection, COMPANION } from '../../support/ledger/companions.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aPaperCount,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { aClosedCount, workInTurn } from '../../support/ledger/review-builders.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'
import { assertDocumented } from '../../support/node/openapi.ts'

interface Certified {
  readonly header: string
  readonly signatures: string
}

function addDraft(chain: TestChain, draft: ElectionDraft): void {
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 1') } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 1')])
}

/** The answers of a node with this chain, and the questions that reached it. */
async function anApi(chain: TestChain): Promise<{ readonly api: Api; readonly asked: string[] }> {
  const hub = createMemoryHub()
  const peer = await aPeer(hub, 'node', () => viewOf(chain))
  const transport = hub.transport('pages')
  await transport.start()
  const id = await transport.dial(peer.address)
  const asked: string[] = []
  const answer: HttpResponder = (protocol, _, request, signal) => {
    asked.push(protocol)
    return transport.request(id, protocol, request, signal)
  }
  const { genesis, networkId } = chain
  return {
    api: createPublicApiHandler(await openApiReader({ genesis: genesisFile(genesis), networkId }, answer)),
    asked,
  }
}

const textOf = async (api: Api, address: string, status = 200): Promise<string> => {
  const answer = (await api(address, true)) as ApiResponse
  const text = Buffer.from(answer.file.content).toString()
  assert.equal(answer.status, status, text)
  assert.equal(answer.file.headers['access-control-allow-origin'], '*')
  if (!text.includes('unknown-address'))
    assertDocumented(`/api/${address}`, { status, type: answer.file.headers['content-type'], text })
  return text
}
// biome-ignore lint/suspicious/noExplicitAny: the fields are what the tests check
const jsonOf = async (api: Api, address: string, status?: number): Promise<any> =>
  JSON.parse(await textOf(api, address, status))

/** Verifies the signatures and returns the root of the state that they certify. */
function rootIn(chain: TestChain, { header: text, signatures }: Certified): Uint8Array {
  const header = unwrap(decodeHeader(fromBase64(text)!))
  const certificate = unwrap(decodeCertificate(fromBase64(signatures)!))
  assert.equal(certificate.blockId, Buffer.from(blockId(header)).toString('hex'))
  const keys = chain.genesis.validators.map(({ publicKey }) => publicKey)
  unwrap(verifyCertificate(certificate, { keys }, chain.networkId))
  return header.stateRoot
}

describe('the addresses for software', () => {
  it('fetch the votes of a large count only for its result', async () => {
    const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
    const { api, asked } = await anApi(chain)
    const { phase, voted, ballots } = await jsonOf(api, `elections/${uuid}.json`)
    assert.deepEqual([phase, voted, ballots], ['tallied', 3, 4])
    await jsonOf(api, `elections/${uuid}/companion.json`, 404)
    assert.ok(!asked.includes('transactions'))
    await jsonOf(api, `elections/${uuid}/result.json`)
    assert.ok(asked.includes('transactions'))
  })

  it('list all elections, with proofs that none is missing', async () => {
    const chain = aChain()
    const { id, uuids } = aTalliedPoll(chain)
    const { api } = await anApi(chain)
    const list = await jsonOf(api, 'elections.json')
    assert.deepEqual(
      list.elections.map((one: { uuid: string }) => one.uuid),
      uuids,
    )
    const [first] = list.elections
    assert.deepEqual([first.phase, first.poll, first.voters, first.voted], ['tallied', id, 3, 2])
    assert.equal(new Date(first.closesAt).getTime(), recordOf(chain, uuids[0]!).draft.closesAt)
    const [certificate] = list.certificates
    const root = rootIn(chain, certificate)
    for (const [place, proof] of certificate.proofs.entries()) {
      const proved = unwrap(decodeSummaryProof(fromBase64(proof)!))
      const { election, length } = unwrap(verifyListed(root, place, proved))
      assert.deepEqual([election?.uuid, length], [uuids[place], uuids.length])
    }
    const [heading, line] = (await textOf(api, 'elections.csv')).split('\n')
    assert.equal(
      heading,
      '\ufeffuuid,name,phase,poll,opensAt,closesAt,voters,voted,ballots,paperOnRoll,totalOnRoll,status',
    )
    assert.ok(line?.startsWith(`${uuids[0]},`) && line.endsWith(',3,2,2,0,2,tallied'), line)
  })

  it('describe an election, and what it waits for', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { draft: aDraft({ name: '=1+1 <b>' }) })
    const { api } = await anApi(chain)
    const { certificate, ...election } = await jsonOf(api, `elections/${uuid}.json`)
    assert.deepEqual([election.name, election.phase, election.missing], ['=1+1 <b>', 'open', []])
    assert.deepEqual(election.questions, recordOf(chain, uuid).draft.questions)
    const proof = unwrap(decodeElectionProof(fromBase64(certificate.proof)!))
    const proved = unwrap(verifyElection(rootIn(chain, certificate), uuid, proof))
    assert.equal(proved?.record.draft.name, '=1+1 <b>')
    const table = await textOf(api, 'elections.csv')
    assert.match(table, /,"'=1\+1 <b>",/, 'a spreadsheet shows the name as a text')
    const early = await jsonOf(api, `elections/${uuid}/result.json`, 404)
    assert.equal(early.error.code, 'not-tallied')
  })

  it('give a result with the electronic votes, those on paper, and the sum', async () => {
    const chain = aChain()
    const { id, uuids } = aTalliedPoll(chain, { onPaper: ['Athens'] })
    const [uuid = ''] = uuids
    const counts = [[1n, 0n]]
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aPaperCount(chain, uuid, name, { ballots: 1, counts })),
    )
    const { api } = await anApi(chain)
    assert.match((await textOf(api, 'elections.csv')).split('\n')[1]!, /,3,2,2,1,3,tallied$/)
    const result = await jsonOf(api, `elections/${uuid}/result.json`)
    const { question, answers } = recordOf(chain, uuid).draft.questions[0]!
    const votes = [
      { electronic: 1, paper: 1, sum: 2 },
      { electronic: 1, paper: 0, sum: 1 },
    ]
    assert.deepEqual(result.questions, [
      { question, answers: answers.map((answer, i) => ({ answer, ...votes[i] })) },
    ])
    assert.deepEqual([result.voters, result.voted, result.votedOnPaper], [3, 2, 1])
    rootIn(chain, result.certificate)
    const table = (await textOf(api, `elections/${uuid}/result.csv`)).split('\n')
    assert.equal(table[0], '\ufeffquestion,answer,electronic,paper,sum')
    assert.ok(table[1]?.endsWith(`${answers[0]},1,1,2`), table[1])

    const poll = await jsonOf(api, `polls/${id}.json`)
    assert.deepEqual([poll.isComplete, poll.electorates.length], [true, 3])
    const sums = poll.questions[0].answers.map(({ sum }: { sum: number }) => sum)
    assert.deepEqual(sums, [7, 3])
    const end = unwrap(decodeElectionProof(fromBase64(poll.end.proof)!))
    rootIn(chain, poll.end)
    assert.ok(end.absence !== undefined)
    assert.match(await textOf(api, `polls/${id}.csv`), /^\ufeffelectorate,question,.*\n,.*,6,1,7\n/)
  })

  it('say in the table of a poll what its sum lacks', async () => {
    const chain = aChain()
    const { id } = aTalliedPoll(chain, { onPaper: ['Athens'], unprepared: ['Piraeus'] })
    const rows = (await textOf((await anApi(chain)).api, `polls/${id}.csv`)).trimEnd().split('\n')
    assert.deepEqual(rows.slice(-2), [
      'Athens,,"not in the sum: paper ballots",,,',
      'Piraeus,,"not in the sum: no result",,,',
    ])
  })

  it('do not read the drafts that follow the end of a poll', async () => {
    const chain = aChain()
    const { id } = aTalliedPoll(chain)
    const opensAt = chain.state.head.time + 86_400_000
    for (let number = 3; number < 12; number++) {
      const draft = aDraft({ uuid: electorateUuid(id, number), opensAt, closesAt: opensAt + 86_400_000 })
      addDraft(chain, draft)
    }
    const { api, asked } = await anApi(chain)
    assert.equal((await jsonOf(api, `polls/${id}.json`)).electorates.length, 3)
    // One chunk of four numbers, and the id itself before and after.
    assert.equal(asked.filter((protocol) => protocol === 'election').length, 6)
  })

  it('stop reading a poll at an earlier election with its id, or at a draft that cannot belong', async () => {
    const id = 'B'.repeat(28)
    // The last read asks whether the id is that of an election.
    for (const [hasElection, reads] of [
      [true, 3],
      [false, 6],
    ] as const) {
      const chain = aChain()
      const strays = Array.from({ length: 12 }, (_, number) => {
        const closesAt = aDraft().closesAt + (hasElection ? 0 : number * 1000)
        return aDraft({ uuid: electorateUuid(id, number), closesAt })
      })
      for (const draft of hasElection ? [aDraft({ uuid: id }), ...strays] : strays) addDraft(chain, draft)
      const { api, asked } = await anApi(chain)
      await jsonOf(api, `polls/${id}.json`, 404)
      assert.equal(asked.filter((protocol) => protocol === 'election').length, reads)
    }
  })

  it('name the electorates of a poll that have another description', async () => {
    const chain = aChain()
    const names = { poll: 'Bridge', electorates: ['North', 'South'] }
    const unlike = ['Build', 'Cancel'].map((description) => aDraft({ description }))
    const { id, drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, unlike)
    for (const draft of drafts) addDraft(chain, draft)
    assert.deepEqual((await jsonOf((await anApi(chain)).api, `polls/${id}.json`)).otherDescriptions, [
      'South',
    ])
  })

  it('ask the node once, however many ask for the same', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const { api, asked } = await anApi(chain)
    await Promise.all(Array.from({ length: 50 }, () => jsonOf(api, `elections/${uuid}.json`)))
    assert.deepEqual(
      asked.filter((protocol) => protocol === 'election'),
      ['election'],
    )
  })

  it('say in JSON what is wrong', async () => {
    const chain = aChain()
    anOpenElection(chain)
    const { api } = await anApi(chain)
    const codeOf = async (address: string): Promise<string> => (await jsonOf(api, address, 404)).error.code
    assert.equal(await codeOf('elections/aaaaaaaaaaaaaa.json'), 'unknown-election')
    assert.equal(await codeOf('polls/%3Cb%3E.json'), 'unknown-election')
    assert.equal(await codeOf('nothing'), 'unknown-address')
    const { networkId, genesis } = chain
    const silent: HttpResponder = () => assert.fail('there is no block yet')
    const early = createPublicApiHandler(
      await openApiReader({ networkId, genesis: genesisFile(genesis) }, silent),
    )
    assert.equal((await jsonOf(early, 'elections.json', 503)).error.code, 'unavailable')
    const written = (await api('elections.json', false)) as ApiResponse
    assert.equal(written.status, 405)
  })
})

describe('the address of factor proofs', () => {
  it('gives the file that an export writes, and an error before protocol version 4', async () => {
    for (const protocolVersion of [3, 4]) {
      const chain = aChain(aGenesis({ protocolVersion }))
      aTalliedPoll(chain)
      const { api } = await anApi(chain)
      const [{ uuid }] = (await jsonOf(api, 'elections.json')).elections
      const address = `elections/${uuid}/proofs.json`
      if (protocolVersion === 3) assert.equal((await jsonOf(api, address, 404)).error.code, 'no-proofs')
      else
        assert.equal(await textOf(api, address), Buffer.from(proofsFileOf(recordOf(chain, uuid))!).toString())
    }
  })
})

describe('the addresses of an election with rules and paper rankings', () => {
  it('have its rules, its companion, and the same winner in every field and row', async () => {
    const { chain, uuid } = aRuledElection(true)
    const { api } = await anApi(chain)
    const read = (rest: string): Promise<string> => textOf(api, `elections/${uuid}${rest}`)
    const { rules, description } = JSON.parse(await read('.json'))
    assert.deepEqual([rules, description], [COMPANION.rules, aDraft().description])
    assert.equal(await read('/companion.json'), recordOf(chain, uuid).companion)
    assert.deepEqual(JSON.parse(await read('/status.json')), { uuid, isVoided: false, hasPaper: true })
    const { decision, questions } = JSON.parse(await read('/result.json'))
    assert.deepEqual(decision.questions[2].winners, [{ number: 1, name: 'Green' }])
    assert.deepEqual(questions[2].count.winners, ['Green'])
    assert.deepEqual(questions[0].blank.paper, 1)
    const rows = /^[^\n]*\n[^\n]*,\(blank\),.*,Green,,,2,.*\n,voters,3,4,7\n.*,"verdict 3: Winner: Green"/s
    assert.match(await read('/result.csv'), rows)
  })
})

describe('the addresses for software when plans change', () => {
  const ask = async (chain: TestChain, address: string): ReturnType<typeof jsonOf> =>
    jsonOf((await anApi(chain)).api, `${address}.json`)
  const second = (number: number): string => isoTime(atSecond(number))

  for (const [version, status, until, awaits] of [
    [4, 'on-hold', 110, undefined],
    [5, 'closed', 100 + 86_400, 'standstill'],
  ] as const)
    it(`state the status ${status}, the real closing, the people who may vote, and each change`, async () => {
      const chain = aChain(aGenesis({ protocolVersion: version }))
      const uuid = openWithCodes(chain, { provisions: { spares: 1, closing: RANGE } })
      replaceCode(chain, uuid, ADA)
      extend(chain, [], atSecond(100))
      const [held] = (await ask(chain, 'elections')).elections
      assert.deepEqual(
        [held.phase, held.status, held.heldUntil, held.awaits, held.voters],
        ['open', status, second(until), awaits, 3],
      )
      change(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(200) })
      const moved = await ask(chain, `elections/${uuid}`)
      assert.deepEqual(
        [moved.closesAt, moved.draftedClosesAt, moved.heldUntil],
        [second(200), second(20), undefined],
      )
      assert.equal(moved.standstills[0].to, second(100))
      assert.deepEqual(moved.changes[1], {
        kind: 'move',
        from: second(20),
        to: second(200),
        time: moved.time,
        reason: 'The board has decided so',
        registrars: ['registrar 1', 'registrar 2'].map((name) => toHex(keyOf(name))),
      })
    })

  it('state the release, and a result as provisional until it is declared with its lot', async () => {
    const { chain, uuid } = aClosedMayor()
    assert.equal((await ask(chain, `elections/${uuid}`)).awaits, 'release')
    countMayor(chain, uuid)
    const registrars = ['registrar 1', 'registrar 2'].map((name) => toHex(keyOf(name)))
    const first = await ask(chain, `elections/${uuid}/result`)
    assert.deepEqual(
      [first.status, first.decision.finality, first.release.registrars, first.awaits, first.declaration],
      ['tallied', 'provisional', registrars, undefined, undefined],
    )
    declareMayor(chain, uuid)
    const { phase, status, declaration, time } = await ask(chain, `elections/${uuid}/result`)
    assert.deepEqual([phase, status], ['tallied', 'declared'])
    const lots = [{ question: 0, order: [1, 0] }]
    assert.deepEqual(declaration, { time, registrars, lots, remark: 'One <b>voter</b> was missed' })
    assert.equal((await ask(chain, 'elections')).elections[0].declaredAt, time)
  })

  it('state why a count has failed', async () => {
    const { chain, uuid } = aFailedCount()
    const { phase, status, cause } = await ask(chain, `elections/${uuid}`)
    assert.deepEqual([phase, status, cause], ['abandoned', 'failed', 'tooFewBallots'])
  })

  it("mark a cancelled election, its copy, and a meeting's roster", async () => {
    const chain = aChain()
    const uuid = openWithCodes(chain, { timeZone: 'UTC' })
    change(chain, uuid, { kind: 'cancel' })
    const time = isoTime(chain.state.head.time)
    correct(chain, uuid, [ADA])
    const { id } = aMeetingWithCodes(chain)
    const [old, , roster] = (await ask(chain, 'elections')).elections
    assert.deepEqual([old.cancelledAt, old.successor, roster.series], [time, COPY, id])
    assert.equal((await ask(chain, `elections/${COPY}`)).corrects, uuid)
    assert.equal((await ask(chain, `elections/${roster.uuid}`)).isRoster, true)
  })
})

describe('a refusal below api/', () => {
  it('is not kept for later readers', async () => {
    let asked = 0
    const api = createPublicApiHandler(async () => {
      asked++
      throw new ApiError('unreachable', 'busy')
    })
    for (const _ of [1, 2]) assert.equal(((await api('elections.json', true)) as ApiResponse).status, 503)
    assert.equal(asked, 2)
  })
})
