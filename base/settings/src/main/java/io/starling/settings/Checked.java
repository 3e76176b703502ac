package io.starling.settings;

import java.util.List;
import java.util.Map;

/**
 * A record of settings that programs make as well. Its constructor takes what it can work with; a
 * configuration also refuses what an operator cannot have meant.
 */
public interface Checked {

  /**
   * Called once for each record that is read from a configuration.
   *
   * @throws ConfigException when a value is refused
   */
  void check();

  /**
   * Returns values that cannot mean what they say. A node starts in spite of them; everything that
   * checks or applies a document refuses them.
   *
   * @param written the values as they were written, by key, before the constructor changed any
   * @return problems whose keys are relative to this record
   */
  default List<ConfigProblem> mistakes(Map<String, Object> written) {
    return List.of();
  }
}
