import type { Trick } from './trick.ts'

export const silent: Trick = {
  describe: 'sends nothing from some transaction on',
  roles: ['voter', 'registrar', 'trustee', 'validator'],
  weight: 0.7,
  play: ({ world, party, dice, tried }) => {
    let left = dice.between(0, party === world.plan.faulty.get('trustee') ? 6 : 1)
    return {
      sends: (transaction) => {
        if (left-- > 0) return [transaction]
        tried()
        return []
      },
    }
  },
}
