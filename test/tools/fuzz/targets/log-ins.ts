/**
 * What a voter's device reads when voters log in: the answers of enrolment servers, and its own file beside
 * the credential.
 */

import { parseEnrolmentFile } from '../../../../apps/cli/credentials/enrolment-file.ts'
import {
  parseEnrolmentRejection,
  parseNotice,
  parsePerson,
  parseReceipt,
} from '../../../../client/enrolment/responses.ts'
import { ok, type Result, refuse } from '../../../../core/base/result.ts'
import { aNotice, aReceipt } from '../../../support/enrolment/scripted-server.ts'
import { ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

const PLACE = { network: 'ab'.repeat(32), election: 'aaaaaaaaaaaaaa' }

export function logIns(): readonly FuzzTarget[] {
  const ticket = { election: PLACE.election, credential: 'cd'.repeat(32) }
  const receipt = aReceipt(PLACE, { tickets: [ticket] })
  const entry = { network: PLACE.network, tickets: [ticket], salt: '00' }
  const about = { psephos: 'enrolment', election: PLACE.election, hidesWhoVotes: true, nonce: 'ff', entry }
  const file = { ...about, registrar: 'The court', closesAt: 1, receipts: [{ desk: 'd', receipt }] }
  const found = <T>(value: T | undefined): Result<T, { code: string; detail: string }> =>
    value === undefined ? refuse('malformed', 'a field is missing') : ok(value)
  return [
    ofJson(
      {
        name: 'notice of an enrolment server',
        covers: 'client/enrolment/responses.ts parseNotice',
        samples: [aNotice(PLACE), aNotice(PLACE, { contact: 'the hall', desks: ['https://a.example/'] })],
      },
      (json) => found(parseNotice(json)),
    ),
    ofJson(
      {
        name: 'receipt for an entry',
        covers: 'client/enrolment/responses.ts parseReceipt',
        samples: [receipt],
      },
      (json) => found(parseReceipt(json)),
    ),
    ofJson(
      {
        name: 'person of an entry',
        covers: 'client/enrolment/responses.ts parsePerson',
        samples: [{ person: { name: 'Ada', votes: '5', signature: 'ab'.repeat(64) } }],
      },
      (json) => found(parsePerson(json)),
    ),
    ofJson(
      {
        name: 'refusal of an entry',
        covers: 'client/enrolment/responses.ts parseEnrolmentRejection',
        samples: [{ code: 'busy', message: 'later' }],
      },
      (json) => found(parseEnrolmentRejection(json)),
    ),
    ofText(
      {
        name: 'what a voter has handed in',
        covers: 'apps/cli/credentials/enrolment-file.ts parseEnrolmentFile',
        samples: [JSON.stringify(file)],
      },
      parseEnrolmentFile,
    ),
  ]
}
