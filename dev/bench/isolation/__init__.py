"""The parts of dev/run realm-isolation."""
