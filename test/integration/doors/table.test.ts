/**
 * Holds each story as each kind of election, and asks at every door. The front ends must show the same problems
 * before a signature. Every door must give the verdict of the story, or say that it lacks the facts.
 */

import { strict as assert } from 'node:assert'
import { atADesk, type DeskScene } from '../../support/desk/desk.ts'
import { DOORS, type DoorName, FRONT_ENDS, type Subject, singleSubject } from '../../support/doors/doors.ts'
import { countVote, endVote, type HeldIds, holdVote } from '../../support/doors/hold.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { type Readers, withFrontEnds, withReaders } from '../../support/doors/scene.ts'
import {
  type Claim,
  COUNCIL_VERDICT,
  isBeyondArchives,
  KINDS,
  type Kind,
  type Lack,
  STORIES,
  type Story,
} from '../../support/doors/stories.ts'
import { answerInText, doubtsIn } from '../../support/doors/words.ts'
import { atTimeOf } from '../../support/office/chain-time.ts'

interface Row {
  readonly kind: Kind
  readonly story: Story
  readonly ids: HeldIds
}

/** A subject with the right answer. */
interface Question extends Subject {
  readonly role: string
  readonly verdict: readonly Claim[]
  /** The reason why there is no verdict. */
  readonly lack?: Lack
}

const TITLES: Readonly<Record<Kind, string>> = {
  election: 'a plain election',
  poll: 'a poll',
  papers: 'several ballot papers',
  meeting: 'a meeting',
}

const LEFT_OUT = /Your signature does not cover/

const SEALING = /stays? sealed\. You can open/

const isSeries = (kind: Kind): boolean => kind === 'papers' || kind === 'meeting'
const hasEnded = ({ cancelled, isCorrected }: Story): boolean => cancelled !== undefined && !isCorrected

for (const kind of KINDS)
  describe(`all doors agree on ${TITLES[kind]}`, () => {
    for (const story of STORIES.filter(({ kinds = KINDS }) => kinds.includes(kind)))
      it(story.title, () => atADesk((desk) => atTimeOf(desk.chain, () => checkRow(desk, kind, story))))
  })

async function checkRow(desk: DeskScene, kind: Kind, story: Story): Promise<void> {
  const row = { kind, story, ids: holdVote(desk.chain, kind, story) }
  await checkRelease(desk, row)

  countVote(desk.chain, row.ids)
  if (!hasEnded(story)) await checkDeclaration(desk, row)

  endVote(desk.chain, kind, row.ids, story)
  await withReaders(desk, async (readers) => {
    for (const question of questionsOf(row))
      for (const door of doorsFor(row, question)) await checkAnswer(readers, row, question, door)
  })
}

/** Returns the ids under which a registrar can ask for an act, each with that of the desk's pages. */
function signingIds({ kind, story, ids: { group, subject, sibling, roster } }: Row) {
  if (kind === 'election') return hasEnded(story) ? [] : [{ id: subject, home: subject }]
  const member = hasEnded(story) ? sibling : subject
  assert.ok(member)
  const whole = { id: group, home: kind === 'poll' ? member : (roster ?? group) }
  const isEventful = story.cancelled !== undefined || story.beforeRelease !== undefined
  return isEventful ? [whole, { id: member, home: member }] : [whole]
}

async function checkRelease(desk: DeskScene, row: Row): Promise<void> {
  const { kind, story } = row
  // A meeting counts its motions one by one, so a cancelled one is no reason to wait.
  const isHarmless = kind === 'meeting' && hasEnded(story)
  const expected = isHarmless || !story.beforeRelease ? [] : [story.beforeRelease]

  await withFrontEnds(desk, async (ends) => {
    let first: readonly string[] | undefined
    for (const ids of signingIds(row))
      for (const [name, preview] of Object.entries(FRONT_ENDS)) {
        const { problems, text } = await preview(ends, 'release', ids)
        const where = `the release of ${ids.id} at the ${name}`
        assert.match(text, /ballots that count/i, where)
        assert.deepEqual(problems.flatMap(doubtsIn), expected, where)

        assert.equal(
          problems.some((line) => SEALING.test(line)),
          story.leastBallots !== undefined,
          where,
        )

        // Which elections a signature covers depends on the id.
        const shared = problems.filter((line) => !LEFT_OUT.test(line))
        first ??= shared
        assert.deepEqual(shared, first, where)
        if (hasEnded(story) && ids.id === row.ids.group) assertShows(problems.join(), LEFT_OUT)
      }
  })
}

