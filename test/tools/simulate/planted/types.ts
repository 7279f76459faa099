/** The nouns of planted bugs. */

/** One change of one file. The text to find stands in it exactly once. */
export interface Edit {
  /** From the checkout, with slashes. */
  readonly file: string
  readonly find: string
  readonly replace: string
}

/** A deliberate defect: what a careless change could do to a rule, and who must notice. */
export interface PlantedBug {
  /** In kebab-case. */
  readonly name: string
  /** What it breaks: a rule of consensus/README.md, or of whom, in a few words. */
  readonly rule: string
  readonly edits: readonly Edit[]
  /** Any of these checkers may convict it; another one that does has not understood it. */
  readonly convictedBy: readonly [string, ...string[]]
  /** Of the simulator's profiles; without one, the ordinary mixture. */
  readonly profile?: string
  /**
   * The seeds that are tried. The first is one that convicts today; the others are there for when plans
   * change.
   */
  readonly seeds: Seeds
}

export interface Seeds {
  readonly from: number
  readonly count: number
}

/** Asks a process to run seeds until the first violation. */
export interface Trial {
  /** The name of the simulation. */
  readonly simulation: string
  readonly profile: string | undefined
  readonly seeds: Seeds
  /** The bug to plant for these seeds, in a process that several bugs share. */
  readonly swapped?: PlantedBug
}

/** The first violation of a trial. Without one, `detail` says why there is none. */
export interface TrialOutcome {
  readonly checker?: string
  readonly seed?: number
  readonly detail: string
}

/** The planted bugs of one simulation. */
export interface Suite {
  readonly name: string
  readonly bugs: readonly PlantedBug[]
  /** The names of its checkers. Each must convict a bug. */
  readonly checkers: readonly string[]
  /** The options that choose this simulation. */
  readonly words: readonly string[]
}

/** What became of one. */
export interface PlantedResult extends TrialOutcome {
  readonly name: string
  readonly rule: string
  readonly convicted: boolean
  readonly seconds: number
}

export interface PlantedReport {
  /** Whether every one was convicted, and every checker has convicted one, as far as all were run. */
  readonly ok: boolean
  readonly planted: readonly PlantedResult[]
  /** Names of those that were not. */
  readonly missed: readonly string[]
  /**
   * Names of the checkers that convicted none of them: nothing shows that they can. Empty where only one bug
   * was run.
   */
  readonly idle: readonly string[]
}
