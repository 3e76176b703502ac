package io.starling.distribution.architecture;

import io.starling.testing.FullTier;
import org.junit.jupiter.api.Nested;

/** Runs all rules in one JVM, because reading the classes takes most of the time. */
@FullTier
class ArchitectureTest {

  @Nested
  class Imports extends ImportRules {}

  @Nested
  class Libraries extends LibraryRules {}

  @Nested
  class Effects extends EffectRules {}

  @Nested
  class SharedCode extends SharedCodeRules {}
}
