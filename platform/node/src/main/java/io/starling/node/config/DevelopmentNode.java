package io.starling.node.config;

import java.nio.file.Path;

/**
 * One of several local nodes in development mode, named with {@code --node}.
 *
 * @param name the name of the node, and of its folder in {@code data}
 * @param secret a file with the secret that all nodes of this user share
 */
public record DevelopmentNode(String name, Path secret) {}
