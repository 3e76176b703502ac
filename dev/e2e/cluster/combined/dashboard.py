"""The noisy realm's MQTT clients. A panel with a persistent session watches a controller, a sensor and a device on another node."""

import asyncio
import contextlib
import time
from collections.abc import Awaitable
from typing import Self

from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.cluster.combined.client import LOGIN_SECONDS, repeat_login
from e2e.cluster.combined.ledger import MQTT_CLIENT, Action, Panel, Realm, Request, Traffic, Visit
from e2e.cluster.combined.mqtt_client import MQTT, MqttClient, connect
from e2e.mqtt.packets import Message

COMMAND_PAIRS = 6
PAUSE_SECONDS = 0.5
"""A draining node sends a client away only after it has been silent for 250 ms."""
CHANGE_SECONDS = 0.1
"""How long before the panel's subscription the retained value changes."""
SETTLE_SECONDS = 15


class Dashboard:
    def __init__(self, name: str, near: Endpoint, far: Endpoint) -> None:
        self._name, self._near, self._far = name, near, far
        self._publishers = Visit(Realm.NOISY, near.name, MQTT_CLIENT)
        self._seen = Panel(Visit(Realm.NOISY, far.name, MQTT_CLIENT))
        self._steps: list[asyncio.Task[None]] = []
        self._moved = time.monotonic()
        self._panel: MqttClient
        self._controller: MqttClient
        self._sensor: MqttClient
        self._device: MqttClient
        self._reader: asyncio.Task[None]

    @classmethod
    async def open(cls, traffic: Traffic, near: Endpoint, far: Endpoint) -> Self:
        """The panel connects to `far`, and the other clients to `near`."""
        dashboard = cls(f'dashboard{len(traffic.panels)}', near, far)
        await repeat_login(dashboard._log_in, far)
        traffic.panels.append(dashboard._seen)
        traffic.visits.append(dashboard._seen.visit)
        return dashboard

    def start(self) -> None:
        """Starts the three steps whose order the manual promises, unless they have been started before."""
        self._steps = self._steps or [asyncio.create_task(_until_disconnected(step())) for step in (self._command, self._change_value, self._move_device)]

    async def settle(self) -> None:
        """Waits for the steps, and then for the messages that the panel is owed."""
        if self._steps:
            await asyncio.wait(self._steps, timeout=SETTLE_SECONDS)
        for step in self._steps:
            if not step.cancel():
                step.result()
        deadline = time.monotonic() + SETTLE_SECONDS
        while (self._seen.missing_commands or self._seen.is_outdated) and not self._reader.done() and time.monotonic() < deadline:
            await asyncio.sleep(PAUSE_SECONDS)

    async def _log_in(self, far: Endpoint) -> bool:
        try:
            await asyncio.wait_for(self._connect(far), LOGIN_SECONDS)
        except OSError:
            return False
        self._reader = asyncio.create_task(self._read())
        return True

    async def _connect(self, far: Endpoint) -> None:
        self._panel, self._controller, self._sensor, self._device = await asyncio.gather(
            connect(far, Port.NOISY_MQTT, f'{self._name}-panel', persistent=True),
            connect(self._near, Port.NOISY_MQTT, f'{self._name}-controller'),
            connect(self._near, Port.NOISY_MQTT, f'{self._name}-sensor'),
            connect(self._near, Port.NOISY_MQTT, f'{self._name}-device', will=Message(f'{self._name}/live/status', 'offline')))
        await self._panel.subscribe(f'{self._name}/live/#')
        await self._sensor.publish(f'{self._name}/value', 'old', retain=True)

    async def _read(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                if message := await self._panel.receive_message():
                    match message.topic.rpartition('/')[2]:
                        case 'command':
                            self._seen.shown_commands.append(int(message.payload))
                        case 'value':
                            self._seen.shows_new_value = message.payload == 'new'
                        case 'status':
                            self._seen.shown_online.append(message.payload == 'online')
                            if message.payload == 'online':
                                self._seen.online_seconds = time.monotonic() - self._moved
        self._seen.visit.ended = time.monotonic()

    async def _command(self) -> None:
        """Each message with QoS 0 is directly followed by one with QoS 1."""
        topic, commands = f'{self._name}/live/command', self._seen.commands
        for number in range(0, 2 * COMMAND_PAIRS, 2):
            commands += [self._request(), self._request()]
            self._controller.send(MQTT.publish(0, Message(topic, str(number))))
            await _record(commands[-1], self._controller.publish(topic, str(number + 1)))
            await asyncio.sleep(PAUSE_SECONDS)

    async def _change_value(self) -> None:
        topic = f'{self._name}/value'
        self._seen.change = self._request()
        asyncio.get_running_loop().call_later(CHANGE_SECONDS, self._panel.send, MQTT.subscribe(2, topic, 1))
        await _record(self._seen.change, self._sensor.publish(topic, 'new', retain=True))

    async def _move_device(self) -> None:
        """The new connection replaces the old one, whose will is then due."""
        self._moved = time.monotonic()
        old, self._device = self._device, await connect(self._far, Port.NOISY_MQTT, f'{self._name}-device')
        self._device.send(MQTT.publish(0, Message(f'{self._name}/live/status', 'online')))
        old.close()

    def _request(self) -> Request:
        return Request(Action.MQTT_MESSAGE, self._publishers, time.monotonic())


async def _record(request: Request, error: Awaitable[str | None]) -> None:
    request.error = await error
    request.answered = time.monotonic()


async def _until_disconnected(step: Awaitable[None]) -> None:
    with contextlib.suppress(OSError):
        await step
