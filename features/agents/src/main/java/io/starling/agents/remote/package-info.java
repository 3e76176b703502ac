/**
 * Tools of MCP servers elsewhere as procedures of realms.
 *
 * <p>Start here: {@link io.starling.agents.remote.ToolServers}.
 *
 * <p>Threads: each server has a virtual thread of its own, and so has each call.
 */
@org.jspecify.annotations.NullMarked
package io.starling.agents.remote;
