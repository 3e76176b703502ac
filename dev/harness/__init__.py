"""What the suites, trials and benchmarks share. dev/e2e/README.md describes the modules."""
