// Somebody in front of the console.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { consoleUrl, PASSWORD } from './cluster.mjs';

const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** The tabs of each menu entry that has several pages. The entry opens the first. */
const TABS = {
  Clients: ['Sessions', 'Registrations', 'Subscriptions'],
  Contracts: ['Procedures and topics', 'Contract violations'],
  Events: ['Histories', 'Retained events'],
  Consumers: ['Consumers', 'Dead letters'],
  Integrations: ['All integrations'],
  Access: ['Users', 'Groups', 'Grants', 'Sources', 'Tickets', 'Realm settings'],
  Troubleshooting: ['Would it work?', 'Refused logins', 'Lost messages'],
  Traffic: ['What is slow?', 'Who floods?', 'Who calls what?', 'Live trace'],
  Nodes: ['Listeners', 'Replicas', 'Configuration'],
};

export class Person {
  /** What no page may do: fail, break its policy, show an alert, or ask another host. */
  faults = [];

  static async at(browser, url = consoleUrl) {
    const person = new Person(await browser.newPage({ viewport: { width: 1280, height: 800 } }), url);
    await person.page.addInitScript({ path: axe });
    await person.page.goto(url);
    return person;
  }

  constructor(page, url) {
    this.page = page;
    page.setDefaultTimeout(60_000);
    page.on('pageerror', (error) => this.faults.push(error.message));
    page.on('dialog', (dialog) => this.faults.push(`alert ${dialog.message()}`));
    page.on('console', (line) => /Content.Security.Policy|Trusted/i.test(line.text()) && this.faults.push(line.text()));
    page.on('request', (request) => new URL(request.url()).origin === new URL(url).origin || this.faults.push(request.url()));
  }

  async logIn(user, { password = PASSWORD, realm } = {}) {
    await this.fill({ User: user, Password: password });
    if (realm) {
      await this.page.getByText('More').click();
      await this.fill({ Realm: realm });
    }
    await this.press('Log in');
    return this;
  }

  async becomeAdministrator(name) {
    await this.fill({ Name: name, Password: PASSWORD, 'Repeat the password': PASSWORD });
    await this.press('Continue');
  }

  get main() {
    return this.page.getByRole('main');
  }

  get dialog() {
    return this.page.getByRole('dialog');
  }

  get problem() {
    return this.main.getByRole('region', { name: 'Problem' });
  }

  get menu() {
    return this.page.getByRole('navigation', { name: 'Pages', includeHidden: true });
  }

  /** Opens a page by its menu entry and its tab, and waits until the previous page is gone. */
  async choose(name) {
    const [entry, [first]] = Object.entries(TABS).find(([, tabs]) => tabs.includes(name)) ?? [name, [name]];
    const tabs = this.page.getByRole('navigation', { name: entry });
    if (name === first || !await tabs.count()) {
      await this.#leaving(() => this.menu.getByRole('link', { name: entry, exact: true }).click());
    }
    if (name !== first) {
      await this.#leaving(() => tabs.getByRole('link', { name, exact: true }).click());
    }
  }

  /** Opens an integration that has no tab, because it is not in use. */
  async chooseUnused(name) {
    await this.choose('All integrations');
    assert.equal(await this.page.getByRole('navigation').getByRole('link', { name, exact: true }).count(), 0);
    await this.follow(name);
  }

  async follow(name) {
    await this.#leaving(() => this.main.getByRole('link', { name, exact: true }).first().click());
  }

  async go(place) {
    await this.#leaving(() => this.page.evaluate((hash) => void (globalThis.location.hash = hash), `#/${place}`));
  }

  /** The place has to be another one than the present. */
  async #leaving(act) {
    await this.menu.waitFor({ state: 'attached' });
    const before = await this.page.$('main');
    await act();
    await this.page.waitForFunction((main) => !main.isConnected, before);
  }

  press(name, within = this.main) {
    return within.getByRole('button', { name, exact: true }).click();
  }

  async fill(fields, within = this.main) {
    for (const [label, value] of Object.entries(fields)) {
      const field = within.getByLabel(label, { exact: true });
      await (await field.evaluate((element) => element.tagName === 'SELECT') ? field.selectOption(value) : field.fill(value));
    }
  }

  sees(text, within = this.main) {
    return within.getByText(text).first().waitFor();
  }

  /** Fills in the dialog that a button opens, and applies it. */
  async change(opener, fields = {}, verb = opener) {
    await this.press(opener);
    await this.fill(fields, this.dialog);
    await this.apply(verb);
  }

  async apply(verb) {
    await this.press(verb, this.dialog);
    // When other nodes are slow to have the change, the dialog stays with a remark, unless the page takes it away first.
    await this.page.waitForFunction(() => {
      const dialog = globalThis.document.querySelector('dialog');
      if (dialog?.innerText.includes('saved only on this node')) {
        dialog.close();
      }
      return !dialog;
    });
  }

  /** Overrides the refusal that the dialog shows or is about to show, and dismisses the report of the loss. */
  async force(verb) {
    await this.press(`${verb} anyway`, this.dialog);
    await this.page.waitForFunction(() => {
      const dialog = globalThis.document.querySelector('dialog');
      if (dialog?.innerText.includes('Done, with a warning')) {
        dialog.close();
      }
      return !dialog;
    });
  }

  /** Expands the table row that contains a text, and returns its details. */
  async expand(text, within = this.main) {
    await within.getByRole('row').filter({ hasText: text }).first().getByRole('button', { name: 'Details' }).click();
    return within.locator('tr.detail').first();
  }

  /** The texts of the cells of each row of the first table. */
  async rows() {
    await this.main.locator('tbody tr').first().waitFor();
    return this.main.locator('tbody').first().evaluate((body) => [...body.rows].map((row) => [...row.cells].map((cell) => cell.innerText.trim())));
  }
}
