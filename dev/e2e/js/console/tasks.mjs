// The administrator finds a waiting task, cancels it, repairs its failure, holds its procedure, and deletes it.
import { administer, awaitConverged, c, join, MARKUP, REALM, until, wampError } from './cluster.mjs';
import { inspect } from './pages.mjs';

const EXPORT = 'com.shop.export';

export async function repairTask(night, caller) {
  await administer('policy.load', [REALM, { name: 'exports', uri: EXPORT, durable: true }]);
  await awaitConverged();
  const { id } = await until('the task starts', () => caller.call('starling.task.start', [EXPORT, [MARKUP]], { key: 'may' }));

  await night.choose('Tasks');
  await night.sees('blocked');
  await inspect(night, 'tasks');
  await night.follow(id.slice(0, 8));
  await night.sees(`"${MARKUP}"`);
  await night.change('Cancel task');
  await night.sees('wamp.error.canceled');

  const { session: worker, leave } = await join(c, 'orders');
  let isBroken = true;
  await worker.register(EXPORT, (_args, _kwargs, { progress }) => {
    if (isBroken) {
      throw wampError('com.shop.error.archive', 'The archive is full.');
    }
    progress(['first page']);
    return 'orders.csv';
  });
  await night.change('Retry');
  await night.sees('The task failed with', night.problem);
  await night.choose('Tasks');
  await night.main.locator('a.bad[href$="state=failed"]').waitFor();
  await inspect(night, 'tasks-failed');
  await night.follow(id.slice(0, 8));
  await night.sees('The archive is full.', night.problem);
  await inspect(night, 'task-failed');
  isBroken = false;
  await night.press('Retry', night.problem);
  await night.apply('Retry');
  await night.sees('"orders.csv"');
  await night.sees('first page');
  await inspect(night, 'task');
  leave();

  await night.choose('Tasks');
  await night.change('Hold');
  await night.sees(`The tasks of ${EXPORT} are held`);
  await until('the task starts', () => caller.call('starling.task.start', [EXPORT], { key: 'june' }));
  await night.change('Delete finished tasks');
  await night.sees('1 task deleted.');
  await night.change('Cancel unfinished tasks');
  await night.sees('1 task canceled.');
  await night.change('Release all', {}, 'Release');
}
