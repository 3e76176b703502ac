/** What an agent is offered: tools, prompts and resources, and how they are used. */
@org.jspecify.annotations.NullMarked
package io.starling.agents.offer;
