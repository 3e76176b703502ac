"""The long test tier: dev/run long."""
