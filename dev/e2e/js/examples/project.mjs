// A project from `starling init`.
import assert from 'node:assert/strict'
import { cpSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT, WORKSPACE, workspace } from './workspace.mjs'

/** The project gets the npm packages of examples/workspace and this suite's dotenv, so the versions must agree. */
export async function init(t, language, options = '') {
  const { folder, openTerminal } = workspace(t, `starter in ${language}${options}`, WORKSPACE)
  for (const stale of ['.package-lock.json', '@starling-wamp']) {
    rmSync(join(folder, 'node_modules', stale), { recursive: true })
  }
  for (const part of ['node_modules/dotenv', 'node_modules/.bin/dotenv']) {
    cpSync(join(ROOT, 'dev/e2e/js', part), join(folder, part), { recursive: true, verbatimSymlinks: true })
  }
  const terminal = openTerminal()
  await terminal.run(`starling init . --language ${language} ${options}`)
  assert.match(terminal.output, /npm start/)
  await terminal.run('PATH=${PATH#*:}; unset STARLING_HOME PYTHONPATH NODE_TEST_CONTEXT; export npm_config_offline=true PIP_NO_INDEX=1')
  return { folder, terminal, openTerminal }
}

/** Also starts a database, and names it in the terminal's DATABASE_URL. */
export async function initWithPostgres(t, language) {
  const project = await init(t, language, '--postgres')
  await project.terminal.run(`. '${WORKSPACE}/database.sh'; PATH='${ROOT}/dev/e2e/target/python-starter/bin':$PATH`)
  const server = project.openTerminal()
  server.start(`. '${WORKSPACE}/database.sh'; serve_database`)
  await server.expect('ready to accept connections')
  t.after(() => rmSync(realpathSync(join(project.folder, 'data/postgres')), { recursive: true }))
  return project
}
