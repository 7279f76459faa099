/** The state of the voters' page during enrolment. */

import { TEXTS } from '../../../apps/locales/compiled/vote-enrolment.ts'
import { writeTime } from '../../../apps/pages/parts/times.ts'
import type { EnrolmentState } from '../../../apps/pages/vote/enrolment/state.ts'
import { memoryKeys } from './page-parts.ts'

/** Returns the address of the server with this name. */
export const addressOf = (name: string): string => `https://${name}.example/`

/** Creates the state for the draft `election` on a site with these servers. */
export function aState(names: readonly string[], client: object): EnrolmentState {
  const words = new Proxy({}, { get: (_, name) => () => name })
  return {
    keys: memoryKeys(),
    election: { uuid: 'election', phase: 'draft', opensAt: 0 },
    addresses: names.map(addressOf),
    desks: { kind: 'asking' },
    pause: async () => {},
    texts: () => TEXTS,
    session: {
      replace: () => {},
      voter: async () => client,
      texts: () => words,
      language: () => 'en',
      time: (at: number) => writeTime('en', at),
      memory: {},
    },
  } as never
}
