/** Leaves out the last ballot of the board, as if it had never been cast. */
import { aHistory, type Liar, type LiarScene, underHead } from './scene.ts'

export function truncator(scene: LiarScene): Liar {
  return {
    view: underHead(
      scene,
      aHistory({
        votes: [
          [0, [[1, 0]]],
          [1, [[0, 1]]],
        ],
      }),
    ),
  }
}
