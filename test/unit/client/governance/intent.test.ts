import { strict as assert } from 'node:assert'
import {
  buildJoining,
  buildLeaving,
  buildParameterChange,
  type MeasureIntent,
  scheduleMeasure,
} from '../../../../client/governance/intent.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { APPROVAL_NOTICES, MAX_AHEAD_BLOCKS, MAX_NOTICE_BLOCKS } from '../../../../core/ledger/limits.ts'
import type { Genesis } from '../../../../core/ledger/types.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import { aGenesis, aTrustee, privateKeyOf } from '../../../support/ledger/ledger-builders.ts'
import { anInstitution, anOffice } from '../../../support/node/founders.ts'

/** Two institutions, of which the first is registrar, too, and a trustee alone. */
const GENESIS: Genesis = (() => {
  const genesis = aGenesis({ validators: 2, registrars: 1, noticeBlocks: 10 })
  return {
    ...genesis,
    trustees: ['validator 1', 'validator 2', 'observatory'].map(aTrustee),
    registrars: [...genesis.registrars, aTrustee('validator 1')],
  }
})()

/** What an intent brings: offices with who leaves and who joins, by the first digits of their keys. */
function changesOf(intent: MeasureIntent): readonly string[] {
  if (intent.kind !== 'offices') return []
  const short = (key: Uint8Array | undefined): string => (key === undefined ? '-' : toHex(key).slice(0, 8))
  return intent.changes.map(
    ({ office, leaving, joining }) => `${office} ${short(leaving)} ${short(joining?.publicKey)}`,
  )
}
const short = (name: string): string => toHex(aTrustee(name).publicKey).slice(0, 8)

function assertRefused(
  result: ReturnType<typeof buildJoining>,
  code: 'measure-invalid' | 'unknown-party' | 'office-missing',
  detail: RegExp,
): void {
  assert.ok(!result.ok)
  assert.equal(result.error.code, code)
  assert.match(result.error.detail, detail)
}

describe('a proposal that somebody joins', () => {
  it('is for both offices of an institution, and for the one of others', () => {
    assert.deepEqual(changesOf(unwrap(buildJoining(anInstitution('Opera'), undefined, GENESIS))), [
      `validator - ${short('Opera')}`,
      `trustee - ${short('trustee of Opera')}`,
    ])
    const clerk = buildJoining(anOffice('administrator', 'Clerk'), undefined, GENESIS)
    assert.deepEqual(changesOf(unwrap(clerk)), [`administrator - ${short('Clerk')}`])
  })

  it('gives an institution new keys in its old place, and the seats of another to it', () => {
    const rotated = buildJoining(anInstitution('validator 2', { owner: 'second' }), 'validator 2', GENESIS)
    assert.deepEqual(changesOf(unwrap(rotated)), [
      `validator ${short('validator 2')} ${short('second')}`,
      `trustee ${short('validator 2')} ${short('trustee of second')}`,
    ])
    const promoted = buildJoining(anInstitution('Observatory'), 'observatory', GENESIS)
    assert.deepEqual(changesOf(unwrap(promoted)), [
      `validator - ${short('Observatory')}`,
      `trustee ${short('observatory')} ${short('trustee of Observatory')}`,
    ])
  })

  it('is refused where name or key are taken, or nobody has the place that it is to get', () => {
    const namesake = anInstitution('validator 2', { owner: 'second' })
    assertRefused(
      buildJoining(namesake, undefined, GENESIS),
      'measure-invalid',
      /a new validator needs another name.* add --in-place-of "validator 2"$/,
    )
    assertRefused(buildJoining(namesake, 'validator 1', GENESIS), 'measure-invalid', /another name/)
    const known = anOffice('registrar', 'registrar 1')
    assertRefused(
      buildJoining(known, 'registrar 1', GENESIS),
      'measure-invalid',
      /is already registrar with the key of this card/,
    )
    assertRefused(
      buildJoining(anOffice('administrator', 'Clerk'), 'registrar 1', GENESIS),
      'unknown-party',
      /nobody with the name "registrar 1" holds such an office; administrators are administrator 1/,
    )
  })
})

