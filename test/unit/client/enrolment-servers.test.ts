/**
 * How a device hands an entry in at enrolment servers that answer, refuse, lie or are dead. The servers are
 * HTTP servers on this machine.
 */
import { strict as assert } from 'node:assert'
import type { DeskNotice, Entry, EntryReceipt } from '../../../client/api/enrolment-messages.ts'
import { logInAddress } from '../../../client/enrolment/address.ts'
import { ticketsHash } from '../../../client/enrolment/receipts.ts'
import { fetchEnrolmentStatus, handInAt, readDesk } from '../../../client/enrolment/requests.ts'
import { PsephosError } from '../../../client/programs.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { keyOf } from '../../support/basics/parties.ts'
import {
  aNotice,
  aReceipt,
  aServerKey,
  type ScriptedResponse,
  type ScriptedResponses,
  startScriptedServer,
} from '../../support/enrolment/scripted-server.ts'
import { reservePorts } from '../../support/processes/ports.ts'

const NETWORK = 'ab'.repeat(32)
const ELECTION = 'WnyhTPYF4WmyKH'
const REGISTRAR = 'registrar 1'
const PLACE = { network: NETWORK, election: ELECTION }
const FACTS = { ...PLACE, registrars: [toHex(keyOf(REGISTRAR))] }
const TICKET = { election: ELECTION, credential: 'cd'.repeat(32), proof: 'ef'.repeat(64) }
const ENTRY = {
  entry: JSON.stringify({ network: NETWORK, tickets: [TICKET], salt: '00'.repeat(32) }),
  token: 'a.b.c',
}

async function withDesks<T>(
  answers: readonly ScriptedResponses[],
  use: (addresses: readonly string[]) => Promise<T>,
): Promise<T> {
  const desks = await Promise.all(answers.map((one) => startScriptedServer(one)))
  try {
    return await use(desks.map(({ address }) => address))
  } finally {
    for (const desk of desks) desk.close()
  }
}

const UNTIL = 2000
const deskKey = (registrar?: string): DeskNotice['key'] => aServerKey(PLACE, registrar, UNTIL)
const receipt = (entry: Entry, changes: Partial<EntryReceipt> = {}): EntryReceipt =>
  aReceipt(PLACE, entry, { key: deskKey(), ...changes })
const NOTICE = aNotice(PLACE, { desks: ['https://a.example/'] })

describe('enrolment servers', () => {
  it('get an entry all at once, and each answers for itself', async () => {
    const got: (Entry | undefined)[] = []
    const good: ScriptedResponses = (path, entry) => {
      got.push(entry)
      return path === '/desk/entries' ? [200, receipt(entry!)] : [404, {}]
    }
    const refusing = (): ScriptedResponse => [403, { code: 'not-on-list', message: 'nobody fits' }]
    await withDesks([good, refusing, () => [200, '<html>']], async (addresses) => {
      const { receipts, refusals } = await handInAt([...addresses, `${addresses[0]}/`], ENTRY, FACTS)
      assert.deepEqual(
        receipts.map(({ desk }) => desk),
        [`${addresses[0]}/`],
      )
      assert.deepEqual(
        refusals.map(({ code }) => code),
        ['not-on-list', 'unreachable'],
      )
    })
    assert.deepEqual(got, [{ ...JSON.parse(ENTRY.entry), token: ENTRY.token }])
  })

  it('may be dead', async () => {
    const address = `http://127.0.0.1:${await reservePorts(1)}/`
    const { receipts, refusals } = await handInAt([address, 'http://desk.example/'], ENTRY, FACTS)
    assert.equal(receipts.length, 0)
    assert.match(refusals[1]?.message ?? '', /begins with https/)
    assert.match(refusals[0]?.message ?? '', /does not answer/)
    await assert.rejects(readDesk(address, NETWORK), { code: 'desk-failed' })
  })

  it('are refused with receipts that prove nothing', async () => {
    const wrong: readonly (readonly [string, (entry: Entry) => EntryReceipt])[] = [
      ['it is for other tickets', (entry) => receipt(entry, { tickets: ticketsHash([]) })],
      ['its signature is wrong', (entry) => ({ ...receipt(entry), time: 999 })],
      ['the key of its server had expired', (entry) => receipt(entry, { time: 2001 })],
      ['no registrar of this election', (entry) => receipt(entry, { key: deskKey('registrar 2') })],
      ['no registrar has signed the key', (entry) => receipt(entry, { key: { ...deskKey(), until: 3000 } })],
    ]
    const desks = wrong.map(
      ([, make]): ScriptedResponses =>
        (_, entry) => [200, make(entry!)],
    )
    const { receipts, refusals } = await withDesks(desks, (addresses) => handInAt(addresses, ENTRY, FACTS))
    assert.deepEqual(receipts, [])
    for (const [i, [problem]] of wrong.entries()) {
      assert.equal(refusals[i]?.code, 'receipt-invalid')
      assert(refusals[i]?.message.includes(problem), refusals[i]?.message)
    }
  })

  it('say what they are for, and those of other networks or versions are refused', async () => {
    const answers = [NOTICE, { ...NOTICE, network: '00' }, { ...NOTICE, version: 2 }, { ...NOTICE, desks: 1 }]
    await withDesks(
      answers.map((answer) => (path) => (path === '/desk/enrolment.json' ? [200, answer] : [404, {}])),
      async ([good, other, newer, none]) => {
        assert.deepEqual(await readDesk(good!, NETWORK), NOTICE)
        await assert.rejects(readDesk(other!, NETWORK), /a server of network 00/)
        await assert.rejects(readDesk(newer!, NETWORK), /version 2/)
        await assert.rejects(readDesk(none!, NETWORK), /no enrolment server/)
      },
    )
  })

  it('say whether an entry stands', async () => {
    const standing = { enrolled: true, isOwn: false }
    const refusing = (): ScriptedResponse => [
      403,
      { code: 'token-invalid', message: 'the log-in is too old' },
    ]
    await withDesks([() => [200, standing], refusing], async ([desk, other]) => {
      assert.deepEqual(await fetchEnrolmentStatus({ ...ENTRY, desk: desk! }), standing)
      await assert.rejects(fetchEnrolmentStatus({ ...ENTRY, desk: other! }), /the log-in is too old/)
    })
  })

  it('have addresses that nobody on the way can read along', () => {
    const address = logInAddress('https://desk.example/a', 'ff', 'https://vote.example/?x=1#y')
    assert.equal(
      address,
      'https://desk.example/a/log-in?nonce=ff&return=https%3A%2F%2Fvote.example%2F%3Fx%3D1%23y',
    )
    for (const wrong of ['http://desk.example/', 'desk.example', 'javascript:alert(1)', ''])
      assert.throws(() => logInAddress(wrong, 'ff', 'https://vote.example/'), PsephosError)
  })

  it('answer with a text of limited length', async () => {
    const long = JSON.stringify({ ...NOTICE, provider: 'x'.repeat(70_000) })
    assert(utf8(long).length > 64 * 1024)
    await withDesks([() => [200, long]], ([desk]) =>
      assert.rejects(readDesk(desk!, NETWORK), { code: 'desk-failed' }),
    )
  })
})
