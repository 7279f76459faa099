/**
 * Checks a Dockerfile without a container engine: its instructions, its base images and the files that it
 * copies.
 */

/** One instruction, with its continuation lines joined. */
export interface DockerInstruction {
  readonly name: string
  readonly text: string
}

/** All instructions of https://docs.docker.com/reference/dockerfile, without the deprecated MAINTAINER. */
const KNOWN: ReadonlySet<string> = new Set(
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  ),
)

/** Returns the instructions of a file, without comments. */
export function instructionsOf(file: string): readonly DockerInstruction[] {
  return file
    .replace(/^\s*#.*\n/gm, '')
    .replace(/\\\n\s*/g, '')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [, name = '', text = ''] = /^(\S+)\s*(.*)$/.exec(line) ?? []
      return { name, text }
    })
}

/** Returns complaints, one line each. `isInContext` says whether a path is in the build context. */
export function checkDockerfile(file: string, isInContext: (path: string) => boolean): readonly string[] {
  const instructions = instructionsOf(file)
  const stages = new Set<string>()
  const complaints: string[] = []
  for (const { name, text } of instructions) {
    if (!KNOWN.has(name)) complaints.push(`${name}: no such instruction`)
    if (name === 'FROM') {
      const [image = '', stage] = text.split(/\s+AS\s+/)
      if (!/:\d+\.\d+\.\d+/.test(image)) complaints.push(`FROM ${image}: not pinned to a version`)
      if (stage !== undefined) stages.add(stage)
    }
    if (name === 'COPY') complaints.push(...checkCopy(text, stages, isInContext))
  }
  const user = instructions.findLast(({ name }) => name === 'USER' || name === 'FROM')
  if (user?.name !== 'USER' || /^(root|0)\b/.test(user.text)) complaints.push('the image runs as root')
  return complaints
}

function checkCopy(
  text: string,
  stages: ReadonlySet<string>,
  isInContext: (path: string) => boolean,
): readonly string[] {
  const words = text.split(/\s+/)
  const stage = words.find((word) => word.startsWith('--from='))?.slice('--from='.length)
  if (stage !== undefined) return stages.has(stage) ? [] : [`COPY --from=${stage}: no such stage`]
  const sources = words.filter((word) => !word.startsWith('--')).slice(0, -1)
  return sources
    .filter((path) => !isInContext(path))
    .map((path) => `COPY ${path}: not in the build's context`)
}
