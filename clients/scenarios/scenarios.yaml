# What every client library must do. README.md explains the steps, and docs/internals/client-behavior.md has the rules.

# Logins

- name: password_as_ticket
  rules: [L1]
  steps:
    - connect: {login: {method: ticket, authid: ann, secret: open sesame}}

- name: wampcra
  rules: [L1]
  steps:
    - connect: {login: {method: wampcra, authid: ann, secret: open sesame}}

- name: cryptosign
  rules: [L1]
  steps:
    - connect: {login: {method: cryptosign, authid: kim, secret: '0707070707070707070707070707070707070707070707070707070707070707'}}

- name: wrong_password
  rules: [L3]
  steps:
    - connect: {login: {method: ticket, authid: $play, secret: guess}, expect: {error: {uri: wamp.error.authentication_denied}}}

- name: token_renewal
  rules: [L2, L4]
  steps:
    - tokens: {lifetime: 30}
    - connect: {}
    - tokens: {lifetime: 3600}
    - client.subscribe: {handle: news, topic: app.$play.news}
    - start_stream: app.$play.news
    - outlive_first_token: 3
    - check_stream: {handles: [news]}
    - client.saw: {type: disconnected, times: 0}

- name: token_expiry
  rules: [L2, L5, E2]
  nodes: [a, b, c]
  steps:
    - tokens: {lifetime: 20}
    - connect: {}
    - tokens: {withhold: true}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - client.sees: {type: disconnected}
    - stream_advances: 5
    - tokens: {lifetime: 3600}
    - check_stream: {handles: [orders]}

- name: node_waits_for_its_cluster
  rules: [C1]
  nodes: [empty, c]
  steps:
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - fault: outage
    - end_session:
    - admit: [empty]
    - last: 3
    - fault: restore
    - peer.call: {procedure: app.$play.echo, args: [1], until: {result: {value: 1}}}
    - client.saw: {type: failed, times: 0}

- name: starts_before_its_router
  rules: [C11]
  steps:
    - fault: outage
    - connect: {as: connecting}
    - await_refusals: 3
    - fault: restore
    - finish: {command: connecting}
    - client.state: {until: {result: {status: connected, has_error: false}}}

- name: state_shows_an_outage
  rules: [C12]
  steps:
    - connect: {}
    - fault: outage
    - await_refusals: 2
    - client.state: {expect: {result: {status: reconnecting, has_error: true}}}
    - fault: restore
    - client.state: {until: {result: {status: connected, has_error: false}}}

- name: unknown_realm
  rules: [C11, L7]
  steps:
    - connect: {realm: misspelled, expect: {error: {uri: wamp.error.no_such_realm}}}

- name: realm_returns
  rules: [L7]
  steps:
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - fault: outage
    - end_session:
    - hide_realm: 3
    - peer.call: {procedure: app.$play.echo, args: [1], until: {result: {value: 1}}}

- name: authorizer_restarts
  rules: [C10]
  steps:
    - connect: {login: {method: ticket, authid: guest_$driver, secret: open sesame}}
    - client.subscribe: {handle: news, topic: app.$play.news, as: subscribing}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo, as: registering}
    - client.call: {procedure: app.$play.echo, expect: {error: {uri: wamp.error.authorization_failed}}}
    - peer.register: {handle: authorizer, procedure: app.authorize.$driver, behavior: allow}
    - finish: {command: subscribing}
    - finish: {command: registering}
    - peer.publish: {topic: app.$play.news, args: [1]}
    - client.sees: {type: event, handle: news, args: [1]}

# Slow connections. Each transfer takes longer than a connection may be silent.

- name: slow_download
  rules: [C9]
  steps:
    - connect: {}
    - client.subscribe: {handle: news, topic: app.$play.news}
    - fault: throttle
    - peer.publish: {topic: app.$play.news, padding: 240000}
    - client.sees: {type: event, handle: news}
    - client.saw: {type: disconnected, times: 0}

- name: slow_upload
  rules: [C9]
  steps:
    - connect: {}
    - fault: throttle
    - client.publish: {topic: app.$play.news, padding: 240000}
    - client.saw: {type: disconnected, times: 0}

- name: dropped_events
  rules: [E8]
  alone: true
  steps:
    - connect: {}
    - client.subscribe: {handle: news, topic: app.$play.news}
    - fault: pause
    - flood: {topic: app.$play.news, events: 50}
    - fault: restore
    - client.sees: {type: gap, handle: news}
    - account_for: {handle: news, events: 50}

# Calls and publications

- name: calls
  rules: [R1, R6]
  steps:
    - peer.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - peer.register: {handle: fail, procedure: app.$play.fail, behavior: fail}
    - peer.register: {handle: count, procedure: app.$play.count, behavior: count}
    - connect: {}
    - client.call:
        procedure: app.$play.echo
        args: [&values [2147483648, 4294967296, 9007199254740991, 12345678.5, 0.0005, null, [], {}, true, "Grüße \U0001F426"]]
        expect: {result: {value: *values}}
    - client.call: {procedure: app.$play.fail, args: [sold out], expect: {error: {uri: app.error.refused}}}
    - client.call: {procedure: app.$play.absent, expect: {error: {uri: wamp.error.no_such_procedure, dispatched: 'no'}}}
    - client.call: {procedure: app.$play.count, args: [3], progress: true, expect: {result: {progress: [1, 2, 3]}}}

