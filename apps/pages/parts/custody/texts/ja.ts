/** The texts that say who can decrypt, in Japanese. */
import type { CustodyTexts } from '../../../../../client/custody/index.ts'

export const TEXTS: CustodyTexts = {
  title: '誰が投票用紙を復号できますか？',
  outside: (name) => `外部の管理者「${name}」`,
  former: (name) => `元管理者 ${name}`,
  alone: (name) => `次の管理者は鍵の全体を持っており、単独ですべての投票用紙を読むことができます：${name}。`,
  eachAlone: (names) =>
    `次の管理者はそれぞれ鍵の全体を持っており、単独ですべての投票用紙を読むことができます：${names}。`,
  outsideSuffice:
    '外部の管理者だけで復号できます。その鍵をすべて一人が持ち、すべての投票用紙を読むおそれがあります。',
  all: (names) => `次の管理者は、全員がそろったときだけ復号できます：${names}。`,
  any: (needed, all, names) => `次の管理者${all}者のうち、${needed}者がそろえば復号できます：${names}。`,
  both: (mandatory, needed, all, names) =>
    `復号には、${mandatory}と、次の管理者${all}者のうち${needed}者が必要です：${names}。`,
  together: 'この管理者たちが共謀して規則を破れば、すべての投票用紙を読むことができます。',
  leftOut: (names) =>
    '有権者が登録や通知書の交換を行う場合、その手続きには別の鍵が使われます。' +
    `投票用の鍵の作成から外れた次の者も、その鍵の一部を持っている可能性があります：${names}。`,
  someOutside:
    '外部の管理者は、ネットワークの管理者ではありません。名前は主催者が付けたもので、誰が鍵を持っているかをネットワークは知りません。',
  revealed: '投票した人が一人だけの場合や、全員が同じ選択をした場合は、結果から選択が分かります。',
  oneRegistrar: (names) =>
    `誰を名簿に載せるか、誰を紙で投票済みとするか、紙の票の合計を、名簿担当が単独で決められます：${names}。`,
  claimedAdministrator: (name) =>
    `この投票は、主催者を「${name}」としています。ネットワークはこの名前を確認していません。`,
  claimedAuthority: (name, registrars) =>
    `この投票は、「${name}」が投票コードを作るとしています。ネットワークはこれを確認していません。名簿担当：${registrars}。`,
}
