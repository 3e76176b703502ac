package io.starling.node.config;

import java.nio.file.Path;

/**
 * One of several nodes on one machine in development mode: what {@code --node} stands for.
 *
 * @param name its name, and that of its folder in {@code data}
 * @param secret a file with the secret that all nodes of this user share
 */
public record DevelopmentNode(String name, Path secret) {}
