/** Defines the command `demo`. */
import type { Command } from '../command.ts'
import { DEMO_MINUTES_MAX, DEMO_VALIDATORS_MAX, DEMO_VOTERS_MAX } from '../limits.ts'

export function defineDemo(program: Command): void {
  program
    .subcommand(
      'demo',
      'run a whole election on this machine, on daemons of its own, and audit it',
      'a whole election on this machine, in one command',
    )
    .number('--validators <n>', 'number of daemons', { max: DEMO_VALIDATORS_MAX, preset: 4 })
    .number('--voters <n>', 'number of voters on the roll', { max: DEMO_VOTERS_MAX, preset: 25 })
    .option('--election <file>', 'questions in YAML or JSON instead of the default one')
    .option('--out <dir>', 'the directory for keys, logs and the archive (default: ./psephos-demo)')
    .option('--open', 'then hold another election, in which you vote with your browser')
    .number('--minutes <n>', 'how long you can vote', { max: DEMO_MINUTES_MAX, preset: 3 })
    .explain(`
With --open, the command prints addresses: some to vote, each with its voting code, and one to watch the
count. The network runs until you press Ctrl+C. Without --out, all its files are removed then. Pages and
voting codes only work on this machine.

FILE is a list of questions in Belenios' form, or an object with name, description, questions and weights:
  {"name":"Council","weights":true,"questions":[{"question":"Who?",\
"answers":["Ada","Bo"],"blank":true,"min":1,"max":1}]}
With "weights": true, the voters have the weights 1, 2, 3, 1, 2, 3, ...; a list gives the weight of each
voter. Questions can also have lists, rankings or grades, as in a draft (psephos election draft --help).`)
    .examples('psephos demo', 'psephos demo --open', 'psephos demo --validators 7 --voters 10 --json')
    .runs(async () => (await import('./demo.ts')).runDemo)
}
