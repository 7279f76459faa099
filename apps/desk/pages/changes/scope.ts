/** Finds the elections that change together, and signs changes of them in the background. */

import { type ElectionRecord, isRoster, pollIdIn, seriesIdIn } from '../../../../core/ledger/index.ts'
import { electionsOf } from '../../../office/changes/elections.ts'
import { OfficeError } from '../../../office/error.ts'
import type { Connection } from '../../../office/network.ts'
import { type SigningKey, withOffice } from '../../../office/offices.ts'
import { isChangeable, type Scope } from '../../model/changes/acts.ts'
import { papersAt } from '../../model/combined.ts'
import { membersOf } from '../../model/polls.ts'
import type { DeskElection } from '../../model/situation.ts'
import { type DeskOffice, signingOptions } from '../../store/keys.ts'
import { linkTo, type PageRequest, type Redirect } from '../page.ts'
import { seriesOfPaper } from '../series/parts.ts'

/** Reads the scope of a published election. Throws if a part is unknown, so that no change leaves it out. */
export async function scopeOf(
  { network, now }: PageRequest,
  { uuid, papers, reading }: DeskElection,
): Promise<Scope> {
  const own = (papers?.papers ?? (reading.value ? [reading.value] : [])).map(({ record }) => record)
  if (own.some(isRoster)) {
    const members = await electionsOf((await network!.connection()).client, seriesIdIn(uuid)!)
    const meeting = [...own, ...members.slice(1).filter((motion) => isChangeable(motion, now))]
    return { own: meeting, all: meeting, isPoll: false }
  }
  const series = seriesOfPaper(reading.value?.record)
  const siblings = series === undefined ? {} : await papersAt(network!, series)
  if (siblings.value !== undefined)
    return { own, all: siblings.value.papers.map(({ record }) => record), isPoll: false }
  // If nothing went wrong, some papers are not drafted. The others can then still be withdrawn one by one.
  if (siblings.problem !== undefined)
    throw new OfficeError('no-peer', `no peer shows all ballot papers of ${series}; try again`)
  const poll = pollIdIn(uuid)
  const members = poll === undefined ? undefined : await membersOf(network!, poll)
  if (!members?.includes(uuid)) return { own, all: own, isPoll: false }
  const all: ElectionRecord[] = []
  for (const member of members) {
    const { value } = await network!.election(member)
    if (value === undefined) throw new OfficeError('no-peer', `no peer shows election ${member}; try again`)
    all.push(value.record)
  }
  return { own, all, isPoll: true }
}

interface Signature {
  readonly uuid: string
  readonly scope: Scope
  readonly office: DeskOffice
  readonly passphrase: string
}

/** Runs `sign` with an office's key, and leads to the page "Change plans", which shows the outcome. */
export async function beginSigning(
  request: PageRequest,
  { uuid, scope, office, passphrase }: Signature,
  sign: (connection: Connection, key: SigningKey, timeoutS: number) => Promise<unknown>,
): Promise<Redirect> {
  const place = linkTo('changes', { election: uuid })
  const options = signingOptions(request, office)
  await request.work.begin(
    place,
    async (prompter) => {
      try {
        await withOffice(office, options, prompter, (connection, key) =>
          sign(connection, key, options.timeout),
        )
      } finally {
        for (const { draft } of scope.all) request.network!.forget(draft.uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}
