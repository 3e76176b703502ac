/**
 * Imports the tools of external MCP servers as procedures.
 *
 * <p>Start here: {@link io.starling.agents.remote.ToolServers}.
 *
 * <p>Threads: each server and each call has its own virtual thread.
 */
@org.jspecify.annotations.NullMarked
package io.starling.agents.remote;
