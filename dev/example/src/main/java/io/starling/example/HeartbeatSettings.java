package io.starling.example;

import io.starling.settings.Key;

/** The section {@code heartbeats} of the configuration file. */
public record HeartbeatSettings(
    @Key(
            fallback = "100",
            min = "1",
            max = "10000",
            doc = "Maximum number of heartbeats in a realm.")
        int perRealm) {}
