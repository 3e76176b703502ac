import { test } from 'node:test'

/** Declares a test that CI's full tier leaves to the long tier. */
export const longTest = process.env.STARLING_E2E_SMALL ? () => {} : test
