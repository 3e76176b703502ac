package io.starling.router.history.api;

/** The numbers of a sequence that one log is known to have, from first to last inclusive. */
public record LogExtent(long sequence, long first, long last) {}