- name: invocations
  rules: [P1, P2, R6]
  steps:
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - client.register: {handle: fail, procedure: app.$play.fail, behavior: fail}
    - client.register: {handle: count, procedure: app.$play.count, behavior: count}
    - client.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - peer.call: {procedure: app.$play.echo, args: [*values], expect: {result: {value: *values}}}
    - peer.call: {procedure: app.$play.fail, args: [sold out], expect: {error: {uri: wamp.error.runtime_error}}}
    - peer.call: {procedure: app.$play.count, args: [3], progress: true, expect: {result: {progress: [1, 2, 3]}}}
    - peer.call: {procedure: app.$play.hang, as: slow}
    - client.sees: {type: invoked, handle: hang}
    - peer.cancel: {command: slow}
    - client.sees: {type: interrupted, handle: hang}

- name: exception_messages_stay_in_the_service
  rules: [P1]
  steps:
    - connect: {}
    - client.register: {handle: fail, procedure: app.$play.fail, behavior: fail}
    - client.register: {handle: relay, procedure: app.$play.relay, behavior: relay}
    - peer.call: {procedure: app.$play.fail, args: [secret], expect: {error: {message: the procedure failed}}}
    - peer.call: {procedure: app.$play.fail, args: [secret], options: {x_consumer: true}, expect: {error: {message: the procedure failed}}}
    - peer.call: {procedure: app.$play.relay, args: [app.$play.secret, 1], expect: {error: {message: the procedure failed}}}

- name: error_messages_on_request
  rules: [P1]
  steps:
    - connect: {error_messages: true}
    - client.register: {handle: fail, procedure: app.$play.fail, behavior: fail}
    - peer.call: {procedure: app.$play.fail, args: [sold out], expect: {error: {uri: wamp.error.runtime_error, message: sold out}}}

- name: workers_report_exception_messages
  rules: [P1]
  steps:
    - make_durable: {uri: app.$play.task, tasks: {attempts: 1}}
    - connect: {login: {method: ticket, authid: ann, secret: open sesame}}
    - client.register: {handle: task, procedure: app.$play.task, behavior: fail}
    - client.start_task: {procedure: app.$play.task, args: [sold out], key: only, until: {result: {}}}
    - client.find_task: {handle: only, procedure: app.$play.task}
    - client.follow_task: {handle: only, expect: {error: {message: sold out}}}
    - client.register: {handle: consumer, procedure: app.$play.consume, behavior: fail}
    - peer.subscribe: {handle: letters, topic: durable.$play.dead}
    - client.call:
        procedure: starling.consumer.create
        args: [{name: $play, topic: durable.$play.orders, procedure: app.$play.consume, start: earliest, attempts: 1, dead_letter: durable.$play.dead}]
    - peer.publish: {topic: durable.$play.orders, args: [sold out]}
    - peer.sees: {handle: letters, kwargs: {dead_letter: {message: 'wamp.error.runtime_error: sold out'}}}

- name: closing_drains
  rules: [D1]
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.register: {handle: relay, procedure: app.$play.relay, behavior: relay}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - peer.call: {procedure: app.$play.relay, args: [app.$play.hang, 7], as: running}
    - peer.sees: {type: invoked, handle: hang}
    - client.close: {as: closing}
    - peer.call: {procedure: app.$play.echo, args: [1], until: {error: {uri: wamp.error.no_such_procedure}}}
    - peer.release: {}
    # A stalled machine can use up the five seconds for which the client waits.
    - finish: {command: running, expect: {result: {value: 7}}, unless_late: {since: closing, seconds: 5}}
    - finish: {command: closing}

- name: closing_publishes
  rules: [D4]
  alone: true
  steps:
    - peer.subscribe: {handle: news, topic: app.$play.news}
    - connect: {}
    - fault: drop_responses
    - client.close: {publish: {topic: app.$play.news, count: 100}, as: closing}
    - peer.sees: {type: event, handle: news, args: [100]}
    # The client must reconnect to get its acknowledgements.
    - fault: reset
    - finish: {command: closing, unless_late: {since: closing, seconds: 5}}
    - peer.saw: {type: event, times: 100}

- name: closing_handles_events
  rules: [D4]
  alone: true
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.subscribe: {handle: news, topic: app.$play.news, relay: app.$play.hang}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - peer.publish: {topic: app.$play.news, args: [1]}
    - peer.publish: {topic: app.$play.news, args: [2]}
    - peer.sees: {type: invoked, handle: hang, args: [1]}
    # The answer to this call follows both events.
    - client.call: {procedure: app.$play.absent, expect: {error: {}}}
    - client.close: {as: closing}
    - peer.call: {procedure: wamp.registration.lookup, args: [app.$play.echo], until: {result: {value: null}}}
    - peer.release: {all: true}
    - finish: {command: closing}
    - peer.saw: {type: invoked, handle: hang, times: 2, unless_late: {since: closing, seconds: 5}}

