/**
 * The table of all acts, with the check of each. Tasks, menus, forms, commands and the library read it, and have no
 * rule of their own about what an officer can do now.
 */

import { type GroupModel, modelOfOne } from '../../../client/group/model.ts'
import { objectFrom } from '../../../core/base/collections.ts'
import { ok } from '../../../core/base/result.ts'
import type { NetworkConnection } from '../network/connection.ts'
import { checkNewCode, checkVoterAddition, checkVoterRemoval } from './code-change/code-change.ts'
import { checkDeclaration, type DeclarationScope } from './declaration/declaration.ts'
import { fetchDisposalGroup } from './disposal/group.ts'
import { checkDisposal } from './disposal/plan.ts'
import { checkMotion, checkWording, type MotionAct, type MotionScope, meetingIn } from './meeting/acts.ts'
import { type Asker, type Offer, offerOf, refusedOffer, type Scope } from './offer.ts'
import { checkTotals } from './paper/paper-count.ts'
import { checkRelease } from './release/release.ts'
import { checkCountOfOthers, type HeldUpPapers } from './release/short-papers.ts'
import { CHANGE_ACTS, type ChangeAct, type ChangeScope, checkChange } from './requests/changes.ts'
import { checkReturnKey, checkRollPublication, checkRollSignature } from './roll/checks.ts'
import { checkStrike, checkStrikeRetraction, checkUnstrike } from './strike/standing.ts'
import { checkSuccession, type SuccessionScope } from './succession.ts'

/** What the check of each act returns. A disposal is not among them, because it needs further reads. */
export interface Scopes extends Record<ChangeAct, ChangeScope>, Record<`${MotionAct}-motion`, MotionScope> {
  readonly 'publish-roll': Scope
  readonly 'sign-roll': Scope
  readonly 'return-key': Scope
  readonly strike: Scope
  readonly 'retract-strike': Scope
  readonly unstrike: Scope
  readonly totals: Scope
  readonly 'new-code': Scope
  readonly 'add-voter': Scope
  readonly 'remove-voter': Scope
  readonly 'word-motion': Scope
  readonly release: Scope
  readonly 'count-others': Scope & HeldUpPapers
  readonly declare: DeclarationScope
  readonly successor: SuccessionScope
}

export type OfferedAct = keyof Scopes
export type Offers = { readonly [A in OfferedAct]: Offer<Scopes[A]> }

type Check<S> = (group: GroupModel, asker: Asker) => S

const onPlans =
  (act: ChangeAct): Check<ChangeScope> =>
  (group, asker) =>
    checkChange(act, group, asker)

const onMotion =
  (act: MotionAct): Check<MotionScope> =>
  (group, asker) =>
    checkMotion(act, meetingIn(group), asker)

const CHECKS: { readonly [A in OfferedAct]: Check<Scopes[A]> } = {
  'publish-roll': checkRollPublication,
  'sign-roll': checkRollSignature,
  'return-key': checkReturnKey,
  ...(objectFrom(CHANGE_ACTS, onPlans) as Record<ChangeAct, Check<ChangeScope>>),
  'new-code': checkNewCode,
  'add-voter': checkVoterAddition,
  'remove-voter': checkVoterRemoval,
  strike: checkStrike,
  'retract-strike': checkStrikeRetraction,
  unstrike: checkUnstrike,
  totals: checkTotals,
  'word-motion': (group, asker) => checkWording(meetingIn(group), asker),
  'sign-motion': onMotion('sign'),
  'open-motion': onMotion('open'),
  'close-motion': onMotion('close'),
  'cancel-motion': onMotion('cancel'),
  release: checkRelease,
  'count-others': checkCountOfOthers,
  declare: checkDeclaration,
  successor: checkSuccession,
}

/** Returns the scope of an act if the asker can do it now, or else the refusal that its plan would meet. */
export function findOffer<A extends OfferedAct>(act: A, group: GroupModel, asker: Asker): Offer<Scopes[A]> {
  return offerOf(() => CHECKS[act](group, asker))
}

/** Returns the offers that need only the model, for the id by which a command has named the selected elections. */
export function listOffers(group: GroupModel, asker: Asker): Offers {
  const acts = Object.keys(CHECKS) as OfferedAct[]
  return objectFrom(acts, (act) => findOffer(act, selectNamed(act, group), asker)) as Offers
}

/** Like {@link listOffers}, with the offer of a disposal, which also depends on exchanges and waiting copies. */
export async function fetchOffers(
  connection: Pick<NetworkConnection, 'client' | 'trust'>,
  id: string,
  group: GroupModel,
  asker: Asker,
): Promise<Offers & { readonly dispose: Offer }> {
  const dispose = await fetchDisposalGroup(connection, id)
    .then((vote) => ok(checkDisposal(vote, asker)))
    .catch(refusedOffer)
  return { ...listOffers(group, asker), dispose }
}

const ROLL_ACTS: readonly OfferedAct[] = ['publish-roll', 'sign-roll', 'return-key']
/** The changes that reach only one electorate or ballot paper, if a command names it. */
const LONE_ACTS: readonly OfferedAct[] = ['reopen', 'count', 'move', 'shorten', 'close', 'draft', 'cancel']

/** Returns the elections that a command reaches with the id of the selected ones. A desk's pages reach further. */
function selectNamed(act: OfferedAct, group: GroupModel): GroupModel {
  const { selected, roster, addsUp } = group
  if (selected.length > 1) return roster && ROLL_ACTS.includes(act) ? modelOfOne(roster.read) : group

  const named = selected[0]!
  const isAlone = act === 'declare' ? !addsUp : named.isVotedOn && LONE_ACTS.includes(act)
  return isAlone ? modelOfOne(named) : group
}
