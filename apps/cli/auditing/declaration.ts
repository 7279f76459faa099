/** Implements `psephos verify DECLARATION.html`. */

import {
  type DecidedElection,
  decide,
  decisionJson,
  openTies,
  resultView,
} from '../../../client/verdict/index.ts'
import { isoTime, shell } from '../../../core/base/index.ts'
import { hasResult } from '../../../core/ledger/index.ts'
import {
  DECLARATION_BYTES_MAX,
  ENGLISH_VERDICTS,
  OfficeError,
  oneLine,
  readInput,
  resultText,
} from '../../office/base/index.ts'
import {
  checkArchives,
  type DeclaredResult,
  declaredFigures,
  soundDecision,
  verifyDeclaration,
} from '../../office/documents/index.ts'
import { type ConnectionOptions, trustOf } from '../../office/network/index.ts'
import type { CommandContext } from '../context.ts'
import { describeSigners, requireKnownValidators } from './known-validators.ts'

export interface DeclarationOptions extends ConnectionOptions {
  /** An archive, or the directory with the archives of a poll or series. */
  readonly archive?: string
}

/** Prints the results that a declaration proves. Fails with `declaration-differs` if its pages say otherwise. */
export async function runVerifyDeclaration(
  file: string,
  options: DeclarationOptions,
  context: CommandContext,
): Promise<void> {
  const trust = await trustOf(options)
  const text = new TextDecoder().decode(await readInput(file, DECLARATION_BYTES_MAX))
  const { id, results, genesis, difference } = await verifyDeclaration(text, trust)
  const heights = results.flatMap(({ parts }) => parts.map(({ block }) => block.height))
  for (const height of [...heights, genesis.height]) requireKnownValidators(trust, genesis, height)
  const records = results.flatMap(({ parts }) => parts.map(({ record }) => record)).filter(hasResult)
  const archives = options.archive === undefined ? [] : await checkArchives(options.archive, records)

  const views = results.map((result) => {
    const figures = declaredFigures(result)
    context.say(`${oneLine(result.name)} (${result.id})\n`, resultText(decide(figures)), '')
    const blocks = result.parts.map(({ record, block: { height, time, blockId, signers } }) => {
      return { election: record.draft.uuid, height, time: isoTime(time), id: blockId, signers }
    })
    const printedDecision =
      difference === undefined && result.misprint ? decisionJson(result.misprint) : undefined
    return { id: result.id, name: result.name, ...soundDecision(figures), printedDecision, blocks }
  })

  const corrections = difference === undefined ? results.flatMap(describeMisprint) : []
  const isVerdictCorrected = corrections.some(({ hasOtherVerdict }) => hasOtherVerdict)
  context.say(
    `A quorum of the validators of "${oneLine(trust.genesis.network)}" certified the above as declared.`,
    describeSigners(trust, genesis, Math.min(...heights)),
  )
  if (difference === undefined)
    context.say(
      ...(corrections.length === 0
        ? [`Every word and figure in ${file} follows from that. No network was needed.`]
        : [
            `${file} is genuine, but its ${isVerdictCorrected ? 'verdict' : 'turnout'} is wrong. Rely on the ` +
              'result above. Release 0.7 counted struck-off voters for a quorum, instead of paper ballots.',
            ...corrections.flatMap(({ lines }) => lines),
            `To print the corrected declaration: ${shell`psephos records ${id} --declaration NEW.html --home DIR`}`,
          ]),
      ...archives.map(
        ({ archive }) => `${archive} belongs to it. To recount it: ${shell`psephos audit ${archive}`}`,
      ),
      ...(archives.length === 0 ? ['No archive was checked; name one with --archive.'] : []),
    )

  context.end({
    ok: difference === undefined,
    declaration: file,
    id,
    isVerdictCorrected,
    results: views,
    archives,
  })
  if (difference === undefined) return
  throw new OfficeError(
    'declaration-differs',
    `${file} differs from its proof: ${difference}. Rely only on the result above`,
  )
}

const OPEN_TIE =
  'A declared result takes no further lot. The registrars must decide this tie outside psephos.'

interface Correction {
  readonly hasOtherVerdict: boolean
  readonly lines: readonly string[]
}

/** Compares the decision that a page prints with the right one. Returns nothing if the page is right. */
function describeMisprint(result: DeclaredResult): readonly Correction[] {
  const { name, misprint } = result
  if (misprint === undefined) return []

  const decision = decide(declaredFigures(result))
  const printed = listHeadlines(misprint)
  const corrected = listHeadlines(decision)
  const tied = openTies(decision).map(({ question }) => question)
  const verdicts = decision.questions.flatMap(({ question }, i) => {
    if (printed[i] === corrected[i]) return []
    const lines = [
      `  ${oneLine(question.question)}`,
      `    Printed: ${printed[i]}`,
      `    Corrected: ${corrected[i]}`,
    ]
    return tied.includes(i) ? [...lines, `    ${OPEN_TIE}`] : lines
  })

  const hasOtherVerdict = verdicts.length > 0
  const turnout =
    `${oneLine(name)}: the page counts ${misprint.turnout.voters.sum} voters. By the ballots, there are ` +
    `${decision.turnout.voters.sum}. The verdict ${hasOtherVerdict ? 'changes:' : 'stays the same.'}`
  return [{ hasOtherVerdict, lines: [turnout, ...verdicts] }]
}

function listHeadlines(decision: DecidedElection): readonly string[] {
  const { questions } = resultView(decision, ENGLISH_VERDICTS)
  return questions.map(({ headline }) => oneLine(headline.join(' ')) || 'Only the votes, without a verdict.')
}
