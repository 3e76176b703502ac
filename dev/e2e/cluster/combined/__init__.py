"""A trial that combines load, operations and the shipped settings. README.md describes it."""
