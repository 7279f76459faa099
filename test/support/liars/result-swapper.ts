/** Shows another result with matching decryptions, from ballots that nobody cast in this network. */
import { aHistory, type Liar, type LiarScene, underHead } from './scene.ts'

export function resultSwapper(scene: LiarScene): Liar {
  const yes = [[1, 0]]
  return {
    view: underHead(
      scene,
      aHistory({
        votes: [
          [0, yes],
          [1, yes],
          [2, yes],
        ],
      }),
    ),
  }
}
