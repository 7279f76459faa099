/**
 * Implements `psephos election list`, `show` and `result`. They print certified information about an
 * election, a poll or a series.
 */

import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { memberOf } from '../../../client/group/member.ts'
import { modelOf } from '../../../client/group/model.ts'
import { pollsAmong, seriesAmong } from '../../../client/queries/listed-groups.ts'
import { countGroup } from '../../../client/queries/results.ts'
import { groupTable } from '../../../client/records/result-rows.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { shell } from '../../../core/base/shell.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { checkedExchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import { hasEnded, statusOf } from '../../../core/ledger/record/status.ts'
import { readHome } from '../../../node/home/home.ts'
import { disposalFields, viewDisposalState } from '../../office/acts/disposal/view.ts'
import type { Asker } from '../../office/acts/offer.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { orFail, usageError } from '../../office/base/error.ts'
import { oneLine, table } from '../../office/base/format/text.ts'
import { fetchOrganiserField } from '../../office/documents/letters/organiser.ts'
import type { SaveOptions } from '../../office/documents/results/result-file.ts'
import { courseFields } from '../../office/documents/text/course.ts'
import { whyNoResult } from '../../office/documents/text/election-text.ts'
import { showGroup, showResult } from '../../office/documents/text/shown-group.ts'
import { widgetLines } from '../../office/hosting/widget.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchMember, fetchModel } from '../../office/network/queries/members.ts'
import { statusText } from '../../office/network/queries/request-status.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal } from '../layout/layout.ts'
import { declareAdvice } from './declare-advice.ts'

/** Number of newest elections that the list has, however long ago they ended. */
const LISTED_NEWEST = 50

export async function runList(
  options: ConnectionOptions & { readonly all?: boolean },
  context: CommandContext,
): Promise<void> {
  const newest = options.all ? Number.POSITIVE_INFINITY : LISTED_NEWEST
  const { elections, administrators, height, omitted, exchanges } = await withNetwork(
    options,
    context,
    async ({ client }) => {
      const list = await (context.isJson && !options.all
        ? client.elections()
        : client.currentElections(newest))
      const exchanges = await checkedExchangesAmong(list, async (uuid) => {
        const read = await asResult(fetchMember(client, uuid))
        return read.ok ? read.value.questions : undefined
      })
      return { ...list, exchanges }
    },
  )

  context.say(
    elections.length === 0
      ? 'No election yet. An administrator drafts one: psephos election draft --help'
      : table([
          ['uuid', 'phase', 'name'],
          ...elections.map((election) => [election.uuid, statusText(election), election.name]),
        ]),
  )
  if (exchanges.size > 0)
    context.say(
      '\nExchanges of credentials. They keep secret who votes, and are not for voting:\n',
      table([['exchange', 'for election'], ...exchanges]),
    )

  const polls = pollsAmong({ elections, administrators }).map(({ id, members }) => ({
    poll: id,
    elections: members,
  }))
  if (polls.length > 0)
    context.say(
      '\nPolls over several electorates (psephos election show POLL has the details):\n',
      table([['poll', 'electorates'], ...polls.map(({ poll, elections }) => [poll, elections.length])]),
    )

  const names = new Map(elections.map(({ uuid, name }) => [uuid, name]))
  const series = seriesAmong({ elections }).map(({ id, members }) => [id, names.get(members[0]!)!])
  if (series.length > 0)
    context.say(
      atTerminal('\nSeries of ballot papers, and meetings:\n', table([['id', 'first part'], ...series])),
    )
  context.say(
    omitted === 0
      ? `\nThis list is complete, as certified at height ${height}.`
      : `\nThis list leaves out ${omitted} older elections that have ended. Add --all to see them.`,
  )

  const views = elections.map((election) => {
    const { uuid, name, phase, roll, course, ballots, voted } = election

    const voters = (course?.eligible ?? roll)?.voters ?? 0
    return {
      uuid,
      name,
      phase,
      status: statusOf(election),
      voters,
      ballots,
      voted,
      ...courseFields(election),
      exchangeFor: exchanges.get(uuid),
    }
  })
  context.end({ height, elections: views, polls, omitted: omitted || undefined })
}

export async function runShow(
  id: string,
  options: ConnectionOptions & { readonly officer?: string },
  context: CommandContext,
): Promise<void> {
  await withNetwork(options, context, async ({ client, trust }) => {
    const genesis = await client.genesis()
    const keys = options.officer === undefined ? undefined : findKeys(genesis, options.officer)
    const group = await fetchModel(client, id)
    const { text, json } = await showGroup(client, group, genesis, context)
    const widget = widgetLines(trust, genesis, group, await readSitesOf(options))
    const disposal = englishLines(viewDisposalState(group.lineage, genesis))
    context.say(text)
    if (disposal.length > 0) context.say('', ...disposal)
    if (widget)
      context.say(
        '',
        'To show this on a web site, paste these two lines. The servers of the scripts can then run code on that site, ' +
          'unless it has its own copy of them (see the guide for programmers).',
        { verbatim: widget },
      )

    const acts = keys && (await import('../../office/acts/situation.ts'))
    const situation = acts && (await acts.fetchSituation({ client, trust, genesis }, id, keys))
    if (situation) context.say('', ...acts.describeSituation(situation))

    let letters = {}
    if (!group.addsUp) {
      // The code for letters is large, and only the JSON has their texts.
      const sheets = context.isJson && (await import('../../office/documents/letters/sheets.ts'))
      letters = {
        ...(sheets && sheets.sheetsField(trust.networkId, group.members)),
        ...(await fetchOrganiserField(client, group.members[0]!, context)),
      }
    }
    context.end({ ...json, ...letters, ...disposalFields(group.lineage, genesis), widget, situation })
  })
}

/** Returns the keys of the present officers with this name. */
function findKeys({ next }: CertifiedGenesis, name: string): Pick<Asker, 'administrator' | 'registrar'> {
  const parties = [next.administrators, next.registrars]
  const [administrator, registrar] = parties.map((all) => all.find((party) => party.name === name)?.publicKey)
  if (administrator ?? registrar) return { administrator, registrar }
  const names = parties.flat().map((party) => `"${oneLine(party.name)}"`)
  throw usageError(
    `no registrar or administrator is named "${oneLine(name)}"; choose among ${names.join(', ')}`,
  )
}

/** Returns the web addresses that a node's settings name. The cards of a test network have none. */
async function readSitesOf({ home }: ConnectionOptions): Promise<readonly string[]> {
  const pages = home === undefined ? undefined : (await readHome(home)).settings.pages
  return pages ? [pages.address ?? `http://${pages.listen}/`, ...(pages.hosts ?? [])] : []
}

export type ResultOptions = ConnectionOptions & SaveOptions & { readonly wait?: boolean }

export async function runResult(id: string, options: ResultOptions, context: CommandContext): Promise<void> {
  const { resultFileOf, saveResult } = await import('../../office/documents/results/result-file.ts')
  const file = await resultFileOf(options)
  await withNetwork(options, context, async ({ client }) => {
    if (options.wait) await waitForEnd(client, id, context)
    const group = await countGroup(await client.group(id))
    const { addsUp, members, roster } = modelOf(group)
    const { network } = context.given
    if (file && group.series !== undefined)
      throw usageError(
        `--save writes the result of one ${roster ? 'motion' : 'ballot paper'}; ` +
          shell`for their uuids, run psephos election show ${id} ${network}`,
      )

    const { lines, json, figures } = showResult(group, await client.genesis(), context)
    const saved = file && (await saveResult(file, figures[0]!, groupTable(group)))
    const canDeclare = !addsUp || members.every(hasEnded)
    const votes = figures.filter(({ questions }) => canDeclare && !exchangeIn(questions))
    const declaring = declareAdvice(id, votes.map(decide), context.given)
    const recounting = shell`To recount the ballots: psephos verify ${id} ${network}`
    context.say(
      ...lines,
      !addsUp && (!context.isForPerson || declaring.length === 0) && recounting,
      ...declaring,
      saved !== undefined && `\n${saved}`,
    )
    context.end(json)
  })
}

/** Waits until each election has a result or will never have one, and says each new cause of the wait. */
async function waitForEnd(client: Client, id: string, context: CommandContext): Promise<void> {
  for (const { uuid } of (await fetchModel(client, id)).votes) {
    let shownCause = ''
    for (let read = await fetchMember(client, uuid); !hasEnded(read);) {
      const why = whyNoResult(read)
      if (why !== shownCause) context.progress(why)
      shownCause = why
      const { status } = read
      const next = await asResult(client.waitFor(uuid, (now) => statusOf(now) !== status, LOOK_AGAIN_MS))
      read =
        next.ok || next.error.code !== 'not-final-in-time'
          ? memberOf(orFail(next))
          : await fetchMember(client, uuid)
    }
  }
}

/** How long `--wait` waits for a new status before it looks for a new cause. */
const LOOK_AGAIN_MS = 60_000
