/** `npm run scenario -- verneuil` with a few voters. */
import { verneuil } from '../../rehearsals/verneuil.ts'
import { holdSmall } from './small.ts'

describe('three communes', () => {
  it('asks three communes one question, at three desks, at home and on paper', holdSmall(verneuil, 0.01))
})
