/** `psephos mail` and `planMailing` share one log, and write to a real mail server. */

import { strict as assert } from 'node:assert'
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import {
  Administrator,
  type MailingOptions,
  type Plan,
  Registrar,
} from '../../../apps/office/library/office.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { assertFails, assertShows, withCode } from '../../support/doors/outcomes.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { aMailServer, smtpRejection, type TestMailServer } from '../../support/office/mail-server.ts'
import { inTown, type OfficeTown } from '../../support/office/town.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'

const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], min: 1, max: 1 }]
const TERMS = { name: 'Club', timeZone: 'UTC', opensAt: '+1h', closesAt: '+2h', spares: 3 }
const voters = ['Ada', 'Ben', 'Cy', 'Dora'].map((name, id) => ({
  name,
  id: id + 1,
  email: name === 'Dora' ? '' : `${name}@athens.example`,
  columns: { Ward: `${id % 2}` },
}))
const page = 'https://vote.athens.example/'
const accept = ['codes-by-mail', 'who-voted', 'no-address', 'spare-code']

interface Club extends OfficeTown {
  readonly id: string
  readonly smtp: TestMailServer
  readonly registrar: Registrar
  readonly second: Registrar
  readonly administrator: Administrator
  /** Runs the command with `--yes`, and returns its JSON. */
  mail(mailing: string, ...more: readonly string[]): Promise<ReturnType<JSON['parse']>>
  plan(mailing: MailingOptions['mailing'], more?: object): ReturnType<Registrar['planMailing']>
  /** Lets the voting begin, and casts a ballot with each code. */
  open(...codes: readonly string[]): void
  /** Returns the codes that a voter has got. */
  codesOf(name: string): readonly string[]
}

function inClub(
  options: Parameters<typeof aMailServer>[0] & { draft?: object; signal?: AbortSignal },
  use: (club: Club) => Promise<void>,
): Promise<void> {
  const chain = b.aChain(b.aGenesis({ trustees: [b.aTrustee('trustee 1')] }))
  return inTown(async (town) => {
    const { path, write, run } = town
    const { draft: fields = { questions }, signal, ...reactions } = options
    const network = { genesisFile: path('genesis.json'), peers: [town.peer], onWarning: () => {} }
    const administrator = await Administrator.open({ ...network, keyFile: path('administrator 1.key') })
    const registrar = await Registrar.open({ ...network, signal, keyFile: await town.key('registrar 1') })
    const second = await Registrar.open({ ...network, keyFile: await town.key('registrar 2') })
    const smtp = await aMailServer(reactions)
    try {
      const draft = await administrator.planDraft({ ...TERMS, ...fields })
      const doubts = { accept: ['lone-trustee', 'papers'] }
      await draft.sign(doubts)
      const { id } = draft
      await registrar.makeCodes(id, { voters, out: path('stale') })
      const { files } = await registrar.makeCodes(id, { voters, out: path('codes') })
      await (await registrar.planRoll(id, files, voters)).sign(doubts)
      await (await second.planRollSignature(id, files, voters)).sign(doubts)

      const server = { ...smtp.settings, pace: 6000 }
      const settings = ['--server', write('mail.yaml', JSON.stringify(server)), '--page', page]
      await use({
        ...town,
        id,
        smtp,
        registrar,
        second,
        administrator,
        mail: async (mailing, ...more) => {
          const options = [...settings, ...more, '--yes', '--json']
          const { stdout, stderr } = await run('mail', mailing, id, path('codes'), ...options)
          return { ...JSON.parse(stdout), stderr }
        },
        plan: (mailing, more) =>
          registrar.planMailing(id, { mailing, directory: path('codes'), server, page, ...more }),
        open: (...codes) => {
          const { draft } = b.recordOf(chain, id)
          b.extend(chain, b.aPreparation(chain.networkId, draft, b.aRoll(1)).keys)
          b.extend(chain, [], draft.opensAt)
          const vote = (code: string) =>
            createBallot(b.beleniosOf(chain, id), credentialSecret(id, code), [[1, 0]], b.seededRandom(code))
          for (const code of codes) b.extend(chain, [b.cast(unwrap(vote(code)))])
        },
        codesOf: (name) =>
          smtp.mails.flatMap(
            ({ to, source }) => (to.startsWith(name) && source.match(/\w{5}-\w{6}-\w{5}-\w{6}/g)) || [],
          ),
      })
    } finally {
      await Promise.all([smtp.stop(), ...[administrator, registrar, second].map((one) => one.close())])
    }
  }, chain)
}