- name: idempotent_call_outlives_session
  rules: [R8]
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.call: {procedure: app.$play.hang, args: [7], idempotent: true, as: slow}
    - peer.sees: {type: invoked, handle: hang}
    - end_session:
    - peer.sees: {type: invoked, handle: hang}
    - peer.release: {}
    - finish: {command: slow, expect: {result: {value: 7}}}

- name: crashed_worker
  rules: [P3]
  steps:
    - connect: {}
    - client.register: {handle: hang, procedure: app.$play.work, behavior: hang, invoke: roundrobin}
    - peer.call: {procedure: app.$play.work, args: [7], idempotent: true, as: work}
    - client.sees: {type: invoked, handle: hang}
    - fault: outage
    - peer.register: {handle: echo, procedure: app.$play.work, behavior: echo, invoke: roundrobin}
    - finish: {command: work, expect: {result: {value: 7}}}
    - fault: restore
    - client.sees: {type: interrupted, handle: hang}

- name: cancellation
  rules: [R7]
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.call: {procedure: app.$play.hang, as: slow}
    - peer.sees: {type: invoked, handle: hang}
    - client.cancel: {command: slow}
    - finish: {command: slow, expect: {error: {}}}
    - peer.sees: {type: interrupted, handle: hang}

- name: oversized_message
  rules: [R5]
  steps:
    - peer.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - connect: {}
    - client.call: {procedure: app.$play.echo, padding: 300000, expect: {error: {dispatched: 'no'}}}
    - client.call: {procedure: app.$play.echo, args: [1], expect: {result: {value: 1}}}
    - client.saw: {type: disconnected, times: 0}

- name: call_survives_resumption
  rules: [C4]
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.call: {procedure: app.$play.hang, args: [7], as: slow}
    - peer.sees: {type: invoked, handle: hang}
    - fault: outage
    - client.sees: {type: disconnected}
    - peer.release: {}
    - fault: restore
    - finish: {command: slow, expect: {result: {value: 7}}}
    - peer.saw: {type: invoked, times: 1}

- name: call_in_a_lost_session
  rules: [R1, R2]
  steps:
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - peer.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - connect: {}
    - client.call: {procedure: app.$play.hang, as: slow}
    - peer.sees: {type: invoked, handle: hang}
    - fault: outage
    - client.sees: {type: disconnected}
    - end_session:
    - fault: restore
    - finish: {command: slow, expect: {error: {dispatched: unknown}}}
    - client.call: {procedure: app.$play.echo, args: [1]}
    - peer.saw: {type: invoked, handle: hang, times: 1}

- name: offline_queue
  rules: [R4, C5]
  steps:
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - fault: outage
    - client.sees: {type: disconnected}
    - end_session:
    # The client calls its own procedure, which fails unless it restores the registration first.
    - client.call: {procedure: app.$play.echo, args: [1], as: queued}
    - fault: restore
    - finish: {command: queued, expect: {result: {value: 1}}}
    - client.saw: {type: invoked, times: 1}

- name: publication_without_acknowledgement
  rules: [R3]
  steps:
    - peer.subscribe: {handle: orders, topic: durable.$play.orders}
    - connect: {}
    - fault: drop_responses
    - client.publish: {topic: durable.$play.orders, args: [1], as: first}
    - peer.sees: {type: event, handle: orders, args: [1]}
    - fault: outage
    - end_session:
    - fault: restore
    - finish: {command: first}
    - client.publish: {topic: durable.$play.orders, args: [2]}
    - peer.sees: {type: event, handle: orders, args: [2]}
    - peer.saw: {type: event, args: [1], times: 1}

# Call policies. With `invoke: first`, the peer gets every call unless the policy chooses the client's own registration.

- name: ejection
  rules: [R9]
  steps:
    - load_policy: {uri: app.$play.work, eject: {failures: 3, time: 1h, max_time: 1h, min_timeout: 100ms}}
    - peer.register: {handle: hang, procedure: app.$play.work, behavior: hang, invoke: first}
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.work, behavior: echo, invoke: first}
    - client.call: {procedure: app.$play.work, args: [1], timeout: 0.3, expect: {error: {uri: wamp.error.timeout}}}
    - client.call: {procedure: app.$play.work, args: [2], timeout: 0.3, until: {result: {value: 2}}}
    - client.call: {procedure: app.$play.work, args: [3], expect: {result: {value: 3}}}

- name: circuit_breaker
  rules: [R9]
  steps:
    - peer.register: {handle: hang, procedure: app.guarded.$play, behavior: hang}
    - connect: {}
    # Each call arrives half a second late, so a client that cancels at its own deadline never opens the breaker.
    - fault: throttle
    - client.call: {procedure: app.guarded.$play, padding: 6000, timeout: 1, until: {error: {uri: wamp.error.unavailable, dispatched: 'no'}}}

