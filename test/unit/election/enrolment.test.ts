import { strict as assert } from 'node:assert'
import { encodePoint, IDENTITY } from '../../../core/crypto/group.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createEnrolment, type Enrolment, verifyEnrolment } from '../../../core/election/voters/enrolment.ts'
import { seeded, TORSION_POINTS, withTorsion } from '../../support/election/builders.ts'

const UUID = 'WnyhTPYF4WmyKH'
const enrolled = (name: string): Enrolment =>
  createEnrolment(UUID, name, createCredential(seeded(name)), seeded(`proof of ${name}`))
const refusalOf = (enrolment: Enrolment, uuid = UUID): string | undefined => {
  const verified = verifyEnrolment(uuid, enrolment)
  return verified.ok ? undefined : verified.error.code
}

describe('an enrolment', () => {
  const ada = enrolled('Ada')

  it('has the public part of the credential that the voter will vote with, and a proof that holds', () => {
    const secret = credentialSecret(UUID, createCredential(seeded('Ada')))
    assert.deepEqual(ada.credential, publicCredential(secret))
    assert.equal(refusalOf(ada), undefined)
  })

  it('T11 is refused under another name, with another credential and in another election', () => {
    const ben = enrolled('Ben')
    assert.equal(refusalOf({ ...ada, name: 'Ben' }), 'enrolment-proof')
    assert.equal(refusalOf({ ...ada, name: 'Ada|' }), 'enrolment-proof')
    assert.equal(refusalOf({ ...ada, credential: ben.credential }), 'enrolment-proof')
    assert.equal(refusalOf({ ...ada, proof: ben.proof }), 'enrolment-proof')
    assert.equal(refusalOf(ada, 'odwGo8izwpBm4A'), 'enrolment-proof')
  })

  it('T06 is refused with a credential outside the subgroup, or one whose secret everybody knows', () => {
    for (const torsion of TORSION_POINTS.slice(1))
      assert.equal(
        refusalOf({ ...ada, credential: withTorsion(ada.credential, torsion) }),
        'enrolment-credential',
      )
    assert.equal(refusalOf({ ...ada, credential: encodePoint(IDENTITY) }), 'enrolment-credential')
  })

  it('T05 has one proof a drawing: scalars are reduced, and nothing follows them', () => {
    assert.equal(refusalOf({ ...ada, proof: new Uint8Array(64).fill(255) }), 'enrolment-proof')
    assert.equal(refusalOf({ ...ada, proof: Uint8Array.of(...ada.proof, 0) }), 'enrolment-proof')
    assert.equal(refusalOf({ ...ada, proof: new Uint8Array(0) }), 'enrolment-proof')
  })
})
