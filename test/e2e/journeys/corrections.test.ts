import { parse } from 'yaml'
import { answersFile } from '../../support/basics/answers-file.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing } from '../../support/journeys/person.ts'
import { DRAFT } from '../../support/journeys/town.ts'

describe('a corrected election', () => {
  journey('corrections', 'keeps the letters, changed voters and paper voters', async (clerk, colleague) => {
    const town = await colleague.startsTown()
    await town.drafts({}, colleague)
    await clerk.runs(
      'psephos election withdraw UUID --reason "No paper" --key administrator.key --home DIR',
      AGREE,
    )
    await town.reaches('cancelled')

    await town.drafts({ name: 'The brigde', spares: 4, paper: true }, colleague)
    clerk.computer.write('voters.csv', 'name\nAda\nBen\nCleo\nDan\nEve\n')
    await colleague.runs(`${clerk.looksUp('elections', 'credentials generate')} --spares 4`)
    await colleague.follows('elections', 'roll publish')
    await town.opens()
    const options = '--reason Asked --register letters/register.csv --key registrar-1.key --home DIR'
    for (const change of ['replace UUID Ben', 'proxy UUID Cleo', 'remove UUID Dan', 'add UUID "Fay Roe"'])
      await clerk.runs(`psephos change ${change} ${options}`, AGREE)
    clerk.computer.write('station-3.csv', 'name\nEve\n')
    await colleague.follows('paper', 'roll strike')

    await clerk.follows('changes', 'change cancel', AGREE)
    await clerk.runs('psephos election copy UUID --out corrected.yaml --home DIR')
    await town.drafts({ ...parse(clerk.computer.read('corrected.yaml')), ...DRAFT }, colleague)
    await clerk.runs(
      'psephos credentials copy letters --voters voters.csv --election UUID --out copy --home DIR',
      AGREE,
    )
    const lists = '--register copy/register.csv --old-register letters/register.csv --voters voters.csv'
    await clerk.runs(
      `psephos roll publish UUID copy/roll.json ${lists} --key registrar-1.key --home DIR`,
      AGREE,
      ['Do these ballots still count?', 'yes'],
      AGREE,
    )
    await town.opens()
    await clerk.follows('corrections', 'roll carry', AGREE)
    await clerk.sees('Eve')
    const vote = clerk.looksUp('elections', 'psephos vote')
    await colleague.runs(vote, ...choosing('Yes'))
    await colleague.sees('Your ballot is final')
    await colleague.isRefused(
      `${vote.replace('1-Ada', '2-Ben')} --answers ${answersFile('[[1,0]]')}`,
      'unknown-credential',
    )
  })
})