- name: waiting_call
  rules: [R1, R9]
  steps:
    - load_policy: {uri: app.$play.work, wait: 5m}
    - connect: {}
    - client.call: {procedure: app.$play.work, args: [1], as: patient}
    - client.call: {procedure: app.$play.work, args: [2], timeout: 0.3, until: {error: {uri: wamp.error.timeout, dispatched: 'no'}}}
    - peer.register: {handle: echo, procedure: app.$play.work, behavior: echo}
    - finish: {command: patient, expect: {result: {value: 1}}}

- name: retry_by_policy
  rules: [O1]
  steps:
    - load_policy: {uri: app.$play.work, retries: {attempts: 1}}
    - peer.register: {handle: busy, procedure: app.$play.work, behavior: decline, invoke: first}
    - connect: {}
    - client.register: {handle: echo, procedure: app.$play.work, behavior: echo, invoke: first}
    - client.call: {procedure: app.$play.work, args: [1], idempotent: true, expect: {result: {value: 1}}}
    - peer.saw: {type: invoked, handle: busy, times: 1}

- name: canary
  rules: [O1]
  steps:
    - load_policy: {uri: app.$play.work, split: {label: version, weights: {v2: 100}}}
    - peer.register: {handle: old, procedure: app.$play.work, behavior: fail, invoke: first}
    - connect: {}
    - client.register: {handle: new, procedure: app.$play.work, behavior: echo, invoke: first, options: {x_labels: {version: v2}}}
    - client.call: {procedure: app.$play.work, args: [1], expect: {result: {value: 1}}}

# Subscriptions and registrations

- name: restoration
  rules: [C1, C5, C6, E4]
  steps:
    - connect: {}
    - client.subscribe: {handle: news, topic: app.$play.news., match: prefix}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - end_session:
    - client.sees: {type: gap, handle: news}
    - client.call: {procedure: app.$play.echo, args: [1], expect: {result: {value: 1}}}
    - peer.publish: {topic: app.$play.news.sports, args: [1]}
    - client.sees: {type: event, handle: news, topic: app.$play.news.sports, args: [1]}
    - client.unregister: {handle: echo}
    - peer.call: {procedure: app.$play.echo, args: [2], expect: {error: {uri: wamp.error.no_such_procedure}}}

- name: two_handles_on_one_topic
  rules: [C6, E5]
  steps:
    - connect: {}
    - client.subscribe: {handle: first, topic: durable.$play.orders}
    - client.subscribe: {handle: second, topic: durable.$play.orders}
    - peer.publish: {topic: durable.$play.orders, args: [1]}
    - client.sees: {type: event, handle: first, args: [1]}
    - client.sees: {type: event, handle: second, args: [1]}
    - end_session:
    - client.sees: {type: disconnected}
    - client.sees: {type: connected}
    - client.unsubscribe: {handle: first}
    - peer.publish: {topic: durable.$play.orders, args: [2]}
    - client.sees: {type: event, handle: second, args: [2]}
    - client.saw: {type: event, handle: first, times: 1}
    - client.saw: {type: event, handle: second, times: 2}

- name: last_events_then_live_and_older
  rules: [H1]
  nodes: [a, b, c]
  steps:
    - connect: {}
    - peer.publish: {topic: durable.$play.chat, args: [1]}
    - peer.publish: {topic: durable.$play.chat, args: [2]}
    - peer.publish: {topic: durable.$play.chat, args: [3]}
    - client.subscribe: {handle: plain, topic: durable.$play.chat}
    - client.history: {handle: chat, topic: durable.$play.chat, last: 2, expect: {result: {values: [2, 3], has_older: true}}}
    - client.publish: {topic: durable.$play.chat, args: [4]}
    - client.follow: {handle: chat}
    - client.sees: {type: event, handle: chat, args: [4]}
    - peer.publish: {topic: durable.$play.chat, args: [5]}
    - client.sees: {type: event, handle: plain, args: [5]}
    - end_session:
    - peer.publish: {topic: durable.$play.chat, args: [6]}
    - client.sees: {type: event, handle: chat, args: [6]}
    - client.older: {handle: chat, expect: {result: {values: [1], has_older: false}}}
    - client.saw: {type: event, handle: chat, times: 3}

- name: two_positions_in_one_topic
  rules: [H2]
  steps:
    - connect: {}
    - peer.publish: {topic: durable.$play.orders, args: [1], retain: true}
    - peer.publish: {topic: durable.$play.orders, args: [2], retain: true}
    - client.subscribe: {handle: live, topic: durable.$play.orders}
    - client.subscribe: {handle: all, topic: durable.$play.orders, after: earliest, retained: true}
    - client.sees: {type: event, handle: all, args: [1]}
    - end_session:
    - peer.publish: {topic: durable.$play.orders, args: [3]}
    - client.sees: {type: event, handle: live, args: [3]}
    - client.unsubscribe: {handle: live}
    - peer.publish: {topic: durable.$play.orders, args: [4]}
    - client.sees: {type: event, handle: all, args: [4]}
    - client.saw: {type: event, handle: live, times: 1}
    - client.saw: {type: event, handle: all, times: 4}

