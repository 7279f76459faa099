/** Describes an election's requests for `psephos election show`. */
import { changeText, ENGLISH_CHANGES } from '../../../client/changes/index.ts'
import type { CertifiedElection, CertifiedGenesis } from '../../../client/index.ts'
import { isoTime, present } from '../../../core/base/index.ts'
import { localTime } from '../local-time.ts'
import { namesOf } from '../names.ts'
import { count, oneLine } from '../text.ts'
import { requestsOf } from './requests.ts'

const ACTS = {
  roll: 'The roll',
  motion: 'The roll of the motion',
  'return-key': 'The key of the return codes',
  strikes: 'Striking off paper voters',
  totals: 'The count of the paper ballots',
  change: 'A change',
}
const FOLLOW_UPS = { 'spare-letter': 'hand out the spare letter', 'tell-voters': 'tell the voters' }

export function requestsText(
  { record, time }: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly string[] {
  const lines = requestsOf([record], time).map(({ kind, asked, awaited, missing, deadline, follows }) => {
    const act = asked ? changeText(asked.change, record.draft, ENGLISH_CHANGES) : ACTS[kind]
    if (missing === 0) return `${act} is signed; ${FOLLOW_UPS[follows!]}, unless that is done.`
    const names = namesOf(genesis, 'registrar', awaited).join(', ') || 'no registrar'
    const until = deadline === undefined ? '' : ` before ${localTime(deadline)}`
    return `${act} needs ${count(missing, 'more signature')}${until}. Can sign: ${names}.`
  })
  return [...new Set(lines.map(oneLine))]
}

export function requestsJson(
  { record, time }: CertifiedElection,
  genesis: CertifiedGenesis,
): readonly object[] {
  return requestsOf([record], time).map(
    ({ kind, id, asked, signed, awaited, missing, deadline, follows }) => ({
      kind,
      id,
      signed: namesOf(genesis, 'registrar', signed),
      missing,
      ...(missing > 0 &&
        present({
          awaited: namesOf(genesis, 'registrar', awaited),
          deadline: deadline && isoTime(deadline),
        })),
      ...present({ change: asked?.change.kind, follows }),
    }),
  )
}
