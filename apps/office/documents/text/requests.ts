/** Describes an election's requests for `psephos election show`. */
import { changeText } from '../../../../client/changes/lines.ts'
import type { CertifiedElection, CertifiedGenesis } from '../../../../client/types.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { localTime } from '../../base/format/local-time.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { namesOf } from '../../network/party-names.ts'
import { requestsOf, type SignatureRequest } from '../../network/queries/requests.ts'

const ACTS = {
  roll: 'The roll',
  motion: 'The roll of the motion',
  'return-key': 'The key of the return codes',
  strikes: 'Striking off paper voters',
  unstrike: 'Taking back a strike (psephos roll unstrike)',
  totals: 'The count of the paper ballots',
  change: 'A change',
  release: 'The release of the count (psephos election release)',
  declare: 'The declaration of the result (psephos election declare)',
  succeed: 'A successor (psephos change list)',
  dispose: 'The disposal of the records (psephos election dispose)',
}
const FOLLOW_UPS = { 'spare-letter': 'hand out the spare letter', 'tell-voters': 'tell the voters' }

export function requestsText(
  { record, time }: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly string[] {
  return unique(requestsOf([record], time).map((request) => requestText(request, genesis)))
}

export function requestText(request: SignatureRequest, genesis: CertifiedGenesis): string {
  const { kind, record, asked, awaited, missing, deadline, follows } = request
  const act = asked ? changeText(asked.change, record, ENGLISH_CHANGES) : ACTS[kind]
  if (missing === 0) return oneLine(`${act} is signed; ${FOLLOW_UPS[follows!]}, unless that is done.`)

  const names = namesOf(genesis, 'registrar', awaited).join(', ') || 'no registrar'
  const until = deadline === undefined ? '' : ` before ${localTime(deadline)}`
  return oneLine(`${act} needs ${count(missing, 'more signature')}${until}. Can sign: ${names}.`)
}

export function requestJson(request: SignatureRequest, genesis: CertifiedGenesis): object {
  const { kind, id, asked, signed, awaited, missing, deadline, follows } = request
  return {
    kind,
    id,
    signed: namesOf(genesis, 'registrar', signed),
    missing,
    ...(missing > 0 &&
      present({ awaited: namesOf(genesis, 'registrar', awaited), deadline: deadline && isoTime(deadline) })),
    ...present({ change: asked?.change.kind, follows }),
  }
}