- name: load_then_follow
  rules: [H3]
  steps:
    - connect: {}
    - client.subscribe: {handle: board, topic: app.$play.tasks, load: app.$play.load}
    - peer.publish: {topic: app.$play.tasks, args: [1]}
    - client.sees: {type: loading, handle: board}
    - client.sees: {type: loading, handle: board}  # The first attempt has found no procedure.
    - peer.register: {handle: load, procedure: app.$play.load, behavior: echo}
    - client.sees: {type: loaded, handle: board}
    - client.sees: {type: event, handle: board, args: [1]}
    - end_session:
    - client.sees: {type: gap, handle: board}
    - client.sees: {type: loading, handle: board}
    - peer.publish: {topic: app.$play.tasks, args: [2]}
    - client.sees: {type: loaded, handle: board}
    - client.sees: {type: event, handle: board, args: [2]}

- name: retained_event
  rules: [E6]
  steps:
    - peer.publish: {topic: app.$play.price, args: [12], retain: true}
    - connect: {}
    - client.subscribe: {handle: price, topic: app.$play.price, retained: true}
    - client.sees: {type: event, handle: price, args: [12]}
    - fault: outage
    - end_session:
    - peer.publish: {topic: app.$play.price, args: [13], retain: true}
    - fault: restore
    - client.sees: {type: event, handle: price, args: [13]}

- name: presence
  rules: [S1]
  needs: presence
  steps:
    - peer.call: {procedure: starling.presence.join, args: [app.$play.room, {color: blue}]}
    - connect: {}
    - client.enter: {handle: room, topic: app.$play.room, state: {color: red}}
    - client.sees: {type: members, handle: room, users: {peer: [{color: blue}], $play: [{color: red}]}}
    - fault: outage
    - end_session:
    - peer.call: {procedure: starling.presence.leave, args: [app.$play.room]}
    - peer.call: {procedure: starling.presence.get, args: [app.$play.room], until: {result: {value: {count: 0}}}}
    - fault: restore
    - client.sees: {type: members, handle: room, users: {$play: [{color: red}]}}

# Faults while numbered events flow

- name: reset
  rules: [C1, C4]
  nodes: [a, b, c]
  steps:
    - admit: [c]
    - connect: {}
    # The topic is not durable, so only resumption can recover its events.
    - client.subscribe: {handle: news, topic: app.$play.news}
    - start_stream: app.$play.news
    - client.sees: {type: event, handle: news, args: [3]}
    - admit: [a, b]
    - fault: drop_responses
    - stream_advances: 3
    - fault: reset
    - check_stream: {handles: [news]}

- name: lost_session_before_the_first_event
  rules: [E1, E2]
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - fault: outage
    - end_session:
    - start_stream: durable.$play.orders
    - stream_advances: 5
    - fault: restore
    - check_stream: {handles: [orders]}

- name: outage
  rules: [C1, E2]
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: orders, args: [3]}
    - fault: outage
    - last: 20
    - fault: restore
    - check_stream: {handles: [orders]}

- name: silent_connection
  rules: [C3, E2]
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: orders, args: [3]}
    - fault: silence
    - client.sees: {type: disconnected}
    - check_stream: {handles: [orders]}

- name: stalled_attempt
  rules: [C2, E2]
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - fault: stall
    - fault: reset
    - check_stream: {handles: [orders]}

- name: evicted_events
  rules: [E3]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: evicting.$driver}
    - start_stream: evicting.$driver
    - client.sees: {type: event, handle: orders, args: [2]}
    - fault: outage
    - end_session:
    - stream_advances: 30
    - fault: restore
    - client.sees: {type: gap, handle: orders}
    - check_stream: {handles: [orders], gap: true}

- name: gap_in_a_quiet_topic
  rules: [E3]
  steps:
    - connect: {}
    - client.subscribe: {handle: quiet, topic: evicting.$driver.quiet}
    - client.subscribe: {handle: busy, topic: evicting.$driver.busy}
    - start_stream: evicting.$driver.busy
    - client.sees: {type: event, handle: busy, args: [2]}
    - fault: outage
    - end_session:
    - peer.publish: {topic: evicting.$driver.quiet, args: [1]}
    - stream_advances: 30
    - fault: restore
    - client.sees: {type: gap, handle: quiet}
    - client.saw: {type: event, handle: quiet, times: 0}

- name: frozen_process
  rules: [C3, E2]
  alone: true
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: orders, args: [3]}
    - process: freeze
    - last: 21
    - process: thaw
    - check_stream: {handles: [orders]}
    - client.saw: {type: disconnected, times: 0}

- name: reload_with_a_saved_position
  rules: [E1]
  alone: true
  nodes: [a, b, c]
  steps:
    - connect: {}
    - client.subscribe: {handle: before, topic: durable.$play.orders}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: before, args: [3]}
    - process: reload
    - stream_advances: 3
    - connect: {}
    - client.subscribe: {handle: after, topic: durable.$play.orders, after: saved}
    - check_stream: {handles: [before, after]}