describe('a proposal that somebody leaves', () => {
  it('is for both offices of an institution, unless it says for which', () => {
    const both = [`validator ${short('validator 2')} -`, `trustee ${short('validator 2')} -`]
    assert.deepEqual(changesOf(unwrap(buildLeaving('validator 2', undefined, GENESIS))), both)
    assert.deepEqual(changesOf(unwrap(buildLeaving('validator 2', ['trustee'], GENESIS))), both.slice(1))
  })

  it('has to say for which offices where somebody holds different ones', () => {
    assertRefused(
      buildLeaving('validator 1', undefined, GENESIS),
      'office-missing',
      /is validator, registrar and trustee; say with --office what it gives up/,
    )
    const left = buildLeaving('validator 1', ['registrar'], GENESIS)
    assert.deepEqual(changesOf(unwrap(left)), [`registrar ${short('validator 1')} -`])
  })

  it('is refused for strangers, and for the last of an office', () => {
    assertRefused(
      buildLeaving('Opera', undefined, GENESIS),
      'unknown-party',
      /nobody with the name "Opera" holds such an office; validators are validator 1, validator 2;/,
    )
    assertRefused(buildLeaving('validator 2', ['registrar'], GENESIS), 'unknown-party', /registrars are/)
    assertRefused(
      buildLeaving('administrator 1', undefined, GENESIS),
      'measure-invalid',
      /the last administrator; another one must join first/,
    )
  })
})

describe('a proposal', () => {
  const read = { height: 100, amendments: [] } as const

  it('leaves the others time to approve, unless it names a height', () => {
    const intent = unwrap(buildParameterChange('heartbeatMs', 2000, GENESIS))
    assert.equal(unwrap(scheduleMeasure(intent, undefined, read, GENESIS)).from, 351)
    assert.equal(unwrap(scheduleMeasure(intent, 111, read, GENESIS)).from, 111)
    assertRefused(
      scheduleMeasure(intent, 110, read, GENESIS) as never,
      'measure-invalid',
      /height 110 is too early; the first possible is 111/,
    )
  })

  it('of an upgrade leaves the others a day even with a short notice, and a lone validator a minute', () => {
    const heights = [
      [4, 3600],
      [4, 60],
      [4, 10],
      [1, 60],
    ].map(([validators = 0, noticeBlocks = 0]) => {
      const genesis = aGenesis({ validators, noticeBlocks })
      return unwrap(scheduleMeasure({ kind: 'upgrade', version: 6 }, undefined, read, genesis)).from
    })
    assert.deepEqual(heights, [90_101, 86_561, 351, 221])
  })

  it('is never for a height beyond what can be decided, whatever the notice', () => {
    assert.ok((APPROVAL_NOTICES + 1) * MAX_NOTICE_BLOCKS < MAX_AHEAD_BLOCKS)
  })

  it('is refused for a card with more addresses than a measure holds', () => {
    const peer = `p2p/${derivePeerName(privateKeyOf('host'))}`
    const addresses = (count: number): readonly string[] =>
      Array.from({ length: count }, (_, i) => `/dns4/${'a'.repeat(200)}.example/tcp/${i + 1}/${peer}`)
    const join = (count: number): ReturnType<typeof scheduleMeasure> =>
      scheduleMeasure(
        unwrap(buildJoining(anInstitution('Opera', { addresses: addresses(count) }), undefined, GENESIS)),
        undefined,
        read,
        GENESIS,
      )
    assert.ok(join(2).ok)
    assertRefused(join(4) as never, 'measure-invalid', /too many addresses/)
  })

  it('is refused for a parameter that a genesis file could not have, or has', () => {
    assertRefused(buildParameterChange('heartbeatMs', 50, GENESIS), 'measure-invalid', /must not be below/)
    assertRefused(buildParameterChange('heartbeatMs', 1000, GENESIS), 'measure-invalid', /already is 1000/)
  })
})
