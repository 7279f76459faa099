/** What the newest release did in the town before its files were packed, and how a later release goes on. */
import { byDepth } from '../../support/basics/depth.ts'
import type { SetHour } from '../../support/basics/shifted-clock.ts'
import { carryOnCity, prepareCity } from './city.ts'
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
import { carryOnTown, foundTown, restartNode, saveAtTheDesk } from './founding.ts'
import { draftAfterMove, moveTown } from './move.ts'
import { encryptPassphrase, exportWithPaper, saveZips, stopCleanly } from './saved-files.ts'
import type { ReleaseStage } from './stage.ts'
import { carryOnStrikes, prepareStrikes } from './strikes.ts'
import { carryOnVillage, prepareVillage } from './village.ts'

export type StoryPart = (stage: ReleaseStage, setHour: SetHour) => Promise<void>

const stop: StoryPart = (stage) => stage.stop()
/** Lets another network begin at hour 0. */
const rewind: StoryPart = async (_, setHour) => setHour(0)
const skipToCount: StoryPart = async (_, setHour) => setHour(9)

export const BEFORE: readonly StoryPart[] = [
  prepareCity,
  rewind,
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

const NEIGHBOURS = [stop, carryOnVillage, stop, carryOnClub]
const MOVE = [moveTown, draftAfterMove]
/** The town moves while the election of the crash is open. The towns of 0.7 and 0.11 have its other stored forms. */
const MOVE_AFTER_CRASH = [
  readConsent,
  voteAfterCrash,
  restartNode,
  moveTown,
  skipToCount,
  countAfterCrash,
  draftAfterMove,
]

/** The earlier releases played the beginning of the same story, under protocol version 6. */
export const AFTER: Readonly<Record<'0.7' | '0.8' | '0.9' | '0.10' | '0.11', Continuation>> = {
  '0.7': { hour: 5, parts: byDepth(FIRST_PARTS, [...FIRST_PARTS, ...MOVE]) },
  '0.8': { hour: 5.6, parts: [...CRASH_PARTS, ...MOVE] },
  '0.9': { hour: 5.6, parts: [...CRASH_PARTS, ...MOVE, stop, carryOnVillage] },
  '0.10': {
    hour: 5.6,
    parts: byDepth([...MOVE_AFTER_CRASH, stop, carryOnClub], [...CRASH_PARTS, ...MOVE, ...NEIGHBOURS]),
  },
  '0.11': { hour: 5.6, parts: [...CRASH_PARTS, ...NEIGHBOURS, carryOnCity] },
}