- name: map_writes
  rules: [M1, M3]
  nodes: [a]
  steps:
    - connect: {}
    - client.subscribe: {handle: events, topic: app.$play., match: prefix}
    - client.watch: {handle: map, topic: app.$play.}
    - client.sees: {handle: map, status: live, values: {}}
    - client.write: {handle: map, topic: app.$play.a, args: [5], revision: 5, expect: {result: {value: 5}}}
    - client.watch: {handle: second, topic: app.$play.}
    - client.sees: {handle: second, status: live, values: {app.$play.a: 5}}
    - client.write: {handle: map, topic: app.$play.a, revision: 6, expect: {result: {value: null}}}
    - client.write: {handle: map, topic: app.$play.a, args: [5], revision: 5, expect: {error: {uri: starling.error.stale_revision}}}
    - client.write: {handle: map, topic: app.$play.b, args: [1], ttl: 1}
    - client.write: {handle: map, topic: app.$play.c, args: [2]}
    - client.sees: {handle: second, status: live, values: {app.$play.c: 2}}
    - client.sees: {handle: events, args: [2]}
    - client.saw: {type: event, times: 3}

- name: writes_without_a_map
  rules: [M3, M4]
  nodes: [a]
  steps:
    - connect: {}
    - client.write: {topic: app.$play.a, args: [5], revision: 5}
    - client.write: {topic: app.$play.a, args: [4], revision: 4, expect: {error: {uri: starling.error.stale_revision}}}
    - client.write: {topic: app.$play.b, args: [1], revision: 1}
    - client.write: {topic: app.$play.b, revision: 2}
    - client.write: {topic: app.$play.b, args: [1], revision: 1, expect: {error: {uri: starling.error.stale_revision}}}
    - client.write: {topic: app.$play.c, args: [2], ttl: 1, stored: false}
    - client.watch: {handle: map, topic: app.$play.}
    - client.sees: {handle: map, status: live, values: {app.$play.a: 5}}
    - client.write: {topic: app.$play.a, args: [6]}
    - client.sees: {handle: map, status: live, values: {app.$play.a: 6}}

- name: map_after_lost_session
  rules: [M1, M2]
  nodes: [b]
  steps:
    - peer.publish: {topic: app.$play.a, args: [1], retain: true}
    - peer.publish: {topic: app.$play.b, args: [1], retain: true}
    - connect: {}
    - client.watch: {handle: map, topic: app.$play.}
    - client.sees: {handle: map, status: live, values: {app.$play.a: 1, app.$play.b: 1}}
    - fault: outage
    - client.sees: {handle: map, status: stale}
    - peer.publish: {topic: app.$play.a, args: [2], retain: true}
    - fault: restore
    - client.sees: {handle: map, status: live, values: {app.$play.a: 2, app.$play.b: 1}}
    - fault: outage
    - end_session:
    - peer.call: {procedure: starling.retained.clear, args: [app.$play.b]}
    - fault: restore
    - client.sees: {handle: map, status: live, values: {app.$play.a: 2}}

- name: map_with_concurrent_writers
  rules: [M1]
  nodes: [a]
  steps:
    - connect: {}
    - client.watch: {handle: map, topic: app.$play.}
    - race: {handle: map, prefix: app.$play., topics: 30}

- name: task_start_without_answer
  rules: [T1]
  steps:
    - make_durable: app.$play.task
    - connect: {}
    - peer.register: {handle: worker, procedure: app.$play.task, behavior: echo}
    # This task shows that the policy has reached the node that runs the tasks.
    - client.start_task: {procedure: app.$play.task, args: [1], key: first, until: {result: {}}}
    - client.start_task: {procedure: app.$play.task, args: [2], key: first, expect: {error: {uri: starling.error.key_conflict}}}
    - fault: drop_responses
    - client.start_task: {procedure: app.$play.task, args: [2], as: starting}
    - peer.sees: {type: invoked, handle: worker, args: [2]}
    - fault: outage
    - end_session:
    - fault: restore
    - finish: {command: starting}
    - client.find_task: {handle: task, procedure: app.$play.task, expect: {result: {count: 2}}}
    - client.follow_task: {handle: task, expect: {result: {value: 2}}}

- name: task_outlives_session
  rules: [T2, T4]
  steps:
    - make_durable: app.$play.task
    - connect: {}
    - client.register: {handle: worker, procedure: app.$play.task, behavior: resume, invoke: roundrobin}
    - client.start_task: {procedure: app.$play.task, key: only, until: {result: {}}}
    - client.find_task: {handle: task, procedure: app.$play.task}
    - client.follow_task: {handle: task, as: following}
    - client.sees: {handle: task, state: running, output: [saved, discarded]}
    - end_session:
    - client.sees: {handle: task, state: completed, output: [saved, resumed]}
    - finish: {command: following, expect: {result: {value: 7}}}

