/**
 * Traces for OpenTelemetry. Start here: {@link io.starling.telemetry.Telemetry}, which records
 * work, and {@link io.starling.telemetry.Outbox}, which sends what was recorded.
 */
@NullMarked
package io.starling.telemetry;

import org.jspecify.annotations.NullMarked;
