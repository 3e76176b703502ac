// The difference of two texts, line by line.

export interface Line {
  change: 'same' | 'gone' | 'new'
  text: string
}

/** Beyond so many pairs of lines, nobody looks for what they have in common. */
const PAIRS = 4_000_000

/** Returns the lines of both texts, so that as many as possible stay the same. */
export function compare(before: string[], after: string[]): Line[] {
  const most = Math.min(before.length, after.length)
  let head = 0
  while (head < most && before[head] === after[head]) {
    head++
  }
  let tail = 0
  while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) {
    tail++
  }
  return [
    ...all('same', before.slice(0, head)),
    ...between(before.slice(head, before.length - tail), after.slice(head, after.length - tail)),
    ...all('same', before.slice(before.length - tail)),
  ]
}

const all = (change: Line['change'], texts: string[]): Line[] => texts.map((text) => ({ change, text }))

/** By the longest common subsequence. */
function between(before: string[], after: string[]): Line[] {
  if (before.length * after.length > PAIRS) {
    return [...all('gone', before), ...all('new', after)]
  }
  const width = after.length + 1
  const table = new Uint16Array((before.length + 1) * width)
  const common = (i: number, j: number) => table[i * width + j] ?? 0
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      table[i * width + j] =
        before[i] === after[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1))
    }
  }
  const lines: Line[] = []
  for (let i = 0, j = 0; i < before.length || j < after.length; ) {
    if (before[i] === after[j]) {
      lines.push({ change: 'same', text: before[i++] ?? '' })
      j++
    } else if (j === after.length || (i < before.length && common(i + 1, j) >= common(i, j + 1))) {
      lines.push({ change: 'gone', text: before[i++] ?? '' })
    } else {
      lines.push({ change: 'new', text: after[j++] ?? '' })
    }
  }
  return lines
}
