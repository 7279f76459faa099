/** `psephos/office` against a chain in memory. */

import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs'
import { Administrator, OfficeError, Registrar } from '../../../apps/office/library/office.ts'
import { buildVoterList } from '../../../apps/office/library/voters.ts'
import { credentialOf } from '../../../client/voting/prepare.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { closingOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { loadTimeZoneData } from '../../../node/system/time/time-zones.ts'
import { aClosedMayor, countMayor } from '../../support/client/declared.ts'
import { aVotedElection, removeRegistrar } from '../../support/client/ending-scenes.ts'
import { RANGE } from '../../support/ledger/changes.ts'
import { strikeOff } from '../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { BARE_TERMS } from '../../support/office/publication.ts'
import { inTown, type OfficeTown } from '../../support/office/town.ts'

const questions = [{ question: 'Chair?', answers: ['Ada', 'Ben', 2027], min: 1, max: 1, seats: 1 }]
const TERMS = { name: 'Club', timeZone: 'UTC', opensAt: '+1h', closesAt: '+2h' }
const DRAFT = { ...TERMS, questions }
const voters = ['Zoe', 'Ada', 'Ben', 'Cy'].map((name, id) => ({ name, id, columns: { Ward: `${id % 2}` } }))

interface Office extends OfficeTown {
  readonly administrator: Administrator
  readonly first: Registrar
  readonly second: Registrar
  readonly warnings: readonly string[]
  publish(draft: object): Promise<string>
}

function inOffice(
  use: (office: Office) => Promise<void>,
  chain = b.aChain(b.aGenesis({ trustees: [1, 2, 3].map((n) => b.aTrustee(`trustee ${n}`)) })),
): Promise<void> {
  return inTown(async (town) => {
    const warnings: string[] = []
    const onWarning = (warning: string): void => void warnings.push(warning)
    const network = { genesisFile: town.path('genesis.json'), peers: [town.peer], onWarning }
    const administrator = await Administrator.open({ ...network, keyFile: town.path('administrator 1.key') })
    const first = await Registrar.open({ ...network, keyFile: await town.key('registrar 1') })
    const second = await Registrar.open({ ...network, keyFile: await town.key('registrar 2') })
    const publish = async (draft: object): Promise<string> => {
      const plan = await administrator.planDraft(draft)
      await plan.sign()
      return plan.id
    }
    await use({ ...town, administrator, first, second, publish, warnings }).finally(() =>
      Promise.all([administrator, first, second].map((one) => one.close())),
    )
  }, chain)
}

async function acceptRoll({ first, second, path }: Office, id: string): Promise<void> {
  const { files } = await first.makeCodes(id, { voters, out: path(id) })
  assert.deepEqual(await (await first.planRoll(id, files, voters)).sign(), { isAccepted: false })
  assert.deepEqual(await (await second.planRollSignature(id, files, voters)).sign(), { isAccepted: true })
}

