package io.starling.mqtt;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a test with the protocol levels of MQTT 3.1.1 and MQTT 5. */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@ValueSource(ints = {4, 5})
@interface BothVersions {}
