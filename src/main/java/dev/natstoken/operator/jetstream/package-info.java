/** Pure rules that protect the data JetStream has stored. */
package dev.natstoken.operator.jetstream;
