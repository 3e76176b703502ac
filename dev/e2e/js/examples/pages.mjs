// Reads the tutorial as a list of steps. Run this file to copy the example's code into the pages:
//
//   node dev/e2e/js/examples/pages.mjs
//
// A fenced block of `sh` is typed into the reader's terminal, and a block of `text` is the output to expect, in which
// `...` stands for any text. A comment on the line before a block changes its meaning:
//
//   <!-- include FILE -->                  The block is this file of examples/delivery, and the reader saves it.
//   <!-- include FILE without PATTERN -->  The same, without the matches of a regular expression.
//   <!-- include FILE only PATTERN -->     The block has only the matching lines, and the reader edits the file.
//   <!-- include FILE around PATTERN -->   The block has the lines around the first match, up to the empty lines.
//   <!-- save FILE -->                     The block is an earlier version of a file, which the example does not have.
//   <!-- terminal NAME -->                 The command runs in its own terminal, and replaces the one that ran there.
//   <!-- repeat -->                        The reader repeats the command until it prints the expected output.
//   <!-- skip -->                          The command downloads something, so the test does not run it.
//
// Three comments stand alone: `browser ACTION ARGUMENTS` uses the page, `kill NAME` kills a terminal's command, and
// `copy FILE` saves a file of the example that the page only links to.
//
// The recipes use only `include`, with the files of examples/workspace. clients/python/tests/test_manual.py runs
// the recipes that are written in Python. The accounts recipe quotes the starter, and ../accounts runs it. The
// devices recipe shows examples/devices, and devices.test.mjs runs it. ../accounts/devices.test.mjs applies its blocks
// marked `edit FILE` to a starter project. These are diffs, whose parts are separated by `...`.
// ../../pages/test_existing_backend.py runs its recipe, which uses `save` and `terminal`.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { DELIVERY, DEVICES, ROOT, WORKSPACE } from './workspace.mjs'

const TUTORIAL = join(ROOT, 'docs/tutorial')
const RECIPES = join(ROOT, 'docs/recipes')
export const ACCOUNTS_RECIPE = join(RECIPES, 'accounts.md')
const ACCOUNTS_STARTER = join(ROOT, 'distribution/src/main/dist/starter/accounts/common')
const STEP = /^(?:<!-- (?<action>\w+) ?(?<argument>.*) -->\n)?```(?<language>\w+)\n(?<text>[^]*?)^```$|^<!-- (?<alone>\w+) (?<rest>.*) -->$/gm

/** Returns the paths of the tutorial's pages, in the order of its table of contents. */
export function tutorialPages() {
  const contents = readFileSync(join(TUTORIAL, 'README.md'), 'utf8')
  const links = [...contents.matchAll(/^\d+\. \[.*?\]\((.*?)\)/gm)].map(([, link]) => link)
  return ['README.md', ...links].map(page => join(TUTORIAL, page))
}

/** Returns the paths of all pages that show an example's code. */
export function pagesWithCode() {
  const recipes = readdirSync(RECIPES).filter(page => page.endsWith('.md'))
  return [...tutorialPages(), ...recipes.map(page => join(RECIPES, page))]
}

export function stepsOf(page) {
  return [...readFileSync(page, 'utf8').matchAll(STEP)].map(({ groups }) => ({
    action: groups.action ?? groups.alone ?? groups.language,
    argument: groups.argument ?? groups.rest,
    text: groups.text,
  }))
}

/** Returns the file that an `include` names, what the reader saves in it, and what the page shows of it. */
export function included(argument, example = DELIVERY) {
  const [, file, filter, pattern] = argument.match(/^(\S+)(?: (without|only|around) (.+))?$/)
  const source = readFileSync(join(example, file), 'utf8')
  const saved = filter === 'without' ? source.replace(new RegExp(pattern, 'g'), '') : source
  const excerpt = { only: new RegExp(`.*${pattern}.*\n`, 'g'), around: new RegExp(`^(?:.+\n)*.*${pattern}.*\n(?:.+\n)*`, 'm') }[filter]
  const shown = excerpt ? source.match(excerpt).join('') : saved
  return { file, saved, shown }
}

/** Returns the text of a page with the example's current code. */
export function updated(page) {
  const ofRecipe = { 'accounts.md': ACCOUNTS_STARTER, 'devices.md': DEVICES }[basename(page)] ?? WORKSPACE
  const example = page.startsWith(RECIPES) ? ofRecipe : DELIVERY
  return readFileSync(page, 'utf8').replace(STEP, (step, action, argument, language) =>
    action === 'include' ? `<!-- include ${argument} -->\n\`\`\`${language}\n${included(argument, example).shown}\`\`\`` : step,
  )
}

if (process.argv[1] === import.meta.filename) {
  for (const page of pagesWithCode()) writeFileSync(page, updated(page))
}