describe('psephos/office', () => {
  it('shows the draft as the command does, and sends nothing until its problems are accepted', () =>
    inOffice(async ({ administrator, administer, write, chain }) => {
      const draft = { ...DRAFT, closesAt: new Date(new Date(Date.now()).setUTCHours(48, 0, 0, 0)) }
      const plan = await administrator.planDraft(draft)
      const { stdout, stderr } = await administer(
        'draft',
        write('draft.json', JSON.stringify(draft)),
        '--dry-run',
      )
      // A dry run lacks the heading and the last line, which are about the signature.
      const shown = plan.text.split('\n').slice(1, -1).join('\n')
      assert.ok(shown.includes('2027') && (stdout + stderr).includes(shown), plan.text)
      await assert.rejects(plan.sign({ accept: ['weights'] }), {
        code: 'not-accepted',
        message: /\nmidnight: /,
      })
      assert.equal(chain.blocks.length, 1)
      await plan.sign({ accept: ['midnight'] })
      assert.equal(closingOf(b.recordOf(chain, plan.id)), draft.closesAt.getTime())
    }))

  it('warns of old data about time zones as the command does, and signs', () => {
    const chain = b.aChain(b.aGenesis({ trustees: [1, 2, 3].map((n) => b.aTrustee(`trustee ${n}`)) }))
    b.extend(chain, [], Date.UTC(Number.parseInt(loadTimeZoneData().version, 10) + 2, 0, 1, 10))
    return inOffice(async ({ publish, administer, write, warnings }) => {
      const draft = { ...DRAFT, timeZone: 'Europe/Athens' }
      const { stderr } = await administer('draft', write('draft.json', JSON.stringify(draft)), '--dry-run')
      await publish(draft)
      for (const said of [stderr, warnings.join()]) assert.match(said, /rules for time zones are old/)
    }, chain)
  })

  it('warns of an election with the same name and times as the command does, until it is withdrawn', () =>
    inOffice(async ({ administrator, publish, administer, write, warnings }) => {
      const draft = { ...DRAFT, opensAt: '2090-03-14 08:00', closesAt: '2090-03-16 18:00', timeZone: 'UTC' }
      const saidOf = async (fields: object): Promise<readonly string[]> => {
        const before = warnings.length
        await administrator.planDraft(fields)
        const { stderr } = await administer('draft', write('draft.json', JSON.stringify(fields)), '--dry-run')
        return [stderr, warnings.slice(before).join()]
      }
      const id = await publish(draft)
      for (const said of await saidOf({ ...draft, description: 'Other' }))
        assert.match(said, new RegExp(`these times.*${id}`))
      for (const said of await saidOf({ ...draft, closesAt: '2090-03-17 18:00' }))
        assert.match(said, /already has this name/)
      for (const said of await saidOf(draft)) assert.doesNotMatch(said, /already has/)

      for (const _ of [1, 2]) await (await administrator.planWithdrawal(id, { reason: 'Sent twice' })).sign()
      for (const said of await saidOf(draft)) assert.doesNotMatch(said, /already has/)
    }))

  it('publishes no draft whose opening has passed since the plan', () =>
    inOffice(async ({ administrator, chain }) => {
      const plan = await administrator.planDraft(DRAFT)
      b.extend(chain, [], Date.now() + 3_700_000)
      await assert.rejects(plan.sign(), { code: 'draft-invalid' })
    }))

  it("gives each voter the code of the register, and compares a roll with the signer's own voters", () =>
    inOffice(async ({ first, second, publish, path, chain }) => {
      const id = await publish({ ...DRAFT, spares: 2 })
      const making = { voters, out: path('codes'), page: 'https://vote.example.org/' }
      const { files, codes } = await first.makeCodes(id, making)
      assert.deepEqual(
        codes.map(({ voter }) => voter),
        voters,
      )
      for (const { voter, credential, link } of codes) {
        assert.ok(
          readFileSync(files.register!, 'utf8').includes(
            `${voter.name},${toHex(credentialOf(id, credential).credential)}`,
          ),
        )
        assert.ok(link?.startsWith(making.page))
      }
      await (await first.planRoll(id, files, voters)).sign()
      await assert.rejects(
        second.planRollSignature(id, files, [...voters.slice(1), { name: 'Eve', id: 9 }]),
        /Zoe/,
      )
      await assert.rejects(second.planRollSignature(id, { roll: files.roll }, voters), /files\.register/)
      await (await second.planRollSignature(id, files, voters)).sign()
      assert.equal(b.recordOf(chain, id).changes?.unusedSpares.length, 2)
      assert.ok(readdirSync(path('.')).some((name) => /^registrar 2.*registers/.test(name)))
      await assert.rejects(first.makeCodes(id, { voters, out: path('late') }), /accepted its roll/)
    }))

  it('warns of a column that may say who is a voter', () =>
    inOffice(async ({ first, publish, path, warnings }) => {
      const marked = ['yes', 'no'].map((Member, i) => ({ name: `Ida ${i}`, columns: { Member } }))
      await first.makeCodes(await publish(DRAFT), { voters: marked, out: path('codes') })
      assert.match(warnings.join(), /"Member" is not used/)
    }))

  it('makes the rolls of ballot papers and of electorates, and no codes for an exchange', () =>
    inOffice(async (office) => {
      const { administrator, first, publish, path, chain } = office
      const papers = [
        { name: 'All', questions },
        { name: 'Ward 1', for: { Ward: 1 }, questions },
      ]
      const series = await administrator.planDraft({ ...TERMS, ...BARE_TERMS, papers }, { voters })
      await series.sign({ accept: ['weights', 'papers'] })
      const { files } = await first.makeCodes(series.id, { voters, out: path('papers') })
      await (await first.planRoll(series.id, files, voters)).sign({ accept: ['weights', 'papers'] })
      await (await office.second.planRollSignature(series.id, files, voters)).sign({
        accept: ['weights', 'papers'],
      })
      assert.deepEqual(
        series.elections.map((uuid) => b.recordOf(chain, uuid).roll?.voters),
        [4, 2],
      )
      const poll = await administrator.planDraft({
        ...DRAFT,
        electorates: ['North', 'South'],
        countEveryBallot: true,
      })
      await poll.sign()
      await acceptRoll(office, poll.elections[1]!)
      const exchanged = await publish({
        ...DRAFT,
        opensAt: '+241h',
        closesAt: '+243h',
        exchange: { voters: 100 },
      })
      for (const [id, why] of [
        [poll.id, /one electorate/],
        [series.elections[0]!, /ballot paper/],
        [exchanged, /tickets/],
      ] as const)
        await assert.rejects(first.makeCodes(id, { voters, out: path('none') }), why)
      assert.ok(!existsSync(path('none')))
    }))

  it("makes a roll in the draft's scale of weights", () =>
    inOffice(async (office) => {
      const id = await office.publish({ ...DRAFT, weightScale: 10, spares: 0 })
      await acceptRoll(office, id)
      assert.equal(b.recordOf(office.chain, id).roll?.totalWeight, 40n)
    }))

  it('takes decimal weights as texts, and drafts their scale', () =>
    inOffice(async ({ administrator, first, path, chain }) => {
      const owners = voters.map((voter) => ({ ...voter, weight: '1.125' }))
      const draft = await administrator.planDraft(
        { ...DRAFT, registrarThreshold: 1, spares: 0 },
        { voters: owners },
      )
      await draft.sign({ accept: draft.problems.map(({ code }) => code) })
      const { files } = await first.makeCodes(draft.id, { voters: owners, out: path('codes') })
      const roll = await first.planRoll(draft.id, files, owners)
      await roll.sign({ accept: roll.problems.map(({ code }) => code) })
      assert.equal(b.recordOf(chain, draft.id).roll?.totalWeight, 4500n)
    }))

  it('asks for changes, which another registrar signs or the first one retracts', () =>
    inOffice(async (office) => {
      const { first, second, publish, chain } = office
      const id = await publish({ ...DRAFT, latestClosing: '+5h', withdrawals: true })
      await acceptRoll(office, id)
      const why = { reason: 'Storm' }
      const { requests } = await (await first.planChange(id, { kind: 'cancel' }, why)).sign()
      await (await first.planRetraction(id, requests[0]!.request)).sign()
      assert.deepEqual(await second.requests(id), [])

      const to = Date.now() + 3 * 3_600_000
      const move = await first.planChange(id, { kind: 'move', to: '+3h' }, why)
      b.extend(chain, [], Date.now() + 2000)
      assert.equal((await move.sign()).isMade, false)
      const [waiting] = await second.requests(id)
      assert.deepEqual([waiting?.signers, waiting?.reason], [['registrar 1'], 'Storm'])
      assert.equal((await (await second.planSignature(id, waiting!.request)).sign()).isMade, true)
      assert.equal(closingOf(b.recordOf(chain, id)), to)
      await assert.rejects(async () => (await first.planRetraction(id, waiting!.request)).sign(), {
        code: 'change-made',
      })
      const again = await first.planChange(id, { kind: 'move', to: new Date(to) })
      assert.deepEqual([again.elections, (await again.sign()).isMade], [[], true])

      for (const one of [first, second])
        await (await one.planChange(id, { kind: 'withdraw', name: 'Ben' }, why)).sign()
      assert.deepEqual(
        withdrawalsOf(b.recordOf(chain, id)).map(({ answer }) => answer),
        [1],
      )
    }))

  it('signs no release whose figures have changed, and nothing with a removed key', () => {
    const scene = aVotedElection({ paper: true, release: true }, [2, 1])
    const { chain, uuid } = scene
    b.closeElection(chain, uuid)
    return inOffice(async ({ first, second }) => {
      const stale = await first.planRelease(uuid)
      strikeOff(chain, uuid, 0)
      await assert.rejects(stale.sign(), { code: 'plan-changed' })
      const plan = await first.planRelease(uuid)
      assert.deepEqual(plan.reconciliations, [{ election: uuid, counting: 2, struckOff: 1 }])
      assert.equal((await plan.sign()).requests[0]?.missing, 1)
      const late = await second.planRelease(uuid)
      removeRegistrar(scene, 2)
      await assert.rejects(late.sign(), { code: 'unknown-registrar' })
    }, chain)
  })

  it('gives the seat of a removed registrar to its successor', () => {
    const { chain, uuid } = aVotedElection({ release: true }, [2, 1])
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 5' }))
    return inOffice(async ({ first, second }) => {
      const made = []
      for (const one of [first, second, first])
        made.push((await (await one.planSuccessor(uuid, { joining: 'registrar 5' })).sign()).isMade)
      assert.deepEqual(made, [false, true, true])
      assert.ok(registrarSeatOf(b.recordOf(chain, uuid), b.keyOf('registrar 5')) >= 0)
    }, chain)
  })

  it('declares a tie only with a lot, and shows the second registrar its winner', () => {
    const { chain, uuid } = aClosedMayor()
    countMayor(chain, uuid)
    const lot = b.recordOf(chain, uuid).draft.questions[0]!.answers.flat().reverse()
    return inOffice(async ({ first, second }) => {
      await assert.rejects(first.planDeclaration(uuid), { code: 'tie-open' })
      const other = await second.planDeclaration(uuid, { lot: lot.toReversed() })
      const declaration = await first.planDeclaration(uuid, { lot })
      const { requests } = await declaration.sign()
      const plan = await second.planSignature(uuid, requests[0]!.request)
      assert.equal(plan.decisions[0]?.questions[0]?.winners[0]?.name, lot[0])
      await plan.sign()
      assert.equal(statusOf(b.recordOf(chain, uuid)), 'declared')
      for (const again of [declaration, plan, await second.planSignature(uuid, requests[0]!.request)])
        assert.equal((await again.sign()).isMade, true)
      await assert.rejects(other.sign(), { code: 'lot-unfit' })
    }, chain)
  })

  it('publishes a draft once, however often it is planned and signed, until it is abandoned', () =>
    inOffice(async ({ administrator, publish, chain }) => {
      const times = { opensAt: new Date(Date.now() + 3_600_000), closesAt: new Date(Date.now() + 7_200_000) }
      const papers = ['A', 'B'].map((name) => ({ name, questions }))
      const days = { opensAt: '+241h', closesAt: '+243h' }
      const drafts = [
        { ...DRAFT, ...times, uuid: 'BoathouseVote3' },
        { ...DRAFT, uuid: 'BoathouseVote1' },
        { ...DRAFT, ...days, uuid: 'BoathouseVote2', exchange: { voters: 100 } },
        { ...DRAFT, ...times, electorates: ['North', 'South'] },
        { ...TERMS, ...times, papers },
      ]
      const run = async (): Promise<readonly string[]> => {
        const ids: string[] = []
        for (const draft of drafts) {
          const plan = await administrator.planDraft(draft)
          await plan.sign()
          await plan.sign()
          ids.push(plan.id)
        }
        return ids
      }
      const ids = await run()
      b.extend(chain, [], Date.now() + 3_000_000)
      const { length } = chain.blocks
      assert.deepEqual([await run(), chain.blocks.length], [ids, length])
      // Without a roll, the elections are abandoned at their opening.
      b.extend(chain, [], Date.now() + 700_000)
      for (const draft of drafts.filter((one) => !('exchange' in one)))
        await assert.rejects(publish(draft), { code: 'election-exists', message: /is abandoned/ })
    }))

  it('refuses other content under an id, and takes the draft of a run that was final only after the plan', () =>
    inOffice(async ({ administrator, publish, chain }) => {
      const draft = { ...DRAFT, uuid: 'BoathouseVote1' }
      const first = await administrator.planDraft(draft)
      b.extend(chain, [], Date.now() + 5000)
      const second = await administrator.planDraft(draft)
      await first.sign()
      await second.sign()
      const others = [{ name: 'Other' }, { opensAt: '+4h', closesAt: '+5h' }]
      await Promise.all(
        others.map((other) => assert.rejects(publish({ ...draft, ...other }), { code: 'election-exists' })),
      )
    }))

  it('repeats the draft of a copy, but no step of the cancelled election', () =>
    inOffice(async (office) => {
      const { first, second, publish, path, chain } = office
      const original = { ...DRAFT, uuid: 'BoathouseVote1' }
      const copy = { ...DRAFT, uuid: 'BoathouseVote2', corrects: original.uuid }
      await acceptRoll(office, await publish(original))
      const files = {
        roll: path(`${original.uuid}/roll.json`),
        register: path(`${original.uuid}/register.csv`),
      }
      const roll = await second.planRollSignature(original.uuid, files, voters)
      for (const one of [first, second, first])
        await (await one.planChange(original.uuid, { kind: 'cancel' }, { reason: 'Typo' })).sign()
      await publish(copy)
      const { length } = chain.blocks
      await publish(copy)
      assert.equal(chain.blocks.length, length)
      await assert.rejects(publish(original), { code: 'election-exists', message: /is cancelled/ })
      await assert.rejects(roll.sign(), { code: 'refused' })
      await assert.rejects(second.planRollSignature(original.uuid, files, voters), { code: 'refused' })
      await assert.rejects(
        first.makeCodes(original.uuid, { voters, out: path(original.uuid) }),
        /is cancelled/,
      )
    }))

  it('finds the draft that a command has published, and the reverse, with relative times and no uuid', () =>
    inOffice(async ({ publish, administer, write, chain }) => {
      const papers = ['A', 'B'].map((name) => ({ name, questions }))
      const drafts = [
        DRAFT,
        { ...DRAFT, closesAt: '+3h' },
        { ...DRAFT, name: 'Stated', uuid: 'BoathouseVote1' },
        { ...DRAFT, opensAt: '+241h', closesAt: '+243h', exchange: { voters: 100 } },
        { ...DRAFT, electorates: ['North', 'South'] },
        { ...TERMS, papers },
      ]
      const command = async (draft: object): Promise<string> => {
        const { stdout } = await administer('draft', write('draft.json', JSON.stringify(draft)), '--json')
        const { ok, election, poll } = JSON.parse(stdout)
        assert.ok(ok, stdout)
        return poll ?? election
      }
      const ids: string[] = []
      for (const draft of drafts) ids.push(await command(draft))
      assert.equal(new Set(ids).size, drafts.length)

      b.extend(chain, [], Date.now() + 600_000)
      const { length } = chain.blocks
      for (const [i, draft] of drafts.entries())
        assert.deepEqual([await command(draft), await publish(draft)], [ids[i], ids[i]])
      assert.equal(chain.blocks.length, length)
    }))

  it('does not publish a draft without a uuid again while its corrected copy runs', () =>
    inOffice(async ({ administrator, publish }) => {
      const corrects = await publish(DRAFT)
      await (await administrator.planWithdrawal(corrects, { reason: 'A slip' })).sign()
      await publish({ ...DRAFT, description: 'Corrected', corrects })
      await assert.rejects(publish(DRAFT), { code: 'election-exists' })
    }))

  it('makes one election of a draft without a uuid that two runs have planned at once', () =>
    inOffice(async ({ administrator, chain }) => {
      const first = await administrator.planDraft(DRAFT)
      const second = await administrator.planDraft(DRAFT)
      await first.sign()
      const { length } = chain.blocks
      await second.sign()
      assert.deepEqual([second.id, chain.blocks.length], [first.id, length])
    }))

  it('returns no codes once one of them is replaced', () =>
    inOffice(async (office) => {
      const { first, publish, path, run } = office
      const id = await publish({ ...DRAFT, spares: 2 })
      await acceptRoll(office, id)
      const replace = ['change', 'replace', id, 'Ben', '--reason', 'Lost', '--yes']
      for (const key of ['registrar 1.key', 'registrar 2.key']) {
        await first.makeCodes(id, { voters, out: path(id) })
        await run(...replace, '--register', path(`${id}/register.csv`), '--key', path(key))
      }
      await assert.rejects(first.makeCodes(id, { voters, out: path(id) }), {
        code: 'usage',
        message: /those of "Ben \(2\)" are replaced/,
      })
    }))

  it('changes a voter once, however often a program asks', () =>
    inOffice(async (office) => {
      const { first, second, publish, path } = office
      const id = await publish({ ...DRAFT, spares: 4 })
      await acceptRoll(office, id)
      const options = { registers: [path(`${id}/register.csv`)], reason: 'Asked' }
      const changes = [
        { kind: 'replace', voter: 'Ben' },
        { kind: 'replace', voter: 'Ben', letter: 1 },
        { kind: 'add', voter: 'Eve', number: '9' },
        { kind: 'remove', voter: 'Cy' },
      ] as const
      const made = []
      for (const change of [...changes, ...changes])
        for (const one of [first, second])
          made.push(
            (await (await one.planVoterChange(id, change, options)).sign({ accept: ['has-spare'] })).isMade,
          )
      assert.deepEqual(made, [...changes.flatMap(() => [false, true]), ...Array(8).fill(true)])
      assert.deepEqual(
        (await first.voterChanges(id, options)).map(({ voter, state, letter }) => [voter, state, letter]),
        [
          ['Ben (2)', 'void', undefined],
          ['Ben (2)', 'made', 2],
          ['Eve (9)', 'made', 3],
          ['Cy (3)', 'made', undefined],
        ],
      )
    }))

  it('returns the same codes and the outcome of a roll again, for an election and for ballot papers', () =>
    inOffice(async ({ first, second, publish, path, chain }) => {
      const papers = [
        { name: 'All', questions },
        { name: 'Ward 1', for: { Ward: 1 }, questions },
      ]
      const accept = ['weights', 'papers']
      const owners = [...voters, { name: 'Ada', id: 9, columns: { Ward: '1' } }].map((one, i) => ({
        ...one,
        weight: `${i + 1}.5`,
      }))
      for (const draft of [DRAFT, { ...TERMS, papers }]) {
        const id = await publish({ ...draft, spares: 2, weightScale: 10, countEveryBallot: true })
        const making = { voters: owners, out: path(id) }
        const made = await first.makeCodes(id, making)
        const stale = await first.makeCodes(id, { ...making, out: path(`${id}-2`) })
        const roll = await first.planRoll(id, made.files, owners)
        for (const isAccepted of [false, true]) {
          await (isAccepted ? await second.planRollSignature(id, made.files, owners) : roll).sign({ accept })
          const { length } = chain.blocks
          const again = await first.makeCodes(id, { ...making, voters: owners.toReversed() })
          assert.deepEqual(again, { ...made, codes: made.codes.toReversed() })
          for (const plan of [roll, await first.planRoll(id, made.files, owners)])
            assert.deepEqual(await plan.sign(), { isAccepted })
          assert.equal(chain.blocks.length, length)
        }
        for (const others of [owners.slice(1), owners.map((one) => ({ ...one, weight: 1 }))])
          await assert.rejects(first.makeCodes(id, { ...making, voters: others }), { code: 'file-exists' })
        await assert.rejects(first.makeCodes(await publish(DRAFT), making), { code: 'file-exists' })
        await assert.rejects(first.makeCodes(id, { ...making, out: path(`${id}-2`) }), /accepted its roll/)
        await assert.rejects(first.planRoll(id, stale.files, owners), { code: 'roll-exists' })
      }
    }))

  it('finishes or discards the files of codes that a crash has left, and keeps other files', () =>
    inOffice(async ({ first, publish, path, write }) => {
      const id = await publish(DRAFT)
      const making = { voters, out: path('codes') }
      mkdirSync(path('codes/.unfinished-codes-1'), { recursive: true })
      write('codes/.unfinished-codes-1/credentials.csv', 'name,cred')
      write('codes/notes.txt', 'mine')
      const made = await first.makeCodes(id, making)
      const names = [
        'credentials.csv',
        'mapping.json',
        'notes.txt',
        'register.csv',
        'roll.json',
        'spare-codes.csv',
      ]
      assert.deepEqual(readdirSync(making.out).sort(), names)
      mkdirSync(path('codes/.finished-codes'))
      renameSync(made.files.roll, path('codes/.finished-codes/roll.json'))
      assert.deepEqual([await first.makeCodes(id, making), readdirSync(making.out).sort()], [made, names])
    }))

  it('repeats a retraction and a change without a second signature', () =>
    inOffice(async (office) => {
      const { first, second, publish, chain } = office
      const id = await publish({ ...DRAFT, latestClosing: '+5h' })
      await acceptRoll(office, id)
      const { requests } = await (await first.planChange(id, { kind: 'cancel' }, { reason: 'Storm' })).sign()
      const { request } = requests[0]!
      const retraction = await first.planRetraction(id, request)
      const retracted = await retraction.sign()
      assert.deepEqual(await retraction.sign(), retracted)
      assert.equal((await (await first.planRetraction(id, request)).sign()).isMade, false)
      await assert.rejects(second.planRetraction(id, request), { code: 'unknown-request' })
      await assert.rejects(second.planSignature(id, request), { code: 'unknown-request' })

      const to = new Date(Date.now() + 3 * 3_600_000)
      const move = await first.planChange(id, { kind: 'move', to }, { reason: 'Storm' })
      assert.deepEqual(await move.sign(), await move.sign())
      await (await second.planChange(id, { kind: 'move', to })).sign()
      const { length } = chain.blocks
      assert.deepEqual([(await move.sign()).isMade, chain.blocks.length], [true, length])
    }))

  it('releases the count by a second closing unless that is ruled out, and repeats a release', () => {
    const { chain, uuid } = aVotedElection({ release: true, closing: { ...RANGE, reopenMs: 0 } }, [2, 1])
    b.extend(chain, [], RANGE.earliest)
    return inOffice(async ({ first, second }) => {
      const reason = 'All have voted'
      const close = async (one: Registrar) =>
        (await one.planChange(uuid, { kind: 'close' }, { reason, mayRelease: false })).sign()
      for (const one of [first, second, first, second]) await close(one)
      b.extend(chain, [], Date.now() + 2000)
      await close(first)
      assert.deepEqual([statusOf(b.recordOf(chain, uuid)), await first.requests(uuid)], ['closed', []])
      const release = await first.planChange(uuid, { kind: 'close' }, { reason })
      const { requests } = await release.sign()
      assert.equal(requests[0]?.change.kind, 'release')
      assert.deepEqual(await (await first.planRelease(uuid)).sign(), { isMade: false, requests })
      const cosign = async () => (await second.planSignature(uuid, requests[0]!.request)).sign()
      await cosign()
      b.extend(chain, [])
      assert.deepEqual([(await release.sign()).isMade, (await cosign()).isMade], [true, true])
    }, chain)
  })

  it('takes times in milliseconds, and names a wrong time or option', () =>
    inOffice(async ({ administrator, publish, chain }) => {
      const [opensAt, closesAt] = [Date.now() + 3_600_001, Date.now() + 7_200_001]
      const id = await publish({ ...DRAFT, opensAt, closesAt, latestClosing: closesAt + 1000 })
      assert.equal(closingOf(b.recordOf(chain, id)), closesAt)
      for (const wrong of [Number.NaN, 9e15, new Date('never')])
        await assert.rejects(administrator.planDraft({ ...DRAFT, exchange: { opensAt: wrong } }), {
          code: 'usage',
          message: /draft\.exchange\.opensAt: give a text, a valid Date/,
        })
      await assert.rejects(Registrar.open({ genesis: 'x' } as never), /"genesis"; known are genesisFile/)
    }))

  it('has one class for the errors of all layers', () =>
    inOffice(async ({ first, path, peer }) => {
      const fails = (work: Promise<unknown>, code: string) =>
        assert.rejects(work, (error) => error instanceof OfficeError && error.code === code)
      const network = { genesisFile: path('genesis.json'), peers: [peer] }
      await fails(Registrar.open({ ...network, keyFile: path('no.key') }), 'key-missing')
      await fails(Registrar.open({ ...network, keyFile: path('administrator 1.key') }), 'unknown-registrar')
      await fails(first.planRelease('22222222222222'), 'unknown-election')
      await fails(first.planDeclaration('22222222222222', { lots: [] } as object), 'usage')
      await first.close()
      await fails(first.requests('22222222222222'), 'closed')
    }))
})

