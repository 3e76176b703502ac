package io.starling.router.scenario;


import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that are scripts, played in every {@link Topology} unless {@link PlayedIn} selects some.
 * The numbers in names (t032_) are those of {@code docs/internals/conformance.md}.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(Topology.class)
abstract class ScenarioTest extends ScriptedTest {}
