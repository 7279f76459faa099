/** Tells a program which methods take its id, if the method that it has called does not. */
import { isPollId } from '../../core/ledger/record/poll.ts'
import { isSeriesId } from '../../core/ledger/record/series.ts'
import { PsephosError } from '../error.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import { readGroup } from '../queries/group.ts'
import { groupSource } from '../queries/group-source.ts'

const ANY_ID = ['decision', 'followDecision']
/** The methods that take no uuid of an election. */
const FOR_GROUPS = ['poll', 'papers', 'followMeeting']

/** What each kind of id is, the methods that take it, and where a program finds the uuids for the others. */
const KINDS = {
  election: { what: 'one election', methods: ['election', 'result', 'follow', ...ANY_ID] },
  poll: {
    what: 'a poll',
    methods: ['poll', 'result', ...ANY_ID],
    member: 'an electorate, which `poll` lists',
  },
  papers: {
    what: 'a series of ballot papers',
    methods: ['papers', 'election', 'prepareLogIn', ...ANY_ID],
    member: 'a ballot paper, which `papers` and `followDecision` list',
  },
  meeting: {
    what: 'a meeting',
    methods: ['papers', 'followMeeting', 'election', ...ANY_ID],
    member: 'a motion, which `papers` and `followDecision` list',
  },
}

/** Improves an `unknown-election` if the method does not take this kind of id. Fails if the id names nothing. */
export async function explainId(
  reader: ChainReader,
  method: string,
  argument: unknown,
  error: PsephosError,
): Promise<PsephosError> {
  const id: unknown =
    typeof argument === 'string'
      ? argument
      : Object(argument)[FOR_GROUPS.includes(method) ? 'series' : 'election']
  if (typeof id !== 'string' || !(isPollId(id) || isSeriesId(id) || FOR_GROUPS.includes(method))) return error

  const { kind } = await readGroup(groupSource(reader), id)
  if (KINDS[kind].methods.includes(method)) return error

  const named = KINDS[kind]
  const methods = named.methods.map((name) => `\`${name}\``).join(', ')
  const advice =
    'member' in named && !FOR_GROUPS.includes(method) ? `. Or give the uuid of ${named.member}` : ''
  const text = `${id} is ${named.what}, which \`${method}\` does not take. Use one of ${methods}${advice}`
  return new PsephosError('unknown-election', text, error)
}
