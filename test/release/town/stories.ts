/** What the newest release did in the town before its files were packed, and how a later release goes on. */
import { byDepth } from '../../support/basics/depth.ts'
import type { SetHour } from '../../support/basics/shifted-clock.ts'
import { carryOnClub, prepareClub } from './club.ts'
import {
  countAfterCrash,
  declareByBallots,
  killAfterConsent,
  killDuringVoting,
  putKeyAside,
  readConsent,
  takeKeyBack,
  voteAfterCrash,
} from './crashes.ts'
import { carryOnTown, foundTown, saveAtTheDesk } from './founding.ts'
import { encryptPassphrase, exportWithPaper, saveZips, stopCleanly } from './saved-files.ts'
import type { ReleaseStage } from './stage.ts'
import { carryOnStrikes, prepareStrikes } from './strikes.ts'
import { carryOnVillage, prepareVillage } from './village.ts'

export type StoryPart = (stage: ReleaseStage, setHour: SetHour) => Promise<void>

const stop: StoryPart = (stage) => stage.stop()
/** Lets another network begin at hour 0. */
const rewind: StoryPart = async (_, setHour) => setHour(0)

export const BEFORE: readonly StoryPart[] = [
  prepareClub,
  rewind,
  encryptPassphrase,
  killAfterConsent,
  prepareVillage,
  stop,
  foundTown,
  prepareStrikes,
  saveAtTheDesk,
  putKeyAside,
  saveZips,
  declareByBallots,
  stopCleanly,
  killDuringVoting,
  exportWithPaper,
]

export interface Continuation {
  /** The hour at which the packed files are opened. */
  readonly hour: number
  readonly parts: readonly StoryPart[]
}

const FIRST_PARTS = [carryOnTown, carryOnStrikes]
const CRASH_PARTS = [readConsent, voteAfterCrash, ...FIRST_PARTS, takeKeyBack, countAfterCrash]

/** The earlier releases with protocol version 6 played the beginning of the same story. */
export const AFTER: Readonly<Record<'0.7' | '0.8' | '0.9' | '0.10', Continuation>> = {
  '0.7': { hour: 5, parts: FIRST_PARTS },
  '0.8': { hour: 5.6, parts: CRASH_PARTS },
  '0.9': { hour: 5.6, parts: byDepth(CRASH_PARTS, [...CRASH_PARTS, stop, carryOnVillage]) },
  '0.10': { hour: 5.6, parts: [...CRASH_PARTS, stop, carryOnVillage, stop, carryOnClub] },
}
