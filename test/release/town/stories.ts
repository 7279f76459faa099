/** What each release did in the town before its files were packed, and how a later release goes on. */
import type { SetHour } from '../../support/basics/shifted-clock.ts'
import { carryOn } from './carry-on.ts'
import { prepare } from './prepare.ts'
import {
  countAfterCrash,
  declareByBallots,
  killAfterConsent,
  killDuringVoting,
  putKeyAside,
  readConsent,
  takeKeyBack,
  voteAfterCrash,
} from './release-0.8.ts'
import type { ReleaseStage } from './stage.ts'
import { carryOnVersion4, prepareVersion4 } from './version-4.ts'
import { carryOnVersion5, prepareVersion5, saveAtTheDesk } from './version-5.ts'
import { carryOnVersion6, prepareVersion6 } from './version-6.ts'
import { carryOnVillage, prepareVillage } from './village.ts'

export type StoryPart = (stage: ReleaseStage, setHour: SetHour) => Promise<void>

export interface ReleaseStory {
  readonly before: readonly StoryPart[]
  /** The hour at which the packed files are opened. */
  readonly hour: number
  readonly after: readonly StoryPart[]
}

export type TownRelease = '0.5' | '0.5-late' | '0.6' | '0.7' | '0.8'

const VERSION_6: ReleaseStory = {
  before: [
    (stage, setHour) => prepareVersion5(stage, setHour, 6),
    prepareVersion6,
    (stage) => saveAtTheDesk(stage, 6),
  ],
  hour: 5,
  after: [(stage, setHour) => carryOnVersion5(stage, setHour, 6), carryOnVersion6],
}

export const STORIES: Readonly<Record<TownRelease, ReleaseStory>> = {
  '0.5': { before: [prepare], hour: 4.5, after: [carryOn] },
  '0.5-late': {
    before: [prepareVersion4, prepareVillage],
    hour: 6,
    after: [carryOnVersion4, carryOnVillage],
  },
  '0.6': { before: [prepareVersion5, (stage) => saveAtTheDesk(stage, 5)], hour: 5, after: [carryOnVersion5] },
  '0.7': VERSION_6,
  '0.8': {
    before: [killAfterConsent, ...VERSION_6.before, putKeyAside, declareByBallots, killDuringVoting],
    hour: 5.6,
    after: [readConsent, voteAfterCrash, ...VERSION_6.after, takeKeyBack, countAfterCrash],
  },
}
