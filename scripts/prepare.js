/**
 * npm runs this script after each installation in a checkout, and when it installs psephos from a git
 * repository. If `dist/` is missing, the script builds it. After `npm ci`, or if `dist/` exists, the script
 * only compiles the translations, which the source imports. The npm scripts that need `dist/` build it
 * themselves.
 */
import './require-node.js'
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '..')
const run = (script) => execFileSync(process.execPath, [script], { cwd: root, stdio: 'inherit' })

if (process.env.npm_command !== 'ci' && !existsSync(join(root, 'dist'))) {
  if (!existsSync(join(root, 'node_modules/esbuild'))) {
    // https://github.com/npm/cli/issues/8440
    const isGlobal = process.env.npm_config_global === 'true'
    console.error(
      isGlobal
        ? 'npm cannot install psephos globally from git, because it does not install what builds it. Make a package first: npm pack --allow-git=all GIT-URL && npm install --global ./psephos-*.tgz'
        : `psephos in ${root} is not built yet: run "npm ci && npm run build" there first`,
    )
    process.exit(1)
  }
  run('scripts/build.ts')
} else if (existsSync(join(root, 'node_modules/@messageformat/core'))) {
  run('scripts/build-locales.ts')
}
