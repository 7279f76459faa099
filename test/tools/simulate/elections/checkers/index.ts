/** The checkers of an election under attack, by name. */
import type { CreateElectionChecker } from '../types.ts'
import { blame } from './blame.ts'
import { cancelled } from './cancelled.ts'
import { closing } from './closing.ts'
import { consent } from './consent.ts'
import { declaration } from './declaration.ts'
import { digits } from './digits.ts'
import { disposal } from './disposal.ts'
import { eligible } from './eligible.ts'
import { ending } from './ending.ts'
import { inclusion } from './inclusion.ts'
import { limits } from './limits.ts'
import { once } from './once.ts'
import { oneVote } from './one-vote.ts'
import { permission } from './permission.ts'
import { release } from './release.ts'
import { responses } from './responses.ts'
import { rests } from './rests.ts'
import { result } from './result.ts'
import { secrecy } from './secrecy.ts'
import { together } from './together.ts'

export const CHECKERS: Readonly<Record<string, CreateElectionChecker>> = {
  answers: responses,
  once,
  limits,
  blame,
  consent,
  cancelled,
  eligible,
  'one-vote': oneVote,
  digits,
  closing,
  release,
  together,
  declaration,
  rests,
  secrecy,
  permission,
  inclusion,
  result,
  ending,
  disposal,
}

/** The checkers that also hold against a quorum of the validators. */
export const SECRECY_CHECKERS: readonly string[] = ['secrecy']

/** The checkers that go on after the end, while the elections are disposed of. */
export const DISPOSAL_CHECKERS: readonly string[] = ['once', 'disposal']
