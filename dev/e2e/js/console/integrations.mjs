// Steps in which the administrator manages MQTT sessions and GraphQL schemas.
import assert from 'node:assert/strict';
import mqtt from 'mqtt';
import { a, administer, PASSWORD, REALM, until } from './cluster.mjs';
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
  await night.change('Delete');
  await night.sees('This realm has no persistent MQTT sessions.');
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
