/**
 * Decoders of an operator's and a voter's files: keys, backups, cards, settings, drafts, lists of voters,
 * answers.
 */

import { readDemoElection } from '../../../../apps/cli/demo/questions.ts'
import {
  type BallotTarget,
  decodeBallotFile,
  encodeBallotFile,
} from '../../../../apps/cli/load/ballot-file.ts'
import { readReport } from '../../../../apps/cli/operating/report.ts'
import { reportText } from '../../../../apps/cli/operating/report-text.ts'
import { describeViews } from '../../../../apps/cli/support/compare.ts'
import { decodeSupportFile, encodeSupportFile } from '../../../../apps/cli/support/support-file.ts'
import { parseAnswers } from '../../../../apps/cli/voting/vote.ts'
import { readPaperCount } from '../../../../apps/office/acts/paper/totals-file.ts'
import { OfficeError } from '../../../../apps/office/base/error.ts'
import { readPaperRankings } from '../../../../apps/office/counting/paper/paper-files.ts'
import { readProjectBallots } from '../../../../apps/office/counting/paper/paper-projects.ts'
import { readLanguage } from '../../../../apps/office/documents/letters/language.ts'
import { readTemplate } from '../../../../apps/office/documents/letters/template.ts'
import { decodeInvitation, encodeInvitation } from '../../../../apps/office/founding/invitation.ts'
import { decodeReply, encodeReply } from '../../../../apps/office/founding/reply.ts'
import { readDraft, readTimeField } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { readTrustees, type TrusteeFields } from '../../../../apps/office/importing/drafts/draft-trustees.ts'
import { splitExchange } from '../../../../apps/office/importing/drafts/exchange-field.ts'
import { planExchanges } from '../../../../apps/office/importing/drafts/exchange-plan.ts'
import { identifyDrafts, readPollDraft } from '../../../../apps/office/importing/drafts/poll-file.ts'
import { readCredentials } from '../../../../apps/office/register/codes/credentials-file.ts'
import { enrolmentLine, readEnrolments } from '../../../../apps/office/register/codes/enrolments-file.ts'
import { parseHistory } from '../../../../apps/office/register/codes/history.ts'
import { openSeal, sealCell } from '../../../../apps/office/register/codes/seal.ts'
import { concatAll, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../../../../core/election/voters/enrolment.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeForm, encodeForm } from '../../../../network/http/form.ts'
import type { OfferedTransaction } from '../../../../network/messages/transactions.ts'
import { parseListenMultiaddr } from '../../../../network/peers/addresses.ts'
import { decodeCard, decodeTrusteeCard, encodeCard } from '../../../../node/home/card.ts'
import { parseSettings } from '../../../../node/home/settings.ts'
import { createUnsignedTrusteeCard } from '../../../../node/keys/files/cards.ts'
import { decodeKeyFile } from '../../../../node/keys/files/key-files.ts'
import { decodeKeystore, encodeCanonicalJsonFile } from '../../../../node/keys/files/keystore.ts'
import { decodeTrusteeBackup } from '../../../../node/keys/files/trustee-backup.ts'
import { parseMonth } from '../../../../node/keys/trustee-months.ts'
import { decodeUnlockedKeys, encodeUnlockedKeys } from '../../../../node/keys/unlocked-keys.ts'
import { listOperatorTasks } from '../../../../node/monitoring/health/operator-tasks.ts'
import {
  type BackupManifest,
  decodeBackupManifest,
  encodeBackupManifest,
} from '../../../../node/offline/manifest.ts'
import { NodeError } from '../../../../node/system/error.ts'
import { parseListenAddress } from '../../../../node/system/listen-address.ts'
import { privateKeyOf } from '../../../support/basics/parties.ts'
import { MAYOR, MAYOR_CSV } from '../../../support/desk/paper-ballots.ts'
import { BUDGETS } from '../../../support/desk/paper-budgets.ts'
import {
  aBallot,
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aTrustee,
  beleniosOf,
  cast,
  keyOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { anInstitution, anOffice } from '../../../support/node/founders.ts'
import { aRunningNetwork } from '../../../support/node/node-network.ts'
import { arrayOf } from '../../../support/programs/ballot-list.ts'
import { vectors } from '../recordings.ts'
import { declared, declaredLater, ofBytes, ofJson, ofText } from '../target.ts'
import type { DecodeOutcome, FuzzTarget } from '../types.ts'

/** What the keystore's own compactness leaves out: the newline at the end may be missing. */
const withoutNewline = (file: Uint8Array): Uint8Array => file.subarray(0, -1)

const CREDENTIALS = [1, 2].map((i) => createCredential(seededRandom(`fuzz credential ${i}`)))

const ENROLMENT = createEnrolment('aaaaaaaaaaaaaa', 'Bo, sen.', CREDENTIALS[0]!, seededRandom('enrolment'))

const SEALED_LINES = [{ credential: ENROLMENT.credential, owner: 'Bo' }]

const MANIFEST: BackupManifest = {
  version: 1,
  backup: 'home',
  name: 'City',
  network: '07'.repeat(32),
  height: 12,
  blockId: '08'.repeat(32),
  madeAt: '2027-01-31T02:00:00.000Z',
  release: '0.4.0',
  files: [
    { path: 'keys/validator.key', bytes: 65, sha256: '09'.repeat(32) },
    { path: 'data/chain/000005.ldb', bytes: 2_000_000, sha256: '0a'.repeat(32) },
  ],
}

/** Ballots that were prepared for a load. */
export async function preparedBallots(): Promise<FuzzTarget> {
  const chain = aChain()
  const uuid = anOpenElection(chain)
  const election = beleniosOf(chain, uuid)
  const purpose = { networkId: chain.networkId, uuid, electionHash: election.hash }
  const ballots = [0, 1]
    .map((voter) => encodeTransaction(cast(aBallot(election, voter))))
    .map((bytes, i) => (i === 0 ? { bytes } : { bytes, accelerator: bytes.slice(0, 64) }))
  return {
    name: 'prepared ballots',
    covers: ['apps/cli/load/ballot-file.ts decodeBallotFile'],
    form: 'bytes',
    samples: [await ballotFile(purpose, ballots), await ballotFile(purpose, [])],
    take: async (input) => {
      const read = decodeBallotFile(input)
      if (!read.ok) return { isTaken: false, why: read.error.detail }
      return { isTaken: true, again: await ballotFile(read.value, arrayOf(read.value.ballots)) }
    },
  }
}

async function ballotFile(
  purpose: BallotTarget,
  ballots: readonly OfferedTransaction[],
): Promise<Uint8Array> {
  const pieces: Uint8Array[] = []
  for await (const piece of encodeBallotFile(purpose, ballots.length, [ballots])) pieces.push(piece)
  return concatAll(pieces)
}

/** Files of a home. Nothing is opened: what scrypt costs has its own limits and tests. */
export function homeFiles(): readonly FuzzTarget[] {
  const keystores = Object.values(vectors<Readonly<Record<string, string>>>('node/keystore.json')).slice(0, 2)
  const { version, ...sealed } = JSON.parse(keystores[0]!) as { readonly version: number }
  const about = { name: 'Notary', network: 'ab'.repeat(32), publicKey: toHex(keyOf('Notary')) }
  const backup = encodeCanonicalJsonFile({ version, backup: 'trustee', ...about, ...sealed })
  const settings = { name: 'Bar association', listen: ['/ip4/0.0.0.0/tcp/7000'], peers: [], logLevel: 'info' }
  const card = encodeCard(createUnsignedTrusteeCard('Notary', new Uint8Array(32).fill(3)))
  return [
    ofBytes(
      {
        name: 'keystore',
        covers: [
          'node/keys/files/keystore.ts decodeKeystore',
          'node/keys/files/keystore.ts decodeCanonicalJsonFile',
        ],
        form: 'json',
        samples: keystores.map((text) => withoutNewline(utf8(text))),
      },
      decodeKeystore,
    ),
    ofBytes(
      {
        name: "trustee's backup",
        covers: 'node/keys/files/trustee-backup.ts decodeTrusteeBackup',
        form: 'json',
        samples: [withoutNewline(backup)],
      },
      decodeTrusteeBackup,
    ),
    ofBytes(
      {
        name: 'manifest of a backup',
        covers: 'node/offline/manifest.ts decodeBackupManifest',
        form: 'json',
        samples: [encodeBackupManifest(MANIFEST)],
      },
      decodeBackupManifest,
    ),
    ofBytes(
      {
        name: "trustee's card",
        covers: 'node/home/card.ts decodeTrusteeCard',
        form: 'json',
        samples: [card],
      },
      decodeTrusteeCard,
    ),
    ofBytes(
      {
        name: "founder's card",
        covers: 'node/home/card.ts decodeCard',
        form: 'json',
        samples: [anInstitution('City'), anOffice('registrar', 'Registry')].map(encodeCard),
      },
      decodeCard,
    ),
    ofBytes(
      {
        name: 'reply',
        covers: 'apps/office/founding/reply.ts decodeReply',
        form: 'json',
        samples: [encodeReply([anOffice('registrar', 'Registry')])],
      },
      decodeReply,
    ),
    ofBytes(
      {
        name: 'invitation',
        covers: 'apps/office/founding/invitation.ts decodeInvitation',
        form: 'json',
        samples: [
          encodeInvitation({ genesis: genesisFile(aGenesis()), page: 'https://a.example/', peers: [] }),
        ],
      },
      decodeInvitation,
    ),
    ofText(
      {
        name: 'settings',
        covers: 'node/home/settings.ts parseSettings',
        samples: [JSON.stringify(settings), 'name: x\nlisten: [ /ip4/127.0.0.1/tcp/0 ] # a port\n'],
      },
      (text) => declared(NodeError, () => parseSettings(text, 'node.yaml')),
    ),
    ofText(
      {
        name: 'month',
        covers: 'node/keys/trustee-months.ts parseMonth',
        form: 'text',
        samples: ['2027-01'],
      },
      parseMonth,
    ),
    ofText(
      {
        name: 'address to listen at',
        covers: 'network/peers/addresses.ts parseListenMultiaddr',
        form: 'text',
        samples: ['/ip4/127.0.0.1/tcp/7000', '/ip6/::/tcp/7001/ws'],
      },
      parseListenMultiaddr,
    ),
    ofText(
      {
        name: 'host of an HTTP request',
        covers: 'node/system/listen-address.ts parseListenAddress',
        form: 'text',
        samples: ['127.0.0.1:9700', '[::1]:9700', 'localhost:80'],
      },
      parseListenAddress,
    ),
    ofText(
      {
        name: 'form of an HTTP request',
        covers: 'network/http/form.ts decodeForm',
        form: 'text',
        samples: [Buffer.from(encodeForm(utf8('a request\n-- with hyphens'))).toString()],
      },
      (text) => decodeForm(utf8(text)),
    ),
    {
      name: 'keys for the validator',
      covers: ['node/keys/unlocked-keys.ts decodeUnlockedKeys', 'node/keys/key-set.ts decodeKeySets'],
      form: 'bytes',
      samples: [
        encodeUnlockedKeys({
          network: privateKeyOf('a'),
          validator: privateKeyOf('b'),
          trusteeSeed: privateKeyOf('c'),
        }),
      ],
      take: (input) => declaredLater(NodeError, async () => void decodeUnlockedKeys(input.slice())),
    },
    {
      name: 'key file without a passphrase',
      covers: ['node/keys/files/key-files.ts decodeKeyFile'],
      form: 'text',
      samples: [utf8(`${'0f'.repeat(32)}\n`)],
      take: (input) =>
        declaredLater(NodeError, async () => {
          await decodeKeyFile('a.key', input, 'network', undefined)
          return undefined
        }),
    },
  ]
}

/** What `psephos status` reads of a node. */
export async function reports(): Promise<readonly FuzzTarget[]> {
  const network = await aRunningNetwork(4)
  const samples = [...network.running.values()].map(({ node }) => utf8(JSON.stringify(node.diagnostics())))
  await network.stopAll()
  const toSupportFile = (status: Uint8Array): Uint8Array =>
    encodeSupportFile(
      { name: 'city', release: '1', writtenAt: 0, state: 'running', missing: {}, hotFunctions: [] },
      { 'status.json': new TextDecoder().decode(status), 'blocks.json': '[]', 'settings.json': '{}' },
    )
  const sound = await decodeSupportFile(toSupportFile(samples[0]!), 'sound.zip')
  const compareWithSound = async (file: Uint8Array): Promise<DecodeOutcome> => {
    try {
      describeViews([sound, await decodeSupportFile(file, 'other.zip')])
      return { isTaken: true }
    } catch (error) {
      if (error instanceof OfficeError) return { isTaken: false, why: error.message }
      throw error
    }
  }
  const covers = ['apps/cli/support/support-file.ts decodeSupportFile']

  return [
    {
      name: 'support file',
      covers,
      form: 'bytes',
      samples: samples.map(toSupportFile),
      take: compareWithSound,
    },
    {
      name: 'status in a support file',
      covers,
      form: 'json',
      samples,
      take: (input) => compareWithSound(toSupportFile(input)),
    },
    {
      name: "node's report",
      covers: ['apps/cli/operating/report.ts readReport'],
      form: 'json',
      samples,
      take: (input) => {
        try {
          const report = readReport(input)
          reportText(report, listOperatorTasks(report, undefined, report.now))
          return { isTaken: true }
        } catch (error) {
          // The two things that it says of a report that it cannot read.
          if (error instanceof Error && error.message.startsWith('its report '))
            return { isTaken: false, why: error.message }
          throw error
        }
      },
    },
  ]
}

/** Files and words of commands. */
export function commandFiles(): readonly FuzzTarget[] {
  const trustees = [1, 2, 3, 4].map((i) => aTrustee(`trustee ${i}`))
  const genesis = aGenesis({ validators: 3, registrars: 3, trustees })
  const surroundings = { genesis, now: Date.UTC(2027, 4, 1, 12), newUuid: () => 'aaaaaaaaaaaaaa' }
  const notary = { name: 'Notary', publicKey: toHex(keyOf('Notary')) }
  const questions = [{ question: 'Who?', answers: ['Ada', 'Bo'], blank: true, min: 1, max: 1 }]
  const draft = { name: 'Council', questions, opensAt: '+10m', closesAt: '2027-05-01T18:00:00+02:00' }
  const full = {
    ...draft,
    uuid: 'bbbbbbbbbbbbbb',
    description: 'd',
    registrars: ['registrar 2'],
    registrarThreshold: 1,
    trustees: ['trustee 3', notary],
    trusteeThreshold: 2,
    mandatoryTrustees: ['trustee 1'],
    administrator: 'Ada',
    credentialAuthority: 'Bo',
  }
  const rules = [
    { motion: { for: 'Ada', against: 'Bo' }, majority: ['at least 2/3 of valid votes'] },
    { seats: 3, method: 'dhondt', threshold: 'at least 5%', tieOrder: ['Bo', 'Ada'] },
    { budget: 9, currency: 'EUR', costs: { Ada: 4, Bo: 6 }, tooCostly: 'skip', ties: 'cheaper-first' },
  ]
  const ruled = {
    ...draft,
    questions: rules.map((rule) => ({ ...questions[0], ...rule })),
    quorum: 'at least 3 voters',
    eligible: 9,
  }
  const fields = [
    { trustees: full.trustees, trusteeThreshold: 2, mandatoryTrustees: full.mandatoryTrustees },
    {},
  ]
  return [
    ofJson(
      {
        name: 'draft file',
        covers: 'apps/office/importing/drafts/draft-file.ts readDraft',
        samples: [draft, full, ruled],
      },
      (json) => readDraft(json, surroundings),
    ),
    ofJson(
      {
        name: 'draft file of a poll',
        covers: 'apps/office/importing/drafts/poll-file.ts readPollDraft',
        samples: [
          { ...draft, electorates: ['Athens', 'Piraeus'] },
          { ...draft, electorates: ['Athens', { name: 'Piraeus', trusteeThreshold: 1 }] },
        ],
      },
      (json) => {
        const poll = readPollDraft(json, surroundings)
        const networkId = new Uint8Array(32)
        return poll.ok ? identifyDrafts(poll.value, { networkId, administrator: networkId }) : poll
      },
    ),
    ofJson(
      {
        name: 'draft file with an exchange',
        covers: 'apps/office/importing/drafts/exchange-plan.ts planExchanges',
        samples: [
          { exchange: true },
          { exchange: { opensAt: '+2d', closesAt: '+3d', voters: 240, reserve: { opensAt: '+4d' } } },
          { exchange: { weights: { 1: 20_000, 5: 30 }, reserve: false } },
        ],
      },
      (json) => {
        const read = splitExchange(json)
        if (!read.ok || read.value.exchange === undefined) return read
        const { now } = surroundings
        const opensAt = now + 864_000_000
        const election = aDraft({ opensAt, closesAt: opensAt + 1 })
        return planExchanges([{ election, exchange: read.value.exchange }], {
          now,
          parameters: genesis.parameters,
        })
      },
    ),
    ofText(
      {
        name: 'count of the paper ballots',
        covers: 'apps/office/acts/paper/totals-file.ts readPaperCount',
        form: 'json',
        samples: [
          '{"ballots":7,"result":[[4,2],[0,0,7]]}',
          '{"ballots":7,"result":[[]],"weight":7,"invalid":[1],"rankings":{"1":"a.csv"}}',
        ],
      },
      (text) => readPaperCount(utf8(text)),
    ),
    ofText(
      {
        name: 'rankings on paper',
        covers: 'apps/office/counting/paper/paper-files.ts readPaperRankings',
        form: 'text',
        samples: [MAYOR_CSV],
      },
      (text) => readPaperRankings(utf8(text), { draft: aDraft({ questions: [MAYOR] }) }, 0),
    ),
    ofText(
      {
        name: 'projects on paper',
        covers: 'apps/office/counting/paper/paper-projects.ts readProjectBallots',
        form: 'text',
        samples: [
          '1,2,3,4,Project 5\n2,,1,,\n',
          'Choice 1,Choice 2\n3,Project 1\n',
          'META\nkey;value\nvote_type;ordinal\nPROJECTS\nproject_id;cost\n1;4\n3;7\nVOTES\nvoter_id;vote\na;3,1\n',
        ],
      },
      (text) => readProjectBallots(utf8(text), BUDGETS.ranks),
    ),
    ofText(
      {
        name: 'time of a draft',
        covers: 'apps/office/importing/drafts/draft-file.ts readTimeField',
        form: 'text',
        samples: ['+10m', draft.closesAt],
      },
      (text) => readTimeField('opensAt', text, surroundings.now),
    ),
    ofJson(
      {
        name: 'trustees of a draft',
        covers: 'apps/office/importing/drafts/draft-trustees.ts readTrustees',
        samples: fields,
      },
      (json) =>
        // Its schema is readDraft's; here what got past it.
        readTrustees(fieldsOf(json), genesis),
    ),
    ofJson(
      {
        name: 'election of a demo',
        covers: 'apps/cli/demo/questions.ts readDemoElection',
        samples: [questions, { name: 'Trees', questions, weights: [1, 2] }],
      },
      readDemoElection,
    ),

    ofText(
      {
        name: 'handed-in entries',
        covers: 'apps/office/register/codes/enrolments-file.ts readEnrolments',
        form: 'text',
        samples: [
          `name,credential,proof\n${enrolmentLine(ENROLMENT)}\n`,
          `${JSON.stringify(enrolmentTexts(ENROLMENT))}\n`,
          JSON.stringify([enrolmentTexts(ENROLMENT)]),
        ],
      },
      (text) => readEnrolments(utf8(text)),
    ),
    ofText(
      {
        name: 'seal of a register',
        covers: 'apps/office/register/codes/seal.ts openSeal',
        form: 'text',
        samples: [
          sealCell(
            { uuid: 'aaaaaaaaaaaaaa', isWeighted: false, roll: '0'.repeat(64), lines: SEALED_LINES },
            CREDENTIALS,
          ),
        ],
      },
      (text) => openSeal(SEALED_LINES, text),
    ),
    ofText(
      {
        name: 'list of credentials',
        covers: [
          'apps/office/register/codes/credentials-file.ts readCredentials',
          'apps/office/register/codes/credentials-file.ts readHolders',
        ],
        form: 'text',
        samples: [
          `name,credential\n"Bo ""the"" Builder",${CREDENTIALS[0]}\r\nAda,${CREDENTIALS[1]}\n`,
          `Ada,${CREDENTIALS[0]},3\n`,
        ],
      },
      (text) => readCredentials(utf8(text)),
    ),
    ofText(
      {
        name: 'history in a register',
        covers: 'apps/office/register/codes/history.ts parseHistory',
        form: 'json',
        samples: ['{"formerly":[{"name":"Bo","id":"7"}],"letter":"proxy","removed":[{"name":"Cy"}]}'],
      },
      parseHistory,
    ),
    ofText(
      {
        name: 'template of a letter',
        covers: 'apps/office/documents/letters/template.ts readTemplate',
        samples: ['# {election}\r\n\n{voter}\n{code} {credential}\n', '{credential} {where}'],
      },
      readTemplate,
    ),
    ofText(
      {
        name: 'language of a letter',
        covers: 'apps/office/documents/letters/language.ts readLanguage',
        samples: ['de', 'fr-CA', 'zh-Hant-TW-u-nu-hanidec'],
      },
      (text) => declared(OfficeError, () => readLanguage(text)),
    ),
    ofText(
      { name: 'answers', covers: 'apps/cli/voting/vote.ts parseAnswers', samples: ['[[1,0],[0,0,1]]', '[]'] },
      (text) => declared(OfficeError, () => parseAnswers(text)),
    ),
  ]
}

function fieldsOf(json: unknown): TrusteeFields {
  const { trustees, trusteeThreshold, mandatoryTrustees } = (json ?? {}) as Readonly<Record<string, unknown>>
  const items = (value: unknown): TrusteeFields['trustees'] =>
    Array.isArray(value)
      ? value.filter(
          (item): item is string | typeof item =>
            typeof item === 'string' ||
            (typeof item?.name === 'string' && typeof item?.publicKey === 'string'),
        )
      : undefined
  return {
    trustees: items(trustees),
    trusteeThreshold: Number.isSafeInteger(trusteeThreshold) ? (trusteeThreshold as number) : undefined,
    mandatoryTrustees: items(mandatoryTrustees),
  }
}
