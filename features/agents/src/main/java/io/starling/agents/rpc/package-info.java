/** JSON-RPC over HTTP, as the Model Context Protocol uses it. */
@org.jspecify.annotations.NullMarked
package io.starling.agents.rpc;
