/** What a device reads for return codes: the answers of members, and its own note of the ballot. */
import { openingText, parseOpeningText } from '../../../../client/voting/opening-text.ts'
import { makeEnvelopes, verifyEnvelopes } from '../../../../core/election/return-codes/envelopes.ts'
import { decodeShareProof, encodeShareProof, proveShare } from '../../../../core/election/return-codes/key.ts'
import { anElection, aQuestion, seeded } from '../../../support/election/builders.ts'
import { aDealtKey, anEnvelopeSubject, NETWORK_ID } from '../../../support/election/envelopes.ts'
import { ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

export function returnCodes(): readonly FuzzTarget[] {
  const election = anElection({ questions: [aQuestion({ answers: ['Yes'] })] })
  const { key, shares } = aDealtKey(election.uuid, 2, 2)
  const { asked, opening } = anEnvelopeSubject(election, key, [[1]])
  const random = seeded('fuzz return codes')
  return [
    ofBytes(
      {
        name: 'proof of a share for return codes',
        covers: 'core/election/return-codes/key.ts decodeShareProof',
        form: 'bytes',
        samples: [proveShare({ networkId: NETWORK_ID, uuid: election.uuid, index: 1 }, shares[0]!, random)],
      },
      decodeShareProof,
      encodeShareProof,
    ),
    ofBytes(
      {
        name: 'envelopes of a member',
        covers: 'core/election/return-codes/envelopes.ts verifyEnvelopes',
        form: 'bytes',
        samples: [makeEnvelopes(asked, 1, shares[0]!, random)],
      },
      (bytes) => verifyEnvelopes(asked, bytes),
    ),
    ofText(
      {
        name: 'opening of a cast ballot',
        covers: 'client/voting/opening-text.ts parseOpeningText',
        form: 'text',
        samples: [openingText(asked.ballot, opening)],
      },
      (text) => parseOpeningText(election, text),
    ),
  ]
}