async function checkDeclaration(desk: DeskScene, row: Row): Promise<void> {
  const { kind, story } = row
  const [ids] = signingIds(row)
  assert.ok(ids)

  await withFrontEnds(desk, async (ends) => {
    for (const [name, preview] of Object.entries(FRONT_ENDS)) {
      const { problems, text } = await preview(ends, 'declare', ids)
      const where = `the declaration at the ${name}`
      assert.deepEqual(doubtsIn(text), story.beforeDeclaration ? [story.beforeDeclaration] : [], where)
      if (story.beforeDeclaration) continue
      assert.deepEqual(problems, [], where)
      assert.deepEqual(answerInText(text).claims, wholeVerdict(kind, story), where)
    }
  })
}

function wholeVerdict(kind: Kind, { verdict }: Story): readonly Claim[] {
  return [...verdict, ...(isSeries(kind) ? COUNCIL_VERDICT : [])].sort()
}

/** Lists the ids that people may have, with the answer that each deserves. */
function questionsOf({ kind, story, ids }: Row): readonly Question[] {
  const { group, subject, original, sibling } = ids
  const ask = (role: string, id: string, verdict: readonly Claim[]): Question => ({
    ...singleSubject(id),
    role,
    verdict: verdict.toSorted(),
  })
  const corrected = original === undefined ? [] : [ask('the original', original, [])]
  const member = ask('the election', subject, story.verdict)
  if (sibling === undefined) return [member, ...corrected]

  const whole = { ...ask('the group', group, wholeVerdict(kind, story)), uuids: [sibling, subject] }
  if (isSeries(kind)) return [whole, member, ...corrected]

  // The North alone would elect Voss. Voiding applies to each electorate.
  const north: Question =
    story.ending === 'void'
      ? ask('the North', sibling, story.verdict)
      : { ...ask('the North', sibling, []), lack: 'part-of-poll' }
  // An export of the poll also writes the archive of a corrected electorate.
  const uuids = original === undefined ? whole.uuids : [...whole.uuids, original]
  const poll = { ...whole, uuids, page: `poll-result?poll=${group}` }
  return [hasEnded(story) ? { ...poll, lack: 'electorates' } : poll, north, ...corrected]
}

function doorsFor({ kind, ids }: Row, { id }: Question): readonly DoorName[] {
  const without = (...doors: readonly DoorName[]): readonly DoorName[] =>
    (Object.keys(DOORS) as DoorName[]).filter((door) => !doors.includes(door))
  if (kind === 'election' || id === ids.original) return without()
  // The slow checks of a whole group include those of each member.
  if (id !== ids.group) return without('verify', 'audit')

  // `count` adds its archives up, so it takes one contest at a time. The desk shows one motion at a time.
  if (kind === 'meeting') return without('count', 'desk')
  return kind === 'papers' ? without('count') : without()
}

async function checkAnswer(readers: Readers, row: Row, question: Question, door: DoorName): Promise<void> {
  const { claims, lacks } = await DOORS[door](readers, question)
  const right = rightClaims(row, question, door)
  const where = `${door}, asked about ${question.role}, says: ${[...claims, ...lacks].join(', ')}`

  if (mayLackFacts(row, door) && lacks.length > 0) {
    assert.deepEqual(
      claims,
      right.filter((claim) => claims.includes(claim)),
      where,
    )
    return
  }
  assert.deepEqual(claims, right, where)
  // An archive of a cancelled election looks like an unfinished one.
  if (question.lack && !(door === 'count' && hasEnded(row.story)))
    assert.ok(lacks.includes(question.lack), where)
}

function rightClaims({ kind, story, ids }: Row, { id, verdict }: Question, door: DoorName): readonly Claim[] {
  if (door === 'count') return verdict.filter((claim) => claim !== 'carried' && claim !== 'failed')
  if (door !== 'observers') return verdict

  // The observers' page leads from a ballot paper to all papers, and from an original to its copy.
  if (kind === 'papers') return wholeVerdict(kind, story)
  return id === ids.original && kind !== 'poll' ? story.verdict.toSorted() : verdict
}

function mayLackFacts({ kind, story }: Row, door: DoorName): boolean {
  // `audit` takes the archive of one electorate.
  if (kind === 'poll' && door === 'audit') return true
  return (door === 'audit' || door === 'count') && isBeyondArchives(story)
}
