// Starts examples/delivery with its one command, uses it in Chromium, and kills the node that serves its clients.
import assert from 'node:assert/strict'
import { cpSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { test } from 'node:test'
import { launch } from '../lib/browser.mjs'
import { Customer } from './customer.mjs'
import { DELIVERY, workspace } from './workspace.mjs'

const LOCAL_FILES = /^(node_modules|data|\.venv|bank-offline)$/
const DEAD_LETTERS = 'starling consumer dead-letters'

test('the delivery example keeps delivering when a node is killed', async t => {
  const { folder, openTerminal } = workspace(t, 'delivery')
  cpSync(DELIVERY, folder, { recursive: true, filter: file => !LOCAL_FILES.test(relative(DELIVERY, file)) })
  const example = openTerminal()
  example.start('exec ./start')
  await example.expect('Starting the services')
  await example.expect('Ctrl-C stops everything.')
  const [, url] = example.output.match(/Open (\S+)/)
  const [, node] = example.output.match(/kill -9 (\d+)/)

  for (const file of ['services/delivery.py', 'web/delivery.ts']) {
    const [generated, committed] = [folder, DELIVERY].map(each => readFileSync(join(each, file), 'utf8'))
    assert.equal(committed, generated, `run 'starling generate' again for examples/delivery/${file}`)
  }

  const browser = await launch()
  t.after(() => browser.close())
  const [ada, bob] = [await Customer.open(browser, url), await Customer.open(browser, url)]
  await ada.logIn('ada')
  await bob.logIn('bob', 'a wrong password')
  await bob.sees('The login failed')
  await bob.logIn('bob')
  await ada.sees(/Online: (ada, bob|bob, ada)/)
  await ada.sees('van1')
  await bob.order('Ramen')
  await bob.seesOrder('Ramen', 'placed')

  await ada.order('Pizza')
  process.kill(Number(node), 'SIGKILL')
  await ada.order('Falafel')
  await ada.seesOrder('Pizza', 'delivered')
  await ada.seesOrder('Falafel', 'delivered')
  await bob.page.reload()
  await bob.seesOrder('Ramen', 'delivered')

  assert.deepEqual((await ada.orders()).sort(), ['Falafel', 'Pizza'])
  assert.deepEqual(await bob.orders(), ['Ramen'])
  for (const { page, errors } of [ada, bob]) {
    assert.deepEqual([...errors, ...(await page.getByRole('alert').allTextContents())], [])
  }

  await t.test('it starts again with the dead letter of an order that the bank has failed', async () => {
    const operator = openTerminal()
    await operator.run('touch bank-offline')
    await ada.order('Ramen')
    await operator.run(`until ${DEAD_LETTERS} list delivery billing --node b | grep 'is offline'; do sleep 1; done`)
    await example.stop('SIGTERM')

    const again = openTerminal()
    again.start('rm bank-offline; exec ./start')
    await again.expect('Ctrl-C stops everything.')
    await operator.run(`${DEAD_LETTERS} replay delivery billing --all --node b`)
    await operator.expect('replayed 1')
    await ada.page.reload()
    await ada.seesOrder('Ramen', 'delivered')
    await again.stop('SIGTERM')
  })
})
