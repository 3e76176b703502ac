"""Shared parts of the benchmarks that compare a bridge with the plain Java program that it replaces."""
