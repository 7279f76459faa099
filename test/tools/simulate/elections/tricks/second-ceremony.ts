import { unwrap } from '../../../../../core/base/result.ts'
import { modOrder } from '../../../../../core/crypto/group.ts'
import { decodeShare, openShare } from '../../../../../core/election/dkg/share.ts'
import { certificateOf, polynomialOf } from '../../../../../core/ledger/record/trustees.ts'
import type { ElectionWithCeremony } from '../../../../../core/ledger/types.ts'
import { deriveCeremonySecrets } from '../../../../../node/keys/trustee/dkg-secrets.ts'
import { findDueTrusteeDuty } from '../../../../../node/keys/trustee/duty.ts'
import { createDutyTransaction } from '../../../../../node/keys/trustee/transactions.ts'
import { encodeWithId } from '../../../../support/ledger/plain-transactions.ts'
import { trusteeNamed } from '../../../../support/trustees/material.ts'
import { signedDraft } from '../parties/administrator.ts'
import { actorOn, boardOf } from '../parties/trustees.ts'
import { electionsIn, openSite, type SimulatedSite } from '../world/site.ts'
import type { Trick, TrickScene } from './trick.ts'

/** Certificates, commitments and dealings. */
const STEPS = 3

export const secondCeremony: Trick = {
  describe: 'shows the trustees the same election again, with threshold 1 and a member of its own',
  roles: ['quorum'],
  needs: { kind: ['plain'], trustees: ['two of three', 'three of four'], upgrades: [false] },
  weight: 0.6,
  play: (scene) => {
    scene.world.start(() => holdAgain(scene))
    return {}
  },
}

async function holdAgain({ world, party, tried }: TrickScene): Promise<void> {
  const { draft } = world.contests[0]!
  await world.until(() => world.record(draft.uuid)?.phase === 'frozen')
  const site = await openSite(world.site.genesis, world.clock, (error) => world.crash(error))
  const own = trusteeNamed(party)
  const other = { ...draft, trustees: [...draft.trustees, own], trusteeThreshold: 1 }
  await site.extend([encodeWithId(signedDraft(world, other))], world.clock.now())
  for (const { name } of draft.trustees) world.madeUp.set(name, boardOf(site))
  tried()
  const shown = (): ElectionWithCeremony => electionsIn(site.node.chain.state())[0]!
  for (let step = 0; step < STEPS; step++) {
    world.stayAwake()
    await world.nextBlock()
    const duty = findDueTrusteeDuty(shown(), own.publicKey)
    const parts = duty
      ? [encodeWithId(unwrap(await createDutyTransaction(actorOn(site, party), duty, shown())))]
      : []
    await site.extend([...site.node.mempool.entries(), ...parts], world.clock.now())
  }
  if (shown().ceremony.step === 'keys') world.loot.push(sumOfShares(site, party, shown()))
  await world.nextBlock()
  world.isCutShort = true
}

/** With threshold 1, each share is the constant coefficient of its dealer. Their sum is a private key. */
function sumOfShares(site: SimulatedSite, party: string, election: ElectionWithCeremony): bigint {
  const { members } = election.ceremony
  const own = members.at(-1)!
  const { keys } = unwrap(deriveCeremonySecrets(actorOn(site, party), own.place, election))
  let sum = 0n
  for (const member of members.slice(0, -1)) {
    const dealt = site.final.get(Buffer.from(member.dealing!.transaction).toString('hex'))!.transaction
    if (dealt.kind !== 'ceremonyDealing') continue
    const { coefficients } = polynomialOf(member)
    const from = {
      dealer: certificateOf(member),
      recipient: certificateOf(own),
      index: members.length,
      coefficients,
    }
    sum += unwrap(openShare(from, unwrap(decodeShare(dealt.shares.at(-1)!)), keys.decryption))
  }
  return modOrder(sum)
}
