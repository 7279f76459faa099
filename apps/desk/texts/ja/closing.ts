/** The texts about closing the desk in Japanese. */
import type { Texts } from '../en.ts'

export const CLOSING: Texts['closing'] = {
  close: 'プログラムを終了する',
  closed: 'プログラムを終了しました',
  closedStory:
    'このウィンドウを閉じてかまいません。次も、今日と同じ方法でプログラムを開いてください。続きから始められます。',
  busy: 'まだ作業中です',
  busyStory: '作業が終わるまで待ってください。今終了すると作業が止まり、あとでやり直すことになります。',
  wait: '終了しない',
  anyway: 'それでも終了する',
}