- name: task_is_canceled
  rules: [T3]
  steps:
    - make_durable: app.$play.task
    - connect: {}
    - client.register: {handle: worker, procedure: app.$play.task, behavior: resume, invoke: roundrobin}
    - client.start_task: {procedure: app.$play.task, key: only, until: {result: {}}}
    - client.find_task: {handle: task, procedure: app.$play.task}
    - client.follow_task: {handle: task, as: following}
    - client.sees: {handle: task, state: running, output: [saved, discarded]}
    - client.cancel_task: {handle: task, expect: {result: {state: canceled}}}
    - client.sees: {type: interrupted, handle: worker}
    - finish: {command: following, expect: {error: {uri: wamp.error.canceled}}}

- name: register_options
  rules: [O1]
  steps:
    - connect: {}
    - client.register: {handle: plain, procedure: app.$play.plain, behavior: caller}
    - peer.call: {procedure: app.$play.plain, expect: {result: {value: null}}}
    - peer.call: {procedure: app.$play.plain.more, expect: {error: {uri: wamp.error.no_such_procedure}}}
    - client.register: {handle: prefix, procedure: app.$play.all., behavior: caller, match: prefix, disclose_caller: true}
    - peer.call: {procedure: app.$play.all.more, expect: {result: {value: peer}}}
    - peer.register: {handle: shared, procedure: app.$play.shared, behavior: fail, invoke: last}
    - client.register: {handle: alone, procedure: app.$play.shared, behavior: echo, expect: {error: {}}}
    - client.register: {handle: shared, procedure: app.$play.shared, behavior: echo, invoke: last}
    - peer.call: {procedure: app.$play.shared, args: [1], expect: {result: {value: 1}}}
    # The prefix comes before an exact match only if the custom option has arrived.
    - client.register: {handle: fallback, procedure: app.$play.all.more, behavior: fail, options: {x_last_resort: true}}
    - peer.call: {procedure: app.$play.all.more, args: [1], expect: {result: {value: peer}}}

- name: call_options
  rules: [O1]
  steps:
    - peer.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.call: {procedure: app.$play.echo, args: [1]}
    - peer.sees: {handle: echo, args: [1], details: {caller_authid: null, x_note: null}}
    - client.call: {procedure: app.$play.echo, args: [2], disclose_me: true, options: {x_note: hello}}
    - peer.sees: {handle: echo, args: [2], details: {caller_authid: $play, x_note: hello}}
    - client.call: {procedure: app.$play.hang, args: [3], timeout: 300, as: patient}
    - peer.sees: {type: invoked, handle: hang, args: [3]}
    - client.call: {procedure: app.$play.hang, args: [4], timeout: 1, expect: {error: {uri: wamp.error.timeout}}}
    - peer.release: {}
    - finish: {command: patient, expect: {result: {value: 3}}}

- name: restrictions_are_never_dropped
  rules: [O3, O4]
  steps:
    - peer.subscribe: {handle: news, topic: app.$play.news}
    - peer.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - connect: {}
    - client.publish: {topic: app.$play.news, args: [1], options: {eligible_authid: null}, expect: {error: {}}}
    - client.publish: {topic: app.$play.news, args: [2], options: {exclude: null}, expect: {error: {}}}
    - client.publish: {topic: app.$play.news, args: [3], options: {eligibleAuthid: [ann]}, expect: {error: {}}}
    - client.call: {procedure: app.$play.echo, args: [4], options: {eligible_authid: [ann]}, expect: {error: {}}}
    - client.register: {handle: own, procedure: app.$play.own, behavior: echo, options: {concurency: 1}, expect: {error: {}}}
    - client.publish: {topic: app.$play.news, args: [5], options: {eligible_authid: [ann]}}
    - client.publish: {topic: app.$play.news, args: [6], options: {eligible_authid: [peer], x_note: hello, _note: hello}}
    - peer.sees: {handle: news, args: [6]}
    - peer.saw: {type: event, handle: news, times: 1}

- name: publish_options
  rules: [O1]
  steps:
    - peer.subscribe: {handle: news, topic: app.$play.news}
    - connect: {}
    - client.subscribe: {handle: own, topic: app.$play., match: prefix}
    - client.publish: {topic: app.$play.news, args: [1]}
    - peer.sees: {handle: news, args: [1], details: {publisher_authid: null, x_note: null}}
    - client.publish: {topic: app.$play.news, args: [2], exclude_me: false, disclose_me: true, options: {x_note: hello}}
    - peer.sees: {handle: news, args: [2], details: {publisher_authid: $play, x_note: hello}}
    - client.sees: {type: event, handle: own, args: [2]}
    - client.saw: {type: event, handle: own, times: 1}
    - client.publish: {topic: app.$play.kept, args: [3], retain: true}
    - peer.call: {procedure: starling.topic.get, args: [app.$play.kept], until: {result: {value: {args: [3]}}}}
    - client.publish: {topic: durable.$play.orders, args: [4], deduplication_id: $play.a, exclude_me: false}
    - client.publish: {topic: durable.$play.orders, args: [4], deduplication_id: $play.a, exclude_me: false}
    - client.publish: {topic: durable.$play.orders, args: [5], deduplication_id: $play.b, exclude_me: false}
    - client.history: {handle: page, topic: durable.$play.orders, last: 9, until: {result: {values: [4, 5]}}}

