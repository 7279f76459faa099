/**
 * What a message carries beside its own statement, judged by itself: round changes, prepares and a block, as
 * much as its kind needs and nothing else. Rules 2 and 4 of justification.ts.
 */
import { readBlock } from './blocks.ts'
import { quorumOf, type Spoken, type VoteVerifier, type WireStatement, type WireVote } from './wire.ts'

/** Who could say it: the validators of the height by place, and who knows their signatures. */
export interface Electors {
  readonly members: readonly number[]
  readonly isGood: VoteVerifier
  readonly version: number
}

/** From this protocol version and this many validators on, a round change carries nothing. */
const SHORT_FORM = { version: 4, validators: 7 }

/** What is wrong with what a message carries. */
export function attachmentErrors(
  electors: Electors,
  { vote, roundChanges, prepares, block }: Spoken,
): readonly string[] {
  const { said } = vote
  const hasShortForms =
    electors.version >= SHORT_FORM.version && electors.members.length >= SHORT_FORM.validators
  if (said.kind === 'roundChange' && hasShortForms) {
    const isShort = block === undefined && roundChanges.length + prepares.length === 0
    return isShort ? [] : ['it does not have the short form']
  }
  const flaws: string[] = []
  if (said.block !== undefined && (said.kind === 'proposal' || said.kind === 'roundChange')) {
    if (block === undefined || readBlock(block).id !== said.block) flaws.push('its block is not with it')
  } else if (block !== undefined) flaws.push('a block travels with it')
  const isJustified = said.kind === 'proposal' && said.round > 0
  if (!isJustified && roundChanges.length > 0) flaws.push('round changes are attached')
  if (!isJustified) {
    const claim = said.kind === 'roundChange' ? said : undefined
    return [...flaws, ...prepareFlaws(electors, said.height, claim, prepares)]
  }
  const { height, round } = said
  const isAsking = (one: WireStatement): boolean =>
    one.kind === 'roundChange' && one.height === height && one.round === round
  if (!isQuorum(electors, roundChanges, isAsking))
    flaws.push('no quorum of round changes for its round is attached')
  const highest = roundChanges
    .map((change) => change.said)
    .reduce<WireStatement | undefined>(
      (best, one) =>
        one.preparedRound !== undefined && one.preparedRound > (best?.preparedRound ?? -1) ? one : best,
      undefined,
    )
  if (highest !== undefined && highest.block !== said.block)
    flaws.push(`the highest prepared block attached is ${highest.block?.slice(0, 8)}`)
  return [...flaws, ...prepareFlaws(electors, height, highest, prepares)]
}

/** The prepares must be a quorum's for the claim; where nothing is claimed, none. */
function prepareFlaws(
  electors: Electors,
  height: number,
  claim: WireStatement | undefined,
  prepares: readonly WireVote[],
): readonly string[] {
  if (claim?.preparedRound === undefined)
    return prepares.length > 0 ? ['prepares are attached, and nothing is prepared'] : []
  const isFor = (one: WireStatement): boolean =>
    one.kind === 'prepare' &&
    one.height === height &&
    one.round === claim.preparedRound &&
    one.block === claim.block
  return isQuorum(electors, prepares, isFor)
    ? []
    : [
        `no quorum of prepares for round ${claim.preparedRound} and block ${claim.block?.slice(0, 8)} is attached`,
      ]
}

/** Whether votes are a quorum of distinct validators' good ones, all of them as wanted. */
function isQuorum(
  { members, isGood }: Electors,
  votes: readonly WireVote[],
  isWanted: (said: WireStatement) => boolean,
): boolean {
  const areGood = votes.every(
    ({ said, validator, signature }) => isWanted(said) && isGood(said, members[validator], signature),
  )
  return areGood && new Set(votes.map(({ validator }) => validator)).size >= quorumOf(members.length)
}
