// A customer's browser, at the page of a project with accounts.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { DEADLINE, eventually } from '../examples/terminal.mjs'

export const PASSWORD = 'open sesame'
const PICTURES = process.env.STARLING_E2E_PICTURES

export class Shopper {
  errors = []

  /** `site` has the browser, the page's `url`, and a `name` for pictures. */
  static async open(site, name, url = site.url) {
    const page = await site.browser.newPage({ ignoreHTTPSErrors: true })
    const shopper = Object.assign(new Shopper(), { site, name, page })
    page.setDefaultTimeout(DEADLINE)
    page.on('pageerror', error => shopper.errors.push(error.message))
    await page.goto(url)
    return shopper
  }

  click(name) {
    return this.page.getByRole('button', { name, exact: true }).click()
  }

  sees(text) {
    return this.page.getByText(text).first().waitFor()
  }

  /** Sends a form, and returns the error that it shows, if any. */
  async attempt(button, fields) {
    for (const [label, value] of Object.entries(fields)) await this.page.getByLabel(label).fill(value)
    const form = await this.page.locator('form').elementHandle()
    await this.click(button)
    await this.page.waitForFunction(form => !form.isConnected || !form.querySelector(':disabled'), form)
    return form.evaluate(form => (form.isConnected ? form.querySelector('[role=alert]').textContent : undefined))
  }

  /** Like `attempt`, but outlasts the rate limit, because all browsers have the same address. */
  async submit(button, fields) {
    let problem
    await eventually(async () => !(problem = await this.attempt(button, fields))?.includes('too many attempts'), () => problem)
    return problem
  }

  get email() {
    return `${this.name.toLowerCase()}@example.com`
  }

  async signUp() {
    await this.click('Create an account')
    assert.equal(await this.submit('Sign up', { Name: this.name, Email: this.email, Password: PASSWORD }), undefined)
    await this.sees('Online:')
  }

  logIn(password = PASSWORD) {
    return this.submit('Log in', { Email: this.email, Password: password })
  }

  async post(text) {
    await this.page.getByLabel('Message').fill(text)
    await this.click('Post')
  }

  async seesList(expected) {
    let shown
    const read = async () => (shown = await this.page.locator('article').allTextContents())
    await eventually(async () => (await read()).join() === expected.map(each => `${each} (mailed)`).join(), () => `the list is ${shown}`)
  }

  seesLoginForm() {
    return this.page.getByRole('heading', { name: 'Log in' }).waitFor()
  }

  /** Records an error if this page or a reloaded one ever shows a login form. */
  async mustStayLoggedIn() {
    await this.page.exposeFunction('reportLogout', () => this.errors.push('logged out'))
    const watch = `new MutationObserver(() => document.querySelector('.login') && reportLogout())
      .observe(document, { childList: true, subtree: true }), undefined`
    await this.page.addInitScript(watch)
    await this.page.evaluate(watch)
  }

  /** Checks that the page fits a phone. With STARLING_E2E_PICTURES, it also saves pictures. */
  async picture(name) {
    for (const width of [390, 1000]) {
      await this.page.setViewportSize({ width, height: 720 })
      assert.equal(await this.page.evaluate('document.documentElement.scrollWidth'), width, `${name} is too wide`)
      if (PICTURES) await this.page.screenshot({ path: join(PICTURES, `${this.site.name} ${width} ${name}.png`) })
    }
  }
}
