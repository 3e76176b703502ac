"""A trial that combines load, operations and the shipped settings. docs/internals/combined-trial.md describes it."""
