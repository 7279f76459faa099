/** Defines a layout of a declaration, and the proved results that it draws. */
import { isDeepStrictEqual } from 'node:util'
import type { ProvedElection } from '../../../../client/archive/declaration.ts'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { asStandalone, type ElectionFigures, isTurnoutByBallots } from '../../../../client/result/figures.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'

export interface DeclarationLayout {
  hasLanguage(tag: string): boolean
  /** Returns the HTML of the pages. The layout must have the language. */
  draw(
    results: readonly DeclaredResult[],
    network: DeclaringNetwork,
    language: string,
    timeZone: string,
  ): string
}

/** The declared result of an election or a poll. */
export interface DeclaredResult {
  readonly id: string
  readonly name: string
  /** The name of the meeting or of the ballot papers to which the election belongs. */
  readonly series?: string | undefined
  /** The names of the series' ballot papers whose results the file lacks. */
  readonly absent?: readonly string[]
  /** The election, or all electorates of the poll. Some of those may be void. */
  readonly parts: readonly (ProvedElection & { readonly electorate?: string })[]
  /** The wrong decision that the file's layout prints ({@link decisionByStrikes}). Missing if it is right. */
  readonly misprint?: DecidedElection | undefined
}

export interface DeclaringNetwork {
  readonly trust: TrustRoot
  readonly genesis: CertifiedGenesis
}

/** Returns the figures of a result. Those of a poll are the sum of its electorates. */
export function declaredFigures({ parts }: DeclaredResult): ElectionFigures {
  const figures = parts.map(({ record }) => recordFigures(record))
  return parts[0]!.electorate === undefined ? figures[0]! : addFigures(figures)!
}

/** Returns the records of all elections in these results. */
export function declaredRecords(results: readonly DeclaredResult[]): readonly ElectionRecord[] {
  return results.flatMap(({ parts }) => parts.map(({ record }) => record))
}

/** Returns the decision that a result's page shows. */
export function printedDecision(result: DeclaredResult): DecidedElection {
  return result.misprint ?? decide(asStandalone(declaredFigures(result)))
}

/**
 * Returns the decision of layouts 1 and 2, whose quorum of people counts strikes instead of paper ballots.
 * Undefined if that changes no verdict and no figure.
 */
export function decisionByStrikes(result: DeclaredResult): DecidedElection | undefined {
  const figures = declaredFigures(result)
  if (!isTurnoutByBallots(figures)) return undefined
  const former = decide({ ...figures, hasQuorumByStrikes: true })
  return isDeepStrictEqual(decisionJson(former), decisionJson(decide(figures))) ? undefined : former
}
