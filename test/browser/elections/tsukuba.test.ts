/** `npm run scenario -- tsukuba` with a few voters. */
import { tsukuba } from '../../rehearsals/tsukuba.ts'
import { holdSmall } from './small.ts'

describe('a city whose voters log in', () => {
  it('counts the last vote of each, after the exchange of tickets', holdSmall(tsukuba, 0.005))
})