const namesIn = (list: readonly { name: string; state: string }[]): readonly string[] =>
  list.map(({ name, state }) => `${name} ${state}`)
const agree = (plan: Pick<Plan<unknown>, 'sign' | 'problems'>) =>
  plan.sign({ accept: plan.problems.map(({ code }) => code) })
const receivers = ({ mails }: TestMailServer): string => mails.map(({ to }) => to.split('@')[0]).join()

describe('a mailing by command and by program', () => {
  it('shows the same example, and sends nothing before it is agreed to', () =>
    inClub({}, async ({ run, plan, id, path, smtp }) => {
      const planned = await plan('codes')
      const shown = await run(
        'mail',
        'codes',
        id,
        path('codes'),
        '--server',
        path('mail.yaml'),
        '--page',
        page,
      )
      assert.ok(shown.stdout.includes(planned.text) && planned.text.includes('TRiAL-'), shown.stdout)
      assertFails(shown, 'not-confirmed')
      assert.deepEqual(
        [planned.count, planned.problems.map(({ code }) => code), namesIn(planned.skipped)],
        [3, ['codes-by-mail', 'no-address'], ['Dora no-address']],
      )
      await assert.rejects(planned.send({ accept: ['codes-by-mail'] }), { code: 'not-accepted' })
      assert.deepEqual([smtp.connections(), existsSync(path('codes/mail.jsonl'))], [0, false])
    }))

  it('sends each code and each round of reminders once, also if both doors run at once', () =>
    inClub(
      { draft: { questions, leastBallots: 1 } },
      async ({ mail, plan, open, codesOf, smtp, path, write, chain, id }) => {
        const [first, second] = await Promise.all([
          mail('codes'),
          plan('codes').then((one) => one.send({ accept })),
        ])
        assert.deepEqual([first.ok, first.sent + second.sent, (await mail('codes')).sent], [true, 3, 0])
        assert.equal((await mail('reminder')).error.code, 'wrong-phase')

        open(...codesOf('Ben'))
        const sent = []
        for (const round of ['1', '1', '2', '2', '1'])
          sent.push((await mail('absent', '--round', round)).sent)
        assert.deepEqual(sent, [2, 0, 2, 0, 0])
        assertShows(receivers(smtp), ',Ada,Cy,Ada,Cy')
        assert.doesNotMatch(
          readFileSync(path('codes/mail.jsonl'), 'utf8'),
          /Ada|athens|\w{5}-\w{6}-\w{5}-\w{6}/,
        )

        const addresses = write(
          'own.csv',
          'name,number,email\nAda,1,ada@own.example\nBen,2,benedict@own.example\n',
        )
        await assert.rejects(plan('cast', { addresses }), { code: 'wrong-phase' })
        const late = await plan('reminder')
        b.closeElection(chain, id)
        await assert.rejects(late.send({ accept }), { code: 'wrong-phase' })
        assert.equal((await mail('codes')).ok, true)

        // Only Ben has voted, and the address is that of the registrar's own list.
        assert.equal((await mail('cast')).error.code, 'usage')
        assert.equal((await mail('cast', '--addresses', addresses)).sent, 1)
        assert.deepEqual(
          [(await plan('cast', { addresses })).count, smtp.mails.at(-1)!.to],
          [0, 'benedict@own.example'],
        )
      },
    ))

  it('fails until the e-mails that were refused or possibly sent are repeated, with the same code', () => {
    let isBroken = true
    return inClub(
      {
        reacts: ({ to }, drop) => void (isBroken && to.startsWith('Ada') && drop()),
        refuses: (to) => (to === 'Cy@athens.example' ? smtpRejection(550, 'no such user') : undefined),
      },
      async ({ mail, plan, codesOf, smtp }) => {
        await assert.rejects((await plan('codes')).send({ accept }), { code: 'mail-incomplete' })
        isBroken = false
        const { error, sent, missed } = await mail('codes')
        assert.deepEqual(
          [error.code, sent, namesIn(missed)],
          ['mail-incomplete', 0, ['Ada sending', 'Cy refused']],
        )

        const accepted = await mail('codes', '--accept-missed')
        assert.equal(accepted.ok, true)
        assertShows(accepted.stderr, 'Ada', 'Cy')
        const shared = await plan('codes', { voter: 'Ben', address: 'ben@home.example' })
        await assert.rejects(shared.send({ accept }), withCode('not-accepted', 'code-elsewhere'))

        await mail('notice', '--voter', 'Ben', '--address', 'ben@home.example')
        const moved = await plan('codes', { voter: 'Ben', again: true })
        await assert.rejects(moved.send({ accept }), withCode('not-accepted', 'code-elsewhere'))

        for (const sent of [1, 0])
          assert.equal((await mail('codes', '--voter', 'Cy', '--address', 'Cy@home.example')).sent, sent)
        // The second plan is stale when it is sent.
        for (const one of [await plan('codes', { again: true }), await plan('codes', { again: true })])
          await one.send({ accept })
        assert.deepEqual([receivers(smtp), new Set(codesOf('Ada')).size], ['Ada,Ben,ben,Cy,Ada', 1])
      },
    )
  })

  it("sends no revoked code, a spare only on request, and never a proxy's", () =>
    inClub({}, async ({ mail, plan, run, id, path, codesOf, open, smtp }) => {
      const stale = await plan('codes')
      for (const [kind, name] of [
        ['replace', 'Ada'],
        ['proxy', 'Ben'],
      ] as const)
        for (const seat of [1, 2] as const)
          await run(
            'change',
            kind,
            '--key',
            path(`registrar ${seat}.key`),
            '--yes',
            id,
            name,
            '--reason',
            'Asked',
            '--register',
            path('codes/register.csv'),
          )
      const { sent, skipped } = await stale.send({ accept })
      assert.deepEqual([sent, namesIn(skipped)], [1, ['Ada spare-code', 'Ben spare-code', 'Dora no-address']])

      assert.equal((await mail('codes', '--voter', 'Ben')).error.code, 'voters-unknown')
      for (const [more, codes] of [
        [{}, ['spare-to-old-address']],
        [{ address: 'ada@home.example' }, []],
      ] as const) {
        const { problems } = await plan('codes', { voter: 'Ada', ...more })
        assert.deepEqual(
          problems.map(({ code }) => code),
          ['codes-by-mail', ...codes],
        )
      }
      for (const sent of [1, 0]) assert.equal((await mail('codes', '--voter', 'Ada')).sent, sent)
      open(...codesOf('Ada'))
      await mail('absent')
      await mail('reminder')
      assert.equal(receivers(smtp), 'Cy,Ada,Cy,Ada,Cy')
    }))

  it("refuses other codes and a changed register, and keeps to a desk's log", () =>
    inClub({}, async ({ plan, path, id }) => {
      await assert.rejects(plan('codes', { directory: path('stale') }), { code: 'roll-differs' })
      for (const wrong of [
        { text: 'No code' },
        { round: 2 },
        { address: 'eve@athens.example' },
        { voter: 'Ada', address: 'a@b.example, c@d.example' },
      ])
        await assert.rejects(plan('codes', wrong), { code: 'usage' })

      const directory = path(`desk/elections/${id}/credentials`)
      cpSync(path('codes'), directory, { recursive: true })
      await (await plan('codes')).send({ accept })
      cpSync(path('codes/mail.jsonl'), `${directory}/../mail.jsonl`)
      assert.equal((await plan('codes', { directory })).count, 0)

      const register = path('codes/register.csv')
      writeFileSync(register, readFileSync(register, 'utf8').replace('Ada@athens', 'eve@athens'))
      await assert.rejects(plan('notice'), { code: 'register-differs' })
    }))

  it("names each voter's ballot papers", () => {
    const papers = [
      { name: 'Mayor', questions },
      { name: 'North', for: { Ward: 1 }, questions },
    ]
    return inClub({ draft: { papers, leastBallots: 1 } }, async ({ mail, smtp }) => {
      await mail('codes')
      assert.deepEqual(
        smtp.mails.map(({ source }) => source.includes('North')),
        [false, true, false],
      )
    })
  })

  it('takes the password from a private file or from the terminal', () =>
    inClub(
      {
        authOptional: false,
        allowInsecureAuth: true,
        onAuth: ({ password }, _, done) =>
          done(password === 'pears' ? null : smtpRejection(535, 'no'), { user: 'club' }),
      },
      async ({ mail, runAt, write, path, smtp, id }) => {
        const save = (more: object) =>
          write('mail.yaml', JSON.stringify({ ...smtp.settings, pace: 6000, user: 'club', ...more }))
        const server = ['--server', save({}), '--page', page]
        assert.equal((await mail('notice')).error.code, 'usage')
        assert.equal(
          (await runAt(aPerson('yes', 'pears'), 'mail', 'notice', id, path('codes'), ...server)).exitCode,
          0,
        )
        writeFileSync(path('secret'), 'pears\n', { mode: 0o600 })
        save({ passwordFile: 'secret' })
        assert.deepEqual([(await mail('codes')).ok, smtp.mails.length], [true, 6])
      },
    ))

  it('keeps the codes that were not delivered when the others are forgotten', () => {
    let isFull = true
    const refuses = (to: string) => (isFull && to.startsWith('Cy') ? smtpRejection(550, 'full') : undefined)
    return inClub({ refuses }, async ({ mail, path, codesOf }) => {
      const list = path('codes/credentials.csv')
      const [, , cy, dora] = codesIn(list)
      const forget = (...more: string[]) =>
        runCommand(['credentials', 'forget', path('codes'), '--yes', ...more])
      await mail('codes')
      assertShows((await forget()).stdout, '"Cy (3)"', '"Dora')
      assert.deepEqual(codesIn(list), [cy, dora])
      assertFails(await forget(), 'nothing-to-forget', '--undelivered')

      isFull = false
      await mail('codes', '--again')
      await forget()
      assert.deepEqual([codesOf('Cy'), codesIn(list)], [[cy], [dora]])
      await forget('--undelivered')
      assert.equal(existsSync(list), false)
    })
  })

  it("sends no proxy's code after corrections, and a spare only on request", () =>
    inClub({}, async ({ id, path, smtp, registrar, second, administrator, codesOf, mail }) => {
      const signBoth = async (plan: (one: Registrar) => Promise<Plan<unknown>>): Promise<void> => {
        for (const one of [registrar, second]) await agree(await plan(one))
      }
      const reason = { reason: 'On request' }
      const registers = [path('codes/register.csv')]
      await signBoth((one) =>
        one.planVoterChange(id, { kind: 'proxy', voter: 'Ada' }, { registers, ...reason }),
      )
      await signBoth((one) =>
        one.planVoterChange(id, { kind: 'replace', voter: 'Ben' }, { registers, ...reason }),
      )
      const [proxy, spare] = codesIn(path('codes/spare-codes.csv'))

      await mail('notice', '--voter', 'Cy', '--address', 'Cyrus@home.example')

      const respelt = voters.map((voter) => ({ ...voter, name: `${voter.name} Lee` }))
      let [corrects, from] = [id, path('codes')]
      for (const out of [path('one'), path('two')]) {
        await signBoth((one) => one.planChange(corrects, { kind: 'cancel' }, reason))
        const draft = await administrator.planDraft({ ...TERMS, questions, corrects })
        await agree(draft)
        const { files, codes } = await registrar.copyCodes(draft.id, { voters: respelt, from, out })
        await agree(await registrar.planRoll(draft.id, files, respelt))
        await agree(await second.planRollSignature(draft.id, files, respelt))
        assert.deepEqual(codes, [])
        ;[corrects, from] = [draft.id, out]
      }
      const holds = (name: string): boolean => codesIn(`${from}/${name}`).includes(proxy!)
      assert.deepEqual([holds('credentials.csv'), holds('spare-codes.csv')], [false, true])

      const mailing = {
        mailing: 'codes',
        directory: from,
        server: { ...smtp.settings, pace: 6000 },
        page,
      } as const
      const { skipped } = await (await registrar.planMailing(corrects, mailing)).send({ accept })
      assert.deepEqual(namesIn(skipped), ['Ben Lee spare-code', 'Dora Lee no-address', 'Ada Lee spare-code'])
      assert.equal(receivers(smtp), 'Cyrus,Cyrus')
      await assert.rejects(registrar.planMailing(corrects, { ...mailing, voter: 'Ada Lee' }), /has a proxy/)
      const single = await registrar.planMailing(corrects, { ...mailing, voter: 'Ben Lee' })
      await assert.rejects(single.send({ accept }), withCode('not-accepted', 'spare-to-old-address'))
      await single.send({ accept: [...accept, 'spare-to-old-address'] })
      assert.deepEqual(codesOf('Ben'), [spare])
    }))

  it('stops at a signal after the e-mail in flight', () => {
    const stop = new AbortController()
    return inClub({ signal: stop.signal, reacts: () => stop.abort() }, async ({ mail, plan }) => {
      await assert.rejects((await plan('codes')).send({ accept }), { code: 'interrupted' })
      await assert.rejects(plan('codes'), { code: 'interrupted' })
      assert.deepEqual([(await mail('codes')).sent, (await mail('codes')).missed], [2, []])
    })
  })
})
