import { signedAgain } from './changes.ts'
import type { Trick } from './trick.ts'

export const badShare: Trick = {
  describe: 'deals each member the share of another',
  roles: ['trustee'],
  needs: { trustees: ['two of three', 'three of four'] },
  play: (scene) => ({
    sends: (transaction) => {
      if (transaction.kind !== 'ceremonyDealing') return [transaction]
      scene.tried()
      const [first, ...others] = transaction.shares
      return [signedAgain(scene, transaction, { ...transaction, shares: [...others, first!] })]
    },
  }),
}
