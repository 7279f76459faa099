/** The stories of disposals, holds and removed files, which came with protocol version 7. */
import { sha256 } from '../../../../core/crypto/hash.ts'
import { MAX_NOTICE_GAP_MS } from '../../../../core/ledger/limits.ts'
import type { Measure } from '../../../../core/ledger/state/measure.ts'
import { aCouncil, aCouncilDraft, aDraftWithFile } from '../../../support/ledger/appearance.ts'
import * as disposals from '../../../support/ledger/disposals.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aDraft,
  anOpenElection,
  extend,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { sealWeighted } from '../../../support/ledger/secrecy.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { openWithTickets } from './ending-stories.ts'
import { type ChainStory, decide } from './stories.ts'

const { uuid } = aDraft()

function enact(chain: TestChain, measure: Measure): void {
  decide(chain, measure)
  while (chain.state.head.height < measure.from) extend(chain, [])
}

const PLAYS: Readonly<Record<string, ChainStory['play']>> = {
  'two holds stop a disposal, and an outage delays the next one': (chain) => {
    disposals.aDeclaredElection(chain)
    disposals.scheduleDisposal(chain, uuid)
    for (const name of ['registrar 3', 'validator 4']) extend(chain, [disposals.aHold(chain, uuid, name)])
    extend(chain, [disposals.aHold(chain, uuid, 'registrar 3', { isLifting: true })])
    enact(chain, disposals.aHoldLifting(chain, uuid, 'validator 4'))
    for (const name of end.TWO_REGISTRARS)
      extend(chain, [disposals.aDisposalSignature(chain, uuid, name, sha256(`dossier of ${name}`))])
    extend(chain, [], chain.state.head.time + MAX_NOTICE_GAP_MS + 1)
    disposals.finishDisposal(chain, uuid)
  },
  'the validators remove a file': (chain) => {
    disposals.aDeclaredElection(chain, { draft: aDraftWithFile() })
    enact(chain, disposals.aFileRemoval(chain, uuid))
  },
  'a picture is removed, and the administrator holds an election that must be kept': (chain) => {
    const { fields, files } = aCouncil(2)
    const council = { fields: { questions: [{ ...fields.questions[0], document: undefined }] }, files }
    const provisions = { keepMs: 1000 }
    const draft = aCouncilDraft({ ...council, separatesPictures: true }, {}, { provisions })
    anOpenElection(chain, { draft })
    enact(chain, disposals.aFileRemoval(chain, uuid, 0, [1]))
    for (const isLifting of [false, true])
      extend(chain, [disposals.aHold(chain, uuid, 'administrator 1', { isLifting })])
    end.agreeOn(chain, uuid, end.CANCEL)
    extend(chain, [], chain.state.head.time + provisions.keepMs)
    disposals.scheduleDisposal(chain, uuid)
  },
  'a disposal drops a sealed tally': (chain) => {
    sealWeighted(chain)
    end.agreeOn(chain, uuid, end.declaring())
    disposals.disposeOf(chain, uuid)
  },
  'a disposal drops the tickets of a failed count, and takes the exchange with it': (chain) => {
    openWithTickets(chain, { countMs: 2000 })
    tickets.nameTickets(chain, [0])
    runUntil(chain, chain.state.head.time + 60_000)
    disposals.disposeOf(chain, uuid)
  },
}

const OLDER_ELECTION: ChainStory = {
  name: 'an election that ended in version 6 is disposed of',
  from: 7,
  until: 7,
  isUpgraded: true,
  play: (chain) => {
    disposals.aDeclaredElection(chain)
    enact(chain, { kind: 'upgrade', version: 7, from: chain.state.head.height + 3 })
    disposals.disposeOf(chain, uuid)
  },
}

export const DISPOSAL_STORIES: readonly ChainStory[] = [
  ...Object.entries(PLAYS).map(([name, play]): ChainStory => ({ name, from: 7, play })),
  OLDER_ELECTION,
]
