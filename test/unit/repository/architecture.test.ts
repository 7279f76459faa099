/**
 * The import rule and the purity of the pure folders, checked on the source itself; first the checks are
 * checked.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EXTERNAL } from '../../../scripts/build/settings.ts'
import {
  checkDeskLayers,
  checkFolders,
  checkLayers,
  checkLedgerLayers,
  checkListTypes,
  checkPurity,
  findKindAskers,
  findRecordReaders,
  importsOf,
  parseLayers,
} from '../../support/source/architecture-rules.ts'
import { checkSecrets } from '../../support/source/secret-rules.ts'
import {
  aSourceFile,
  ROOT,
  SOURCE_FOLDERS,
  type SourceFile,
  sourceFiles,
} from '../../support/source/source-files.ts'

const PRODUCT: readonly SourceFile[] = sourceFiles(SOURCE_FOLDERS)

describe('the architecture', () => {
  it('has source in every folder', () => {
    for (const folder of SOURCE_FOLDERS) {
      assert.ok(
        PRODUCT.some(({ path }) => path.startsWith(`${folder}/`)),
        folder,
      )
    }
  })

  it('imports across folders in the allowed direction', () => {
    assert.deepEqual(checkFolders(PRODUCT), [])
  })

  it('leaves ids and protocol versions to the reader of groups and the office', () => {
    const frontEndsWith = (pattern: RegExp): readonly string[] =>
      PRODUCT.filter(({ path, text }) => /^apps\/(?:cli|desk|pages)\//.test(path) && pattern.test(text))
        .map(({ path }) => path)
        .sort()
    // These files have no group at hand: they see only a list, or an id that a voter has typed.
    assert.deepEqual(
      frontEndsWith(/\b(?:isPollId|isSeriesId|pollIdIn|seriesIdIn|electorateUuid|memberUuids?)\(/),
      ['apps/cli/voting/vote.ts', 'apps/desk/model/changes/listed.ts'],
    )
    // These commands make, change or run a network of a chosen version.
    const ofNetworks = /^apps\/cli\/(?:demo|founding|governance|setup|trustee)\//
    assert.deepEqual(
      frontEndsWith(/\bapplies\(/).filter((path) => !ofNetworks.test(path)),
      [],
    )
  })

  it('lets desk and commands read the model of a group, and no record of the ledger', () => {
    const planted = [
      'function draw(election: ElectionRecord): void {}',
      'const { name } = member.record.draft',
      'const names = members.map(({ record }) => record)',
      "import { closingOf } from '../../core/ledger/record/course.ts'",
    ].map((text) => aSourceFile('apps/desk/a.ts', text))
    assert.deepEqual(findRecordReaders(PRODUCT), [])
    assert.equal(findRecordReaders(planted).length, planted.length)
  })

  it('lets at most 25 files of the apps ask for the kind of a group', () => {
    const planted = ["const isOne = group.kind === 'poll'", 'const papers = members.filter(isRoster)']
    assert.equal(findKindAskers(planted.map((text) => aSourceFile('apps/a.ts', text))).length, planted.length)
    const asking = findKindAskers(PRODUCT)
    assert.ok(asking.length <= 25, `read a rule of the model in place of the kind:\n${asking.join('\n')}`)
  })

  const packages = ['importing', 'counting', 'register', 'documents'].map((name) => `apps/office/${name}`)
  for (const top of ['node', 'client', 'network', 'apps/office', ...packages]) {
    it(`keeps the folders of ${top}/ in the layers that its README shows`, () => {
      const layers = parseLayers(readFileSync(join(ROOT, top, 'README.md'), 'utf8'))
      assert.deepEqual(checkLayers(PRODUCT, top, layers), [])
    })
  }

  it('keeps the offline tools out of a running node', () => {
    const importing = PRODUCT.filter(
      (file) =>
        /^node\/(?!offline\/)/.test(file.path) &&
        importsOf(file).some(({ specifier }) => specifier.includes('/offline/')),
    )
    assert.deepEqual(importing, [])
  })

  it('lets no code of the node outside node/keys name a secret', () => {
    const planted = [
      "import type { KeyHolder } from '../keys/key-holder.ts'",
      "import { type UnlockedHome, encodeUnlockedKeys as encode } from '../keys/unlocked-keys.ts'",
      "export type { KeySet } from '../keys/key-set.ts'",
      "const files = await import('../keys/files/key-files.ts')",
      "import { inspectKeyFile } from '../keys/files/inspect-key.ts'",
      "import { sign as seal } from '../../core/crypto/index.ts'",
      'const { trusteeSeed } = options // privateKey',
      'await storage.saveLastSigned(path, undefined)',
    ]
    assert.deepEqual(checkSecrets([...PRODUCT, aSourceFile('node/rpc/a.ts', planted.join('\n'))]), [
      'node/rpc/a.ts:2: imports encodeUnlockedKeys from node/keys/unlocked-keys.ts',
      'node/rpc/a.ts:3: imports KeySet from node/keys/key-set.ts',
      'node/rpc/a.ts:4: imports * from node/keys/files/key-files.ts',
      'node/rpc/a.ts:5: imports inspectKeyFile from node/keys/files/inspect-key.ts',
      'node/rpc/a.ts:6: names sign',
      'node/rpc/a.ts:7: names trusteeSeed',
      'node/rpc/a.ts:8: names saveLastSigned',
    ])
  })

  it('keeps the folders of the ledger in layers', () => {
    const planted = [
      aSourceFile(
        'core/ledger/state/a.ts',
        "import type { B } from '../roll/b.ts'\nimport { b } from '../roll/b.ts'",
      ),
      aSourceFile('core/ledger/new/a.ts', ''),
    ]
    assert.deepEqual(checkLedgerLayers([...PRODUCT, ...planted]), [
      'core/ledger/state/a.ts:2: imports ../roll/b.ts from a higher layer',
      'core/ledger/new/a.ts: its folder has no layer',
    ])
  })

  it('leaves the options of commands to the remedies of apps/cli', () => {
    const naming = PRODUCT.filter(
      ({ path, text }) =>
        /^apps\/office\/(?!acts|counting|documents\/(?:report|text)\/|library)/.test(path) &&
        /^(?! *(?:\/?\*|\/\/)).*[ '`(]--[a-z]/m.test(text),
    )
    // These files have help texts, or advice that only commands print. Add none.
    assert.deepEqual(naming.map(({ path }) => path.replace('apps/office/', '')).sort(), [
      'base/files/decode-text.ts',
      'documents/letters/fields.ts',
      'documents/letters/write-letters.ts',
      'founding/founder-home.ts',
      'hosting/export.ts',
      'importing/drafts/schema.ts',
      'network/proxy.ts',
      'register/rolls/collect.ts',
      'register/turnout/scans.ts',
      'trustee/forget-plan.ts',
      'trustee/trustee-home.ts',
    ])
  })

  it('lets only the desk load all languages of the office', () => {
    const loading = PRODUCT.filter(({ text }) => text.includes('compiled/office-eager.ts'))
    assert.deepEqual([...new Set(loading.map(({ path }) => path.split('/')[1]))], ['desk'])
  })

  it('lets only the signing frames, and the practice, approve a plan', () => {
    const approving = PRODUCT.filter(({ text }) => /import \{[^}]*\bapprove\b|as ApprovedPlan</.test(text))
    assert.deepEqual(
      approving
        .map(({ path }) => path)
        .filter((path) => path.startsWith('apps/'))
        .sort(),
      [
        'apps/cli/confirm.ts',
        'apps/desk/model/practice/sample.ts',
        'apps/desk/pages/frame/signing.ts',
        'apps/desk/pages/meeting/meeting-page.ts',
        'apps/office/acts/plan.ts',
        'apps/office/library/officer.ts',
      ],
    )
  })

  it('lets only the register know how spare codes work', () => {
    const internals = [
      /\/spare-lines\.ts'|\bspareIn\b/,
      /import (?:type )?\{[^}]*\b(?:SpareLine|rollParts|numberOn|isUnusedOn|tagOf)\b[^}]*\} from '.*\/register\//,
      /import \{[^}]*\b(?:isUnusedSpare|issueOf|hasMakerSignedRegister)\b/,
      /\bunusedSpares\b|\b(?:roll|register|codes)\.spares\b/,
    ]
    const knowing = (files: readonly SourceFile[]): readonly string[] =>
      files
        .filter(({ text }) => internals.some((one) => one.test(text)))
        .map(({ path }) => path)
        .filter((path) => /^apps\/(?!office\/register\/)/.test(path))
    const planted = [
      "import { spareIn } from '../office/register/codes/spare-lines.ts'",
      "import { numberOn } from '../office/register/codes/voter-register.ts'",
      "import { issueOf } from '../../core/ledger/index.ts'",
      'const people = roll.voters - roll.spares.length',
    ].map((text) => aSourceFile('apps/desk/a.ts', text))
    assert.deepEqual(knowing(PRODUCT), [])
    assert.equal(knowing(planted).length, planted.length)
  })

  it('keeps the desk in layers: store, model, pages', () => {
    const planted = [
      aSourceFile('apps/desk/store/a.ts', "import type { B } from '../model/b.ts'"),
      aSourceFile('apps/desk/model/a.ts', "import { b } from '../pages/b.ts'"),
      aSourceFile('apps/desk/pages/a.ts', "import { rm } from 'node:fs/promises'"),
    ]
    assert.deepEqual(checkDeskLayers(PRODUCT), [])
    assert.equal(checkDeskLayers(planted).length, planted.length)
  })

  it('asks only through `applies` which rules of the protocol apply', () => {
    const other = /safeguards [=!]== undefined|\?\.(?:draftedAt\b|has(?:Safeguards|LeastSteps|AllQuestions))/
    const files = PRODUCT.filter(({ code }) => other.test(code)).map(({ path }) => path)
    assert.deepEqual(files.sort(), [
      // These files give a record its safeguards, and read times from them.
      'core/ledger/drafts/draft-quota.ts',
      'core/ledger/drafts/safeguards.ts',
      'core/ledger/protocol-version.ts',
    ])
  })

  it('keeps clocks, chance, sockets, disks and processes out of the pure folders, and Node out of the client', () => {
    assert.deepEqual(checkPurity(PRODUCT), [])
  })

  it('makes lists of SSZ in a way that pages have as well', () => {
    assert.deepEqual(checkListTypes(PRODUCT), [])
  })

  it('bundles all packages except those that it installs', () => {
    const { dependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
    assert.deepEqual(Object.keys(dependencies).sort(), [...EXTERNAL].sort())
  })
})

describe('the check of imports', () => {
  it('finds every kind of import, and none in comments and texts', () => {
    const file = aSourceFile(
      'node/x.ts',
      [
        "import { a } from './a.ts'",
        "import type { B } from './b.ts'",
        "export { c, d as e } from './c.ts'",
        "export type * from './d.ts'",
        "import './e.ts'",
        "const f = await import('./f.ts')",
        'import {',
        '  g,',
        '} from "./g.ts"',
        "// import { no } from './no.ts'",
        "const text = `import { no } from './no.ts'`",
        "const pattern = /import '.\\/no.ts'/",
      ].join('\n'),
    )
    assert.deepEqual(
      importsOf(file).map(({ specifier, line }) => [specifier, line]),
      [
        ['./a.ts', 1],
        ['./b.ts', 2],
        ['./c.ts', 3],
        ['./d.ts', 4],
        ['./e.ts', 5],
        ['./f.ts', 6],
        ['./g.ts', 7],
      ],
    )
  })

  it('convicts an import against the direction', () => {
    const found = checkFolders([
      aSourceFile('core/ledger/a.ts', "import { step } from '../../consensus/index.ts'"),
      aSourceFile('core/crypto/a.ts', "import type { Ballot } from '../election/index.ts'"),
      aSourceFile('storage/a.ts', "\nexport * from '../network/index.ts'"),
      aSourceFile('client/a.ts', "const x = await import('../node/index.ts')"),
      aSourceFile('core/base/a.ts', "import { x } from '../../test/support/x.ts'"),
    ])
    assert.deepEqual(found, [
      'core/ledger/a.ts:1: core/ledger may not import consensus',
      'core/crypto/a.ts:1: core/crypto may not import core/election',
      'storage/a.ts:2: storage may not import network',
      'client/a.ts:1: client may not import node',
      'core/base/a.ts:1: imports test/support/x.ts, outside the product',
    ])
  })

  it('rejects imports from a higher layer or from the top, and folders without a layer', () => {
    const layers = parseLayers(
      '## Layers\n\n| `high/` | b |\n| `low/`, `limits.ts` | a |\n\n## More\n\n| `new/` | c |\n',
    )
    const files = [
      aSourceFile('node/low/a.ts', "import type { B } from '../high/deep/b.ts'"),
      aSourceFile('node/high/a.ts', "import '../low/a.ts'\nimport '../limits.ts'\nimport '../node.ts'"),
      aSourceFile('node/limits.ts', "import './low/a.ts'"),
      aSourceFile('node/node.ts', "import './high/a.ts'"),
      aSourceFile('node/new/a.ts', ''),
    ]
    assert.deepEqual(checkLayers(files, 'node', layers), [
      'node/low/a.ts:1: imports ../high/deep/b.ts from a higher layer',
      'node/high/a.ts:3: imports ../node.ts from a higher layer',
      'node/limits.ts:1: imports ./low/a.ts from a higher layer',
      'node/new/a.ts: its folder has no layer',
    ])
  })
})

describe('the check of purity', () => {
  it('convicts clocks, timers, chance, processes and modules of Node in a pure folder', () => {
    for (const line of [
      'const now = Date.now()',
      'const now = new Date()',
      'const now = performance.now()',
      'setTimeout(f, 1)',
      'const x = Math.random()',
      'const x = process.env.HOME',
      'const x = Buffer.from(y)',
      'const x = globalThis.crypto',
      'crypto.getRandomValues(x)',
      "import { readFile } from 'node:fs/promises'",
      "import { readFile } from 'fs'",
      // biome-ignore lint/suspicious/noTemplateCurlyInString: source as text
      'const x = `${Date.now()}`',
    ]) {
      assert.equal(checkPurity([aSourceFile('core/ledger/a.ts', line)]).length, 1, line)
    }
  })

  it('acquits names that only look alike', () => {
    const file = aSourceFile(
      'core/ledger/a.ts',
      [
        '// Date.now() is not for us; nor is process',
        "const text = 'Date'",
        'const closingDate = block.process',
        "import { hash } from '../crypto/index.ts'",
        'function f(options: { readonly process: boolean }): void {}',
      ].join('\n'),
    )
    assert.deepEqual(checkPurity([file]), [])
  })

  it('lets the client have a clock but nothing of Node, and lets node have everything', () => {
    const text = "const now = Date.now()\nconst x = process.env\nimport 'node:fs'"
    assert.deepEqual(checkPurity([aSourceFile('client/a.ts', text)]), [
      'client/a.ts:3: client may not import node:fs',
      'client/a.ts:2: process is out of reach here',
    ])
    assert.deepEqual(checkPurity([aSourceFile('node/a.ts', text)]), [])
  })
})

describe('the check of list types', () => {
  it('convicts those that come from the library, and acquits types and what else comes from there', () => {
    const files = [
      aSourceFile('core/ledger/a.ts', "import { ContainerType, ListBasicType } from '@chainsafe/ssz'"),
      aSourceFile(
        'core/ledger/b.ts',
        "import { ByteVectorType, type ListCompositeType } from '@chainsafe/ssz'",
      ),
    ]
    assert.deepEqual(checkListTypes(files), [
      'core/ledger/a.ts:1: ListBasicType comes from core/base/ssz/lists.ts',
    ])
  })
})
