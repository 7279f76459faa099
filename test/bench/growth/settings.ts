/**
 * The jobs whose growth is measured. Each makes what its commands work on, and runs them one after the other.
 */

import { holdChain } from './chain.ts'
import { holdCounts, holdPrinting } from './counting.ts'
import { holdDesk } from './desk.ts'
import { holdLists } from './lists.ts'
import type { Note } from './note.ts'
import { holdBlocks } from './validators.ts'

export interface GrowthSetting {
  readonly what: string
  readonly unit: string
  /** The smallest possible job, and a small one. The large one is ten times the small one. */
  readonly sizes: readonly [smallest: number, small: number]
  readonly hold: (size: number, directory: string, note: Note) => Promise<void>
}

export const SETTINGS: Readonly<Record<string, GrowthSetting>> = {
  lists: {
    what: "a registrar's lists of voters: credentials, letters, entries, rolls",
    // Above 10,000 voters, credentials are no longer written into a file each.
    unit: 'voters',
    sizes: [10, 11_000],
    hold: holdLists,
  },
  desk: {
    what: "the pages of a clerk's desk with a long list of voters",
    unit: 'voters',
    sizes: [10, 2000],
    hold: holdDesk,
  },
  board: {
    what: 'a node whose election has many ballots, and the commands that ask it',
    unit: 'ballots',
    sizes: [10, 1000],
    hold: (ballots, _, note) => holdChain({ ballots }, note),
  },
  blocks: {
    what: 'a node with a long chain, and the same commands',
    unit: 'blocks',
    sizes: [10, 1000],
    hold: (ballots, _, note) => holdChain({ ballots, perBlock: 1 }, note),
  },
  elections: {
    what: 'a node with many elections, and the same commands',
    unit: 'elections',
    sizes: [1, 100],
    hold: (others, _, note) => holdChain({ ballots: 10, others }, note),
  },
  roll: {
    what: 'a node whose election has many voters but few ballots, and the same commands',
    unit: 'voters',
    sizes: [10, 10_000],
    hold: (abstaining, _, note) => holdChain({ ballots: 10, abstaining }, note),
  },
  validators: {
    what: 'daemons without work in a network with many validators',
    unit: 'validators',
    sizes: [1, 2],
    hold: (validators, _, note) => holdBlocks(validators, note),
  },
  counts: {
    what: 'counting rankings in a spreadsheet by several methods',
    unit: 'ballots',
    sizes: [10, 10_000],
    hold: holdCounts,
  },
  printing: {
    what: 'auditing and printing ranked ballots',
    unit: 'ballots',
    sizes: [3, 50],
    hold: holdPrinting,
  },
}
