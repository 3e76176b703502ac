/** The tools, prompts and resources that agents are offered, and the MCP methods for them. */
@org.jspecify.annotations.NullMarked
package io.starling.agents.offer;
