// Steps in which the administrator manages MQTT sessions, GraphQL schemas and webhooks.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import mqtt from 'mqtt';
import { a, administer, awaitConverged, MARKUP, PASSWORD, REALM, until } from './cluster.mjs';
import { inspect } from './pages.mjs';

export async function deleteMqttSession(night, publisher) {
  const scanner = await mqtt.connectAsync(`mqtt://${a.mqtt}`, {
    clientId: 'scanner-7', username: 'till', password: PASSWORD, clean: false, reconnectPeriod: 0,
  });
  await scanner.subscribeAsync('com/shop/picks', { qos: 1 });
  await scanner.endAsync();
  await until('an event waits', async () => {
    const [{ online, queued }] = await administer('mqtt.session.list', [REALM]);
    return !online && (queued || !await publisher.publish('com.shop.picks', [7], {}, { acknowledge: true }));
  });

  await night.choose('All integrations');
  await night.follow('MQTT sessions');
  const [[client, user, state, , subscriptions, queued, , oldest]] = await night.rows();
  assert.match(oldest, /^\d/);
  assert.deepEqual([client, user, state, subscriptions, queued > 0], ['scanner-7', 'till', 'offline', '1', true]);
  await inspect(night, 'mqtt');
  await night.follow('scanner-7');
  await night.sees('com/shop/picks');
  await night.press('Delete');
  await night.press('Delete', night.dialog);
  await night.force('Delete');
  await night.sees('This realm has no persistent MQTT sessions.');
}

export async function repairWebhook(night, publisher) {
  let isRepaired = false;
  const receiver = createServer((_, response) => {
    response.writeHead(isRepaired ? 200 : 503, { 'Retry-After': 3600 }).end(isRepaired ? 'thank you' : `down ${MARKUP}`);
  }).listen(0, '127.0.0.1');
  await once(receiver, 'listening');
  try {
    await night.chooseUnused('Webhooks');
    await night.change('Add a webhook', { Name: 'partner', Topic: 'com.shop.shipped', URL: `http://127.0.0.1:${receiver.address().port}/` }, 'Add');
    await night.sees('whsec_');
    await awaitConverged();
    await publisher.publish('com.shop.shipped', [7], {}, { acknowledge: true });
    await night.follow('partner');
    await night.sees(`down ${MARKUP}`);
    await inspect(night, 'webhook');

    isRepaired = true;
    await night.change('Retry now');
    await night.sees('thank you');
    await night.change('Send a test event');
    await night.sees('msg_test_');
    await night.change('Edit', { Key: '{{event.args}}' }, 'Save');
    assert.equal((await administer('consumer.get', [REALM, 'webhook-partner'])).key, '{{event.args}}');
    await night.sees('caught up');
    await night.change('Delete');
    await night.sees('This realm has no webhooks.');
    for (const topic of ['com.shop.shipped', 'webhook.partner.dead_letters']) {
      await administer('history.delete', [REALM, topic], a, { force: true });
    }
  } finally {
    receiver.close();
    receiver.closeAllConnections();
  }
}

export async function editGraphqlSchema(night) {
  const schema = (field) => `type Query {\n  ${field}: Int @call(procedure: "com.shop.price")\n}\n`;
  await night.chooseUnused('GraphQL schemas');
  await night.main.getByRole('button', { name: /^Add a/ }).click();
  await night.fill({ Schema: schema('price') }, night.dialog);
  await night.apply('Load');
  await night.follow('default');
  await night.change('Edit', { Schema: schema('cost') }, 'Save');
  await night.sees('cost: Int');
  await inspect(night, 'graphql');
  assert.equal((await administer('graphql.get', [REALM, 'default'])).schema, schema('cost'));
}
