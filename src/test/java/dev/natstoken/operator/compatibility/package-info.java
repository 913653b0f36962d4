/**
 * Compares the public interfaces with a baseline recorded from a release. See
 * src/test/resources/compatibility/README.md.
 */
package dev.natstoken.operator.compatibility;