describe("a program's voters", () => {
  it('are read as given, even if they look like a heading, a sum or a footer', () => {
    const names = ['name', 'Total', 'Doe; "J", Jr.', '# 4', 'ada@example.org', '王小明', 'Page 1 of 2']
    const plain = buildVoterList(names.map((name) => ({ name })))
    assert.deepEqual(
      plain.voters.map(({ name }) => name),
      names,
    )
    const list = buildVoterList(
      names.map((name, i) => ({
        name,
        id: `00${i}`,
        email: null,
        address: ['Flat 1', 'High St'],
        columns: { shares: '5', note: 'a,\nb' },
      })),
    )
    assert.deepEqual(
      list.voters.map(({ name, id, weight }) => [name, id, weight]),
      names.map((name, i) => [name, `00${i}`, 1n]),
    )
    assert.deepEqual(list.address, { line: ['address 1', 'address 2'] })
    const weighted = buildVoterList([
      { name: 'Ada', weight: 1 },
      { name: 'Ben', weight: 2n },
      { name: 'Total', weight: 3 },
    ])
    assert.deepEqual(
      weighted.voters.map(({ weight }) => weight),
      [1n, 2n, 3n],
    )
  })

  it('are refused if a field is unknown, a weight is missing or not whole, or a voter is there twice', () => {
    for (const [second, message] of [
      [{ name: 'Ben', votes: 2 }, /voters\[1\].*"votes"/],
      [{ name: 'Ben', weight: 2 }, /voters\[0\] has no weight/],
      [{ name: 'Ben', weight: 1.5 }, /voters\[1\]\.weight.*whole number/],
      [{ name: 'Ben', weight: 0 }, /whole number/],
      [{ name: 'Ben', columns: { weight: '2' } }, /as a field/],
      [{ name: ' ' }, /voters\[1\]\.name/],
      [{ name: 'ada' }, /same name on lines 2 and 3/],
    ] as const)
      assert.throws(() => buildVoterList([{ name: 'Ada' }, second]), message)
  })
})