- name: task_options
  rules: [O1]
  steps:
    - make_durable: app.$play.task
    - connect: {}
    - client.start_task: {procedure: app.$play.task, key: only, delay: 600, until: {result: {}}}
    - newest_task: {waiting: {reason: delayed}, minutes_until_due: 10}
    - client.start_task: {procedure: app.$play.task, key: late, delay: -600, expect: {result: {}}}
    - newest_task: {waiting: {reason: no_worker}, minutes_until_due: 0}

- name: task_waits_for_a_slot
  rules: [O2]
  steps:
    - make_durable: app.$play.task
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - connect: {}
    - client.register: {handle: worker, procedure: app.$play.task, behavior: relay, concurrency: 1}
    - client.start_task: {procedure: app.$play.task, args: [app.$play.hang, 1], key: first, until: {result: {}}}
    - peer.sees: {type: invoked, handle: hang, args: [1]}
    - client.start_task: {procedure: app.$play.task, args: [app.$play.hang, 2]}
    - newest_task: {waiting: {reason: workers_busy}}
    - peer.release: {all: true}
    - newest_task: {state: completed}

- name: task_verdicts
  rules: [O1]
  steps:
    - make_durable: {uri: app.$play.task, tasks: {retry_errors: true, backoff: [1h]}}
    - connect: {}
    - client.register: {handle: worker, procedure: app.$play.task, behavior: refuse}
    - client.start_task: {procedure: app.$play.task, args: [600], key: first, until: {result: {}}}
    - newest_task: {waiting: {reason: retry}, minutes_until_due: 10}
    - client.start_task: {procedure: app.$play.task}
    - newest_task: {state: failed}

- name: closing_costs_no_attempt
  rules: [D1, T6]
  steps:
    - make_durable: {uri: app.$play.task, tasks: {attempts: 1}}
    - connect: {}
    - client.register: {handle: old, procedure: app.$play.task, behavior: hang, invoke: roundrobin}
    - client.start_task: {procedure: app.$play.task, args: [1], key: only, until: {result: {}}}
    - client.sees: {type: invoked, handle: old}
    - client.close: {}
    - peer.register: {handle: new, procedure: app.$play.task, behavior: echo, invoke: roundrobin}
    - peer.sees: {type: invoked, handle: new, args: [1]}

- name: node_stops
  rules: [C5, D2, D3, E2]
  alone: true
  nodes: [a, b, c]
  steps:
    - admit: [a]
    - connect: {}
    - fault: restore
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - client.register: {handle: relay, procedure: app.$play.relay, behavior: relay}
    - peer.register: {handle: hang, procedure: app.$play.hang, behavior: hang}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: orders, args: [3]}
    - client.sees: {type: connected}
    # The client has an invocation and a call open in its old session.
    - peer.call: {procedure: app.$play.relay, args: [app.$play.hang, 7], as: running}
    - peer.sees: {type: invoked, handle: hang}
    - stop_node: {node: a, signal: SIGTERM, wait: false}
    - peer.call: {procedure: app.$play.echo, args: [1], expect: {result: {value: 1}}}
    - client.sees: {type: connected}
    - peer.call: {procedure: app.$play.echo, args: [2], expect: {result: {value: 2}}}
    - peer.release: {}
    - finish: {command: running, expect: {result: {value: 7}}}
    - await_exit: a
    - check_stream: {handles: [orders]}
    - peer.call: {procedure: app.$play.echo, args: [3], expect: {result: {value: 3}}}
    - client.saw: {type: disconnected, times: 0}

- name: node_is_killed
  rules: [C1, C5, E2, T2]
  alone: true
  nodes: [a, b, c]
  steps:
    - admit: [b]
    - connect: {}
    - fault: restore
    - client.subscribe: {handle: orders, topic: durable.$play.orders}
    - client.register: {handle: echo, procedure: app.$play.echo, behavior: echo}
    - start_stream: durable.$play.orders
    - client.sees: {type: event, handle: orders, args: [3]}
    - client.watch: {handle: map, topic: app.$play.}
    - client.write: {handle: map, topic: app.$play.a, args: [1]}
    - make_durable: app.$play.task
    - client.register: {handle: worker, procedure: app.$play.task, behavior: resume, invoke: roundrobin}
    - client.start_task: {procedure: app.$play.task, key: only, until: {result: {}}}
    - client.find_task: {handle: task, procedure: app.$play.task}
    - client.follow_task: {handle: task, as: following}
    - client.sees: {handle: task, state: running, output: [saved, discarded]}
    - stop_node: {node: b, signal: SIGKILL}
    - peer.publish: {topic: app.$play.b, args: [2], retain: true}
    - client.sees: {handle: map, status: incomplete, values: {app.$play.a: 1, app.$play.b: 2}}
    - check_stream: {handles: [orders]}
    - peer.call: {procedure: app.$play.echo, args: [1], until: {result: {value: 1}}}
    - client.sees: {handle: task, state: completed, output: [saved, resumed]}
    - finish: {command: following, expect: {result: {value: 7}}}
