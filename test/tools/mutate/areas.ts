/** The parts of the source that get mutants, and the tests that judge them. */

/** Each area has its own draw, so a change in one area leaves the mutants of the others as they are. */
export interface MutatedArea {
  readonly name: string
  /** Folders, or single files. */
  readonly targets: readonly string[]
  /** The number of its mutants for each one of `--count`. */
  readonly share: number
  /** The tests of each round. A later round is only for the survivors that have no reason. */
  readonly rounds: readonly RegExp[]
}

export const AREAS: readonly MutatedArea[] = [
  {
    name: 'engine',
    targets: ['core/ledger', 'core/election/verdict', 'client/verdict', 'client/light'],
    share: 1,
    rounds: [
      // The test of the bundle reads the source from disk, so it cannot see a mutant.
      /^test\/unit\/(?:ledger|client|vectors)\/(?!bundle)/,
      /^test\/simulation\/property\/(?:evidence|governance|id-sets|ledger|light|list-trees|outline|uncertain|verdicts)/,
      /^test\/(?:unit|integration)\/(?:storage|node|office|web|cli)\//,
    ],
  },
  {
    name: 'office',
    targets: ['apps/office/base/files/encryption.ts', 'apps/office/acts', 'apps/office/register'],
    share: 1 / 4,
    rounds: [/^test\/unit\/office\//, /^test\/(?:unit\/cli|integration\/(?:office|cli))\//],
  },
]
