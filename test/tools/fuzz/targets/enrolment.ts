/**
 * What enrolment servers read: entries of voters' devices, their settings and keys, and the evidence of other
 * servers.
 */

import { readEntry } from '../../../../apps/enrolment/entries/entry.ts'
import { parseHead } from '../../../../apps/enrolment/evidence/file.ts'
import { parseEnrolmentKey } from '../../../../apps/enrolment/key.ts'
import { parseSettings } from '../../../../apps/enrolment/settings.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { anEnrolmentSigner } from '../../../support/enrolment/enrolment-server.ts'
import { anOpenEntry } from '../../../support/enrolment/log-in-entries.ts'
import { privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { declared, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

const PLACE = { network: '0a'.repeat(32), election: 'aaaaaaaaaaaaaa' }

export function enrolmentDesks(): readonly FuzzTarget[] {
  const random = seededRandom('entry of a log-in')
  const entry = anOpenEntry(PLACE, createCredential(random), random).with('e30.e30.AAAA')
  const { privateKey, ...key } = anEnrolmentSigner(
    PLACE.network,
    PLACE.election,
    privateKeyOf('registrar 1'),
    4e12,
  )
  const terms = {
    ...PLACE,
    opensAt: 0,
    closesAt: 1,
    issuer: 'https://login.example/',
    audiences: ['a'],
    acr: [],
    person: { email: 'email' },
    exchanges: [],
  }
  const evidence = {
    kind: 'psephos enrolment evidence',
    version: 1,
    terms,
    electionName: 'E',
    registrar: 'R',
  }
  const settings = {
    election: PLACE.election,
    genesis: 'genesis.json',
    opens: '2027-04-01T08:00Z',
    closes: '2027-04-02T08:00Z',
    listen: '127.0.0.1:9800',
    address: 'https://enrol.example/',
    key: 'desk.key',
    data: 'data',
    provider: { issuer: 'https://login.example/', name: 'Account', clientId: 'a' },
    voters: { file: 'voters.csv' },
    person: { email: 'email' },
    confirmation: 'post',
  }
  return [
    ofJson(
      { name: 'entry of a log-in', covers: 'apps/enrolment/entries/entry.ts readEntry', samples: [entry] },
      readEntry,
    ),
    ofText(
      {
        name: 'settings of an enrolment server',
        covers: 'apps/enrolment/settings.ts parseSettings',
        samples: [JSON.stringify(settings)],
      },
      (text) => declared(OfficeError, () => parseSettings(text, 'enrolment.yaml')),
    ),
    ofText(
      {
        name: 'key of an enrolment server',
        covers: 'apps/enrolment/key.ts parseEnrolmentKey',
        samples: [
          JSON.stringify({ kind: 'psephos enrolment desk', ...PLACE, ...key, privateKey: toHex(privateKey) }),
        ],
      },
      (text) => declared(OfficeError, () => parseEnrolmentKey(utf8(text), 'desk.key', PLACE)),
    ),
    ofText(
      {
        name: 'evidence of an enrolment server',
        covers: 'apps/enrolment/evidence/file.ts parseHead',
        samples: [JSON.stringify({ ...evidence, key, providerKeys: [{ kty: 'RSA', n: 'AQ', e: 'AQAB' }] })],
      },
      (text) => declared(OfficeError, () => parseHead('desk.evidence', text)),
    ),
  ]
}
