"""The implementation of dev/run."""
