// An election from a members' database: drafts it, makes the roll, e-mails the codes and a reminder, releases the
// count, and declares the result. It opens in two minutes and closes in ten. Further registrars sign separately.
// If you stop the program and start it again, it goes on with the same election, and sends no e-mail twice.
//
//   node members-election.mjs town/genesis.json town/administrator.key town/registrar-1.key [SMTP-PORT]
import { readFile } from 'node:fs/promises'
import { Voter } from 'psephos/client'
import { Administrator, Registrar } from 'psephos/office'

const [genesisFile = 'genesis.json', administratorKey = '', registrarKey = '', port] = process.argv.slice(2)

// Replace these rows by a query to your database.
const members = [
  { number: 17, fullName: 'Ada Okafor', mail: 'ada@athens.example', hasLeft: false },
  { number: 23, fullName: 'Ben Larsen', mail: 'ben@athens.example', hasLeft: false },
  { number: 31, fullName: 'Cleo Marin', mail: 'cleo@athens.example', hasLeft: false },
  { number: 42, fullName: 'Dev Rao', mail: 'dev@athens.example', hasLeft: true },
]
const voters = members
  .filter((row) => !row.hasLeft)
  .map((row) => ({ name: row.fullName, id: row.number, email: row.mail }))

// Replace this mail server by yours. Without a port, take the codes from codes-ID/credentials.csv.
const server = {
  host: '127.0.0.1',
  port: Number(port),
  from: 'vote@athens.example',
  name: 'The club',
  pace: 600,
}

const administrator = await Administrator.open({ genesisFile, keyFile: administratorKey })
const registrar = await Registrar.open({ genesisFile, keyFile: registrarKey })
const client = await Voter.open({ genesis: await readFile(genesisFile), onWarning: console.warn })
try {
  const draft = await administrator.planDraft({
    uuid: 'BoathouseVote1',
    name: 'The boathouse',
    timeZone: 'UTC',
    opensAt: '+2m',
    closesAt: '+10m',
    release: true,
    questions: [
      {
        question: 'Shall the club build it?',
        answers: ['Yes', 'No'],
        min: 1,
        max: 1,
        motion: { for: 'Yes', against: 'No' },
        majority: 'more than 1/2 of valid votes',
      },
    ],
  })
  console.log(draft.text)
  // A closing at midnight is fine here. Any other problem stops the program.
  await draft.sign({ accept: ['midnight'] })
  const { id } = draft
  console.log(`election: ${id}`)

  const directory = `codes-${id}`
  const { files, codes } = await registrar.makeCodes(id, { voters, out: directory })
  console.log(`codes: ${codes.length}`)
  const roll = await registrar.planRoll(id, files, voters)
  const { isAccepted } = await roll.sign()
  if (!isAccepted) console.log(`further registrars must sign ${files.roll}`)

  const mail = async (/** @type {'codes' | 'reminder'} */ mailing) => {
    if (port === undefined) return
    const plan = await registrar.planMailing(id, {
      mailing,
      directory,
      server,
      page: 'https://vote.athens.example/',
    })
    const { missed } = await plan.send({ accept: ['codes-by-mail', 'mail-incomplete'] })
    // Ask these members, or plan the mailing with `again: true`.
    for (const { name, state } of missed) console.log(`missed the ${mailing}: ${name} (${state})`)
  }

  let previous = ''
  for await (const { status, decision } of client.follow(id)) {
    if (status === previous) continue
    previous = status
    if (status === 'frozen' || status === 'open') await mail('codes')
    if (status === 'open') await mail('reminder')
    if (status === 'closed') await (await registrar.planRelease(id)).sign()
    if (status === 'tallied') await (await registrar.planDeclaration(id)).sign()
    console.log(`status: ${status}`, ...(decision?.questions[0]?.sentences ?? []))
  }
} finally {
  await Promise.all([administrator.close(), registrar.close(), client.close()])
}
