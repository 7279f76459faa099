/** One project: its picture, name, cost and categories, the control that chooses it, and why it cannot be chosen. */

import { categoriesOf } from '../../../../client/rules/budget.ts'
import { button, element, span, styled, userText } from '../../parts/element.ts'
import { isSingle, type VoterChoice } from '../choices.ts'
import { idOf, preserveScroll, spoken } from '../kinds/controls.ts'
import { findExcess, withMark } from './choice.ts'
import type { BudgetView, LivePart } from './view.ts'

export function drawCard(view: BudgetView, project: number): LivePart<HTMLElement> {
  const { session, context, budget, words } = view
  const name = budget.question.answers[project]!
  const [id, labelId, whyId] = [idOf(project), `project-${project + 1}`, `why-${project + 1}`]
  const pointsIn = ({ grades }: VoterChoice): number => grades?.[project] ?? 0
  const findObstacle = (points: number): string | undefined => {
    const excess = findExcess(budget, withMark(budget, context.choice(), project, points))
    return excess && words.fault(excess)
  }

  /** Gives as many of the wanted points as the limits allow. Returns whether these are all. */
  const mark = (wanted: number): boolean => {
    const obstacle = findObstacle(wanted)
    let points = Math.min(wanted, budget.question.max)
    while (points > 0 && findObstacle(points) !== undefined) points--

    if (points > 0 || obstacle === undefined) {
      const choice = withMark(budget, context.choice(), project, points)
      const place =
        budget.kind === 'ranks' && points > 0 && words.texts.place({ place: choice.answers.length })
      const news = budget.kind === 'points' ? words.texts.points({ count: points }) : place || undefined
      // The notes of the projects above come and go, which must not move this one from under the finger.
      preserveScroll(card, () => view.choose(choice, news))
    }
    if (obstacle === undefined) return true

    why.textContent = obstacle
    why.classList.add('mistake')
    session.frame.say(obstacle)
    return false
  }

  const why = element('span', { id: whyId, class: 'why' })
  const tags = categoriesOf(project, budget.rule).map((category) => [
    ' ',
    styled('span', 'tag', userText(category)),
  ])
  const rivals = words.rivals(project)
  const label = element(
    'span',
    { id: labelId },
    element('b', {}, userText(name)),
    words.cost(project),
    tags,
    rivals !== undefined && styled('span', 'rivals', ' ', rivals),
  )
  const named = { id, 'aria-labelledby': labelId, 'aria-describedby': whyId }

  const control = budget.kind === 'points' ? drawStepper() : drawTick()
  const card = styled('div', 'project', context.withProfile(project, control.content))
  return {
    content: card,
    show: (choice) => {
      const isChosen = choice.answers.includes(project)
      const obstacle = isChosen ? undefined : findObstacle(1)
      why.className = 'why'
      why.textContent = obstacle ?? ''
      card.classList.toggle('is-chosen', isChosen)
      card.classList.toggle('is-barred', obstacle !== undefined)
      control.show(choice)
    },
  }

  function drawTick(): LivePart<HTMLElement> {
    const input = element('input', {
      ...named,
      type: isSingle(budget.question) ? 'radio' : 'checkbox',
      name: 'answer',
      value: project,
      onclick: (event) => mark(Number(input.checked)) || event.preventDefault(),
    })
    const rank = budget.kind === 'ranks' && styled('span', 'rank')
    return {
      content: styled('label', rank ? 'choice ranked' : 'choice', input, rank, span(label, why)),
      show: ({ answers }) => {
        // A control that is really disabled could not be reached, so its reason would not be read out.
        input.setAttribute('aria-disabled', String(why.textContent !== ''))
        if (!rank) return
        rank.textContent = String(answers.indexOf(project) + 1 || '')
        rank.id = `place-${project + 1}`
        input.setAttribute('aria-describedby', `${rank.id} ${whyId}`)
      },
    }
  }

  function drawStepper(): LivePart<HTMLElement> {
    const input = element('input', {
      ...named,
      type: 'number',
      inputmode: 'numeric',
      min: 0,
      placeholder: 0,
      oninput: () => {
        const typed = Math.max(0, Math.trunc(Number(input.value)))
        if (!mark(typed) || String(typed) !== input.value)
          input.value = String(pointsIn(context.choice()) || '')
      },
    })
    // The keyboard has the field's arrow keys, and so needs only one stop for each project.
    const step = (sign: string, text: string, by: number): HTMLElement =>
      button(sign, () => mark(Math.max(0, pointsIn(context.choice()) + by)), {
        class: 'secondary arrow',
        tabindex: -1,
        'aria-label': `${text}: ${spoken(name)}`,
      })
    const { fewer, more } = words.texts
    const stepper = styled('span', 'stepper', step('−', fewer, -1), input, step('+', more, 1))
    return {
      content: styled('div', 'choice', span(label, stepper, why)),
      show: (choice) => {
        if (Number(input.value) !== pointsIn(choice)) input.value = String(pointsIn(choice) || '')
      },
    }
  }
}
