"""A random application meets random faults. SEEDS=10000 runs more of them."""

import logging
import os

import pytest

from simulation import DURABLE, Outcomes, World
from starling_wamp import Gap, Limits, WampError
from starling_wamp._core.messages import CALL, PUBLISH

LIMITS = Limits(queue_count=6, backlog_count=6)


class Trial:
    def __init__(self, seed, starling):
        self.world = World(seed, LIMITS, starling=starling)
        self.starling = starling
        self.chance, self.router, self.engine = self.world.chance, self.world.router, self.world.engine
        self.requests = []
        self.canceled = set()
        self.seen = {}
        self.offers = {}

    def play(self):
        actions = {
            self.request: 20,
            self.emit: 30,
            self.read: 10,
            self.subscribe: 4,
            self.unsubscribe: 2,
            self.toggle_registration: 4,
            self.cancel: 2,
            self.fault: 7,
            self.heal: 4,
        }
        for action in self.chance.choices(list(actions), list(actions.values()), k=250):
            action()
            self.world.run(self.chance.choices([0, 0.02, 0.3, 5, 40], [30, 40, 24, 5, 1])[0])
        self.heal()
        self.world.run(60)
        self.heal()
        for _ in range(40):
            self.world.run(1)
            for reader in self.open_readers():
                self.drain(reader, 100)

    def request(self):
        number, outcomes = len(self.requests), Outcomes()
        code, repeatable = self.chance.choice([(CALL, False), (CALL, True), (PUBLISH, True)])
        request = None
        try:
            request = self.engine.requests.submit(
                code,
                [{'x_id': str(number), 'acknowledge': True}, 'uri', [number]],
                outcomes,
                repeatable=repeatable,
                timeout=self.chance.choice([None, None, 3]),
            )
        except WampError as error:
            outcomes.fail(error)
        self.requests.append((request, code == CALL and repeatable, outcomes))

    def cancel(self):
        if self.requests and not self.requests[-1][2]:
            self.engine.requests.cancel(self.requests[-1][0])
            self.canceled.add(len(self.requests) - 1)

    def emit(self):
        self.router.emit(self.chance.choice([DURABLE, DURABLE, 'plain']))

    def subscribe(self):
        reader = self.engine.subscriptions.open(self.chance.choice([DURABLE, 'plain']), lambda: None)
        reader.feed.reconcile()
        self.seen[reader] = []

    def unsubscribe(self):
        if readers := self.open_readers():
            self.chance.choice(readers).close()

    def read(self):
        for reader in self.open_readers():
            self.drain(reader, self.chance.randrange(8))

    def drain(self, reader, count):
        while count and (item := reader.first()):
            self.seen[reader].append(item if isinstance(item, Gap) else item.args[0])
            reader.remove(item)
            count -= 1

    def toggle_registration(self):
        procedure = self.chance.choice(['first', 'second'])
        if offer := self.offers.pop(procedure, None):
            offer.withdraw()
        else:
            self.offers[procedure] = self.engine.registrations.add(procedure, {}, None)
            self.offers[procedure].reconcile()

    def fault(self):
        world, router = self.world, self.router
        self.chance.choice(
            [
                world.wire.reset,
                world.wire.reset,
                router.end_sessions,
                lambda: router.end_sessions('wamp.close.system_shutdown'),
                lambda: router.revoke(self.chance.choice([DURABLE, 'plain'])),
                lambda: router.refusals.update(
                    {self.chance.choice([DURABLE, 'first', 'uri']): 'wamp.error.unavailable'}
                ),
                lambda: setattr(router, 'evicted', max(0, router.last_event.get(DURABLE, 0) - 2)),
                lambda: setattr(world.wire, 'is_silent', True),
                lambda: setattr(world, 'is_reachable', False),
                lambda: setattr(world, 'swallows_attempts', True),
                lambda: setattr(world, 'token_error', OSError('the issuer is down')),
            ]
        )()

    def heal(self):
        self.world.is_reachable, self.world.swallows_attempts, self.world.token_error = True, False, None
        self.router.refusals.clear()
        if self.engine.connection.state.status == 'connected':
            self.router.end_abandoned_sessions()

    def open_readers(self):
        return [reader for reader in self.seen if not reader.is_closed]

    def check_requests(self):
        for number, (_, may_repeat, outcomes) in enumerate(self.requests):
            runs = self.router.effects.count(number)
            assert runs <= 1 or may_repeat
            assert len(outcomes) == (0 if number in self.canceled else 1)
            for outcome in outcomes:
                if isinstance(outcome, WampError):
                    assert outcome.dispatched == 'unknown' or runs == 0
                else:
                    assert runs >= 1

    def check_events(self):
        for reader, items in self.seen.items():
            last, allowed_jump = None, 0
            is_durable = self.starling and reader.feed.topic == DURABLE
            for item in items:
                if isinstance(item, Gap):
                    assert not is_durable or item.reason == 'expired'
                    allowed_jump = None if allowed_jump is None or item.missed is None else allowed_jump + item.missed
                else:
                    assert last is None or (item > last if allowed_jump is None else item == last + 1 + allowed_jump)
                    last, allowed_jump = item, 0
            if last is not None and allowed_jump == 0 and not reader.is_closed:
                assert last == self.router.last_event[reader.feed.topic]

    def check_router_holds_what_is_wanted(self):
        [session] = self.router.sessions.values()
        assert session.topics == {reader.feed.topic for reader in self.open_readers()}
        assert all(reader.error is None for reader in self.seen)
        # A new registration fails while an abandoned session still holds the procedure, and that is reported.
        assert session.procedures == {name for name, offer in self.offers.items() if offer in self.engine.intents}
        assert {error.uri for error in self.world.failures} <= {'wamp.error.procedure_already_exists'}

    def check_closing(self):
        self.engine.connection.leave()
        self.world.run(3)
        assert self.world.states[-1].status == 'closed'
        assert not self.router.sessions
        assert not any(timer.callback for timer in self.world.client_timers)
        assert not list(self.engine.intents)
        assert self.engine.connection.session is None


@pytest.mark.parametrize('starling', [True, False], ids=['starling', 'another router'])
def test_nothing_is_lost_repeated_or_left_behind(starling, caplog):
    caplog.set_level(logging.ERROR, 'starling_wamp')
    for seed in range(int(os.environ.get('SEEDS', '30' if os.environ.get('STARLING_E2E_SMALL') else '150'))):
        trial = Trial(seed, starling)
        try:
            trial.play()
            trial.check_requests()
            trial.check_events()
            trial.check_router_holds_what_is_wanted()
            trial.check_closing()
            assert not any(state.error and 'violation' in state.error.uri for state in trial.world.states)
        except Exception as error:
            error.add_note(f'seed {seed}')
            raise
