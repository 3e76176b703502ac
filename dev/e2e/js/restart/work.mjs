// What each client does here: it calls procedures of its own without pause, some of which never answer, and counts the calls.
import { setTimeout } from 'node:timers/promises';

const BUSY = 20;
const HANGING = 20;
const ECHO_MILLIS = 100;

export class Work {
  #begun = 0;
  #answered = 0;
  #failed = 0;

  /** For each new session: `call` takes the end of a procedure's name and returns a promise. */
  begin(call) {
    for (let each = 0; each < BUSY; each += 1) this.#repeat(call);
    for (let each = 0; each < HANGING; each += 1) this.#count(call('hang'));
    console.log('joined');
  }

  async #repeat(call) {
    while (await this.#count(call('echo')));
  }

  async #count(promise) {
    this.#begun += 1;
    try {
      await promise;
      this.#answered += 1;
      return true;
    } catch {
      this.#failed += 1;
      return false;
    }
  }

  /** Prints the counts for each line of the standard input, and ends the process with it. */
  tell() {
    process.stdin.on('data', () => {
      console.log(JSON.stringify({ answered: this.#answered, failed: this.#failed, open: this.#begun - this.#answered - this.#failed }));
    });
    process.stdin.on('end', () => process.exit());
  }
}

/** The delay keeps calls open without using all CPU. */
export const echo = (result) => setTimeout(ECHO_MILLIS, result);

export const never = () => new Promise(() => {});
