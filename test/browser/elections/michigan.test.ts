/** `npm run scenario -- michigan` with a few voters. */
import { michigan } from '../../rehearsals/michigan.ts'
import { holdSmall } from './small.ts'

describe('a convention', () => {
  it('compares the receipts of delegates with the board and with ballots on paper', holdSmall(michigan, 0.01))
})
