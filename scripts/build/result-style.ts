/** Lets a style sheet import the style of results, which is a string because reports embed it. */
import type { Plugin } from 'esbuild'
import { RESULT_STYLE } from '../../client/drawing/style.ts'

/** Resolves `@import "psephos:result"`. */
export const WITH_RESULT_STYLE: Plugin = {
  name: 'result-style',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^psephos:result$/ }, () => ({ path: 'result', namespace: 'psephos' }))
    onLoad({ filter: /^result$/, namespace: 'psephos' }, () => ({ contents: RESULT_STYLE, loader: 'css' }))
  },
}
