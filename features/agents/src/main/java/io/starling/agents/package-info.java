/** Procedures as tools of AI agents. */
@org.jspecify.annotations.NullMarked
package io.starling.agents;
