/** The code that uses the OpenTelemetry SDK. It is loaded only if trace export is configured. */
@NullMarked
package io.starling.telemetry.library;

import org.jspecify.annotations.NullMarked;
