import assert from 'node:assert/strict'
import {
  encryptHandover,
  type HandoverStep,
  isHandover,
  openHandover,
} from '../../../../apps/office/acts/handover.ts'
import type { SigningKey } from '../../../../apps/office/network/session.ts'
import { concat, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { SIGNATURE_BYTES, sign } from '../../../../core/crypto/signatures.ts'
import { keyOf, privateKeyOf } from '../../../support/ledger/ledger-builders.ts'

const aKey = (name: string): SigningKey => ({ publicKey: keyOf(name), privateKey: privateKeyOf(name) })

describe('a handover file', () => {
  const [ada, sam, eve] = [aKey('Ada'), aKey('Sam'), aKey('Eve')]
  const step: HandoverStep = {
    networkId: sha256('network'),
    election: 'council',
    step: 'roll',
    registrars: [ada.publicKey, sam.publicKey],
  }
  const parts = { 'register.csv': utf8('Katherine Voss'), empty: new Uint8Array(0), 'roll.json': utf8('[]') }
  const file = encryptHandover(parts, step, ada)

  it('gives each registrar its parts, and differs from a plain file', () => {
    for (const key of [ada, sam]) assert.deepEqual(openHandover(file, step, key), parts)
    assert.deepEqual([file, parts['roll.json']].map(isHandover), [true, false])
  })

  it('stays shut without the private key of a registrar', () => {
    assert.throws(() => openHandover(file, step, eve), { code: 'handover-misplaced' })
    assert.throws(() => openHandover(file, step, { ...eve, publicKey: sam.publicKey }), {
      code: 'handover-damaged',
    })
  })

  it('is refused in another network, election or step', () => {
    for (const other of [{ networkId: sha256('other') }, { election: 'mayor' }, { step: 'strikes' }])
      assert.throws(() => openHandover(file, { ...step, ...other }, sam), { code: 'handover-misplaced' })
  })

  it('is refused from a stranger, and from a registrar that claims the file of another', () => {
    const text = Buffer.from(file.subarray(0, -SIGNATURE_BYTES)).toString('latin1')
    const body = Buffer.from(text.replace(/(?<="sender":")\w+/, toHex(sam.publicKey)), 'latin1')
    const claimed = concat(body, sign(concat(utf8('psephos/handover/1\n'), sha256(body)), sam.privateKey))
    for (const forged of [encryptHandover(parts, step, eve), claimed])
      assert.throws(() => openHandover(forged, step, ada), { code: 'handover-damaged' })
  })

  it('is refused if it is changed or cut at any byte', () => {
    for (const [at, byte] of file.entries())
      for (const damaged of [file.with(at, byte ^ 1), file.subarray(0, at)])
        assert.throws(() => openHandover(damaged, step, sam), { code: /^handover-/ })
  })
})
