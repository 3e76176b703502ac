/** The MCP endpoint, which exposes procedures as tools for AI agents. */
@org.jspecify.annotations.NullMarked
package io.starling.agents;
