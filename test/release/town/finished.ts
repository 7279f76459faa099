/** The towns of older protocol versions, whose elections release 0.9 has finished. */
import { HOME } from './plan.ts'
import type { ReleaseStage } from './stage.ts'

/** The daemons of each town. */
export const DAEMONS: Readonly<Record<'0.5' | '0.5-late' | '0.6', readonly string[]>> = {
  '0.5': [`start ${HOME}`, 'trustee run --home ./notary --poll 3'],
  '0.5-late': [`start ${HOME}`, 'start --home ./town/node-2'],
  '0.6': [`start ${HOME}`],
}

export interface ListedElection {
  readonly uuid: string
  readonly name: string
  readonly phase: string
  readonly status: string
  readonly ballots: number
}

interface PrintedResult {
  readonly result: unknown
  readonly counts?: readonly { readonly winners: unknown }[]
  readonly decision?: {
    readonly questions: readonly { readonly status: string; readonly winners: unknown }[]
  }
}

export async function listElections(stage: ReleaseStage): Promise<readonly ListedElection[]> {
  const { elections } = await stage.run<{ elections: ListedElection[] }>(`election list ${HOME}`)
  return elections.map(({ uuid, name, phase, status, ballots }) => ({ uuid, name, phase, status, ballots }))
}

/** Returns an election's figures and verdicts as a value of JSON, without any wording. */
export async function fetchResult(stage: ReleaseStage, uuid: string, variant?: string): Promise<unknown> {
  const {
    result,
    counts = [],
    decision,
  } = await stage.run<PrintedResult>(`election result ${uuid} ${HOME}`, variant)
  const verdicts = decision?.questions.map(({ status, winners }) => ({ status, winners }))
  return JSON.parse(JSON.stringify({ result, winners: counts.map(({ winners }) => winners), verdicts }))
}

/** The content of `results.json` in a finished town. */
export interface FinishedTown {
  /** The hour at which the town was packed. */
  readonly hour: number
  readonly elections: readonly ListedElection[]
  /** By the uuid of each counted election. */
  readonly results: Readonly<Record<string, unknown>>
}
